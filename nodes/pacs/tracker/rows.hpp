// What a PACS replies to a QIDO-RS search, as values. A missing attribute is empty.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::imaging {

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

}  // namespace vigie::imaging
