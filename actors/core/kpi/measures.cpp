#include "actors/core/kpi/measures.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/kpi/outcome.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::kpi {
namespace {

std::size_t number_of(Urgency urgency) { return static_cast<std::size_t>(urgency); }

/// The first of its kind, or just another?
bool is_first(const Exam& exam, const Event& event) {
  const TimelineItem* first = first_of(exam, event.kind);
  return !first || first->index == event.index;
}

bool was_delivered(const Exam& exam) {
  if (exam.state == ExamState::delivered) return true;
  return exam.state == ExamState::validated && first_of(exam, EventKind::exam_delivered);
}

/// True if the report was counted from an earlier entry than the import `event`.
bool was_signed_here(const Exam& exam, const Event& event) {
  return std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    return item.event == static_cast<std::uint8_t>(EventKind::report_validated) &&
           item.index < event.index;
  });
}

/// What its reader set aside, and takes up again: no offer, and no new reading.
bool is_resumed(const Event& event) {
  return event.kind == EventKind::read_accepted && event.text == "resumed";
}

/// F7: does the event reach a reader who reads something else, before and after, and not by his own
/// act? (`by` is who did it, but of an offer to whom it was made.)
bool interrupts(const room::State& state, std::span<const Event> entry, const Event& event) {
  const room::Session* session = state.sessions().find(event.session);
  if (!session || session->role != Role::reader) return false;
  if (!session->exam || session->exam == event.exam) return false;
  const bool his_own_act = event.by == session->person && event.kind != EventKind::read_offered;
  if (his_own_act) return false;
  const Exam* in_hand = state.exams().find(session->exam);
  if (!in_hand || !is_in_hand(in_hand->state)) return false;
  return std::ranges::none_of(entry, [&](const Event& other) {  // he had it already
    return other.kind == EventKind::read_accepted && other.session == event.session;
  });
}

}  // namespace

void Measures::begin(const room::State& state) {
  std::vector<SessionId> known;
  for (const auto& [id, seat] : seats_) known.push_back(id);
  for (const SessionId id : known) follow(state, id);
  for (const auto& [id, slot] : state.sessions().slots()) follow(state, id);
  delivered_.clear();
  for (const ExamId id : state.reported()) {
    if (was_delivered(*state.exams().find(id))) delivered_.insert(id);
  }
  imported_.clear();
  for (const auto& [local, slot] : state.imports().slots()) {
    const Exam* exam = state.exams().find(slot.record.exam);
    if (exam) imported_[exam->id] = static_cast<bool>(exam->signed_at);
  }
}

void Measures::take(const room::State& state, std::span<const Event> entry) {
  SessionId followed;
  for (const Event& event : entry) {
    if (event.exam) count(state, entry, event);
    if (event.kind == EventKind::report_validated) follow_holder(state, event);
    if (!event.session) continue;
    if (event.exam && interrupts(state, entry, event)) ++figures_.totals.interruptions;
    if (event.session != followed) follow(state, event.session);
    followed = event.session;
  }
}

void Measures::count(const room::State& state, std::span<const Event> entry, const Event& event) {
  count_offer(event);
  if (event.kind == EventKind::exam_closed) delivered_.erase(event.exam);
  const bool of_exam =
      event.kind == EventKind::request_submitted || event.kind == EventKind::order_linked ||
      event.kind == EventKind::regulation_claimed || event.kind == EventKind::protocol_assigned ||
      event.kind == EventKind::report_validated || event.kind == EventKind::exam_delivered ||
      event.kind == EventKind::exam_imported ||
      (event.kind == EventKind::read_accepted && !is_resumed(event));
  const Exam* exam = of_exam ? state.exams().find(event.exam) : nullptr;
  if (!exam || exam->parent) return;  // a reading once more is not its hospital's
  switch (event.kind) {
    case EventKind::request_submitted:
      if (!was_in_local_room(*exam)) requested(*exam);  // an import repeats this event
      return;
    case EventKind::order_linked:
      return joined(*exam, entry);
    case EventKind::regulation_claimed:
      return touched(*exam, event);
    case EventKind::protocol_assigned:
      return protocolled(*exam, event);
    case EventKind::read_accepted:
      return recent_reads_.add(
          {event.at, {exam->origin_site, exam->reading_site}, exam->urgency, false});
    case EventKind::report_validated:
      recent_reads_.add({event.at, {exam->origin_site, exam->reading_site}, exam->urgency, true});
      return read(*exam);
    case EventKind::exam_imported:
      return imported(state, *exam, event);
    default:  // the hospital may have had the report from a local room already
      return delivered(*exam,
                       was_in_local_room(*exam) ? first_time_of(*exam, event.kind) : event.at);
  }
}

void Measures::count_offer(const Event& event) {
  Offers& offers = figures_.totals.offers;
  switch (event.kind) {
    case EventKind::read_offered:
      ++offers.made;
      break;
    case EventKind::read_accepted:
      if (is_resumed(event)) break;
      ++(event.card ? offers.automatic : offers.accepted);
      ++figures_.totals.reads;
      break;
    case EventKind::read_declined: {
      const auto at = std::ranges::find(decline_reasons, std::string_view(event.text));
      const auto place = std::min(at, decline_reasons.end() - 1) - decline_reasons.begin();
      ++offers.declined[static_cast<std::size_t>(place)];
      break;
    }
    case EventKind::offer_expired:
      ++offers.expired;
      break;
    case EventKind::offer_withdrawn:
      ++offers.withdrawn;
      break;
    default:
      break;
  }
}

void Measures::requested(const Exam& exam) {
  Service& service = figures_.establishments[exam.request.establishment];
  ++service.requests;
  if (has(exam.flags, ExamFlag::instead_of_ultrasound)) ++service.instead_of_ultrasound;
}

