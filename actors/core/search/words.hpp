// Names and numbers as the search compares them.
#pragma once

#include <charconv>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::search {

/// The runs of letters and digits in `text`, in lower case and without accents: "Lætitia D'ÉON"
/// gives laetitia, d, eon. Bytes that are not UTF-8 separate words.
std::vector<std::string> words_of(std::string_view text);
/// Those words, with a space between them.
std::string sort_text(std::string_view text);

/// True if all of `text` is a number of that type.
template <class Number>
bool read_number(std::string_view text, Number& number) {
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  return read.ec == std::errc{} && read.ptr == text.data() + text.size();
}

}  // namespace vigie::search
