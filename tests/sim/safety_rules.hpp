// The safety rules of levels 11 to 13, in the shared room and in local rooms. They read the exams'
// records and call none of the room's predicates.
//
//   I24   a supervised reader's text becomes a version, other than a withdrawal, only after an
//         autonomous reader has countersigned or adopted it; below level 13, any signed review that
//         showed it counts
//   I25   an exam whose report was withdrawn has a new report, an open replacement reading or the
//         task new_report, and is archived only with a new report
//   I26   a reading that blocks its parent is at least as urgent as the parent
//   I30   an instruction to a hospital is recorded, and is received or has its call task in time
#pragma once

#include <array>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "actors/core/room/room.hpp"
#include "actors/host/host.hpp"
#include "tests/sim/basis_rules.hpp"
#include "tests/sim/findings.hpp"
#include "tests/sim/ledger_rules.hpp"
#include "tests/sim/text_rules.hpp"

namespace vigie::sim {

// clang-format off
#define VIGIE_SIM_EACH_KIND(X, what)                                                           \
  X(report_##what) X(ending_##what) X(preliminary_##what) X(protocol_##what)                   \
  X(not_cancelled_##what) X(chart_withdrawal_##what) X(recall_##what)
#define VIGIE_SIM_SAFETY_CASES(X)                                                              \
  X(signature_waits) X(revision_waits) X(signature_reviewed) X(revision_reviewed)              \
  X(other_text_after_review) X(request_changed) X(withdrawn_with_task_only)                    \
  X(withdrawn_with_reading_only) X(withdrawn_and_replaced) X(blocking_reading_raised)          \
  X(lowering_refused) X(local_review) X(local_withdrawal) X(local_blocking_reading)            \
  VIGIE_SIM_EACH_KIND(X, received) VIGIE_SIM_EACH_KIND(X, failed_over)                         \
  VIGIE_SIM_EACH_KIND(X, refused) VIGIE_SIM_EACH_KIND(X, overdue) X(message_superseded)        \
  X(retries_ended_by_person) X(filed_after_merge) X(filed_after_move)                          \
  X(withdrawn_from_former_chart) X(patient_changed_after_closing)                              \
  X(instruction_filed) X(instruction_opened) X(instruction_acknowledged) X(instruction_phoned) \
  X(instruction_overdue) X(injection_withdrawn) X(local_instruction)                           \
  X(region_sent) X(completed_by_region) X(report_countersigned) X(author_went_on)              \
  X(answer_seen) X(child_marked) X(returned_at_once) X(returned_to_queue)                      \
  X(revision_countersigned) X(split_countersigned) X(local_countersignature)                   \
  X(countersignature_stale) X(split_corrected) X(region_reviewed) X(answer_task_closed)        \
  X(second_opinion_sent) X(held_text_marked) X(late_text_marked) X(mark_outlasts_call)         \
  X(region_imported) X(answer_imported) X(mark_imported)                                       \
  X(side_changed_after_text) X(patient_changed_after_text) X(procedure_changed_after_text)     \
  X(harmless_change_after_text) X(changed_back_after_text) X(changed_locally_after_text)       \
  X(changed_with_report_pending) X(changed_with_listener_down) X(omitted_revision_held)        \
  X(superseded_text_followed_up) X(confirmed_by_reader) X(confirmed_for_chart)                 \
  X(confirmed_text_received) X(outdated_text_imported) X(level_rose_with_report_pending)       \
  X(outdated_text_forwarded) X(typed_heading_received) X(side_question_held)                   \
  X(side_question_sent) X(region_outdated) X(withdrawal_waits)
// clang-format on

/// The situations in which these rules, LedgerRules, TextRules and BasisRules can fail, for the
/// floors.
enum class SafetyCase {
#define X(name) name,
  VIGIE_SIM_SAFETY_CASES(X)
#undef X
};
inline constexpr std::string_view safety_case_names[] = {
#define X(name) #name,
    VIGIE_SIM_SAFETY_CASES(X)
#undef X
};

/// The words with which a simulated regulator withdraws an injection.
inline constexpr const char* no_injection_text = "Ne pas injecter";

/// A simulated reader has the same status for every exam.
bool is_supervised_reader(const Directory& directory, PersonId person);

class SafetyRules {
 public:
  using Counts = std::array<std::uint64_t, std::size(safety_case_names)>;

  explicit SafetyRules(Findings& findings) : findings_(findings) {}

  /// Applies the next entry to `room`, and checks the families of exams that it concerns.
  Answer apply(room::Room& room, FedTime at, const Proposal& proposal, room::Effects& effects);
  /// A node applies entries in batches, so these two replay its log on a room of their own.
  void follow_shared(const actors::Host& host) { replay(replays_[SiteId{}], host); }
  void follow_local(SiteId site, const actors::Host& host);
  void check_all(const room::State& state);

  /// The texts that a room has held, by the id under which they were sent.
  const std::map<ReportId, std::string>& held_texts() const { return held_texts_; }
  /// The room has these words under another id: in a split report, or as a countersigned draft.
  bool is_absorbed(ReportId report) const;
  /// It was returned to its author, and newer unsent texts have taken its place.
  bool was_displaced(ReportId report) const { return displaced_.contains(report); }
  const Counts& counts() const { return counts_; }
  LedgerRules& ledger() { return ledger_; }
  BasisRules& bases() { return bases_; }

 private:
  using Texts = std::set<std::string>;
  struct Replay {
    room::Room room;
    LogIndex checked;  ///< ahead of `room` if the log was compacted before it was replayed
  };
  /// An exam as it was last seen in one room.
  struct Seen {
    bool is_withdrawn = false;
    Urgency urgency = Urgency::p0;
    TimelineItem taken;  ///< a review's last assignment
    Texts shown;         ///< the texts that waited in its parent then
  };

  /// A command's sender and exam before it is applied.
  struct BeforeCommand {
    Role role = Role::node;
    ExamId exam;  ///< 0: it names none, or the level has no instructions
    ExamState state = ExamState::none;
    FedTime state_since;
    std::string protocol_text;
    std::vector<Instruction> instructions;
  };

  // instruction_rules.cpp
  static BeforeCommand before_command(const room::State& state, const Proposal& proposal);
  void check_instruction_is_recorded(const LedgerRules::Entry& entry, const BeforeCommand& before);
  void check_receipts(const LedgerRules::Entry& entry, const BeforeCommand& before);
  void check_call_task(const room::State& state, const Exam& exam);

  void replay(Replay& copy, const actors::Host& host);
  void check_family(const room::State& state, const Exam& parent);
  void follow_review(const room::State& state, const Exam& review, const Exam& parent);
  Texts reviewed_texts(const room::State& state, const Exam& exam) const;
  void check_versions(const room::State& state, const Exam& exam);
  void check_split_version(const room::State& state, const Exam& exam, const Report& version);
  void check_withdrawal(const room::State& state, const Exam& exam);
  void check_urgency(const room::State& state, const Exam& child, const Exam& parent);
  void follow_repeats(const Exam& exam, PersonId author, const ReviseReport& sent);
  void follow_returned_texts(const Exam& exam);
  void note_if_held(const room::State& state, const Proposal& proposal);
  void note_if_repeated(const room::State& state, const Command& command);
  void count_refusal(const room::State& state, const Answer& answer);
  void fail(const char* invariant, std::string what, const room::State& state, ExamId id);
  Seen& seen(const room::State& state, ExamId id) { return seen_[{state.local_room(), id}]; }
  void count(SafetyCase what, bool happened) {
    counts_[static_cast<std::size_t>(what)] += happened;
  }

  Findings& findings_;
  std::map<SiteId, Replay> replays_;  ///< centre 0: the shared room
  std::map<std::pair<std::uint64_t, ExamId>, Seen> seen_;
  std::map<ReportId, Texts> reviewed_;  ///< by the reviewer's report, whose id an import keeps
  std::set<std::pair<ReportId, std::string>> versions_;  ///< checked where they first appeared
  Texts reviewed_lines_;  ///< of all exams, because a region outlives its review and changes rooms
  Texts countersigned_drafts_, countersigned_texts_;
  std::set<ReportId> repeated_signatures_;
  std::map<ReportId, std::string> held_texts_;
  std::map<ExamId, ReportId> oldest_returned_;
  std::set<ReportId> displaced_;
  /// The other ids under which a held text was sent.
  std::map<std::pair<ReportId, PersonId>, std::set<ReportId>> repeats_;
  Counts counts_{};
  LedgerRules ledger_{findings_, counts_};
  TextRules texts_{findings_, counts_};
  BasisRules bases_{findings_, counts_};
};

}  // namespace vigie::sim
