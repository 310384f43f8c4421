// The delivery ledger and the end of an exam: owed, acknowledged, closed, archived (T17, T18, D13,
// D14).
#include <algorithm>
#include <string>
#include <utility>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/twins.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::room {
namespace {

/// The first reachable door of the list after `last`, wrapping; `last` itself when none other is.
SiteId next_door(const State& state, const std::vector<SiteId>& doors, SiteId last) {
  if (state.local_room()) return state.scalars().local.site;
  const auto at = std::find(doors.begin(), doors.end(), last);
  const std::size_t start =
      at == doors.end() ? 0 : static_cast<std::size_t>(at - doors.begin()) + 1;
  for (std::size_t i = 0; i < doors.size(); ++i) {
    const SiteId door = doors[(start + i) % doors.size()];
    if (state.is_reachable(door)) return door;
  }
  return last ? last : doors.front();
}

/// What the recipient still has to get before it gets another report; nullptr: nothing.
const Delivery* last_pending(const Exam& exam, std::uint8_t recipient) {
  const auto at = std::find_if(
      exam.deliveries.rbegin(), exam.deliveries.rend(),
      [&](const auto& d) { return d.state == DeliveryState::pending && d.recipient == recipient; });
  return at == exam.deliveries.rend() ? nullptr : &*at;
}

/// An import can bring a newer preliminary report without issuing the row again.
FedTime pending_since(const Context& ctx, const Exam& exam, const Delivery& row) {
  const FedTime written = owed_since(exam, row);
  if (!row.issued || !levels::keeps_waits_at_import(ctx.level())) return written;
  return std::min(written, row.issued_at);
}

void drop_preliminary(Exam& exam) {
  const auto is_preliminary = [](const Delivery& d) { return d.version == preliminary_version; };
  if (std::erase_if(exam.deliveries, is_preliminary) > 0)
    set_flag(exam, ExamFlag::undelivered, false);
}

}  // namespace

/// A reader issues a preliminary report because the result cannot wait, whatever the urgency.
void report_undelivered(Context& ctx, Exam& exam, const std::string& detail) {
  set_flag(exam, ExamFlag::undelivered, true);
  Event& event = record(ctx, exam, EventKind::delivery_failed, detail);
  if (is_open(exam)) event.session = responsible_reader(ctx.state, exam);
  open_task(ctx, exam, TaskKind::undelivered, ctx.rules().task);
  if (closing_delay(exam, ctx.rules()) < ctx.rules().close_after) return;  // an old result
  if (is_report_suspended(exam)) return;  // there is no result to phone
  const bool is_rejected_late = exam.state == ExamState::validated && !exam.awaits_feed;
  if (is_rejected_late && levels::phones_every_missing_report(ctx.level()))
    await_opening(ctx, exam);
  if (is_open(exam) || (exam.urgency <= Urgency::p1 && !is_ended_unread(exam.state))) {
    open_task(ctx, exam, TaskKind::call_hospital, ctx.rules().task);
  }
}

bool is_delivered(const Exam& exam) {
  return std::all_of(exam.deliveries.begin(), exam.deliveries.end(), [](const auto& d) {
    return d.state == DeliveryState::acked || !is_awaited(d);
  });
}

void delivered_if_complete(Context& ctx, Exam& exam) {
  const bool is_notice = is_ended_unread(exam.state);
  if (!is_delivered(exam) || (exam.state != ExamState::validated && !is_notice && !is_open(exam)))
    return;
  set_flag(exam, ExamFlag::undelivered, false);
  const auto is_missing = [](const Delivery& d) {
    return d.is_escalated && d.state != DeliveryState::acked;
  };
  if (std::ranges::none_of(exam.deliveries, is_missing))
    close_task(ctx, exam, TaskKind::undelivered);
  if (is_notice || is_report_suspended(exam)) return;
  if (std::exchange(exam.awaits_feed, false)) exam.open_by = {};
  close_task(ctx, exam, TaskKind::call_hospital);
  if (is_open(exam)) return;
  const bool is_confirmed = !exam.local.room && !has_late_preliminary(exam);
  if (is_confirmed) close_task(ctx, exam, TaskKind::phone_preliminary);
  exam.delivered_at = ctx.at;
  enter(ctx, exam, ExamState::delivered);
  record(ctx, exam, EventKind::exam_delivered);
  if (closing_delay(exam, ctx.rules()) < ctx.rules().close_after)
    return;  // it has had its reminder
  // In this state, a reminder is one that is still to be given.
  if (levels::awaits_written_order(ctx.level()) && lacks_filing_numbers(exam)) exam.reminders = 1;
}

void owe_delivery(Context& ctx, Exam& exam, const Establishment& hospital, const Delivery& wanted) {
  const bool is_ordered = levels::delivers_every_message(ctx.level());
  const auto is_replaced = [&](const Delivery& d) {
    return d.version == wanted.version && d.recipient == wanted.recipient;
  };
  if (!is_ordered) std::erase_if(exam.deliveries, is_replaced);
  Delivery row{.version = wanted.version,
               .recipient = wanted.recipient,
               .chart = wanted.chart,
               .feed = wanted.feed};
  if (is_ordered) row.issued = ctx.index, row.issued_at = ctx.at;
  if (is_moved(exam)) {  // the shared room sends it
    row.state = DeliveryState::failed;
    row.detail = moved_detail;
  } else {
    // The centre that may be sending the previous message sends this one too, so it cannot
    // overtake.
    const Delivery* before =
        levels::sends_in_order(ctx.level()) ? last_pending(exam, row.recipient) : nullptr;
    row.owner = before              ? before->owner
                : !row.feed.empty() ? ctx.proposal.door
                                    : next_door(ctx.state, hospital.doors, SiteId{});
    row.since = before ? before->since : ctx.at;
    const std::string feed = feed_of(row, hospital);
    Event& event = row.is_notice() ? mention(ctx, exam, EventKind::delivery_owed, feed)
                                   : record(ctx, exam, EventKind::delivery_owed, feed);
    event.site = row.owner;
  }
  std::erase_if(exam.deliveries, is_replaced);
  exam.deliveries.push_back(std::move(row));
  if (is_ordered) drop_superseded(ctx, exam);
}

