// The list of problems (messages/workflow/problems.hpp) as the command line prints it.
#pragma once

#include <string>
#include <vector>

#include "messages/workflow/problems.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

struct StatusProblem {
  std::string what;
  std::string page;  ///< "ops/docs/runbook-rejoin.md"
};

using presentation::duration_text, presentation::has_local_work, presentation::is_in_service;

/// A local room's state and contents, to follow the centre's name. Empty without local work.
std::string local_work_summary(const replies::LocalRoom& local);
/// What to do about it. Every command prints this text.
StatusProblem explain(const replies::Outstanding& row);

struct ProblemLines {
  std::vector<StatusProblem> to_do;     ///< for the duty head; they fail `--check-exams`
  std::vector<StatusProblem> troubles;  ///< they fail `--check` too
  std::vector<StatusProblem> warnings;
};
ProblemLines problem_lines(const replies::Status& status);

}  // namespace vigie::cli
