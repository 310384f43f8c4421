#include "nodes/pacs/qido/dicom_json.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/replies/untrusted_json.hpp"

namespace vigie::pacs {
namespace {

using replies::Json;

std::vector<std::string> values_at(const Json& row, imaging::Tag tag) {
  const auto attribute = row.find(fmt::format("{:08X}", tag));
  std::vector<std::string> texts;
  if (attribute == row.end() || !attribute->contains("Value")) return texts;
  for (const Json& value : (*attribute)["Value"]) {
    const Json& plain = value.contains("Alphabetic") ? value["Alphabetic"] : value;  // a name
    if (plain.is_number_unsigned()) texts.push_back(plain.dump());
    if (plain.is_string()) texts.push_back(plain.get<std::string>());
  }
  return texts;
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
  for (const Json& row : rows) {
    page.add_row(kind, [&](imaging::Tag tag) { return values_at(row, tag); });
  }
  return page;
}

}  // namespace vigie::pacs
