#include "nodes/vigie/console/desk.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <iostream>
#include <utility>

#include "messages/workflow/side_check.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

std::string text_in(const Command& command) {
  return std::visit(
      [](const auto& c) -> std::string {
        if constexpr (requires { std::string{c.text}; }) return c.text;
        return {};
      },
      command);
}

bool is_about_critical(const Command& command) {
  if (const auto* text = std::get_if<Preliminary>(&command)) return !text->critical.empty();
  if (const auto* text = std::get_if<ReviseReport>(&command)) return !text->critical.empty();
  return std::holds_alternative<AckCritical>(command);
}

/// A centre that is there keeps a text sooner.
constexpr Millis patience_for_texts{3000};

}  // namespace

int Console::run() {
  if (const auto up = connect(); !up) return complain(up.error());
  if (is_typed_) open_input();
  if (const auto begun = begin(); !begun) {
    if (typing_) typing_->close();
    return complain(begun.error());
  }
  const auto is_editing = [&] { return typing_ && typing_->is_editing(); };
  Result<void> polled;
  while (polled && !is_over() && !quit_ && (!lost_ || is_editing())) {
    unsent_.on_poll();
    polled = client_->poll(20_ms);
    if (kept_.any() && client_->now() >= look_at_kept_) look_at_kept();
    if (is_interactive()) {
      for (const std::string& line : unsent_.take_reminders(client_->now())) emit_usage(line);
    }
    if (is_typed_) directory_updates_.poll(*client_, place_);
    if (is_typed_) report_outage();
    if (is_typed_) warn_of_key_expiry();
    if (is_typed_) ask_about_confirmation(false);
    poll_waits();
    work(client_->now());
    if (typing_) typing_->poll();
    leaves_when_safe_ |= typing_ && typing_->has_ended();
    quit_ |= leaves_when_safe_ && unsent_.texts().empty() && !is_waiting_to_type();
  }
  if (typing_) typing_->take_last();
  const bool is_unsent = typing_ && typing_->entry().is_open();
  // Who sits down again goes on with what was in hand when their terminal died.
  const bool is_hung_up = is_interactive() && typing_->has_ended();
  if (typing_) typing_->close();
  if (!polled) return give_back_texts(complain(polled.error()));
  const bool has_time = !lost_ && is_typed_;
  if (has_time) client_->poll_until([this] { return unsent_.texts().empty(); }, patience_for_texts);
  if (!lost_ && !is_hung_up) end();
  return give_back_texts(lost_ ? lost_code_ : is_unsent ? try_again : exit_code_);
}

Result<void> Console::open_within(Console& host) {
  if (host_ && !lost_) return {};
  if (session_) client_->forget(*session_);
  host_ = &host;
  client_ = host.client_;
  lost_ = false;
  return begin();
}

void Console::type_within(const std::string& line) {
  if (line == "aide") return emit_help(commands());
  run_command(TypedLine(line));
}

/// Who wrote what no centre has needs it. @return the exit code
int Console::give_back_texts(int code) const {
  if (!is_typed_ || unsent_.texts().empty()) return code;
  for (const auto& [report, item] : unsent_.texts()) {
    std::cerr << "vigie: " << item.subject << " : aucun centre ne dit avoir ce texte, gardez-le :\n"
              << printable(item.text) << '\n';
  }
  return code == Exit::ok ? try_again : code;
}

void Console::at_connection(const client::ConnectionNews& news) {
  if (news.up) look_at_kept();

  Worker::at_connection(news);
}

void Console::report_outage() {
  const BootTime now = client_->now();
  if (const std::string text = service_.on_tick(now); !text.empty()) emit("no_centre", {}, text);
  if (!is_cut_off() || service_.is_at_hospital() || is_asking_status_ || now < ask_status_at_)
    return;
  is_asking_status_ = true;
  client_->query(QueryKind::status, {}, [this](const QueryReply& reply) {
    is_asking_status_ = false;
    ask_status_at_ = client_->now() + 2_s;
    const auto status = replies::read<replies::Status>(json_in(reply));
    for (const auto& [row, text] : service_.on_status(status)) emit("hospital_trying", row, text);
  });
}

void Console::emit_number_to_call(const Event& event, Role role) const {
  if (event.kind != EventKind::task_opened || event.text != name_of(TaskKind::phone_hospital))
    return;
  fetch_exam(event.exam, [this, role](const auto& exam) {
    const std::string phone = phone_to_call(place_, exam.establishment, exam.callback_phone);
    for (const replies::TaskRow& task : exam.tasks) {
      if (task.task != TaskKind::phone_hospital) continue;
      emit("task", json_with(task, "exam", exam.exam),
           fmt::format("  {} : {}", exam_line(exam), task_text(task, exam.exam, phone, role)));
    }
  });
}

