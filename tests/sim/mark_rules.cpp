// I31: a critical mark on any stored text is raised on the exam that the hospital sees, in the same
// entry. It keeps its task until a person who knew of it has settled it.
#include <algorithm>

#include "actors/core/room/state/canonical.hpp"
#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

/// The newest one with that finding on that text.
const CriticalMark* find_mark(const Exam& exam, const CriticalMark& mark) {
  const CriticalMark* found = nullptr;
  for (const CriticalMark& one : exam.critical_marks) {
    if (one.finding == mark.finding && one.text == mark.text) found = &one;
  }
  return found;
}

bool has_room_lines(const std::string& text) {
  return text.contains("(RPPS ") || text.contains("COMPTE RENDU INCOMPLET");
}

bool awaits_hospital(const Exam& exam, const CriticalMark& mark) {
  return has(exam.flags, ExamFlag::critical) && !mark.is_settled;
}

/// The exam has left the room, so the duty head gets the finding, or a child exam has its task.
bool waits_beside_closed_exam(const room::State& state, ExamId exam, const CriticalMark& mark) {
  const auto is_parked = [&](const auto& item) {
    const room::ParkedReport& parked = item.second.record;
    return parked.exam == exam && parked.report.critical.find(mark.finding) != std::string::npos;
  };
  const auto is_on_child = [&](const auto& item) {
    const Exam& child = item.second.record;
    return child.parent == exam && !child.tasks.empty() &&
           (find_mark(child, mark) ||
            std::ranges::count(child.reports, mark.finding, &Report::critical) > 0);
  };
  return std::ranges::any_of(state.parked().slots(), is_parked) ||
         std::ranges::any_of(state.exams().slots(), is_on_child);
}

}  // namespace

bool TextRules::settles(const Step& step, const CriticalMark& mark, LogIndex oldest) {
  if (step.imported) {
    return std::ranges::any_of(step.imported->critical_marks, [&](const CriticalMark& local) {
      return local.finding == mark.finding && local.text == mark.text &&
             !awaits_hospital(*step.imported, local);
    });
  }
  const auto covers = [&](LogIndex seen) {
    if (seen) return seen >= mark.index;
    // T76: without `seen`, the sender knows only the oldest open mark and their own.
    return step.entry.state.scalars().level < Level{13} || mark.index == oldest ||
           mark.author == step.sender->person;
  };
  if (const TellResult* call = step.done<TellResult>()) {
    const bool may_know = step.sender->role != Role::reader || step.sender->person == mark.author;
    return (call->seen || may_know) && covers(call->seen);
  }
  if (const AckCritical* ack = step.done<AckCritical>()) return covers(ack->seen);
  return step.closes(TaskKind::critical_result) && covers(step.done<CloseTask>()->seen);
}

void TextRules::expect_mark(const Step& step, CriticalMark mark, Family& family) {
  if (!family.known_marks.emplace(mark.finding, mark.text).second) return;
  const Exam* exam = step.find(step.parent);
  if (!exam && waits_beside_closed_exam(step.entry.state, step.parent, mark)) return;
  // The room removes or quotes its own lines in a copied report, which changes the text's hash.
  if (exam && step.sent && has_room_lines(step.sent->report.text)) {
    for (const CriticalMark& one : exam->critical_marks) {
      if (one.finding == mark.finding && one.author == mark.author) mark.text = one.text;
    }
    // A colleague may have raised it with the same copy.
    const Exam* reading = step.find(step.sent->reading);
    const auto take_hash = [&](const Report& text) {
      if (text.id == step.sent->report.id && text.index == step.index())
        mark.text = room::hash_of(text.text);
    };
    if (reading) std::ranges::for_each(reading->held_texts, take_hash);
    if (reading && reading != exam) std::ranges::for_each(reading->reports, take_hash);
  }
  const CriticalMark* raised = exam ? find_mark(*exam, mark) : nullptr;
  if (!raised) return fail(step, "the mark \"" + mark.finding + "\" has not reached the exam");
  if (raised->index < step.index()) return;
  mark.index = step.index();
  family.marks.push_back(std::move(mark));
  count(SafetyCase::mark_imported, step.imported != nullptr);
  count(SafetyCase::child_marked, step.sent && step.sent->reading != step.parent);
  count(SafetyCase::held_text_marked, step.entry.answer.reason.why == Why::awaits_review);
  count(SafetyCase::late_text_marked, step.entry.answer.reason.why == Why::report_kept);
}

void TextRules::check_marks(const Step& step, Family& family) {
  const LogIndex oldest = family.marks.empty() ? LogIndex{} : family.marks.front().index;
  std::erase_if(family.marks,
                [&](const CriticalMark& mark) { return settles(step, mark, oldest); });
  count(SafetyCase::mark_outlasts_call, step.done<TellResult>() && !family.marks.empty());
  if (step.imported) {
    for (const CriticalMark& mark : step.imported->critical_marks) {
      if (awaits_hospital(*step.imported, mark)) expect_mark(step, mark, family);
    }
  } else if (step.sent && !step.sent->may_be_ignored) {
    const Report& text = step.sent->report;
    if (!text.critical.empty() && text.kind != ReportKind::withdrawal)
      expect_mark(step, {text.critical, room::hash_of(text.text), text.author, {}, {}, {}}, family);
  }
  const Exam* exam = step.find(step.parent);
  const bool is_raised =
      exam && has(exam->flags, ExamFlag::critical) &&
      std::ranges::count(exam->tasks, TaskKind::critical_result, &Task::kind) > 0;
  if (is_raised || family.marks.empty()) return;
  fail(step, "the mark of " + std::to_string(family.marks.front().index.value) +
                 " has no task, and no person has settled it");
  family.marks.clear();
}

}  // namespace vigie::sim
