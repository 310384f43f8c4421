// The reply to QueryKind::exams.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/action.hpp"
#include "messages/replies/reply.hpp"
#include "messages/replies/waits.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/person.hpp"

namespace vigie::replies {

/// Present if you may only track the exam. Its patient data and clinical texts are then empty or
/// absent, so an empty `side` does not mean that the order has none. @name Withheld
enum class Withheld : std::uint8_t { unrecognised, role, reason_required };
std::string_view name_of(Withheld value);

/// @name Task
struct TaskRow {
  TaskKind task = TaskKind::none;  ///< @tracked
  Role owner = Role::none;         ///< @tracked
  UtcTime due_at;                  ///< @tracked
  bool overdue = false;            ///< @tracked
  /// A review of `new_texts`, for lack of a technologist. @sparse @tracked
  bool only_new_text = false;
  std::vector<CallItem> say = {};         ///< For a call to the hospital: what to say. @sparse
  std::string phone = {};                 ///< The number to call. @sparse
  std::optional<std::string> alert = {};  ///< @board @optional @ref Alert
  std::optional<bool> may_close = {};     ///< With `role`. @board @optional
  /// For `phoned_before`: the exams that this one may duplicate. @sparse
  std::vector<ExamNumber> twins = {};
  /// No number or full identity links it to those exams, so it needs no alarm. @sparse @tracked
  bool only_similar = false;
  /// Set once the task has got a second item, such as more images. To close it, send it back as
  /// `seen`. @sparse @tracked
  LogIndex newest_item = {};
  Extras extras = {};
};

/// @omits_withheld
struct ExamRow {
  ExamNumber exam;              ///< @tracked
  ExamId id;                    ///< As in events and commands. @decimal @tracked
  DirectoryName establishment;  ///< @tracked
  std::string placer_order;     ///< The hospital's order number. @tracked
  // Withheld, because it can hold a hash of the patient's identity.
  std::string order_authority;            ///< The hospital system that assigned it.
  std::string accession;                  ///< @tracked
  Modality modality = Modality::unknown;  ///< @tracked
  Region region = Region::unknown;
  Side side = Side::none;
  std::string procedure;                ///< `code^text^scheme`, as the hospital sent it.
  Urgency urgency = Urgency::p2;        ///< @tracked
  Urgency asked_urgency = Urgency::p2;  ///< @tracked
  ExamState state = ExamState::none;    ///< @tracked
  std::string origin_site;              ///< The centre that received the order. @tracked
  std::string reading_site;             ///< The reader's centre. @tracked
  DirectoryName reader;                 ///< @tracked
  Epoch epoch;                          ///< @tracked
  UtcTime received_at;                  ///< @tracked
  UtcTime ready_at;                     ///< When its images were complete. @tracked
  UtcTime deadline_at;                  ///< When its report is due. @tracked
  Millis wait_ms;              ///< Time since `ready_at` while it waits for a reader. @tracked
  ExamNumber parent;           ///< For an additional reading, the original exam. @tracked
  Blank<Purpose> purpose;      ///< @tracked @ref Purpose
  std::vector<TaskRow> tasks;  ///< @tracked
  /// Such as `critical`; see `ExamCard.flags` in `messages/schema/vigie.capnp`. @tracked
  /// @schema {"items": {"type": "string", "example": "critical"}}
  std::vector<std::string> flags;
  /// The number of unread messages by addressee. An addressee without any is left out.
  /// @tracked @schema {"type": "object", "properties": {
  /// "requester": {"type": "integer"}, "technologist": {"type": "integer"},
  /// "regulator": {"type": "integer"}, "reader": {"type": "integer"},
  /// "duty_head": {"type": "integer"}}}
  Pairs<Role, std::uint32_t> unread_messages;
  /// The report was written for another patient, side or procedure. @sparse @tracked
  bool outdated_report = false;
  /// Grows with each change that must be reviewed. Repeat it in `accept`, `revise_protocol`,
  /// `ack_change` and `close_task`. @sparse @tracked
  std::uint32_t revision = 0;
  /// Why it has the flag `unacked_change`, such as `side` or `hazard`. @sparse
  /// @schema {"type": "array", "items": {"type": "string"}}
  std::vector<Concern> unacked;
  /// The flag `unacked_change` is set only for `new_texts`, which need no alarm. @sparse @tracked
  bool only_new_text = false;
  /// Why it has the task `review_change`. @sparse
  /// @schema {"type": "array", "items": {"type": "string"}}
  std::vector<Concern> unreviewed;
  /// With the flag `claimed_locally`: it is not offered before then. @tracked
  std::optional<UtcTime> claimed_until;
  /// The number that it had in a local room, if that was another. @tracked
  std::optional<ExamNumber> local_exam;
  /// In a local room, the shared exam of which it is a copy. @tracked
  std::optional<ExamNumber> shared_exam;
  /// What it waits for. A list's row has only the waits that are due or deferred. @sparse @tracked
  std::vector<WaitRow> waits;
  /// Its last activity, if that was over a week ago. It then alerts nobody. @tracked
  std::optional<UtcTime> idle_since;
  /// Instructions to the hospital, oldest first. A list's row has only the pending ones. @sparse
  std::vector<InstructionRow> to_hospital;
  std::optional<CriticalRow> critical_result;
  /// Grows with each result, answer or critical mark. Send it back as `seen`. @sparse @tracked
  LogIndex result_index;
  /// Its reader has signed and is free, and the report waits for a colleague. @sparse @tracked
  bool submitted = false;
  /// With a due wait or a pending instruction: the number to call at the hospital.
  std::string phone;
  std::optional<Withheld> withheld;
  /// In a list, unless withheld: a regulator's question is unanswered. @no_api @sparse
  bool question_open = false;
  /// If the query names a `role`: what the room accepts now from the person who asks. @no_api
  std::optional<CheckedActions> checked;
  /// The commands that you may send for the exam, as far as this reply shows. @board
  std::optional<std::vector<std::string>> allows;
  /// With `role`, the number of unread messages to that role. @board @optional
  std::optional<std::uint32_t> unread;
  std::optional<std::string> alert;  ///< @board @optional @ref Alert
  /// With `role`: what the room accepts from you now. Only the details have `ack_protocol`,
  /// `acquisition_partial`, `adopt_late`, `keep_late` and `unlink_study`. @board @optional
  std::optional<std::vector<Action>> actions;
  std::optional<std::string> name;          ///< What every screen calls the exam. @board @optional
  std::optional<std::string> name_english;  ///< On English screens. @board @optional
  /// What a caller to the technologist must know of the scan: a name of the label group `code`.
  /// @board @optional
  std::optional<std::string> call_warning;
  /// Added by `vigie` while the centre works alone: the exam's `changes` in `local`. @no_api
  std::optional<std::vector<std::string>> stored_changes;
  Extras extras;

  /// True if it has any of these flags.
  bool has(ExamFlag any) const;
  bool has(TaskKind kind) const;
  std::uint32_t unread_for(Role addressee) const;
};

/// The names of the flags that replies show.
std::vector<std::string> flag_names(ExamFlag flags);
/// The flag for ExamCard::in_progress, which has no bit in ExamFlag.
inline constexpr const char* in_progress_flag = "in_progress";

struct ExamList {
  LogIndex as_of;
  bool complete = true;      ///< False if more than 1,000 exams match.
  std::size_t matching = 0;  ///< The number of exams that match, listed or not.
  /// Their numbers by urgency, then by state. A list that joins two rooms may lack them.
  /// @optional
  std::map<Urgency, std::map<ExamState, std::uint32_t>> counts;
  std::vector<ExamRow> exams;
  std::optional<std::string> only_hospital;  ///< Set if the caller sees only this hospital's exams.
  std::optional<UtcTime> now;                ///< @board
  std::optional<std::size_t> total;          ///< The number of rows before paging. @board
  Extras extras;
};

}  // namespace vigie::replies
