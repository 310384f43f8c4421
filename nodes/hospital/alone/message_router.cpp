#include "nodes/hospital/alone/message_router.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/event.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_plan.hpp"
#include "nodes/hospital/refusals.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::hospital {
namespace {

bool overwrites(const OrderMatches& orders, std::size_t i, const Exam& exam) {
  const hl7::Order& order = orders.order(i);
  return (order.states_order || order.action == hl7::Action::amend_identity) &&
         assess_merge(order, exam, orders.around()).impact > Impact::quiet;
}

/// A person or another centre has changed the order after log entry `seen`.
bool was_changed(const Exam& exam, LogIndex seen, SiteId self) {
  return std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    const auto kind = static_cast<EventKind>(item.event);
    return item.index > seen && (item.by || item.site != self) &&
           (kind == EventKind::request_amended || kind == EventKind::procedure_changed ||
            kind == EventKind::warning_received);
  });
}

/// The local copy has the cancellation, and its import brings the outcome. A replay would tell the
/// hospital that it came too late.
bool is_left_to_import(const hl7::Order& order, const BothRooms& rooms, std::size_t i) {
  const auto has_it = [&](const Exam* exam) {
    const Exam* shared = rooms.in_shared_copy(*exam);
    const bool is_ordered_again = shared && exam->generation > shared->generation;
    return rooms.is_local(*exam) && (exam->cancel_asked_at || is_ordered_again);
  };
  const auto exams = rooms.exams_of(i);
  return order.action == hl7::Action::cancel && !exams.empty() &&
         std::ranges::all_of(exams, has_it);
}

/// The shared room is in service, and does not take this message.
bool is_caused_by_message(Errc code) { return code == Errc::limit_reached || code == Errc::stale; }

std::string kind_in_french(const Received& message) {
  switch (message.orders.front().action) {
    case hl7::Action::cancel:
      return "annulation";
    case hl7::Action::submit:
      return "demande";
    case hl7::Action::amend:
      return "modification";
    case hl7::Action::amend_identity:
    case hl7::Action::update_context:
      return "mise à jour du patient";
    default:
      return "changement de statut";
  }
}

/// Those of `rooms`' orders that refer to the local exam with that key.
std::vector<hl7::Order> orders_about(const OrderKey& key, const BothRooms& rooms) {
  std::vector<hl7::Order> orders;
  for (std::size_t i = 0; i < rooms.matches().size(); ++i) {
    const auto is_it = [&](const Exam* exam) {
      return exam->request.key == key && rooms.is_local(*exam);
    };
    if (std::ranges::any_of(rooms.exams_of(i), is_it)) orders.push_back(rooms.received(i));
  }
  return orders;
}

/// What a stored message still has to do in the shared room.
struct Remainder {
  Received message;
  std::vector<ExamId> exams;
  bool is_conflict = false;
};

Remainder remainder_of(const Received& message, const BothRooms& rooms, LogIndex seen,
                       SiteId self) {
  Remainder rest{message, {}};
  rest.message.orders.clear();
  for (std::size_t i = 0; i < message.orders.size(); ++i) {
    if (is_left_to_import(message.orders[i], rooms, i)) continue;
    rest.message.orders.push_back(message.orders[i]);
    for (const Exam* exam : rooms.exams_of(i)) {
      const Exam* shared = rooms.in_shared_copy(*exam);
      if (shared == nullptr || has_left(*shared)) continue;
      rest.exams.push_back(shared->id);
      rest.is_conflict = rest.is_conflict || (overwrites(rooms.matches(), i, *shared) &&
                                              was_changed(*shared, seen, self));
    }
  }
  return rest;
}

/// nullopt: it threw.
std::optional<Result<Received>> parsed(const MessageReplay::Parse& parse,
                                       const StoredMessage& stored) {
  std::optional<Result<Received>> message;
  (void)telemetry::completes("hl7_reading", [&] { message = parse(stored); });
  return message;
}

Verdict nothing_stored() { return {hl7::Answer(hl7::Taken{{}, hl7::Stored::nothing})}; }

}  // namespace

MessageReplay::MessageReplay(SiteId self, OrderRun::Ports shared, LocalRoomPort& local,
                             MessageStore& store, Parse parse, ListLost list_lost)
    : self_(self),
      shared_(std::move(shared)),
      local_(local),
      store_(store),
      parse_(std::move(parse)),
      list_lost_(std::move(list_lost)) {}

