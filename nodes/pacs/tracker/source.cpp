#include "nodes/pacs/tracker/source.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/utf8.hpp"

namespace vigie::imaging {
namespace {

constexpr Tag image_type_tag = 0x00080008, sop_class_tag = 0x00080016, institution_tag = 0x00080080,
              issuer_tag = 0x00100021;

/// Reads one row's attributes as short lines of text, without DICOM's padding.
struct RowReader {
  const Page::Values& values;

  std::vector<std::string> texts(Tag tag) const {
    constexpr std::size_t values_max = 16;
    std::vector<std::string> all = values(tag);
    all.resize(std::min(all.size(), values_max));
    for (std::string& one : all) {
      one.resize(std::min(one.size(), limits::name_bytes));
      std::ranges::replace_if(
          one, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, ' ');
      while (!is_utf8(one)) one.pop_back();
      one = std::string(support::trim(one));
    }
    std::erase(all, "");
    return all;
  }

  std::string text(Tag tag) const {
    const auto all = texts(tag);
    return all.empty() ? std::string() : all.front();
  }

  /// A PACS that does not count may return 0, so that is no count either.
  std::optional<std::uint32_t> count(Tag tag) const {
    constexpr std::uint32_t count_max = 1'000'000;
    const std::string digits(support::trim(text(tag), "+"));
    std::uint32_t number = 0;
    const char* const end = digits.data() + digits.size();
    const bool is_whole = std::from_chars(digits.data(), end, number).ptr == end;
    return is_whole && number > 0 && number <= count_max ? std::optional(number) : std::nullopt;
  }
};

/// If the sender gave no issuer, dcm4chee makes one from hashes of the name and the birth date.
std::string issuer_in(const RowReader& row) {
  const std::string issuer = row.text(issuer_tag);
  return issuer.starts_with("DCM4CHEE.") && std::ranges::count(issuer, '.') == 2 ? "" : issuer;
}

StudyRow study_row(const RowReader& row) {
  return {.uid = row.text(0x0020000D),
          .accession = row.text(0x00080050),
          .patient_number = row.text(0x00100020),
          .issuer = issuer_in(row),
          .institution = row.text(institution_tag),
          .patient_name = row.text(0x00100010),
          .birth_date = row.text(0x00100030),
          .sex = row.text(0x00100040),
          .date = row.text(0x00080020),
          .time = row.text(0x00080030).substr(0, 6),
          .description = row.text(0x00081030),
          .modalities = row.texts(0x00080061),
          .instances = row.count(0x00201208)};
}

SeriesRow series_row(const RowReader& row) {
  return {.study = row.text(0x0020000D),
          .uid = row.text(0x0020000E),
          .modality = row.text(0x00080060),
          .sop_class = row.text(sop_class_tag),
          .description = row.text(0x0008103E),
          .issuer = issuer_in(row),
          .institution = row.text(institution_tag),
          .image_type = row.texts(image_type_tag),
          .instances = row.count(0x00201209)};
}

InstanceRow instance_row(const RowReader& row) {
  return {.series = row.text(0x0020000E),
          .uid = row.text(0x00080018),
          .sop_class = row.text(sop_class_tag),
          .image_type = row.texts(image_type_tag),
          .frames = row.count(0x00280008).value_or(1)};
}

}  // namespace

std::string_view search_name(SearchKind kind) {
  constexpr std::string_view names[search_kind_count] = {
      "StudyInstanceUID", "AccessionNumber", "PatientID", "StudyDate", "series", "instances"};
  return names[static_cast<std::size_t>(kind)];
}

void Page::add_row(SearchKind kind, const Values& values) {
  const auto add = [](auto& rows, auto row) {
    if (is_uid(row.uid)) rows.push_back(std::move(row));
  };
  ++size;
  if (kind == SearchKind::series) return add(series, series_row({values}));
  if (kind == SearchKind::instances) return add(instances, instance_row({values}));
  add(studies, study_row({values}));
}

/// Records what reading a row looks up, so that no attribute is used without being asked for.
std::vector<Tag> attributes_of(SearchKind kind) {
  std::vector<Tag> tags;
  if (kind == SearchKind::instances) tags.push_back(0x0020000D);
  Page().add_row(kind, [&](Tag tag) {
    tags.push_back(tag);
    return std::vector<std::string>{};
  });
  for (const Tag extra : extra_attributes_of(kind)) std::erase(tags, extra);
  return tags;
}

std::vector<Tag> extra_attributes_of(SearchKind kind) {
  if (kind == SearchKind::instances) return {};
  if (kind == SearchKind::series) return {image_type_tag, sop_class_tag, issuer_tag};
  return {institution_tag};
}

bool is_uid(std::string_view text) {
  constexpr std::size_t uid_bytes_max = 64;
  return !text.empty() && text.size() <= uid_bytes_max && text.front() != '.' &&
         text.find_first_not_of("0123456789.") == std::string_view::npos;
}

bool is_searchable(std::string_view value) {
  return value.find_first_not_of(' ') != std::string_view::npos &&
         value.find_first_of("*?,\\") == std::string_view::npos;
}

std::string search_pattern(std::string value) {
  for (const char special : {'*', ',', '\\'}) std::ranges::replace(value, special, '?');
  return value.find_first_not_of("? ") == std::string::npos ? "" : value;
}

}  // namespace vigie::imaging
