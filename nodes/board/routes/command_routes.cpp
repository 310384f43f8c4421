// The routes that change the waiting room: commands, the request form and going off duty. Also
// the reports that a cut keeps from the room.
#include <utility>
#include <variant>

#include "messages/hl7/reports/read_back.hpp"
#include "messages/replies/stored.hpp"
#include "messages/workflow/report_view.hpp"
#include "nodes/board/exams/form.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/hospital/intake/client_orders.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::board {
namespace {

hospital::ClientPorts order_ports(UserConnection& connection, Role role) {
  return {[&connection](QueryKind kind, const std::string& argument, auto then) {
            connection.ask(kind, argument, std::move(then));
          },
          [&connection, role](Command command, auto then) {
            connection.send(role, std::move(command), std::move(then));
          }};
}

Result<Role> role_for(const Call& call, std::string_view command) {
  const std::string wanted = call.request.value("role");
  const Set<Role> mine = call.roles();
  if (!wanted.empty()) {
    Role role{};
    if (!role_of(wanted, role)) return bad_value("role: " + wanted);
    if (!call.board.logins.users().may_act_as(call.user, role)) {
      return error_of(Errc::unauthorised, Why::role_not_held);
    }
    return role;
  }
  for (std::size_t i = 1; i < std::variant_size_v<Command>; ++i) {
    const CommandInfo& info = command_info(i);
    if (info.name != command) continue;
    for (int r = 1; r < role_count; ++r) {
      const auto role = static_cast<Role>(r);
      if (mine.contains(role) && info.is_for(role)) return role;
    }
  }
  return error_of(Errc::unauthorised, Why::role_not_held);
}

void run_command(const Call& call) {
  if (call.rest == "attach" || call.rest == "detach") {  // desks are this board's to open and close
    return call.refuse({Errc::unknown_command, call.rest});
  }
  const auto role = role_for(call, call.rest);
  Json fields = call.body;
  // What scripts need not care for: which assignment, and which text is which.
  const bool names_report =
      call.rest == "sign" || call.rest == "preliminary" || call.rest == "revise_report";
  if (names_report && !fields.contains("report")) {
    fields["report"] = std::to_string(client::draw_id());
  }
  auto command = call.board.schema.command(call.rest, fields);
  if (!command) return call.refuse(command.error());
  if (!role) return call.refuse(role.error());
  if (names_report && hl7::is_rtf(string_member(fields, "text"))) {
    return call.refuse(error_of(Errc::bad_value, Why::rich_text));
  }
  if (!fields.contains("epoch")) {
    const auto [exam, epoch] = call.user.connection->in_hand(*role);
    std::visit(
        [&, exam = exam, epoch = epoch](auto& c) {
          if constexpr (requires {
                          c.epoch = epoch;
                          c.exam == exam;
                        }) {
            if (c.exam == exam) c.epoch = epoch;
          }
        },
        *command);
  }
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>& on_stored) {
    call.user.connection->send(*role, std::move(*command), done, on_stored);
  });
}

Error report_failed_form(const Call& call, Role role, const Json& form) {
  const std::string name = string_member(form, "establishment"), number = order_number_in(form);
  const Establishment* ordering = call.directory().establishment_named(name);
  if (!ordering) return {Errc::unknown_establishment, "establishment: " + name};
  return hospital::report_failed_order(
      order_ports(*call.user.connection, role),
      {.hospital = ordering->id, .order = number.size() <= limits::name_bytes ? number : ""});
}

/// With `create_only`, a form that would change an existing exam is refused.
hospital::ClientPorts request_ports(const Call& call, Role role) {
  hospital::ClientPorts ports = order_ports(*call.user.connection, role);
  if (call.body.value("create_only", Json()) != Json(true)) return ports;
  ports.send = [call, send = ports.send](Command command, auto then) {
    if (!std::holds_alternative<Amend>(command)) return send(std::move(command), std::move(then));
    call.refuse(409, "wrong_state",
                "this form or its order number already has an exam, which is unchanged. Open that "
                "exam to add to it, or start a new form for another patient",
                "ce formulaire ou son numéro de demande a déjà un examen, qui reste inchangé. "
                "Ouvrez-le pour le compléter, ou repartez à vide pour un autre patient");
  };
  return ports;
}

void request_exam(const Call& call) {
  Json form = call.body;
  const Person* person = call.directory().person(call.user.person);
  const Establishment* own =
      person ? call.directory().establishment(person->establishment) : nullptr;
  if (own && !form.contains("establishment")) form["establishment"] = own->name;
  const auto role = role_for(call, "submit");
  Result<Submit> submit = Submit{};
  const auto read = [&] {
    submit = request_in(form, call.directory(), utc_now(), language_of(call.request));
  };
  if (!telemetry::completes("form_reading", read))
    return call.refuse(role ? report_failed_form(call, *role, form) : role.error());
  if (!submit) return call.reply(field_refusal(call.request, submit.error()));
  if (!role) return call.refuse(role.error());
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    hospital::send_orders(request_ports(call, *role), *submit, call.board.names.directory(),
                          utc_now(), [done](const auto& answers) { done(answers.front()); });
  });
}

void add_to_request(const Call& call, int retries);

