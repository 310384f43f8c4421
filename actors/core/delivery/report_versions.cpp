#include "actors/core/delivery/report_versions.hpp"

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/read_back.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/identities.hpp"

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
  report.revision = stored.revision;
  std::visit(
      [&](const auto& written) {
        report.text = written.text;
        report.critical = written.critical;
      },
      stored.report);
  if (revised && report.kind == ReportKind::correction && !revised->drops_critical &&
      report.critical.empty())
    report.critical = critical_before(exam, report);
  return report;
}

/// The hospital has this text already, or was told that the exam is reported or over.
bool is_outdated(const Exam& exam, const FileReport& stored) {
  return std::ranges::count(exam.reports, report_of(stored), &Report::id) > 0 ||
         (!is_open(exam) && !std::holds_alternative<ReviseReport>(stored.report));
}

}  // namespace

ReportVersion newest_version(const Exam& exam) {
  ReportVersion newest;
  for (const Report& report : exam.reports) {
    if (is_version(report.kind)) newest = std::max(newest, report.version);
  }
  return newest;
}

const Report* version_of(const Exam& exam, ReportVersion version) {
  const auto at = std::find_if(exam.reports.begin(), exam.reports.end(), [&](const Report& r) {
    return is_version(r.kind) && r.version == version;
  });
  return at == exam.reports.end() ? nullptr : &*at;
}

const Report* report_to_send(const DeliveryJob& job) {
  if (delivery_kind(job.version) == DeliveryKind::chart_withdrawal)
    return version_of(job.record, newest_version(job.record));
  return job.version == preliminary_version ? preliminary_of(job.record)
                                            : version_of(job.record, job.version);
}

const Report* report_to_print(const Exam& exam, ReportVersion version) {
  if (version) return version_of(exam, version);
  const Report* newest = nullptr;
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::preliminary) newest = &report;
  }
  return newest;
}

std::vector<const Report*> before(const Exam& exam, const Report& report) {
  std::vector<const Report*> out;
  for (const Report& r : exam.reports) {
    if (is_version(r.kind) && r.version < report.version) out.push_back(&r);
  }
  std::sort(out.begin(), out.end(),
            [](const Report* a, const Report* b) { return a->version < b->version; });
  return out;
}

std::string text_of(const Report& report) {
  if (hl7::is_utf8(report.text) && hl7::is_rtf(report.text)) {
    return report.text +
           "\n(Ce compte rendu a été signé au format RTF. S'il est illisible, appelez le "
           "radiologue.)";
  }
  if (hl7::is_utf8(report.text)) return report.text;
  return hl7::decode_message(report.text, {}, '~', {}).text +
         "\n(Ce texte est arrivé dans un autre encodage que l'UTF-8 : il a été lu comme du "
         "Windows-1252.)";
}

std::string critical_before(const Exam& exam, const Report& report) {
  std::string finding;
  for (const Report* r : before(exam, report)) {
    if (r->kind != ReportKind::addendum || !r->critical.empty()) finding = r->critical;
  }
  return finding;
}

std::vector<std::string> preliminary_findings(const Exam& exam, const Report& report) {
  std::vector<std::string> out;
  const auto is_withdrawal = [](const Report* r) { return r->kind == ReportKind::withdrawal; };
  if (std::ranges::any_of(before(exam, report), is_withdrawal)) return out;
  for (const Report& r : exam.reports) {
    if (r.kind != ReportKind::preliminary || r.critical.empty()) continue;
    std::string finding = r.critical == "CRITIQUE" ? text_of(r) : r.critical;
    std::ranges::replace(finding, '\n', ' ');
    if (finding != report.critical && std::ranges::find(out, finding) == out.end()) {
      out.push_back(std::move(finding));
    }
  }
  // Of a preliminary report that a later one replaced, only the exam keeps the finding.
  if (!exam.critical.empty() &&
      std::ranges::count(exam.reports, exam.critical, &Report::critical) == 0) {
    out.push_back(exam.critical == "CRITIQUE" ? "appelez le radiologue" : exam.critical);
  }
  return out;
}

hl7::LocalTime exam_time(const Exam& exam, const TimeScale& dates, const LocalClock& clock) {
  const auto sealed = hl7::unseal(exam.request.sealed);
  const auto stated_time = sealed ? clock.read(sealed->exam_time) : hl7::LocalTime{};
  return stated_time.utc ? stated_time : clock.at(dates.utc(exam.first_image_at));
}

std::vector<std::shared_ptr<const DeliveryJob>> stored_report_jobs(
    Exam exam, const std::vector<FileReport>& stored, const Directory& directory,
    const TimeScale& dates) {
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
    job.dates = dates;
    job.has_dated_id = true;
    set_identities(job, directory, one.author, one.revision);
    for (const std::string& feed : hospital->recipients) {
      job.feed = feed;
      jobs.push_back(std::make_shared<DeliveryJob>(job));
      ++job.recipient;
    }
  }
  return jobs;
}

}  // namespace vigie::delivery
