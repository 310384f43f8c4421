// POST exams/NUMBER/read-back: a report as the hospital will decode it, before it is signed.
// It needs only a query, which a centre answers from its own state even when it is cut off.
#include "messages/hl7/reports/read_back.hpp"
#include "nodes/board/exams/recent_exams.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

bool is_passing(Errc code) { return code >= Errc::no_leader && code <= Errc::unreachable; }

WebAnswer read_back_answer(const WebRequest& request, const RecentExams::Entry& exam,
                           const std::string& text) {
  const auto read = hl7::read_back(exam.sealed, exam.side, text);
  if (!read) return refusal(request, read.error());
  Json warnings = Json::array();
  if (read->names_only_opposite_side) warnings.push_back("opposite_side");
  if (read->has_empty_conclusion) warnings.push_back("empty_conclusion");
  if (!read->unfilled_fields.empty()) warnings.push_back("unfilled_field");
  return good({{"text", read->text},
               {"altered", read->is_altered},
               {"warnings", warnings},
               {"unfilled_fields", read->unfilled_fields}});
}

void read_report_back(const Call& call) {
  const auto typed = call.body.find("text");
  if (typed == call.body.end() || !typed->is_string()) {
    return call.refuse(bad_value("text: the report, as a string"));
  }
  const RecentExams::Entry* recent = call.user.recent.find(call.rest);
  if (recent && !call.user.connection->is_up() && call.user.connection->client()) {
    return call.reply(read_back_answer(call.request, *recent, typed->get<std::string>()));
  }
  const auto respond = [text = typed->get<std::string>()](const Call& resumed,
                                                          const QueryReply& found) {
    const bool is_found = found.code == Errc::ok;
    const RecentExams::Entry* known = nullptr;
    const auto details = replies::parse<replies::ExamDetail>(found.json);
    if (is_found && details) known = resumed.user.recent.remember(*details);
    if (is_passing(found.code)) known = resumed.user.recent.find(resumed.rest);
    if (known) return resumed.reply(read_back_answer(resumed.request, *known, text));
    resumed.refuse({is_found ? Errc::unauthorised : found.code, {}});
  };
  call.user.connection->ask(call.query_for(QueryKind::exam, call.rest), call.if_logged_in(respond));
}

}  // namespace

void add_read_back_route(Routes& routes, Services&) {
  routes.add("POST", "exams/{name}/read-back", read_report_back);
}

}  // namespace vigie::board
