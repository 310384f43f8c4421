// One search and its paging. A PACS may ignore a filter, repeat rows, return short pages or treat a
// value as a pattern, so every row is checked against what was asked.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <utility>

#include "nodes/pacs/tracker/source.hpp"

namespace vigie::imaging {

class Search {
 public:
  static constexpr std::size_t pages_max = 250;

  explicit Search(PageQuery first) : query_(std::move(first)) {}

  /// For the next page.
  const PageQuery& query() const { return query_; }
  /// @return Whether the search is complete.
  /// @errors Errc::too_large: its pages do not end, or the PACS withholds some of them.
  Result<bool> take(Page page);

  /// The rows that match, each once. A study has one row for each patient that it is filed under.
  const Page& found() const { return found_; }
  /// It found a study, and the PACS sent no row that does not match.
  bool is_exact() const { return !seen_.empty() && found_.studies.size() == seen_.size(); }

 private:
  bool matches(const StudyRow& row) const;

  PageQuery query_;
  std::size_t pages_ = 0, pages_without_news_ = 0;
  std::set<std::string> seen_;
  Page found_;
};

/// A search that is_exact() if the PACS takes lists of UIDs, or of accession numbers.
/// @param known Such a value of a study that the PACS has.
PageQuery list_probe(SearchKind kind, const std::string& known);

}  // namespace vigie::imaging
