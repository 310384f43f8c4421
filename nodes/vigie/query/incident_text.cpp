#include "nodes/vigie/query/incident_text.hpp"

#include <fmt/core.h>

#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"
#include "messages/workflow/report_view.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace {

/// "LYS-7K2Q p0 ch-gap"
std::string exam_label(const auto& row) {
  const std::string urgency(row.urgency ? name_of(*row.urgency) : "");
  return support::join_filled({row.exam, urgency, row.establishment}, " ");
}

bool is_urgent_report(const replies::StoredIncident& row) {
  return row.urgency && *row.urgency <= Urgency::p1;
}

bool is_urgent_report(const replies::DeliveryIncident& row) {
  return (row.version || row.preliminary) && row.urgency && *row.urgency <= Urgency::p1;
}

std::string phone_advice(const auto& row) {
  if (!is_urgent_report(row)) return row.phone.empty() ? "" : "; phone " + row.phone;
  return "; PHONE THE RESULT: " +
         (row.phone.empty() ? "`vigie exam " + row.exam + "` shows the number" : row.phone);
}

std::string delivery_reason(const replies::DeliveryIncident& row) {
  if (row.state == replies::DeliveryStatus::failed) {
    return fmt::format("delivery to {} failed{} and is {} retried", row.recipient,
                       row.detail.empty() ? "" : " (" + on_one_line(row.detail) + ')',
                       row.retrying ? "still" : "not");
  }
  if (row.reason == replies::DeliveryProblem::centre_out_of_service) {
    return row.owner + ", which has to send it, is out of service";
  }
  return fmt::format("{} does not acknowledge it ({} keeps trying)", row.recipient, row.owner);
}

std::string delivery_line(const replies::DeliveryIncident& row) {
  const std::string what = presentation::message_name(row, Language::english);
  return fmt::format("undelivered {}: {}, waiting since {}; {}{}", exam_label(row), what,
                     seconds_text(row.since), delivery_reason(row), phone_advice(row));
}

std::string stored_line(const replies::StoredIncident& row) {
  return fmt::format(
      "undelivered {}: report by {}, waiting since {}; stored at {} until it is back in service{}",
      exam_label(row), row.author, seconds_text(row.since), row.site.value_or("this centre"),
      phone_advice(row));
}

std::string late_line(const replies::WaitingExam& row) {
  return fmt::format("LATE {}: {}, {} {}", exam_label(row), row.extras.name("state", row.state),
                     row.state == ExamState::requested ? "unclaimed since" : "was due at",
                     seconds_text(row.since));
}

std::string wait_group_line(const replies::WaitGroup& row) {
  return fmt::format(
      "wait {} {}: {}, since {}, stage {}{}", row.exam, name_of(row.urgency),
      presentation::wait_label(row.wait, Language::english), seconds_text(row.since),
      row.extras.name("stage", row.stage),
      row.count > 1 ? fmt::format("; {} more: `vigie exams due`", row.count - 1) : "");
}

std::string parked_line(const replies::ParkedIncident& row) {
  return fmt::format("late report for closed or unknown exam {}, by {} at {}", row.exam, row.author,
                     seconds_text(row.at));
}

std::string images_line(const replies::WaitingExam& row) {
  return fmt::format("images missing {}: {} since {}", exam_label(row),
                     row.extras.name("state", row.state), seconds_text(row.since));
}

std::string task_line(const replies::TaskIncident& row) {
  return fmt::format("task {}: {}, due at {}{}{}", exam_label(row),
                     row.extras.name("task", row.task), seconds_text(row.due_at),
                     row.overdue ? ", OVERDUE" : "",
                     row.phone.empty() ? "" : "; phone " + row.phone);
}

std::string refused_line(const replies::RefusedMessage& row) {
  return fmt::format("REFUSED {} on {} at {}: {}{}",
                     support::join_filled({row.establishment, row.control, row.order}, " "),
                     row.feed, seconds_text(row.since), on_one_line(row.reason),
                     row.phone.empty() ? "" : "; phone " + row.phone);
}

/// The command has more detailed lines for these.
bool has_own_lines(const replies::Problem& row) {
  using enum presentation::ProblemKind;
  const auto kind = presentation::problem_kind(row.kind);
  return kind == urgent_undelivered || kind == report_undelivered || kind == order_refused ||
         kind == no_service;
}

}  // namespace

std::vector<std::string> incident_lines(const replies::Incidents& incidents,
                                        replies::Status status) {
  std::vector<std::string> p0, p1, rest;
  const auto group_of = [&](const auto& report) -> std::vector<std::string>& {
    return !is_urgent_report(report) ? rest : report.urgency == Urgency::p0 ? p0 : p1;
  };
  if (status.problems) std::erase_if(*status.problems, has_own_lines);
  const ProblemLines listed = problem_lines(status);
  for (const StatusProblem& one : listed.to_do) rest.push_back(one.what);
  for (const StatusProblem& one : listed.troubles) rest.push_back(one.what);
  for (const auto& row : incidents.refused) rest.push_back(refused_line(row));
  for (const auto& row : incidents.late) rest.push_back(late_line(row));
  for (const auto& row : incidents.waits) rest.push_back(wait_group_line(row));
  for (const auto& row : incidents.deliveries) group_of(row).push_back(delivery_line(row));
  for (const auto& row : incidents.kept) group_of(row).push_back(stored_line(row));
  for (const auto& row : incidents.parked) rest.push_back(parked_line(row));
  for (const auto& row : incidents.images) rest.push_back(images_line(row));
  for (const auto& row : incidents.tasks) rest.push_back(task_line(row));
  for (const StatusProblem& one : listed.warnings) rest.push_back("warning: " + one.what);
  p0.insert(p0.end(), p1.begin(), p1.end());
  p0.insert(p0.end(), rest.begin(), rest.end());
  return p0;
}

}  // namespace vigie::cli
