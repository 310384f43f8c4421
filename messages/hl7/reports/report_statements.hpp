// Reads a section of a report as statements, for report_checks.hpp. Internal.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "messages/clinical/words.hpp"

namespace vigie::hl7::statements {

using Words = std::vector<clinical::Token>;

/// Bounds the comparison of each statement with each other.
inline constexpr std::size_t statements_max = 400;

enum class Meaning : std::uint8_t { normal, unrecognised, excused, sign, lesion };

/// One clause. Its views and offsets refer to the section.
struct Statement {
  std::string_view text = {};
  std::string_view label = {};  ///< what stands before the colon of its line
  bool is_label = false;
  Words words = {};  ///< words and numbers; never empty
  Words affirmed = {};
  char ending = ' ';    ///< ',', ':', '.' for any end of a sentence, or ' ' before a conjunction
  int line_breaks = 0;  ///< after it
  Meaning meaning = Meaning::normal;
};
std::vector<Statement> statements_of(std::string_view section);

/// The word is a listed lesion or sign.
bool is_finding(const clinical::Token& word);

}  // namespace vigie::hl7::statements
