#include "nodes/board/routes/route.hpp"

#include <algorithm>
#include <utility>

#include "messages/support/timestamps.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/person_label.hpp"
#include "messages/workflow/report_view.hpp"
#include "nodes/board/http/gzip.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/client/archive_lookup.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t gzip_bytes_min = 16 * 1024;

void ask_with_archive(UserConnection& connection, const Query& query, const Turn& turn,
                      const std::function<void(const QueryReply&)>& then) {
  if (query.kind != QueryKind::exam && query.kind != QueryKind::why) {
    return connection.ask(query, then, std::nullopt, turn);
  }
  // Only the connection calls this function, so it is still there.
  connection.ask(
      query,
      [&connection, query, then](const QueryReply& first) {
        if (!client::may_be_archived(first.code, first.json)) return then(first);
        connection.ask(client::archive_query(query), [first, then](const QueryReply& second) {
          then(client::is_archive_reply_better(first.code, second.code) ? second : first);
        });
      },
      std::nullopt, turn);
}

constexpr Millis command_timeout{20'000};

WebAnswer command_reply(const WebRequest& request, const Directory& names, const Answer& answer) {
  Json more = Json::object();
  if (answer.exam) more["exam"] = exam_number(names, answer.exam);
  for (const ExamId exam : answer.exams) more["exams"].push_back(exam_number(names, exam));
  more["index"] = answer.index.value;
  more["duplicate"] = answer.duplicate;
  const std::string unsent = presentation::unsent_text_reason(answer.reason, language_of(request));
  if (!unsent.empty()) more["text"] = unsent;
  if (answer.code != Errc::ok)
    return refusal(request, {answer.code, answer.text, answer.reason}, more);
  Json body = {{"code", "ok"}};
  const std::string words = vigie::text_of(answer.reason, language_of(request));
  if (!answer.text.empty()) body["text"] = words.empty() ? answer.text : words;
  if (answer.reason.why != Why::none) {
    body["why"] = vigie::name_of(answer.reason.why);
    body["about"] = answer.reason.about;
  }
  body.update(more);
  return good(body);
}

}  // namespace

/// Only the first of the three replies is sent: see api_reply() in board.cpp.
void reply_when_answered(const Call& call, const Sending& start) {
  const auto timeout = call.board.timeouts.start(command_timeout, [request = call.kept,
                                                                   reply = call.reply] {
    reply(refusal(*request, 503, "on_its_way",
                  "no answer yet: the command may still be executed when a centre is back in "
                  "service. If it is urgent, phone",
                  "pas encore de réponse : ce sera peut-être enregistré au retour du service. Si "
                  "c'est urgent, téléphonez"));
  });
  start(
      [call, timeout](const Answer& answer) {
        call.board.timeouts.cancel(timeout);
        call.reply(command_reply(call.request, call.directory(), answer));
      },
      [call] { call.refuse({Errc::kept, ""}); });
}

bool is_query(const WebRequest& request) {
  return request.method == "GET" || request.method == "OPTIONS" || request.path == "/api/v1/search";
}

std::string Call::user_name() const {
  const Person* person = directory().person(user.person);
  return person ? person_label(directory(), *person) : user.name;
}

void Call::answer(const Json& json) const { answer_text(dumped(json)); }

WebAnswer text_answer(const WebRequest& request, std::string json) {
  std::string gzip;
  if (json.size() >= gzip_bytes_min) return json_answer(request, json, gzip);
  return {200, "application/json", std::move(json), {}};
}

void Call::answer_text(std::string json) const { reply(text_answer(request, std::move(json))); }

void Call::answer_file(const std::string& name, Result<std::string> bytes) const {
  if (!bytes) return refuse(bytes.error());
  const char* type = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
  if (name.ends_with(".ics")) type = "text/calendar; charset=utf-8";
  if (name.ends_with(".csv")) type = "text/csv; charset=utf-8";
  const std::string disposition = "attachment; filename=\"" + name + '"';
  reply({200, type, std::move(bytes).value(), {{"Content-Disposition", disposition}}});
}

Query Call::query_for(QueryKind kind, const std::string& argument) const {
  Query query{0, kind, argument, {}};
  query.reason = percent_decoded(request.header("x-vigie-reason"));
  return query;
}

void Call::ask_raw(const Query& query,
                   std::function<void(const Call&, const QueryReply&)> then) const {
  const auto resume = if_logged_in(std::move(then));
  const std::string room = request.value("room");
  const Turn turn = is_query(request) ? Turn{request.is_abandoned} : Turn{};
  if (room.empty()) return ask_with_archive(*user.connection, query, turn, resume);
  if (room != "shared" && room != "local")
    return refuse(bad_value("room: must be shared or local"));
  user.connection->ask(query, resume,
                       room == "local" ? client::RoomKind::local : client::RoomKind::shared, turn);
}

void Call::ask(const Query& query, std::function<void(const Call&, Json&)> then) const {
  ask_raw(query, [then = std::move(then)](const Call& call, const QueryReply& found) {
    if (found.code != Errc::ok) return call.refuse(found.error());
    Json json = Json::parse(found.json, nullptr, false);
    if (!json.is_object()) return call.refuse({Errc::malformed, "the node's reply"});
    then(call, json);
  });
}

void Call::relay(QueryKind kind, const std::string& argument) const {
  ask(query_for(kind, argument), [](const Call& call, Json& json) {
    json["now"] = support::iso_utc(utc_now());
    call.answer(json);
  });
}

Routes all_routes(Services& board) {
  Routes routes;
  add_audit_route(routes, board);
  add_capacity_routes(routes, board);
  add_command_routes(routes, board);
  add_draft_routes(routes, board);
  add_exam_routes(routes, board);
  add_key_routes(routes, board);
  add_overview_routes(routes, board);
  add_phrase_routes(routes, board);
  add_query_routes(routes, board);
  add_report_routes(routes, board);
  add_table_routes(routes, board);
  // The first match wins, and exams/{name} also matches exams/{name}/report.pdf.
  std::ranges::stable_sort(routes.table, std::greater{},
                           [](const Route& route) { return route.path.size(); });
  return routes;
}

}  // namespace vigie::board