UnsentInput::Item Console::unsent_text(const Command& report) const {
  const ExamId exam = exam_of(report);
  return {place_.exam(exam), client_->now(), text_in(report), phone_of(exam)};
}

void Console::look_at_kept() {
  look_at_kept_ = client_->now() + 5_s;
  const std::string person =
      place_.client.person ? std::to_string(place_.client.person.value) : std::string();
  const auto tell_all = [this](replies::KeptReports reply) {
    for (replies::KeptReport& row : reply.kept) {
      unsent_.remove_text(row.report);
      row.callback_phone = phone_to_call(place_, row.establishment, row.callback_phone);
    }
    const std::string site = client_->welcome().site_name;
    if (client_->news().has_leader) look_elsewhere(site);
    for (const auto& notice : kept_.take(site, reply, client_->works_alone())) {
      if (!notice.is_forwarded) {
        emit("kept", replies::to_json(notice.report), notice.text);
        continue;
      }
      query_exam_or_empty(notice.report.exam, [this, row = notice.report](const auto& exam) {
        const std::string id = std::to_string(row.report.value);
        tell_filed(row, exam, {{"exam", row.exam}, {"report", id}, {"kind", name_of(row.kind)}});
      });
    }
  };
  query_quietly<replies::KeptReports>(person, tell_all);
}

/// Another centre kept them: whether they are in the room this one knows too.
void Console::look_elsewhere(const std::string& site) {
  for (const auto& row : kept_.elsewhere(site)) {
    query_quietly<replies::ExamDetail>(row.exam, [this, row](const auto& exam) {
      if (!has_report(exam, row.report) || !kept_.forget(row.report)) return;
      tell_filed(row, exam, replies::to_json(row));
    });
  }
}

void Console::tell_filed(const replies::KeptReport& report, const replies::ExamDetail& exam,
                         Json row) {
  emit("filed", std::move(row), forwarded_text(report, exam, client_->local().room != 0));
  if (is_interactive()) look_at_text(exam, report.exam);
}

void Console::look_at_texts() {
  for (const auto& [number, draft] : typing_->entry().kept()) {
    client_->query(QueryKind::exam, number, [this, number = number](const QueryReply& reply) {
      look_at_text(replies::read<replies::ExamDetail>(json_in(reply)), number);
    });
  }
}

void Console::look_at_text(const replies::ExamDetail& exam, const std::string& number) {
  const auto draft = typing_->entry().kept().find(number);
  if (draft == typing_->entry().kept().end()) return;
  if (has_text(exam, place_.name, draft->second)) {
    const std::string text = draft->second.text;
    return typing_->entry().taken(number, text);
  }
  if (!is_kept(number))
    typing_->entry().print_saved_draft(number);  // else it is looked at once that is filed
}

/// One for each desk of a person in a federation: another one may be of the same name.
std::string Console::texts_file() const {
  const auto key = link::read_public_key_file(place_.client.key_file.string());
  std::uint64_t start = 0;
  for (std::size_t i = 0; key && i < 8; ++i) start = start << 8 | (*key)[i];
  return fmt::format("{}-{}-{}-{:016x}", place_.client.federation, place_.client.person.value,
                     name_of(place_.client.role), start);
}

void Console::open_input() {
  ConsoleInput::Callbacks desk;
  desk.name = place_.name;
  desk.word = [this](const std::string& line) { execute_line(TypedLine(line)); };
  desk.print = [this](const std::string& text) { emit("writing", {{"text", text}}, text); };
  desk.takes_text = [this](const std::string& word) {
    return std::ranges::any_of(
        commands(), [&](const TableRow& row) { return row.takes_text && row.name() == word; });
  };
  desk.words = [this] {
    std::set<std::string> words = {"aide"};
    for (const TableRow& row : all_commands()) words.insert(row.name());
    return words;
  };
  desk.texts = texts_file();
  // Several people in one program have no line each; programs want what they had.
  typing_ =
      std::make_unique<ConsoleInput>(!globals_.json && flags_.people.size() < 2, std::move(desk));
  look_at_texts();
}

void Console::write(Errand errand, const std::string& begun) {
  static constexpr std::string_view of_file = "--report ";
  if (begun + ' ' == of_file) return emit_usage("--report FICHIER : de quel fichier ?");
  if (!begun.starts_with(of_file)) return typing_->write(std::move(errand), begun);
  const auto text = text_in_file(begun.substr(of_file.size()));
  if (!text) return emit_usage(text.error().what);
  typing_->entry().begin_whole(std::move(errand), *text);
}

