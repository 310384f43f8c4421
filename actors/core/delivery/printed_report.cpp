#include "actors/core/delivery/printed_report.hpp"

namespace vigie::delivery {

PrintedItem PrintedReport::first(PrintedPart part) const {
  for (const PrintedItem& item : items) {
    if (item.part == part) return item;
  }
  return {part, {}, {}};
}

std::string encode_printed(const PrintedReport& report) {
  std::string out;
  for (const PrintedItem& item : report.items) {
    out += static_cast<char>(item.part);
    out += static_cast<char>(item.tone);
    (out += item.label) += '\0';
    (out += item.text) += '\0';
  }
  return out;
}

std::optional<PrintedReport> decode_printed(std::string_view bytes) {
  PrintedReport out;
  while (!bytes.empty()) {
    const std::size_t label_end = bytes.find('\0');
    if (label_end == bytes.npos || label_end < 2) return std::nullopt;
    const std::size_t text_end = bytes.find('\0', label_end + 1);
    if (text_end == bytes.npos) return std::nullopt;
    out.items.push_back({static_cast<PrintedPart>(bytes[0]),
                         std::string(bytes.substr(2, label_end - 2)),
                         std::string(bytes.substr(label_end + 1, text_end - label_end - 1)),
                         static_cast<PrintedTone>(bytes[1])});
    bytes.remove_prefix(text_end + 1);
  }
  return out;
}

}  // namespace vigie::delivery
