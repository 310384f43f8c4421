// What was closed, opened once more (T29): its record comes back from the archive with the command
// that asks for it, and is believed because the room has kept its hash.
#include <algorithm>
#include <utility>
#include <vector>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "actors/core/room/state/blank.hpp"

namespace vigie::room {
namespace {

/// Released exams store these words in place of a flag, so they must never change.
constexpr char patient_change_reason[] = "l'hôpital a changé le numéro du patient";

/// What was signed of it after it had left the room.
void take_parked_in(Context& ctx, Exam& exam) {
  std::vector<Report> late;
  for (const auto& [id, slot] : ctx.state.parked().slots()) {
    if (slot.record.exam == exam.id) late.push_back(slot.record.report);
  }
  for (Report& report : late) {
    const bool is_full = exam.reports.size() >= limits::reports_per_exam;
    if (report.settled && is_full) continue;
    ctx.state.erase_parked(report.id);
    report.id = id_to_store(ctx, &exam, report);
    const bool is_there = std::ranges::any_of(exam.reports, [&](const Report& known) {
      return known.id == report.id &&
             (!levels::compares_words(ctx.level()) || has_words(known, report));
    });
    if (is_there) continue;
    if (report.settled) {
      exam.reports.emplace_back(std::move(report)).kind = ReportKind::late;
    } else {
      keep_parked_as_late(ctx, exam, std::move(report));
    }
  }
}

/// Without an order record the exam's index is unknown, but its listing or its blank still counts.
bool is_erased(const Context& ctx, ExamId id, const std::string& record) {
  if (!levels::forgets(ctx.level())) return false;
  const Forgotten& forgotten = ctx.state.forgotten();
  if (forgotten.listed_through(id) || is_blank(record)) return true;
  const OrderRecord* order = ctx.state.orders().find(id);
  return forgotten.changed && order && order->closed_at &&
         is_covered(forgotten, order->archived_at, id, record);
}

/// The room has dropped this record's hash, so it trusts the node, as it does for an import. The
/// record is the newest: a later one would have left an order record.
void restore_order(Context& ctx, const AmendClosed& command) {
  Exam exam;
  if (is_blank(command.record) || !from_canonical(command.record, exam) ||
      exam.id != command.exam || exam.state != ExamState::closed || exam.parent)
    return;
  OrderRecord order;
  order.key = order_hash(exam.request.key);
  if (ctx.state.order_of(order.key)) order.key = hash_canonical(order.key, exam.id);
  order.exam = exam.id;
  order.generation = exam.generation;
  order.closed_at = ctx.at;
  order.index = order.archived_at = command.archived_at;
  order.record = hash_of(command.record);
  ctx.state.insert_order(order);
}

}  // namespace

Result<void> check_reopening(const State& state, ExamId id) {
  const OrderRecord* order = state.orders().find(id);
  if (!order || !order->closed_at) return error_of(Errc::unknown_exam, Why::none);
  if (order->unread) return error_of(Errc::wrong_state, Why::never_read);
  return {};
}

Result<Exam> read_archived(const Context& ctx, ExamId id, const std::string& record) {
  if (is_erased(ctx, id, record)) {
    if (!record.empty() && !is_blank(record)) mark_entry_for_erasure(ctx);
    return error_of(Errc::erased, Why::none);
  }
  if (const auto may = check_reopening(ctx.state, id); !may) return may.error();
  if (record.empty() || hash_of(record) != ctx.state.orders().find(id)->record) {
    return error_of(Errc::not_found, Why::record_elsewhere);
  }
  Exam exam;
  if (!from_canonical(record, exam)) return error_of(Errc::corrupt, Why::record_damaged);
  return exam;
}

Exam& reopen_exam(Context& ctx, Exam exam, const std::string& reason) {
  if (levels::binds_texts(ctx.level())) replay::infer_bases(exam);
  Exam& back = ctx.state.insert_exam(std::move(exam));
  ctx.state.edit_order(back.id).closed_at = {};
  ++ctx.state.edit_scalars().reopened;
  back.delivered_at = {};
  enter(ctx, back, ExamState::validated);
  note(ctx, back, EventKind::exam_reopened, reason);
  record(ctx, back, EventKind::exam_reopened).card = card_of(back);
  if (levels::restores_parked_reports(ctx.level())) take_parked_in(ctx, back);
  take_unlinked_in(ctx, back);
  return back;
}

Result<void> reopen_for_patient(Context& ctx, const AmendClosed& command) {
  if (ctx.state.exams().find(command.exam)) return error_of(Errc::stale, Why::none);
  if (!ctx.state.orders().find(command.exam)) restore_order(ctx, command);
  auto exam = read_archived(ctx, command.exam, command.record);
  if (!exam) return exam.error();
  reopen_exam(ctx, std::move(*exam), patient_change_reason);
  return {};
}

/// An old exam that stayed would be stopped by each hazard of its patient's present stay.
Millis closing_delay(const Exam& exam, const Rules& rules) {
  bool is_refiled = false;
  for (const Note& one : exam.notes) {
    if (one.event == static_cast<std::uint8_t>(EventKind::exam_reopened))
      is_refiled =
          !one.by && one.text == patient_change_reason &&
          std::ranges::none_of(exam.reports, [&](const Report& r) { return r.at > one.at; });
  }
  return is_refiled ? std::min(rules.close_after, 10_s) : rules.close_after;
}

Refusal check(const Attempt& ctx, const Reopen& command) {
  if (const Exam* here = ctx.state.exams().find(command.exam)) return wrong_state(*here);
  if (!is_reason(command.reason)) return refuse_reason();
  return {};
}

Answer on_reopen(Context& ctx, const Reopen& command) {
  auto exam = read_archived(ctx, command.exam, command.record);
  if (!exam) return refuse(exam.error());
  return done(reopen_exam(ctx, std::move(*exam), command.reason));
}

}  // namespace vigie::room
