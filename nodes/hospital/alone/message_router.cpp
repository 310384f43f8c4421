#include "nodes/hospital/alone/message_router.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

Verdict nothing_stored() { return {hl7::Answer(hl7::Taken{{}, hl7::Stored::nothing}), {}}; }

}  // namespace

MessageRouter::MessageRouter(SiteId self, const OrderRun::Ports& shared, LocalRoomPort& local,
                             std::filesystem::path folder, std::string federation,
                             MessageReplay::Parse parse, MessageReplay::Tell tell)
    : shared_(shared),
      local_room_(local),
      local_{local, local, shared.inbox},
      federation_(std::move(federation)),
      store_(std::move(folder), shared.inbox),
      copies_(shared, local, store_, federation_, parse),
      replay_(self, shared, local, store_, std::move(parse), std::move(tell)) {}

bool MessageRouter::is_needed() const {
  const LocalRoomPort::Phase phase = local_room_.phase();
  return phase == LocalRoomPort::Phase::open || phase == LocalRoomPort::Phase::returning ||
         !store_.all().empty();
}

void MessageRouter::run(Received message, std::string content, Done done) {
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
                       job->choice = choose_rooms(*rooms, is_open, store_);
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
      return job->done(std::move(verdict));  // an unlisted engine, or another patient's exam
    }
    store_and_answer(job, taken_in(verdict) ? std::move(verdict) : nothing_stored());
  });
}

void MessageRouter::take_over_next(const JobPtr& job) {
  if (job->choice.to_take_over.empty()) return run_locally(job);
  const auto taken_over = [this, job](Errc code) {
    // After any failure the hospital sends the message again, and the rooms are chosen again.
    if (code != Errc::ok) return job->done({is_not_now(code) ? code : Errc::busy, {}});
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
    job->done(may_have_left ? Verdict{Errc::busy, {}} : std::move(verdict));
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
    if (std::ranges::count(taken.exams, number) == 0) taken.exams.push_back(std::move(number));
  }
  store_.add(
      {job->message.feed->settings.name, std::move(choice.stored), std::move(choice.subjects),
       choice.seen, std::move(job->content), std::move(choice.changes)},
      [this, job, verdict = std::move(verdict)](Errc code) {
        job->done(code == Errc::ok ? verdict : Verdict{code, {}});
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