void MessageReplay::resume() {
  using Phase = LocalRoomPort::Phase;
  if (under_way_ || store_.all().empty()) return;
  const Phase phase = local_.phase();
  const std::uint64_t number = store_.next();
  if ((phase != Phase::returning && phase != Phase::closed) || !store_.is_synced(number)) return;
  const auto result = parsed(parse_, store_.all().at(number));
  if (result && !*result && result->error().code == Errc::busy) return;
  under_way_ = number;
  if (!result) return give_up();
  const Result<Received>& message = *result;
  if (!message) {
    log_failure("-", message.error().what);
    return finish();
  }
  if (message->orders.empty()) return run(*message, {});
  BothRooms::look_up(local_, shared_, message->context, message->orders,
                     [this, message = *message](const std::shared_ptr<const BothRooms>& rooms) {
                       on_found(message, rooms.get());
                     });
}

void MessageReplay::on_found(const Received& message, const BothRooms* rooms) {
  const LogIndex seen = store_.all().at(under_way_).seen;
  // In a restored copy, a message may be older than this centre's own changes too.
  const SiteId self = local_.is_frozen() ? SiteId{} : self_;
  Remainder rest;
  const auto compare = [&] { rest = remainder_of(message, *rooms, seen, self); };
  if (!rooms || !telemetry::completes("hl7_replay", compare)) return give_up();
  if (rest.message.orders.empty()) return finish();
  if (!rest.is_conflict) return run(rest.message, rest.exams);
  report_refusal(rest.message, {{}, {}, "La demande a été modifiée entre-temps par une autre voie"},
                 rest.exams);
}

void MessageReplay::give_up() {
  list_lost_(store_.all().at(under_way_));
  log_failure("-", "internal error");
  finish();
}

void MessageReplay::run(const Received& message, const std::vector<ExamId>& exams) {
  run_in(shared_, message, [this, message, exams](const Verdict& verdict) {
    if (const hl7::Refusal* refusal = refusal_in(verdict)) {
      if (is_internal_error(*refusal) && exams.empty()) return give_up();
      return report_refusal(message, *refusal, exams);
    }
    if (const Errc* code = std::get_if<Errc>(&verdict.answer)) {
      if (is_caused_by_message(*code) && ++tries_ >= tries_max) {
        return report_refusal(message, {{}, {}, "La salle commune ne peut pas l'appliquer"}, exams);
      }
      under_way_ = 0;
      return;
    }
    finish();
  });
}

/// The hospital believes that the message was accepted, so each of its exams gets a task.
void MessageReplay::report_refusal(const Received& message, const hl7::Refusal& refusal,
                                   std::vector<ExamId> exams) {
  if (exams.empty()) {
    log_failure(message.control_id, refusal.text);
    return finish();
  }
  const ExamId exam = exams.back();
  exams.pop_back();
  const std::string text = "Message HL7 (" + kind_in_french(message) +
                           ") acquitté pendant l'autonomie, puis refusé : " + refusal.text;
  shared_.intake.propose(NoteRefusedMessage{exam, text},
                         [=, this, inbox = shared_.inbox](const Answer& answer) {
                           inbox->post([=, this, code = answer.code] {
                             if (!is_not_now(code)) return report_refusal(message, refusal, exams);
                             under_way_ = 0;
                           });
                         });
}

void MessageReplay::log_failure(std::string_view control_id, std::string_view why) {
  ++failures_;
  telemetry::log_error(
      "stored_message_refused",
      {{"feed", store_.all().at(under_way_).feed},
       {"message", control_id},
       {"why", why},
       {"advice", "phone the hospital: it was told that the message was accepted"}});
}

void MessageReplay::finish() {
  tries_ = 0;
  store_.remove(std::exchange(under_way_, 0));
  if (store_.all().empty()) telemetry::log_info("stored_messages_replayed", {});
  shared_.inbox->post([this] { resume(); });
}

CopyUpdater::CopyUpdater(OrderRun::Ports shared, LocalRoomPort& local, const MessageStore& store,
                         std::string federation, MessageReplay::Parse parse)
    : shared_(std::move(shared)),
      local_(local),
      store_(store),
      federation_(std::move(federation)),
      parse_(std::move(parse)) {}

void CopyUpdater::update(Done done) {
  waiting_.push_back(std::move(done));
  if (waiting_.size() == 1) update_next();
}

void CopyUpdater::update_next() {
  local_.outdated_copies(
      [this, inbox = shared_.inbox, callers = waiting_.size()](std::vector<Exam> copies) {
        inbox->post([this, callers, copies = std::move(copies)] {
          if (!copies.empty()) return apply_stored(copies.front(), 0);
          // A later caller may know of a copy that is newer than this answer.
          waiting_.size() == callers ? finish(Errc::ok) : update_next();
        });
      });
}

