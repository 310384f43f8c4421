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

/// An older node sends no `reason`, so the state decides first.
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

std::string link_line(const replies::LinkIncident& row) {
  return fmt::format("HL7 link {} {} ({} at {}): {} {}{}", row.inbound ? "from" : "to",
                     row.establishment, row.feed, row.site,
                     presentation::label(presentation::Group::link, row.cause, Language::english),
                     row.since ? "since " + seconds_text(row.since)
                               : "(expires " + clock_text(row.certificate_ends_at) + ")",
                     row.phone.empty() ? "" : "; phone " + row.phone);
}

std::string slowed_line(const replies::SlowedKey& row) {
  return fmt::format(
      "key {} ({}) is slowed at {}: its program asks for more than its budget; see "
      "client-budgets.md",
      row.key.value, row.person, row.site);
}

std::string slowed_line(const replies::SlowedHospital& row) {
  return fmt::format(
      "hospital {} is slowed at {}: its HL7 feed has a backlog, and its new orders may wait behind "
      "it; see client-budgets.md",
      row.establishment, row.site);
}

/// Empty if nothing is wrong.
std::string centre_line(const replies::CentreIncident& row) {
  std::vector<std::string> faults;
  if (!row.reachable) faults.emplace_back("out of service");
  if (row.draining) faults.emplace_back("draining");
  if (row.degraded) faults.emplace_back("in degraded mode");
  if (row.closed_posts > 0) faults.push_back(fmt::format("posts closed: {}", row.closed_posts));
  return faults.empty() ? "" : fmt::format("centre {}: {}", row.site, support::join(faults, ", "));
}

}  // namespace

std::vector<std::string> incident_lines(const replies::Incidents& incidents) {
  std::vector<std::string> p0, p1, rest;
  const auto group_of = [&](const auto& report) -> std::vector<std::string>& {
    return !is_urgent_report(report) ? rest : report.urgency == Urgency::p0 ? p0 : p1;
  };
  if (incidents.outstanding) {
    for (const auto& row : *incidents.outstanding) rest.push_back(explain(row).what);
  }
  for (const auto& row : incidents.centres) rest.push_back(centre_line(row));
  std::erase(rest, "");
  for (const auto& row : incidents.links) rest.push_back(link_line(row));
  for (const auto& row : incidents.refused) rest.push_back(refused_line(row));
  for (const auto& row : incidents.late) rest.push_back(late_line(row));
  for (const auto& row : incidents.deliveries) group_of(row).push_back(delivery_line(row));
  for (const auto& row : incidents.kept) group_of(row).push_back(stored_line(row));
  for (const auto& row : incidents.parked) rest.push_back(parked_line(row));
  for (const auto& row : incidents.images) rest.push_back(images_line(row));
  for (const auto& row : incidents.tasks) rest.push_back(task_line(row));
  for (const auto& row : incidents.slowed) rest.push_back(slowed_line(row));
  for (const auto& row : incidents.slowed_hospitals) rest.push_back(slowed_line(row));
  p0.insert(p0.end(), p1.begin(), p1.end());
  p0.insert(p0.end(), rest.begin(), rest.end());
  return p0;
}

}  // namespace vigie::cli
