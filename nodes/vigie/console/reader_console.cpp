#include "nodes/vigie/console/reader_console.hpp"

#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <utility>

#include "messages/types/protocol/assignment_events.hpp"
#include "nodes/vigie/text/checklist_text.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// A reader who forgets to record a call must not stay without offers.
constexpr int call_minutes_max = 5;

}  // namespace

std::string ReaderConsole::left_behind() const {
  const bool is_his =
      current_exam_ && current_exam_->accepted && !current_exam_->signing && !current_exam_->lost;
  if (is_his && !shown_.is_submitted)
    return place_.exam(current_exam_->exam) + " est en main, non signé";
  return shown_.set_aside ? place_.exam(shown_.set_aside) + " est mis de côté, non signé"
                          : std::string();
}

std::string ReaderConsole::told_of(ExamId exam) const {
  const bool is_current_exam = current_exam_ && current_exam_->exam == exam;
  return is_current_exam ? offer_text(place_, *current_exam_->card) : std::string();
}

std::string ReaderConsole::phone_of(ExamId exam) const {
  const bool is_current_exam = current_exam_ && current_exam_->exam == exam;
  return is_current_exam ? current_exam_->card->callback_phone : std::string();
}

Result<void> ReaderConsole::begin() {
  auto mine = handler();
  mine.lease_over = [this](client::Session&) { lease_is_over(); };
  const auto callback = mine.attached;
  mine.attached = [this, callback](client::Session& session, const Answer& answer) {
    callback(session, answer);
    const bool is_first = !std::exchange(was_attached_, true);
    if (is_first) session.send(SetReader{announced_mode_, accept_mode()});
    if (!is_first && announced_mode_ == ReaderMode::away) emit_away({}, Alert::none);
    if (!answer.exam) news_.query_lost_exams();
    news_.query_tasks();
  };
  mine.event = [this](client::Session&, const Event& event) {
    happened(with_phone(place_, event));
  };
  mine.reader = [this](client::Session&, const ReaderState& state) {
    if (shown_.session) show_mode(state);  // the first state can predate this login's SetReader
    show_exam(state);
    shown_ = state;
  };
  if (const auto opened = open_reader(std::move(mine)); !opened) return opened;
  refresh_notices_at_ = client_->now() + 2_s;  // by then a centre that can has logged them in
  watch_waits(Role::reader);
  emit_commands();
  return {};
}

void ReaderConsole::happened(const Event& event) {
  if (event.session != session_->id()) return;
  if (event.kind == EventKind::reader_changed) away_reason_ = event.text;
  if (event.kind == EventKind::message_posted || event.kind == EventKind::messages_read) {
    fetch_order(place_.exam(event.exam), [] {});
  }
  if (!event.exam || is_given(event.kind) || take_message_event(event, Role::reader)) return;
  if (event.kind != EventKind::set_aside_asked) note_order(event);
  is_taken_away(event.kind) ? taken_away(event) : handle_event(event);
}

void ReaderConsole::show_mode(const ReaderState& state) {
  const std::string text = std::exchange(away_reason_, {});
  const bool is_same = state.mode == shown_.mode && state.off_duty == shown_.off_duty;
  if (state.mode == ReaderMode::off || (is_same && text.empty())) return;
  const bool is_imposed = state.off_duty != OffDuty::none || !text.empty();
  if (is_imposed) calling_about_ = {};
  if (std::exchange(announced_mode_, state.mode) == state.mode && !is_imposed) return;
  if (state.mode != ReaderMode::free)
    return emit_away(text, is_imposed ? Alert::ring : Alert::none);
  emit("mode", {{"mode", "libre"}, {"text", text}}, "vous êtes de nouveau libre");
}

void ReaderConsole::emit_away(const std::string& text, Alert alert) {
  const bool is_missed = session_->has_missed_offer();
  const std::string why = is_missed      ? " (OFFRE MANQUÉE)"
                          : text.empty() ? ""
                                         : " (" + noted(text) + ')';
  emit("away", {{"text", text}, {"missed_offer", is_missed}},
       bell_for(alert) + "VOUS ÊTES NOTÉ ABSENT" + why +
           ", rien ne vous est proposé ; libre : vous êtes de retour");
}

void ReaderConsole::lease_is_over() {
  if (!current_exam_ || !current_exam_->accepted || current_exam_->signing) return;
  const std::string exam = place_.exam(current_exam_->exam);
  emit("lease_over", {{"exam", exam}},
       exam +
           " : votre réservation a expiré, un autre lecteur peut le recevoir ; vous pouvez encore "
           "signer");
}

