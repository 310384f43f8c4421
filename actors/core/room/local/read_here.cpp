// An exam of the last known shared room is copied into the local room (T38).
#include <algorithm>
#include <utility>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/order_refresh.hpp"

namespace vigie::room {
namespace {

/// A node brings an exam here for its hospital's next message. Only a person may ask for an exam
/// that a reader of the shared room can have.
bool may_take(const Context& ctx, const Exam& exam) {
  return ctx.role != Role::node || stage_of(exam) < ExamState::ready;
}

/// Nobody has it here, and a person's request ends a pause.
ExamState state_of_copy(const Context& ctx, const Exam& shared) {
  const bool stays_held = ctx.role == Role::node || has(shared.flags, ExamFlag::announced);
  if (shared.state == ExamState::held && stays_held) return ExamState::held;
  const ExamState stage = stage_of(shared);
  return stage == ExamState::in_regulation ? ExamState::requested
                                           : std::min(stage, ExamState::ready);
}

void add_item(const Context& ctx, Exam& exam, EventKind kind) {
  add_to_timeline(exam, {ctx.index, ctx.at, {}, ctx.door, static_cast<std::uint8_t>(kind)});
}

/// The node's confirmation is an item exam_copied after those of the copy's first entry.
bool is_outdated_copy(const Exam& exam) {
  return exam.local.shared && !is_moved(exam) &&
         std::ranges::none_of(exam.timeline, [&](const TimelineItem& item) {
           return is_event(item, EventKind::exam_copied) && !item.by &&
                  item.index != exam.timeline.front().index;
         });
}

Answer confirm_copy(Context& ctx, const Exam& copy) {
  if (!is_outdated_copy(copy)) return done_again(copy);
  Exam& exam = ctx.state.edit_exam(copy.id);
  add_item(ctx, exam, EventKind::exam_copied);
  return done(exam);
}

Exam& insert_copy(Context& ctx, Exam exam, const OrderRecord& order) {
  exam.local = {};
  exam.local.shared = exam.id;
  exam.local.shared_order = order_version(exam.request);
  exam.id = next_exam_id(ctx);
  detach_from_room(ctx, exam);
  exam.reader = exam.last_reader = {};
  exam.origin_site = ctx.proposal.door;
  exam.reading_site = {};
  exam.excluded.clear();
  exam.critical.clear();
  exam.critical_marks.clear();
  exam.countersignatures.clear();
  std::erase_if(exam.regions, [](const RegionText& one) { return !one.reading; });
  exam.cancel_asked_at = {};
  std::erase_if(exam.tasks, [&](const Task& task) {
    const bool is_review =
        task.kind == TaskKind::review_change && levels::assesses_changes(ctx.level());
    return task.kind != TaskKind::identity && task.kind != TaskKind::ai_result && !is_review;
  });
  exam.stops.all = {};
  exam.shown.clear();
  exam.was_result_phoned = false;
  exam.unlisted_result = {};
  if (!levels::binds_texts(ctx.level())) replay::drop_bases(exam);
  if (!levels::assumes_nothing_seen(ctx.level())) {
    exam.revisions = {};
  } else if (exam.stops.count > 0 && !exam.revisions.last_stop) {
    exam.revisions.last_stop = exam.stops.revision();  // the copy has no timeline to infer it from
  }
  set_flag(exam, ExamFlag::late_report | ExamFlag::critical | ExamFlag::cancel_asked, false);
  set_flag(exam, ExamFlag::reader_regulated | ExamFlag::read_twice, false);
  if (levels::delivers_every_message(ctx.level())) set_flag(exam, ExamFlag::undelivered, false);
  set_flag(exam, ExamFlag::goes_preliminary, true);
  mark_if_local(ctx, exam);
  enter(ctx, exam, state_of_copy(ctx, exam));
  if (const OrderRecord* ended = ctx.state.order_of(order_hash(exam.request.key))) {
    exam.generation = std::max(exam.generation, static_cast<std::uint16_t>(ended->generation + 1));
  }
  register_arrived_order(ctx, exam, order);
  // The copy has no history, but its report must warn of a change that nobody acknowledges.
  if (has(exam.flags, ExamFlag::unacked_change) && !exam.late_text.is_only_change)
    add_item(ctx, exam, timeline_kind_of(exam.stops.unacked));
  return insert_arrived(ctx, std::move(exam));
}

Answer announce_copy(Context& ctx, Exam& exam, const std::string& reason) {
  if (ctx.role != Role::node) note(ctx, exam, EventKind::exam_copied, reason);
  announce_arrival(ctx, exam, EventKind::exam_copied);
  if (ctx.role == Role::reader) reserve(ctx, exam, ctx.by);
  if (exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
  return done(exam);
}

Answer take_local(Context& ctx, const Exam& found, const std::string& reason) {
  if (const auto no = check_read_here(ctx, found, false)) return *no;
  Exam& exam = ctx.state.edit_exam(found.id);
  for (const Exam* one : family_of(ctx.state, exam)) take_back(ctx, ctx.state.edit_exam(one->id));
  return announce_copy(ctx, exam, reason);
}

}  // namespace

std::vector<Exam> outdated_copies(const State& local) {
  std::vector<Exam> copies;
  local.briefs().each([&](const ExamBrief& brief) {
    const Exam& exam = *local.exams().find(brief.id);
    if (is_outdated_copy(exam)) copies.push_back(exam);
  });
  return copies;
}

ReadHere copy_confirmation(ExamId copy) { return {copy, "stored messages applied"}; }

Refusal check_read_here(const Attempt& ctx, const Exam& exam, bool is_shared) {
  if (is_shared && (!is_open(exam) || exam.parent))
    return refuse(Errc::unknown_exam, Why::not_readable_here);
  if (!may_speak_for(ctx, exam.request.establishment)) return refuse(Errc::unauthorised);
  if (is_shared) return {};
  const bool may_take_back = ctx.role != Role::node || levels::takes_moved_back(ctx.level());
  if (!is_moved(exam) || !is_open(exam) || !may_take_back) return done_again(exam);
  const bool leaves_parent =
      levels::refuses_unsafe(ctx.level()) && exam.parent && ctx.role != Role::node;
  return leaves_parent ? refuse(Errc::bad_value, Why::ask_parent) : Refusal{};
}

Answer on_read_here(Context& ctx, const ReadHere& command) {
  if (!ctx.state.local_room()) return refuse(Errc::wrong_state, Why::no_local_room);
  if (ctx.role != Role::node && !is_reason(command.reason)) return refuse_reason();
  if (is_order_refresh(ctx, ctx.proposal.command)) return refresh_order(ctx, command);
  if (const Exam* here = ctx.state.exams().find(command.exam)) {
    const bool confirms = ctx.role == Role::node && !command.reason.empty();
    return confirms ? confirm_copy(ctx, *here) : take_local(ctx, *here, command.reason);
  }
  auto transfer = read_transfer(command.record);
  if (!transfer) return refuse(Errc::unknown_exam, Why::not_readable_here);
  Exam& shared = transfer->exams.front();
  if (const auto no = check_read_here(ctx, shared, true)) return *no;
  const Exam* same = find_exam(ctx.state, {{}, shared.request.key});
  if (same && (!is_ended_unread(same->state) || ctx.role == Role::node)) {
    const bool is_other = same->local.shared != shared.id &&
                          are_two_patients(ctx.state, same->request, shared.request);
    if (is_other) return refuse(Errc::other_patient, Why::order, {shared.request.key.number});
    return take_local(ctx, *same, command.reason);
  }
  if (!may_take(ctx, shared)) return refuse(in_state(Errc::wrong_state, shared));
  return announce_copy(ctx, insert_copy(ctx, std::move(shared), transfer->order), command.reason);
}

}  // namespace vigie::room
