// A phoned exam whose written order arrives under its own number. That order would otherwise be
// done or read a second time, while the first report is in no patient's record.
#include <algorithm>

#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/twins.hpp"
#include "actors/core/room/state/memos.hpp"

namespace vigie::room {

bool has_order_number(const Exam& exam) { return exam.request.key.authority != "phone"; }

bool awaits_order(const Exam& exam) {
  return has(exam.flags, ExamFlag::phoned) && is_final(exam.state) && has_result_row(exam);
}

bool lacks_filing_numbers(const Exam& exam) {
  return awaits_order(exam) && (!has_order_number(exam) || !exam.request.patient_key);
}

void stop_phoned_exams(Context& ctx, const Exam& order) {
  if (!has_task(order, TaskKind::phoned_before)) return;
  for (const TwinCandidate& twin : twins_of(ctx.state, order)) {
    if (twin.likeness == Likeness::same && ctx.state.entered_by_hand().contains(twin.exam))
      stop_exam(ctx, ctx.state.edit_exam(twin.exam), Concerns::of(Concern::cancellation));
  }
}

void written_order_arrived(Context& ctx, Exam& exam) {
  const bool was_awaited = has(exam.flags, ExamFlag::phoned) && has_order_number(exam);
  if (!was_awaited || !levels::awaits_written_order(ctx.level())) return;
  set_flag(exam, ExamFlag::phoned, false);
  close_task(ctx, exam, TaskKind::order_awaited);
  forget_twins(ctx, exam);
}

void release_order(Context& ctx, OrderRecord order, bool is_announced) {
  ctx.state.erase_order(order.exam);
  if (!order.closed_at) return;
  const bool may_be_corrected =
      is_announced && !order.unread && levels::assesses_changes(ctx.level());
  const auto phoned = ctx.state.memos_of(MemoKind::phoned_exam);
  if (!may_be_corrected && !std::ranges::contains(phoned, order.exam, &Memo::exam)) return;
  order.key = hash_canonical(order.key, order.exam);
  ctx.state.insert_order(order);
}

}  // namespace vigie::room
