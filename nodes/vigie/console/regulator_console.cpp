#include "nodes/vigie/console/regulator_console.hpp"

#include <CLI/CLI.hpp>
#include <utility>

#include "messages/types/node/relevance.hpp"
#include "messages/workflow/order_view.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/rings.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/study_text.hpp"

namespace vigie::cli {

Result<void> RegulatorConsole::begin() {
  if (const auto found = need_directory("the protocols"); !found) return found;
  auto mine = handler();
  mine.event = [this](client::Session&, const Event& event) {
    happened(with_phone(place_, event));
  };
  mine.view = [this](client::Session&, const std::vector<Event>& view) {
    waiting_.clear();
    at_work_.clear();
    announced_.clear();
    reviews_.clear();
    has_view_ = true;
    list_messages(role_, false);
    list_refused(false);
    for (const Event& event : view) {
      happened(with_phone(place_, event));
      news_.emplace(event.exam, event);  // whatever became of it last, it is new here
    }
  };
  client::SessionWish wished = wish(role_, Desk::regulator);
  wished.is_local_only = is_hosted();
  has_view_ = false;
  claimed_.reset();
  awaited_card_ = {};
  session_ = &client_->open(wished, std::move(mine));
  watch_waits(role_);
  early_until_ = client_->now() + 10_s;
  if (!is_hosted()) emit_commands();
  return {};
}

void RegulatorConsole::happened(const Event& event) {
  const bool is_given = day_service_.took(event);
  if (event.kind == EventKind::order_refused || event.kind == EventKind::refusals_changed) {
    return list_refused(false);
  }
  if (event.kind == EventKind::images_unrequested) {
    const Alert alert = alerts_.take(event);
    return emit("rings", {{"event", name_of(event.kind)}, {"exam", ""}, {"alert", name_of(alert)}},
                bell_for(alert) + said(event) + ' ' + event.text + " ; etudes : les voir");
  }
  if (!event.exam || is_announced(event)) return;
  const bool is_review = event.text == name_of(TaskKind::review_change);
  if (is_review || is_ended_unread(event.state)) reviews_.erase(event.exam);
  if (is_review && event.card) reviews_[event.exam] = event.card->revision;
  if (!take_message_event(event, role_)) print_pair_notice(event, is_given);
  if (event.exam == awaited_card_ && event.card && event.state == ExamState::in_regulation) {
    awaited_card_ = {};
    print_request(*event.card, {});
    take_claimed(*event.card, false);
  }
  if (claimed_ && claimed_->exam == event.exam) {
    event.state == ExamState::in_regulation ? refresh_claimed(event) : claimed_.reset();
  }
  if (event.state != ExamState::requested) return left_waiting(event);
  at_work_.erase(event.exam);
  if (!event.card) return;
  waiting_[event.exam] = event.card;
  if (!is_interactive()) return print_request(*event.card, {});  // programs take each as it comes
  if (!request_heading(event).empty()) news_.emplace(event.exam, event);
}

void RegulatorConsole::print_request(const ExamCard& card, const std::string& heading) {
  emit("request", request_json(place_, card),
       bell_for(presentation::request_alert(card)) + (heading.empty() ? "demande :" : heading) +
           ' ' + text_of(card));
}

void RegulatorConsole::print_updates() {
  for (const auto& [exam, event] : std::exchange(news_, {})) {
    const auto at = waiting_.find(exam);
    if (at == waiting_.end() || !is_interactive()) continue;
    print_request(*at->second, request_heading(event));
  }
}

void RegulatorConsole::print_pair_notice(const Event& event, bool is_given) {
  const Alert alert = with_waits(event, alerts_.take(event));
  if (print_if_removed(event, is_given) || alert == Alert::none) return;
  // A change to a waiting request prints the request itself again, in happened().
  const bool is_change =
      (event.kind == EventKind::request_amended && event.text != critical_analyte_text) ||
      (event.kind == EventKind::urgency_set && !presentation::asks_vital(event));
  if (!is_change || event.state != ExamState::requested) print_alert(event, alert);
}

void RegulatorConsole::print_alert(const Event& event, Alert alert) {
  const Ring pair_alert = pair_ring_of(event, alert, place_, role_);
  emit("rings", pair_alert.row, pair_alert.text);
  emit_number_to_call(event, role_);
  if (event.kind == EventKind::request_amended && event.card &&
      event.state != ExamState::requested) {
    ExamCard card = *event.card;
    if (card.unacked == Concerns::of(Concern::other)) {  // late text, which is no stop
      card.flags = ExamFlag{static_cast<std::uint32_t>(card.flags) &
                            ~static_cast<std::uint32_t>(ExamFlag::unacked_change)};
    }
    emit("amended", request_json(place_, *event.card), "  " + text_of(card));
  }
  if (presentation::asks_vital(event)) {
    fetch_exam(event.exam, [this](const auto& exam) {
      const std::string reason = newest_note(exam, EventKind::urgency_set);
      emit_event(exam.id, EventKind::urgency_set, reason,
                 exam.exam + ", motif de l'hôpital : " + reason);
    });
  }
  const bool is_about_study =
      event.kind == EventKind::task_opened && (event.text == name_of(TaskKind::study_identity) ||
                                               event.text == name_of(TaskKind::study_offered));
  if (is_about_study) {
    fetch_exam(event.exam, [this](const auto& exam) {
      const std::string ordered = identity_text(exam.sealed, Language::french);
      for (const auto& study : exam.candidate_studies) {
        emit("study", replies::to_json(study),
             "  " + study_line(study, Language::french) + " ; dans la demande : " + ordered + " (" +
                 study_commands(study) + ')');
      }
    });
  }
  if (event.kind != EventKind::task_closed && event.text == name_of(TaskKind::review_change))
    print_new_texts(event.exam);
  const bool is_about_question =
      event.kind == EventKind::info_overdue || event.kind == EventKind::info_provided;
  if (!is_about_question && event.text != name_of(TaskKind::unapproved_scan)) return;
  fetch_exam(event.exam, [this](const auto& exam) { tell_questions(exam); });
}

void RegulatorConsole::print_new_texts(ExamId id) {
  fetch_exam(id, [this](const auto& exam) {
    if (std::ranges::any_of(exam.tasks, &replies::TaskRow::only_new_text))
      reviews_[exam.id] = exam.revision;
    for (const std::string& text : exam.new_texts)
      emit_event(exam.id, EventKind::text_received, text, exam.exam + " + " + on_one_line(text));
  });
}

void RegulatorConsole::refresh_claimed(const Event& event) {
  if (!event.card) return;
  is_claimed_changed_ |= event.kind == EventKind::request_amended ||
                         event.kind == EventKind::order_linked ||
                         event.card->revision != claimed_->revision;
  const Urgency before = std::exchange(*claimed_, *event.card).urgency;
  if (before == claimed_->urgency) return;
  const std::string urgency(name_of(claimed_->urgency)), number = place_.exam(event.exam);
  emit_event(event.exam, event.kind, urgency,
             '\a' + number + ", que vous avez prise, est " + urgency + " et non plus " +
                 std::string(name_of(before)));
}

bool RegulatorConsole::print_if_removed(const Event& event, bool is_given) {
  const bool is_mine = claimed_ && claimed_->exam == event.exam;
  const bool is_released =
      is_mine && event.kind == EventKind::regulation_released && !event.text.empty();
  const bool is_own = is_interactive() && event.by == place_.client.person;
  const bool is_gone =
      ends_regulation(event) && !is_own && (is_mine || card_of(event.exam) != nullptr);
  if (!is_released && !is_gone) return false;
  const std::string number = place_.exam(event.exam);
  emit_event(event.exam, event.kind, event.text,
             number + (is_mine ? " N'EST PLUS À RÉGULER PAR VOUS : " : " n'est plus à réguler : ") +
                 ending_text(event, is_given));
  return true;
}

bool RegulatorConsole::is_announced(const Event& event) {
  const bool was_announced =
      event.state == ExamState::held && event.card && has(event.card->flags, ExamFlag::announced);
  if (event.state != ExamState::held || (event.card && !was_announced))
    announced_.erase(event.exam);
  if (was_announced) announced_[event.exam] = event.card;
  return was_announced;
}

std::string RegulatorConsole::text_of(const ExamCard& card) const {
  const Establishment* from = place_.directory->establishment(card.establishment);
  return on_one_line(request_text(place_.exam(card.exam), card, from ? from->name : "") +
                     side_text(name_of(card.side)) +
                     clinical_text(presentation::order_view(card), card.answers));
}

void RegulatorConsole::left_waiting(const Event& event) {
  const auto waiting = waiting_.extract(event.exam);
  const bool at_work =
      event.state == ExamState::in_regulation || event.state == ExamState::needs_info;
  if (!at_work) return void(at_work_.erase(event.exam));
  if (waiting && !event.card) at_work_[event.exam] = waiting.mapped();
  if (event.card) at_work_[event.exam] = event.card;
  const bool by_other = event.by && event.by != place_.client.person;
  if (!by_other || event.kind != EventKind::regulation_claimed) return;
  emit("taken", {{"exam", place_.exam(event.exam)}, {"by", place_.person(event.by)}},
       place_.exam(event.exam) + " prise par " + place_.person(event.by));
}

void RegulatorConsole::work(BootTime now) {
  print_updates();
  if (!has_view_ && now < early_until_) return;
  for (const TypedLine& line : std::exchange(early_, {})) run_command(line);
}

std::shared_ptr<const ExamCard> RegulatorConsole::card_of(ExamId exam) const {
  if (const auto at = waiting_.find(exam); at != waiting_.end()) return at->second;
  const auto at = at_work_.find(exam);
  return at == at_work_.end() ? nullptr : at->second;
}

std::string RegulatorConsole::told_of(ExamId exam) const {
  const auto card = card_of(exam);
  return card ? text_of(*card) : std::string();
}

std::string RegulatorConsole::left_behind() const {
  return claimed_ ? place_.exam(claimed_->exam) +
                        " est prise, non traitée : à votre binôme, ou de retour dans la file"
                  : std::string();
}

void add_regulate(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "regulate",
      "Open a regulator's or assistant's console: review requests and assign protocols\nA "
      "regulator and an assistant with the same --post at one centre form a pair: either can "
      "continue a request that the other has claimed. Only the regulator can accept or refuse. "
      "Type `aide` for the commands.");
  auto flags = std::make_shared<ConsoleFlags>();
  add_console_flags(*subcommand, *flags);
  subcommand->add_option("--think-seconds", flags->seconds, "With --auto: seconds per request")
      ->check(CLI::Range(0.0, 3600.0))
      ->capture_default_str();
  subcommand->callback([&, flags] {
    code = run_all(globals, *flags, Role::regulator, make_worker<RegulatorConsole>);
  });
}

}  // namespace vigie::cli
