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

inline bool is_blank_text(std::string_view text) {
  return text.find_first_not_of(" \t\r\n") == std::string_view::npos;
}

/// Builds the sheets of one file within the limits.
class WorkbookBuilder {
 public:
  Sheet& add_sheet(std::string name);
  /// To the last sheet; rows and columns come in ascending order. An empty cell is left out.
  /// @param row, column From 1.
  void add(std::uint32_t row, std::uint32_t column, Cell cell, bool is_row_hidden = false);
  /// The last sheet has exceeded a limit, and takes no more cells.
  bool is_sheet_full() const;
  /// Only the first problem is kept, and no cell is added after it.
  void fail(Message cause, std::uint32_t row = 0, std::uint32_t column = 0);
  bool has_failed() const { return book_.problem.has_value(); }
  Workbook finish();

 private:
  struct Size {
    std::size_t rows = 0, cells = 0, text_bytes = 0;
  };

  std::optional<Message> exceeded_limit(std::uint32_t column, const Cell& cell) const;
  void end_sheet();

  Workbook book_;
  Size size_, size_before_sheet_;
};

}  // namespace vigie::sheets
