// What spelling.cpp writes for the characters that Unicode's decompositions do not settle.
// Internal.
#pragma once

#include <optional>
#include <string_view>

namespace vigie::hl7 {

struct Spelling {
  std::u32string_view text;  ///< may itself need spelling in a smaller repertoire
  bool is_word = false;      ///< set off by spaces from the letters and digits around it
};
std::optional<Spelling> spelling_of(char32_t character);

/// Word processors store characters of the Symbol and Wingdings fonts at U+F020 to U+F0FF.
/// @return The Unicode character; `character` itself where the two fonts leave doubt.
char32_t from_symbol_font(char32_t character);

}  // namespace vigie::hl7
