#include "actors/host/clients/event_batches.hpp"

#include <algorithm>

#include "actors/core/room/levels.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::actors {
namespace {

/// The person who refused or cancelled the exam; 0 if a rule or the hospital's system did.
PersonId ended_by(const Exam& exam) {
  for (const TimelineItem& item : exam.timeline) {
    const auto kind = static_cast<EventKind>(item.event);
    if (kind == EventKind::exam_refused || kind == EventKind::exam_cancelled) return item.by;
  }
  return {};
}

/// Clients read the times of a card and of an event as UTC.
std::shared_ptr<const ExamCard> card_in_utc(const ExamCard& original, const TimeScale& dates) {
  const auto convert = [&](auto&... times) { ((times.value = dates.utc(times).value), ...); };
  auto card = std::make_shared<ExamCard>(original);
  convert(card->received_at, card->ready_at, card->deadline, card->offered_until);
  return card;
}

void convert_to_utc(std::vector<Event>& events, const TimeScale& dates) {
  if (dates.steps.empty() && dates.offset == 0_ms) return;
  for (Event& event : events) {
    event.at.value = dates.utc(event.at).value;
    if (event.card) event.card = card_in_utc(*event.card, dates);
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
      return card_in_utc(*room::card_of(exam), dates);
    };
    cards.push_back({event.exam, std::move(unpack)});
  }
  return cards;
}

}  // namespace

std::shared_ptr<const DeliveryJob> EventBatches::job_for(const Exam& exam,
                                                         const Delivery& delivery) const {
  if (settings_.local_room && !shell_.local_room.may_deliver) return nullptr;
  const Establishment* e = directory().establishment(exam.request.establishment);
  if (!e || delivery.recipient >= e->recipients.size()) return nullptr;
  auto job = std::make_shared<DeliveryJob>();
  job->exam = exam.id;
  job->exam_number = exam_number(directory(), exam.id);
  job->record = exam;
  job->record.reason = reason_of(exam, directory());
  job->version = delivery.version;
  job->recipient = delivery.recipient;
  job->feed = e->recipients[delivery.recipient];
  const auto version = std::find_if(exam.reports.begin(), exam.reports.end(), [&](const Report& r) {
    return is_version(r.kind) && r.version == delivery.version;
  });
  const Report* report = delivery.version == preliminary_version ? preliminary_of(exam)
                         : version == exam.reports.end()         ? nullptr
                                                                 : &*version;
  const PersonId by = report ? report->author : delivery.version ? exam.reader : ended_by(exam);
  set_identities(*job, directory(), by, report ? report->revision : directory().revision());
  job->dates = room_.state().dates();
  job->index = room_.applied();
  job->has_dated_id = room::levels::dates_message_ids(room_.level());
  const bool keeps_older_id = !delivery.detail.empty();  // see room::keep_message_ids()
  job->has_exam_in_id = room::levels::hears_late_rejections(room_.level()) && !keeps_older_id;
  return job;
}

/// Adds a job for each delivery of the event's exam that this node still has to send, oldest first.
/// The ledger ignores the jobs that it already has.
void EventBatches::add_owed(const Event& event,
                            std::vector<std::shared_ptr<const DeliveryJob>>& owed) const {
  const Exam* exam = room_.state().exams().find(event.exam);
  if (!exam) return;
  for (const Delivery& d : exam->deliveries) {
    const bool ours = d.state == DeliveryState::pending && d.owner == settings_.self;
    if (!ours) continue;
    auto job = job_for(*exam, d);
    if (!job) continue;
    const bool is_there = std::any_of(owed.begin(), owed.end(), [&](const auto& other) {
      return other->exam == job->exam && other->version == job->version &&
             other->recipient == job->recipient;
    });
    if (!is_there) owed.push_back(std::move(job));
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
  for (const Event& event : effects.events) {
    if (halting_.is_halted()) break;  // no answer of a hospital's could be noted
    if (event.kind == EventKind::delivery_owed && event.site == settings_.self) {
      add_owed(event, batch->owed);
    }
  }
  batch->events = std::move(effects.events);
  convert_to_utc(batch->events, batch->dates);
  batch->packed_cards = packed_cards_of(batch->events, room_.state());
  ports_.publish(std::move(batch));
}

/// For the desks: what each of them shows of it is theirs to say.
std::vector<Event> EventBatches::view() const {
  std::vector<Event> view;
  view.reserve(room_.state().exams().size() + 2 * room_.state().sessions().size());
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
    const bool is_told_of = has(exam.flags, ExamFlag::announced);
    if (is_told_of && exam.state == ExamState::held) show(exam, EventKind::exam_held);
    if (is_open(exam)) show(exam, EventKind::request_submitted, is_regulated);
  });
  for (const auto& [id, slot] : room_.state().sessions().slots()) {
    const room::Session& session = slot.record;
    if (!session.live || session.role != Role::reader) continue;
    Event& event = view.emplace_back();
    event.kind = EventKind::reader_changed;
    event.index = room_.applied();
    event.at = room_.now();
    event.session = id;
    event.by = session.person;
    event.mode = session.mode;
    event.missed_offer = session.missed_offer;
  }
  return view;
}

AppliedBatchPtr EventBatches::fresh() const {
  auto batch = begun(room_.applied());
  batch->fresh = true;
  batch->view = view();
  convert_to_utc(batch->view, batch->dates);
  batch->packed_cards = packed_cards_of(batch->view, room_.state());
  if (halting_.is_halted()) return batch;  // no answer of a hospital's could be noted
  const auto& owed = room_.state().owed();
  for (auto at = owed.lower_bound({settings_.self, ExamId{}});
       at != owed.end() && at->first == settings_.self; ++at) {
    const Exam* exam = room_.state().exams().find(at->second);
    for (const Delivery& d : exam->deliveries) {
      if (d.state != DeliveryState::pending || d.owner != settings_.self) continue;
      if (auto job = job_for(*exam, d)) batch->owed.push_back(std::move(job));
    }
  }
  return batch;
}

}  // namespace vigie::actors
