#include "nodes/pacs/tracker/search.hpp"

#include <algorithm>
#include <string_view>

namespace vigie::imaging {
namespace {

/// IssuerOfPatientID, InstitutionName, StudyDescription.
constexpr std::string_view study_fields = "includefield=00100021,00080080,00081030";
/// ImageType, SOPClassUID, SeriesDescription, StudyInstanceUID.
constexpr std::string_view series_fields = "includefield=00080008,00080016,0008103E,0020000D";

std::string percent_encoded(std::string_view text) {
  constexpr std::string_view hex = "0123456789ABCDEF";
  std::string out;
  for (const char c : text) {
    const bool is_plain = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') ||
                          (c >= 'a' && c <= 'z') || c == '.' || c == '-' || c == '_';
    const auto byte = static_cast<unsigned char>(c);
    out += is_plain ? std::string{c} : std::string{'%', hex[byte / 16u], hex[byte % 16u]};
  }
  return out;
}

std::string joined(const std::vector<std::string>& values, char separator) {
  std::string out;
  for (const std::string& value : values) {
    if (!out.empty()) out += separator;
    out += percent_encoded(value);
  }
  return out;
}

std::string row_key(const StudyRow& row) {
  return row.uid + '\n' + row.patient_number + '\n' + row.birth_date + '\n' + row.issuer + '\n' +
         row.institution;
}

}  // namespace

bool is_uid(std::string_view text) {
  constexpr std::size_t uid_bytes_max = 64;
  return !text.empty() && text.size() <= uid_bytes_max && text.front() != '.' &&
         text.find_first_not_of("0123456789.") == std::string_view::npos;
}

bool is_searchable(std::string_view value) {
  return value.find_first_not_of(' ') != std::string_view::npos &&
         value.find_first_of("*?,\\") == std::string_view::npos;
}

std::string Search::target() const {
  const std::string page =
      "&limit=" + std::to_string(page_rows) + "&offset=" + std::to_string(offset_);
  const auto studies = [&](const std::string& attribute, char separator) {
    return "studies?" + attribute + '=' + joined(values_, separator) + '&' +
           std::string(study_fields) + page;
  };
  switch (kind_) {
    case SearchKind::studies:
      return studies("StudyInstanceUID", ',');
    case SearchKind::accessions:
      return studies("AccessionNumber", ',');
    case SearchKind::patient:
      return studies("PatientID", ',');
    case SearchKind::dates:
      return studies("StudyDate", '-');
    case SearchKind::series:
      break;
  }
  return "studies/" + joined(values_, ',') + "/series?" + std::string(series_fields) + page;
}

bool Search::matches(const StudyRow& row) const {
  if (kind_ == SearchKind::dates) return values_.front() <= row.date && row.date <= values_.back();
  const std::string& value = kind_ == SearchKind::studies      ? row.uid
                             : kind_ == SearchKind::accessions ? row.accession
                                                               : row.patient_number;
  return std::ranges::count(values_, value) > 0;
}

Search::Progress Search::take(Page page) {
  // A PACS that ignores `offset` never returns an empty page.
  constexpr std::size_t pages_without_news_max = 3;
  const std::size_t seen_before = seen_.size();
  for (StudyRow& row : page.studies) {
    if (seen_.insert(row_key(row)).second && matches(row)) studies_.push_back(std::move(row));
  }
  for (SeriesRow& row : page.series) {
    const bool is_asked = row.study.empty() || row.study == values_.front();
    if (seen_.insert(row.study + '\n' + row.uid).second && is_asked) {
      series_.push_back(std::move(row));
    }
  }
  offset_ += page.size;
  pages_without_news_ = seen_.size() > seen_before ? 0 : pages_without_news_ + 1;
  if (page.size == 0 || pages_without_news_ == pages_without_news_max) return Progress::complete;
  return ++pages_ < pages_max ? Progress::more : Progress::too_long;
}

}  // namespace vigie::imaging
