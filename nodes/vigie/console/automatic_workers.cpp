// Simulated readers, regulators and technologists (--auto), for demonstrations, tests and load.
// They print the same lines as the interactive consoles.
#include <algorithm>
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "messages/types/protocol/assignment_events.hpp"
#include "messages/types/protocol/request_rank.hpp"
#include "messages/workflow/protocols.hpp"
#include "messages/workflow/side_check.hpp"
#include "nodes/vigie/console/worker.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/wait_text.hpp"

namespace vigie::cli {
namespace {

/// A client has so many requests under way at most; half of them leaves room for what comes.
constexpr std::size_t unanswered_max = 16;

bool asks_for_call(const Event& event) {
  return event.kind == EventKind::task_opened && event.text == name_of(TaskKind::call_technologist);
}

class Robot : public Worker {
 public:
  using Worker::Worker;

  int run() final {
    if (const auto up = connect(); !up) return complain(up.error());
    if (is_over()) return Exit::ok;  // the others were done first
    if (const auto begun = begin(); !begun) return complain(begun.error());
    while (!is_over() && !lost_) {
      if (const auto polled = client_->poll(20_ms); !polled) return complain(polled.error());
      work(client_->now());
    }
    if (lost_) return lost_code_;
    end();
    return Exit::ok;
  }

 protected:
  /// Each exam that has a task to phone its protocol or its instructions.
  void each_to_phone(const std::function<void(const replies::ExamRow&)>& then) const {
    query_quietly<replies::ExamList>("tasks", [then](const auto& list) {
      for (const replies::ExamRow& row : list.exams) {
        if (row.has(TaskKind::call_technologist)) then(row);
      }
    });
  }

  BootTime when_done() const {
    return client_->now() + Millis{static_cast<std::int64_t>(flags_.seconds * 1000)};
  }
};

class Reading final : public Robot {
 public:
  using Robot::Robot;

 private:
  Result<void> begin() override {
    auto mine = handler();
    mine.attached = [this, previous_handler = mine.attached](client::Session& session,
                                                             const Answer& answer) {
      previous_handler(session, answer);
      session.send(SetReader{mode_, accept_mode()});
    };
    mine.event = [this](client::Session&, const Event& event) { happened(event); };
    mine.reader = [this](client::Session&, const ReaderState& state) { take(state); };
    return open_reader(std::move(mine));
  }

  void happened(const Event& event) {
    if (event.session != session_->id()) return;
    if (event.kind == EventKind::reader_changed && !event.text.empty()) {
      return emit("away", {{"text", event.text}}, "noté absent (" + event.text + ')');
    }
    follow_colleagues(event);
    if (!event.exam || is_given(event.kind) || event.kind == EventKind::report_validated) return;
    if (!is_taken_away(event.kind)) {
      emit_event(event.exam, event.kind, event.text,
                 said(event) + ' ' + place_.exam(event.exam) + ' ' + noted(event));
    } else if (card_ && card_->exam == event.exam) {
      print_taken(event);
      signs_late_ = leaves_late_report(event.kind);
    }
  }

  void follow_colleagues(const Event& event) {
    for (const TaskKind task : {TaskKind::unread_answer, TaskKind::unconfirmed_side}) {
      if (event.kind == EventKind::task_opened && event.text == name_of(task))
        session_->send(CloseTask{event.exam, task, "lecture simulée", 0, false, event.index});
    }
    // The simulated text fits any order.
    if (event.kind == EventKind::report_outdated) {
      fetch_exam(event.exam, [this](const auto& exam) {
        session_->send(ConfirmReport{exam.id, exam.revision});
      });
    }
    // Otherwise a returned exam comes as an offer.
    if (event.kind == EventKind::report_returned && is_in_hand(event.state) && card_ &&
        card_->exam == event.exam)
      sign_at_ = when_done();
    if (!is_taken_away(event.kind)) return;
    const auto submitted = submitted_.extract(event.exam);
    if (!submitted || event.kind != EventKind::report_validated) return;
    Answer answer;
    answer.index = event.index;
    print_signed(submitted.mapped(), answer);
  }

  void take(const ReaderState& state) {
    if (!state.card || state.is_submitted || state.card->epoch == finished_) return;
    const auto before = std::exchange(card_, state.card);
    const bool is_same = before && before->exam == card_->exam && before->epoch == card_->epoch;
    if (is_same && (before->state == ExamState::offered) == state.is_offered()) return;
    signs_late_ = false;
    sign_at_ = state.is_offered() ? BootTime{} : when_done();
    if (!state.is_offered()) return print_reading_started(card_->exam);
    const Event offer = assignment_in(place_, state);
    emit("offered", offer_json(place_, offer),
         offer_line(place_, offer, presentation::Alert::none, "examen proposé"));
    const AcceptOffer accept{offer.exam, offer.epoch};
    session_->send(accept, [this, accept](const Answer& answer) {
      if (answer.code != Errc::ok) refused(accept, answer);
    });
  }