void ReaderConsole::taken_away(const Event& event) {
  if (event.exam == wanted_) wanted_ = {};
  const bool is_news = event.kind != EventKind::report_validated;
  if (is_news && event.exam == shown_.set_aside)
    print_taken(event, ", que vous aviez mis de côté,");
  end_submission(event);
  if (!current_exam_ || current_exam_->exam != event.exam) return;
  if (is_news) print_taken(event, "", what_now(event));
  current_exam_->lost = current_exam_->accepted && leaves_late_report(event.kind);
  if (current_exam_->lost) news_.hold(place_.exam(event.exam), current_exam_->epoch);
}

std::string ReaderConsole::what_now(const Event& event) const {
  const std::string exam = place_.exam(event.exam);
  if (event.kind == EventKind::read_suspended) return " ; reprendre " + exam + " le ramène";
  const bool is_signed = event.kind == EventKind::read_taken_over && event.text == "signed";
  if (is_signed) return " ; le compte rendu d'un autre est signé";
  const bool taken =
      event.kind == EventKind::lease_expired || event.kind == EventKind::read_taken_over;
  return taken && current_exam_->accepted ? " ; tardif " + exam + " TEXTE rend ce que vous en avez"
                                          : "";
}

void ReaderConsole::handle_event(const Event& event) {
  if (event.kind == EventKind::set_aside_asked) return asked_aside(event);
  if (event.kind == EventKind::child_read) {
    return news_.query_readings(place_.exam(event.exam));
  }
  if (event.kind == EventKind::change_acked && event.by == place_.client.person) return;
  if (event.kind == EventKind::read_twice) {
    return news_.query_second_reading(place_.exam(event.exam));
  }
  if (event.kind == EventKind::report_late) {
    return fetch_exam(event.exam, [this](const auto& exam) { print_late_reports(exam); });
  }
  const bool is_new = current_exam_ && current_exam_->exam == event.exam && event.card;
  if (event.kind == EventKind::prior_found || event.kind == EventKind::order_updated) return;
  const bool are_more_images = is_new && event.kind == EventKind::images_added;

  emit_event(event.exam, event.kind, event.text,
             bell_for(alerts_.take(event)) + said(event) + ' ' + place_.exam(event.exam) + ' ' +
                 noted(event) +
                 (are_more_images ? " images en tout, rechargez la visionneuse"
                  : is_new        ? " : " + offer_text(place_, *event.card)
                                  : ""));
  if (event.kind == EventKind::critical_acked && event.by != place_.client.person)
    show_critical(event.exam);
  if (event.kind == EventKind::critical_raised) show_critical(event.exam);
  if (event.kind == EventKind::report_returned) fetch_order(place_.exam(event.exam), [] {});
  if (event.kind == EventKind::task_opened) news_.query_tasks();
  if (event.kind == EventKind::report_outdated) {
    const std::string number = place_.exam(event.exam);
    emit_usage(number + " : " + typed_next(event, Role::reader, number));
  }
  if (event.kind == EventKind::procedure_changed && event.card)
    print_order(place_.exam(event.exam));
}

std::string ReaderConsole::bell_of(EventKind kind) {
  Event event;
  event.kind = kind;
  return bell_for(alerts_.take(event));
}

void ReaderConsole::print_updates(const std::string& op, const Json& row, const std::string& text) {
  if (op != "heard") return emit(op, row, text);
  // Fetch the answer first, so that a signature right after this line is checked against it.
  query_exam_or_empty(row.value("exam", ""), [this, row, text](const auto& exam) {
    if (!exam.exam.empty()) note_texts(exam);
    if (!withholds_notice(row, text)) emit("heard", row, bell_of(EventKind::child_read) + text);
    print_opinions(exam);
  });
}

void ReaderConsole::print_late_reports(const replies::ExamDetail& exam) {
  for (const auto& report : exam.reports) {
    const std::string author = report.author, number = exam.exam;
    const bool waits = report.kind == ReportKind::late && !report.settled && !report.held;
    if (!waits || author == place_.name) continue;
    emit("beside", {{"exam", number}},
         fmt::format("{0}{1} : un compte rendu signé de {2} est gardé à côté (voir {1}) ; adopter "
                     "{1} : c'est le bon, ecarter {1} : le vôtre compte",
                     bell_of(EventKind::report_late), number, author));
  }
}

void ReaderConsole::asked_aside(const Event& event) {
  wanted_ = event.exam;
  emit("asked_aside", offer_json(place_, event),
       bell_for(alerts_.take(event)) + "UN P0 VOUS EST DEMANDÉ : " + place_.exam(event.exam) +
           (event.card ? ", " + offer_text(place_, *event.card) : std::string()) +
           " ; aparte : le vôtre attend, et celui-là vous est proposé s'il n'est pas déjà pris");
}

