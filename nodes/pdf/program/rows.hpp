// The design of the report: its parts as rows of one text line each. Since a page can end after any
// row, no text is too long to print.
#pragma once

#include <string>
#include <vector>

#include "actors/core/delivery/printed_report.hpp"
#include "nodes/pdf/program/typesetter.hpp"

namespace vigie::pdf {

inline constexpr double page_width = 595.276, page_height = 841.89;  // 210 x 297 mm
inline constexpr double page_margin = 56, text_width = page_width - 2 * page_margin;

/// Horizontal positions start at the left margin.
struct Row {
  struct Fill {
    double left, width;
    Colour colour;
    bool operator==(const Fill&) const = default;
  };
  struct Text {
    double left;
    TextLine line;
  };
  double height = 0;
  bool keeps_with_next = false;
  std::vector<Fill> fills = {};
  std::vector<Text> texts = {};
  std::string link = {};  ///< the address that the last text opens
};
using Rows = std::vector<Row>;

/// From the letterhead to the last detail.
Rows content_rows(const delivery::PrintedReport& report, Typesetter& type);
/// Of every page but the first.
Rows header_rows(const delivery::PrintedReport& report, Typesetter& type);
Rows footer_rows(const delivery::PrintedReport& report, Typesetter& type, std::size_t page,
                 std::size_t pages);

}  // namespace vigie::pdf
