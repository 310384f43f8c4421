#include "actors/core/views/stored_exams.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "actors/core/room/rules/checks.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/queries.hpp"

namespace vigie::views {
namespace {

void set_kind(Report& report, const Sign& command, const Exam&) {
  report.kind = ReportKind::final_;
  report.epoch = command.epoch;
}

void set_kind(Report& report, const Preliminary& command, const Exam&) {
  report.kind = ReportKind::preliminary;
  report.epoch = command.epoch;
}

void set_kind(Report& report, const ReviseReport& command, const Exam& exam) {
  report.kind = command.kind;
  if (command.kind == ReportKind::withdrawal) report.critical.clear();
  if (command.kind == ReportKind::correction && !command.drops_critical && command.critical.empty())
    report.critical = room::critical_mark(exam);
}

/// @param exam A copy, with the texts that were stored earlier.
/// @return Whether the exam has the text now.
bool add_if_admitted(const room::State& state, const FileReport& stored, const auto& command,
                     Exam& exam) {
  Report report;
  report.id = command.report;
  report.author = stored.author;
  report.index = next(state.scalars().index);
  report.at = stored.written;
  report.revision = stored.revision;
  report.text = command.text;
  report.critical = command.critical;
  set_kind(report, command, exam);
  const bool is_forwarded = std::ranges::any_of(exam.reports, [&](const Report& one) {
    return one.id == report.id && one.kind == report.kind && one.text == report.text &&
           one.critical == report.critical;
  });
  const room::Session* session = state.session_of(stored.author, Role::reader);
  const room::Attempt attempt{state, stored.author, Role::reader,
                              session ? session->id : SessionId{}, &exam};
  if (is_forwarded || room::check(attempt, command)) return is_forwarded;
  const auto admission = room::admission_of(attempt, exam, report, command.revision);
  const bool awaits_review = admission == room::Admission::waits && is_open(exam);
  if (admission != room::Admission::sent && !awaits_review) return false;
  if (awaits_review) report.kind = ReportKind::preliminary;
  if (is_version(report.kind)) exam.state = ExamState::validated;
  exam.reports.push_back(std::move(report));
  return true;
}

replies::StoredExam stored_exam(const View& v, Exam exam) {
  const auto committed_count = std::ssize(exam.reports);
  for (const FileReport& stored : v.kept) {
    if (exam_of(stored) != exam.id) continue;
    std::visit([&](const auto& text) { add_if_admitted(v.state, stored, text, exam); },
               stored.report);
  }
  exam.held_texts.clear();
  const replies::ExamDetail all = exam_detail(v, exam);
  return {all.exam, {all.reports.begin() + committed_count, all.reports.end()}};
}

}  // namespace

std::vector<FileReport> admitted_reports(const room::State& state,
                                         const std::vector<FileReport>& stored) {
  std::map<ExamId, Exam> copies;
  std::vector<FileReport> admitted;
  for (const FileReport& one : stored) {
    const Exam* exam = state.exams().find(exam_of(one));
    if (!exam || (exam->parent && exam->purpose != Purpose::replacement)) continue;
    Exam& copy = copies.try_emplace(exam->id, *exam).first->second;
    const auto add = [&](const auto& text) { return add_if_admitted(state, one, text, copy); };
    if (std::visit(add, one.report)) admitted.push_back(one);
  }
  return admitted;
}

replies::StoredExams stored_exams(const View& v, const std::string& name, std::string_view reason,
                                  const Viewer& viewer, std::vector<AuditedExam>& shown) {
  std::set<ExamId> ids;
  if (name.empty()) {
    reason = {};
    for (const FileReport& stored : v.kept) ids.insert(exam_of(stored));
  } else if (const Exam* named = find_named(v, name, viewer.only_hospital())) {
    ids.insert(named->id);
  }
  replies::StoredExams reply;
  for (const ExamId id : ids) {
    const Exam* exam = v.state.exams().find(id);
    if (!exam || room::disclosure_of(viewer, *exam, v.state, reason) != Disclosure::clinical)
      continue;
    replies::StoredExam row = stored_exam(v, *exam);
    if (row.reports.empty()) continue;
    shown.push_back(audited(*exam));
    reply.exams.push_back(std::move(row));
  }
  return reply;
}

}  // namespace vigie::views
