// A hospital's monthly service report, with all its texts. The command line and the board lay out
// the same document. ops/docs/data-exports.md defines the figures.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/office.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/types/reason.hpp"
#include "nodes/office/service_report/month.hpp"
#include "nodes/office/sheets/table.hpp"

namespace vigie::service_report {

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
