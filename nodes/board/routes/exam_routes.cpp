// GET exams and GET exams/NUMBER: the node's reply, with the user's actions and alerts.
// GET exams/NUMBER/details: the same for a reading client, with the original exam and a summary.
// GET due-alerts and hospital-alerts: what a locked screen must sound.
// POST birth-date: how the order form will read what was typed.
#include "actors/core/room/visibility.hpp"
#include "messages/replies/search.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/workflow/birth_date.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/reading_summary.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "nodes/board/exams/exam_list.hpp"
#include "nodes/board/exams/locked_events.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

/// The user's roles, narrowed by ?role=.
ExamAnnotator annotator_for(const Call& call) {
  ExamAnnotator annotator{call.directory(), call.user_name(), {}};
  annotator.has_local_room = call.user.connection->has_local_room();
  const std::string wanted = call.request.value("role");
  Role role = Role::none;
  if (wanted.empty() || !role_of(wanted, role)) {
    annotator.roles = call.roles();
  } else if (call.board.logins.users().may_act_as(call.user, role)) {
    annotator.roles.add(role);
    annotator.role = role;
  }
  return annotator;
}

Query with_role(const Call& call, Query query) {
  query.role = annotator_for(call).role;
  return query;
}

/// A node of 0.4.0 still sends this key, which is not part of the API.
void drop_facts(Json& exam) {
  if (exam.is_object()) exam.erase("facts");
}

/// Runs on any thread.
WebAnswer exam_list_answer(const WebRequest& request, const ExamAnnotator& annotator,
                           const std::string& node_reply) {
  Json reply = Json::parse(node_reply, nullptr, false);
  if (!reply.is_object()) return refusal(request, {Errc::malformed, "the node's reply"});
  for (Json& row : reply["exams"]) drop_facts(row);
  auto list = replies::read<replies::ExamList>(reply);
  list.now = utc_now();
  // Otherwise only the rows of the page need their names.
  if (request.value("sort").find("name") != std::string::npos) {
    for (replies::ExamRow& row : list.exams) presentation::set_exam_names(row);
  }
  const auto arranged =
      arrange_exams(list, {request.value("sort"), request.value("page"), request.value("size")});
  if (!arranged) return refusal(request, arranged.error());
  for (replies::ExamRow& row : list.exams) annotator.annotate(row);
  return text_answer(request, dumped(replies::to_json(list)));
}

std::uint32_t newest_instruction(const replies::ExamRow& row, const replies::WaitRow& wait) {
  const bool is_call = wait.wait == name_of(TaskKind::call_technologist);
  return is_call && !row.to_hospital.empty() ? row.to_hospital.back().number : 0;
}

/// Runs on any thread. A locked login may ask, so the answer has no patient data and no free text.
WebAnswer due_alerts_answer(const WebRequest& request, const ExamAnnotator& annotator,
                            const std::string& node_reply) {
  auto list = replies::parse<replies::ExamList>(node_reply);
  if (!list) return refusal(request, {Errc::malformed, "the node's reply"});
  Json alerts = Json::array();
  for (replies::ExamRow& row : list->exams) {
    annotator.annotate(row);
    for (const replies::WaitRow& wait : row.waits) {
      if (!wait.alert) continue;
      alerts.push_back({{"exam", row.exam},
                        {"wait", wait.wait},
                        {"stage", name_of(wait.stage)},
                        {"due_at", support::iso_utc(wait.due_at)},
                        {"instruction", newest_instruction(row, wait)},
                        {"alert", *wait.alert}});
    }
  }
  return text_answer(request, dumped(Json{{"alerts", alerts}}));
}

/// The same for a hospital's screen, which compares these rows with those from before its lock.
WebAnswer hospital_alerts_answer(const WebRequest& request, const ExamAnnotator& annotator,
                                 const std::string& node_reply) {
  auto list = replies::parse<replies::ExamList>(node_reply);
  if (!list) return refusal(request, {Errc::malformed, "the node's reply"});
  Json exams = Json::array();
  for (replies::ExamRow& row : list->exams) {
    annotator.annotate(row);
    Json shown = only_members(replies::to_json(row), {"exam", "state", "urgency", "alert",
                                                      "result_index", "parent", "purpose"});
    shown["instruction"] = 0;
    for (const replies::InstructionRow& one : row.to_hospital) {
      if (one.receipt == replies::InstructionReceipt::pending && one.to == annotator.role)
        shown["instruction"] = one.number;
    }
    exams.push_back(std::move(shown));
  }
  return text_answer(request, dumped(Json{{"exams", exams}}));
}

using ListAnswer = decltype(&exam_list_answer);

/// A long list would hold up every screen, so a worker prepares it. The user's next long one waits
/// for that, which gives each user one place in the worker's queue.
void answer_exam_list(Worker& worker, ListAnswer answer, const Call& call,
                      const QueryReply& found) {
  if (found.code != Errc::ok) return call.refuse(found.error());
  const ExamAnnotator annotator = annotator_for(call);
  if (found.json.size() <= PendingQueries::short_reply_bytes) {
    return call.reply(answer(call.request, annotator, found.json));
  }
  worker.ask<WebAnswer>(
      [answer, request = call.kept, annotator, json = found.json,
       annotators_directory = call.board.names.directory(),
       hold = call.user.connection->hold_replies()] { return answer(*request, annotator, json); },
      call.reply);
}

Json exam_json(const Call& call, Json reply) {
  drop_facts(reply);
  auto exam = replies::read<replies::ExamDetail>(reply);
  exam.now = utc_now();
  call.user.recent.remember(exam);
  annotator_for(call).annotate(exam);
  reply = replies::to_json(exam);
  open_payloads(reply);
  return reply;
}

