#include "nodes/office/tables/cells/words.hpp"

#include <utf8proc.h>

#include <algorithm>
#include <cstdlib>

#include "messages/encoding/encoding.hpp"
#include "messages/support/text.hpp"

namespace vigie::tables {
namespace {

/// Maps `text` with utf8proc's `options`, and puts one space for each run of separators.
std::string mapped(std::string_view text, int options, bool (*is_separator)(utf8proc_int32_t)) {
  utf8proc_uint8_t* bytes = nullptr;
  const utf8proc_ssize_t size =
      utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
                   static_cast<utf8proc_ssize_t>(text.size()), &bytes,
                   static_cast<utf8proc_option_t>(options | UTF8PROC_COMPOSE | UTF8PROC_IGNORE));
  std::string out;
  for (utf8proc_ssize_t at = 0, length = 0; at < size; at += length) {
    utf8proc_int32_t point = 0;
    length = std::max<utf8proc_ssize_t>(utf8proc_iterate(bytes + at, size - at, &point), 1);
    if (!is_separator(point)) {
      out.append(reinterpret_cast<const char*>(bytes + at), static_cast<std::size_t>(length));
    } else if (!out.empty() && out.back() != ' ') {
      out += ' ';
    }
  }
  std::free(bytes);
  if (out.ends_with(' ')) out.pop_back();
  return out;
}

bool is_blank(utf8proc_int32_t point) {
  const utf8proc_category_t category = utf8proc_category(point);
  return category >= UTF8PROC_CATEGORY_ZS && category <= UTF8PROC_CATEGORY_CC;
}

bool is_outside_words(utf8proc_int32_t point) {
  return utf8proc_category(point) > UTF8PROC_CATEGORY_NO;
}

}  // namespace

std::string tidied(std::string_view text) { return mapped(text, 0, is_blank); }

std::string folded(std::string_view text) {
  std::string words =
      mapped(text, UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_STRIPMARK, is_outside_words);
  for (auto at = words.find("œ"); at != std::string::npos; at = words.find("œ", at)) {
    words.replace(at, 2, "oe");
  }
  return words;
}

std::vector<std::string> split(std::string_view text, std::string_view separators) {
  std::vector<std::string> parts;
  for (const std::string& part : support::split(text, separators)) {
    if (const auto trimmed = support::trim(part, " "); !trimmed.empty())
      parts.emplace_back(trimmed);
  }
  return parts;
}

bool is_listed(std::string_view word, std::string_view list) {
  while (!list.empty()) {
    const std::string_view one = list.substr(0, list.find('|'));
    if (one == word) return true;
    list.remove_prefix(std::min(one.size() + 1, list.size()));
  }
  return false;
}

std::string counted(std::size_t count, std::string_view one, std::string_view several) {
  return (std::to_string(count) + ' ').append(count == 1 ? one : several);
}

std::string excerpt(std::string_view text) {
  const std::string start(encoding::truncate(text, 60));
  return start.size() == text.size() ? start : start + "…";
}

}  // namespace vigie::tables