void ReaderConsole::show_exam(const ReaderState& state) {
  // A program keeps a submitted exam until the next offer, and can sign it again.
  const bool is_free = state.is_submitted &&
                       (is_interactive() || !current_exam_ || current_exam_->exam != state.exam());
  if (!state.card || state.card->epoch == finished_ || is_free) {
    if (current_exam_ && !current_exam_->signing && !current_exam_->lost) current_exam_.reset();
    return;
  }
  const Event given = assignment_in(place_, state);
  const std::string number = place_.exam(given.exam);
  const bool is_new =
      !current_exam_ || current_exam_->exam != given.exam || current_exam_->epoch != given.epoch;
  if (is_new && is_kept(number))
    return current_exam_.reset();  // signed before this console started
  const bool has_missed_change = !is_new && given.card->revision > orders_[number].order.revision;
  if (is_new || *current_exam_->card != *given.card) note_order(given);
  if (is_new) current_exam_ = CurrentExam{given.exam, given.epoch};
  current_exam_->card = given.card;
  if (given.exam == wanted_) wanted_ = {};
  if (!state.is_offered() && !std::exchange(current_exam_->accepted, true)) started();
  if (has_missed_change) print_order(number);
  note_next_exam(state, is_new);
  if (!is_new) return;
  const auto line = [&](auto what) { return offer_line(place_, given, alerts_.take(given), what); };
  state.is_offered() ? emit("offered", offer_json(place_, given), line("examen proposé"))
                     : emit_usage(line(given.exam == shown_.set_aside ? "repris" : "à lire"));
  print_question();
}

void ReaderConsole::print_question() {
  const auto print_one = [this](const auto& row) {
    if (!row.parent.empty()) {
      const std::string_view purpose = name_of(row.purpose.value_or(Purpose::none));
      const std::string question = row.notes.empty() ? "" : row.notes.front().text;
      emit("question",
           {{"exam", row.exam}, {"parent", row.parent}, {"purpose", purpose}, {"text", question}},
           fmt::format("{0} : {1} sur {2}, {3} (voir {2})", row.exam,
                       in_french(Group::purpose, purpose), row.parent, noted(question)));
    }
    tell_questions(row);
    if (is_interactive() && !checklist_text(row).empty()) emit_usage(checklist_text(row));
    print_opinions(row);
    print_late_reports(row);
    show_messages(row, Role::reader);
    show_messages(with_parent_messages(row), Role::reader);
    note_texts(row);
    if (!orders_[row.exam].returned.text.empty() && is_interactive())
      emit_usage(row.exam + " VOUS REVIENT, à signer de nouveau : signer reprend votre texte");
  };
  print_order(place_.exam(current_exam_->exam));
  fetch_exam(current_exam_->exam, print_one);
}

void ReaderConsole::started() {
  print_reading_started(current_exam_->exam);
  const std::string number = place_.exam(current_exam_->exam);
  Watched& watched = orders_[number];
  // A colleague who had the exam meanwhile has acknowledged its change, so `vu` would not be asked.
  const bool has_missed_change = unsigned_ && unsigned_->exam == current_exam_->exam &&
                                 !watched.order.is_changed &&
                                 watched.known_revision != watched.order.revision;
  if (has_missed_change && !lost_unsigned_) lost_unsigned_ = unsigned_;
  note_reading(current_exam_->card);
  watched.known_revision = watched.order.is_changed ? 0 : watched.order.revision;
  if (news_.awaits(number)) news_.query_readings(number);  // no event came while it was set aside
  if (current_exam_->card->purpose != Purpose::supervision) return;
  // The review covers the texts that are stored now, which may be more than at the offer.
  fetch_exam(current_exam_->exam, [this](const auto& exam) { print_under_review(exam); });
}

void ReaderConsole::work(BootTime now) {
  if (!current_exam_ || !shown_.card) show_exam(shown_);  // a refused report brings no new state
  refresh_notices(now);
  print_withheld_notices();
  type_early(now);
  remind_of_aside(now);
  if (now >= call_ends_at_) end_call(calling_about_);
  report_stored_changes(now);
  if (regulation_) regulation_->work_within(now);
}

void ReaderConsole::refresh_notices(BootTime now) {
  if ((current_exam_ && !shown_.is_submitted) || now < refresh_notices_at_) return;
  const bool is_in = session_->state() == client::Session::State::live;
  refresh_notices_at_ = now + (is_in ? 20_s : 5_s);
  if (is_in && !is_cut_off()) return news_.refresh();
  if (!is_in) news_.query_current_exam();
}

void ReaderConsole::remind_of_aside(BootTime now) {
  if (!shown_.set_aside || current_exam_) return void(remind_at_ = now + 3_s);
  if (now < remind_at_) return;
  remind_at_ = now + 30_s;
  const std::string number = place_.exam(shown_.set_aside);
  emit_usage(number + " est toujours mis de côté, et aucun P0 ne vous est proposé : reprendre " +
             number);
}

