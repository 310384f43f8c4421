#include "messages/hl7/terms/field_values.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t field_parts_max = 512;

/// Bytes beyond ASCII are parts of letters.
bool is_word_byte(char c) {
  return static_cast<unsigned char>(c) >= 0x80 || support::is_alphanumeric(c);
}

}  // namespace

std::vector<FieldValue> field_values(const Message& message, const Segment* segment, int field) {
  const std::string_view whole = segment == nullptr ? std::string_view{} : segment->field(field);
  const Separators& s = message.separators();
  std::vector<FieldValue> out;
  const auto add = [&](std::string_view raw, std::string_view repetition, int component) {
    if (std::string text = message.plain(raw); !text.empty()) {
      out.push_back({std::move(text), raw, repetition, component});
    }
  };
  const auto separators = std::count_if(whole.begin(), whole.end(), [&s](char c) {
    return c == s.repetition || c == s.component || c == s.subcomponent;
  });
  if (separators == 0 || static_cast<std::size_t>(separators) >= field_parts_max) {
    add(whole, whole, separators == 0 ? 1 : 0);
    return out;
  }
  for (const std::string_view repetition : split(whole, s.repetition, field_parts_max)) {
    int number = 0;
    for (const std::string_view component : split(repetition, s.component, field_parts_max)) {
      ++number;
      for (const std::string_view raw : split(component, s.subcomponent, field_parts_max)) {
        add(raw, repetition, number);
      }
    }
  }
  return out;
}

bool contains_words(std::string_view text, std::string_view value) {
  for (std::size_t at = 0; !value.empty() && at + value.size() <= text.size(); ++at) {
    const std::size_t end = at + value.size();
    const bool splits_word =
        (at > 0 && is_word_byte(text[at - 1]) && is_word_byte(value.front())) ||
        (end < text.size() && is_word_byte(text[end]) && is_word_byte(value.back()));
    if (!splits_word && same_text(text.substr(at, value.size()), value)) {
      return true;
    }
  }
  return false;
}

bool is_one_of(std::string_view word, std::string_view words) {
  while (!words.empty()) {
    const std::string_view one = words.substr(0, words.find(' '));
    if (same_text(one, word)) {
      return true;
    }
    words.remove_prefix(std::min(one.size() + 1, words.size()));
  }
  return false;
}

}  // namespace vigie::hl7
