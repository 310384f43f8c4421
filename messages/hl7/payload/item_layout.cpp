#include "messages/hl7/payload/item_layout.hpp"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <utility>

namespace vigie::hl7 {
namespace {

constexpr std::pair<char, std::string ContextItem::*> text_members[] = {
    {'t', &ContextItem::text},
    {'l', &ContextItem::label},
    {'f', &ContextItem::field},
    {'i', &ContextItem::identifier},
    {'w', &ContextItem::time}};

struct LayoutWriter {
  std::string_view line;
  std::string out = {};

  void add_number(char tag, std::size_t number) { (out += tag) += std::to_string(number); }

  void add_text(char tag, std::string text) {
    std::erase(text, '\r');  // as in every line of a payload
    add_number(tag, text.size());
    const void* at = ::memmem(line.data(), line.size(), text.data(), text.size());
    if (at)
      return add_number('@', static_cast<std::size_t>(static_cast<const char*>(at) - line.data()));
    (out += ':') += text;
  }

  void add_inner(char tag, const ContextItem& item) {
    out += tag;
    if (!item.code.empty()) add_text('c', item.code);
    add(item);
  }

  void add(const ContextItem& item) {
    for (const auto& [tag, member] : text_members) {
      if (!(item.*member).empty()) add_text(tag, item.*member);
    }
    for (const std::string& note : item.notes) add_text('n', note);
    if (item.remark != Remark::none) add_number('R', static_cast<std::size_t>(item.remark));
    if (item.flag != ResultFlag::none) add_number('F', static_cast<std::size_t>(item.flag));
    if (item.statuses != 0) add_number('S', item.statuses);
    for (const ContextItem& one : item.details) add_inner('D', one);
    for (const ContextItem& one : item.quoted) add_inner('Q', one);
    out += ';';
  }
};

/// Accepts any bytes, and skips members that it does not know.
struct LayoutReader {
  static constexpr int depth_max = 12;
  std::string_view line;
  std::string_view& rest;
  std::size_t bytes_left = 4 * line.size() + 256;  ///< to copy from `line`

  std::string_view take(std::size_t bytes) {
    const std::string_view taken = rest.substr(0, bytes);
    rest.remove_prefix(taken.size());
    return taken;
  }

  std::uint32_t take_number() {
    std::uint32_t number = 0;
    const char* end = std::from_chars(rest.data(), rest.data() + rest.size(), number).ptr;
    take(static_cast<std::size_t>(end - rest.data()));
    return number;
  }

  std::string_view take_text(std::size_t bytes) {
    if (!rest.starts_with(':') && !rest.starts_with('@')) return {};
    if (take(1) == ":") return take(bytes);
    bytes = std::min(bytes, bytes_left);
    bytes_left -= bytes;
    return line.substr(std::min<std::size_t>(take_number(), line.size()), bytes);
  }

  void read(ContextItem& item, int depth) {
    for (char tag = 0; !rest.empty() && (tag = take(1)[0]) != ';';) {
      const std::uint32_t number = take_number();
      const std::string_view text = take_text(number);
      for (const auto& [known, member] : text_members) {
        if (tag == known) item.*member = text;
      }
      if (tag == 'c' && depth > 0) item.code = text;
      if (tag == 'n') item.notes.emplace_back(text);
      if (tag == 'R' && number < remark_labels().size()) item.remark = static_cast<Remark>(number);
      if (tag == 'F') item.flag = static_cast<ResultFlag>(number);
      if (tag == 'S') item.statuses = number;
      if ((tag == 'D' || tag == 'Q') && depth < depth_max)
        read((tag == 'D' ? item.details : item.quoted).emplace_back(), depth + 1);
    }
  }
};

}  // namespace

std::string layout_of(const ContextItem& item, std::string_view line) {
  LayoutWriter writer{line};
  writer.add(item);
  return std::move(writer.out);
}

ContextItem read_item(const std::string& code, const std::string& line, std::string_view& layouts) {
  ContextItem item{code};
  LayoutReader{line, layouts}.read(item, 0);
  if (stored_text(item) != line) item = parse_sentence(code, line);
  return item;
}

}  // namespace vigie::hl7
