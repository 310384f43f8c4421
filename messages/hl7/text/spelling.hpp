// Writes any text with the characters that a hospital has, keeping its meaning.
//
// The read-back and every ORU use this one function, so the reader sees what the hospital reads.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/text/repertoire.hpp"

namespace vigie::hl7 {

/// UTF-8 in NFC, all within `repertoire`. Every kind of line break is '\n' and other control
/// characters are spaces. A missing character is written out ("2 1/2", "10^9", "<=", "alpha"), or
/// as its code point ("[U+1F600]"): never as '?', and never so that two numbers run together.
/// Bytes that are not UTF-8 are read as Windows-1252.
///
/// Idempotent, also if the second call has a wider repertoire. Cost: linear.
std::string spelled(std::string_view text, Repertoire repertoire);

}  // namespace vigie::hl7
