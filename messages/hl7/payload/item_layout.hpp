// How a context item is stored. Its line in the payload is its stored_text(). Its layout, in the
// trailer, says where each member stands in that line.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/payload/context_item.hpp"

namespace vigie::hl7 {

/// Each member is a letter and a number, and ";" ends an item. For a text the number is its length,
/// followed by "@OFFSET" in `line` or by ":" and the text: "t3@12l9@0f5:OBX-5;".
std::string layout_of(const ContextItem& item, std::string_view line);

/// Consumes the first of `layouts`. Unless it gives `line` exactly, returns parse_sentence().
ContextItem read_item(const std::string& code, const std::string& line, std::string_view& layouts);

/// The only parser of sentences, for a line without a layout: the payload is full, or was stored
/// before layouts existed. The result's stored_text() is always `line`.
ContextItem parse_sentence(const std::string& code, const std::string& line);

}  // namespace vigie::hl7
