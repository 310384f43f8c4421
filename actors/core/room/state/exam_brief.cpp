#include "actors/core/room/state/exam_brief.hpp"

#include <algorithm>

#include "actors/core/room/state/state.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::room {
namespace {

constexpr std::uint64_t briefs_per_block = 256;

bool has_had_reader(const Exam& exam) {
  const auto gives = [](const TimelineItem& item) {
    return is_given(static_cast<EventKind>(item.event));
  };
  return exam.reader || exam.last_reader || exam.reserved_for || !exam.reports.empty() ||
         std::ranges::any_of(exam.timeline, gives);
}

bool has_follow_up(const Exam& exam) {
  using enum ExamFlag;
  if (has(exam.flags, critical | late_report | cancel_asked | urgency_lowered | local)) return true;
  if (pending_cue(exam) == VitalCue::procedure) return true;
  return exam.open_by || exam.instructions_issued > 0 || !exam.tasks.empty() ||
         !exam.notes.empty() || !exam.messages.empty();
}

}  // namespace

ExamState shown_state(const Exam& exam) {
  const bool awaits_final =
      exam.state == ExamState::delivered && has(exam.flags, ExamFlag::goes_preliminary);
  return awaits_final ? ExamState::validated : exam.state;
}

ExamBrief brief_of(const Exam& exam) {
  const auto is_unacknowledged = [](const Delivery& d) { return d.state != DeliveryState::acked; };
  const auto is_pending_result = [](const Delivery& d) {
    return d.state == DeliveryState::pending && is_awaited(d);
  };
  return {.id = exam.id,
          .received_at = exam.received_at,
          .ready_at = exam.ready_at,
          .deadline = exam.deadline,
          .hospital = exam.request.establishment,
          .order_hash = order_number_hash(exam.request.key.number),
          .birth_hash = order_number_hash(birth_date_part(exam.request.sealed)),
          .state = shown_state(exam),
          .urgency = exam.urgency,
          .modality = exam.request.modality,
          .is_open = is_open(exam),
          .awaits_report = is_open(exam) || has_task(exam, TaskKind::new_report),
          .has_task = !exam.tasks.empty(),
          .is_pinned = has(exam.flags, ExamFlag::pinned),
          .is_cancel_asked = has(exam.flags, ExamFlag::cancel_asked),
          .is_canary = has(exam.flags, ExamFlag::canary),
          .has_had_reader = has_had_reader(exam),
          .has_reminder = exam.reminders > 0,
          .is_undelivered = std::ranges::any_of(exam.deliveries, is_unacknowledged),
          .has_pending_result = std::ranges::any_of(exam.deliveries, is_pending_result),
          .has_delivery = !exam.deliveries.empty(),
          .has_patient_key = static_cast<bool>(exam.request.patient_key),
          .has_parent = exam.parent != ExamId{},
          .has_message = !exam.messages.empty(),
          .has_unacked_change = has(exam.flags, ExamFlag::unacked_change),
          .has_follow_up = has_follow_up(exam),
          .has_assignment =
              exam.epoch != Epoch{} || exam.reader || exam.reader_session || exam.reading_site};
}

std::uint32_t order_number_hash(std::string_view number) {
  return static_cast<std::uint32_t>(hash_of(number).low);
}

void ExamBriefs::put(const ExamBrief& brief) {
  std::vector<ExamBrief>& block = blocks_[brief.id.value / briefs_per_block];
  const auto at = std::ranges::lower_bound(block, brief.id, {}, &ExamBrief::id);
  if (at != block.end() && at->id == brief.id) {
    *at = brief;
  } else {
    block.insert(at, brief);
  }
}

void ExamBriefs::erase(ExamId id) {
  const auto found = blocks_.find(id.value / briefs_per_block);
  if (found == blocks_.end()) return;
  std::vector<ExamBrief>& block = found->second;
  const auto at = std::ranges::lower_bound(block, id, {}, &ExamBrief::id);
  if (at != block.end() && at->id == id) block.erase(at);
  if (block.empty()) blocks_.erase(found);
}

}  // namespace vigie::room
