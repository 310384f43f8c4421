// The delivery ledger and the end of an exam: owed, acknowledged, closed, archived (T17, T18, D13,
// D14).
#include <algorithm>
#include <string>
#include <string_view>

#include "actors/core/room/context.hpp"
#include "actors/core/room/filing.hpp"
#include "actors/core/room/imaging.hpp"
#include "actors/core/room/local_rules.hpp"
#include "actors/core/room/twins.hpp"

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

void drop_preliminary(Exam& exam) {
  const auto is_preliminary = [](const Delivery& d) { return d.version == preliminary_version; };
  if (std::erase_if(exam.deliveries, is_preliminary) > 0)
    set_flag(exam, ExamFlag::undelivered, false);
}

/// A reader issues a preliminary report because the result cannot wait, whatever the urgency.
void report_undelivered(Context& ctx, Exam& exam, const std::string& detail) {
  set_flag(exam, ExamFlag::undelivered, true);
  Event& event = record(ctx, exam, EventKind::delivery_failed, detail);
  if (is_open(exam)) event.session = responsible_reader(ctx.state, exam);
  open_task(ctx, exam, TaskKind::undelivered, ctx.rules().task);
  if (is_open(exam) || (exam.urgency <= Urgency::p1 && !is_ended_unread(exam.state))) {
    open_task(ctx, exam, TaskKind::call_hospital, ctx.rules().task);
  }
}

/// Ends the detail of a rejection that no acknowledgement of the same message may undo.
constexpr std::string_view late_rejection_mark = " (rejet différé)";

bool is_moot(const Context& ctx, const Exam& exam, const Delivery& line,
             const DeliveryResult& result) {
  using enum DeliveryOutcome;
  const bool is_acked = line.state == DeliveryState::acked;
  if (!levels::hears_late_rejections(ctx.level())) {
    return is_acked || (result.outcome != acked && result.outcome != failed);
  }
  if (result.outcome == none || line.detail.ends_with(late_rejection_mark)) return true;
  if (result.as_of && is_replaced_since(exam, line, result.as_of)) return true;
  if (result.outcome == unwanted) {
    return line.version != preliminary_version || line.state != DeliveryState::pending;
  }
  return is_acked && result.outcome != rejected;
}

}  // namespace

bool is_delivered(const Exam& exam) {
  return std::all_of(exam.deliveries.begin(), exam.deliveries.end(),
                     [](const auto& d) { return d.state == DeliveryState::acked; });
}

void delivered_if_complete(Context& ctx, Exam& exam) {
  const bool is_notice = is_ended_unread(exam.state);
  if (!is_delivered(exam) || (exam.state != ExamState::validated && !is_notice && !is_open(exam)))
    return;
  set_flag(exam, ExamFlag::undelivered, false);
  close_task(ctx, exam, TaskKind::undelivered);
  if (is_notice) return;
  close_task(ctx, exam, TaskKind::call_hospital);
  if (is_open(exam)) return;
  const bool is_confirmed = !exam.local.room && !has_late_preliminary(exam);
  if (is_confirmed) close_task(ctx, exam, TaskKind::phone_preliminary);
  exam.delivered_at = ctx.at;
  enter(ctx, exam, ExamState::delivered);
  record(ctx, exam, EventKind::exam_delivered);
  // In this state, a reminder is one that is still to be given.
  if (levels::awaits_written_order(ctx.level()) && lacks_filing_numbers(exam)) exam.reminders = 1;
}

void owe_delivery(Context& ctx, Exam& exam, const Establishment& hospital, std::uint8_t recipient,
                  ReportVersion version) {
  std::erase_if(exam.deliveries, [&](const Delivery& d) {
    return d.version == version && d.recipient == recipient;
  });
  Delivery delivery;
  delivery.version = version;
  delivery.recipient = recipient;
  if (is_moved(exam)) {  // the shared room sends it
    delivery.state = DeliveryState::failed;
    delivery.detail = moved_detail;
    return exam.deliveries.push_back(std::move(delivery));
  }
  const Delivery* before =
      levels::sends_in_order(ctx.level()) ? last_pending(exam, recipient) : nullptr;
  // From door to door they go together.
  delivery.owner = before ? before->owner : next_door(ctx.state, hospital.doors, SiteId{});
  delivery.since = before ? before->since : ctx.at;
  record(ctx, exam, EventKind::delivery_owed, hospital.recipients[recipient]).site = delivery.owner;
  exam.deliveries.push_back(std::move(delivery));
}