  void work(BootTime now) override {
    if (!sign_at_ || now < sign_at_) return;
    const ReaderState state = session_->reader_state().value_or(ReaderState{});
    if (!signs_late_ && (!state.card || state.is_submitted)) return;
    if (card_->purpose != Purpose::supervision) return sign(std::nullopt, state.as_of);
    sign_at_ = now + 5_s;  // in case the query is not answered
    fetch_exam(card_->exam, [this, epoch = card_->epoch, seen = state.as_of](const auto& review) {
      if (sign_at_ && card_->epoch == epoch) sign(review.countersign, seen);
    });
  }

  /// @param draft On a review: the text to approve.
  void sign(const std::optional<replies::CountersignDraft>& draft, LogIndex seen) {
    submitted_.erase(card_->exam);
    sign_at_ = {};
    if (is_last_one()) {  // nothing new in his hand
      mode_ = ReaderMode::away;
      session_->send(SetReader{mode_, accept_mode()});
    }
    Sign command{card_->exam,
                 card_->epoch,
                 ReportId{client::draw_id()},
                 "Indication : " + place_.exam(card_->exam) +
                     ".\nRésultat : examen lu à distance pour la démonstration.\nConclusion : "
                     "pas d'anomalie aiguë décelée. Relu par " +
                     place_.name + ".",
                 {},
                 card_->revision,
                 seen};
    if (draft) {
      command.text = draft->text;
      command.critical = draft->critical;
      command.countersigns = draft->index;
    }
    command.side_check.confirmed = presentation::confirmation_token(card_->side, command.text);
    session_->send(command, [this, command](const Answer& answer) { is_signed(command, answer); });
  }

  void is_signed(const Sign& sign, const Answer& answer) {
    if (answer.reason.why == Why::kept_preliminary) {
      submitted_[sign.exam] = sign;
      if (flags_.accept_at_once) session_->send(SetReader{mode_, accept_mode()});
    }
    if (ends_reading(answer)) {
      finished_ = sign.epoch;
    } else if (card_->epoch == sign.epoch) {
      const Why why = answer.reason.why;
      const bool has_changed = why == Why::request_changed || why == Why::reviewed_text_changed ||
                               why == Why::cannot_countersign;
      sign_at_ = client_->now() + (has_changed ? 1_s : 60_s);
    }
    is_recorded(answer) ? print_signed(sign, answer) : refused(sign, answer);
  }

  void end() override {
    Worker::end();
    emit("detached", {}, "session fermée");
  }

  std::shared_ptr<const ExamCard> card_;  ///< of the latest assignment, which may have ended
  std::optional<Epoch> finished_;         ///< signed; the answer can precede the state
  BootTime sign_at_;                      ///< 0: nothing to sign
  std::map<ExamId, Sign> submitted_;      ///< these wait for a colleague
  bool signs_late_ = false;
  ReaderMode mode_ = ReaderMode::free;
};

class Regulating final : public Robot {
 public:
  /// @param share, of Which part of the requests is this one's.
  Regulating(const Globals& globals, const ConsoleFlags& flags, Place place, std::size_t share,
             std::size_t of)
      : Robot(globals, flags, std::move(place)), share_(share), of_(of) {}

 private:
  struct Waiting {
    std::shared_ptr<const ExamCard> card;
    BootTime due;
  };

  Result<void> begin() override {
    auto mine = handler();
    mine.event = [this](client::Session&, const Event& event) { happened(event); };
    mine.view = [this](client::Session&, const std::vector<Event>& view) {
      waiting_.clear();
      for (const Event& event : view) happened(event);
      each_to_phone([this](const auto& row) { phone(row); });
    };
    if (const auto has = need_directory(); !has) return has;
    const bool assists = place_.client.role == Role::assistant;
    const Role role = assists ? Role::assistant : Role::regulator;
    session_ = &client_->open(wish(role, Desk::regulator), std::move(mine));
    return {};
  }

  void phone(const replies::ExamRow& exam) {
    const auto pending = pending_instructions(exam);
    if (!pending.empty())
      session_->send(RecordCall{exam.id, "appel simulé", pending.back().number});
  }

  void happened(const Event& event) {
    if (asks_for_call(event)) fetch_exam(event.exam, [this](const auto& exam) { phone(exam); });
    if (event.exam && event.state != ExamState::requested) waiting_.erase(event.exam);
    if (!event.exam || !event.card || event.state != ExamState::requested) return;
    // Others of this program have their share; but nobody's is left lying.
    const bool is_own = event.exam.value % of_ == share_;
    waiting_[event.exam] = {event.card, when_done() + (is_own ? 0_s : 3_s)};
  }

  void work(BootTime now) override {
    std::vector<std::shared_ptr<const ExamCard>> due;
    for (const auto& [exam, waiting] : waiting_) {
      if (now >= waiting.due) due.push_back(waiting.card);
    }
    std::ranges::sort(due,
                      [](const auto& a, const auto& b) { return is_regulated_before(*a, *b); });
    for (const auto& card : due) {
      if (session_->unanswered() >= unanswered_max) break;
      waiting_.erase(card->exam);
      session_->send(Claim{card->exam}, [this, card](const Answer& answer) {
        if (answer.code == Errc::ok) judge(*card);
        // Else another has it, and will deal with it or give it back.
      });
    }
  }

