#include "actors/host/clients/event_batches.hpp"

#include <algorithm>
#include <set>

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/room/reader_sessions.hpp"
#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/levels.hpp"

namespace vigie::actors {
namespace {

void convert_to_utc(std::vector<Event>& events, const TimeScale& dates) {
  if (dates.steps.empty() && dates.offset == 0_ms) return;
  for (Event& event : events) {
    event.at.value = dates.utc(event.at).value;
    if (event.card) event.card = room::card_in_utc(event.card, dates);
  }
}

std::vector<PackedCard> packed_cards_of(const std::vector<Event>& events,
                                        const room::State& state) {
  std::vector<PackedCard> cards;
  for (const Event& event : events) {
    const bool waits = event.state == ExamState::requested || event.state == ExamState::held;
    if (!waits || !event.card || !state.has_long_queue(event.state)) continue;
    if (!state.exams().contains(event.exam)) continue;
    auto unpack = [block = state.exams().block_of(event.exam), dates = state.dates()] {
      Exam exam;
      const bool is_whole = room::from_canonical(block.bytes(), exam);
      VIGIE_ASSERT(is_whole);
      return room::card_in_utc(room::card_of(exam), dates);
    };
    cards.push_back({event.exam, std::move(unpack)});
  }
  return cards;
}

}  // namespace

/// Adds a job for each row of the exam that this node may send now, oldest first. The ledger
/// ignores the jobs that it already has.
void EventBatches::add_pending_deliveries(ExamId id, AppliedBatch& batch) const {
  const Exam* exam = room_.state().exams().find(id);
  const bool may_deliver = !settings_.local_room || shell_.local_room.may_deliver;
  if (!exam || !may_deliver || room_.level() < level_min) return;
  for (const Delivery& row : exam->deliveries) {
    if (row.state != DeliveryState::pending || row.owner != settings_.self) continue;
    if (&row != first_pending(*exam, row.recipient)) continue;
    auto job = delivery::job_for(*exam, row, directory());
    if (!job) continue;
    if (!room::levels::binds_texts(room_.level())) room::replay::infer_bases(job->record);
    job->dates = batch.dates;
    job->index = batch.to;
    const bool keeps_older_id = !row.detail.empty() && !row.is_refused();  // replay/level_rises.cpp
    job->has_exam_in_id = !keeps_older_id;
    job->is_sole_sender = shell_.has_served && batch.to >= shell_.held.index &&
                          directory().establishment(exam->request.establishment)->doors.size() == 1;
    batch.owed.push_back(std::make_shared<DeliveryJob>(std::move(*job)));
  }
}

std::shared_ptr<AppliedBatch> EventBatches::begun(LogIndex from) const {
  auto batch = std::make_shared<AppliedBatch>();
  batch->from = from;
  batch->to = room_.applied();
  batch->at = {room_.state().utc().value};
  batch->dates = room_.state().dates();
  batch->counts = room_.state().counts();
  return batch;
}

void EventBatches::publish(LogIndex from, room::Effects& effects) {
  auto batch = begun(from);
  batch->live = batch->to > shell_.held.index;
  batch->erases = room_.state().forgotten().changed > from;
  std::set<ExamId> pending_exams;
  for (const Event& event : effects.events) {
    if (halting_.is_halted()) break;  // no answer of a hospital's could be noted
    if (event.kind == EventKind::delivery_owed && event.site == settings_.self &&
        pending_exams.insert(event.exam).second) {
      add_pending_deliveries(event.exam, *batch);
    }
  }
  for (const SessionId id : std::set(effects.readers.begin(), effects.readers.end())) {
    const room::Session* session = room_.state().sessions().find(id);
    if (session) batch->readers.push_back(room::reader_state(room_.state(), *session));
  }
  batch->events = std::move(effects.events);
  convert_to_utc(batch->events, batch->dates);
  batch->packed_cards = packed_cards_of(batch->events, room_.state());
  ports_.publish(std::move(batch));
}

/// For the subscriptions, each of which filters it.
std::vector<Event> EventBatches::view() const {
  std::vector<Event> view;
  view.reserve(room_.state().exams().size() + room_.state().sessions().size());
  const auto show = [&](const Exam& exam, EventKind kind, bool with_card = true) {
    Event event;
    event.kind = kind;
    event.index = room_.applied();
    event.at = room_.now();
    event.exam = exam.id;
    event.state = exam.state;
    event.urgency = exam.urgency;
    event.epoch = exam.epoch;
    event.session = exam.reader_session;
    event.by = exam.reader;
    event.site = exam.reading_site;
    if (with_card) event.card = room::card_of(exam);
    event.hospital = exam.request.establishment;
    view.push_back(std::move(event));
  };
  Exam waiting;  // a long queue is shown from its briefs, so that its exams are not decoded
  waiting.state = ExamState::ready;
  room_.state().briefs().each([&](const room::ExamBrief& brief) {
    if (brief.state == ExamState::ready && !brief.has_assignment) {
      waiting.id = brief.id;
      waiting.urgency = brief.urgency;
      waiting.request.establishment = brief.hospital;
      return show(waiting, EventKind::request_submitted, false);
    }
    const auto at = room_.state().exams().slots().lower_bound(brief.id);
    const Exam& exam = at->second.record;
    if (exam.state == ExamState::offered) show(exam, EventKind::read_offered);
    if (is_in_hand(exam.state)) show(exam, EventKind::read_accepted);
    const bool is_regulated = exam.state == ExamState::requested ||
                              exam.state == ExamState::in_regulation ||
                              exam.state == ExamState::needs_info;
    const bool was_announced = has(exam.flags, ExamFlag::announced);
    if (was_announced && exam.state == ExamState::held) show(exam, EventKind::exam_held);
    if (is_open(exam)) show(exam, EventKind::request_submitted, is_regulated);
  });
  return view;
}

AppliedBatchPtr EventBatches::fresh() const {
  auto batch = begun(room_.applied());
  batch->fresh = true;
  batch->view = view();
  for (const auto& [id, slot] : room_.state().sessions().slots()) {
    if (slot.record.role == Role::reader)
      batch->readers.push_back(room::reader_state(room_.state(), slot.record));
  }
  convert_to_utc(batch->view, batch->dates);
  batch->packed_cards = packed_cards_of(batch->view, room_.state());
  if (halting_.is_halted()) return batch;  // no answer of a hospital's could be noted
  const auto& pending_exams = room_.state().owed();
  for (auto at = pending_exams.lower_bound({settings_.self, ExamId{}});
       at != pending_exams.end() && at->first == settings_.self; ++at) {
    add_pending_deliveries(at->second, *batch);
  }
  return batch;
}

}  // namespace vigie::actors
