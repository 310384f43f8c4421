#include "actors/core/views/stored_exams.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/checks.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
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
  room::bind_text(state, exam, report, command.revision);
  const bool is_forwarded = std::ranges::any_of(exam.reports, [&](const Report& one) {
    return one.id == report.id && one.kind == report.kind && one.text == report.text &&
           one.critical == report.critical;
  });
  const room::Session* session = state.session_of(stored.author, Role::reader);
  const room::Attempt attempt{state, stored.author, Role::reader,
                              session ? session->id : SessionId{}, &exam};
  if (is_forwarded || room::check(attempt, command)) return is_forwarded;
  if (is_open(exam) && report.kind == ReportKind::addendum) return false;  // it will be late
  const auto admission = room::admission_of(attempt, exam, report, {command.revision});
  const bool awaits_review = admission == room::Admission::waits && is_open(exam);
  if (admission != room::Admission::sent && !awaits_review) return false;
  report = room::with_regions(state, exam, std::move(report));
  if (!message_outdated_by(report, exam).empty()) return false;
  if (awaits_review) report.kind = ReportKind::preliminary;
  if (is_version(report.kind)) exam.state = ExamState::validated;
  exam.reports.push_back(std::move(report));
  return true;
}

/// The stored texts, applied in their order to copies of their exams.
class StoredTexts {
 public:
  StoredTexts(const room::State& state, const std::vector<FileReport>& stored) : state_(state) {
    for (const FileReport& one : stored) add(one);
  }

  std::map<ExamId, Exam> copies;
  std::vector<FileReport> for_hospitals;

 private:
  Exam* copy_of(ExamId id) {
    const Exam* exam = state_.exams().find(id);
    return exam ? &copies.try_emplace(id, *exam).first->second : nullptr;
  }

  void add(const FileReport& stored) {
    Exam* exam = copy_of(exam_of(stored));
    if (!exam) return;
    const std::size_t count_before = exam->reports.size();
    const auto draft = room::draft_to_countersign(state_, *exam);
    const auto admit = [&](const auto& text) {
      return add_if_admitted(state_, stored, text, *exam);
    };
    if (!std::visit(admit, stored.report)) return;
    const bool is_new = exam->reports.size() > count_before;
    if (!exam->parent || exam->purpose == Purpose::replacement) {
      for_hospitals.push_back(is_new ? with_newest_text(stored, *exam) : stored);
    } else if (is_new) {
      add_to_parent(stored, *exam, draft);
    }
  }

  void add_to_parent(FileReport stored, const Exam& child, const std::optional<Report>& draft) {
    Exam* parent = copy_of(child.parent);
    if (!parent) return;
    Report text = child.reports.back();
    const auto* sign = std::get_if<Sign>(&stored.report);
    if (child.purpose == Purpose::region && room::is_split(state_, *parent)) {
      room::store_region_text(state_, *parent, room::region_text_of(state_, child, text));
      text.kind = ReportKind::preliminary;
      parent->reports.push_back(room::whole_report(state_, *parent, text));
    } else if (sign && draft && sign->countersigns == draft->index && is_version(text.kind)) {
      text.kind = draft->kind;
      parent->reports.push_back(room::with_regions(state_, *parent, text, draft->author));
      if (text.kind != ReportKind::final_)
        stored.report = ReviseReport{{}, text.id, text.kind, {}, {}, true};
    } else {
      return;
    }
    for_hospitals.push_back(with_newest_text(std::move(stored), *parent));
  }

  static FileReport with_newest_text(FileReport stored, const Exam& exam) {
    const auto replace = [&](auto& command) {
      command.exam = exam.id;
      command.text = exam.reports.back().text;
      command.critical = exam.reports.back().critical;
    };
    std::visit(replace, stored.report);
    return stored;
  }

  const room::State& state_;
};

replies::StoredExam stored_exam(const View& v, const Exam& committed, Exam& copy) {
  copy.held_texts.clear();
  const replies::ExamDetail all = exam_detail(v, copy);
  const auto stored = std::ssize(copy.reports) - std::ssize(committed.reports);
  return {all.exam, {all.reports.end() - stored, all.reports.end()}};
}

}  // namespace

std::vector<FileReport> admitted_reports(const room::State& state,
                                         const std::vector<FileReport>& stored) {
  return StoredTexts(state, stored).for_hospitals;
}

replies::StoredExams stored_exams(const View& v, const std::string& name, std::string_view reason,
                                  const Viewer& viewer, std::vector<AuditedExam>& shown) {
  const Exam* named = name.empty() ? nullptr : find_named(v, name, viewer.only_hospital());
  if (name.empty()) reason = {};
  StoredTexts texts(v.state, v.kept);
  replies::StoredExams reply;
  for (auto& [id, copy] : texts.copies) {
    const Exam* exam = v.state.exams().find(id);
    if (!name.empty() && (!named || named->id != id)) continue;
    if (room::disclosure_of(viewer, *exam, v.state, reason) != Disclosure::clinical) continue;
    replies::StoredExam row = stored_exam(v, *exam, copy);
    if (row.reports.empty()) continue;
    shown.push_back(audited(*exam));
    reply.exams.push_back(std::move(row));
  }
  return reply;
}

}  // namespace vigie::views
