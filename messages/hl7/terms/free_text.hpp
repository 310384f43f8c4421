// Reads free text in which the sending system left HL7 separators unescaped, such as "TA 18^10,
// chute & douleur depuis ~ 3 jours", without losing any part.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

/// From the start of `first` to the end of `last`, which are views of one message.
std::string_view from_to(std::string_view first, std::string_view last);

/// `text` without the " :" that ends the label of a context item.
std::string as_label(std::string text);

/// A field of type ST, TX or FT: all of it is text.
std::string whole_text(const Message& message, const Segment* segment, int field);

/// A coded value (CE, CWE), plain.
struct Coded {
  std::string code, text, scheme;
  /// What a person reads: the text, else the code.
  const std::string& meaning() const { return text.empty() ? code : text; }
};
/// `raw` is one value. Each part is the first triplet's, else the second's. Separators inside the
/// text are kept.
Coded coded_value(const Message& message, std::string_view raw);

/// Likewise for a procedure, whose side may stand behind an unescaped caret: "genou^gauche".
Coded procedure_value(const Message& message, std::string_view raw);

/// The raw values of a coded field that may repeat. A repetition that begins with no code goes
/// on with the one before: there the repetition's sign is text.
std::vector<std::string_view> coded_repetitions(const Message& message, const Segment* segment,
                                                int field);
/// The meaning of each.
std::vector<std::string> meanings(const Message& message, const Segment* segment, int field);

/// The text of a stored code^text^scheme. Free text is stored as ^text^L, possibly shortened(), and
/// its own carets are text.
std::string_view procedure_text(std::string_view procedure);
/// Typed free text as a stored procedure.
std::string free_text_procedure(const std::string& typed);
/// Whether `typed` reads as code^text^scheme. As in a feed, a code with spaces needs a scheme.
bool is_coded_procedure(std::string_view typed);

/// At most `bytes_max` bytes of `text`; what was cut ends in "…", so that whoever reads it knows.
std::string shortened(std::string_view text, std::size_t bytes_max);

// Coded fields into which a hospital may put free text with unescaped separators: "AVC^HTA^AVK" has
// the form of code^text^system, and is three findings. Internal to the mapping.

/// When a code of letters alone that does not abbreviate its text is shown before that text.
enum class WordCode : std::uint8_t { never, without_system, always };

/// As meanings(), but a value whose coding system is not a known one is shown whole.
std::vector<std::string> clinical_meanings(const Message& message, const Segment* segment,
                                           int field, WordCode shown = WordCode::without_system);

}  // namespace vigie::hl7
