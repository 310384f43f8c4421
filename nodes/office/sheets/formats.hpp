// The readers behind read_workbook(), and what they share. Only this module includes it.
#pragma once

#include "nodes/office/sheets/reader.hpp"

namespace vigie::sheets {

/// Accepts UTF-8, UTF-16 with a byte-order mark, and Windows-1252.
Workbook read_csv(std::string_view bytes, const IsHeading& is_heading);
Workbook read_xlsx(std::string_view bytes);

inline Workbook unreadable(Message cause, std::uint32_t row = 0) {
  return {{}, Problem{std::move(cause), row}};
}

/// Builds the sheets of one file within the limits.
class WorkbookBuilder {
 public:
  Sheet& add_sheet(std::string name);
  /// To the last sheet; rows come in ascending order. An empty cell is left out.
  /// @param row, column From 1.
  void add(std::uint32_t row, std::uint32_t column, Cell cell);
  /// Only the first problem is kept, and no cell is added after it.
  void fail(Message cause, std::uint32_t row = 0, std::uint32_t column = 0);
  bool has_failed() const { return book_.problem.has_value(); }
  Workbook finish();

 private:
  Workbook book_;
  std::size_t rows_ = 0, text_bytes_ = 0;
};

}  // namespace vigie::sheets