void owe_deliveries(Context& ctx, Exam& exam, ReportVersion version) {
  const Establishment* e = ctx.directory().establishment(exam.request.establishment);
  if (!e) {  // it left the directory: nobody may think that its report arrived
    drop_preliminary(exam);
    set_flag(exam, ExamFlag::undelivered, true);
    return;
  }
  for (std::size_t i = 0; i < e->recipients.size(); ++i) {
    owe_delivery(ctx, exam, *e, static_cast<std::uint8_t>(i), version);
  }
  if (version == preliminary_version) return;
  drop_preliminary(exam);  // only now: its centre also sends what follows it
  remember_for_twins(ctx, exam);
  delivered_if_complete(ctx, exam);
}

void owe_preliminary(Context& ctx, Exam& exam) {
  if (!levels::delivers_preliminary(ctx.level()) || exam.parent || !preliminary_of(exam)) return;
  drop_preliminary(exam);
  owe_deliveries(ctx, exam, preliminary_version);
}

void preliminary_waits(Context& ctx, Exam& exam) {
  const bool is_overdue =
      owed_since(exam, exam.deliveries.front()) + ctx.rules().undelivered <= ctx.at;
  if (is_overdue && !has(exam.flags, ExamFlag::undelivered)) report_undelivered(ctx, exam, {});
  rename_owners(ctx, exam, ctx.at - ctx.rules().delivery_owner_timeout);
}

void keep_message_ids(Context& ctx) {
  for (const auto& [site, id] : ctx.state.owed()) {
    for (Delivery& delivery : ctx.state.edit_exam(id).deliveries) {
      if (delivery.state == DeliveryState::pending) delivery.detail = "older id";
    }
  }
}

void owe_ending_notice(Context& ctx, Exam& exam) {
  drop_preliminary(exam);
  // Only its hospital ends an order of which the shared room has the original.
  if (exam.local.shared && exam.state == ExamState::cancelled && !exam.cancel_asked_at) return;
  const bool is_joined = exam.reason == joined_reason && !exam.cancel_asked_at;
  const bool was_ordered = !exam.parent && !has(exam.flags, ExamFlag::announced) && !is_joined;
  if (was_ordered && levels::delivers_ending_notice(ctx.level())) owe_deliveries(ctx, exam, {});
}

void rename_owners(Context& ctx, Exam& exam, FedTime before, SiteId owner) {
  const Establishment* e = ctx.directory().establishment(exam.request.establishment);
  for (Delivery& d : exam.deliveries) {
    if (d.state != DeliveryState::pending || d.since > before) continue;
    if (owner && d.owner != owner) continue;
    d.since = ctx.at;
    if (!e) continue;  // it left the directory
    d.owner = next_door(ctx.state, e->doors, d.owner);
    Event& event = mention(ctx, exam, EventKind::delivery_owed,
                           d.recipient < e->recipients.size() ? e->recipients[d.recipient] : "");
    event.site = d.owner;
  }
}

Answer on_delivery_result(Context& ctx, const DeliveryResult& command) {
  const Exam* found = ctx.exam;
  const auto same = [&](const Delivery& d) {
    return d.version == command.version && d.recipient == command.recipient;
  };
  const auto known = std::find_if(found->deliveries.begin(), found->deliveries.end(), same);
  if (known == found->deliveries.end()) return refuse(Errc::bad_value, Why::no_delivery);
  if (is_moot(ctx, *found, *known, command)) return done_again(*found);
  Exam& exam = ctx.state.edit_exam(found->id);
  const auto delivery = std::find_if(exam.deliveries.begin(), exam.deliveries.end(), same);
  delivery->detail = command.detail.substr(0, limits::name_bytes);
  if (command.outcome == DeliveryOutcome::unwanted) {
    exam.deliveries.erase(delivery);
  } else if (command.outcome == DeliveryOutcome::acked) {
    delivery->state = DeliveryState::acked;
    record(ctx, exam, EventKind::delivery_acked, delivery->detail);
  } else {
    delivery->state = DeliveryState::failed;
    if (command.outcome == DeliveryOutcome::rejected) {
      delivery->detail += late_rejection_mark;
      exam.delivered_at = {};
      if (exam.state == ExamState::delivered) enter(ctx, exam, ExamState::validated);
    }
    report_undelivered(ctx, exam, command.detail.substr(0, limits::name_bytes));
  }
  delivered_if_complete(ctx, exam);
  return done(exam);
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
