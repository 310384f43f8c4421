// Fetches the rows of a pseudonymised export from a node, and describes their columns.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "actors/core/search/research/study_key.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/vigie/common/live_directory.hpp"

namespace vigie::cli {

struct ExportSelection {
  std::string from, until;  ///< days in UTC, both included; empty: no limit
  std::vector<std::string> hospitals;
  std::string reason;
};

struct ExportedRows {
  /// Sorted by pseudonym, because the archive's order would tell when each exam ended.
  sheets::Table table;
  std::size_t objected = 0, erased = 0;  ///< exams that were left out

  std::size_t count() const { return table.rows.size() - 1; }
};

/// The rows are held in memory, at about 1.3 kB each.
inline constexpr std::size_t export_rows_max = 400'000;

/// What the audit trail will keep of `reason`. @errors bad_value: no reference would be left.
Result<std::string> recorded_reason(const std::string& reason);

/// @errors The node's refusal. limit_reached: more than export_rows_max. malformed: the node has
/// other columns than this program.
Result<ExportedRows> fetch_export_rows(const Globals& globals, Live& live,
                                       const search::StudyKey& key,
                                       const ExportSelection& selection);

/// One row for each column of the export. Its lists of codes are those of `directory`.
sheets::Table data_dictionary(const Directory& directory);

}  // namespace vigie::cli
