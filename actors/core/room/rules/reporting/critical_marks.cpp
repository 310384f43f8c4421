// Every critical mark is raised on the exam that the hospital sees, whatever becomes of its text
// (T61). One flag and one task cover all marks that are not settled.
#include <algorithm>
#include <utility>

#include "actors/core/room/replay/omitted_arguments.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

constexpr std::string_view finding_separator = " ; ";
constexpr std::size_t critical_marks_max = 16;

bool is_same_mark(const CriticalMark& one, const CriticalMark& other) {
  return one.finding == other.finding && one.text == other.text;
}

/// A client of an earlier release shows only Exam::critical, so it has each author's newest
/// finding.
void list_unsettled_findings(Exam& exam) {
  std::string findings;
  std::vector<PersonId> authors;
  for (auto mark = exam.critical_marks.rbegin(); mark != exam.critical_marks.rend(); ++mark) {
    if (mark->is_settled || std::ranges::contains(authors, mark->author)) continue;
    authors.push_back(mark->author);
    for (const std::string_view finding : findings_in(mark->finding))
      add_finding(findings, finding);
  }
  if (!findings.empty()) exam.critical = std::move(findings);
}

/// A reader who states nothing speaks of their own findings.
bool was_shown(const Context& ctx, const CriticalMark& mark, LogIndex seen, bool is_stated) {
  return !is_stated && ctx.role == Role::reader ? mark.author == ctx.by : mark.index <= seen;
}

void add_mark(Context& ctx, Exam& exam, CriticalMark mark) {
  auto& marks = exam.critical_marks;
  if (!mark.is_settled) await_critical_ack(ctx, exam);
  if (marks.size() >= critical_marks_max)
    marks.erase(std::ranges::max_element(marks, {}, &CriticalMark::is_settled));
  exam.critical = mark.finding;
  marks.push_back(std::move(mark));
  list_unsettled_findings(exam);
}

}  // namespace

std::vector<std::string_view> findings_in(std::string_view findings) {
  std::vector<std::string_view> all;
  for (std::size_t at = 0, end = 0; at < findings.size(); at = end + finding_separator.size()) {
    end = std::min(findings.find(finding_separator, at + 1), findings.size());
    all.push_back(findings.substr(at, end - at));
  }
  return all;
}

void add_finding(std::string& findings, std::string_view finding) {
  if (finding.empty() || std::ranges::contains(findings_in(findings), finding)) return;
  if (!findings.empty()) {
    if (findings.size() + finding_separator.size() + finding.size() > limits::name_bytes) return;
    findings += finding_separator;
  }
  findings += finding;
}

void await_critical_ack(Context& ctx, Exam& exam) {
  for (CriticalMark& mark : exam.critical_marks) mark.is_settled = is_settled(exam, mark);
  set_flag(exam, ExamFlag::critical, true);
  open_task(ctx, exam, TaskKind::critical_result, ctx.rules().critical_ack);
}

void raise_mark(Context& ctx, Exam& reading, const Report& text, MarkedText as) {
  if (text.critical.empty() || !levels::raises_every_mark(ctx.level())) return;
  Exam& exam =
      ctx.state.exams().find(reading.parent) ? ctx.state.edit_exam(reading.parent) : reading;
  if (reading.parent) reading.critical = text.critical;
  CriticalMark mark{text.critical,
                    hash_of(text.text),
                    text.author,
                    reading.purpose,
                    ctx.index,
                    ctx.at,
                    as == MarkedText::outdated ? 0 : exam.stops.revision()};
  // After a correction or a withdrawal, the same finding is news again.
  LogIndex replaced;
  for (const Report& one : exam.reports) {
    if (one.kind >= ReportKind::correction && one.index < ctx.index) replaced = one.index;
  }
  const auto is_raised = [&](const CriticalMark& one) {
    return is_same_mark(one, mark) &&
           (one.index == ctx.index || (one.revision == mark.revision && one.index >= replaced));
  };
  if (std::ranges::any_of(exam.critical_marks, is_raised)) return;
  add_mark(ctx, exam, std::move(mark));
  if (as == MarkedText::sent && !reading.parent) return;
  Event& event = record(ctx, exam, EventKind::critical_raised);
  if (exam.reader != text.author) event.session = responsible_reader(ctx.state, exam);
}

bool settle_shown_marks(const Context& ctx, Exam& exam, LogIndex seen) {
  const LogIndex through = results_seen(ctx, exam, seen, TaskKind::critical_result);
  if (!through && ctx.role != Role::reader) replay::settle_noticed_marks(ctx, exam);
  for (CriticalMark& mark : exam.critical_marks)
    mark.is_settled |= was_shown(ctx, mark, through, static_cast<bool>(seen));
  list_unsettled_findings(exam);
  return std::ranges::all_of(exam.critical_marks, &CriticalMark::is_settled);
}

Answer repeat_newer_mark(Context& ctx, Exam& exam) {
  record(ctx, exam, EventKind::critical_raised);
  return done_in_part(*ctx.exam, Why::newer_result);
}

void join_marks(Context& ctx, Exam& exam, const Exam& local) {
  for (CriticalMark mark : local.critical_marks) {
    mark.is_settled = is_settled(local, mark);
    const auto known = std::ranges::find_if(exam.critical_marks, [&](const CriticalMark& one) {
      return is_same_mark(one, mark) && one.at == mark.at;
    });
    if (known != exam.critical_marks.end()) {
      known->is_settled |= mark.is_settled;
      continue;
    }
    mark.index = ctx.index;
    if (levels::binds_texts(ctx.level()) && differs_from_local(ctx.state, exam, local))
      mark.revision = 0;
    add_mark(ctx, exam, std::move(mark));
  }
}

const Exam& marked_exam(const State& state, const Exam& exam) {
  const Exam* parent = state.exams().find(exam.parent);
  const bool is_raised_on_parent = parent && !exam.critical.empty() &&
                                   !has(exam.flags, ExamFlag::critical) &&
                                   !parent->critical_marks.empty();
  return is_raised_on_parent ? *parent : exam;
}

}  // namespace vigie::room
