// The routes that change the waiting room: commands and the request form.
#include <utility>
#include <variant>

#include "messages/hl7/reports/read_back.hpp"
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
    if (!call.board.logins.may_act_as(call.user, role)) {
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
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>& kept) {
    call.user.connection->send(*role, std::move(*command), done, kept);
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
    hospital::send_orders(order_ports(*call.user.connection, *role), *submit,
                          call.board.names.directory(), utc_now(),
                          [done](const auto& answers) { done(answers.front()); });
  });
}

}  // namespace

void add_command_routes(Routes& routes, Services&) {
  routes.add("POST", "commands/{name}", run_command);
  routes.add("POST", "requests", request_exam);
}

}  // namespace vigie::board
