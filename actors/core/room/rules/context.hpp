// What a handler works with while one entry is applied, and the few steps that all handlers share.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/rules/checks.hpp"
#include "actors/core/room/rules/levels.hpp"
#include "actors/core/room/state/state.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::room {

/// An exam that left the room: for the archive of every node.
struct ArchivedExam {
  ExamId exam;
  LogIndex index;
  std::string bytes;  ///< canonical_bytes(Exam)
};

/// A session whose holder may not count on as long a lease as before (design D8).
struct ShorterLease {
  SessionId session;
  Urgency before;  ///< of what it held
};

/// What applying entries brings forth besides the answer. Appended to; the caller empties it.
struct Effects {
  std::vector<Event> events;
  std::vector<ArchivedExam> archive;
  std::vector<ShorterLease> shorter_leases;
  bool directory_changed = false;
  std::vector<SessionId> readers = {};  ///< whose reader_state() may have changed; with repeats
};

struct Context {
  State& state;
  LogIndex index;
  FedTime at;
  const Proposal& proposal;
  PersonId by;  ///< who acts; 0: a node or time itself
  Role role = Role::none;
  Effects& out;
  SiteId door = {};                  ///< by which it came; 0: time itself
  std::vector<ExamId> to_give = {};  ///< for give_waiting()
  FedTime written = {};              ///< of a report, when that was before this entry; 0: now
  const Exam* exam = nullptr;        ///< that the command names, where its row wants it found
  /// The lost centres, the directory or the level changed: see update_derived_tasks().
  bool concerns_all_exams = false;
  std::uint16_t written_revision = 0xffff;  ///< of the directory, at `written`
  std::uint32_t written_images = 0;         ///< of the exam, at `written`; 0: as now

  const Directory& directory() const { return state.directory(); }
  const Rules& rules() const { return state.directory().rules; }
  /// At this entry: what apply() does goes by it (levels.hpp).
  Level level() const { return state.scalars().level; }
  Epoch epoch() const { return {state.local_room(), index.value}; }
  UtcTime utc() const { return state.utc(at); }
  FedTime fed(UtcTime when) const { return state.fed(when); }
  /// An effect can call whatever a check can.
  operator Attempt() const {  // NOLINT(google-explicit-constructor)
    return {state, by, role, proposal.session, exam};
  }
};

/// Why it is so, in code and in words.
inline void explain(Answer& answer, Why why, std::vector<std::string> about = {}) {
  answer.reason = {why, std::move(about)};
  answer.text = stored_text_of(answer.reason);
}
inline Answer refuse(Errc code, Why why = Why::none, std::vector<std::string> about = {}) {
  return refuse(error_of(code, why, std::move(about)));
}
/// Not in the state that `exam` is in.
inline Error in_state(Errc code, const Exam& exam) {
  return error_of(code, Why::state, {std::string(name_of(exam.state))});
}
inline Answer done(const Exam& exam) {
  Answer answer;
  answer.exam = exam.id;
  answer.epoch = exam.epoch;
  return answer;
}

/// It was so already: the same command, or another to the same end.
inline Answer done_again(const Exam& exam) {
  Answer answer = done(exam);
  answer.duplicate = true;
  return answer;
}

/// In code alone, where the words are fixed by the levels that compare them.
inline Answer with_state(Answer refusal, const Exam& exam) {
  refusal.reason = in_state(refusal.code, exam).reason;
  return refusal;
}

/// What it says to who does not know its state.
inline Answer wrong_state(const Exam& exam) {
  Answer answer = refuse(in_state(Errc::wrong_state, exam));
  answer.exam = exam.id;
  answer.epoch = exam.epoch;
  return answer;
}

/// Records that `kind` happened to `exam`: one event out, one line in its timeline. A full timeline
/// keeps how the exam began and what came last.
/// Returns the event, to be completed before the next record().
Event& record(Context& ctx, Exam& exam, EventKind kind, std::string text = {});
void add_to_timeline(Exam& exam, const TimelineItem& item);
/// record() of what is about to change `exam` to `after`.
Event& record_leaving(Context& ctx, Exam& exam, EventKind kind, ExamState after,
                      std::string text = {});
