// Character sets of HL7 v2 in France: their names in MSH-18, and how a message is read and written.
//
// messages/encoding does the conversion. Bytes that cannot be read never refuse an order: they
// become U+FFFD and a flag.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "messages/encoding/encoding.hpp"
#include "messages/types/base/utf8.hpp"

namespace vigie::hl7 {

using encoding::Charset;
using encoding::decode;
using encoding::Decoded;
using encoding::truncate;
using vigie::is_utf8;

/// The set that one repetition of MSH-18 names; nullopt when empty or not known. Also accepts the
/// usual other spellings (UTF-8, ISO-8859-1, ISO IR100, CP1252).
std::optional<Charset> charset_of(std::string_view name);
/// The first repetition of MSH-18 that names a set; `msh18` is raw.
std::optional<Charset> charset_named(std::string_view msh18, char repetition);
/// As MSH-18 writes it: "UNICODE UTF-8", "8859/15", "8859/1", "ASCII".
std::string_view name_of(Charset charset);

/// The label is the first known repetition of MSH-18, else `of_feed`, else UTF-8; see
/// encoding::decode_labelled(). `msh18` is raw, with `repetition` between repetitions.
Decoded decode_message(std::string_view bytes, std::string_view msh18, char repetition,
                       std::optional<Charset> of_feed);

/// Writes UTF-8 `text` as `charset`. What the set lacks is transliterated (oe, ', ..., -) or '?';
/// never into a character that could separate HL7 fields. Total; bad UTF-8 gives '?'.
/// That is enough for comparing words and for acknowledgements. Clinical text goes through
/// spelled() first, which leaves nothing to transliterate.
std::string encode(std::string_view text, Charset charset);
bool can_encode(char32_t character, Charset charset);

}  // namespace vigie::hl7
