#include "actors/core/room/rules/omitted_arguments.hpp"

#include <algorithm>
#include <vector>

#include "actors/core/room/replay/omitted_arguments.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// 0: the task is not open.
LogIndex opened_at(const Exam& exam, TaskKind kind) {
  const auto task = std::ranges::find(exam.tasks, kind, &Task::kind);
  return task == exam.tasks.end() ? LogIndex{} : task->opened;
}

/// Another identity that is proposed later opens a review, or adds a stop to the one that is open.
std::uint32_t revision_at_proposal(const Exam& exam) {
  const LogIndex review = opened_at(exam, TaskKind::review_change);
  if (!review) return exam.stops.revision();
  return review <= opened_at(exam, TaskKind::identity) ? exam.revisions.first_unreviewed : 0;
}

/// 0: the first.
std::uint32_t assumed_revision(const Exam& exam, RevisionUse use) {
  switch (use) {
    case RevisionUse::protocol:
      return exam.revisions.claimed;
    case RevisionUse::review:
      return exam.revisions.first_unreviewed;
    case RevisionUse::identity:
      return revision_at_proposal(exam);
    case RevisionUse::report_check:
    case RevisionUse::acknowledgement:
      return exam.revisions.first_unacked;
  }
  return 0;
}

/// A text or a critical mark.
struct ResultItem {
  LogIndex index;
  PersonId author;
};

void add_marks(std::vector<ResultItem>& items, const Exam& exam) {
  for (const CriticalMark& mark : exam.critical_marks) items.push_back({mark.index, mark.author});
}

void add_sent_texts(std::vector<ResultItem>& items, const Exam& exam) {
  for (const Report& text : exam.reports) {
    if (text.kind != ReportKind::late) items.push_back({text.index, text.author});
  }
}

void add_answers(std::vector<ResultItem>& items, const State& state, const Exam& parent) {
  for (const ExamId id : parent.children) {
    const Exam* child = state.exams().find(id);
    const Report* answer = child ? answer_of(*child) : nullptr;
    if (answer) items.push_back({answer->index, answer->author});
  }
}

/// The last entry before the first item that a colleague added after the entry `start`.
LogIndex last_seen(const Context& ctx, const std::vector<ResultItem>& items, LogIndex start) {
  LogIndex seen = ctx.index;
  for (const ResultItem& item : items) {
    if (item.index > start && item.author != ctx.by) seen = std::min(seen, previous(item.index));
  }
  return seen;
}

/// Since which entry the hospital has lacked a result. 0: it lacks none.
LogIndex result_awaited_since(const Exam& exam) {
  // The tasks are in the order in which they opened.
  const auto call = std::ranges::find_if(exam.tasks, is_result_call, &Task::kind);
  if (call != exam.tasks.end()) return call->opened;
  const auto first = std::ranges::find_if(exam.reports, is_version, &Report::kind);
  return exam.open_by && first != exam.reports.end() ? first->index : LogIndex{};
}

}  // namespace

Refusal check_revision(const Attempt& ctx, const Exam& exam, std::uint32_t stated,
                       RevisionUse use) {
  const bool is_assumed = stated == 0 && levels::assumes_nothing_seen(ctx.level());
  const std::uint32_t revision = is_assumed ? std::max(assumed_revision(exam, use), 1u) : stated;
  if (revision == 0 || !levels::assesses_changes(ctx.level())) return {};
  const bool has_changed = use == RevisionUse::acknowledgement
                               ? revision != exam.stops.revision()
                               : has_changed_since(ctx, exam, revision);
  if (!has_changed) return {};
  if (is_assumed) return refuse(Errc::stale, Why::revision_needed);
  return refuse(Errc::stale,
                use == RevisionUse::protocol ? Why::order_changed : Why::changed_again);
}

Refusal check_items_seen(const Task& task, LogIndex stated) {
  return task.newest_item > stated ? refuse(Errc::stale, Why::task_has_new_item) : Refusal{};
}

