// One QIDO-RS search and its paging. A PACS may ignore a filter, repeat rows, return short pages or
// treat a value as a pattern, so every row is checked against what was asked.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/types/time.hpp"

namespace vigie::imaging {

// What a PACS replies to a QIDO-RS search, as values. A missing attribute is empty.

struct StudyRow {
  std::string uid, accession;
  std::string patient_number, issuer, institution;
  std::string patient_name;  ///< DICOM PN: FAMILY^Given^Middle
  std::string birth_date, sex;
  std::string date, time;  ///< YYYYMMDD and HHMMSS, on the scanner's clock
  std::string description;
  std::vector<std::string> modalities;
  std::optional<std::uint32_t> instances;  ///< of every kind, not only images
  bool operator==(const StudyRow&) const = default;
};

struct SeriesRow {
  std::string study, uid;
  std::string modality, sop_class, description;
  std::vector<std::string> image_type;
  std::uint32_t instances = 0;
  bool operator==(const SeriesRow&) const = default;
};

/// 1 to 64 digits and dots, beginning with a digit. Only such a value is put into a URL's path.
bool is_uid(std::string_view text);

/// False for a value that a search would take as a wildcard, a list or "match all".
bool is_searchable(std::string_view value);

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
