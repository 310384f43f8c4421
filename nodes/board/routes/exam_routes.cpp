// GET exams and GET exams/NUMBER: the node's reply, with the user's actions and alerts.
// POST birth-date: how the order form will read what was typed.
#include "messages/workflow/birth_date.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "nodes/board/exams/exam_list.hpp"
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
  } else if (call.board.logins.may_act_as(call.user, role)) {
    annotator.roles.add(role);
    annotator.role = role;
  }
  return annotator;
}

void answer_exam_list(const Call& call, Json& reply) {
  const WebRequest& request = call.request;
  auto list = replies::read<replies::ExamList>(reply);
  list.now = utc_now();
  const auto arranged =
      arrange_exams(list, {request.value("sort"), request.value("page"), request.value("size")});
  if (!arranged) return call.refuse(arranged.error());
  const ExamAnnotator annotator = annotator_for(call);
  for (replies::ExamRow& row : list.exams) annotator.annotate(row);
  call.answer(replies::to_json(list));
}

void answer_exam(const Call& call, Json& reply) {
  auto exam = replies::read<replies::ExamDetail>(reply);
  exam.now = utc_now();
  call.user.recent.remember(exam);
  annotator_for(call).annotate(exam);
  reply = replies::to_json(exam);
  open_payloads(reply);
  call.answer(reply);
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

}  // namespace

void add_exam_routes(Routes& routes, Services&) {
  routes.add("POST", "birth-date", answer_birth_date);
  routes.add("GET", "exams", [](const Call& call) {
    call.ask({0, QueryKind::exams, call.request.value("of"), {}}, answer_exam_list);
  });
  routes.add("GET", "exams/{name}", [](const Call& call) {
    call.ask(call.query_for(QueryKind::exam, call.rest), answer_exam);
  });
}

}  // namespace vigie::board
