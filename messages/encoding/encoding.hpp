// Turns bytes into text for HL7, CSV, DICOM and the console. Inside Vigie, all text is UTF-8.
//
// ICU has the code pages and detects the encoding of unlabelled bytes. It may only choose between
// UTF-16 and Windows-1252: given every encoding, detectors misread short French names
// (ops/docs/decisions/0027-text-encodings.md). Bytes that are no character become U+FFFD.
#pragma once

#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace vigie::encoding {

enum class Charset : std::uint8_t { ascii, utf8, latin1, latin9, windows1252 };

struct Decoded {
  std::string text;  ///< valid UTF-8 without NUL
  Charset charset = Charset::utf8;
  bool bad = false;  ///< some bytes were not text in `charset`
};

/// Reads `bytes` as `charset`; UTF-8 loses its byte order marks. In the two ISO sets, 80..9F is
/// read as Windows-1252, which such senders mean, and flagged. Cost: linear.
Decoded decode(std::string_view bytes, Charset charset);

/// Reads well-formed UTF-8 sequences as such, and any other byte in the one-byte set `charset`.
/// Some systems paste one into the other. A UTF-8 sequence beyond ASCII is flagged.
Decoded decode_mixed(std::string_view bytes, Charset charset);

/// For a label that may be wrong. Valid UTF-8 beyond ASCII is UTF-8 under any label, and bytes that
/// contradict the label UTF-8 or ASCII are mixed with Windows-1252.
Decoded decode_labelled(std::string_view bytes, Charset label);

/// Drops byte order marks. Half of a surrogate pair, or a last odd byte, becomes U+FFFD.
std::string decode_utf16(std::string_view bytes, std::endian order);

struct Detected {
  std::string_view name;            ///< "UTF-8", "UTF-16" or "Windows-1252"
  std::optional<std::string> text;  ///< nothing: the bytes are not text in that encoding either
};
/// For a file or typed input, which has no label.
Detected decode_unlabelled(std::string_view bytes);

/// Nothing: the one-byte set `charset` lacks the character.
std::optional<char> byte_of(char32_t character, Charset charset);

// UTF-8 text, by character.

inline constexpr char32_t replacement_character = 0xFFFD;

struct Character {
  char32_t code = replacement_character;
  std::size_t size = 1;        ///< in bytes; 1 for a byte that begins no well-formed sequence
  bool is_valid = false;       ///< the bytes are well-formed
  bool is_incomplete = false;  ///< the text ends where more bytes could still complete it
};
/// @param text Not empty.
Character first_character(std::string_view text);

bool is_ascii(std::string_view text);
std::size_t character_count(std::string_view text);
/// The longest start of `text` with at most `bytes_max` bytes that cuts no character in two.
std::string_view truncate(std::string_view text, std::size_t bytes_max);

}  // namespace vigie::encoding
