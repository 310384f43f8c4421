// The room's other records: sessions, order keys, parked reports, and the few values of which there
// is one. Exams are in messages/types/exam.hpp.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "actors/core/room/state/canonical.hpp"
#include "actors/core/room/state/forgotten.hpp"
#include "messages/types/node/member.hpp"
#include "messages/types/node/time_scale.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::room {

/// An answer given, kept so that the same request gets it again (design D6).
struct Remembered {
  RequestNo request;
  std::uint64_t content_hash = 0;
  Answer answer;
};
template <class F, Is<Remembered> T>
void fields(F&& f, T& x) {
  f(x.request, x.content_hash, x.answer);
}

/// A person's or system's session. It outlives connections and centres (design D7).
struct Session {
  SessionId id;
  Incarnation incarnation;
  bool live = false;  ///< false after Detach or expiry; an Attach revives it
  KeyId key;
  PersonId person;
  Role role = Role::none;
  SiteId site;  ///< centre of its post
  SiteId door;  ///< node that carries it
  std::string post;
  AcceptMode accept = AcceptMode::manual;
  ReaderMode mode = ReaderMode::off;
  ExamId exam;         ///< a reader's: offered to him or in his hands
  ExamId suspended;    ///< set aside for a P0 (T24)
  FedTime idle_since;  ///< since when nothing is
  FedTime shift_start;
  std::uint32_t units = 0;  ///< expected minutes of what he signed this shift
  FedTime ended_at;         ///< when `live` became false
  RequestNo last_request;   ///< applied, of this incarnation
  Bits128 answers_hash;     ///< chain over every answer remembered: stands for them in digests
  std::vector<Remembered> answers;  ///< ring of limits::answers_remembered, by request number
  bool missed_offer = false;        ///< the reader is away because an offer expired; level 10
  bool is_set_away = false;         ///< by the duty head or the site lead; level 11
  ExamId submitted = {};            ///< shown to the reader until their next exam (T60); level 12
};
template <class F, Is<Session> T>
void scalar_fields(F&& f, T& x) {
  f(x.id, x.incarnation, x.live, x.key, x.person, x.role, x.site, x.door, x.post, x.accept, x.mode,
    x.exam, x.suspended, x.idle_since, x.shift_start, x.units, x.ended_at, x.last_request,
    x.answers_hash);
}
template <class F, Is<Session> T>
void fields(F&& f, T& x) {
  scalar_fields(f, x);
  f(x.answers);
  f.tails(x.missed_offer, x.is_set_away, x.submitted);
}
/// What a session adds to the digest: its answers count through their chained hash.
struct SessionInDigest {
  const Session& session;
};
template <class F, Is<SessionInDigest> T>
void fields(F&& f, T& x) {
  scalar_fields(f, x.session);
  f.tails(x.session.missed_offer, x.session.is_set_away, x.session.submitted);
}
inline SessionInDigest record_in_digest(const Session& x) { return {x}; }

/// Which exam an order number means. Stays after the exam has left, for design D6's 90 days.
struct OrderRecord {
  Bits128 key;  ///< order_hash()
  ExamId exam;
  std::uint16_t generation = 1;
  bool unread = false;             ///< the exam was cancelled or refused
  LogIndex index;                  ///< of the submit
  std::uint64_t message_hash = 0;  ///< of the message id that made it
  Bits128 content;                 ///< of the request
  FedTime closed_at;               ///< 0 while the exam is open
  LogIndex archived_at;            ///< where its record is in every node's archive ...
  Bits128 record;                  ///< ... and that record's hash (T29)
};
template <class F, Is<OrderRecord> T>
void fields(F&& f, T& x) {
  f(x.key, x.exam, x.generation, x.index, x.message_hash, x.content, x.closed_at, x.unread,
    x.archived_at, x.record);
}

/// A signed report for an exam that the room no longer holds (invariant I11): never dropped.
struct ParkedReport {
  ReportId id;
  ExamId exam;
  Report report;
};
template <class F, Is<ParkedReport> T>
void fields(F&& f, T& x) {
  f(x.id, x.exam, x.report);
  f.tails(x.report.revision, x.report.basis, x.report.sent_locally, x.report.is_recalled);
}

