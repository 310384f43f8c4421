// GET service-report and service-report.xlsx. The node decides who may see a hospital's figures.
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/office/service_report/report.hpp"

namespace vigie::board {
namespace {

using ServiceReportSender = void (*)(const Call&, const service_report::Month&,
                                     const service_report::Report&);

void send_service_report_json(const Call& call, const service_report::Month& month,
                              const service_report::Report& report) {
  call.answer(to_json(reply_of(month, report)));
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
             const auto report = service_report::report_of(
                 month, replies::read<replies::Statistics>(statistics), language);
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
