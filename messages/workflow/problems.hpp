// The one list of problems. `status`, `doctor`, `incidents`, the metric vigie_problem and the board
// all compute it here from a node's replies, so they agree.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/incidents.hpp"
#include "messages/replies/status.hpp"
#include "messages/types/base/reason.hpp"

namespace vigie::presentation {

enum class ProblemKind : std::uint8_t {
#define PROBLEM(kind, ...) kind,
#include "messages/workflow/problem_kinds.inc"
#undef PROBLEM
};
/// `unrecognised` for a kind of a newer release.
ProblemKind problem_kind(std::string_view name);

struct ProblemFacts {
  replies::Status status;
  std::optional<replies::Incidents> incidents;  ///< nothing: the query has failed or was refused
  UtcTime now;
  std::optional<replies::Incidents> local_incidents = {};  ///< of `served_by`'s local room
  bool may_list_incidents = true;  ///< false: the key may not ask, so their absence is no problem
};

/// Most severe first. Never empty if the node is out of service or the query has failed.
std::vector<replies::Problem> problems(const ProblemFacts& facts,
                                       Language language = Language::english);

/// The part of problems() that Status::expiries gives: every token, and the first few of each other
/// kind with a count of the rest.
std::vector<replies::Problem> expiry_problems(const replies::Status& status, UtcTime now,
                                              Language language);

/// Fills in the kind's row of the table.
replies::Problem describe_problem(ProblemKind kind, const std::string& subject,
                                  const std::string& centre, const std::string& detail,
                                  Language language);
/// The kind for an alert's name, if only Prometheus can detect it.
std::optional<ProblemKind> prometheus_only_kind(std::string_view alert);

bool is_in_service(const replies::CentreStatus& centre);
/// The centre awaits a confirmation, or has a local room or stored messages.
bool has_local_work(const replies::LocalRoom& local);
/// False if the size is unknown (0).
inline bool is_disk_filling(std::int64_t free_bytes, std::int64_t size_bytes) {
  return free_bytes < size_bytes / 100 * 15;
}
/// "700 ms", "35 s", "12 min", "5 h", "400 days": rounded down, and at least 2 of its unit.
std::string duration_text(Millis span);

}  // namespace vigie::presentation
