// HL7's escape sequences, in both directions. Declared in message.hpp.
#include <algorithm>
#include <bit>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

std::uint32_t utf16_unit(std::string_view bytes, std::size_t at) {
  return static_cast<unsigned char>(bytes[at]) * 256u + static_cast<unsigned char>(bytes[at + 1]);
}

bool is_surrogate_pair(std::string_view bytes, std::size_t at) {
  return at + 4 <= bytes.size() && utf16_unit(bytes, at) >> 10 == 0xD800 >> 10 &&
         utf16_unit(bytes, at + 2) >> 10 == 0xDC00 >> 10;
}

/// Removes the \X..\ escapes that `raw` starts with, and returns the bytes of each: senders split
/// one character over several.
std::vector<std::string> take_hex_escapes(std::string_view& raw, char escape) {
  std::vector<std::string> run;
  while (raw.size() > 2 && raw[0] == escape && raw[1] == 'X') {
    const std::size_t end = raw.find(escape, 1);
    std::string bytes =
        end == std::string_view::npos ? "" : support::from_hex(raw.substr(2, end - 2)).value_or("");
    if (bytes.empty()) {
      break;
    }
    if (!run.empty() && run.back().size() == 2 && is_surrogate_pair(run.back() + bytes, 0)) {
      run.back() += bytes;
    } else {
      run.push_back(std::move(bytes));
    }
    raw.remove_prefix(end + 1);
  }
  return run;
}

/// Many senders write a character's Unicode number: \X00E9\, \X0153\, \X2265\. Read as bytes, that
/// is a control character, or a space or a quote, which no sender needs to escape.
/// Two bytes are too few for a detector.
bool is_utf16_escape(std::string_view bytes) {
  if (bytes.size() % 2 != 0) {
    return false;
  }
  const auto is_unusual = [](char c) {
    return static_cast<unsigned char>(c) < ' ' && (c < '\t' || c > '\r');
  };
  const std::uint32_t first = utf16_unit(bytes, 0);
  const bool is_symbol = bytes.size() == 2 && first >= 0x2010 && first < 0x2300 && first != 0x2020;
  return is_symbol || first == 0xFEFF || first == 0xFFFE || is_surrogate_pair(bytes, 0) ||
         std::any_of(bytes.begin(), bytes.end(), is_unusual);
}

/// Without a byte order mark, \XE800\ is little-endian: "è", not a private character.
std::string text_of_utf16(std::string_view bytes) {
  const std::uint32_t first = utf16_unit(bytes, 0);
  const bool is_little_endian = first == 0xFFFE || (first % 256 == 0 && first >= 0x0A00);
  return encoding::decode_utf16(bytes, is_little_endian ? std::endian::little : std::endian::big);
}

/// Each well-formed UTF-8 sequence as such, any other byte in the message's one-byte set.
std::string text_of_bytes(std::string_view bytes, Charset charset) {
  const Charset one_byte = charset == Charset::latin9 ? charset : Charset::windows1252;
  std::string out;
  for (const std::string& part : support::split(bytes, {"\0", 1})) {
    out += encoding::decode_mixed(part, one_byte).text;
  }
  return out;
}

std::string hex_text(const std::vector<std::string>& run, Charset charset) {
  std::string out, bytes;
  for (const std::string& one : run) {
    if (is_utf16_escape(one)) {
      out += text_of_bytes(std::exchange(bytes, {}), charset) + text_of_utf16(one);
    } else {
      bytes += one;
    }
  }
  out += text_of_bytes(bytes, charset);
  std::erase(out, '\0');
  std::replace_if(out.begin(), out.end(), [](char c) { return c == '\v' || c == '\f'; }, '\n');
  return out;
}

/// Lines cut by LF alone, whatever the sender's system cuts them by.
std::string with_line_feeds(std::string text) {
  std::size_t size = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '\r') {
      text[size++] = text[i];
    } else if (i + 1 == text.size() || text[i + 1] != '\n') {
      text[size++] = '\n';
    }
  }
  text.resize(size);
  return text;
}

/// The text of one escape; nullopt when it is none.
std::optional<std::string> resolve(std::string_view name, const Separators& s) {
  if (name.size() == 1) {
    switch (name[0]) {
      case 'F':
        return std::string(1, s.field);
      case 'S':
        return std::string(1, s.component);
      case 'T':
        return std::string(1, s.subcomponent);
      case 'R':
        return std::string(1, s.repetition);
      case 'E':
        return std::string(1, s.escape);
      case 'H':
      case 'N':
        return std::string{};  // highlighting
      default:
        return std::nullopt;
    }
  }
  if (name.size() >= 3 && name[0] == '.' &&
      name.find_first_not_of("0123456789+- ", 3) == std::string_view::npos) {
    const std::string_view command = name.substr(1, 2);
    if (command == "br" || command == "sp" || command == "ce") {
      return "\n";
    }
    for (const std::string_view format : {"fi", "nf", "in", "ti", "sk"}) {
      if (command == format) {
        return format == "sk" ? " " : std::string{};
      }
    }
  }
  return std::nullopt;
}

}  // namespace

std::string unescape(std::string_view raw, const Separators& separators, Charset charset) {
  std::string out;
  out.reserve(raw.size());
  while (!raw.empty()) {
    const std::size_t start = std::min(raw.find(separators.escape), raw.size());
    out += raw.substr(0, start);
    raw.remove_prefix(start);
    if (raw.empty()) {
      break;
    }
    if (const auto run = take_hex_escapes(raw, separators.escape); !run.empty()) {
      out += hex_text(run, charset);
      continue;
    }
    const std::size_t end = raw.find(separators.escape, 1);
    const auto text =
        end == std::string_view::npos ? std::nullopt : resolve(raw.substr(1, end - 1), separators);
    if (text) {
      out += *text;
      raw.remove_prefix(end + 1);
    } else {
      out.push_back(raw.front());
      raw.remove_prefix(1);
    }
  }
  return with_line_feeds(std::move(out));
}

std::string escape(std::string_view text, const Separators& s, std::string_view line_break) {
  std::string out;
  out.reserve(text.size() + text.size() / 16);
  const auto put = [&](char name) { out.append({s.escape, name, s.escape}); };
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == s.escape) {
      put('E');
    } else if (c == s.field) {
      put('F');
    } else if (c == s.component) {
      put('S');
    } else if (c == s.repetition) {
      put('R');
    } else if (c == s.subcomponent) {
      put('T');
    } else if (c == '\n' || (c == '\r' && (i + 1 == text.size() || text[i + 1] != '\n'))) {
      out += line_break;
    } else if (c == '\t') {
      out.push_back(' ');
    } else if (static_cast<unsigned char>(c) >= ' ' && c != 0x7F) {
      out.push_back(c);
    }
  }
  return out;
}

std::string standard(std::string_view raw, const Separators& from) {
  const Separators to;
  const std::string_view own{"|^~\\&"};
  std::string out;
  out.reserve(raw.size());
  for (const char c : raw) {
    if (static_cast<unsigned char>(c) < ' ' || c == 0x7F) {
      out.push_back(' ');
    } else if (c == from.field) {
      out.push_back(to.field);
    } else if (c == from.component) {
      out.push_back(to.component);
    } else if (c == from.repetition) {
      out.push_back(to.repetition);
    } else if (c == from.escape) {
      out.push_back(to.escape);
    } else if (c == from.subcomponent) {
      out.push_back(to.subcomponent);
    } else if (own.contains(c)) {
      out += escape(std::string_view(&c, 1), to);
    } else {
      out.push_back(c);
    }
  }
  return out;
}

}  // namespace vigie::hl7