void CopyUpdater::confirm(ExamId copy) {
  local_.confirm_copy(copy, [this, inbox = shared_.inbox](const Answer& answer) {
    inbox->post([this, code = answer.code] { code == Errc::ok ? update_next() : finish(code); });
  });
}

void CopyUpdater::finish(Errc code) {
  for (const Done& done : std::exchange(waiting_, {})) done(code);
}

/// The hospital's change is valid and acknowledged, but the copy will be read without it.
void CopyUpdater::report_unapplied(const Exam& copy, std::uint64_t number) {
  const auto noted = [this, copy, number, inbox = shared_.inbox](const Answer& answer) {
    inbox->post([this, copy, number, code = answer.code] {
      is_not_now(code) ? finish(code) : apply_stored(copy, number);
    });
  };
  local_.propose(NoteRefusedMessage{copy.id,
                                    "Modification non appliquée (erreur interne) : vérifier le "
                                    "côté et le patient par téléphone"},
                 noted);
}

/// The messages stay stored, and a refusal is reported when they are replayed.
void CopyUpdater::apply_stored(const Exam& copy, std::uint64_t number) {
  const std::vector<Subject> subjects =
      subjects_of(copy.request.key, copy.request.patient_key, federation_);
  for (auto at = store_.all().upper_bound(number); at != store_.all().end(); ++at) {
    const std::vector<Subject>& own = at->second.subjects;
    if (std::ranges::find_first_of(own, subjects) == own.end()) continue;
    const auto result = parsed(parse_, at->second);
    if (!result) continue;
    const Result<Received>& message = *result;
    if (!message && message.error().code == Errc::busy) return finish(Errc::busy);
    if (!message || message->orders.empty()) continue;
    const auto applied = [this, copy, number = at->first](const Verdict& verdict) {
      if (const Errc* code = std::get_if<Errc>(&verdict.answer)) return finish(*code);
      const auto* refusal = std::get_if<hl7::Refusal>(&std::get<hl7::Answer>(verdict.answer));
      if (refusal && is_internal_error(*refusal)) return report_unapplied(copy, number);
      apply_stored(copy, number);
    };
    auto found = [this, applied, copy, number = at->first,
                  about = *message](const std::shared_ptr<const BothRooms>& rooms) mutable {
      const auto select = [&] { about.orders = orders_about(copy.request.key, *rooms); };
      if (!rooms || !telemetry::completes("hl7_replay", select) || about.orders.empty())
        return apply_stored(copy, number);
      run_in({local_, local_, shared_.inbox}, about, applied);
    };
    return BothRooms::look_up(local_, shared_, message->context, message->orders, found);
  }
  confirm(copy.id);
}

MessageRouter::MessageRouter(SiteId self, const OrderRun::Ports& shared, LocalRoomPort& local,
                             std::filesystem::path folder, std::string federation,
                             MessageReplay::Parse parse, MessageReplay::ListLost list_lost)
    : shared_(shared),
      local_room_(local),
      local_{local, local, shared.inbox},
      federation_(std::move(federation)),
      store_(std::move(folder), shared.inbox),
      copies_(shared, local, store_, federation_, parse),
      replay_(self, shared, local, store_, std::move(parse), std::move(list_lost)) {}

bool MessageRouter::is_needed() const {
  const LocalRoomPort::Phase phase = local_room_.phase();
  return phase == LocalRoomPort::Phase::open || phase == LocalRoomPort::Phase::returning ||
         !store_.all().empty();
}

void MessageRouter::run(Received message, std::string content, Done done) {
  if (local_room_.is_frozen() && local_room_.phase() == LocalRoomPort::Phase::closed)
    return done({Errc::no_leader});
  const auto job =
      std::make_shared<Job>(Job{std::move(message), std::move(content), std::move(done)});
  if (job->message.orders.empty()) return run_engine_results(job);
  // Older messages come first. If they cannot be applied, a stroke must not wait for them.
  copies_.update([this, job](Errc) { route(job); });
}

void MessageRouter::route(const JobPtr& job) {
  BothRooms::look_up(local_room_, shared_, job->message.context, job->message.orders,
                     [this, job](const std::shared_ptr<const BothRooms>& rooms) {
                       const bool is_open = local_room_.phase() == LocalRoomPort::Phase::open;
                       const auto choose = [&] {
                         job->choice = choose_rooms(*rooms, is_open, store_);
                       };
                       if (!rooms || !telemetry::completes("hl7_routing", choose))
                         return job->done({hl7::Answer(internal_error())});
                       if (!job->choice.is_for_shared_room) return take_over_next(job);
                       run_in(shared_, std::move(job->message), std::move(job->done));
                     });
}

