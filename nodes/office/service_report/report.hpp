// A hospital's monthly service report, with all its texts. The command line and the board lay out
// the same document. ops/docs/data-exports.md defines the figures.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/office.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/types/base/reason.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::service_report {

struct Month {
  std::string hospital;  ///< its name in the directory
  int year = 0, number = 0;
  std::string zone;  ///< of the hospital's calendar; Europe/Paris if it has none
  bool has_ended = false;
  std::string query;  ///< the argument of QueryKind::statistics
  bool has_feed = true;
  Millis reader_wait = {};  ///< after which the room reports that an exam has no reader

  std::string text() const;  ///< "2027-01"
};

/// @param typed "2027-01"; empty: the last month that has ended at the hospital.
/// @errors bad_value: there is no such hospital or month, or the month has not begun.
Result<Month> month_of(const Directory& directory, const std::string& hospital,
                       const std::string& typed, UtcTime now);

struct Section {
  std::string name;     ///< the same in both languages: turnaround, volume, critical or incidents
  sheets::Table table;  ///< its name is the section's title
  std::string note;
};

struct Report {
  std::string title;                  ///< with the hospital and the month
  std::string period;                 ///< which exams are counted
  std::string file_stem;              ///< ASCII letters, digits and hyphens
  std::vector<std::string> warnings;  ///< why the figures are incomplete, if they are
  std::vector<Section> sections;
};

/// @param statistics The node's reply to `month.query`. @errors malformed.
Result<Report> report_of(const Month& month, const replies::Statistics& statistics,
                         Language language);

/// As the board's API returns it.
replies::ServiceReport reply_of(const Month& month, const Report& report);

/// The title, the warnings and then each section, on one sheet.
sheets::Table as_one_table(const Report& report);

}  // namespace vigie::service_report
