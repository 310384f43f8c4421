// The room actor's share of the audit trail (ops/docs/audit.md): it records the commands that
// entered the log here, and has the trail's checkpoints witnessed. QueryRunner records the queries.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/host/base/shell.hpp"

namespace vigie::actors {

/// The reason of an erasure or an objection; nullptr for any other command. The trail records no
/// other command's text, because clinicians write about the patient there.
const std::string* auditors_reason(const Command& command);

class Auditing : Part {
 public:
  /// What must be looked up before a command is applied, since it may close its exam.
  struct Subject {
    ExamId exam;
    EstablishmentId hospital;
    std::string order = {};
    std::shared_ptr<const Directory> directory = {};  ///< if the command can change rights
    std::vector<Subject> steps = {};                  ///< of a Batch
  };

  Auditing(Shell& shell, Local local);

  /// Nothing: the entry gets no line in this node's trail.
  std::optional<Subject> before(LogIndex index, const Proposal& proposal) const;
  /// Call it before anything replies to the command's sender.
  void applied(const Proposal& proposal, const Answer& answer, Subject subject);
  /// Gives the trail the names of the directory, if that has changed. Call it after each entry.
  void follow_directory();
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
  std::optional<std::uint32_t> directory_version_;
};

}  // namespace vigie::actors