void answer_exam(const Call& call, Json& reply) { call.answer(exam_json(call, std::move(reply))); }

void answer_with_original(const Json& exam, const Call& call, const QueryReply& parent) {
  if (client::is_temporary(parent.code)) return call.refuse({parent.code, {}});
  const auto original = replies::parse<replies::ExamDetail>(parent.json);
  const bool is_shown = parent.code == Errc::ok && original && !original->withheld;
  Json reply = {{"exam", exam_json(call, exam)},
                {"summary", presentation::reading_summary(replies::read<replies::ExamDetail>(exam),
                                                          is_shown ? &*original : nullptr)}};
  if (is_shown) reply["original"] = exam_json(call, replies::to_json(*original));
  call.answer(reply);
}

void answer_reading_details(const Call& call, Json& reply) {
  const auto exam = replies::read<replies::ExamDetail>(reply);
  if (exam.withheld) return call.refuse({Errc::unauthorised, {}});
  if (exam.parent.empty()) return answer_with_original(reply, call, {});
  call.ask_raw(with_role(call, call.query_for(QueryKind::exam, exam.parent)),
               std::bind_front(answer_with_original, reply));
}

void answer_birth_date(const Call& call) {
  const auto typed = call.body.find("text");
  if (typed == call.body.end() || !typed->is_string()) {
    return call.refuse(bad_value("text: the date as it was typed, as a string"));
  }
  const auto date = presentation::read_birth_date(typed->get<std::string>(), utc_now(),
                                                  language_of(call.request));
  if (!date) return call.refuse(date.error());
  Json reply = {{"birth_date", date->text}};
  if (date->years) reply["years"] = *date->years;
  call.answer(reply);
}

// POST search. The criteria are in the body, because proxies log URLs and browsers remember them.

/// The node takes milliseconds where the API takes a timestamp.
Result<void> convert_timestamp(Json& criteria, const std::string& key) {
  const auto at = criteria.find(key);
  if (at == criteria.end()) return {};
  const auto timestamp =
      at->is_string() ? support::parse_timestamp(at->get<std::string>()) : std::nullopt;
  if (!timestamp) return bad_value(key + ": must be a timestamp such as 2026-11-23T00:00+01:00");
  if (*timestamp) {
    *at = timestamp->value;
  } else {
    criteria.erase(at);
  }
  return {};
}

Result<Query> search_query(Json criteria) {
  Query query;
  query.kind = QueryKind::search;
  if (const auto reason = criteria.find("reason"); reason != criteria.end()) {
    if (reason->is_string()) query.reason = reason->get<std::string>();
    if (!reason->is_string() || query.reason.size() > limits::query_reason_bytes) {
      return bad_value("reason: must be a text of at most " +
                       std::to_string(limits::query_reason_bytes) + " bytes");
    }
    criteria.erase(reason);
  }
  for (const char* key : {"from", "until"}) {
    if (auto converted = convert_timestamp(criteria, key); !converted) return converted.error();
  }
  query.argument = dumped(criteria);
  if (query.argument.size() > limits::query_object_bytes) {
    return Error{Errc::too_large,
                 "the criteria exceed " + std::to_string(limits::query_object_bytes) + " bytes"};
  }
  return query;
}

void search_exams(const Call& call) {
  const auto query = search_query(call.body);
  if (!query) return call.refuse(query.error());
  call.ask_raw(*query, [](const Call& resumed, const QueryReply& found) {
    if (found.code != Errc::ok) return resumed.refuse(found.error());
    auto results = replies::read<replies::SearchResults>(Json::parse(found.json, nullptr, false));
    for (replies::SearchRow& row : results.exams) presentation::set_exam_names(row);
    resumed.answer_text(replies::json_text(results));
  });
}

void check_reason(const Call& call) {
  const Json reason = call.body.value("reason", Json());
  if (reason.is_string() && room::states_reason(reason.get<std::string>())) {
    return call.answer(Json::object());
  }
  call.refuse(400, "bad_value", "Write the reason in words. One is enough, such as “stroke”.",
              "Écrivez le motif en toutes lettres. Un mot suffit, par exemple « AVC ».");
}

}  // namespace

void add_exam_routes(Routes& routes, Services& board) {
  routes.add("POST", "birth-date", answer_birth_date);
  const auto worker = std::make_shared<Worker>(board.loop);
  routes.add("GET", "exams", [worker](const Call& call) {
    call.ask_raw(with_role(call, {0, QueryKind::exams, call.request.value("of"), {}}),
                 std::bind_front(answer_exam_list, std::ref(*worker), exam_list_answer));
  });
  routes.add("GET", "due-alerts", [worker](const Call& call) {
    call.ask_raw(with_role(call, {0, QueryKind::exams, "due", {}}),
                 std::bind_front(answer_exam_list, std::ref(*worker), due_alerts_answer));
  });
  routes.add("GET", "hospital-alerts", [worker](const Call& call) {
    const Person* person = call.directory().person(call.user.person);
    const auto* own = person ? call.directory().establishment(person->establishment) : nullptr;
    if (!own) return call.answer({{"exams", Json::array()}});
    call.ask_raw(with_role(call, {0, QueryKind::exams, own->name, {}}),
                 std::bind_front(answer_exam_list, std::ref(*worker), hospital_alerts_answer));
  });
  routes.add("GET", "exams/{name}", [](const Call& call) {
    call.ask(with_role(call, call.query_for(QueryKind::exam, call.rest)), answer_exam);
  });
  routes.add("GET", "exams/{name}/details", [](const Call& call) {
    call.ask(with_role(call, call.query_for(QueryKind::exam, call.rest)), answer_reading_details);
  });
  routes.add("POST", "reason", check_reason);
  routes.add("POST", "search", search_exams);
}

}  // namespace vigie::board
