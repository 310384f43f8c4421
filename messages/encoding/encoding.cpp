#include "messages/encoding/encoding.hpp"

#include <unicode/ucnv.h>
#include <unicode/ucsdet.h>
#include <unicode/utf8.h>

#include <algorithm>
#include <array>
#include <map>
#include <memory>
#include <ranges>
#include <span>

#include "messages/types/base/assert.hpp"
#include "messages/types/base/utf8.hpp"

namespace vigie::encoding {
namespace {

constexpr std::string_view byte_order_mark = "\uFEFF", replacement = "\uFFFD";

std::int32_t icu_length(std::string_view bytes) { return static_cast<std::int32_t>(bytes.size()); }

/// @param from ICU's name of an encoding.
std::string converted(std::string_view bytes, const char* from) {
  std::string text(3 * bytes.size(), '\0');
  UErrorCode status = U_ZERO_ERROR;
  const std::int32_t size = ucnv_convert("UTF-8", from, text.data(), icu_length(text), bytes.data(),
                                         icu_length(bytes), &status);
  VIGIE_ASSERT(U_SUCCESS(status));
  text.resize(static_cast<std::size_t>(size));
  return text;
}

/// ICU's mapping of a one-byte set, read once so that no message has to open a converter.
struct CodePage {
  explicit CodePage(const char* name) {
    for (std::size_t i = 0; i < texts.size(); ++i) {
      const char byte = static_cast<char>(i);
      const std::string text = converted({&byte, 1}, name);
      const char32_t code = first_character(text).code;
      const bool is_c1_control = code >= 0x80 && code < 0xA0;
      if (is_c1_control || code == replacement_character) continue;
      bytes.emplace(code, byte);
      if (code != 0) texts[i] = text;
    }
  }
  const std::string& text_of(char byte) const { return texts[static_cast<unsigned char>(byte)]; }