/// The event alone: for what may happen too often for a timeline.
Event& mention(Context& ctx, const Exam& exam, EventKind kind, std::string text = {});
/// An event that is not about an exam.
Event& announce(Context& ctx, EventKind kind, std::string text = {});
/// Changes a reader's mode, and notifies their subscription.
Event& set_mode(Context& ctx, Session& session, ReaderMode mode, std::string text = {});
/// What a desk shows of `exam`.
std::shared_ptr<const ExamCard> card_of(const Exam& exam);

inline bool is_reason(const std::string& text) {
  return !text.empty() && text.size() <= limits::name_bytes;
}
/// Of a question or a phoned result.
inline std::size_t paragraph_bytes_max(const Attempt& ctx) {
  return levels::takes_paragraphs(ctx.level()) ? limits::paragraph_bytes : limits::name_bytes;
}
inline Answer refuse_paragraph(const Attempt& ctx, Why below_level_10) {
  if (!levels::takes_paragraphs(ctx.level())) return refuse(Errc::bad_value, below_level_10);
  return refuse(Errc::bad_value, Why::paragraph_size, {std::to_string(limits::paragraph_bytes)});
}
inline Answer refuse_reason() { return refuse(Errc::bad_value, Why::reason_size); }

/// Whose screen shows what happens to it: who has it in hand now, and nobody who had it (F7).
inline SessionId in_hand_of(const Exam& exam) {
  const bool given = is_in_hand(exam.state) || exam.state == ExamState::offered;
  return given ? exam.reader_session : SessionId{};
}

/// The session of the reader who has the exam, has set it aside or has signed it; 0: there is none.
SessionId responsible_reader(const State& state, const Exam& exam);

/// In a reader's hands, or set aside by him.
inline bool is_being_read(const Exam& exam) {
  return is_in_hand(exam.state) || exam.state == ExamState::suspended;
}

/// Moves `exam` on: state, since when, reminders.
void enter(Context& ctx, Exam& exam, ExamState state);

/// The open exam that `ref` names. nullptr: none.
const Exam* find_exam(const State& state, const ExamRef& ref);
/// Both are known, and they differ.
inline bool is_another(const PatientKey& one, const PatientKey& other) {
  return one && other && one != other;
}
/// False when the sender belongs to another hospital than `establishment`.
bool may_speak_for(const Attempt& ctx, EstablishmentId establishment);
/// The agreement that covers the exam's modality, in force when it came, or else now: its provider
/// groups are kept for this exam's life. Flags the exam when there is none, and with a reason when
/// its hospital is not authorised for the modality. @return it; nullptr: none.
const Agreement* set_agreement(const Context& ctx, Exam& exam);
inline void set_flag(Exam& exam, ExamFlag flag, bool on) {
  const auto bits = static_cast<std::uint32_t>(exam.flags);
  const auto one = static_cast<std::uint32_t>(flag);
  exam.flags = static_cast<ExamFlag>(on ? bits | one : bits & ~one);
}

/// on_NAME is a command's effect. obey() calls it if check_command() has no objection.
#define COMMAND(Type, name, ...)                       \
  Answer on_##name(Context& ctx, const Type& command); \
  Answer obey(Context& ctx, const Type& command);
#include "messages/types/protocol/commands.inc"
#undef COMMAND

// room.cpp
/// The directory is another one: who may read more than before begins at once.
void take_directory(Context& ctx, Directory directory);
// directory_edits.cpp
/// Ends the sessions and reservations of the people who have left.
void release_retired(Context& ctx);
// sessions.cpp
void end_session(Context& ctx, SessionId id, EventKind why);
// requests.cpp
/// The number of the next exam by this door.
ExamId next_exam_id(Context& ctx);
/// What its hospital only told of is wanted: from now on it is a request as any other.
void take_announced(Context& ctx, Exam& exam);
/// Applies the whole of a newer version of its order, as an Amend does.
void apply_changed_order(Context& ctx, Exam& exam, const Request& newer,
                         const Assessment& assessment);
