// What a reader is shown before signing: the text as the hospital will decode it, and warnings.
//
// Every signing path calls this, and the ORU is built with the same spelling (spelling.hpp). The
// client signs the text that was typed.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

struct ReadBack {
  std::string text;         ///< UTF-8, lines separated by '\n'
  bool is_altered = false;  ///< `text` differs from what was typed
  bool names_only_opposite_side = false;
  bool has_empty_conclusion = false;  ///< a conclusion heading with nothing under it, or no text
  /// Template fields that are left in the text, such as "[taille]", as typed; the first 20.
  std::vector<std::string> unfilled_fields = {};
};

/// @param sealed The exam's patient payload. If it is empty or unreadable, only the characters that
/// every Latin recipient has are used.
/// @param side The side that was ordered.
/// @errors Errc::bad_value with Why::rich_text: the text is RTF.
Result<ReadBack> read_back(std::string_view sealed, Side side, std::string_view typed);

/// The text is, or contains, a word processor's RTF source.
bool is_rtf(std::string_view text);

}  // namespace vigie::hl7
