// Merges the matching lines of all centres by their time, for the board and the command line. Pure:
// the caller fetches the pages.
//
// Not every line of an exam has its order number, so a search by order reads the trails twice: by
// that number, and then by the exams that had it. Oldest first, only the second pass gives lines.
// Newest first, the first pass gives its lines at once, and the second adds the few others.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "nodes/audit/pages.hpp"

namespace vigie::audit {

struct FoundLine {
  SiteId site;
  std::string time, text;
};
void sort_newest_first(std::vector<FoundLine>& lines);

class Search {
 public:
  using LineFilter = std::function<bool(const Line&)>;

  /// @param filters Its cursor is ignored. @param is_wanted A further filter; may be empty.
  Search(PageRequest filters, const std::vector<SiteId>& sites, LineFilter is_wanted = {});
  /// Continues, in its direction, a search that had the same filters. Call it first.
  /// @return False if `text` is not from bookmark().
  bool resume(const std::string& text);
  std::string bookmark() const;

  /// The page that is needed next from this centre, if any. It stays the same until take().
  std::optional<PageRequest> request(SiteId site) const;
  /// After an error, the search goes on without this centre.
  void take(SiteId site, const Result<Page>& page);
  /// Null if the search is done, or needs a page.
  const FoundLine* front() const;
  FoundLine pop();
  bool is_done() const;

  bool is_newest_first() const { return filters_.newest_first; }
  /// Why lines of this centre are missing: the error of a page, or `corrupt` for damaged lines.
  std::optional<Error> error(SiteId site) const;
  /// The order has more exams than a request can name.
  bool is_too_broad() const { return is_too_broad_; }

 private:
  struct Position {
    Cursor cursor;
    /// The next line of the page; 0: the first. Oldest first, its index. Newest first, its sequence
    /// number, because the first page moves as the trail grows.
    std::uint64_t line = 0;
  };
  struct Reader {
    Position unread;
    std::deque<std::pair<Position, FoundLine>> lines = {};
    /// Only later lines of other centres need not wait for the next page. "~" is after any time.
    std::string unread_until = "~";
    bool is_at_end = false;
  };
  using Pass = std::map<SiteId, Reader>;

  static std::string text_of(const Pass& pass);
  static bool resume(Pass& pass, const std::string& text);
  bool is_by_order() const { return !by_order_.empty(); }
  Pass& pass() { return is_by_order() ? by_order_ : listing_; }
  const Pass& pass() const { return is_by_order() ? by_order_ : listing_; }
  bool needs_page(SiteId site, const Reader& reader) const;
  void take_lines(SiteId site, Reader& reader, const Page& page);
  void note_exam(ExamId exam);
  bool is_given(const Line& line) const;
  void end_first_pass_if_done();

  PageRequest filters_;
  LineFilter is_wanted_;
  Pass by_order_, listing_;
  std::vector<ExamId> exams_;  ///< that had the order number
  std::map<SiteId, Error> failures_;
  std::set<SiteId> damaged_;
  bool is_too_broad_ = false;
};

}  // namespace vigie::audit
