// Between the RIS's "started" and "done", a pause in the images may only be the wait for the next
// sequence or a late phase (T67). A P0 or P1 still goes to the readers, marked as in progress.
#include <algorithm>

#include "actors/core/room/rules/imaging.hpp"

namespace vigie::room {
namespace {

/// After "done", the time for the last series to start arriving in the PACS.
constexpr Millis last_series_wait = 10_s;

/// The RIS or a person has said so, so a "started" is late or repeated.
bool has_scan_ended(const Exam& exam) {
  if (exam.scan.is_running) return false;
  return exam.imaging.reported_at || (exam.request.images_complete && !exam.imaging.is_complete);
}

void set_running(Context& ctx, Exam& exam, bool is_running) {
  const bool was_marked = is_read_during_scan(exam);
  exam.scan.is_running = is_running;
  if (is_running && stage_of(exam) < ExamState::ready && exam.imaging.is_complete) {
    exam.imaging.is_complete = exam.request.images_complete = false;
    exam.scan.has_paused = true;
  }
  if (is_read_during_scan(exam) == was_marked) return;
  Event& event = mention(ctx, exam, EventKind::order_updated);
  event.card = card_of(exam);
  event.session = responsible_reader(ctx.state, exam);
}

}  // namespace

bool starts_scan(const Attempt& ctx, const Exam& exam) {
  if (!levels::awaits_end_of_scan(ctx.level()) || ctx.role != Role::node) return false;
  return is_open(exam) && !exam.parent && !exam.scan.is_running && !has_scan_ended(exam);
}

void start_scan(Context& ctx, Exam& exam) { set_running(ctx, exam, true); }

bool end_scan(Context& ctx, Exam& exam) {
  if (!levels::awaits_end_of_scan(ctx.level()) || exam.parent) return false;
  const bool is_with_readers = stage_of(exam) >= ExamState::ready && is_open(exam);
  if (is_with_readers && !has_scan_ended(exam)) exam.imaging.reported_at = ctx.at;
  const bool was_running = exam.scan.is_running;
  set_running(ctx, exam, false);
  return was_running;
}

void join_scan(Context& ctx, Exam& exam, const Exam& local) {
  if (!levels::awaits_end_of_scan(ctx.level())) return;
  const bool has_started = exam.scan.is_running || local.scan.is_running;
  set_running(ctx, exam, has_started && !has_scan_ended(exam) && !has_scan_ended(local));
}

bool awaits_end_of_scan(const Exam& exam) {
  // Until ACQUIRING, a regulator may still lower the urgency that the hospital asked for.
  const bool is_urgent = exam.state == ExamState::acquiring && exam.urgency <= Urgency::p1;
  return exam.scan.is_running && !is_urgent;
}

FedTime paused_studies_due(const Exam& exam) {
  if (!exam.scan.has_paused || awaits_end_of_scan(exam) || !has_quiet_images(exam)) return {};
  if (exam.urgency <= Urgency::p1) return exam.state_since;
  return std::max(exam.state_since, exam.imaging.reported_at + last_series_wait);
}

}  // namespace vigie::room
