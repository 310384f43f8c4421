// What is wrong in a spreadsheet, and where, in both languages of the product.
#pragma once

#include <cstdint>
#include <string>

#include "messages/support/bilingual.hpp"

namespace vigie::sheets {

using Message = support::Bilingual;

struct Problem {
  Message cause;
  std::uint32_t row = 0;     ///< from 1, as the spreadsheet numbers it; 0: no single row
  std::uint32_t column = 0;  ///< from 1; 0: no single column
  std::string heading = {};  ///< of that column
  std::string file = {}, sheet = {};
};

/// "A" for 1, "AA" for 27; empty for 0.
inline std::string column_letters(std::uint32_t column) {
  std::string letters;
  for (; column > 0; column = (column - 1) / 26) {
    letters.insert(letters.begin(), static_cast<char>('A' + (column - 1) % 26));
  }
  return letters;
}

}  // namespace vigie::sheets
