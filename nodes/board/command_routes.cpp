// The routes that change the waiting room: commands and the request form.
#include <memory>
#include <utility>
#include <variant>

#include "messages/hl7/reports/read_back.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/board/api_call.hpp"
#include "nodes/board/board.hpp"
#include "nodes/board/exams/form.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/hospital/order_submission.hpp"

namespace vigie::board {
namespace {

constexpr Millis command_timeout{20'000};

std::string report_text(const Json& fields) {
  const auto text = fields.find("text");
  return text != fields.end() && text->is_string() ? text->get<std::string>() : std::string();
}

/// The refusal of a form, with the key at fault as `field`.
WebAnswer form_refusal(const WebRequest& request, const Error& error) {
  WebAnswer answer = refusal(request, error);
  if (error.reason.about.empty()) return answer;
  Json body = Json::parse(answer.body);
  body["field"] = error.reason.about.front();
  answer.body = dumped(body);
  return answer;
}

/// Carries out the next step of `order`, and the following ones as their results arrive.
void submit_order(const std::shared_ptr<hospital::OrderSubmission>& order,
                  UserConnection& connection, Role role, const client::Done& done) {
  using Submission = hospital::OrderSubmission;
  const auto go_on = [order, &connection, role, done] {
    submit_order(order, connection, role, done);
  };
  const Submission::Step step = order->next();
  if (const auto* lookup = std::get_if<Submission::Lookup>(&step)) {
    connection.ask(lookup->kind, lookup->argument, [order, go_on](const QueryReply& reply) {
      order->on_reply(reply.code, reply.json);
      go_on();
    });
  } else if (const auto* command = std::get_if<Command>(&step)) {
    connection.send(role, *command, [order, go_on](const Answer& answer) {
      order->on_answer(answer);
      go_on();
    });
  } else {
    done(std::get<Submission::Finished>(step).answers.front());
  }
}

}  // namespace

Result<Role> Board::role_for(const Call& call, std::string_view command) const {
  const std::string wanted = call.request.value("role");
  const Set<Role> mine = roles_of(call.user);
  if (!wanted.empty()) {
    Role role{};
    if (!role_of(wanted, role)) return bad_value("role: " + wanted);
    if (!mine.contains(role)) return error_of(Errc::unauthorised, Why::role_not_held);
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

void Board::run_command(const Call& call) {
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
  auto command = schema_.command(call.rest, fields);
  if (!command) return call.refuse(command.error());
  if (!role) return call.refuse(role.error());
  if (names_report && hl7::is_rtf(report_text(fields))) {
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
  send(call, *role, std::move(*command));
}

void Board::request_exam(const Call& call) {
  Json form = call.body;
  const Person* person = names_.directory()->person(call.user.person);
  const Establishment* own =
      person ? names_.directory()->establishment(person->establishment) : nullptr;
  if (own && !form.contains("establishment")) form["establishment"] = own->name;
  auto submit = request_in(form, *names_.directory(), utc_now(), language_of(call.request));
  if (!submit) return call.reply(form_refusal(call.request, submit.error()));
  const auto role = role_for(call, "submit");
  if (!role) return call.refuse(role.error());
  const auto order = std::make_shared<hospital::OrderSubmission>(std::move(*submit),
                                                                 names_.directory(), utc_now());
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    submit_order(order, *call.user.connection, *role, done);
  });
}

void Board::send(const Call& call, Role role, Command command) {
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>& kept) {
    call.user.connection->send(role, std::move(command), done, kept);
  });
}

void Board::reply_when_answered(const Call& call, const Sending& start) {
  const auto request = call.kept;
  const auto told = std::make_shared<bool>(false);
  const auto done = [this, request, told, reply = call.reply](const Answer& answer) {
    if (std::exchange(*told, true)) return;
    const Directory& names = *names_.directory();
    const bool is_done = answer.code == Errc::ok;
    WebAnswer out = is_done ? good(Json::object())
                            : refusal(*request, Error{answer.code, answer.text, answer.reason});
    Json body = Json::parse(out.body);
    if (is_done) body = {{"code", "ok"}};
    const std::string words = vigie::text_of(answer.reason, language_of(*request));
    if (is_done && !answer.text.empty()) body["text"] = words.empty() ? answer.text : words;
    if (is_done && answer.reason.why != Why::none) {
      body["why"] = vigie::name_of(answer.reason.why);
      body["about"] = answer.reason.about;
    }
    if (answer.exam) body["exam"] = exam_number(names, answer.exam);
    for (const ExamId exam : answer.exams) body["exams"].push_back(exam_number(names, exam));
    body["index"] = answer.index.value;
    body["duplicate"] = answer.duplicate;
    out.body = dumped(body);
    reply(std::move(out));
  };
  const auto late = [request, told, reply = call.reply] {
    if (std::exchange(*told, true)) return;
    reply(refusal(*request, 503, "on_its_way",
                  "no answer yet: the command may still be executed when a centre is back in "
                  "service. If it is urgent, phone",
                  "pas encore de réponse : ce sera peut-être enregistré au retour du service. Si "
                  "c'est urgent, téléphonez"));
  };
  const std::uint64_t number = next_answer_++;
  answers_[number] = web_->after(command_timeout, [this, number, late] {
    late();
    answers_.erase(number);
  });
  start(done, [request, told, reply = call.reply] {
    if (std::exchange(*told, true)) return;
    reply(refusal(*request, Error{Errc::kept, ""}));
  });
}

}  // namespace vigie::board