  void judge(const ExamCard& card) {
    const Protocol* protocol = presentation::best_protocol(*place_.directory, card);
    if (!protocol) {
      session_->send(Refuse{card.exam, "aucun protocole pour cette modalité", true});
      return emit("refused_by_rule", request_json(place_, card),
                  place_.exam(card.exam) + " : aucun protocole");
    }
    Accept accept;
    accept.exam = card.exam;
    accept.relevance = "pertinent";
    accept.protocol = protocol->code;
    accept.urgency = protocol->vital ? Urgency::p0 : presentation::proposed_urgency(card);
    if (card.modality == Modality::unknown) accept.modality = protocol->modality;
    if (card.region == Region::unknown) accept.region = protocol->region;
    session_->send(accept, [this, accept](const Answer& answer) {
      answer.code == Errc::ok ? print_accepted(accept, answer) : refused(accept, answer);
    });
  }

  std::size_t share_, of_;
  std::map<ExamId, Waiting> waiting_;
};

class Acquiring final : public Robot {
 public:
  using Robot::Robot;

 private:
  struct Waiting {
    client::Session* session = nullptr;
    BootTime due;
    bool has_begun = false;
  };

  Result<void> begin() override {
    if (const auto has = need_directory(); !has) return has;
    open_technologists();
    client_->subscribe(Desk::all, {}, [this](bool gap, LogIndex, const std::vector<Event>& events) {
      if (gap) each_to_phone([this](const auto& row) { confirm_instructions(row.id); });
      if (gap) return each_to_acquire([this](auto exam, auto from) { schedule(exam, from); });
      for (const Event& event : events) happened(event);
    });
    return {};
  }

  void confirm_instructions(ExamId id) {
    fetch_exam(id, [this](const auto& exam) {
      const auto pending = pending_instructions(exam, Role::technologist);
      const Establishment* from = hospital_named(place_, exam.establishment);
      client::Session* session = from ? session_for(from->id) : nullptr;
      if (session && !pending.empty())
        session->send(AckInstructions{{exam.id, {}}, pending.back().number});
    });
  }

  void happened(const Event& event) {
    using enum EventKind;
    constexpr EventKind instructing[] = {protocol_revised, exam_resumed, images_wanted,
                                         message_posted, exam_cancelled};
    if (asks_for_call(event) || std::ranges::contains(instructing, event.kind))
      confirm_instructions(event.exam);
    if (brings_to_acquisition(event)) {
      schedule(event.exam, event.card->establishment);
    } else if (event.exam && event.state > ExamState::acquiring) {
      waiting_.erase(event.exam);
    }
  }

  void schedule(ExamId exam, EstablishmentId establishment) {
    client::Session* session = session_for(establishment);
    if (session) waiting_.try_emplace(exam, Waiting{session, when_done()});
  }

  void work(BootTime now) override {
    std::vector<ExamId> all;  // an answer may come at once, and take one out
    for (const auto& [exam, waiting] : waiting_) all.push_back(exam);
    for (const ExamId exam : all) {
      const auto at = waiting_.find(exam);
      if (at == waiting_.end()) continue;
      Waiting& waiting = at->second;
      if (waiting.session->unanswered() >= unanswered_max) continue;
      if (!std::exchange(waiting.has_begun, true)) {
        waiting.session->send(AcquisitionStarted{{exam, {}}});
      }
      if (now < waiting.due) continue;
      waiting.due = now + 3600_s;  // until the event takes it out
      complete(*waiting.session, exam);
    }
  }

  /// work() then completes the exam again.
  void acknowledge_change(client::Session& session, ExamId exam) {
    if (waiting_.contains(exam)) waiting_[exam].due = client_->now() + 1_s;
    fetch_exam(exam, [&session, exam](const auto& row) {
      session.send(AckChange{{exam, {}}, row.modality, row.side, row.procedure, row.revision});
    });
  }

  /// Accession numbers and studies are what the hospital's order and its PACS say of them.
  void complete(client::Session& session, ExamId exam) {
    AcquisitionComplete command;
    command.exam.id = exam;
    command.images = 300;
    session.send(command, [this, &session, command, exam](const Answer& answer) {
      if (answer.reason.why == Why::change_unacked) return acknowledge_change(session, exam);
      waiting_.erase(exam);
      if (answer.code != Errc::ok) return refused(command, answer);
      print_complete(exam, answer);
    });
  }

  std::map<ExamId, Waiting> waiting_;
};

}  // namespace

std::unique_ptr<Worker> automatic_worker(const Globals& globals, const ConsoleFlags& flags,
                                         Place place, Role role, std::size_t index,
                                         std::size_t count) {
  if (role == Role::reader) return make_worker<Reading>(globals, flags, std::move(place));
  if (role != Role::regulator) return make_worker<Acquiring>(globals, flags, std::move(place));
  return std::make_unique<Regulating>(globals, flags, std::move(place), index, count);
}

}  // namespace vigie::cli
