// The exam and everything that is part of it: what the room keeps, what screens show.
//
// Words are those of the guard: request, exam, protocol, offer, report, delivery. Patient facts in
// clear are only those that routing needs; the rest is `sealed`, opaque to the room (design D11).
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/assessment.hpp"
#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/checklist.hpp"
#include "messages/types/delivery.hpp"
#include "messages/types/exam_message.hpp"
#include "messages/types/instruction.hpp"
#include "messages/types/study.hpp"

namespace vigie {

// All enumerations here: numbers are stable on disk and on the wire; 0 is "unknown" or "none".

enum class Modality : std::uint8_t { unknown, ct, mr, cr, dx, us, xa, nm, pt, mg, other };
enum class Region : std::uint8_t {
  unknown,
  head,
  neck,
  chest,
  abdomen_pelvis,
  spine,
  limb,
  whole_body
};
enum class Side : std::uint8_t { none, left, right, both };
/// Whether a contrast agent is injected.
enum class Injection : std::uint8_t { unknown, no, yes };
enum class AgeClass : std::uint8_t { unknown, adult, child, infant };
/// P0 vital, P1 emergent, P2 urgent, P3 same day. Lower is more urgent.
enum class Urgency : std::uint8_t { p0, p1, p2, p3 };
inline constexpr int urgency_count = 4;
/// What a reader must know. `general` is known by every reader.
enum class Skill : std::uint8_t { general, neuro, chest, body, msk, paediatric };

/// The lifecycle (domain: states). Numbers are stable.
enum class ExamState : std::uint8_t {
  none,
  requested,
  in_regulation,
  needs_info,
  protocolled,
  acquiring,
  ready,
  offered,
  reading,
  preliminary,
  validated,
  delivered,
  closed,
  refused,
  cancelled,
  held,      ///< paused by a regulator or the duty head (T22)
  suspended  ///< its reader set it aside for a P0; it is still his (T24)
};
inline constexpr int exam_state_count = 17;
/// Exam::reason of one that was cancelled because it is part of another now.
inline constexpr std::string_view joined_reason = "joined";

/// Marks shown beside an exam; a bit set.
enum class ExamFlag : std::uint32_t {
  none = 0,
  modality_unknown = 1,  ///< the regulator must set it
  identity_provisional = 2,
  bad_charset = 4,                 ///< some text could not be decoded
  no_agreement = 8,                ///< no live agreement covers it: the regulator decides
  exceptional = 16,                ///< accepted by the regulator without an agreement
  partial = 32,                    ///< forced ready before all images were there
  reused_number = 64,              ///< the hospital used this order number again
  amended = 128,                   ///< changed after the protocol: shown to the regulator
  late_report = 256,               ///< a report waits for its arbitration
  undelivered = 512,               ///< the hospital refuses its result: support
  asked_stat = 1024,               ///< the hospital asked STAT: rings at the regulator's as P0 does
  urgency_mapped = 2048,           ///< the urgency asked was no code of HL7 table 0485
  phoned = 4096,                   ///< began on the phone, before any order (T31)
  pinned = 8192,                   ///< by the duty head: first after the P0s
  critical = 16384,                ///< a critical result that nobody has acknowledged yet
  cancel_asked = 32768,            ///< the hospital asks to cancel what has begun (T21)
  unauthorised_modality = 65536,   ///< its hospital has no authorisation for it (domain O19)
  over_quota = 131072,             ///< its agreement's guard is full: the regulator decides (O22)
  overflow = 262144,               ///< its group was overloaded: the overflow reads it too (O12)
  instead_of_ultrasound = 524288,  ///< an ultrasound would have been the first choice (O6)
  bypassed = 1048576,              ///< to the readers without a protocol, by the duty head (F3)
  announced = 2097152,             ///< its hospital told of it and asked for nothing: on hold
  other_patient = 4194304,         ///< another patient's exam has its number: is he the same?
  urgency_lowered = 8388608,       ///< its hospital asked for more than it may: P1 until regulated
  canary = 16777216,               ///< a centre tries whether orders come through: of no patient
  unacked_change = 33554432,       ///< the order changed after the protocol; see AckChange
  centre_lost = 67108864,          ///< got its phone_hospital task during this outage; not shown
  local = 134217728,               ///< it is or was in a local room
  goes_preliminary = 268435456,    ///< local room only: its reports are sent as preliminary
  moved = 536870912,               ///< local room only: it is being handed to the shared room
  reader_regulated = 1073741824,   ///< a reader regulated or steered it in a local room
  read_twice = 2147483648,         ///< two readers read it, because a centre was cut off
};
constexpr ExamFlag operator|(ExamFlag a, ExamFlag b) {
  return static_cast<ExamFlag>(static_cast<std::uint32_t>(a) | static_cast<std::uint32_t>(b));
}
constexpr bool has(ExamFlag set, ExamFlag flag) {
  return (static_cast<std::uint32_t>(set) & static_cast<std::uint32_t>(flag)) != 0;
}

/// How a hospital names an order. Equal keys are the same exam (design D6).
struct OrderKey {
  LegalEntityId legal_entity;
  std::string authority;  ///< assigning authority of the placer number
  std::string number;     ///< placer order number
  auto operator<=>(const OrderKey&) const = default;
};

/// A request for a reading, as a door hands it in.
struct Request {
  OrderKey key;
  EstablishmentId establishment;
  Modality modality = Modality::unknown;
  Region region = Region::unknown;
  Side side = Side::none;
  AgeClass age_class = AgeClass::unknown;
  Urgency asked = Urgency::p2;  ///< what the hospital asked; never p0 (ceiling of a feed is p1)
  ExamFlag flags = ExamFlag::none;
  std::string procedure;  ///< code^text^scheme, verbatim
  std::vector<std::string> accessions;
  std::vector<std::string> studies;  ///< StudyInstanceUIDs
  std::vector<std::string> priors;   ///< StudyInstanceUIDs of earlier examinations, to compare
  PatientKey patient_key;
  std::string callback_phone;
  std::string sealed;  ///< identity and clinical text, opaque; at most limits::sealed_bytes
  /// Set where the agreement says that regulation is not needed: the exam arrives already made.
  std::string protocol;
  bool images_complete = false;
  std::uint32_t images = 0;
  bool operator==(const Request&) const = default;
};

/// addendum, correction and withdrawal come after the final one, each a version of its own (T19,
/// T27).
enum class ReportKind : std::uint8_t {
  none,
  preliminary,
  final_,
  late,
  addendum,
  correction,
  withdrawal
};
/// True for what the hospital gets as a version: the signed text and what came after it.
constexpr bool is_version(ReportKind kind) {
  return kind == ReportKind::final_ || kind >= ReportKind::addendum;
}
/// The order, as far as a text depends on it. A change that leaves the examination the same, such
/// as a merge of the patient's records or another code, leaves these values as they were (T73).
struct OrderBasis {
  PatientKey patient;  ///< identifies the person; it is not always their current key
  Side side = Side::none;
  Modality modality = Modality::unknown;
  std::string procedure;
  Region region = Region::unknown;  ///< only if the region changed and the procedure did not
  std::uint16_t doubts = 0;         ///< messages that question these values without changing them
  Concerns unknown = {};            ///< attributes that differ, and whose values were not recorded
  Side question_side = Side::none;  ///< if the order states no side, and its question names one
  bool operator==(const OrderBasis&) const = default;
};

/// The images that a text was written for.
struct ImagesRead {
  std::uint32_t count = 0;    ///< 0: their number was not known
  std::uint32_t removed = 0;  ///< of those: their study was deleted or unlinked since
  /// How many of them the exam still has.
  std::uint32_t remaining() const { return count - removed; }
  bool operator==(const ImagesRead&) const = default;
};

/// What a text was written for.
struct Basis {
  bool is_set = false;       ///< false for a text of a room below level 13
  bool is_inferred = false;  ///< the text is from below level 13, and got its basis later
  OrderBasis order = {};
  ImagesRead images = {};
  Set<Region> handed_over = {};  ///< the regions that colleagues were reading
  bool operator==(const Basis&) const = default;
};

/// How a local room sent a signed text.
enum class LocalSending : std::uint8_t { none, preliminary, final_ };

/// A report text. `late` ones are kept beside the exam until a reader settles them (T16b).
struct Report {
  ReportId id;            ///< made by the reader's client: signing twice is one report
  ReportVersion version;  ///< 0 while preliminary or late
  ReportKind kind = ReportKind::none;
  bool settled = false;  ///< late: somebody chose; preliminary: written for another exam (T41)
  Epoch epoch;           ///< what its author held
  PersonId author;
  SiteId site;
  LogIndex index;
  FedTime at;
  std::string text;
  std::string critical = {};   ///< coded finding that the hospital must acknowledge; empty: none
  std::uint16_t revision = 0;  ///< Directory::revision() when it was signed
  // From level 13 on.
  Basis basis = {};
  LocalSending sent_locally = LocalSending::none;
  bool is_recalled = false;  ///< it is outdated, and the ledger has told the hospital so
  bool is_partial = false;   ///< its messages say that more images have arrived since
  bool operator==(const Report&) const = default;
};

/// One line of an exam's history. `event` is an EventKind (event.hpp).
struct TimelineItem {
  LogIndex index;
  FedTime at;
  PersonId by;
  SiteId site;
  std::uint8_t event = 0;
  bool operator==(const TimelineItem&) const = default;
};

/// What somebody has to do about an exam, by when. Numbers are stable.
enum class TaskKind : std::uint8_t {
#define TASK(name, owner) name,
#include "messages/types/tasks.inc"
#undef TASK
};
inline constexpr int task_kind_count = 34;
/// Open until somebody of its owner's role (owner_of()), or what it waited for, closes it; past
/// `due` it rings at the duty head's, once.
struct Task {
  TaskKind kind = TaskKind::none;
  bool is_overdue = false;
  FedTime since, due;
  // From level 13 on (T76).
  LogIndex opened = {};
  LogIndex newest_item = {};  ///< 0: it has only the item that opened it
  bool operator==(const Task&) const = default;
};

/// A person knows why a wait is long, and has postponed its escalation (T58).
struct Deferral {
  std::string wait;               ///< its name; the room does not interpret it
  Urgency urgency = Urgency::p2;  ///< of the exam at that time
  PersonId by;
  FedTime at, until;
  std::string reason;
  bool operator==(const Deferral&) const = default;
};

/// Why somebody did what needs a reason, or what was said on the phone.
struct Note {
  std::uint8_t event = 0;  ///< EventKind
  PersonId by;
  FedTime at;
  std::string text;
  bool operator==(const Note&) const = default;
};

/// An engine's answer. `unknown` is a value that its feed cannot translate. Numbers are stable.
enum class Verdict : std::uint8_t { none, positive, negative, doubt, unknown };
/// Finding::code of Verdict::unknown, so that no client takes it for "nothing found".
inline constexpr std::string_view unrecognised_finding = "unrecognised";

/// What an AI engine said of an exam, kept beside the report (domain A1, A2).
struct Finding {
  std::string engine, version;
  std::string code;     ///< "haemorrhage"; empty: it found nothing
  bool raised = false;  ///< the exam's urgency rose by it
  FedTime at;
  // Set by NoteFinding, and empty after AddFinding.
  Verdict verdict = Verdict::none;
  std::string subject = {};  ///< the code of what the engine looked for
  std::string value = {};    ///< the engine's own words
  // The study that it is about, from level 11 on. Either may be empty.
  std::string study = {}, accession = {};
  bool operator==(const Finding&) const = default;
};
/// Never Verdict::none.
inline Verdict verdict_of(const Finding& finding) {
  if (finding.verdict != Verdict::none) return finding.verdict;
  return finding.code.empty() ? Verdict::negative : Verdict::positive;
}

/// A result that may be another patient's or another exam's (A4).
struct PossibleFinding {
  Finding finding;
  Bits128 source;  ///< the key under which it still waits for its exam
  bool is_same_patient = false;
  bool operator==(const PossibleFinding&) const = default;
};

/// Why an exam is read once more, as a child of its own (domain §5.2). Numbers are stable.
enum class Purpose : std::uint8_t {
  none,
  opinion,         ///< a colleague's, while it is being read (F8)
  recourse,        ///< a subspecialty's (O16)
  second_opinion,  ///< on a finished exam (F13)
  supervision,     ///< of a reader who is not autonomous (R13)
  region,          ///< a part of a polytrauma; from level 12 on, its text joins the parent's report
  replacement      ///< after a withdrawal: its report becomes the parent's next version
};

/// One author's current text in the report of a split exam (T59).
struct RegionText {
  ExamId reading;  ///< the child exam; 0: the regions that the exam's own reader reports
  Region region = Region::unknown;
  Report text = {};            ///< preliminary or final
  PersonId edited_by = {};     ///< a colleague who has countersigned or corrected it
  bool awaits_review = false;  ///< the child exam's reader is supervised
  bool operator==(const RegionText&) const = default;
};

/// What the author of a signed text has still to do.
enum class AuthorStep : std::uint8_t {
  none,
  sign_again,    ///< a colleague's reading has ended in a way that the author must see
  ask_for_exam,  ///< an author who accepts exams automatically is freed only then
};

/// The exam's reader has signed and is free, and the report waits for colleagues (T60).
struct Submission {
  LogIndex since;  ///< 0: it does not
  AuthorStep author_step = AuthorStep::none;
  bool operator==(const Submission&) const = default;
};

/// A reviewer has signed `report` in place of `draft` (T60).
struct Countersignature {
  ReportId report;
  Report draft;
  bool operator==(const Countersignature&) const = default;
};

/// A critical mark on any text of an exam, or of its child exams (T61).
struct CriticalMark {
  std::string finding;
  Bits128 text;  ///< its hash
  PersonId author;
  Purpose purpose = Purpose::none;  ///< of the reading
  LogIndex index;
  FedTime at;
  std::uint32_t revision = 0;  ///< of the request; 0: the text was written for an earlier one
  bool is_settled = false;     ///< without ExamFlag::critical, all marks are settled
  bool operator==(const CriticalMark&) const = default;
};

/// The order from one revision on.
struct OrderRevision {
  std::uint32_t revision = 0;  ///< Stops::revision()
  OrderBasis order;
  bool operator==(const OrderRevision&) const = default;
};

/// A result that a cut-off centre has sent by itself, so that no delivery row records it (T74).
struct UnlistedResult {
  bool is_set = false;
  OrderBasis order = {};
  bool is_in_former_chart = false;  ///< the patient has got another number since
  bool operator==(const UnlistedResult&) const = default;
};

/// The order that a reader has last accepted, acknowledged or written for.
struct ShownOrder {
  PersonId reader;
  OrderBasis order;
  bool operator==(const ShownOrder&) const = default;
};

/// The revisions for which a command stands if it states none (T76). Each is 0 while it is unset.
struct KnownRevisions {
  std::uint32_t claimed = 0;           ///< when the regulator claimed the exam
  std::uint32_t first_unreviewed = 0;  ///< after the oldest change that awaits its review
  std::uint32_t first_unacked = 0;     ///< after the oldest change that awaits its acknowledgement
  std::uint32_t last_stop = 0;         ///< after the newest stop; late text is no stop
  std::uint32_t offered = 0;           ///< on the card of its reader's offer
  bool operator==(const KnownRevisions&) const = default;
};

/// A reader who was considered, with the terms of his score (lower total is better).
struct Candidate {
  PersonId reader;
  SiteId site;
  std::int32_t idle = 0, skill = 0, territory = 0, continuity = 0, fairness = 0, fatigue = 0,
               balance = 0;
  std::int32_t total() const {
    return idle + skill + territory + continuity + fairness + fatigue + balance;
  }
  bool operator==(const Candidate&) const = default;
};

/// Which hard filter removed a reader (domain §5.5). Numbers are stable.
enum class Filter : std::uint8_t {
  eligible,
  modality,
  skill,
  age,
  group,
  site_unreachable,
  not_free,
  excluded,
  privileges,
  reserved,  ///< kept for another: his own exam come back, or the duty head's choice
  roster,    ///< others are on the roster now, he is not (O21)
  shift_end  ///< he would not be done when his shift ends; at the last step he may
};
inline constexpr int filter_count = 12;

/// A reader at a desk who could not have the exam, and the first filter that said so.
struct Removal {
  PersonId reader;
  Filter filter = Filter::eligible;
  bool operator==(const Removal&) const = default;
};

/// Why an exam went where it went: recorded by the entry that decided (design D4).
struct Decision {
  LogIndex index;
  PersonId reader;
  std::uint32_t directory_version = 0;
  std::uint8_t relax_step = 0;
  bool by_reader = false;     ///< a reader became free and took the first exam, not the reverse
  std::uint32_t waiting = 0;  ///< exams waiting at that moment
  std::vector<std::uint16_t> removed;  ///< how many readers, by Filter; filter_count long
  std::vector<Removal> removals;       ///< who; at most removals_recorded
  std::vector<Candidate> candidates;   ///< best first, at most candidates_recorded
  bool operator==(const Decision&) const = default;
};

/// What an exam has to do with a local room. The shared room keeps only `numbers`.
struct LocalFacts {
  std::uint64_t room = 0;       ///< the local room that holds this record; 0: the shared room does
  ExamId shared;                ///< the shared exam of which it is a copy; 0: none
  Bits128 shared_order;         ///< hash of that exam's order when it was copied
  bool was_held = false;        ///< a moved exam was on hold before
  ReportVersion final_through;  ///< of a moved exam: the last version that was sent as final
  std::vector<ExamId> numbers;  ///< local exams that were joined to it; the newest last
  bool operator==(const LocalFacts&) const = default;
};

/// An open exam: one record of the room.
struct Exam {
  ExamId id;
  Request request;
  std::uint16_t generation = 1;  ///< of the order number
  std::string message_id;        ///< MSH-10 or client reference of the submit; echoed only
  SiteId origin_site;            ///< the door that took it
  ExamState state = ExamState::none;
  ExamFlag flags = ExamFlag::none;
  Urgency urgency = Urgency::p2;
  Skill skill = Skill::general;
  std::string agreement;   ///< in force when it came; kept for this exam's life
  GroupId group;           ///< its provider group
  GroupId overflow_group;  ///< 0: none
  std::uint8_t relax_step = 0;
  std::uint8_t declines = 0;
  std::uint8_t reminders = 0;  ///< given in the current state
  std::string protocol;        ///< code; empty before T6
  std::string reason;          ///< of a refusal, cancel or question
  /// To questions about the request, opaque as Request::sealed is; at most limits::answers_count.
  std::vector<std::string> answers;
  PersonId regulator;
  SessionId regulator_session;
  Epoch epoch;      ///< of the current or last assignment
  PersonId reader;  ///< to whom it is offered, or who holds it; the signer once signed
  SessionId reader_session;
  PersonId last_reader;  ///< who held it before and lost it without signing
  SiteId reading_site;   ///< centre whose reader holds or held it
  FedTime received_at, first_image_at, images_at, ready_at, deadline;
  FedTime state_since, claimed_until, offered_until, signed_at, delivered_at;
  std::uint32_t images = 0, images_expected = 0;
  // What the guard said about it since.
  ExamState held_from = ExamState::none;
  std::uint16_t protocol_version = 0;  ///< 1 with the first protocol
  std::uint16_t protocol_acked = 0;    ///< newest that the technologist has acknowledged
  FedTime cancel_asked_at;  ///< stays set on an exam that was cancelled at its hospital's request
  PersonId reserved_for;    ///< nobody else is offered it before reserved_until
  FedTime reserved_until;
  std::string critical;  ///< finding of the critical result, coded
  FedTime guard_until;   ///< its hospital's guard under which it came; 0: by day, or handed over
  Purpose purpose = Purpose::none;
  bool is_mandatory = false;      ///< a child without which its parent is not signed
  ExamId parent;                  ///< of a child
  std::vector<ExamId> children;   ///< at most limits::children_max
  std::vector<Task> tasks;        ///< open ones, at most one of a kind
  std::vector<Note> notes;        ///< the newest limits::notes_count
  std::vector<Finding> findings;  ///< at most limits::findings_count
  std::vector<PersonId> excluded;
  std::vector<Report> reports;
  std::vector<Delivery> deliveries;
  std::vector<TimelineItem> timeline;
  std::vector<Decision> decisions;  ///< the last one, once it was offered
  // From level 9 on.
  std::string instructions;           ///< the regulator's free text with the protocol
  std::string dose;                   ///< with its unit, as the technologist or hospital gave it
  std::vector<ExamMessage> messages;  ///< the oldest first; at most limits::messages_count
  Imaging imaging;
  LocalFacts local;
  // From level 10 on.
  Stops stops = {};
  std::vector<std::string> unlinked_studies = {};  ///< local room only: the UIDs unlinked there
  // From level 11 on.
  /// Texts that were stored instead of sent, each with the kind that its author wanted.
  /// Unless `settled`, one waits for its review and to be sent again (R13, T48).
  std::vector<Report> held_texts = {};
  std::vector<FormerChart> former_charts = {};  ///< at most former_charts_max
  /// From this version on, a CDA's id depends on its signing time; 0: none.
  ReportVersion dated_from = {};
  FedTime open_by = {};  ///< when an unopened report must be phoned (T53); 0: none waits
  std::vector<PossibleFinding> possible_findings = {};  ///< at most limits::findings_count
  LateText late_text = {};
  Checklist checklist = {};
  // From level 12 on.
  bool awaits_feed = false;  ///< `open_by` is for a report that a feed must acknowledge
  std::uint32_t instructions_issued = 0;
  std::vector<Instruction> to_hospital = {};  ///< each message, and the newest of each other kind
  std::vector<Deferral> deferrals = {};       ///< at most one for each wait
  std::uint32_t lifted_hold = 0;  ///< Instruction::number of a hold that ended while it was pending
  std::vector<CriticalMark> critical_marks = {};
  bool has_open_child = false;
  Role answer_for = {};  ///< who must read a child's text; for a parent, its first unread one
  bool is_answer_unread = false;  ///< of a child
  Submission submission = {};
  std::vector<RegionText> regions = {};
  std::vector<Countersignature> countersignatures = {};  ///< the newest few
  ScanProgress scan = {};
  HazardTopics hazards = {};  ///< of its order, whether or not they bear on its protocol
  VitalCue vital_cue = VitalCue::none;
  bool has_only_similar_twins = false;  ///< its task phoned_before is for a mere resemblance
  /// Of the reading that its move from a local room interrupted, until that reading ends (T39).
  Epoch interrupted_epoch;
  // From level 13 on.
  std::vector<OrderRevision> orders = {};  ///< the newest last; empty until the order first changes
  std::vector<ShownOrder> shown = {};      ///< a reader without an item was shown the first order
  KnownRevisions revisions = {};
  bool was_result_phoned = false;
  UnlistedResult unlisted_result = {};
  std::uint32_t images_at_acceptance = 0;  ///< 0: not known
  bool operator==(const Exam&) const = default;
};

/// Where on its way the exam is, whatever paused it.
constexpr ExamState stage_of(const Exam& exam) {
  if (exam.state == ExamState::held) return exam.held_from;
  return exam.state == ExamState::suspended ? ExamState::reading : exam.state;
}
/// True before its report, its refusal or its cancellation.
constexpr bool is_open(const Exam& exam) { return stage_of(exam) < ExamState::validated; }
/// The cue counts only until the exam has a protocol (T68).
constexpr VitalCue pending_cue(const Exam& exam) {
  return stage_of(exam) < ExamState::protocolled ? exam.vital_cue : VitalCue::none;
}
/// True once its acquisition has started.
constexpr bool has_begun(const Exam& exam) {
  return stage_of(exam) > ExamState::protocolled || exam.first_image_at;
}
/// True if it has gone to the readers, and its RIS has not yet reported the end of the scan.
constexpr bool is_read_during_scan(const Exam& exam) {
  return exam.scan.is_running && stage_of(exam) >= ExamState::ready && is_open(exam);
}

/// The priors that the order names, then those found in the PACS; at most limits::priors_count.
std::vector<std::string> prior_uids(const Exam& exam);

/// How many open exams there are, by state and urgency.
using ExamCounts = std::array<std::array<std::uint32_t, urgency_count>, exam_state_count>;

std::string_view name_of(Modality modality);  ///< DICOM code: CT, MR, ...; "" for unknown
std::string_view name_of(Region region);
std::string_view name_of(Side side);            ///< left, right, both; "" for none
std::string_view name_of(AgeClass age);         ///< "" for unknown
std::string_view name_of(Urgency urgency);      ///< p0..p3
std::string_view name_of(Injection injection);  ///< no, yes; "" for unknown
std::string_view name_of(Skill skill);
std::string_view name_of(ExamState state);  ///< REQUESTED, ...
std::string_view name_of(Filter filter);
std::string_view name_of(TaskKind kind);
std::string_view name_of(Purpose purpose);
std::string_view name_of(ReportKind kind);
std::string_view name_of(Verdict verdict);
bool task_kind_of(std::string_view name, TaskKind& out);
bool purpose_of(std::string_view name, Purpose& out);
/// The reverse of name_of; `unknown`, `p2`, `general` when the text is none of them.
Modality modality_of(std::string_view name);
Region region_of(std::string_view name);
Side side_of(std::string_view name);
/// @return true and sets `out` when `name` is one of p0..p3.
bool urgency_of(std::string_view name, Urgency& out);
bool skill_of(std::string_view name, Skill& out);

/// True for states after which nothing but delivery, closing or archive happens.
constexpr bool is_final(ExamState s) {
  return s == ExamState::validated || s == ExamState::delivered || s == ExamState::closed;
}
/// True for an exam that ended without a report.
constexpr bool is_ended_unread(ExamState s) {
  return s == ExamState::refused || s == ExamState::cancelled;
}
/// True when the exam is somebody's: READING or PRELIMINARY.
constexpr bool is_in_hand(ExamState s) {
  return s == ExamState::reading || s == ExamState::preliminary;
}

}  // namespace vigie