/// A person's board account (level 9). Only boards read the blob.
struct StoredAccount {
  PublicKey key{};    ///< the person's
  LogIndex revision;  ///< of the entry that stored the blob
  UtcTime created;
  std::string blob;
};
template <class F, Is<StoredAccount> T>
void fields(F&& f, T& x) {
  f(x.key, x.revision, x.created, x.blob);
}

template <class F, Is<ForgottenExam> T>
void fields(F&& f, T& x) {
  f(x.exam, x.through);
}
template <class F, Is<ForgottenHospital> T>
void fields(F&& f, T& x) {
  f(x.hospital, x.through);
}
template <class F, Is<Forgotten> T>
void fields(F&& f, T& x) {
  f(x.through, x.exams, x.hospitals, x.changed);
}

/// The number of the last exam of each door.
struct DoorCounter {
  SiteId door;
  std::uint64_t last = 0;
};
template <class F, Is<DoorCounter> T>
void fields(F&& f, T& x) {
  f(x.door, x.last);
}

/// Who has the duty of the federation (R3). `number` grows with each who takes it.
struct Duty {
  PersonId head;  ///< 0: nobody
  PersonId deputy;
  PersonId offered_to;
  std::uint32_t number = 0;
  FedTime since, offered_at;
  FedTime lost_since;  ///< 0: he is in reach
};
template <class F, Is<Duty> T>
void fields(F&& f, T& x) {
  f(x.head, x.deputy, x.offered_to, x.number, x.since, x.offered_at, x.lost_since);
}

/// How a centre works, where it is not as the directory says (R4).
struct SiteWork {
  SiteId site;
  std::uint16_t closed_posts = 0;
  bool degraded = false;
};
template <class F, Is<SiteWork> T>
void fields(F&& f, T& x) {
  f(x.site, x.closed_posts, x.degraded);
}

/// Exams that came under an agreement with a quota, in the guard that ends then (O22).
struct GuardCount {
  std::string agreement;
  FedTime until;
  std::uint32_t count = 0;
};
template <class F, Is<GuardCount> T>
void fields(F&& f, T& x) {
  f(x.agreement, x.until, x.count);
}

/// How often an engine raised an exam, in the hour that began then (A1).
struct EngineCount {
  std::string engine;
  FedTime since;
  std::uint32_t raised = 0;
};
template <class F, Is<EngineCount> T>
void fields(F&& f, T& x) {
  f(x.engine, x.since, x.raised);
}

/// What the shared room remembers of a local exam that it has imported. It holds no patient data.
struct ImportRecord {
  ExamId local;
  ExamId exam;  ///< in the shared room: the same id, or the exam to which it was joined
  std::uint64_t room = 0;
  LogIndex revision;              ///< the local room's index at the export
  Bits128 content;                ///< hash of the exported exam
  Bits128 order;                  ///< order_version() of the exported exam
  std::vector<ReportId> reports;  ///< all that were imported, except preliminary ones
  LogIndex index;                 ///< of the import
};
template <class F, Is<ImportRecord> T>
void fields(F&& f, T& x) {
  f(x.local, x.exam, x.room, x.revision, x.content, x.order, x.reports, x.index);
}

/// A patient who objects to research use, by the stored form of the key.
struct Objection {
  PatientKey patient;
};
template <class F, Is<Objection> T>
void fields(F&& f, T& x) {
  f(x.patient);
}

struct StoredLink {
  SiteId site;
  LinkRecord record;
};
template <class F, Is<LinkDirection> T>
void fields(F&& f, T& x) {
  f(x.message_at, x.certificate_ends, x.fault, x.failing_since, x.is_down);
}
template <class F, Is<StoredLink> T>
void fields(F&& f, T& x) {
  f(x.site, x.record.feed, x.record.hospitals, x.record.takes_protocols, x.record.inbound,
    x.record.outbound);
}
inline Bits128 link_key(std::string_view feed, SiteId site) {
  return {hash_of(feed).low, site.value};
}

