// One QIDO-RS search and its paging. A PACS may ignore a filter, repeat rows, return short pages or
// treat a value as a pattern, so every row is checked against what was asked.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/time.hpp"
#include "nodes/pacs/tracker/rows.hpp"

namespace vigie::imaging {

enum class SearchKind : std::uint8_t {
  studies,     ///< by StudyInstanceUID, one or several
  accessions,  ///< by AccessionNumber, one or several
  patient,     ///< by PatientID
  dates,       ///< by StudyDate, from the first value to the second
  series       ///< of one study
};

struct Page {
  std::vector<StudyRow> studies;
  std::vector<SeriesRow> series;
  std::size_t size = 0;  ///< rows that the PACS sent, including those without a valid UID
};

class Search {
 public:
  static constexpr std::size_t page_rows = 200;
  static constexpr std::size_t pages_max = 250;

  Search(SearchKind kind, std::vector<std::string> values, BootTime started)
      : kind_(kind), values_(std::move(values)), started_(started) {}

  SearchKind kind() const { return kind_; }
  const std::vector<std::string>& values() const { return values_; }
  BootTime started() const { return started_; }

  /// The next page's URL, relative to the DICOMweb root. It may hold a patient number.
  std::string target() const;

  enum class Progress : std::uint8_t { more, complete, too_long };
  Progress take(Page page);

  /// The rows that match, each once. A study has one row for each patient that it is filed under.
  const std::vector<StudyRow>& studies() const { return studies_; }
  const std::vector<SeriesRow>& series() const { return series_; }

 private:
  bool matches(const StudyRow& row) const;

  SearchKind kind_;
  std::vector<std::string> values_;
  BootTime started_;
  std::size_t offset_ = 0, pages_ = 0, pages_without_news_ = 0;
  std::set<std::string> seen_;
  std::vector<StudyRow> studies_;
  std::vector<SeriesRow> series_;
};

}  // namespace vigie::imaging