void Console::emit_if_truncated(const replies::ExamList& reply) const {
  const std::string note = cut_list_note(reply, Language::french);
  if (note.empty()) return;
  emit("cut", {{"matching", reply.matching}}, note);
}

void Console::settle_late(const std::string& number, bool adopt, std::function<void(bool)> then) {
  const auto wrong = [this, then](const std::string& text) {
    emit_usage(text);
    if (then) then(false);
  };
  if (number.empty()) return wrong("de quel examen ?");
  const auto settle = [this, number, adopt, then, wrong](const auto& row) {
    for (const replies::ReportRow& report : row.reports) {
      if (report.kind != ReportKind::late || report.settled || report.held) continue;
      return send_and_report(*session_, SettleLate{row.id, report.report, adopt}, then);
    }
    wrong(number + " : aucun compte rendu tardif n'attend");
  };
  query<replies::ExamDetail>(number, settle, wrong);
}

void Console::emit_staleness() const {
  if (!is_cut_off() || !is_typed_) return;
  emit("old", {{"since", service_.cut_off_since()}}, "ceci date de " + service_.cut_off_since());
}

void Console::tell_questions(const replies::ExamDetail& exam) const {
  for (const auto& note : exam.notes) {
    const std::string text = note.text, number = exam.exam;
    if (note.event == EventKind::acquisition_reported && exam.has(TaskKind::unapproved_scan))
      emit("unapproved_scan", {{"exam", number}, {"text", text}}, number + " : ATTENTION, " + text);
    if (note.event != EventKind::info_requested) continue;
    emit("question", {{"exam", number}, {"parent", ""}, {"purpose", ""}, {"text", text}},
         number + " : demandé à l'hôpital : " + text);
  }
}

void Console::query(QueryKind kind, const std::string& argument, OnReply<Json> then,
                    OnReply<std::string> otherwise) {
  send_query({0, kind, argument, {}}, [this, argument, then, otherwise](const QueryReply& reply) {
    const Json json = json_in(reply);
    if (json.is_object()) emit_staleness();
    if (json.is_object()) return then(json);
    const std::string text = argument + " : " + std::string(errc_info(reply.code).french);
    if (otherwise) return otherwise(text);
    emit_usage(text);
  });
}

void Console::query_exam_or_empty(const std::string& number,
                                  const OnReply<replies::ExamDetail>& then) {
  query(number, then, [then](const std::string&) { then({}); });
}

void Console::emit(const std::string& op, Json more, const std::string& text) const {
  if (host_) return host_->emit(op, std::move(more), "régulation : " + text);
  Json row = {{"op", op}, {"who", place_.name}, {"t", client::boot_now().value}};
  if (more.is_object()) row.update(more);
  if (typing_) typing_->note(printable(row.value("exam", "")));
  // Who types at a terminal has their name before them.
  tell(globals_, row, is_interactive() ? text : place_.name + " : " + text);
}

void Console::refused(const Command& command, const Answer& answer) {
  if (is_report(command) && answer.code != Errc::kept) {
    unsent_.on_refusal(report_in(command), unsent_text(command));
  }
  const std::string number = is_report(command) ? place_.exam(exam_of(command)) : "";
  if (typing_ && answer.reason.why == Why::report_withdrawn)
    typing_->entry().is_resumed_by(number, "rectifier " + number);
  // In a pipe, the next command would send this draft without showing it, perhaps as another kind.
  constexpr Why not_to_resume[] = {Why::request_changed,        Why::awaits_review,
                                   Why::report_withdrawn,       Why::reviewed_text_changed,
                                   Why::cannot_countersign,     Why::side_unconfirmed,
                                   Why::withdrawal_needs_senior};
  if (typing_ && std::ranges::contains(not_to_resume, answer.reason.why) && !is_interactive())
    typing_->entry().taken(number, text_in(command));
  Worker::refused(command, answer);
}

void Console::send(client::Session& session, Command command, client::Done done) {
  const ReportId report = report_in(command);
  std::uint64_t key = 0;
  if (is_report(command)) {
    unsent_.add_text(report, unsent_text(command));
  } else {
    const ExamId exam = exam_of(command);
    key = unsent_.add_command(
        {(exam ? place_.exam(exam) + " : " : "") + said(command), client_->now()});
  }
  session.send(std::move(command), [this, key, report, done](const Answer& answer) {
    unsent_.remove_text(report);
    unsent_.remove_command(key);
    if (done) done(answer);
  });
}