/// The order came as an exam of its own, which the call's exam has taken in.
void Measures::joined(const Exam& exam, std::span<const Event> entry) {
  const bool two_in_one = std::ranges::contains(entry, EventKind::exam_cancelled, &Event::kind);
  std::uint64_t& requests = figures_.establishments[exam.request.establishment].requests;
  if (two_in_one && requests > 0) --requests;
}

void Measures::touched(const Exam& exam, const Event& event) {
  if (!is_first(exam, event)) return;
  add(Span::request_to_touch, event.urgency, event.at - exam.received_at);
}

void Measures::protocolled(const Exam& exam, const Event& event) {
  if (!exam.regulator || !is_first(exam, event)) return;  // none: the request brought it
  add(Span::request_to_protocol, event.urgency, event.at - exam.received_at);
}

void Measures::read(const Exam& exam) {
  if (was_in_local_room(exam) && std::exchange(imported_[exam.id], true)) return;
  ++figures_.flows[{exam.origin_site, exam.reading_site}];
  ++figures_.establishments[exam.request.establishment].reports;
  auto at = figures_.agreements.find(exam.agreement);
  if (at == figures_.agreements.end()) at = figures_.agreements.emplace(exam.agreement, 0).first;
  ++at->second;
  add(Span::ready_to_signed, exam.urgency, exam.signed_at - exam.ready_at);
}

/// What happened in the local room has no events in this log, so it is counted from the record.
void Measures::imported(const room::State& state, const Exam& exam, const Event& event) {
  constexpr std::size_t sweep_every = 256;
  const auto [known, is_new] = imported_.emplace(exam.id, false);
  if (is_new && is_local_exam(exam.id) && !first_of(exam, EventKind::exam_reopened)) {
    requested(exam);
    count_local_regulation(exam);
  } else if (is_new) {
    known->second = was_signed_here(exam, event);
  }
  if (exam.signed_at) read(exam);
  if (const TimelineItem* delivery = first_of(exam, EventKind::exam_delivered)) {
    delivered(exam, delivery->at);
  }
  if (is_new && imported_.size() % sweep_every == 0) {
    std::erase_if(imported_, [&](const auto& one) { return !state.exams().find(one.first); });
  }
}

void Measures::count_local_regulation(const Exam& exam) {
  if (const TimelineItem* claim = first_of(exam, EventKind::regulation_claimed)) {
    add(Span::request_to_touch, exam.urgency, claim->at - exam.received_at);
  }
  const TimelineItem* protocol = first_of(exam, EventKind::protocol_assigned);
  if (protocol && exam.regulator) {
    add(Span::request_to_protocol, exam.urgency, protocol->at - exam.received_at);
  }
}

void Measures::delivered(const Exam& exam, FedTime at) {
  if (!delivered_.insert(exam.id).second) return;        // an addendum came
  if (first_of(exam, EventKind::exam_reopened)) return;  // it was, before it was closed
  const Urgency urgency = exam.urgency;
  add(Span::request_to_report, urgency, at - exam.received_at);
  if (const TimelineItem* protocol = first_of(exam, EventKind::protocol_assigned)) {
    add(Span::protocol_to_report, urgency, at - protocol->at);
  }
  add(Span::first_image_to_report, urgency, at - exam.first_image_at);
  add(Span::ready_to_report, urgency, at - exam.ready_at);
  Service& service = figures_.establishments[exam.request.establishment];
  service.request_to_report[number_of(urgency)].add(at - exam.received_at);
  if (at <= exam.deadline) return;
  ++figures_.totals.late[number_of(urgency)];
  ++service.late;
}

void Measures::follow(const room::State& state, SessionId id) {
  const room::Session* session = state.sessions().find(id);
  const auto seat = seats_.find(id);
  const bool is_there = session && session->live && session->role == Role::reader;
  if (!is_there && seat == seats_.end()) return;
  const FedTime now = state.scalars().at;
  if (seat != seats_.end()) {
    Presence& presence = figures_.presence[seat->second.site];
    const Millis passed = now - seat->second.since;
    presence.logged = presence.logged + passed;
    if (seat->second.exam) presence.busy = presence.busy + passed;
  }
  if (!is_there) {
    seats_.erase(seat);
    return;
  }
  const Exam* exam = session->exam ? state.exams().find(session->exam) : nullptr;
  seats_[id] = {session->site, now, exam && is_in_hand(exam->state) ? exam->id : ExamId{}};
}

/// A report that another adopted ends the reading of who had the exam in hand; the event tells of
/// the other.
void Measures::follow_holder(const room::State& state, const Event& event) {
  const auto his = seats_.find(event.session);
  if (his != seats_.end() && his->second.exam == event.exam) return;  // nobody else has it
  const auto holder = std::ranges::find_if(
      seats_, [&](const auto& seat) { return seat.second.exam == event.exam; });
  if (holder != seats_.end() && holder->first != event.session) follow(state, holder->first);
}

void Measures::add(Span span, Urgency urgency, Millis value) {
  figures_.totals.spans[static_cast<std::size_t>(span)][number_of(urgency)].add(value);
}

Figures Measures::figures(FedTime now) const {
  Figures all = figures_;
  all.presence = presence(now);
  return all;
}

std::map<SiteId, Presence> Measures::presence(FedTime now) const {
  std::map<SiteId, Presence> all = figures_.presence;
  for (const auto& [id, seat] : seats_) {
    Presence& presence = all[seat.site];
    const Millis passed = now - seat.since;
    presence.logged = presence.logged + passed;
    if (seat.exam) presence.busy = presence.busy + passed;
  }
  return all;
}

}  // namespace vigie::kpi
