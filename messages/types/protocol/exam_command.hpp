// Commands about an exam under way, beyond the straight line from request to report: protocol
// revised, urgency changed, paused, set aside, taken over, read once more, reported again.
//
// Part of command.hpp, which includes it. Every reason is 1 to 128 bytes and is kept as a note.
#pragma once

#include <cstdint>
#include <string>

#include "messages/types/base/ids.hpp"
#include "messages/types/exam.hpp"

namespace vigie {

/// Names an exam by id, or by its hospital's order number when `id` is 0.
struct ExamRef {
  ExamId id;
  OrderKey key;
  /// Whose it must be, where it is named by its number: hospitals use numbers again. 0: anybody's.
  PatientKey patient = {};
  bool operator==(const ExamRef&) const = default;
};

// Regulation.

/// T8: another protocol, before acquisition; a new version, to be acknowledged anew.
struct ReviseProtocol {
  ExamId exam;
  std::string protocol;
  std::string reason;
  std::string instructions = {};  ///< replace those of the previous version; level 9
  std::uint32_t revision = 0;     ///< Stops::revision() as it was shown; 0: not stated
  Checklist checklist = {};
  bool operator==(const ReviseProtocol&) const = default;
};
/// The technologist has seen the protocol in that version (F4).
struct AckProtocol {
  ExamRef exam;
  std::uint16_t version = 0;
  bool operator==(const AckProtocol&) const = default;
};
/// The hospital has opened that version of the report (T53).
struct AckReport {
  ExamRef exam;
  ReportVersion version;
  bool operator==(const AckReport&) const = default;
};
/// The sender has seen the instructions that are addressed to their role (T57).
struct AckInstructions {
  ExamRef exam;
  std::uint32_t through = 0;  ///< the newest Instruction::number shown; 0: only the oldest
  bool only_opened = false;   ///< they were displayed, and the person has confirmed nothing
  bool operator==(const AckInstructions&) const = default;
};
/// The sender has phoned the protocol and the pending instructions to the hospital (T57).
struct RecordCall {
  ExamId exam;
  std::string to;
  std::uint32_t through = 0;  ///< as in AckInstructions
  bool operator==(const RecordCall&) const = default;
};
/// Postpones the escalation of one of the exam's waits (T58).
struct DeferWait {
  ExamId exam;
  std::string wait;
  std::uint32_t minutes = 0;
  std::string reason;
  bool operator==(const DeferWait&) const = default;
};
/// The technologist or reader who has the exam has seen a change that came after the protocol.
/// It repeats the values that were shown, so it cannot acknowledge a later change.
struct AckChange {
  ExamRef exam;
  Modality modality = Modality::unknown;
  Side side = Side::none;
  std::string procedure;
  std::uint32_t revision = 0;  ///< Stops::revision() as it was shown; 0: not stated
  bool operator==(const AckChange&) const = default;
};
/// T28: by a hospital upwards only, to p1 at most; by a regulator or the duty head to any class.
struct SetUrgency {
  ExamRef exam;
  Urgency urgency = Urgency::p2;
  std::string reason;
  bool operator==(const SetUrgency&) const = default;
};
/// T22: paused. What is being read only the duty head may pause: it leaves its reader's hand.
struct Hold {
  ExamId exam;
  std::string reason;
  bool operator==(const Hold&) const = default;
};
/// Ends Hold, or by its reader Suspend.
struct Resume {
  ExamId exam;
  bool operator==(const Resume&) const = default;
};
/// T31: the order of an exam that began on the phone. Later news of that order are this exam's; an
/// exam that the order has become meanwhile is joined to it, unless its protocol was given.
struct LinkOrder {
  ExamId exam;
  OrderKey key;
  ExamId same = {};  ///< instead of a key: this exam is the same request, of the same patient
  std::string sealed = {};     ///< what both say, set by the node; with `same` only
  Assessment assessment = {};  ///< of the order against the exam, set by the node
  std::string record = {};     ///< of a closed exam, as in Reopen
  bool operator==(const LinkOrder&) const = default;
};
/// T21: the answer to a hospital that asks to cancel what has begun.
struct AnswerCancel {
  ExamId exam;
  bool granted = false;
  std::string reason;
  bool operator==(const AnswerCancel&) const = default;
};
/// O17: its hospital's guard is over and it is unread. Kept, to be read all the same; or given to
/// the day service, which says so itself or is named in the reason: it is CANCELLED here.
struct HandOver {
  ExamRef exam;
  bool kept = false;
  std::string reason;
  bool operator==(const HandOver&) const = default;
};
/// A1: the result of an engine of the directory. Raises the urgency up to its finding's ceiling,
/// never lowers it; nothing waits for it.
struct AddFinding {
  ExamRef exam;
  std::string engine, version;
  std::string finding;      ///< coded; empty: it found nothing
  std::string record = {};  ///< of a closed exam, as in Reopen
  bool operator==(const AddFinding&) const = default;
};
/// Done, with a word on how.
struct CloseTask {
  ExamId exam;
  TaskKind task = TaskKind::none;
  std::string reason;
  std::uint32_t revision = 0;  ///< Stops::revision() as it was shown; 0: not stated
  /// For the task `identity`: the exam takes the identity that the hospital gave. Level 12.
  bool same_patient = false;
  LogIndex seen = {};  ///< the task's `newest_item`, or else as in TellResult
  bool operator==(const CloseTask&) const = default;
};

// Messages, from level 9 on.

struct PostMessage {
  ExamId exam;
  MessageId message;
  Role to{};         ///< one of addressees()
  std::string text;  ///< 1 to limits::message_bytes
  bool operator==(const PostMessage&) const = default;
};
/// Marks the messages to the sender's role as read.
struct ReadMessages {
  ExamId exam;
  MessageId through = {};  ///< the newest message that was shown; 0: only the oldest unread one
  bool operator==(const ReadMessages&) const = default;
};

// Reading.

/// T24: sets a P2 or P3 aside for a P0. One at a time; it returns when the P0 is signed.
struct Suspend {
  ExamId exam;
  Epoch epoch;
  bool operator==(const Suspend&) const = default;
};
/// T23: more images are needed. Back to acquisition; then it is kept for its reader.
struct WantImages {
  ExamId exam;
  Epoch epoch;
  std::string reason;
  bool operator==(const WantImages&) const = default;
};
/// T25: a result was told by word of mouth.
struct TellResult {
  ExamId exam;
  std::string to;      ///< function of who was told
  std::string text;    ///< a paragraph; never a patient's data
  LogIndex seen = {};  ///< the exam's `result_index` as it was shown; 0: not stated
  bool operator==(const TellResult&) const = default;
};
/// One more reading of an exam, by another reader: a child with a life of its own.
struct AskRead {
  ExamId exam;
  Purpose purpose = Purpose::none;
  Skill skill = Skill::general;
  Region region = Region::unknown;  ///< of Purpose::region
  PersonId reader;                  ///< asked by name; 0: whoever is best
  bool is_mandatory = false;
  std::string question;  ///< a code or a paragraph; never a patient's data
  bool operator==(const AskRead&) const = default;
};
/// Whether a text that contradicts the order's side may be signed (T77). From level 13 on.
struct SideCheck {
  std::uint64_t confirmed = 0;  ///< the read-back's token, once its author has confirmed it
  bool is_queued = false;       ///< it was signed while no centre could read it back
  /// The text contradicts the side, and `confirmed` is not its token. Set by the entry node.
  bool is_open = false;
  bool operator==(const SideCheck&) const = default;
};
/// T19, T27: an addendum, a correction or a withdrawal of a validated report.
struct ReviseReport {
  ExamId exam;
  ReportId report;  ///< made by the client: sent twice it is one version
  ReportKind kind = ReportKind::none;
  std::string text;
  std::string critical = {};  ///< as in Sign; ignored for a withdrawal
  /// From level 10 on, a correction without `critical` keeps the report's mark unless this is set.
  bool drops_critical = false;
  std::uint32_t revision = 0;  ///< as in Sign; ignored for a withdrawal
  LogIndex seen = {};          ///< as in Sign
  SideCheck side_check = {};
  bool operator==(const ReviseReport&) const = default;
};
/// The report still holds for the changed order, and becomes deliverable again (T74).
struct ConfirmReport {
  ExamId exam;
  std::uint32_t revision = 0;  ///< Stops::revision() as it was shown; required
  bool operator==(const ConfirmReport&) const = default;
};
/// Makes deliveries pending again. Later versions follow the one that is sent again, so that the
/// hospital receives the newest text last.
struct ResendReport {
  ExamId exam;
  ReportVersion version;  ///< 0: the deliveries that failed; if none failed, the newest version
  std::string reason;
  std::string record = {};  ///< of a closed exam, as in Reopen
  bool operator==(const ResendReport&) const = default;
};
/// The hospital has taken note of the critical result.
struct AckCritical {
  ExamRef exam;
  LogIndex seen = {};  ///< as in TellResult
  bool operator==(const AckCritical&) const = default;
};

// The duty head, always with a reason.

/// T14: takes an exam out of its reader's hand, or out of an offer.
struct TakeOver {
  ExamId exam;
  std::string reason;
  bool operator==(const TakeOver&) const = default;
};
/// To this reader, whatever the routing prefers; a resting one is called.
struct Direct {
  ExamId exam;
  PersonId reader;
  std::string reason;
  bool operator==(const Direct&) const = default;
};
/// F3: to the readers at once, without protocol or the word that its images are there.
struct Bypass {
  ExamId exam;
  std::string reason;
  bool operator==(const Bypass&) const = default;
};
/// T29: what was closed is VALIDATED once more, so that its report may be amended.
struct Reopen {
  ExamId exam;
  std::string reason;
  /// As it was archived; filled in by the node that takes the command, from its own disk. The room
  /// has its hash.
  std::string record = {};
  bool operator==(const Reopen&) const = default;
};
/// Before all but the P0s; off again with `on` false.
struct Pin {
  ExamId exam;
  bool on = true;
  std::string reason;
  bool operator==(const Pin&) const = default;
};

}  // namespace vigie
