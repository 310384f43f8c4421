#include "nodes/board/admin/trail_reader.hpp"

#include <fmt/core.h>

#include "messages/support/text.hpp"

namespace vigie::board {

std::string page_text(const std::vector<TrailPosition>& positions) {
  std::string text;
  for (const TrailPosition& at : positions) {
    text += fmt::format("{}{}.{}.{}.{}", text.empty() ? "" : "-", at.site.value, at.cursor.file,
                        at.cursor.offset, at.skipped);
  }
  return text;
}

std::optional<std::vector<TrailPosition>> positions_in(const std::string& text) {
  std::vector<std::uint64_t> numbers;
  for (const std::string& part : support::split(text, ".-")) {
    const auto number = audit::number_in(part);
    if (!number) return std::nullopt;
    numbers.push_back(*number);
  }
  std::vector<TrailPosition> positions;
  for (std::size_t i = 0; i + 4 <= numbers.size(); i += 4) {
    positions.push_back({SiteId{static_cast<SiteId::rep>(numbers[i])},
                         {numbers[i + 1], numbers[i + 2]},
                         numbers[i + 3]});
  }
  return page_text(positions) == text ? std::optional(positions) : std::nullopt;
}

void TrailReader::take(const audit::Page& page) {
  if (!page.is_last && audit::cursor_after(page) == next_.cursor) return fail("unreadable");
  has_damage_ = has_damage_ || page.damaged > 0;
  for (std::uint64_t i = next_.skipped; i < page.lines.size(); ++i) {
    const auto line = audit::parse_line(page.lines[i]);
    if (!line) continue;
    const bool is_wanted =
        kind_.empty() ? line->kind != "witness" && line->kind != "trail" : line->kind == kind_;
    if (is_wanted)
      lines.push_back({std::string(line->time), page.lines[i], {next_.site, next_.cursor, i}});
  }
  next_ = {next_.site, audit::cursor_after(page), 0};
  is_last_ = page.is_last;
}

std::optional<TrailPosition> TrailReader::rest() const {
  if (!lines.empty()) return lines.front().position;
  return is_last_ ? std::nullopt : std::optional(next_);
}

}  // namespace vigie::board
