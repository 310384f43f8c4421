// Simulated readers, regulators and technologists (--auto), for demonstrations, tests and load.
// They print the same lines as the interactive consoles.
#include <map>
#include <memory>
#include <optional>
#include <utility>

#include "messages/types/assignment_events.hpp"
#include "messages/workflow/protocols.hpp"
#include "nodes/vigie/console/worker.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// A client has so many requests under way at most; half of them leaves room for what comes.
constexpr std::size_t unanswered_max = 16;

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
  BootTime when_done() const {
    return client_->now() + Millis{static_cast<std::int64_t>(flags_.seconds * 1000)};
  }
};

class Reading final : public Robot {
 public:
  using Robot::Robot;

 private:
  struct Hand {
    ExamId exam;
    Epoch epoch;
    ReportId report;
    BootTime sign_at{};  ///< 0: it is only offered
    bool is_signing = false;
    std::uint32_t revision = 0;
  };

  Result<void> begin() override {
    auto mine = handler();
    mine.attached = [this, told = mine.attached](client::Session& session, const Answer& answer) {
      told(session, answer);
      session.send(SetReader{mode_, accept_mode()});
    };
    mine.event = [this](client::Session&, const Event& event) { happened(event); };
    mine.view = [this](client::Session&, const std::vector<Event>& view) {
      if (view.empty() && hand_ && !hand_->is_signing) hand_.reset();
      for (const Event& event : view) happened(event);
    };
    return open_reader(std::move(mine));
  }

  void happened(const Event& event) {
    if (event.session != session_->id()) return;
    if (event.kind == EventKind::reader_changed && !event.text.empty()) {
      return emit("away", {{"text", event.text}}, "noté absent (" + event.text + ')');
    }
    if (!event.exam) return;
    const auto written = written_.find(event.exam);
    const bool is_old = written != written_.end() && written->second == event.epoch;
    if (is_old && is_given(event.kind)) return;  // of a centre that is behind
    const bool is_in_hand = hand_ && hand_->exam == event.exam;
    if (is_given(event.kind)) return given(event);
    if (is_in_hand && event.card) hand_->revision = event.card->revision;
    if (event.kind == EventKind::report_validated) {
      if (is_in_hand && !hand_->is_signing) hand_.reset();
    } else if (is_taken_away(event.kind)) {
      if (is_in_hand) taken_away(event);
    } else {
      emit_event(event.exam, event.kind, event.text,
                 said(event) + ' ' + place_.exam(event.exam) + ' ' + noted(event));
    }
  }

  void given(const Event& event) {
    const bool is_new = !hand_ || hand_->exam != event.exam || hand_->epoch != event.epoch;
    if (is_new) hand_ = Hand{event.exam, event.epoch, ReportId{client::draw_id()}};
    if (event.card) hand_->revision = event.card->revision;
    if (event.kind == EventKind::read_accepted) return started();
    const Event offer = with_phone(place_, event);
    if (is_new)
      emit("offered", offer_json(place_, offer),
           offer_line(place_, offer, presentation::Alert::none, "examen proposé"));
    if (hand_->sign_at) return;
    const AcceptOffer accept{event.exam, event.epoch};
    session_->send(accept, [this, accept](const Answer& answer) {
      const bool is_his = hand_ && hand_->epoch == accept.epoch;
      if (answer.code != Errc::ok) refused(accept, answer);
      if (is_his) answer.code == Errc::ok ? started() : hand_.reset();
    });
  }

  void started() {
    if (hand_->sign_at) return;
    hand_->sign_at = when_done();
    tell_reading(hand_->exam);
  }

  void taken_away(const Event& event) {
    tell_taken(event);
    if (!hand_->sign_at || !leaves_late_report(event.kind)) hand_.reset();
  }

  void work(BootTime now) override {
    if (!hand_ || !hand_->sign_at || hand_->is_signing || now < hand_->sign_at) return;
    hand_->is_signing = true;
    if (is_last_one()) {  // nothing new in his hand
      mode_ = ReaderMode::away;
      session_->send(SetReader{mode_, accept_mode()});
    }
    const Sign sign{hand_->exam,
                    hand_->epoch,
                    hand_->report,
                    "Indication : " + place_.exam(hand_->exam) +
                        ".\nRésultat : examen lu à distance pour la démonstration.\nConclusion : "
                        "pas d'anomalie aiguë décelée. Relu par " +
                        place_.name + ".",
                    {},
                    hand_->revision};
    session_->send(sign, [this, sign](const Answer& answer) { is_signed(sign, answer); });
  }

  void is_signed(const Sign& sign, const Answer& answer) {
    const bool is_in = is_recorded(answer);
    const bool is_his = hand_ && hand_->epoch == sign.epoch;
    const bool is_over = ends_reading(answer);
    if (is_in || answer.code == Errc::kept) written_[sign.exam] = sign.epoch;
    if (is_his && is_over) hand_.reset();
    if (is_his && !is_over) {  // it is still his: the room may have this text beside the exam
      hand_->is_signing = false;
      hand_->report = ReportId{client::draw_id()};
      hand_->sign_at = client_->now() + (answer.reason.why == Why::request_changed ? 1_s : 60_s);
    }
    if (!is_in) return refused(sign, answer);
    tell_signed(sign, answer);
  }

  void end() override {
    Worker::end();
    emit("detached", {}, "session fermée");
  }

  std::optional<Hand> hand_;
  ReaderMode mode_ = ReaderMode::free;
  std::map<ExamId, Epoch> written_;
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
    };
    if (const auto has = need_directory(); !has) return has;
    const bool assists = place_.client.role == Role::assistant;
    const Role role = assists ? Role::assistant : Role::regulator;
    session_ = &client_->open(wish(role, Desk::regulator), std::move(mine));
    return {};
  }

  void happened(const Event& event) {
    if (event.exam && event.state != ExamState::requested) waiting_.erase(event.exam);
    if (!event.exam || !event.card || event.state != ExamState::requested) return;
    // Others of this program have their share; but nobody's is left lying.
    const bool is_own = event.exam.value % of_ == share_;
    waiting_[event.exam] = {event.card, when_done() + (is_own ? 0_s : 3_s)};
  }

  void work(BootTime now) override {
    std::vector<std::shared_ptr<const ExamCard>> due;
    for (const auto& [exam, waiting] : waiting_) {
      const bool has_room = due.size() + session_->unanswered() < unanswered_max;
      if (now >= waiting.due && has_room) due.push_back(waiting.card);
    }
    for (const auto& card : due) {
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
    accept.urgency = protocol->vital ? Urgency::p0 : card.urgency;
    if (card.modality == Modality::unknown) accept.modality = protocol->modality;
    if (card.region == Region::unknown) accept.region = protocol->region;
    session_->send(accept, [this, accept](const Answer& answer) {
      answer.code == Errc::ok ? tell_accepted(accept, answer) : refused(accept, answer);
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
      if (gap) return each_to_acquire([this](auto exam, auto from) { schedule(exam, from); });
      for (const Event& event : events) happened(event);
    });
    return {};
  }

  void happened(const Event& event) {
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
      tell_complete(exam, answer);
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
