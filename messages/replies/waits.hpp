// What an exam waits for, and what its hospital must be told (ops/docs/waits.md).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/person.hpp"

namespace vigie::replies {

/// How far a wait has escalated. Each stage includes the earlier ones. @name WaitStage
enum class WaitStage : std::uint8_t { unrecognised, not_due, owner, duty_head, pager };
std::string_view name_of(WaitStage value);

/// @name Wait
struct WaitRow {
  std::string wait;         ///< A name of the label group `wait`, or a task. @tracked
  Role owner = Role::none;  ///< Who must act. @tracked
  Role asks = Role::none;   ///< Who is alerted first: the regulators for a hospital. @tracked
  UtcTime since;            ///< @tracked
  UtcTime due_at;           ///< When it reaches the stage `owner`. @tracked
  UtcTime duty_head_at;     ///< @tracked
  UtcTime pager_at;         ///< Empty if it never pages. @tracked
  WaitStage stage = WaitStage::unrecognised;  ///< @tracked
  /// The names of the actions that can end it, the usual one first. Offer those that the exam's
  /// `actions` has. @tracked
  std::vector<std::string> remedies;
  std::optional<UtcTime> deferred_until = {};     ///< While it is deferred. @tracked
  std::optional<DirectoryName> deferred_by = {};  ///< @tracked
  std::string deferral_reason = {};               ///< @sparse
  std::optional<std::string> alert = {};          ///< @board @optional @ref Alert
  Extras extras = {};
};

/// The due waits of one name, urgency and stage.
struct WaitGroup {
  std::string wait;
  Urgency urgency = Urgency::p2;
  WaitStage stage = WaitStage::unrecognised;
  std::string problem;  ///< The kind of problem that it is at the stage `pager`.
  std::uint32_t count = 0;
  UtcTime since;    ///< Of the oldest.
  ExamNumber exam;  ///< The oldest.
  Extras extras = {};
};

/// A name of the label group `instruction`. @name Subject
enum class CallSubject : std::uint8_t {
  unrecognised,
  protocol,
  hold,
  resume,
  question,
  message,
  more_images,
  cancellation,
  second_opinion,
  report,
  correction,
  withdrawal,
  finding
};
std::string_view name_of(CallSubject value);

/// One thing to say on the phone.
struct CallItem {
  CallSubject kind = CallSubject::unrecognised;
  Role to = Role::none;  ///< `requester` or `technologist`.
  std::string text;      ///< In a list's row, a long text is shortened and ends with an ellipsis.
  /// A withdrawn injection, or a hold after the protocol. @sparse
  bool needs_person = false;
  Extras extras = {};
};

/// How an instruction reached the hospital; a name of the label group `receipt`. @name Receipt
enum class InstructionReceipt : std::uint8_t {
  unrecognised,
  pending,
  feed,
  opened,
  acknowledged,
  phoned
};
std::string_view name_of(InstructionReceipt value);

/// @name Instruction
struct InstructionRow : CallItem {
  std::uint32_t number = 0;  ///< For `through` in `ack_instructions` and `record_call`.
  DirectoryName by;
  UtcTime at;
  InstructionReceipt receipt = InstructionReceipt::unrecognised;
  DirectoryName received_by;  ///< For a call, the caller.
  UtcTime received_at;
  std::string told;  ///< For a call, who answered.
};

/// One doctor's critical finding. @name CriticalMark
struct CriticalMarkRow {
  std::string finding;
  DirectoryName author;
  std::optional<Purpose> purpose;  ///< Absent for a text on the exam itself.
  UtcTime at;
  bool settled = false;
  bool outdated = false;  ///< Its text was written before the request changed. @sparse
  /// Only if the exam's report does not have it: an opinion, a review, a held or a late text.
  /// @sparse
  std::string text = {};
  Extras extras = {};
};

/// @name CriticalResult
struct CriticalRow {
  std::string finding;
  std::string phone;      ///< The request's call-back number, or else the hospital's.
  bool settled = false;   ///< The hospital has acknowledged it, or a call is recorded.
  DirectoryName by = {};  ///< Who phoned or acknowledged; empty for a feed.
  std::string told = {};  ///< Who was phoned; empty for an acknowledgement.
  UtcTime at = {};        ///< Empty if the time was not recorded.
  std::vector<CriticalMarkRow> marks = {};  ///< Oldest first.
  Extras extras = {};
};

}  // namespace vigie::replies
