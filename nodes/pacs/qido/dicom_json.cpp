#include "nodes/pacs/qido/dicom_json.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "messages/replies/untrusted_json.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/utf8.hpp"

namespace vigie::pacs {
namespace {

using replies::Json;

/// One value as a line of text, without DICOM's padding. A name is an object.
std::string text_of_value(const Json& value) {
  if (value.is_number_unsigned()) return value.dump();
  const Json& plain = value.contains("Alphabetic") ? value["Alphabetic"] : value;
  if (!plain.is_string()) return {};
  std::string text = plain.get<std::string>().substr(0, limits::name_bytes);
  std::ranges::replace_if(
      text, [](char c) { return static_cast<unsigned char>(c) < ' ' || c == '\x7f'; }, ' ');
  while (!text.empty() && (text.back() == ' ' || !is_utf8(text))) text.pop_back();
  return text.erase(0, text.find_first_not_of(' '));
}

std::vector<std::string> texts_at(const Json& row, const char* tag) {
  constexpr std::size_t values_max = 16;
  std::vector<std::string> texts;
  if (!row.contains(tag) || !row[tag].contains("Value")) return texts;
  for (const Json& value : row[tag]["Value"]) {
    if (texts.size() < values_max) texts.push_back(text_of_value(value));
  }
  return texts;
}

std::string text_at(const Json& row, const char* tag) {
  const auto texts = texts_at(row, tag);
  return texts.empty() ? std::string() : texts.front();
}

std::optional<std::uint32_t> count_at(const Json& row, const char* tag) {
  constexpr std::uint32_t count_max = 1'000'000;
  const std::string text = text_at(row, tag);
  std::uint32_t count = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), count);
  if (error != std::errc{} || end != text.data() + text.size() || count > count_max) return {};
  return count;
}

imaging::StudyRow study_row(const Json& row) {
  return {.uid = text_at(row, "0020000D"),
          .accession = text_at(row, "00080050"),
          .patient_number = text_at(row, "00100020"),
          .issuer = text_at(row, "00100021"),
          .institution = text_at(row, "00080080"),
          .patient_name = text_at(row, "00100010"),
          .birth_date = text_at(row, "00100030"),
          .sex = text_at(row, "00100040"),
          .date = text_at(row, "00080020"),
          .time = text_at(row, "00080030").substr(0, 6),
          .description = text_at(row, "00081030"),
          .modalities = texts_at(row, "00080061"),
          .instances = count_at(row, "00201208")};
}

imaging::SeriesRow series_row(const Json& row, std::uint32_t instances) {
  return {.study = text_at(row, "0020000D"),
          .uid = text_at(row, "0020000E"),
          .modality = text_at(row, "00080060"),
          .sop_class = text_at(row, "00080016"),
          .description = text_at(row, "0008103E"),
          .image_type = texts_at(row, "00080008"),
          .instances = instances};
}

}  // namespace

Result<imaging::Page> parse_page(imaging::SearchKind kind, std::string_view body) {
  imaging::Page page;
  if (body.empty()) return page;
  const Json rows = replies::parse_untrusted(body, SIZE_MAX);
  if (!rows.is_array() ||
      !std::all_of(rows.begin(), rows.end(), [](const Json& row) { return row.is_object(); })) {
    return Error{Errc::malformed,
                 "the reply is not DICOM JSON: check that `url` is the DICOMweb root"};
  }
  page.size = rows.size();
  for (const Json& row : rows) {
    if (kind != imaging::SearchKind::series) {
      imaging::StudyRow study = study_row(row);
      if (imaging::is_uid(study.uid)) page.studies.push_back(std::move(study));
      continue;
    }
    const auto instances = count_at(row, "00201209");
    if (!instances) {
      return Error{Errc::malformed, "a series has no NumberOfSeriesRelatedInstances (0020,1209)"};
    }
    imaging::SeriesRow series = series_row(row, *instances);
    if (imaging::is_uid(series.uid)) page.series.push_back(std::move(series));
  }
  return page;
}

}  // namespace vigie::pacs