/// Empty until a local room is founded, or an exam of one is imported.
struct LocalScalars {
  std::uint64_t room = 0;  ///< 0: this is the shared room
  SiteId site;             ///< whose local room this is
  /// The highest local sequence of each centre: issued by a local room, imported by the shared one.
  std::vector<DoorCounter> sequences;
  std::uint64_t removed = 0;  ///< exams that a local room has handed over
  bool is_empty() const { return room == 0 && sequences.empty(); }
};
template <class F, Is<LocalScalars> T>
void fields(F&& f, T& x) {
  f(x.room, x.site, x.sequences, x.removed);
}

/// Until then, the loss of this centre opens no task.
struct PlannedStop {
  SiteId site;
  FedTime until;
  bool operator==(const PlannedStop&) const = default;
};
template <class F, Is<PlannedStop> T>
void fields(F&& f, T& x) {
  f(x.site, x.until);
}

/// Bounds the time in which a centre may have accepted work that the shared room does not have.
struct CentreContact {
  SiteId site;
  FedTime heard_at;  ///< its last entry
  FedTime cut_at;    ///< its last entry before a series of outages; 0: none is recent
  FedTime back_at;   ///< the end of the last of them
  bool operator==(const CentreContact&) const = default;
};
template <class F, Is<CentreContact> T>
void fields(F&& f, T& x) {
  f(x.site, x.heard_at, x.cut_at, x.back_at);
}

/// A hospital must be asked to send again what it sent to a centre that has lost its disk.
struct ResendTask {
  EstablishmentId hospital;
  SiteId site;
  FedTime from, until;
  LogIndex index;  ///< of the entry that opened or extended it
  bool operator==(const ResendTask&) const = default;
};
template <class F, Is<ResendTask> T>
void fields(F&& f, T& x) {
  f(x.hospital, x.site, x.from, x.until, x.index);
}

/// What there is one of.
struct Scalars {
  LogIndex index;     ///< last applied
  FedTime at;         ///< its stamp
  Millis utc_offset;  ///< utc = at + utc_offset; older timestamps need State::utc()
  Level level{1};
  std::vector<DoorCounter> doors;
  std::vector<SiteId> unreachable;
  Bits128 archive_hash;  ///< rolling, over everything that left the room
  std::uint64_t archived = 0;
  std::uint64_t submitted = 0;  ///< exams ever made
  std::uint64_t reopened = 0;   ///< and brought back from the archive
  /// By the newest configuration entry; empty: as the site files said at first.
  std::vector<Member> members;
  Duty duty;
  std::vector<SiteWork> site_work;
  std::vector<GuardCount> guard_counts;
  std::vector<EngineCount> engine_counts;
  std::vector<GroupId> overflowing;  ///< whose overflow is open (O12), ascending
  UtcTime roster_seen;               ///< until when the roster's turns were followed (O21)
  LocalScalars local;
  FedTime cut_ended_at;  ///< when a centre last came back, or handed an exam over; level 10
  std::vector<ClockStep> clock_steps;      ///< in the order of the corrections; level 10
  std::vector<CentreContact> contacts;     ///< level 10
  std::vector<ResendTask> resends;         ///< at most one for a hospital and a centre; level 10
  std::vector<PlannedStop> planned_stops;  ///< the oldest first; level 11
  FedTime level_12_at;                     ///< when the room reached that level (idle.hpp)
};
template <class F, Is<ClockStep> T>
void fields(F&& f, T& x) {
  f(x.since, x.change);
}
template <class F, Is<Member> T>
void fields(F&& f, T& x) {
  f(x.site, x.voter, x.priority, x.generation);
}
template <class F, Is<Scalars> T>
void fields(F&& f, T& x) {
  f(x.index, x.at, x.utc_offset, x.level, x.doors, x.unreachable, x.archive_hash, x.archived,
    x.submitted, x.reopened, x.members, x.duty, x.site_work, x.guard_counts, x.engine_counts,
    x.overflowing, x.roster_seen);
  f.tails(x.local, x.cut_ended_at, x.clock_steps, x.contacts, x.resends, x.planned_stops,
          x.level_12_at);
}

/// Digest's and index's name of an order key.
inline Bits128 order_hash(const OrderKey& key) { return hash_canonical(key); }

}  // namespace vigie::room
