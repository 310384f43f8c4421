// GET exams and GET exams/NUMBER: the node's reply, with the user's allowed commands and alerts.
#include "actors/core/views/view.hpp"
#include "nodes/board/exams/allowed_actions.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "nodes/board/exams/exam_list.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

/// The user's roles, narrowed by ?role=.
struct ActingRoles {
  Set<Role> all;
  Role named = Role::none;  ///< none: the request names no role that the user holds
};

ActingRoles acting_roles(const Call& call) {
  const std::string wanted = call.request.value("role");
  Role role = Role::none;
  if (wanted.empty() || !role_of(wanted, role)) return {call.roles()};
  return call.board.logins.may_act_as(call.user, role) ? ActingRoles{Set<Role>::of(role), role}
                                                       : ActingRoles{};
}

void answer_exam_list(const Call& call, Json& reply) {
  const WebRequest& request = call.request;
  reply["now"] = views::iso_utc(utc_now());
  const auto arranged =
      arrange_exams(reply, {request.value("sort"), request.value("page"), request.value("size")});
  if (!arranged) return call.refuse(arranged.error());
  const ActingRoles roles = acting_roles(call);
  const std::string name = call.user_name();
  for (Json& row : reply["exams"]) {
    row["allows"] = allowed(row, roles.all, name);
    if (roles.named != Role::none) presentation::add_alerts(row, roles.named);
  }
  call.answer(reply);
}

void answer_exam(const Call& call, Json& exam) {
  const ActingRoles roles = acting_roles(call);
  exam["now"] = views::iso_utc(utc_now());
  call.user.recent.remember(exam);
  add_french_labels(exam);
  if (roles.named != Role::none) annotate_exam(exam, roles.named, call.directory());
  exam["allows"] = allowed(exam, roles.all, call.user_name());
  open_payloads(exam);
  call.answer(exam);
}

}  // namespace

void add_exam_routes(Routes& routes, Services&) {
  routes.add("GET", "exams", [](const Call& call) {
    call.ask({0, QueryKind::exams, call.request.value("of"), {}}, answer_exam_list);
  });
  routes.add("GET", "exams/{name}", [](const Call& call) {
    Query query{0, QueryKind::exam, call.rest, {}};
    query.reason = call.request.value("reason");
    call.ask(query, answer_exam);
  });
}

}  // namespace vigie::board
