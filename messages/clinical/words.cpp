#include "messages/clinical/words.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace {

bool is_digit(char c) { return c >= '0' && c <= '9'; }
bool is_letter(char c) { return c >= 'A' && c <= 'Z'; }

/// One character in ASCII; empty for an accent.
std::string ascii_of(utf8proc_int32_t character) {
  static constexpr std::pair<std::u32string_view, std::string_view> spellings[] = {
      {U"µμ", "U"},   {U"βΒß", "B"},   {U"œŒ", "OE"},    {U"≥", ">"},
      {U"≤", "<"},    {U"±", "+/-"},   {U"‐‒–—‑−", "-"}, {U"Øø∅", " AUCUN "},
      {U"’‘ʼ´", "'"}, {U"«»“”", "\""}, {U"\u1680", " "}, {U"\x85\u2028\u2029", "\n"},
      {U"☐□", "[]"},  {U"☒☑", "[X]"},  {U"→", " PUIS "}};
  for (const auto& [characters, ascii] : spellings) {
    if (characters.contains(static_cast<char32_t>(character))) {
      return std::string(ascii);
    }
  }
  constexpr auto options =
      UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_STRIPMARK | UTF8PROC_IGNORE;
  utf8proc_int32_t parts[4] = {};
  const auto count = utf8proc_decompose_char(character, parts, std::ssize(parts),
                                             static_cast<utf8proc_option_t>(options), nullptr);
  if (count < 0 || count > std::ssize(parts)) return "!";
  std::string out;
  for (const auto part : std::span(parts, parts + count)) {
    out += part < 0x80 ? static_cast<char>(part) : '!';
  }
  return out;
}

/// A text in ASCII, with the offset in the source of each byte and of the end.
struct Folded {
  std::string text;
  std::vector<std::size_t> offsets;
};

Folded folded(std::string_view text) {
  Folded out;
  out.offsets.reserve(text.size() + 1);
  for (std::size_t at = 0; at < text.size();) {
    utf8proc_int32_t character = 0;
    const auto bytes =
        utf8proc_iterate(reinterpret_cast<const utf8proc_uint8_t*>(&text[at]),
                         static_cast<utf8proc_ssize_t>(text.size() - at), &character);
    if (bytes > 1) {
      out.text += ascii_of(character);
    } else {
      out.text += bytes == 1 ? text[at] : '!';
    }
    while (out.offsets.size() < out.text.size()) out.offsets.push_back(at);
    at += bytes > 1 ? static_cast<std::size_t>(bytes) : 1;
  }
  out.offsets.push_back(text.size());
  return out;
}

/// The length of the date or time of day with which `text` begins; 0: none.
std::size_t date_length(std::string_view text) {
  for (const std::string_view form :
       {"20000000000000", "200000000000", "20000000", "00/00/0000", "00.00.0000", "0000-00-00",
        "00/00/00", "00/0000", "00/00", "00:00", "00H00", "0H00"}) {
    const auto fits = [](char wanted, char c) { return wanted == '0' ? is_digit(c) : c == wanted; };
    const bool goes_on = text.size() > form.size() && is_digit(text[form.size()]);
    if (!goes_on && std::ranges::equal(form, text.substr(0, form.size()), fits)) return form.size();
  }
  return 0;
}

/// Where the hundreds of "1 250" begin, if the digit at `at` counts thousands; else `at` + 1.
std::size_t after_thousands(const std::string& text, std::size_t at) {
  const std::size_t next = std::min(text.find_first_not_of(' ', at + 1), text.size());
  const std::size_t end = std::min(text.find_first_not_of("0123456789", next), text.size());
  return end - next == 3 && (at == 0 || !is_letter(text[at - 1])) ? next : at + 1;
}

/// The token at `at`, whose text is empty for a separator. Its offsets are those of `text`.
Token token_at(const std::string& text, std::size_t at) {
  std::size_t end = at + 1;
  const char first = text[at];
  if (is_letter(first)) {
    while (is_letter(text[end])) ++end;
  } else if (is_digit(first)) {
    if (const auto length = date_length(std::string_view(text).substr(at))) {
      return {"@", at, at + length};
    }
    end = after_thousands(text, at);
    while (is_digit(text[end])) ++end;
    if ((text[end] == ',' || text[end] == '.') && is_digit(text[end + 1])) ++end;
    while (is_digit(text[end])) ++end;
  } else if (first >= '\n' && first <= '\r') {
    return {";", at, end};
  } else if (first <= ' ' || std::string_view("'\"_{}").find(first) != std::string_view::npos ||
             (first == '-' && at > 0 && is_letter(text[at - 1]) && is_letter(text[end]))) {
    return {{}, at, end};
  }
  Token out{text.substr(at, end - at), at, end};
  if (is_digit(first)) std::ranges::replace(out.text, ',', '.');
  std::erase(out.text, ' ');
  return out;
}

}  // namespace

std::vector<Token> tokens_of(std::string_view text) {
  const Folded plain = folded(text);
  const std::string upper = support::upper_case(plain.text);
  const auto adjacent = [&](std::size_t at) {
    return at < upper.size() && upper[at] != '\t' ? upper[at] : ' ';
  };
  std::vector<Token> out;
  for (std::size_t at = 0; at < upper.size();) {
    Token token = token_at(upper, at);
    at = token.end;
    if (token.text.empty()) continue;
    // "Ø 12 mm" is a diameter, and denies nothing.
    if (token.is_number() && !out.empty() && out.back().text == "AUCUN" &&
        out.back().begin == out.back().end)
      out.back().text = "!";
    const bool is_upper =
        std::none_of(&plain.text[token.begin], &plain.text[at], support::is_lower);
    out.push_back({std::move(token.text), plain.offsets[token.begin], plain.offsets[at],
                   adjacent(token.begin - 1), adjacent(at), is_upper});
  }
  return out;
}

std::string normalised(std::string_view text) {
  std::string out = " ";
  for (const char c : support::upper_case(folded(text).text)) {
    const bool is_kept = is_letter(c) || is_digit(c) || c == '<' || c == '>';
    const bool continues =
        is_letter(c) ? is_letter(out.back()) : is_digit(c) && is_digit(out.back());
    if (!continues && out.back() != ' ') out += ' ';
    if (is_kept) out += c;
  }
  return out.back() == ' ' ? out : out + ' ';
}

std::int64_t thousandths_of(const std::string& number) {
  const std::size_t point = std::min(number.find('.'), number.size());
  std::int64_t value = 0;
  for (const char digit : number.substr(0, point) + (number + "0000").substr(point + 1, 3)) {
    value = std::min(value * 10 + (digit - '0'), 1'000'000 * whole);
  }
  return value;
}

}  // namespace vigie::clinical
