// GET federation, problems and statistics. The nodes decide whose exams a user may count.
#include "config/zones/zones.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/problems.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/office/service_report/report.hpp"

namespace vigie::board {
namespace {

void get_federation(const Call& call) {
  call.ask({0, QueryKind::federation, {}, {}}, [](const Call& resumed, Json& reply) {
    reply["home"] = resumed.board.settings.site;
    resumed.answer(reply);
  });
}

void answer_problems(const Call& call, const presentation::ProblemFacts& facts) {
  const Language language = language_of(call.request);
  replies::ProblemList list{facts.now, problems(facts, language), {}, facts.status.duty.head};
  for (replies::Problem& row : list.problems) {
    for (const Site& site : call.directory().sites) {
      if (site.name == row.subject && site.name == row.centre) row.phone = site.phone;
    }
  }
  const std::string alerts = call.request.value("alert");
  for (const auto& alert : support::split(alerts, ",")) {
    if (const auto kind = presentation::prometheus_only_kind(alert))
      list.alerts.push_back(describe_problem(*kind, {}, {}, {}, language));
  }
  call.answer(to_json(list));
}

/// Asks the shared room, and then the local room if it has exams.
void add_incidents(const Call& call, const presentation::ProblemFacts& known,
                   client::RoomKind room) {
  const auto take = [known, room](const Call& resumed, const QueryReply& reply) {
    if (reply.code == Errc::unauthorised) return resumed.refuse({reply.code, {}});
    presentation::ProblemFacts facts = known;
    const auto got = replies::parse<replies::Incidents>(reply.code == Errc::ok ? reply.json : "");
    const bool is_shared = room == client::RoomKind::shared;
    (is_shared ? facts.incidents : facts.local_incidents) = got;
    if (!is_shared || facts.status.local_room.exams == 0) return answer_problems(resumed, facts);
    add_incidents(resumed, facts, client::RoomKind::local);
  };
  call.user.connection->ask({0, QueryKind::incidents, {}, {}}, call.if_logged_in(take), room);
}

void get_problems(const Call& call) {
  call.ask({0, QueryKind::status, {}, {}}, [](const Call& resumed, Json& status) {
    add_incidents(resumed, {replies::read<replies::Status>(status), std::nullopt, utc_now()},
                  client::RoomKind::shared);
  });
}

/// The offsets of `zone` for the longest period that begins on `day`. The node checks the period.
Result<Json> zone_offsets_json(const std::string& zone, const std::string& day) {
  constexpr std::size_t zone_bytes_max = 64;
  const auto first = calendar::parse_iso_day(day);
  if (!first) return bad_value("from: must be a day, such as 2026-03-01");
  const Error unknown = bad_value("zone: must be an IANA time zone, such as Europe/Paris");
  if (zone.size() > zone_bytes_max) return unknown;
  const UtcTime start = UtcTime{} + 24_h * (*first - 1);
  const auto offsets = zones::offsets_of(zone, start, start + 24_h * 368);
  if (!offsets) return unknown;
  Json list = Json::array();
  for (const calendar::Offset& offset : *offsets) {
    list.push_back({{"from", offset.from.value}, {"minutes", offset.ahead.value / (1_min).value}});
  }
  return list;
}

void get_statistics(const Call& call) {
  const WebRequest& request = call.request;
  const std::string zone = request.value("zone").empty() ? "Europe/Paris" : request.value("zone");
  const auto offsets = zone_offsets_json(zone, request.value("from"));
  if (!offsets) return call.refuse(offsets.error());
  const std::string argument = dumped({{"from", request.value("from")},
                                       {"to", request.value("to")},
                                       {"hospital", request.value("hospital")},
                                       {"offsets", *offsets}});
  if (argument.size() > limits::query_object_bytes) {
    return call.refuse({Errc::too_large, "to or hospital is too long"});
  }
  call.ask({0, QueryKind::statistics, argument, {}}, [zone](const Call& resumed, Json& reply) {
    reply["zone"] = zone;
    resumed.answer(reply);
  });
}

// GET service-report and service-report.xlsx. The node decides who may see a hospital's figures.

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

void add_overview_routes(Routes& routes, Services&) {
  routes.add("GET", "federation", get_federation);
  routes.add("GET", "problems", get_problems);
  routes.add("GET", "statistics", get_statistics);
  routes.add("GET", "service-report", get_service_report);
  routes.add("GET", "service-report.xlsx", get_service_report);
}

}  // namespace vigie::board
