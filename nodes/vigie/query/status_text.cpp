#include "nodes/vigie/query/status_text.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <sstream>
#include <vector>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace {

using TableRow = std::vector<std::string>;

std::int64_t cell_number(std::uint32_t count) { return count; }
std::int64_t cell_number(Millis span) { return span.value / 1000; }

/// "0/2/14/3"
template <class Value>
std::string by_urgency(std::map<Urgency, Value> values) {
  return fmt::format("{}/{}/{}/{}", cell_number(values[Urgency::p0]),
                     cell_number(values[Urgency::p1]), cell_number(values[Urgency::p2]),
                     cell_number(values[Urgency::p3]));
}

/// "3 (oldest 125 s)"
std::string undelivered_cell(const replies::CentreStatus& row) {
  const std::int64_t oldest = cell_number(row.oldest_undelivered_ms);
  if (oldest == 0) return std::to_string(row.undelivered);
  return fmt::format("{} (oldest {} s)", row.undelivered, oldest);
}

/// A centre that is out of service cannot know that another one is in service.
std::string service_cell(const replies::Status& status, const replies::CentreStatus& row) {
  if (!is_in_service(row)) return "NO";
  if (!status.in_service) return "unknown";
  return row.via.empty() ? "yes" : "relayed";
}

TableRow header_row(bool is_wide) {
  TableRow cells = {"SITE", "IN SERVICE", "MODE", "RAFT", "MEMBER", "LAG", "CONTACT", "READERS"};
  if (!is_wide) return cells;
  cells.insert(cells.end(),
               {"VIA", "TERM", "COMMIT", "APPLIED", "DIGEST", "WAITING p0/1/2/3", "OLDEST s",
                "UNCLAIMED s", "LOCAL", "UNDELIVERED", "ARCHIVE", "VERSION"});
  return cells;
}

TableRow centre_row(const replies::Status& status, const replies::CentreStatus& r, bool is_wide) {
  TableRow cells = {r.site,
                    service_cell(status, r),
                    r.extras.name("mode", r.mode),
                    r.extras.name("raft", r.raft),
                    r.extras.name("member", r.member),
                    std::to_string(r.lag),
                    duration_text(r.last_contact_ms),
                    std::to_string(r.readers)};
  if (!is_wide) return cells;
  cells.insert(cells.end(),
               {r.via, std::to_string(r.term.value), std::to_string(r.commit_index.value),
                std::to_string(r.applied_index.value), r.digest.substr(0, 8), by_urgency(r.waiting),
                by_urgency(r.oldest_wait_ms), by_urgency(r.oldest_request_ms),
                std::to_string(r.local_unreplicated), undelivered_cell(r),
                r.archive_complete ? "complete" : "copying", r.version});
  return cells;
}

/// Very long names of centres push the last columns out of the narrow table.
std::string centre_table(const replies::Status& status, const replies::Status& shared,
                         bool is_wide) {
  std::vector<TableRow> rows = {header_row(is_wide)};
  for (const replies::CentreStatus& r : status.sites) {
    rows.push_back(centre_row(shared, r, is_wide));
  }
  while (true) {
    std::stringstream table;
    write_table(table, rows);
    std::size_t longest = 0;
    for (std::string line; std::getline(table, line);) longest = std::max(longest, line.size());
    if (is_wide || longest <= status_columns || rows.front().size() == 2) return table.str();
    for (TableRow& row : rows) row.pop_back();
  }
}

/// One line for each release; a single release needs no list of centres.
std::vector<std::string> release_lines(const replies::Status& status) {
  std::map<std::string, std::vector<std::string>> centres;
  for (const replies::CentreStatus& row : status.sites) {
    if (row.version.empty()) continue;  // not heard since the answering node started
    centres[row.version].push_back(row.site);
  }
  std::vector<std::string> lines;
  for (const auto& [version, names] : centres) {
    lines.push_back("release " + version +
                    (centres.size() == 1 ? "" : ": " + support::join(names, ", ")));
  }
  return lines;
}

/// Every row has the same figures: they are those of the whole federation.
std::string waiting_line(const replies::CentreStatus& row) {
  std::map<Urgency, Millis> oldest = row.oldest_wait_ms;
  std::vector<std::string> parts;
  for (const auto& [urgency, count] : row.waiting) {
    if (count == 0) continue;
    parts.push_back(
        fmt::format("{} {} (oldest {})", count, name_of(urgency), duration_text(oldest[urgency])));
  }
  return "waiting for a reader: " + (parts.empty() ? "none" : support::join(parts, ", "));
}

std::string local_waits(const replies::Status& status) {
  std::size_t count = status.local_room.waiting;
  for (const replies::CentreStatus& row : status.sites)
    count += row.local_room ? row.local_room->waiting : 0;
  return count == 0 ? "" : fmt::format(" in the shared room; WAITING IN LOCAL ROOMS: {}", count);
}

std::string duty_line(const replies::DutyStatus& duty) {
  if (duty.head.empty()) return "nobody has the duty; a duty head takes it with `vigie duty`";
  std::string line =
      fmt::format("duty {}: {} since {}", duty.number, duty.head, moment_text(duty.since));
  if (!duty.deputy.empty()) line += ", deputy " + duty.deputy;
  if (!duty.offered_to.empty()) line += ", offered to " + duty.offered_to;
  if (duty.lost_since) line += ", unreachable since " + moment_text(duty.lost_since);
  return line;
}

/// Breaks at spaces, and indents the following lines.
std::string wrapped_line(std::string rest) {
  const std::string indent = "  ";
  std::string text;
  while (rest.size() > status_columns) {
    const std::size_t space = rest.rfind(' ', status_columns);
    if (space == std::string::npos || space < indent.size()) break;  // one long word
    text += rest.substr(0, space) + '\n';
    rest = indent + rest.substr(space + 1);
  }
  return text + rest + '\n';
}

}  // namespace

std::string status_text(const replies::Status& status, bool is_wide,
                        const replies::Status* freshest) {
  const replies::Status& shared = freshest ? *freshest : status;
  std::vector<std::string> lines = release_lines(status);
  lines.insert(lines.begin(),
               fmt::format("answer from {} at log index {}", status.served_by, status.as_of.value));
  if (!shared.sites.empty())
    lines.push_back(waiting_line(shared.sites.front()) + local_waits(status));
  lines.push_back(duty_line(shared.duty));
  const ProblemLines listed = problem_lines(status);
  for (const StatusProblem& one : listed.to_do) lines.push_back("to do: " + one.what);
  for (const StatusProblem& one : listed.troubles) lines.push_back("problem: " + one.what);
  for (const StatusProblem& one : listed.warnings) lines.push_back("warning: " + one.what);

  std::string text = centre_table(status, shared, is_wide) + '\n';
  for (const std::string& line : lines) text += is_wide ? line + '\n' : wrapped_line(line);
  return printable(text);
}

}  // namespace vigie::cli