void owe_deliveries(Context& ctx, Exam& exam, ReportVersion version) {
  if (levels::delivers_every_message(ctx.level()) && !exam.dated_from &&
      delivery_kind(version) == DeliveryKind::report)
    exam.dated_from = version;
  const Establishment* e = ctx.directory().establishment(exam.request.establishment);
  if (!e) {  // it left the directory: nobody may think that its report arrived
    drop_preliminary(exam);
    set_flag(exam, ExamFlag::undelivered, true);
    return;
  }
  // A chart that never had the report gets no withdrawal.
  if (!is_withdrawn(exam) || !is_only_in_former_charts(exam)) {
    for (std::size_t i = 0; i < e->recipients.size(); ++i)
      owe_delivery(ctx, exam, *e, {version, static_cast<std::uint8_t>(i)});
  }
  if (is_withdrawn(exam)) queue_chart_withdrawals(ctx, exam, *e, Charts::all);
  if (version == preliminary_version) return;
  drop_preliminary(exam);  // only now: its centre also sends what follows it
  remember_for_twins(ctx, exam);
  delivered_if_complete(ctx, exam);
}

void mark_preliminary_pending(Context& ctx, Exam& exam) {
  if (!levels::delivers_preliminary(ctx.level()) || exam.parent || !preliminary_of(exam)) return;
  // From level 11 on, the centre that is sending the previous one keeps the row.
  levels::delivers_every_message(ctx.level()) ? set_flag(exam, ExamFlag::undelivered, false)
                                              : drop_preliminary(exam);
  owe_deliveries(ctx, exam, preliminary_version);
}

void message_waits(Context& ctx, Exam& exam) {
  const auto row = std::ranges::find_if(exam.deliveries, [](const Delivery& d) {
    return !d.is_notice() && d.state == DeliveryState::pending;
  });
  const bool is_overdue = row != exam.deliveries.end() &&
                          pending_since(ctx, exam, *row) + ctx.rules().undelivered <= ctx.at;
  if (is_overdue && !has(exam.flags, ExamFlag::undelivered)) report_undelivered(ctx, exam, {});
  rename_owners(ctx, exam, ctx.at - ctx.rules().delivery_owner_timeout);
}

void owe_ending_notice(Context& ctx, Exam& exam) {
  drop_preliminary(exam);
  for (Delivery& row : exam.deliveries) row.is_escalated = false;  // the ending drops their tasks
  const auto is_outdated = [](const Delivery& d) {
    return !is_awaited(d) && d.state != DeliveryState::acked;
  };
  // Only its hospital ends an order of which the shared room has the original.
  const bool is_copy =
      exam.local.shared && exam.state == ExamState::cancelled && !exam.cancel_asked_at;
  const bool is_joined = exam.reason == joined_reason && !exam.cancel_asked_at;
  const bool was_ordered = !exam.parent && !has(exam.flags, ExamFlag::announced) && !is_joined;
  if (was_ordered && !is_copy && levels::delivers_ending_notice(ctx.level()))
    owe_deliveries(ctx, exam, {});
  std::erase_if(exam.deliveries, is_outdated);  // only now: their centre also sends the ending
}

void rename_owners(Context& ctx, Exam& exam, FedTime before, SiteId owner) {
  const Establishment* e = ctx.directory().establishment(exam.request.establishment);
  for (Delivery& d : exam.deliveries) {
    if (d.state != DeliveryState::pending || d.since > before) continue;
    if (owner && d.owner != owner) continue;
    d.since = ctx.at;
    if (!e) continue;  // it left the directory
    d.owner = next_door(ctx.state, e->doors, d.owner);
    mention(ctx, exam, EventKind::delivery_owed, feed_of(d, *e)).site = d.owner;
  }
}

void close_exam(Context& ctx, ExamId id) {
  Exam& exam = ctx.state.edit_exam(id);
  if (exam.state == ExamState::delivered || exam.state == ExamState::validated) {
    enter(ctx, exam, ExamState::closed);
    record(ctx, exam, EventKind::exam_closed);
  }
  remember_closed_studies(ctx, exam);
  remember_for_twins(ctx, exam);
  std::string bytes = canonical_bytes(exam);
  if (ctx.state.orders().find(id)) {  // unless its number was used again
    OrderRecord& kept = ctx.state.edit_order(id);
    kept.closed_at = ctx.at;
    kept.unread = exam.state != ExamState::closed;
    kept.archived_at = ctx.index;
    kept.record = hash_of(bytes);
  }
  ctx.out.archive.push_back({exam.id, ctx.index, std::move(bytes)});
  ctx.state.erase_exam(id);
}

}  // namespace vigie::room
