// GET service-report and service-report.xlsx. The node decides who may see a hospital's figures.
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/office/service_report/report.hpp"

namespace vigie::board {
namespace {

void get_service_report(const Call& call) {
  const WebRequest& request = call.request;
  const std::string code = request.value("language");
  if (!code.empty() && code != "fr" && code != "en")
    return call.refuse(bad_value("language: must be fr or en"));
  const Language language = code == "en" ? Language::english : Language::french;
  const auto month = service_report::month_of(call.directory(), request.value("hospital"),
                                              request.value("month"), utc_now());
  if (!month) return call.refuse(month.error());
  call.ask({0, QueryKind::statistics, month->query, {}},
           [month = *month, language](const Call& resumed, Json& statistics) {
             const auto report = service_report::report_of(
                 month, replies::read<replies::Statistics>(statistics), language);
             if (!report) return resumed.refuse(report.error());
             if (!resumed.request.path.ends_with(".xlsx"))
               return resumed.answer(to_json(reply_of(month, *report)));
             resumed.answer_file(report->file_stem + ".xlsx",
                                 sheets::write_xlsx({service_report::as_one_table(*report)}));
           });
}

}  // namespace

void add_service_report_routes(Routes& routes, Services&) {
  routes.add("GET", "service-report", get_service_report);
  routes.add("GET", "service-report.xlsx", get_service_report);
}

}  // namespace vigie::board
