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
  /// @return Whether the search has ended. ResultCap says whether it has every row.
  /// @errors Errc::too_large: its pages do not end.
  Result<bool> take(Page page);

  /// The rows that match, each once. A study has one row for each patient that it is filed under.
  /// `is_last`: the PACS sends no more, which a sample need not find out.
  const Page& found() const { return found_; }
  /// It found a study, and the PACS sent no row that does not match.
  bool is_exact() const { return !seen_.empty() && found_.studies.size() == seen_.size(); }
  bool matches(const StudyRow& row) const;

 private:
  friend class ResultCap;
  PageQuery query_;
  std::size_t pages_ = 0, pages_without_news_ = 0;
  std::set<std::string> seen_;
  Page found_;
};

/// The PACS's limit on results. Many apply it silently, so a list also counts as cut if none was
/// ever longer, and its length is a round number or a limit that is known already.
class ResultCap {
 public:
  /// Learns from a search that has ended. @param lacks_row It should have found a known study.
  /// @return Whether its list is cut short.
  bool take(const Search& search, bool lacks_row = false);
  /// 0: no limit is known.
  std::size_t rows() const { return rows_; }
  /// No longer list of studies or series rules out a limit of this length.
  bool is_longest(const Search& search) const { return search.seen_.size() >= longest_[0]; }

 private:
  std::size_t longest_[2] = {};  ///< instances, in second place, often have their own limit
  std::size_t rows_ = 0;
  bool is_for_instances_ = false, is_announced_ = false;
};

/// A search that is_exact() if the PACS takes lists of UIDs, or of accession numbers.
/// @param known Such a value of a study that the PACS has.
PageQuery list_probe(SearchKind kind, const std::string& known);

}  // namespace vigie::imaging
