// What became of the cells of a sheet. Readers record the cells that they use; the rest is found by
// subtraction, so that no layout can lose a cell without the preview saying so.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "nodes/office/tables/cells/table_row.hpp"

namespace vigie::tables {

/// The smallest rectangle around some cells.
struct CellRange {
  std::uint32_t top = 0, left = 0, bottom = 0, right = 0;

  void add(const Source& source);
  /// "B2:B32", or "B2".
  std::string text() const;
};

class CellAccount {
 public:
  CellAccount(const FoundTable& table, Findings& findings) : table_(table), findings_(findings) {}

  /// Refuses a failed formula, and warns of a cell that is struck through or hidden.
  void use(const Source& source, const Message& role);
  /// An unused cell that is harmless, or has a warning already.
  void excuse(const Source& source) { excused_.insert(source.cell); }
  void warn(const Source& source, Message cause);
  /// Only for the first cell with that cause.
  void warn_once(const Source& source, Message cause);
  void refuse(const Source& source, Message cause);

  /// "B2:B32: Start", in the order of first use.
  std::vector<Message> used() const;
  /// Lists those of `cells` that were not used, and warns unless they are excused.
  std::vector<Message> report_unused(std::vector<Source> cells);

 private:
  const FoundTable& table_;
  Findings& findings_;
  std::set<const sheets::Cell*> used_, excused_;
  std::vector<Message> roles_;
  std::map<std::string, CellRange> ranges_;  ///< by the English role
  std::set<std::string> warned_;
};

/// The role of the cells of a known column, with its heading if that is another word.
Message role_of(Column column, const std::string& heading);
Message unknown_column();
Message unapplied_remark(const std::string& text);
Message repeated_column(std::uint32_t first);

}  // namespace vigie::tables