void ReaderConsole::type_early(BootTime now) {
  const bool is_known = shown_.session || !news_.only_held().empty() || now >= early_until_;
  if (early_.empty() || !is_known) return;
  for (const TypedLine& line : std::exchange(early_, {})) run_command(line);
}

void ReaderConsole::sign(const CurrentExam& signed_now, const std::string& text,
                         const std::string& critical, const std::function<void(bool)>& callback,
                         LogIndex countersigns) {
  if (current_exam_ && current_exam_->epoch == signed_now.epoch) current_exam_->signing = true;
  const auto revision = orders_[place_.exam(signed_now.exam)].revision;
  const ReportId report{client::draw_id()};
  const Sign command{signed_now.exam,
                     signed_now.epoch,
                     report,
                     text,
                     critical,
                     revision,
                     confirmed_answers(signed_now.exam),
                     countersigns,
                     side_check_of(signed_now.exam, text)};
  note_finished(signed_now.exam);
  if (!critical.empty()) begin_call(signed_now.exam);
  send(*session_, command, [this, command, callback](const Answer& answer) {
    const bool is_in = is_recorded(answer);
    if (current_exam_ && current_exam_->epoch == command.epoch) current_exam_->signing = false;
    if (is_submission(answer)) {
      on_submitted(command, answer);
      if (callback) callback(is_interactive());  // a program's `signer` alone repeats the draft
      return;
    }
    if (ends_reading(answer)) {
      finish(command.epoch);
      forget_submission(command.exam);
    }
    is_in ? on_signed(command, answer) : refused(command, answer);
    if (!is_in) end_call(command.exam);
    if (callback) callback(is_in || answer.code == Errc::kept);
  });
}

void ReaderConsole::begin_call(ExamId exam) {
  if (!is_interactive() || announced_mode_ != ReaderMode::free) return;
  if (!current_exam_ || current_exam_->exam != exam) return;  // a late report frees no reader
  if (shown_.set_aside || is_cut_off()) return;               // no offer follows
  calling_about_ = exam;
  call_ends_at_ = client_->now() + 1_min * call_minutes_max;
  announced_mode_ = ReaderMode::away;
  session_->send(SetReader{ReaderMode::away, accept_mode()});
}

void ReaderConsole::end_call(ExamId exam) {
  if (!exam || !calling_about_) return;
  const bool is_original = orders_[place_.exam(calling_about_)].parent == place_.exam(exam);
  if (exam == calling_about_ || is_original) set_mode(ReaderMode::free);
}

void ReaderConsole::finish(const Epoch& epoch) {
  if (!shown_.card || shown_.card->epoch == epoch) finished_ = epoch;
  if (current_exam_ && current_exam_->epoch == epoch) current_exam_.reset();
}

void ReaderConsole::on_signed(const Sign& command, const Answer& answer) {
  const std::string exam = place_.exam(command.exam);
  news_.let_go(exam);
  orders_[exam].known_revision = 0;
  refresh_notices_at_ = client_->now();
  last_signed_ = command;
  print_signed(command, answer);
  if (answer.reason.why == Why::sent_preliminary) print_preliminary(exam);
  prompt_call(command);
}

void ReaderConsole::prompt_call(const Sign& command) {
  const std::string exam = place_.exam(command.exam);
  if (!command.critical.empty() && is_interactive()) show_critical(command.exam);
  if (command.exam != calling_about_) return;
  emit_usage(
      fmt::format("{0} : {1}, puis dire {0} A_QUI TEXTE. Aucune offre d'ici là, {2} minutes "
                  "au plus ; libre : les offres reprennent",
                  exam, phone_prompt(orders_[exam].order.phone), call_minutes_max));
}

void ReaderConsole::end() {
  // To leave gives the exam back; a report of it that a centre keeps makes it theirs still.
  if (!has_kept()) Worker::end();
  emit("detached", {}, "session fermée");
}

void add_read(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "read",
      "Open a radiologist's console: accept offered exams and sign reports\nAt a terminal a report "
      "is typed, pasted or edited, then read back and confirmed. From a pipe, or with --json, "
      "`signer TEXT` signs immediately, and `signer` alone signs the following lines up to a line "
      "with only `.`. Type `aide` for the commands.");
  auto flags = std::make_shared<ConsoleFlags>();
  flags->seconds = 5;
  add_console_flags(*subcommand, *flags);
  subcommand->add_option("--read-seconds", flags->seconds, "With --auto: seconds per reading")
      ->check(CLI::Range(0.0, 36000.0))
      ->capture_default_str();
  subcommand->add_flag("--accept-at-once", flags->accept_at_once,
                       "Accept every offer automatically");
  subcommand->add_option("--report", flags->report,
                         "UTF-8 file whose current content is signed by `signer` without a text");
  subcommand->callback(
      [&, flags] { code = run_all(globals, *flags, Role::reader, make_worker<ReaderConsole>); });
}

}  // namespace vigie::cli
