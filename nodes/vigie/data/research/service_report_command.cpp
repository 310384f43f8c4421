// vigie service-report: one hospital's volume, turnaround, critical results and incidents of a
// month.

#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/office/service_report/report.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/data/document.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

struct ServiceReportFlags {
  std::string hospital, month, file;
  Language language = Language::french;
};

Result<void> write_service_report(const service_report::Report& report,
                                  const ServiceReportFlags& flags) {
  const auto format = sheets::format_of(flags.file);
  if (!format) return bad_value("--to: the file's name must end with .csv or .xlsx");
  const auto bytes =
      sheets::write_tables({service_report::as_one_table(report)}, *format, flags.language);
  if (!bytes) return bytes.error();
  files::NewFile file;
  if (auto begun = file.begin(flags.file); !begun) return begun;
  file.out() << *bytes;
  return file.commit();
}

int run_service_report(const Globals& globals, const ServiceReportFlags& flags) {
  const auto live = ask_for_directory(globals, false);
  if (!live) return complain(live.error());
  const auto hospital = tables::typed_hospital(live->directory, "HOSPITAL", flags.hospital);
  const auto typed = tables::typed_month("--month", flags.month);
  if (!hospital || !typed) return complain((hospital ? typed : hospital).error());
  const auto month = service_report::month_of(live->directory, *hospital, *typed, utc_now());
  if (!month) return complain(month.error());
  const auto statistics =
      ask<replies::Statistics>(globals, *live->client, QueryKind::statistics, month->query);
  if (!statistics) return complain(statistics.error());
  const auto report = service_report::report_of(*month, *statistics, flags.language);
  if (!report) return complain(report.error());
  if (!flags.file.empty()) {
    if (const auto written = write_service_report(*report, flags); !written)
      return complain(written.error());
  }
  if (globals.json) {
    Json json = to_json(*statistics);
    json.update(Json{{"month", month->text()},
                     {"zone", month->zone},
                     {"month_ended", month->has_ended},
                     {"warnings", report->warnings}});
    print_json(json);
  } else if (flags.file.empty()) {
    print_document(service_report::as_one_table(*report), flags.language);
  } else {
    std::cout << on_one_line(flags.file + ": " + report->title) << '\n';
    for (const std::string& warning : report->warnings) std::cout << warning << '\n';
  }
  return statistics->complete ? Exit::ok : Exit::try_again;
}

}  // namespace

void add_service_report(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "service-report",
      "print a hospital's monthly service report\nVolume, turnaround against targets, critical "
      "results and incidents, for the hospital's local month. Exit code 75: the centre's search "
      "index is incomplete. See ops/docs/data-exports.md.");
  auto* flags = set_handler(*subcommand, globals, code, run_service_report);
  add_required(*subcommand, "HOSPITAL", flags->hospital,
               "the hospital's name, code or FINESS number");
  subcommand->add_option("--month", flags->month,
                         "such as 2027-01 or 01/2027 (default: the last month that has ended)");
  subcommand->add_option("--to", flags->file,
                         "a .csv or .xlsx file to create (exit 73 if it exists)");
  add_language_option(*subcommand, flags->language, "language of the report");
}

}  // namespace vigie::cli