LogIndex results_seen(const Context& ctx, const Exam& exam, LogIndex stated, TaskKind task) {
  if (stated || !levels::assumes_nothing_seen(ctx.level())) return stated;
  std::vector<ResultItem> items;
  if (task == TaskKind::unread_answer) {
    add_answers(items, ctx.state, exam);
  } else {
    add_marks(items, exam);
    if (task != TaskKind::critical_result) add_sent_texts(items, exam);
  }
  return last_seen(ctx, items, opened_at(exam, task));
}

LogIndex results_phoned(const Context& ctx, const Exam& exam, LogIndex stated) {
  if (stated || !levels::assumes_nothing_seen(ctx.level())) return stated;
  const LogIndex since = result_awaited_since(exam);
  if (!since) return ctx.index;
  std::vector<ResultItem> items;
  add_marks(items, exam);
  add_sent_texts(items, exam);
  return last_seen(ctx, items, since);
}

std::uint32_t instructions_seen(const Attempt& ctx, const Exam& exam, std::uint32_t stated,
                                Role to) {
  if (stated != 0 || !levels::assumes_nothing_seen(ctx.level())) return stated;
  const auto oldest = std::ranges::find_if(exam.to_hospital, [&](const Instruction& one) {
    return one.is_pending() && (to == Role::none || one.to == to);
  });
  const bool is_covered = oldest != exam.to_hospital.end() && !oldest->follows_pending;
  return is_covered ? oldest->number : before_first_instruction;
}

MessageId messages_seen(const Attempt& ctx, const Exam& exam, MessageId stated) {
  if (stated || !levels::assumes_nothing_seen(ctx.level())) return stated;
  const ExamMessage* last_read = nullptr;
  for (const ExamMessage& message : exam.messages) {
    if (message.to != addressee_of(ctx.role)) continue;
    if (!is_unread(exam, message)) {
      last_read = &message;
      continue;
    }
    const bool came_while_unread = last_read && last_read->read.back().at >= message.at;
    return came_while_unread ? last_read->id : message.id;
  }
  return {};
}

Answer done_in_part(const Exam& exam, Why why) {
  Answer answer = done(exam);
  explain(answer, why);
  return answer;
}

void raise_revision(const Context& ctx, Exam& exam, RevisionCause cause) {
  const std::uint32_t before = exam.stops.revision();
  ++exam.stops.count;
  if (!levels::assumes_nothing_seen(ctx.level())) return;
  KnownRevisions& known = exam.revisions;
  if (!known.last_stop) known.last_stop = before;
  if (cause == RevisionCause::stop) known.last_stop = exam.stops.revision();
  if (!has(exam.flags, ExamFlag::unacked_change)) known.first_unacked = exam.stops.revision();
}

void record_regulators_revision(const Context& ctx, Exam& exam) {
  // An exam that never changes stores nothing.
  if (levels::assumes_nothing_seen(ctx.level()) && exam.stops.count > 0)
    exam.revisions.claimed = exam.stops.revision();
}

void record_review_start(const Context& ctx, Exam& exam) {
  if (levels::assumes_nothing_seen(ctx.level()) && exam.stops.count > 0)
    exam.revisions.first_unreviewed = exam.stops.revision();
}

void update_known_revisions(Context& ctx, const Exam& exam) {
  if (!levels::assumes_nothing_seen(ctx.level()) || exam.stops.count == 0) return;
  // It has come from the archive, or from a room below level 13.
  if (!exam.revisions.last_stop) replay::infer_known_revisions(ctx.state.edit_exam(exam.id));
  // A reader's card shows every change so far.
  if (!in_hand_of(exam) || exam.epoch != ctx.epoch()) return;
  KnownRevisions& known = ctx.state.edit_exam(exam.id).revisions;
  known.first_unacked = known.offered = exam.stops.revision();
}

void add_task_item(const Context& ctx, Exam& exam, TaskKind kind) {
  const auto task = std::ranges::find(exam.tasks, kind, &Task::kind);
  if (task == exam.tasks.end() || task->opened == ctx.index) return;
  if (levels::assumes_nothing_seen(ctx.level())) task->newest_item = ctx.index;
}

}  // namespace vigie::room