/// Plans against `found` alone and sends only an Amend, so it can neither create an exam nor reach
/// another one. If the order has changed since, the addition starts again.
hospital::ClientPorts addition_ports(const Call& call, Role role, const QueryReply& found,
                                     ExamId exam, int retries) {
  const auto send = [=](Command command, const std::function<void(const Answer&)>& then) {
    auto* amend = std::get_if<Amend>(&command);
    if (!amend) {
      Answer unchanged;
      unchanged.exam = exam;
      unchanged.duplicate = true;
      return then(unchanged);
    }
    // Otherwise the room takes it for the written order that a phoned request waits for.
    amend->identity = !call.body.contains("patient");
    const auto again =
        call.if_logged_in([retries](const Call& next) { add_to_request(next, retries - 1); });
    reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
      call.user.connection->send(role, std::move(command), [=](const Answer& answer) {
        if (answer.code == Errc::stale && retries > 0) return again();
        done(answer);
      });
    });
  };
  return {[found](QueryKind, const std::string&, const auto& then) { then(found); }, send};
}

void add_to_exam(int retries, const Call& call, const QueryReply& found) {
  const auto role = role_for(call, "amend");
  if (!role) return call.refuse(role.error());
  if (found.code != Errc::ok) return call.refuse(found.error());
  const auto exam = replies::parse<replies::ExamDetail>(found.json);
  if (!exam || exam->withheld) return call.refuse({Errc::unauthorised, {}});
  if (is_final(exam->state) || is_ended_unread(exam->state) || !exam->parent.empty()) {
    return call.refuse(409, "wrong_state",
                       "this request is no longer open: phone the on-call service",
                       "cette demande n'est plus en cours : téléphonez à la garde");
  }
  const auto submit =
      addition_in(call.body, *exam, call.directory(), utc_now(), language_of(call.request));
  if (!submit) return call.reply(field_refusal(call.request, submit.error()));
  const auto reply = [call](const std::vector<Answer>& answers) {
    reply_when_answered(call,
                        [&](const client::Done& done, const auto&) { done(answers.front()); });
  };
  hospital::send_orders(addition_ports(call, *role, found, exam->id, retries), *submit,
                        call.board.names.directory(), utc_now(), reply);
}

void add_to_request(const Call& call, int retries) {
  call.ask_raw(call.query_for(QueryKind::exam, call.rest), std::bind_front(add_to_exam, retries));
}

void list_stored_reports(const Call& call) {
  const Query query = call.query_for(QueryKind::kept, "reports:" + call.request.value("exam"));
  call.ask(query, [](const Call& resumed, Json& reply) {
    auto stored = replies::read<replies::StoredExams>(reply);
    for (replies::StoredExam& exam : stored.exams) {
      for (replies::ReportRow& report : exam.reports)
        report.parts = presentation::report_parts(report.text);
    }
    resumed.answer_text(replies::json_text(stored));
  });
}

/// A locked login may ask, so the reply must hold no patient data.
void list_critical_results(const Call& call) {
  const bool is_stored = call.request.value("of") == "stored";
  const Query query = is_stored ? call.query_for(QueryKind::kept, "reports:")
                                : call.query_for(QueryKind::exams, "tasks");
  call.ask(query, [](const Call& resumed, Json& reply) {
    Json results = Json::array();
    for (const auto& exam : replies::read<replies::StoredExams>(reply).exams) {
      for (const replies::ReportRow& report : exam.reports) {
        if (!report.critical.empty())
          results.push_back({{"exam", exam.exam}, {"report", std::to_string(report.report.value)}});
      }
    }
    for (const auto& row : replies::read<replies::ExamList>(reply).exams) {
      if (row.has(ExamFlag::critical)) results.push_back({{"exam", row.exam}});
    }
    resumed.answer({{"results", std::move(results)}});
  });
}

/// A refusal is retried once: the request can overtake the closing of the caller's socket, or the
/// state that follows their last signature.
void go_off_duty(const Call& call, bool is_retry) {
  if (!call.roles().contains(Role::reader)) {
    return call.refuse(error_of(Errc::unauthorised, Why::role_not_held));
  }
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    call.user.connection->go_off_duty([call, is_retry, done](const Answer& answer) {
      if (answer.code != Errc::wrong_state) return done(answer);
      if (is_retry) {
        return call.refuse(
            409, "wrong_state",
            "you stay on duty: you have an unfinished exam or another connection",
            "vous restez en service : vous avez un examen en cours ou une autre connexion");
      }
      call.board.timeouts.start(
          1500_ms, call.if_logged_in([](const Call& again) { go_off_duty(again, true); }));
    });
  });
}

}  // namespace

void add_command_routes(Routes& routes, Services&) {
  routes.add("POST", "commands/{name}", run_command);
  routes.add("POST", "requests", request_exam);
  routes.add("POST", "requests/{name}", [](const Call& call) { add_to_request(call, 8); });
  routes.add("GET", "stored-reports", list_stored_reports);
  routes.add("GET", "critical-results", list_critical_results);
  routes.add("DELETE", "reader", [](const Call& call) { go_off_duty(call, false); });
}

}  // namespace vigie::board
