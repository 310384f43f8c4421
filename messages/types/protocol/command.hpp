// Commands: everything that can change the room. Imperative, one struct each, no behaviour.
//
// A client sends a Command in a numbered request; the node whose door took it wraps it in a
// Proposal (who, from where, which request); the leader stamps it; apply() on every node decides
// what it does.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/exam_command.hpp"
#include "messages/types/protocol/guard_command.hpp"
#include "messages/types/protocol/imaging_command.hpp"
#include "messages/types/protocol/link.hpp"
#include "messages/types/protocol/local_command.hpp"
#include "messages/types/protocol/memo.hpp"
#include "messages/types/protocol/privacy_command.hpp"

namespace vigie {

/// Does a reader accept each offer, or has he asked for the next whatever it is?
enum class AcceptMode : std::uint8_t { manual, automatic };
/// What a reader's session is doing when it has no exam in hand.
enum class ReaderMode : std::uint8_t { off, free, away, rest };
enum class DeclineReason : std::uint8_t { none, images, skill, conflict, other };
enum class DeliveryOutcome : std::uint8_t {
  none,  ///< its sender gave it up without an answer, so it may have arrived late
  acked,
  failed,
  rejected,  ///< after an acknowledgement; level 10
  unwanted,  ///< the feed takes no preliminary reports, or the next version contains it; level 10
  // From level 11 on. The message stays pending.
  unanswered,
  refused,
  refused_after_commit  ///< it needs a new MSH-10, or the hospital could drop it as a duplicate
};

/// Opens a session, or takes it over with the next incarnation, from any centre (design D7).
/// A new login of the same person and role takes over his session; the answer names it.
struct Attach {
  SessionId session;
  Incarnation incarnation;  ///< 1, or the current one + 1
  PersonId person;          ///< 0: the key's own person; another only by a concentrator key
  Role role = Role::none;
  SiteId site;  ///< the guard centre whose post the person sits at; 0: none
  std::string post;
  AcceptMode accept = AcceptMode::manual;
  bool operator==(const Attach&) const = default;
};
struct Detach {
  bool operator==(const Detach&) const = default;
};

/// n requests of one message: one commit, all or none.
struct Submit {
  std::vector<Request> requests;
  std::string message_id;  ///< MSH-10 or the client's reference
  /// Who asks has looked: which exam each request's number was of, 0: of none. Empty: has not.
  std::vector<ExamId> seen = {};
  /// One for each request, or none. A new order is compared with one that states no hazard.
  std::vector<Assessment> assessments = {};
  /// Each request before the entry node completed it, or none. A repeat is recognised by these.
  std::vector<Request> as_sent = {};
  std::vector<Twin> twins = {};  ///< set by the entry node; level 10
  bool operator==(const Submit&) const = default;
};
/// The hospital changed its order (HL7 XO): urgency may rise, never fall.
struct Amend {
  Request request;
  std::string message_id;
  /// The patient's own record says who he is (HL7 ADT). An order alone never changes whose exam it
  /// is.
  bool identity = false;
  /// Of the exam's `sealed` that this was merged into; 0: of none. Another's change came between.
  std::uint64_t seen = 0;
  Assessment assessment = {};
  bool operator==(const Amend&) const = default;
};
/// Reopens a closed exam and amends it, because its hospital has merged or moved its patient.
struct AmendClosed {
  ExamId exam;
  Amend change;
  std::string record = {};    ///< from the entry node's archive, as in Reopen
  LogIndex archived_at = {};  ///< of that record
  bool operator==(const AmendClosed&) const = default;
};
struct Cancel {
  ExamRef exam;
  std::string reason;
  bool operator==(const Cancel&) const = default;
};

// Regulation.
struct Claim {
  ExamId exam;
  bool operator==(const Claim&) const = default;
};
struct ReleaseClaim {
  ExamId exam;
  bool operator==(const ReleaseClaim&) const = default;
};
struct AskInfo {
  ExamId exam;
  std::string question;
  bool operator==(const AskInfo&) const = default;
};
struct ProvideInfo {
  ExamRef exam;
  std::string text;
  bool operator==(const ProvideInfo&) const = default;
};
/// T6: relevant, with this protocol and urgency.
struct Accept {
  ExamId exam;
  std::string relevance;  ///< coded
  std::string protocol;
  Urgency urgency = Urgency::p2;
  Modality modality = Modality::unknown;  ///< set when the request named none
  Region region = Region::unknown;
  std::string instructions = {};  ///< free text for the technologist; level 9
  std::uint32_t revision = 0;     ///< Stops::revision() as it was shown; 0: not stated
  Checklist checklist = {};
  bool operator==(const Accept&) const = default;
};
struct Refuse {
  ExamId exam;
  std::string reason;
  bool called_back = false;
  bool operator==(const Refuse&) const = default;
};

// Acquisition.
struct AcquisitionStarted {
  ExamRef exam;
  bool operator==(const AcquisitionStarted&) const = default;
};
struct ImagesProgress {
  ExamRef exam;
  std::uint32_t received = 0;
  std::uint32_t expected = 0;  ///< 0: not known
  bool operator==(const ImagesProgress&) const = default;
};
struct AcquisitionComplete {
  ExamRef exam;
  std::vector<std::string> accessions, studies;
  std::uint32_t images = 0;
  bool partial = false;   ///< forced by a regulator
  std::string dose = {};  ///< with its unit; replaces an earlier one; level 9
  bool operator==(const AcquisitionComplete&) const = default;
};
/// Says nothing about the images. Level 11.
struct RecordDose {
  ExamRef exam;
  std::string dose;  ///< with its unit; replaces an earlier one
  bool operator==(const RecordDose&) const = default;
};

// Reading.
struct SetReader {
  ReaderMode mode = ReaderMode::free;
  AcceptMode accept = AcceptMode::manual;
  bool operator==(const SetReader&) const = default;
};
struct AcceptOffer {
  ExamId exam;
  Epoch epoch;
  bool operator==(const AcceptOffer&) const = default;
};
struct DeclineOffer {
  ExamId exam;
  Epoch epoch;
  DeclineReason reason = DeclineReason::other;
  bool operator==(const DeclineOffer&) const = default;
};
struct Release {
  ExamId exam;
  Epoch epoch;
  std::string reason;
  bool operator==(const Release&) const = default;
};
struct Preliminary {
  ExamId exam;
  Epoch epoch;
  ReportId report;
  std::string text;
  std::string critical = {};   ///< as in Sign
  std::uint32_t revision = 0;  ///< as in Sign
  SideCheck side_check = {};
  bool operator==(const Preliminary&) const = default;
};
/// A validated report. Kept whatever its epoch (T16b).
struct Sign {
  ExamId exam;
  Epoch epoch;
  ReportId report;
  std::string text;
  std::string critical = {};   ///< coded finding that the hospital must acknowledge; empty: none
  std::uint32_t revision = 0;  ///< Stops::revision() as its author saw it; 0: nothing new (T76)
  /// The exam's `result_index` when its author was shown the colleagues' answers; level 12.
  LogIndex seen = {};
  /// On a review: the text becomes the reviewed exam's report. It is the `countersign.index` that
  /// the reviewer was shown; level 12.
  LogIndex countersigns = {};
  SideCheck side_check = {};
  bool operator==(const Sign&) const = default;
};
/// The reader's choice about a LATE report of another (T16b).
struct SettleLate {
  ExamId exam;
  ReportId report;
  bool adopt = false;
  bool operator==(const SettleLate&) const = default;
};

// What nodes propose.
struct DeliveryResult {
  ExamId exam;
  ReportVersion version;
  std::uint8_t recipient = 0;
  DeliveryOutcome outcome = DeliveryOutcome::none;
  std::string detail;
  LogIndex as_of = {};  ///< of the record that was sent; 0: not checked
  bool operator==(const DeliveryResult&) const = default;
};
/// From an entry node, before it acknowledges a message from `feed`. That feed is sent the exam's
/// ending or, if the exam goes on, the notice that it was not cancelled.
struct NotifySender {
  ExamId exam;
  std::string feed;
  bool operator==(const NotifySender&) const = default;
};
/// A listener has refused an HL7 order. No member holds patient data.
struct NoteRefusedOrder {
  EstablishmentId hospital;
  std::uint64_t subject = 0, content = 0;  ///< hashes that identify the order and the message
  std::string feed = {}, control = {}, order = {}, reason = {};
  bool operator==(const NoteRefusedOrder&) const = default;
};
struct ClearRefusedOrders {
  EstablishmentId hospital;
  std::uint64_t subject = 0;  ///< 0: any
  LogIndex through = {};      ///< later refusals stay
  bool operator==(const ClearRefusedOrders&) const = default;
};
/// Compare-and-set: nothing happens when the session has a newer incarnation (design D8).
struct ExpireSession {
  SessionId session;
  Incarnation incarnation;
  bool operator==(const ExpireSession&) const = default;
};
/// The leader lost or regained a centre.
struct SiteContact {
  SiteId site;
  BootCount boot;
  bool reachable = false;
  bool operator==(const SiteContact&) const = default;
};
/// A door lost its reader's connection, or hears from him again. He is offered nothing meanwhile,
/// and what he was offered goes to another; what he reads is his for as long as his lease lasts.
/// Compared as ExpireSession is.
struct ReaderContact {
  SessionId session;
  Incarnation incarnation;
  bool reachable = false;
  bool operator==(const ReaderContact&) const = default;
};
/// Fires what is due. Also begins a term for the room: OFFERED deadlines restart.
struct Tick {
  bool new_leader = false;
  bool operator==(const Tick&) const = default;
};
/// The leader's digest at an earlier index: a node that differs stops serving (invariant I5).
struct Checkpoint {
  LogIndex index;
  Bits128 digest;
  bool operator==(const Checkpoint&) const = default;
};
/// Without `since`, at most a second per command.
struct ClockCorrection {
  Millis offset_change;
  FedTime since = {};         ///< level 10: timestamps from here on are dated with the new offset
  Millis offset_before = {};  ///< with `since`: refused unless this is the current offset
  bool operator==(const ClockCorrection&) const = default;
};
/// Every centre's next exam gets a sequence number above `through` (exam_number.hpp).
struct SkipExamNumbers {
  std::uint64_t through = 0;
  bool operator==(const SkipExamNumbers&) const = default;
};
/// Leaves half of the 2^36 sequence numbers that are accepted as decimal exam ids.
inline constexpr std::uint64_t skipped_sequence_max = std::uint64_t{1} << 35;
struct SetLevel {
  Level level;
  bool operator==(const SetLevel&) const = default;
};
/// Replaces the directory; its version must be the current one + 1.
struct ApplyDirectory {
  Directory directory;
  /// The sender is older than level 9, so it cannot have meant to reset that level's fields.
  bool is_from_older_client = false;
  /// Only in a founding node's first directory: keys the stored patient keys. 0: there is none.
  Bits128 patient_secret = {};
  /// The sender is older than level 10, so the protocols keep their Protocol::injection.
  bool omits_injection = false;
  bool omits_procedure_codes = false;  ///< likewise for level 11
  bool operator==(const ApplyDirectory&) const = default;
};
/// Numbers are stable.
enum class SiteChange : std::uint8_t { none, add, rejoin, promote, remove };
/// A site comes, begins anew after it lost its data, is to vote, or goes (change_site() says what
/// becomes of the directory).
struct ChangeSite {
  SiteChange what = SiteChange::none;
  Site site;  ///< its name says which; the rest is for add, and key and address for rejoin
  bool operator==(const ChangeSite&) const = default;
};
/// A new key takes the place of one: it is let in beside it, for the same person or centre, with
/// the same end (rotate_key()). Of other keys than their own only administrators say so.
struct RotateKey {
  KeyId key;         ///< the old one; 0: that with which its sender came
  PublicKey next{};  ///< zeros: a centre's old one is over, as it has another
  UtcTime until;     ///< when a person's old one ends; whole minutes
  bool operator==(const RotateKey&) const = default;
};
/// Confirms, dates or revokes one person's key without sending the directory (change_key()).
struct ChangeKey {
  PublicKey key{};
  PersonId person;
  std::optional<UtcTime> from;  ///< nullopt: unchanged, or no start date for a new key
  UtcTime until;                ///< 0: no expiry
  bool concentrator = false;
  bool revoke = false;     ///< then only `key` is read
  Role role = Role::none;  ///< limits a new key to this role; a known key keeps its limit
  bool operator==(const ChangeKey&) const = default;
};
/// Exchanges an open invitation for the key of its holder's new account.
struct AcceptInvitation {
  PublicKey invitation{};  ///< the secret of the link
  PublicKey key{};
  bool operator==(const AcceptInvitation&) const = default;
};
/// A person leaves: their roles, keys, sessions and shifts end (retire_person()).
struct RetirePerson {
  PersonId person;
  bool operator==(const RetirePerson&) const = default;
};
/// Changes the address at which the other nodes reach a centre. Its vote and its data stay.
struct MoveSite {
  std::string site;     ///< by name
  std::string address;  ///< "host:port"
  bool operator==(const MoveSite&) const = default;
};
/// A door hands in what its reader wrote while nobody led: kept on its disk, and in the room
/// whatever became of the exam, of the session that it was written in, or of the console. By report
/// id, so that it may come twice, and by its author as well. Answered `ok` once it is in the room.
struct FileReport {
  PersonId author;
  FedTime written;  ///< as the door counted
  std::variant<Sign, Preliminary, ReviseReport> report;
  std::uint16_t revision = 0;  ///< Report::revision
  std::uint32_t images = 0;    ///< that the exam had in the node's copy; 0: not known
  bool operator==(const FileReport&) const = default;
};
ReportId report_of(const FileReport& kept);
ExamId exam_of(const FileReport& kept);
/// One exam by `ref`, or all open exams of a patient when `patient` is set. Of an exam that has
/// left the room only number and key are known; its state is closed.
struct ExamQuery {
  ExamRef ref;
  PatientKey patient;
  bool everybodys = false;  ///< all open exams with the number of `ref.key`, in its legal entity
  /// The exams of `ref.key.legal_entity` whose patient had other numbers (has_former_numbers()),
  /// and whose payload contains these bytes. From level 11 on, a birth_date_part() finds those
  /// with that date and no patient number; with `everybodys`, also those with one.
  std::string sealed_has = {};
  bool operator==(const ExamQuery&) const = default;
};
struct BatchStep {
  using Command = std::variant<Submit, Amend, Cancel, Hold, Resume, AcquisitionStarted,
                               AcquisitionComplete, Remember>;
  Command command;
  bool is_optional = false;      ///< no refusal of it ends the batch
  bool allows_progress = false;  ///< wrong_state and acquisition_begun do not end the batch
  bool operator==(const BatchStep&) const = default;
};
/// The commands of one HL7 message, applied all or none. The entry node planned them from its own
/// copy of the room; the room repeats the lookups, and answers `stale` if it finds something else.
struct Batch {
  std::vector<BatchStep> steps;
  std::vector<ExamQuery> lookups = {};
  Bits128 found = {};  ///< room::fingerprint() of their results
  std::vector<SeenMemo> memos = {};
  bool operator==(const Batch&) const = default;
};
/// A command of a newer protocol: answered `unknown_command`, never dropped.
struct UnknownCommand {
  std::uint16_t number = 0;
  bool operator==(const UnknownCommand&) const = default;
};

/// All of commands.inc, in its order: the index is the command's number.
using Command = std::variant<UnknownCommand
// clang-format off
#define COMMAND(Type, ...) , Type
#include "messages/types/protocol/commands.inc"
#undef COMMAND
    >;
// clang-format on

enum class CommandNumber : std::uint16_t {
  none,
#define COMMAND(Type, name, ...) name,
#include "messages/types/protocol/commands.inc"
#undef COMMAND
};

/// A row of commands.inc.
struct CommandInfo {
  std::string_view name;    ///< for logs and metrics: "submit"
  std::uint16_t roles = 0;  ///< a bit for each that may send it
  std::string_view does;
  std::string_view french;  ///< of what is done by it: "demande"; empty: nobody sends it by hand
  bool is_for(Role role) const { return (roles >> static_cast<unsigned>(role)) & 1u; }
};
inline constexpr std::uint16_t for_everyone = 0xffff;
/// @param number Below std::variant_size_v<Command>.
const CommandInfo& command_info(std::size_t number);

/// A command with everything that apply() must know about where it came from.
/// session 0: from a node or a feed, idempotent by its own key; else by (session, request).
struct Proposal {
  KeyId key;                      ///< the sender's, resolved by the door; checked again in apply()
  SiteId door;                    ///< node whose client or feed it is; it answers
  std::uint64_t correlation = 0;  ///< the door's own number, to find who waits for the answer
  SessionId session;
  Incarnation incarnation;
  RequestNo request;
  std::uint64_t content_hash = 0;  ///< of the command's bytes, for Errc::request_reused
  Command command;
  Batch follow_up = {};  ///< what the entry node adds to a client's order; it may have no steps
  KeyId node_key = {};   ///< that node's, which authorises `follow_up`
  bool operator==(const Proposal&) const = default;
};

/// What a request's sender is told.
struct Answer {
  Errc code = Errc::ok;
  RequestNo request;        ///< echoed
  LogIndex index;           ///< where it was applied; a duplicate names the first
  ExamId exam;              ///< of Submit: the first exam
  Epoch epoch;              ///< current epoch, where it matters
  SessionId session;        ///< of Attach
  Incarnation incarnation;  ///< of Attach: use it in every later request
  RequestNo next;           ///< next number expected (Attach, retry_from)
  bool duplicate = false;
  std::string text;           ///< details for people, such as the recourse centre
  std::vector<ExamId> exams;  ///< of Submit with several orders
  Reason reason = {};         ///< why it was refused: `text` in code. Not remembered on disk
  /// Of a Batch, for its entry node only: one for each command, up to the one that ended it.
  std::vector<Answer> steps = {};
  bool operator==(const Answer&) const = default;
};

/// The answer to who asked for what `error` forbids.
inline Answer refuse(const Error& error) {
  Answer answer;
  answer.code = error.code;
  answer.text = error.what;
  answer.reason = error.reason;
  return answer;
}

/// Is it a text that its author may not lose?
inline bool is_report(const Command& command) {
  return std::holds_alternative<Sign>(command) || std::holds_alternative<Preliminary>(command) ||
         std::holds_alternative<ReviseReport>(command);
}

/// The exam that `command` is about; 0: none.
ExamId exam_of(const Command& command);
/// Of a report; 0: it is none.
ReportId report_in(const Command& command);

inline std::string_view name_of(const Command& command) {
  return command_info(command.index()).name;
}

}  // namespace vigie