/// Only a room can match a result to its exam, so both rooms get it.
void MessageRouter::run_engine_results(const JobPtr& job) {
  job->choice.subjects = {subject_of_engine(job->message.feed->settings.name, federation_)};
  run_in(local_, job->message, [this, job](Verdict verdict) {
    const hl7::Refusal* refusal = refusal_in(verdict);
    if (refusal && refusal->code == hl7::ErrorCode::unknown_key) {
      return job->done(std::move(verdict));  // an unlisted engine, or a stranger's negative result
    }
    store_and_answer(job, taken_in(verdict) ? std::move(verdict) : nothing_stored());
  });
}

void MessageRouter::take_over_next(const JobPtr& job) {
  if (job->choice.to_take_over.empty()) return run_locally(job);
  const auto taken_over = [this, job](Errc code) {
    // After any failure the hospital sends the message again, and the rooms are chosen again.
    if (code != Errc::ok) return job->done({is_not_now(code) ? code : Errc::busy});
    job->choice.to_take_over.pop_back();
    take_over_next(job);
  };
  local_room_.take_over(job->choice.to_take_over.back(),
                        [=, this, inbox = shared_.inbox](const Answer& answer) {
                          inbox->post([=, this, code = answer.code] {
                            code == Errc::ok ? copies_.update(taken_over) : taken_over(code);
                          });
                        });
}

void MessageRouter::run_locally(const JobPtr& job) {
  if (!job->choice.early_cancellations.empty()) {
    Received early = job->message;
    early.orders = std::exchange(job->choice.early_cancellations, {});
    return run_in(local_, std::move(early), [this, job](const Verdict&) { run_locally(job); });
  }
  if (job->choice.local.empty()) return store_and_answer(job, nothing_stored());
  Received message = job->message;
  message.orders = std::move(job->choice.local);
  if (std::ranges::count(message.orders, hl7::Action::acquisition_complete, &hl7::Order::action)) {
    message.context.unknown_status = settings::FeedUnknownStatus::request;
  }
  run_in(local_, std::move(message), [this, job](Verdict verdict) {
    if (taken_in(verdict)) return store_and_answer(job, std::move(verdict));
    // During the return, an exam can leave the local room at any time. The next try finds it.
    const hl7::Refusal* refusal = refusal_in(verdict);
    const bool may_have_left = refusal && refusal->code == hl7::ErrorCode::unknown_key &&
                               refusal->place.segment == "ORC" &&
                               local_room_.phase() != LocalRoomPort::Phase::open;
    job->done(may_have_left ? Verdict{Errc::busy} : std::move(verdict));
  });
}

void MessageRouter::store_and_answer(const JobPtr& job, Verdict verdict) {
  RoomChoice& choice = job->choice;
  auto& taken = std::get<hl7::Taken>(std::get<hl7::Answer>(verdict.answer));
  const bool must_store = !choice.subjects.empty();
  if (must_store || taken.stored == hl7::Stored::replicated) taken.stored = hl7::Stored::local;
  if (!must_store) return job->done(std::move(verdict));
  for (const ExamId exam : choice.stored_exams) {
    std::string number = exam_number(*job->message.context.directory, exam);
    if (!std::ranges::contains(taken.exams, number)) taken.exams.push_back(std::move(number));
  }
  store_.add({job->message.feed->settings.name, std::move(choice.stored), choice.subjects,
              choice.seen, std::move(job->content), std::move(choice.changes)},
             [this, job, verdict = std::move(verdict)](Errc code) {
               // A cancellation may be of an exam that the shared copy did not have yet.
               const bool cancels = std::ranges::contains(job->message.orders, hl7::Action::cancel,
                                                          &hl7::Order::action);
               if (cancels || local_room_.phase() != LocalRoomPort::Phase::open)
                 store_.expedite(job->choice.subjects);
               job->done(code == Errc::ok ? verdict : Verdict{code});
               resume_replay();
             });
}

void MessageRouter::on_read_here() {
  copies_.update([](Errc) {});
}

/// A replayed message is deleted, so the copies get it first.
void MessageRouter::resume_replay() {
  if (!is_needed()) return;
  copies_.update([this](Errc code) {
    if (code == Errc::ok) replay_.resume();
  });
}

}  // namespace vigie::hospital
