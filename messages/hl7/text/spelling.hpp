// Writes any text with the characters that a hospital has, keeping its meaning.
//
// The read-back and every ORU use this one function, so the reader sees what the hospital reads.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "messages/hl7/text/charset.hpp"

namespace vigie::hl7 {

// Which characters the reports of an exam may use, decided when its order arrives.
//
// The reader's client does not know the feeds' settings, so the listener writes the answer into the
// patient payload (Sealed::repertoire). The read-back and the ORU both take it from there.

enum class Repertoire : std::uint8_t {
  ascii,
  common_latin,  ///< in both ISO 8859-1 and 8859-15: safe while the recipient's set is unknown
  latin1,
  latin9,
  unicode,
};

/// What a message that is sent in `charset` can hold.
Repertoire repertoire_of(Charset charset);
/// Reads Sealed::repertoire. An empty or unknown value is Repertoire::common_latin.
Repertoire repertoire_named(std::string_view stamp);
bool has_character(Repertoire repertoire, char32_t character);

/// The value of Sealed::repertoire. It depends on the message and the configuration only, never on
/// what a feed has learned: a message that is sent again must give the same payload.
/// @param of_order Sealed::charset.
/// @param of_feed The feed's `charset` setting.
/// @param limit Feed::repertoire_max.
std::string_view repertoire_stamp(std::string_view of_order, std::optional<Charset> of_feed,
                                  Repertoire limit);

/// UTF-8 in NFC, all within `repertoire`. Every kind of line break is '\n' and other control
/// characters are spaces. A missing character is written out ("2 1/2", "10^9", "<=", "alpha"), or
/// as its code point ("[U+1F600]"): never as '?', and never so that two numbers run together.
/// Bytes that are not UTF-8 are read as Windows-1252.
///
/// Idempotent, also if the second call has a wider repertoire. Cost: linear.
std::string spelled(std::string_view text, Repertoire repertoire);

}  // namespace vigie::hl7
