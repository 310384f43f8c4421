#include "nodes/vigie/query/status_text.hpp"

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>
#include <vector>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace {

using TableRow = std::vector<std::string>;
constexpr const char* urgency_keys[] = {"p0", "p1", "p2", "p3"};

std::int64_t of_urgency(const Json& row, const char* key, const char* urgency) {
  const auto at = row.find(key);
  return at == row.end() ? 0 : at->value(urgency, std::int64_t{0});
}

/// "0/2/14/3"
std::string by_urgency(const Json& row, const char* key, int divisor) {
  std::string all;
  for (const char* urgency : urgency_keys) {
    all += (all.empty() ? "" : "/") + std::to_string(of_urgency(row, key, urgency) / divisor);
  }
  return all;
}

/// "3 (oldest 125 s)"
std::string undelivered_cell(const Json& row) {
  const std::int64_t oldest = row.value("oldest_undelivered_ms", std::int64_t{0}) / 1000;
  const std::string count = field(row, "undelivered");
  return oldest == 0 ? count : count + " (oldest " + std::to_string(oldest) + " s)";
}

/// A centre that is out of service cannot know that another one is in service.
std::string service_cell(const Json& status, const Json& row) {
  if (!service_problem(row).empty()) return "NO";
  if (!is_in_service(status)) return "unknown";
  return field(row, "via").empty() ? "yes" : "relayed";
}

TableRow header_row(bool is_wide) {
  TableRow cells = {"SITE", "IN SERVICE", "MODE", "RAFT", "MEMBER", "LAG", "CONTACT", "READERS"};
  if (!is_wide) return cells;
  cells.insert(cells.end(),
               {"VIA", "TERM", "COMMIT", "APPLIED", "DIGEST", "WAITING p0/1/2/3", "OLDEST s",
                "UNCLAIMED s", "LOCAL", "UNDELIVERED", "ARCHIVE", "VERSION"});
  return cells;
}

TableRow centre_row(const Json& status, const Json& r, bool is_wide) {
  const std::string contact = duration_text(Millis{r.value("last_contact_ms", std::int64_t{0})});
  TableRow cells = {field(r, "site"), service_cell(status, r), field(r, "mode"),
                    field(r, "raft"), field(r, "member"),      field(r, "lag"),
                    contact,          field(r, "readers")};
  if (!is_wide) return cells;
  cells.insert(
      cells.end(),
      {field(r, "via"), field(r, "term"), field(r, "commit_index"), field(r, "applied_index"),
       field(r, "digest").substr(0, 8), by_urgency(r, "waiting", 1),
       by_urgency(r, "oldest_wait_ms", 1000), by_urgency(r, "oldest_request_ms", 1000),
       field(r, "local_unreplicated"), undelivered_cell(r),
       r.value("archive_complete", true) ? "complete" : "copying", field(r, "version")});
  return cells;
}

/// Very long names of centres push the last columns out of the narrow table.
std::string centre_table(const Json& status, bool is_wide) {
  std::vector<TableRow> rows = {header_row(is_wide)};
  for (const Json& r : status.value("sites", Json::array())) {
    rows.push_back(centre_row(status, r, is_wide));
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
std::vector<std::string> release_lines(const Json& status) {
  std::map<std::string, std::string> centres;
  for (const Json& row : status.value("sites", Json::array())) {
    const std::string version = field(row, "version");
    if (version.empty()) continue;  // not heard since the answering node started
    std::string& names = centres[version];
    names += (names.empty() ? "" : ", ") + field(row, "site");
  }
  std::vector<std::string> lines;
  for (const auto& [version, names] : centres) {
    lines.push_back("release " + version + (centres.size() == 1 ? "" : ": " + names));
  }
  return lines;
}

/// Every row has the same figures: they are those of the whole federation.
std::string waiting_line(const Json& row) {
  std::string line;
  for (const char* urgency : urgency_keys) {
    const std::int64_t count = of_urgency(row, "waiting", urgency);
    if (count == 0) continue;
    const Millis oldest{of_urgency(row, "oldest_wait_ms", urgency)};
    line += (line.empty() ? "" : ", ") + std::to_string(count) + ' ' + urgency + " (oldest " +
            duration_text(oldest) + ')';
  }
  return "waiting for a reader: " + (line.empty() ? "none" : line);
}

std::string duty_line(const Json& duty) {
  const std::string head = field(duty, "head"), deputy = field(duty, "deputy");
  if (head.empty()) return "nobody has the duty; a duty head takes it with `vigie duty`";
  std::string line =
      "duty " + field(duty, "number") + ": " + head + " since " + field(duty, "since");
  if (!deputy.empty()) line += ", deputy " + deputy;
  if (!field(duty, "offered_to").empty()) line += ", offered to " + field(duty, "offered_to");
  if (!field(duty, "lost_since").empty()) {
    line += ", unreachable since " + field(duty, "lost_since");
  }
  return with_local_times(std::move(line));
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

std::string status_text(const Json& status, bool is_wide) {
  std::vector<std::string> lines = release_lines(status);
  lines.insert(lines.begin(), "answer from " + field(status, "served_by") + " at log index " +
                                  field(status, "as_of"));
  const Json sites = status.value("sites", Json::array());
  if (!sites.empty()) lines.push_back(waiting_line(sites.front()));
  lines.push_back(duty_line(status.value("duty", Json::object())));
  for (const StatusProblem& one : troubles(status)) lines.push_back("problem: " + one.what);
  for (const StatusProblem& one : warnings(status)) lines.push_back("warning: " + one.what);

  std::string text = centre_table(status, is_wide) + '\n';
  for (const std::string& line : lines) text += is_wide ? line + '\n' : wrapped_line(line);
  return text;
}

}  // namespace vigie::cli
