// Character sets of HL7 v2 in France: what MSH-18 says, what the bytes say, and UTF-8 in between.
//
// Inside Vigie all text is UTF-8. Bytes that cannot be read never refuse an order: they become
// U+FFFD and a flag (interfaces §1.4).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/base/utf8.hpp"

namespace vigie::hl7 {

enum class Charset : std::uint8_t { ascii, utf8, latin1, latin9, windows1252 };

/// The set that one repetition of MSH-18 names; nullopt when empty or not known. Also accepts the
/// usual other spellings (UTF-8, ISO-8859-1, ISO IR100, CP1252).
std::optional<Charset> charset_of(std::string_view name);
/// The first repetition of MSH-18 that names a set; `msh18` is raw.
std::optional<Charset> charset_named(std::string_view msh18, char repetition);
/// As MSH-18 writes it: "UNICODE UTF-8", "8859/15", "8859/1", "ASCII".
std::string_view name_of(Charset charset);

struct Decoded {
  std::string text;  ///< valid UTF-8 that starts with no byte order mark
  Charset charset = Charset::utf8;
  bool bad = false;  ///< some bytes were not text in `charset`
};

/// Reads `bytes` as `charset`. 80..9F in 8859/1 and 8859/15 is read as Windows-1252 and flagged:
/// it is what such senders mean. What has no reading becomes U+FFFD, flagged. Cost: linear.
Decoded decode(std::string_view bytes, Charset charset);

using vigie::is_utf8;

/// Chooses and decodes. The bytes are right where a name is not: well-formed UTF-8 with signs
/// beyond ASCII is UTF-8; what is said to be UTF-8 or ASCII and is neither is Windows-1252. Else
/// the first known repetition of MSH-18 counts, then `of_feed`. `msh18` is raw, with `repetition`
/// between repetitions.
Decoded decode_message(std::string_view bytes, std::string_view msh18, char repetition,
                       std::optional<Charset> of_feed);

/// Writes UTF-8 `text` as `charset`. What the set lacks is transliterated (oe, ', ..., -) or '?';
/// never into a character that could separate HL7 fields. Total; bad UTF-8 gives '?'.
/// That is enough for comparing words and for acknowledgements. Clinical text goes through
/// spelled() first, which leaves nothing to transliterate.
std::string encode(std::string_view text, Charset charset);
bool can_encode(char32_t character, Charset charset);

/// The longest start of `text` with at most `bytes_max` bytes that cuts no UTF-8 sign in two.
std::string_view truncate(std::string_view text, std::size_t bytes_max);

}  // namespace vigie::hl7
