// GET service-report and service-report.xlsx. The node decides who may see a hospital's figures.
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/office/service_report/report.hpp"

namespace vigie::board {
namespace {

using ServiceReportSender = void (*)(const Call&, const service_report::Month&,
                                     const service_report::Report&);

Json service_report_cells(const std::vector<sheets::Value>& row) {
  Json cells = Json::array();
  for (const sheets::Value& value : row) {
    Json& cell = cells.emplace_back();
    if (const auto* text = std::get_if<std::string>(&value)) cell = *text;
    if (const auto* count = std::get_if<std::int64_t>(&value)) cell = *count;
    if (const auto* minutes = std::get_if<double>(&value)) cell = *minutes;
  }
  return cells;
}

Json service_report_section(const service_report::Section& section) {
  Json rows = Json::array();
  for (std::size_t i = 1; i < section.table.rows.size(); ++i) {
    Json cells = service_report_cells(section.table.rows[i]);
    const Json label = cells.front();
    cells.erase(cells.begin());
    rows.push_back({{"label", label}, {"values", std::move(cells)}});
  }
  return {{"name", section.name},
          {"title", section.table.name},
          {"note", section.note},
          {"columns", service_report_cells(section.table.rows.front())},
          {"rows", std::move(rows)}};
}

void send_service_report_json(const Call& call, const service_report::Month& month,
                              const service_report::Report& report) {
  Json sections = Json::array();
  for (const auto& section : report.sections) sections.push_back(service_report_section(section));
  call.answer({{"hospital", month.hospital},
               {"month", month.text()},
               {"title", report.title},
               {"period", report.period},
               {"warnings", report.warnings},
               {"sections", std::move(sections)}});
}

void send_service_report_workbook(const Call& call, const service_report::Month&,
                                  const service_report::Report& report) {
  auto workbook = sheets::write_xlsx({service_report::as_one_table(report)});
  if (!workbook) return call.refuse(workbook.error());
  call.reply({200,
              "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
              std::move(*workbook),
              {{"Content-Disposition", "attachment; filename=\"" + report.file_stem + ".xlsx\""}}});
}

void get_service_report(const Call& call, ServiceReportSender send) {
  const WebRequest& request = call.request;
  const std::string code = request.value("language");
  if (!code.empty() && code != "fr" && code != "en")
    return call.refuse(bad_value("language: must be fr or en"));
  const Language language = code == "en" ? Language::english : Language::french;
  const auto month = service_report::month_of(call.directory(), request.value("hospital"),
                                              request.value("month"), utc_now());
  if (!month) return call.refuse(month.error());
  call.ask({0, QueryKind::statistics, month->query, {}},
           [month = *month, language, send](const Call& resumed, Json& statistics) {
             const auto report = service_report::report_of(month, statistics, language);
             report ? send(resumed, month, *report) : resumed.refuse(report.error());
           });
}

}  // namespace

void add_service_report_routes(Routes& routes, Services&) {
  routes.add("GET", "service-report",
             [](const Call& call) { get_service_report(call, send_service_report_json); });
  routes.add("GET", "service-report.xlsx",
             [](const Call& call) { get_service_report(call, send_service_report_workbook); });
}

}  // namespace vigie::board