void Console::send_and_report(client::Session& session, Command command,
                              std::function<void(bool)> then) {
  const Command told = command;
  send(session, std::move(command), [this, told, then](const Answer& answer) {
    if (answer.code == Errc::ok) {
      tell_done(told, answer);
    } else {
      refused(told, answer);
    }
    if (then) then(answer.code == Errc::ok || answer.code == Errc::kept);
  });
}

void Console::tell_done(const Command& command, const Answer& answer) const {
  const ExamId exam = answer.exam ? answer.exam : exam_of(command);
  const std::string number = exam ? place_.exam(exam) : std::string();
  const std::string start = number.empty() ? "" : number + " : ";
  const auto* submit = std::get_if<Submit>(&command);
  const bool is_ultrasound =
      submit && submit->requests.front().modality == Modality::us && !answer.text.empty();
  if (is_ultrasound) {  // whoever called is told at once, and where to go
    return emit("refused_by_rule", {{"exam", number}, {"text", answer.text}},
                number + " REFUSÉ, une échographie ne se lit pas à distance : " + answer.text);
  }
  const std::string more = text_of(answer.reason, Language::french);
  if (answer.reason.why == Why::highest_of_hospital) {
    return emit(std::string(name_of(command)), {{"exam", number}, {"index", answer.index.value}},
                start + more + " ; votre demande leur est transmise");
  }
  if (is_about_critical(command) && is_interactive()) show_critical(exam);
  const auto* urgency = std::get_if<SetUrgency>(&command);
  const bool is_same = urgency && answer.duplicate;
  const auto* revised = std::get_if<ReviseReport>(&command);
  const bool withdraws = revised && revised->kind == ReportKind::withdrawal;
  emit(std::string(name_of(command)), {{"exam", number}, {"index", answer.index.value}},
       start + (is_same ? "c'est déjà son urgence, rien n'est changé" : said(command)) +
           (more.empty() ? "" : " ; " + more) +
           (withdraws ? " ; son auteur en écrit un nouveau : rectifier " + number + " TEXTE" : ""));
}

void Console::show_first(ExamId id, const std::string& what,
                         const std::function<void(bool)>& then) {
  query_open_or_closed({0, QueryKind::exam, place_.exam(id), {}}, [=, this](const Json& reply) {
    const auto exam = replies::read<replies::ExamDetail>(reply);
    show(exam);
    printed_revisions_[id] = printed_changes_[id] = asked_to_repeat_[id] = exam.revision;
    emit_usage(exam.exam + " : vérifiez " + what + " ci-dessus, puis répétez la commande");
  });
  if (then) then(false);
}

void Console::confirm_report(client::Session& session, const ConfirmReport& command,
                             const std::function<void(bool)>& then) {
  if (command.revision == 0) return show_first(command.exam, "la demande et le compte rendu", then);
  const auto fail = [this, then](const std::string& text) {
    emit_usage(text);
    if (then) then(false);
  };
  const auto send = [this, &session, command, then, fail](const replies::ExamDetail& exam) {
    const auto names_other_side = [&](const auto& row) {
      Request order;
      order.side = exam.side;
      order.sealed = exam.sealed;
      return row.misses_change && presentation::is_side_unconfirmed(order, row.text, 0);
    };
    const bool was_asked = std::exchange(asked_to_repeat_[exam.id], exam.revision) == exam.revision;
    if (was_asked || (std::ranges::none_of(exam.reports, names_other_side) &&
                      std::ranges::none_of(exam.regions, names_other_side)))
      return send_and_report(session, command, then);
    fail(exam.exam + " : ATTENTION, ce texte ne cite que le côté opposé à la demande. " +
         "S'il est juste, répétez la commande ; sinon, rectifiez-le");
  };
  query<replies::ExamDetail>(place_.exam(command.exam), send, fail);
}

std::function<void(bool)> Console::add_printed(Command& command, std::function<void(bool)> then) {
  const ExamId exam = exam_of(command);
  const auto message = printed_messages_.find(exam ? place_.exam(exam) : std::string());
  if (auto* read = std::get_if<ReadMessages>(&command); read && message != printed_messages_.end())
    read->through = message->second;
  const auto printed = printed_changes_.find(exam);
  if (printed == printed_changes_.end()) return then;
  std::uint32_t* revision = nullptr;
  if (auto* confirm = std::get_if<ConfirmReport>(&command)) revision = &confirm->revision;
  if (auto* revise = std::get_if<ReviseProtocol>(&command)) revision = &revise->revision;
  if (auto* close = std::get_if<CloseTask>(&command)) {
    if (close->task == TaskKind::ack_change || close->task == TaskKind::review_change)
      revision = &close->revision;
  }
  if (!revision) return then;
  *revision = std::max(*revision, printed->second);
  return [this, exam, then](bool is_done) {
    if (is_done) printed_changes_.erase(exam);
    if (then) then(is_done);
  };
}

