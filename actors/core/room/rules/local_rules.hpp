// What the rules in local/ share, and what the other rules call of them (level 9).
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::room {

inline bool is_moved(const Exam& exam) { return has(exam.flags, ExamFlag::moved); }
/// Whether `epoch` names the current assignment. One that has moved also has its local name (T39).
inline bool is_current_epoch(const Exam& exam, const Epoch& epoch) {
  return epoch == exam.epoch || (epoch != Epoch{} && epoch == exam.interrupted_epoch);
}
/// Delivery::detail of a line that the local room has left to the shared room.
inline constexpr std::string_view moved_detail = "moved";

// transfer.cpp
std::string transfer_bytes(const ExamTransfer& transfer);
/// The exam, then those of its child exams that are in the room.
std::vector<const Exam*> family_of(const State& state, const Exam& exam);
Bits128 family_hash(const State& state, const Exam& exam);
/// Changes with the patient, the clinical text, the side, the procedure and the modality.
Bits128 order_version(const Request& request);
/// Raises the centre's highest local sequence to at least `sequence`. @return The counter.
DoorCounter& raise_local_sequence(State& state, SiteId site, std::uint64_t sequence);
/// Removes the sessions, tasks and flags that have a meaning only in the room that it comes from.
void detach_from_room(const Context& ctx, Exam& exam);
/// Makes the order key of `exam` mean it, in place of an exam that has ended.
/// @param before The record in the room that it comes from.
void register_arrived_order(Context& ctx, const Exam& exam, const OrderRecord& before);

// restrictions.cpp
/// Does this entry found a local room? There is no level and no key yet that could allow it.
bool founds_local_room(const State& state, const Command& command);
/// The role of the directory under which `person` may act as `role`: in a local room a reader may
/// act as duty head.
Role qualifying_role(const State& state, const Person& person, Role role);
/// True for the commands whose effect would be lost with the local room.
bool is_refused_in_local_room(const Context& ctx);
/// After a command in a local room: flags what a reader regulated, and completes the answer.
void finish_local_command(Context& ctx, Answer& answer);
/// Marks a new exam if this is a local room.
void mark_if_local(const Context& ctx, Exam& exam);
/// Qualification::by of a reader who may regulate only because the room is local.
inline constexpr std::string_view local_qualifier = "local room";

// moving.cpp
/// Clears the mark. An exam that waited goes on from where it was.
void end_move(Context& ctx, Exam& exam);
/// Reserves `exam` for the reader whom the move of `moved` interrupted, if they can continue.
void keep_for_reader(Context& ctx, Exam& exam, const Exam& moved);
/// end_move() in the local room, where the exam's reports are preliminary from then on.
void take_back(Context& ctx, Exam& exam);

// conflicts.cpp
/// Opens the duty head's task local_conflict, with a note.
/// @param what French, no patient data. An equal note is a repeat, so its wording is frozen.
void open_conflict(Context& ctx, Exam& exam, std::string what);
/// Sets ExamFlag::read_twice, and sends the event to each of `readers`.
void notify_read_twice(Context& ctx, Exam& exam, std::vector<PersonId> readers);
/// After a late report that was forwarded or imported, or whose exam was in a local room.
void check_second_reading(Context& ctx, Exam& exam, PersonId author);
/// Closing local_conflict leaves in force what the exam has, unless a reader can still choose.
void settle_conflict(Exam& exam);
/// True for the duty head's tasks that stay open when their exam is cancelled or refused.
bool outlasts_exam(const Task& task);

/// A report that was parked while its exam was closed joins the reopened exam as a late one.
void keep_parked_as_late(Context& ctx, Exam& exam, Report report);

// preliminaries.cpp
/// After a new version: asks to phone if it goes out as preliminary, or replaces one that did.
void ask_to_phone(Context& ctx, Exam& exam);
/// `report` went out as preliminary, and becomes late: no final report will confirm it.
void ask_to_phone_late(Context& ctx, Exam& exam, Report& report);
/// A text that a centre has stored counts as sent: a cut-off one sends it as preliminary, and does
/// not record that.
void note_sent_while_stored(Context& ctx, Exam& exam, Report& late);
LocalSending local_sending_of(const Exam& exam, const Report& report);
/// A local room sent this signed report to the hospital as preliminary.
inline bool was_sent_as_preliminary(const Exam& exam, const Report& report) {
  return local_sending_of(exam, report) == LocalSending::preliminary;
}
/// Does the hospital have such a report?
bool has_late_preliminary(const Exam& exam);

// claims.cpp
void apply_claims(Context& ctx, const std::vector<LocalClaim>& claims);
/// If the exam is claimed, readers may have it again.
void end_claim(Context& ctx, Exam& exam);
/// The same when the import has not come in time, with a task for the duty head.
void expire_claim(Context& ctx, Exam& exam);
/// The import has come: ends the claim, and closes that task unless a conflict needs it too.
void settle_claim(Context& ctx, Exam& exam);

// import.cpp
/// `command` with the shared exam in place of a local exam that was joined to it. Nothing: it can
/// be applied as it is.
std::optional<Command> with_resolved_exam(const State& state, const Command& command);

/// One exam of an import.
struct Arrival {
  Exam exam;                                ///< as the local room had it
  std::span<const Twin> twins;              ///< of the command
  std::size_t position = 0;                 ///< of its record there
  std::optional<ImportRecord> before = {};  ///< of its previous import
  ExamId reserved_id = {};                  ///< in place of its own, which is taken
  const Exam* parent = nullptr;             ///< of a child exam, as the local room had it
  ExamId same_message = {};  ///< the shared exam that the hospital's same message has made
  /// It is the same order as `shared`, and not another patient's under that number.
  bool is_order_of(const State& state, const Exam& shared) const;
  /// Does its timeline have that event since the previous import?
  bool has_new(EventKind kind) const;
  /// Was the report imported as a version before?
  bool has_brought(ReportId report) const;
  /// Did the hospital acknowledge this line, and not as a preliminary report?
  bool is_settled(const Delivery& delivery) const;
};
bool has_event(const Exam& exam, EventKind kind, LogIndex after = {});
/// Inserts an exam that comes from another room, with its studies.
Exam& insert_arrived(Context& ctx, Exam exam);
/// Records `kind`, with a card, and shows the exam to the regulators if it waits for them.
void announce_arrival(Context& ctx, Exam& exam, EventKind kind);
/// Opens the duty head's review of what a reader regulated, once.
void ask_review(Context& ctx, Exam& exam);

// unlinked_studies.cpp
/// If the shared exam has that study: takes it off, and opens the duty head's task.
void take_off_unlinked(Context& ctx, Exam& exam, const std::string& uid, bool is_rejected);
/// Lists the closed exam in exams_to_reopen(). Its reopening then calls take_unlinked_in().
void keep_unlinked_for_reopening(Context& ctx, ExamId closed, const Arrival& arrival);
void take_unlinked_in(Context& ctx, Exam& exam);

// joining.cpp, joined_reports.cpp
/// Adds to a shared exam what happened to its order in a local room.
void join_exam(Context& ctx, Exam& exam, Arrival arrival);
/// Did its order change, other than quietly?
bool was_amended(const Exam& exam);
/// Tells the duty head that a text was signed for another patient, side or procedure.
void open_other_exam_conflict(Context& ctx, Exam& exam);
/// Makes each new report the exam's next version, or else a late report.
void join_reports(Context& ctx, Exam& exam, const Arrival& arrival);
/// The local room's `version` is the one that follows the shared exam's newest.
bool continues_report(Level level, const Exam& exam, const Exam& local, const Report& version);
/// Carries out the admission of a text that `local` brings.
Answer store_imported(Context& ctx, Exam& exam, const Exam& local, Report text,
                      Admission admission);
/// The version may have come as a late report first, and been adopted since. A text with its id and
/// other words stays, under another id.
void remove_late_copy(const Context& ctx, Exam& exam, const Report& version);
/// Makes an imported text the exam's next version.
void adopt_version(Context& ctx, Exam& exam, const Exam& local, Report version);
void store_as_late_report(Context& ctx, Exam& exam, const Exam& local, Report report);
/// Marks as acknowledged what the local room has delivered already.
void join_deliveries(Context& ctx, Exam& exam, const Arrival& arrival);

}  // namespace vigie::room
