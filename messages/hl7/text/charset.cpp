#include "messages/hl7/text/charset.hpp"

#include <utility>

#include "messages/hl7/text/unicode.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

struct Transliteration {
  char32_t character;
  std::string_view text;
};
/// For sets that lack the character. No text here may hold an HL7 separator: | ^ ~ \ &.
constexpr Transliteration transliterations[] = {
    {0x0152, "OE"},  {0x0153, "oe"},  {0x2018, "'"},    {0x2019, "'"},   {0x201A, "'"},
    {0x02BC, "'"},   {0x201C, "\""},  {0x201D, "\""},   {0x201E, "\""},  {0x2026, "..."},
    {0x2010, "-"},   {0x2011, "-"},   {0x2012, "-"},    {0x2013, "-"},   {0x2014, "-"},
    {0x2015, "-"},   {0x2212, "-"},   {0x2022, "-"},    {0x20AC, "EUR"}, {0x0160, "S"},
    {0x0161, "s"},   {0x017D, "Z"},   {0x017E, "z"},    {0x0178, "Y"},   {0x2264, "<="},
    {0x2265, ">="},  {0x2192, "->"},  {0x202F, " "},    {0x2009, " "},   {0x2002, " "},
    {0x2003, " "},   {0x00A0, " "},   {0x2122, "(TM)"}, {0x00BC, "1/4"}, {0x00BD, "1/2"},
    {0x00BE, "3/4"}, {0x00AB, "\""},  {0x00BB, "\""},   {0x00B0, "deg"}, {0x00B5, "u"},
    {0x03BC, "u"},   {0x00B1, "+/-"}, {0x00B2, "2"},    {0x00B3, "3"},   {0x00B7, "."},
    {0x00D7, "x"},   {0x00C6, "AE"},  {0x00E6, "ae"},   {0x00DF, "ss"},  {0x00D8, "O"},
    {0x00F8, "o"},   {0x200B, ""},    {0xFEFF, ""},     {0x2032, "'"},   {0x2033, "\""}};

std::string transliterated(char32_t c) {
  for (const auto& [character, text] : transliterations) {
    if (character == c) {
      return std::string(text);
    }
  }
  if (c >= U'À' && c <= U'ÿ') {
    const char32_t letter = unicode::parts_of(c).front();
    if (letter != c) return {static_cast<char>(letter)};
  }
  return c >= 0x0300 && c <= 0x036F ? "" : "?";  // combining accents fall off their letter
}

bool is_space(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

std::string canonical(std::string_view name) {
  std::string out = support::upper_case(name);
  std::erase_if(out, [](char c) { return is_space(c) || c == '-' || c == '_' || c == '/'; });
  return out;
}

}  // namespace

std::optional<Charset> charset_of(std::string_view name) {
  constexpr std::pair<std::string_view, Charset> known[] = {{"UNICODEUTF8", Charset::utf8},
                                                            {"UTF8", Charset::utf8},
                                                            {"885915", Charset::latin9},
                                                            {"ISO885915", Charset::latin9},
                                                            {"ISOIR203", Charset::latin9},
                                                            {"88591", Charset::latin1},
                                                            {"ISO88591", Charset::latin1},
                                                            {"ISOIR100", Charset::latin1},
                                                            {"ASCII", Charset::ascii},
                                                            {"USASCII", Charset::ascii},
                                                            {"ISOIR6", Charset::ascii},
                                                            {"CP1252", Charset::windows1252},
                                                            {"WINDOWS1252", Charset::windows1252}};
  const std::string wanted = canonical(name);
  for (const auto& [text, charset] : known) {
    if (text == wanted) {
      return charset;
    }
  }
  return std::nullopt;
}

std::optional<Charset> charset_named(std::string_view msh18, char repetition) {
  while (!msh18.empty()) {
    const std::size_t end = msh18.find(repetition);
    if (const auto charset = charset_of(msh18.substr(0, end))) {
      return charset;
    }
    msh18 = end == std::string_view::npos ? std::string_view{} : msh18.substr(end + 1);
  }
  return std::nullopt;
}

std::string_view name_of(Charset charset) {
  switch (charset) {
    case Charset::ascii:
      return "ASCII";
    case Charset::utf8:
      return "UNICODE UTF-8";
    case Charset::latin1:
      return "8859/1";
    case Charset::latin9:
      return "8859/15";
    case Charset::windows1252:
      return "8859/1";  // HL7 table 0211 has no name for it
  }
  return "UNICODE UTF-8";
}

Decoded decode_message(std::string_view bytes, std::string_view msh18, char repetition,
                       std::optional<Charset> of_feed) {
  const Charset label = charset_named(msh18, repetition).value_or(of_feed.value_or(Charset::utf8));
  return encoding::decode_labelled(bytes, label);
}

std::string encode(std::string_view text, Charset charset) {
  if (charset == Charset::utf8) {
    return is_utf8(text) ? std::string(text) : decode(text, Charset::utf8).text;
  }
  if (charset == Charset::windows1252) {
    charset = Charset::latin1;  // it goes out under the name 8859/1
  }
  if (encoding::is_ascii(text)) return std::string(text);
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const encoding::Character character = encoding::first_character(text);
    if (const auto byte = encoding::byte_of(character.code, charset)) {
      out.push_back(*byte);
    } else {
      out += transliterated(character.code);
    }
    text.remove_prefix(character.size);
  }
  return out;
}

bool can_encode(char32_t character, Charset charset) {
  return charset == Charset::utf8 || encoding::byte_of(character, charset).has_value();
}

}  // namespace vigie::hl7
