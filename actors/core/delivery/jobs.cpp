#include "actors/core/delivery/jobs.hpp"

#include <utility>

#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/identities.hpp"

namespace vigie::delivery {
namespace {

/// The person who refused or cancelled the exam; 0 if a rule or the hospital's system did.
PersonId ended_by(const Exam& exam) {
  for (const TimelineItem& item : exam.timeline) {
    if (is_event(item, EventKind::exam_refused) || is_event(item, EventKind::exam_cancelled))
      return item.by;
  }
  return {};
}

void set_chart(Request& request, const FormerChart& chart) {
  const hl7::Sealed former = hl7::unsealed(chart.sealed);
  hl7::Sealed sealed = hl7::unsealed(request.sealed);
  sealed.pid = former.pid;
  sealed.pv1 = former.pv1;
  sealed.identity = former.identity;
  sealed.former = former.former;
  request.sealed = hl7::seal_or(std::move(sealed), chart.sealed);
  request.patient_key = chart.patient;
}

/// Leaves the versions that the chart can have received, followed by their withdrawal.
void end_with_withdrawal(Exam& exam, const Delivery& row, const FormerChart& chart) {
  Report withdrawal;
  withdrawal.kind = ReportKind::withdrawal;
  withdrawal.text = "cet examen n'est pas celui de ce patient";
  withdrawal.at = row.issued_at;
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::late || report.at > row.issued_at) continue;
    withdrawal.author = report.author;
    withdrawal.revision = report.revision;
    if (report.kind == ReportKind::withdrawal && report.at >= chart.until)
      withdrawal.text = report.text;
  }
  std::erase_if(exam.reports, [&](const Report& report) { return report.at > chart.until; });
  withdrawal.version = next(newest_version(exam));
  exam.reports.push_back(std::move(withdrawal));
}

}  // namespace

std::optional<DeliveryJob> job_for(const Exam& exam, const Delivery& row,
                                   const Directory& directory) {
  const Establishment* hospital = directory.establishment(exam.request.establishment);
  DeliveryJob job;
  if (hospital) job.feed = feed_of(row, *hospital);
  if (job.feed.empty()) return std::nullopt;
  job.exam = exam.id;
  job.exam_number = exam_number(directory, exam.id);
  job.record = exam;
  job.record.reason = reason_of(exam, directory);
  job.version = row.version;
  job.recipient = row.recipient;
  if (row.chart > 0 && row.chart <= exam.former_charts.size()) {
    const FormerChart& chart = exam.former_charts[row.chart - 1u];
    // The address is not a change of the order.
    if (exam.orders.empty()) job.record.orders = {{1, current_order(exam)}};
    set_chart(job.record.request, chart);
    if (row.kind() == DeliveryKind::chart_withdrawal) end_with_withdrawal(job.record, row, chart);
  }
  if (const Protocol* protocol = directory.protocol(exam.protocol))
    job.protocol_name = protocol->name;
  const bool is_recall = row.kind() == DeliveryKind::recall;
  const Report* report =
      is_recall && !exam.reports.empty() ? &exam.reports.back() : report_to_send(job);
  const PersonId by = report ? report->author : row.version ? exam.regulator : ended_by(exam);
  set_identities(job, directory, by, report ? report->revision : directory.revision());
  return job;
}

std::optional<DeliveryJob> unrecorded_job(Exam exam, ReportVersion version, const std::string& feed,
                                          const Directory& directory) {
  exam.deliveries = {{.version = version,
                      .recipient = unlisted_recipient,
                      .issued_at = exam.state_since,
                      .id_count = exam.protocol_version,
                      .feed = feed}};
  auto job = job_for(exam, exam.deliveries.front(), directory);
  if (job) job->is_sole_sender = true;
  return job;
}

Delivery row_of(const DeliveryJob& job) {
  const Delivery* row = find_row(job.record, job.version, job.recipient);
  return row ? *row : Delivery{};
}

bool is_current(const DeliveryJob& job, const Exam& exam) {
  if (!job.index) {
    return exam.protocol_version == job.record.protocol_version &&
           !has(exam.flags, ExamFlag::moved) && is_open(exam) == is_open(job.record);
  }
  const Delivery* row = find_row(exam, job.version, job.recipient);
  return row && row->state == DeliveryState::pending && row->owner == row_of(job).owner &&
         !is_replaced_since(exam, *row, job.index) && row == first_pending(exam, job.recipient);
}

}  // namespace vigie::delivery
