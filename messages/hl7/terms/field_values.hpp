// A field taken apart into its smallest values, for code that must account for each of them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

/// One populated subcomponent.
struct FieldValue {
  std::string text;             ///< unescaped and trimmed; never empty
  std::string_view raw;         ///< as sent
  std::string_view repetition;  ///< the raw repetition that it is in
  int component = 0;            ///< from 1; 0: the whole field, which has too many parts to split
};

/// In the order of the message. HL7's null is no value; a null segment has none.
std::vector<FieldValue> field_values(const Message& message, const Segment* segment, int field);

/// `value` stands in `text` as whole words, ignoring ASCII case: "10" is not in "310".
bool contains_words(std::string_view text, std::string_view value);

/// `word` is one of the blank-separated `words`, ignoring ASCII case.
bool is_one_of(std::string_view word, std::string_view words);

}  // namespace vigie::hl7