void Console::execute(client::Session& session, Result<Command> typed,
                      std::function<void(bool)> then) {
  if (const auto* call = command_as<RecordCall>(typed)) return record_call(session, *call, then);
  if (typed) then = add_printed(*typed, std::move(then));
  if (const auto* confirm = command_as<ConfirmReport>(typed))
    return confirm_report(session, *confirm, then);
  // Closing this task would also cover an instruction that the user has not seen.
  const auto* closing = command_as<CloseTask>(typed);
  if (closing && closing->task == TaskKind::call_technologist && is_interactive())
    return record_call(session, {closing->exam, closing->reason}, then);
  if (closing) std::get<CloseTask>(*typed).seen = printed_items_[{closing->exam, closing->task}];
  // Forgotten only after a success: a retry without it would settle a mark that was never printed.
  const auto take_printed = [this, &then](ExamId exam) {
    then = [this, exam, next = then](bool is_done) {
      if (is_done) printed_results_.erase(exam);
      if (next) next(is_done);
    };
    const auto printed = printed_results_.find(exam);
    return printed == printed_results_.end() ? LogIndex{} : printed->second;
  };
  constexpr auto result_calls =
      std::array{TaskKind::critical_result, TaskKind::call_hospital, TaskKind::phone_preliminary};
  if (closing && std::ranges::contains(result_calls, closing->task))
    std::get<CloseTask>(*typed).seen = take_printed(closing->exam);
  if (const auto* ack = command_as<AckCritical>(typed))
    std::get<AckCritical>(*typed).seen = take_printed(ack->exam.id);
  if (closing && closing->same_patient) {
    const auto printed = printed_revisions_.find(closing->exam);
    if (printed != printed_revisions_.end()) {
      std::get<CloseTask>(*typed).revision = printed->second;
    } else if (is_interactive()) {
      return show_first(closing->exam, "l'identité", then);
    }
  }
  if (const auto* call = command_as<TellResult>(typed)) return tell_result(session, *call, then);
  const auto* revision = typed ? std::get_if<ReviseReport>(&*typed) : nullptr;
  if (typed && revision && typing_) {
    Errand errand{place_.exam(revision->exam), said(*typed) + " de " + place_.exam(revision->exam),
                  [this, &session, command = *revision, then](const std::string& text, auto told) {
                    ReviseReport written = command;
                    written.text = text;
                    complete_revision(written);
                    send_and_report(session, written, [told, then](bool done) {
                      told(done);
                      if (then) then(done);
                    });
                  }};
    errand.word =
        action_word(ActionName::revise_report, name_of(revision->kind)) + ' ' + errand.exam;
    errand.critical = revision->critical;
    errand.drops_critical = revision->drops_critical;
    return write(std::move(errand), revision->text);
  }
  if (typed && !(revision && revision->text.empty())) {
    return send_and_report(session, std::move(*typed), std::move(then));
  }
  emit_usage(typed ? "il manque le texte" : typed.error().what);
  if (then) then(false);
}

client::SessionHandler Console::handler() {
  if (host_) {
    client::SessionHandler hosted;
    hosted.lost = [this](client::Session&, const Answer& answer) {
      lost_ = true;
      if (answer.reason.why != Why::no_local_room)
        emit_usage("session perdue : " + why_not(answer));
    };
    return hosted;
  }
  client::SessionHandler handler = Worker::handler();
  handler.attached = [this](client::Session& session, const Answer& answer) {
    const bool was_cut = !client_->works_alone() && service_.on_attached();
    const std::string exam = answer.exam ? place_.exam(answer.exam) : std::string();
    const std::string& site = client_->site_of(answer.exam);
    print_attached(session, answer,
                   (was_cut ? "la liaison est revenue, " : "") + ("session ouverte par " + site) +
                       (exam.empty() || is_kept(exam) ? "" : ", " + exam + " est devant vous"));
  };
  handler.kept = [this](client::Session&, const Command& command) {
    unsent_.remove_text(report_in(command));
    if (const auto* sign = std::get_if<Sign>(&command)) {
      kept_.was_signed(sign->report, !sign->critical.empty());
    }
    if (typing_) typing_->entry().taken(place_.exam(exam_of(command)), text_in(command));
    look_at_kept();
  };
  handler.lost = [this, end = handler.lost](client::Session& session, const Answer& answer) {
    unsent_.on_session_lost();
    end(session, answer);
  };
  return handler;
}

}  // namespace vigie::cli
