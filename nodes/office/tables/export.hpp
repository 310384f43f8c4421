// People, hospitals and shifts as spreadsheets that an import reads back without any change, and a
// reader's shifts as a calendar.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "messages/calendar/local_time.hpp"
#include "messages/types/directory.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/office/tables/cells/headings.hpp"

namespace vigie::tables {

struct ExportOptions {
  std::vector<TableKind> tables;  ///< a CSV file holds only one
  sheets::Format format = sheets::Format::xlsx;
  Language language = Language::french;
  // Which shifts: those of one centre, and those that begin on these local days, both included.
  SiteId centre = {};
  std::optional<calendar::LocalTime> first_day = {}, last_day = {};
};

/// The bytes of the file. @errors The system lacks a time zone; those of sheets::write_xlsx().
Result<std::string> export_tables(const Directory& directory, const ExportOptions& options);

/// An iCalendar file (RFC 5545). A shift keeps its UID as long as its centre and start stay.
std::string export_calendar(const Directory& directory, PersonId reader, UtcTime now,
                            Language language);

}  // namespace vigie::tables
