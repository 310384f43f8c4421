#include "nodes/vigie/query/status_problems.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {
namespace {

std::string since_text(UtcTime at) {
  return utc_now() - at < 24_h ? seconds_text(at) : moment_text(at);
}

using presentation::ProblemKind;

std::string alert_page(const char* anchor) {
  return std::string("ops/docs/runbook-alerts.md#") + anchor;
}

std::string problem_text(const replies::Status& status, const replies::Problem& row) {
  const ProblemKind kind = presentation::problem_kind(row.kind);
  if (kind >= ProblemKind::awaits_confirmation && kind <= ProblemKind::local_room_closing) {
    const auto centre = std::ranges::find(status.sites, row.centre, &replies::CentreStatus::site);
    const bool is_other = centre != status.sites.end() && centre->local_room;
    return row.centre + ": " +
           local_work_summary(is_other ? *centre->local_room : status.local_room);
  }
  return row.what + (row.urgency ? fmt::format(" ({})", name_of(*row.urgency)) : "") +
         (row.since ? ", since " + since_text(row.since) : "") +
         (row.until ? ", on " + moment_text(*row.until) : "") +
         (row.phone.empty() ? "" : "; phone " + row.phone);
}

}  // namespace

std::string local_work_summary(const replies::LocalRoom& local) {
  if (!has_local_work(local)) return {};
  if (local.state == LocalState::awaiting)
    return "cut off, and waiting for `vigie local confirm` to work alone";
  std::string text = local.state == LocalState::returning ? "back in the shared room"
                                                          : "local work not handed over";
  if (local.frozen) text = "local room FROZEN by a quarantine: nobody can read its exams there";
  if (local.state == LocalState::open) text = "WORKING ALONE since " + seconds_text(local.since);
  text += fmt::format(" (local exams: {}{}, stored HL7 messages: {})", local.exams,
                      local.waiting > 0 ? fmt::format(" of which {} waiting", local.waiting) : "",
                      local.stored_messages);
  if (!local.steady_in_ms) return text;
  if (*local.steady_in_ms == 0_ms) return text + "; its local room closes once it is empty";
  return fmt::format(
      "{}; its local room closes after {} s more of service, or on `vigie local return`", text,
      (local.steady_in_ms->value + 999) / 1000);
}

StatusProblem explain(const replies::Outstanding& row) {
  using enum replies::OutstandingKind;
  const std::string since = seconds_text(row.since);
  const std::string phone = "phone the hospital" + (row.phone.empty() ? "" : " on " + row.phone);
  const auto line = [&](const std::string& title, const std::string& text, const char* anchor) {
    const std::string urgency(row.urgency ? name_of(*row.urgency) : "");
    return StatusProblem{
        support::join_filled({title, row.exam.value_or(""), urgency, row.establishment}, " ") +
            ": " + text,
        alert_page(anchor)};
  };
  const auto side = [&](const std::string& text) {
    return line("SIDE CHANGED", text, "vigiesideunacknowledged");
  };
  switch (row.kind) {
    case side_after_report:
      return side("its signed report may have the wrong side, unacknowledged since " + since +
                  "; " + phone);
    case side_stored:
      return side("only " + row.site + " knows; phone the other centres, which show the old side");
    case side_changed:
      return side("not acknowledged since " + since);
    case local_wait:
      return line("WAITING", "in the local room of " + row.site + " since " + since,
                  "vigieexamwaits");
    case resend:
      return line("RESEND",
                  fmt::format("what it sent to {} from {} to {} may be lost; {}", row.site,
                              moment_text(row.since),
                              row.until ? moment_text(*row.until + 1_s) : "the recovery", phone),
                  "vigieresendneeded");
    default:  // of a newer release
      return line(row.extras.name("kind", row.kind), "since " + since, "first-steps");
  }
}

ProblemLines problem_lines(const replies::Status& status) {
  ProblemLines lines;
  for (const replies::Outstanding& row : status.outstanding) lines.to_do.push_back(explain(row));
  for (const replies::Problem& row : status.problems.value_or(std::vector<replies::Problem>{})) {
    const ProblemKind kind = presentation::problem_kind(row.kind);
    // `outstanding` has these with their exams and periods.
    if (kind == ProblemKind::side_unacknowledged || kind == ProblemKind::resend_needed) continue;
    auto& group = row.severity == replies::Severity::warning  ? lines.warnings
                  : row.role == replies::Responder::duty_head ? lines.to_do
                                                              : lines.troubles;
    group.push_back({problem_text(status, row), row.runbook});
  }
  return lines;
}

}  // namespace vigie::cli