  std::array<std::string, 256> texts;  ///< by byte; empty: it is not text
  std::map<char32_t, char> bytes;
};

const CodePage& code_page(Charset charset) {
  static const CodePage ascii("US-ASCII"), latin1("ISO-8859-1"), latin9("ISO-8859-15"),
      windows1252("windows-1252");
  if (charset == Charset::latin1) return latin1;
  if (charset == Charset::latin9) return latin9;
  return charset == Charset::windows1252 ? windows1252 : ascii;
}

void append_byte(char byte, Decoded& out) {
  std::string_view text = code_page(out.charset).text_of(byte);
  out.bad = out.bad || text.empty();
  const bool is_iso = out.charset == Charset::latin1 || out.charset == Charset::latin9;
  if (text.empty() && is_iso) text = code_page(Charset::windows1252).text_of(byte);
  out.text += text.empty() ? replacement : text;
}

bool is_utf8_text(std::string_view bytes) { return is_utf8(bytes) && !bytes.contains('\0'); }

/// Nothing: ICU finds no more than a chance resemblance to UTF-16.
std::optional<std::endian> detected_utf16(std::string_view bytes) {
  constexpr std::size_t sample_bytes = 4096;
  constexpr std::int32_t confidence_min = 30;  // any bytes get 10, and two Latin letters 30
  UErrorCode status = U_ZERO_ERROR;
  const std::unique_ptr<UCharsetDetector, decltype(&ucsdet_close)> detector(ucsdet_open(&status),
                                                                            &ucsdet_close);
  ucsdet_setText(detector.get(), bytes.data(), icu_length(bytes.substr(0, sample_bytes)), &status);
  std::int32_t count = 0;
  const UCharsetMatch** matches = ucsdet_detectAll(detector.get(), &count, &status);
  if (U_FAILURE(status)) return std::nullopt;
  for (const UCharsetMatch* match : std::span(matches, static_cast<std::size_t>(count))) {
    if (ucsdet_getConfidence(match, &status) < confidence_min) break;
    const std::string_view name = ucsdet_getName(match, &status);
    if (name == "UTF-16LE") return std::endian::little;
    if (name == "UTF-16BE") return std::endian::big;
  }
  return std::nullopt;
}

const char* utf16_name(std::endian order) {
  return order == std::endian::big ? "UTF-16BE" : "UTF-16LE";
}

/// The decoded text cannot show this, because well-formed bytes may also contain U+FFFD.
bool is_utf16(std::string_view bytes, std::endian order) {
  UErrorCode status = U_ZERO_ERROR;
  const std::unique_ptr<UConverter, decltype(&ucnv_close)> converter(
      ucnv_open(utf16_name(order), &status), &ucnv_close);
  ucnv_setToUCallBack(converter.get(), UCNV_TO_U_CALLBACK_STOP, nullptr, nullptr, nullptr, &status);
  std::u16string units(bytes.size(), u'\0');
  ucnv_toUChars(converter.get(), units.data(), icu_length(bytes), bytes.data(), icu_length(bytes),
                &status);
  return U_SUCCESS(status);
}

}  // namespace

Decoded decode(std::string_view bytes, Charset charset) {
  const bool is_unicode = charset == Charset::utf8;
  while (is_unicode && bytes.starts_with(byte_order_mark)) {
    bytes.remove_prefix(byte_order_mark.size());
  }
  if ((is_unicode || is_ascii(bytes)) && is_utf8_text(bytes)) return {std::string(bytes), charset};
  if (is_unicode) return {decode_mixed(bytes, Charset::ascii).text, charset, true};
  Decoded out{{}, charset};
  for (const char byte : bytes) append_byte(byte, out);
  return out;
}

Decoded decode_mixed(std::string_view bytes, Charset charset) {
  Decoded out{{}, charset};
  while (!bytes.empty()) {
    const std::size_t size = first_character(bytes).size;
    if (size == 1) {
      append_byte(bytes.front(), out);
    } else {
      out.text += bytes.substr(0, size);
      out.bad = true;
    }
    bytes.remove_prefix(size);
  }
  return out;
}

Decoded decode_labelled(std::string_view bytes, Charset label) {
  if (is_ascii(bytes)) return decode(bytes, label);
  if (is_utf8(bytes)) return decode(bytes, Charset::utf8);
  const bool is_contradicted = label == Charset::utf8 || label == Charset::ascii;
  return is_contradicted ? decode_mixed(bytes, Charset::windows1252) : decode(bytes, label);
}

std::string decode_utf16(std::string_view bytes, std::endian order) {
  const std::string text = converted(bytes, utf16_name(order));
  return text | std::views::split(byte_order_mark) | std::views::join |
         std::ranges::to<std::string>();
}

Detected decode_unlabelled(std::string_view bytes) {
  if (is_utf8_text(bytes)) return {"UTF-8", decode(bytes, Charset::utf8).text};
  const auto order = detected_utf16(bytes);
  std::string text = order ? decode_utf16(bytes, *order) : decode(bytes, Charset::windows1252).text;
  Detected out{order ? "UTF-16" : "Windows-1252", std::nullopt};
  const bool is_well_formed = order ? is_utf16(bytes, *order) : !text.contains(replacement);
  if (is_well_formed && !text.contains('\0')) out.text = std::move(text);
  return out;
}

std::optional<char> byte_of(char32_t character, Charset charset) {
  if (character < 0x80) return static_cast<char>(character);
  const auto& bytes = code_page(charset).bytes;
  const auto found = bytes.find(character);
  return found == bytes.end() ? std::nullopt : std::optional(found->second);
}

Character first_character(std::string_view text) {
  const auto* bytes = reinterpret_cast<const std::uint8_t*>(text.data());
  const std::int32_t length = icu_length(text.substr(0, U8_MAX_LENGTH));
  std::int32_t end = 0;
  UChar32 code = 0;
  U8_NEXT(bytes, end, length, code);
  const auto size = static_cast<std::size_t>(end);
  if (code < 0) return {.is_incomplete = size == text.size()};
  return {static_cast<char32_t>(code), size, true};
}

bool is_ascii(std::string_view text) {
  return std::ranges::all_of(text, [](char byte) { return U8_IS_SINGLE(byte); });
}

std::size_t character_count(std::string_view text) {
  std::size_t count = 0;
  for (; !text.empty(); ++count) text.remove_prefix(first_character(text).size);
  return count;
}

std::string_view truncate(std::string_view text, std::size_t bytes_max) {
  if (text.size() <= bytes_max) return text;
  auto end = static_cast<std::int32_t>(bytes_max);
  U8_SET_CP_START(reinterpret_cast<const std::uint8_t*>(text.data()), 0, end);
  return text.substr(0, static_cast<std::size_t>(end));
}

}  // namespace vigie::encoding
