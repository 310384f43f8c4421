// The list of problems (messages/workflow/problems.hpp). It holds no patient data.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// A fault of a node, board or gateway that the status does not show.
struct HealthFinding {
  std::string kind;  ///< As in a problem.
  std::string subject = {};
  std::string centre = {};
  std::optional<UtcTime> until = {};  ///< When a certificate ends.
  Extras extras = {};
};

/// Exams that cannot close by themselves, and to which nothing has happened for a week.
struct IdleExams {
  std::uint32_t count = 0;
  std::uint32_t urgent = 0;  ///< Those that would page if they were not idle.
  /// Exams that have been idle, or had an unsettled critical result, for longer than `keep_closed`.
  std::uint32_t beyond_retention = 0;
  UtcTime since;  ///< The last activity of the oldest.
  Extras extras = {};
};

/// `page`: act now. `ticket`: on the next working day. `warning`: no check fails.
enum class Severity : std::uint8_t { unrecognised, page, ticket, warning };
std::string_view name_of(Severity value);

/// Whom to call. `both`: the engineer and the duty head.
enum class Responder : std::uint8_t { unrecognised, engineer, duty_head, both, site_lead };
std::string_view name_of(Responder value);

/// @name ListedProblem
struct Problem {
  std::string kind;  ///< Such as `disk_full`.
  Severity severity = Severity::unrecognised;
  Responder role = Responder::unrecognised;
  std::string subject;  ///< A centre, hospital, feed, PACS or person; empty for the federation.
  std::string centre;   ///< The centre concerned, if any.
  std::string scope;    ///< `federation`, or the only centre that can see the repair.
  std::string phone;    ///< The hospital's; on a board also the centre's.
  std::optional<Urgency> urgency;
  std::string feed;              ///< Of an HL7 link.
  std::string reason;            ///< That link's `cause`.
  UtcTime since;                 ///< Empty if unknown.
  std::optional<UtcTime> until;  ///< When the subject ends or ended.
  std::string what;
  std::string step;     ///< What to do next.
  std::string runbook;  ///< Its path in the manual.
  Extras extras;
};

struct ProblemList {
  UtcTime now;
  std::vector<Problem> problems;  ///< Most severe first.
  std::vector<Problem> alerts;    ///< Those named by `alert` that only Prometheus can detect.
  DirectoryName duty_head;
};

}  // namespace vigie::replies
