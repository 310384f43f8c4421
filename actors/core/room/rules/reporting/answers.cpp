// A review or an opinion is not sent as a report, so a named person must read it (T62).
#include <algorithm>

#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

bool repeats_authors_text(const Exam& parent, const Report& answer) {
  const auto is_same = [&](const Report& text) {
    return !text.settled && text.text == answer.text && text.critical == answer.critical;
  };
  if (is_open(parent)) return !parent.reports.empty() && is_same(parent.reports.back());
  return std::ranges::any_of(parent.held_texts, is_same);
}

std::vector<const Exam*> unread_answers(const State& state, const Exam& parent) {
  std::vector<const Exam*> unread;
  for (const ExamId id : parent.children) {
    const Exam* child = state.exams().find(id);
    if (child && child->is_answer_unread) unread.push_back(child);
  }
  return unread;
}

}  // namespace

const Report* answer_of(const Exam& child) {
  const auto found = std::ranges::find(child.reports, ReportKind::final_, &Report::kind);
  return found == child.reports.end() ? nullptr : &*found;
}

LogIndex newest_result(const Exam& exam) {
  LogIndex newest;
  for (const Report& text : exam.reports) {
    if (text.kind != ReportKind::late) newest = std::max(newest, text.index);
  }
  for (const CriticalMark& mark : exam.critical_marks) newest = std::max(newest, mark.index);
  return newest;
}

LogIndex result_index(const State& state, const Exam& exam) {
  const Exam* parent = exam.parent ? state.exams().find(exam.parent) : nullptr;
  const Exam& root = parent ? *parent : exam;
  LogIndex newest = newest_result(root);
  for (const ExamId id : root.children) {
    if (const Exam* child = state.exams().find(id))
      newest = std::max(newest, newest_result(*child));
  }
  return newest;
}

void deliver_answer(Context& ctx, Exam& parent, Exam& child) {
  const Report& answer = *answer_of(child);
  if (!levels::tracks_answers(ctx.level())) return;
  if (is_countersignature(parent, answer)) {
    // While another reading is open, the author can still replace the reviewer's text.
    child.answer_for = Role::reader;
    child.is_answer_unread = is_open(parent);
    return;
  }
  require_author(ctx, child);
  if (child.answer_for == Role::requester) {
    instruct(
        ctx, parent,
        {InstructionKind::second_opinion, Role::requester, answer.text, false, {answer.id.value}});
    return;
  }
  if (child.answer_for == Role::none) child.answer_for = Role::reader;
  child.is_answer_unread = !repeats_authors_text(parent, answer);
}

void mark_answers_read(Context& ctx, const Exam& parent, Role by, LogIndex through) {
  for (const Exam* child : unread_answers(ctx.state, parent)) {
    if (child->answer_for == by && answer_of(*child)->index <= through)
      ctx.state.edit_exam(child->id).is_answer_unread = false;
  }
}

void update_answer_task(Context& ctx, Exam& parent) {
  if (is_ended_unread(parent.state)) mark_answers_read(ctx, parent, Role::reader, ctx.index);
  // Until the signature, the read-back shows the answers.
  if (!is_final(parent.state)) return;
  const auto unread = unread_answers(ctx.state, parent);
  const Role owner = unread.empty() ? Role::none : unread.front()->answer_for;
  if (owner != parent.answer_for) close_task(ctx, parent, TaskKind::unread_answer);
  parent.answer_for = owner;
  if (owner == Role::none || has_task(parent, TaskKind::unread_answer)) return;
  open_task(ctx, parent, TaskKind::unread_answer, ctx.rules().task);
  if (owner == Role::reader) ctx.out.events.back().session = responsible_reader(ctx.state, parent);
}

}  // namespace vigie::room