// steering.cpp
/// A hospital releases only its own hold, never that of a regulator or the duty head.
bool is_held_by_hospital(const Exam& exam);
void change_urgency(Context& ctx, Exam& exam, Urgency urgency);
/// Out of its reader's hand for good: his epoch is over. @return his session.
SessionId leave_hand(Context& ctx, Exam& exam);
void cancel_exam(Context& ctx, Exam& exam, std::string reason);
/// A P0 is for who reads: only he can say that his exam waits. @return false: it cannot.
bool ask_to_set_aside(Context& ctx, const Exam& vital, const Session& reader);
void ask_cancel(Context& ctx, Exam& exam, const std::string& reason);
/// Ends the hospital's wish to cancel, if it has one.
void refuse_cancel(Context& ctx, Exam& exam, std::string why);
/// Makes the exam REFUSED, and ends its claim, its tasks and a pending request to cancel it.
void enter_refused(Context& ctx, Exam& exam);
// tasks.cpp
/// Keeps why `kind` happened.
void note(Context& ctx, Exam& exam, EventKind kind, std::string text);
/// To be done within that time; one that is open already stays.
void open_task(Context& ctx, Exam& exam, TaskKind kind, Millis within);
/// If it is open.
/// If the task is open already, its owners are alerted again.
void open_or_repeat_task(Context& ctx, Exam& exam, TaskKind kind, Millis within);
void close_task(Context& ctx, Exam& exam, TaskKind kind);
/// Drops the tasks of an exam that is cancelled or refused.
void drop_tasks(Exam& exam);
/// When the next task is overdue; 0: none will be.
FedTime task_due(const Exam& exam);
/// Once a day, opens the task stale_exam. @param before The previous entry's timestamp.
void review_stale_exams(Context& ctx, FedTime before);
void ring_tasks(Context& ctx, Exam& exam);
/// Ends an entry: opens and closes the tasks that follow from an exam's state, whichever command or
/// deadline changed it.
void update_derived_tasks(Context& ctx);
// messages.cpp
/// When an unread message on a reported exam becomes a task; 0: never.
FedTime message_due(const Exam& exam);
void escalate_messages(Context& ctx, Exam& exam);
// hand_over.cpp
/// When the guard under which something comes now is over there; 0: by day, or not known.
FedTime guard_end(const Context& ctx, EstablishmentId establishment);
/// And it is unread.
void guard_is_over(Context& ctx, Exam& exam);
// duty.cpp
bool has_duty(const State& state, PersonId person);
/// When a duty head who is out of reach is followed by his deputy; 0: nobody is to follow.
FedTime duty_due(const State& state);
/// Sees whether its head is in reach; after Rules::duty_succession his deputy follows.
void follow_duty(Context& ctx);
// roster.cpp
/// Forgets the swaps that a new roster has undone, or whose person or centre is gone.
void drop_undone_swaps(Directory& directory);
/// T70. @param spare The number of shifts that the caller will add.
void trim_roster(const Context& ctx, Directory& directory, std::size_t spare = 0);
/// When the roster says something else; 0: never.
FedTime roster_due(const State& state);
/// Follows the roster's turns: tells who did not come (O21). @return true: others may read now.
bool watch_roster(Context& ctx);
// overflow.cpp
bool is_overflowing(const State& state, GroupId group);
/// Opens and closes the overflow of each group by its load (O12). After settle().
/// @return true when exams that wait may go elsewhere now: to_give.
bool watch_overflow(Context& ctx);
// sites.cpp
/// A site lead steers his own centre, the duty head all.
bool may_steer(const Context& ctx, SiteId site);
void site_is_back(Context& ctx, SiteId site);
/// Nobody is there any more: its offers return at once, what it owes hospitals goes to other doors.
void leave_door(Context& ctx, SiteId door);
// regulation.cpp
/// Names the exam's protocol, the next version, and what follows from it.
void set_protocol(Context& ctx, Exam& exam, const Protocol& protocol);
void release_claim(Context& ctx, Exam& exam, const char* why = "");
void release_claims(Context& ctx, SessionId session);
// assignment.cpp
/// T10: the exam enters the waiting room, to be given.
void make_ready(Context& ctx, Exam& exam);
/// Back to the waiting room with a new epoch, to be given again.
void return_to_waiting(Context& ctx, Exam& exam);
/// Gives what is to be given to the best free readers, in the order of exams: whoever comes back
/// together with a P0 must not take its reader.
void give_waiting(Context& ctx);
/// Gives the session's reader the first exam he may read, if he is free.
void assign_reader(Context& ctx, SessionId session);
/// Takes the exam out of its reader's hand, in both records. The reader stays in his mode.
void take_from_reader(Context& ctx, Exam& exam);
void set_deadline(const Directory& directory, Exam& exam);
/// Whoever was offered it did not take it. Of a P0 the duty head hears after two of them.
void miss_offer(Context& ctx, Exam& exam);
/// What the reader is offered and has not accepted goes to another.
void withdraw_offer(Context& ctx, SessionId reader, const char* why);
/// Has he an exam in hand that he has accepted?
bool is_reading(const State& state, const Session* reader);
/// Kept for that reader, for Rules::reserve after it is READY (P0 and P1: Rules::relax_any).
void reserve(Context& ctx, Exam& exam, PersonId reader);
/// A reader who rests may be offered something again.
void wake(Context& ctx, SessionId session);
/// Each reader who is free gets the first exam that he may read: more of them may than before.
void give_to_free(Context& ctx);
/// What comes when an exam has left his hand: what he had set aside, or the first he may read.
void next_for(Context& ctx, SessionId session);
// reading.cpp
void bring_back(Context& ctx, Exam& exam);
/// What he had set aside was his to read; away, he does not.
void return_set_aside(Context& ctx, SessionId session);
/// Not to him again.
void exclude(Exam& exam, PersonId reader);
// reopen.cpp
/// Decodes the archive record of a closed exam, after checking it against the stored hash.
Result<Exam> read_archived(const Context& ctx, ExamId id, const std::string& record);
/// Puts that exam back in the room as VALIDATED, with the reports that came while it was closed.
Exam& reopen_exam(Context& ctx, Exam exam, const std::string& reason);
// forget.cpp
/// True if an auditor has erased the exam, so that a report for it is dropped instead of parked.
/// The caller's entry holds such a report, and is marked for erasure from the nodes' logs.
bool drops_report_of_erased(Context& ctx, ExamId exam);
/// This entry holds data of an erased exam: the nodes must erase their logs up to it.
void mark_entry_for_erasure(const Context& ctx);
// delivery.cpp
void owe_deliveries(Context& ctx, Exam& exam, ReportVersion version);
/// Queues the notice that `exam` was refused or cancelled for each recipient of its hospital.
void owe_ending_notice(Context& ctx, Exam& exam);
/// Makes a message pending, behind what its recipient still has to receive.
/// @param wanted Gives its version, recipient, chart and feed. Not an element of the exam's ledger.
void owe_delivery(Context& ctx, Exam& exam, const Establishment& hospital, const Delivery& wanted);
/// Names the next reachable door for what `exam` owes since `before` or earlier; with `owner`, only
/// for what is its to deliver.
void rename_owners(Context& ctx, Exam& exam, FedTime before, SiteId owner = {});
/// Has every recipient acknowledged every version?
bool is_delivered(const Exam& exam);
void delivered_if_complete(Context& ctx, Exam& exam);
void close_exam(Context& ctx, ExamId id);
// lost_connections.cpp
/// He speaks through the door of this entry, after one had lost him.
void set_entry_node(Context& ctx, SessionId session);
// deadlines.cpp
/// @param roster_turned Others may read than before this entry.
void fire_deadlines(Context& ctx, bool roster_turned);
void restart_offers(Context& ctx);
// room.cpp

/// Authorises the command of `ctx.proposal`, and applies its rule.
Answer execute(Context& ctx);
/// Applies Proposal::follow_up as the entry node. A refused step undoes nothing.
void apply_follow_up(Context& ctx);

// authorise.cpp
/// May this key, in this role, send this command? Deny by default (design D10).
Errc authorise(const State& state, const Proposal& proposal, const Session* session);

}  // namespace vigie::room
