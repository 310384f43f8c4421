#include "actors/core/delivery/provisional_report.hpp"

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>

#include "actors/core/delivery/report_printing.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::delivery {
namespace {

/// The exam's next version, had the shared room accepted `stored`.
Report as_next_version(const Exam& exam, const FileReport& stored) {
  Report report;
  report.id = report_of(stored);
  report.version = next(newest_version(exam));
  const auto* revised = std::get_if<ReviseReport>(&stored.report);
  report.kind = revised ? revised->kind : ReportKind::final_;
  report.author = stored.author;
  report.site = exam.reading_site;
  report.index = {std::numeric_limits<std::uint64_t>::max()};
  report.at = stored.written;
  std::visit(
      [&](const auto& written) {
        report.text = written.text;
        report.critical = written.critical;
      },
      stored.report);
  return report;
}

/// The hospital has this text already, or was told that the exam is reported or over.
bool is_outdated(const Exam& exam, const FileReport& stored) {
  return std::ranges::count(exam.reports, report_of(stored), &Report::id) > 0 ||
         (!is_open(exam) && !std::holds_alternative<ReviseReport>(stored.report));
}

}  // namespace

std::vector<std::shared_ptr<const DeliveryJob>> stored_report_jobs(
    Exam exam, const std::vector<FileReport>& stored, const Directory& directory,
    Millis utc_offset) {
  std::vector<std::shared_ptr<const DeliveryJob>> jobs;
  const Establishment* hospital = directory.establishment(exam.request.establishment);
  if (hospital == nullptr) return jobs;
  exam.flags = exam.flags | ExamFlag::goes_preliminary;
  for (const FileReport& one : stored) {
    if (exam_of(one) != exam.id || is_outdated(exam, one)) continue;
    exam.reports.push_back(as_next_version(exam, one));
    DeliveryJob job;
    job.exam = exam.id;
    job.exam_number = exam_number(directory, exam.id);
    job.record = exam;
    job.version = exam.reports.back().version;
    job.signed_at = {(exam.signed_at + utc_offset).value};
    job.has_dated_id = true;
    if (const Person* author = directory.person(one.author)) {
      job.author = author->name;
      job.author_rpps = author->rpps;
    }
    for (const std::string& feed : hospital->recipients) {
      job.feed = feed;
      jobs.push_back(std::make_shared<DeliveryJob>(job));
      ++job.recipient;
    }
  }
  return jobs;
}

}  // namespace vigie::delivery
