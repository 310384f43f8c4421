// The preview of a spreadsheet import, and a hospital's monthly service report.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/replies/reply.hpp"

namespace vigie::replies {

struct ImportProblem {
  std::string file;
  std::string sheet;    ///< Empty for a CSV file.
  std::size_t row = 0;  ///< From 1, as the spreadsheet numbers it; 0: no single row.
  std::string column;   ///< Its letters; empty: no single column.
  std::string heading;
  std::string text;
};

struct ImportChange {
  /// `kept`: a change made with `set_shift`, which the files would have undone.
  /// @values added changed removed kept
  std::string action;
  std::string table;    ///< @values people hospitals shifts
  std::string subject;  ///< The name of the hospital or person; a namesake's has the RPPS number.
  std::string detail;
};

/// A sheet, or one of several tables on a sheet, and what became of its cells.
struct ImportBlock {
  std::string id;     ///< For `blocks` in the request. Empty: it cannot be chosen.
  std::string place;  ///< Its file, sheet and cells.
  bool is_chosen = false;
  std::vector<std::string> used = {};    ///< Which cells were read, and as what.
  std::vector<std::string> unused = {};  ///< The other cells that are not empty.
};

struct ImportEntry {
  /// `gap`: guard hours without a reader.
  /// @values unchanged added removed gap
  std::string kind;
  std::string centre;  ///< Empty for a gap that is not one centre's.
  std::string hours;   ///< In local time.
  std::string text;    ///< The reader, or who is missing.
};

struct ImportDay {
  std::string label;
  std::vector<ImportEntry> entries = {};  ///< Those that begin on this day, by centre and time.
};

struct ImportPreview {
  std::uint32_t version = 0;  ///< Of the directory that the files were compared with.
  std::size_t problem_count = 0;
  std::vector<ImportProblem> problems;  ///< The first 5,000. Any of them stops the import.
  std::size_t warning_count = 0;
  std::vector<ImportProblem> warnings;    ///< The first 5,000.
  std::vector<std::string> periods = {};  ///< The centres and days whose shifts the files replace.
  std::vector<ImportChange> changes = {};
  std::size_t unchanged = 0;  ///< Rows that change nothing.
  bool has_effect = false;    ///< There is something to apply.
  /// Shifts that are removed only with `allow_removals`. The first warnings say why.
  std::size_t removals_to_confirm = 0;
  std::vector<ImportBlock> blocks = {};
  /// The resulting roster at the files' centres: up to 60 whole weeks, each from Monday.
  std::vector<ImportDay> calendar = {};
};

/// @inline
struct ServiceReportRow {
  std::string label;
  std::vector<Json> values;  ///< @schema {"items": {"type": "number", "nullable": true}}
};

struct ServiceReportSection {
  std::string name;  ///< @values turnaround volume critical incidents
  std::string title;
  std::string note;
  std::vector<std::string> columns = {};  ///< The heading of the labels, then one for each value.
  std::vector<ServiceReportRow> rows = {};
};

struct ServiceReport {
  std::string hospital;
  std::string month;
  std::string title;
  std::string period;  ///< Says which exams are counted, and in which time zone.
  /// Why the figures are incomplete, such as erased exams. Show them with the report.
  std::vector<std::string> warnings;
  std::vector<ServiceReportSection> sections = {};
};

}  // namespace vigie::replies
