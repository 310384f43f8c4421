// The room actor's share of the audit trail (ops/docs/audit.md): it records the commands that
// entered the log here, and has the trail's checkpoints witnessed. QueryRunner records the queries.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class Auditing : Part {
 public:
  /// What must be looked up before a command is applied, since it may close its exam.
  struct Subject {
    ExamId exam;
    std::string sealed;               ///< only if the command has a reason
    std::vector<Subject> steps = {};  ///< of a Batch
  };

  Auditing(Shell& shell, Local local);

  /// Nothing: the entry gets no line in this node's trail.
  std::optional<Subject> before(LogIndex index, const Proposal& proposal) const;
  /// Call it before anything replies to the command's sender.
  void applied(const Proposal& proposal, const Answer& answer, Subject subject);
  /// Notes that the entries after `from` were replaced by a snapshot, and so have no lines.
  void skipped(LogIndex from);
  /// Once a second: proposes the trail's newest checkpoint, unless it is in the log already.
  void witness(Now now);

 private:
  bool is_of_this_process(const Proposal& proposal) const;
  Accessor sender_of(const Proposal& proposal) const;
  Subject subject_of(const Command& command) const;
  void record_batch(const Proposal& proposal, const Answer& answer, std::vector<Subject> subjects);
  void record_witness(const WitnessAudit& head);

  Local local_;
  LogIndex recorded_;  ///< the last entry that has a line
  std::optional<AuditHead> witnessed_;
  bool is_proposing_ = false;
};

}  // namespace vigie::actors
