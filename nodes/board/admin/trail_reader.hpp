// Collects one centre's audit lines for one reply of POST audit. Pure: the caller fetches the
// pages.
//
// A node returns its trail oldest first, in pages that begin at a cursor. A reply may end within a
// page, so a position is a cursor and the number of that page's lines that were already returned.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "nodes/audit/pages.hpp"

namespace vigie::board {

struct TrailPosition {
  SiteId site;
  audit::Cursor cursor;
  std::uint64_t skipped = 0;
  bool operator==(const TrailPosition&) const = default;
};

/// The API's `page`: "SITE.FILE.OFFSET.SKIPPED" for each centre that has more lines, joined by '-'.
std::string page_text(const std::vector<TrailPosition>& positions);
/// Nothing: `text` is not of that form.
std::optional<std::vector<TrailPosition>> positions_in(const std::string& text);

class TrailReader {
 public:
  struct Line {
    std::string time, text;
    TrailPosition position;
  };

  /// @param kind Empty: all but the trail's own bookkeeping. @param wanted The number of lines.
  TrailReader(TrailPosition start, std::string kind, std::size_t wanted)
      : next_(start), kind_(std::move(kind)), wanted_(wanted) {}

  bool needs_page() const { return !is_last_ && problem_.empty() && lines.size() <= wanted_; }
  const audit::Cursor& cursor() const { return next_.cursor; }
  void take(const audit::Page& page);
  void fail(std::string problem) { problem_ = std::move(problem); }

  /// Why lines may be missing, as the API names it; empty: none are.
  std::string problem() const { return problem_.empty() && has_damage_ ? "damaged" : problem_; }
  /// Where the first line of `lines`, or else the unread part, begins. Nothing: there is no more.
  std::optional<TrailPosition> rest() const;

  std::deque<Line> lines;

 private:
  TrailPosition next_;
  std::string kind_, problem_;
  std::size_t wanted_;
  bool is_last_ = false, has_damage_ = false;
};

}  // namespace vigie::board
