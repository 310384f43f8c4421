// The reply to QueryKind::status.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/expiries.hpp"
#include "messages/replies/local.hpp"
#include "messages/replies/problems.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// Why a centre is out of service; empty if it is in service.
enum class ServiceProblem : std::uint8_t {
  unrecognised,
  none,  ///< @key ""
  no_leader,
  not_committing,
  unreachable,
  not_founded,
  quarantined,
  halted,
  disk_stalled
};
std::string_view name_of(ServiceProblem value);

/// `CONNECTED` while it is in service.
enum class CentreMode : std::uint8_t {
  unrecognised,
  connected,    ///< @key CONNECTED
  cut_off,      ///< @key CUT_OFF
  starting,     ///< @key STARTING
  unreachable,  ///< @key UNREACHABLE
  halted,       ///< @key HALTED
  quarantined,  ///< @key QUARANTINED
};
std::string_view name_of(CentreMode value);

enum class RaftRole : std::uint8_t {
  unrecognised,
  leader,
  follower,
  candidate,
  pre_candidate,
  unknown
};
std::string_view name_of(RaftRole value);

enum class MemberKind : std::uint8_t { unrecognised, voter, learner, none };
std::string_view name_of(MemberKind value);

struct CentreStatus {
  std::string site;
  LogIndex halted_at;  ///< The entry at which it halted; 0 if it has not.
  bool disk_slow = false;
  CentreMode mode = CentreMode::unrecognised;
  RaftRole raft = RaftRole::unknown;
  bool voter = false;
  DirectoryName leader;  ///< As the answering node knows it.
  Term term;
  LogIndex commit_index;
  LogIndex applied_index;
  std::string digest;         ///< Its state's hash at `applied_index`.
  std::uint64_t lag = 0;      ///< Log entries that it is behind the answering node.
  Millis last_contact_ms;     ///< Time since it was last heard.
  Millis clock_ahead_ms;      ///< How far its clock is ahead of the answering node's.
  std::uint32_t readers = 0;  ///< Readers who are connected through it.
  /// Exams that wait for a reader, in the whole federation. @ref CountsByUrgency
  std::map<Urgency, std::uint32_t> waiting;
  /// The longest wait for a reader. @ref CountsByUrgency
  std::map<Urgency, Millis> oldest_wait_ms;
  /// The longest wait for a regulator. @ref CountsByUrgency
  std::map<Urgency, Millis> oldest_request_ms;
  std::uint32_t local_unreplicated = 0;  ///< Commands that it received and has not yet applied.
  std::uint32_t undelivered = 0;         ///< Its pending deliveries.
  Millis oldest_undelivered_ms;          ///< Time since the oldest of those reports was signed.
  bool archive_complete = true;          ///< It has all closed exams.
  /// The last `erasure_index` that it has removed from its files.
  LogIndex erased_index;
  bool intake_stopped = false;     ///< Its disk is full.
  std::string version;             ///< Its release and commit, such as `0.1.0+ae0fd97`.
  Level level;                     ///< The feature level.
  std::uint32_t closed_posts = 0;  ///< Set by its site lead.
  bool degraded = false;           ///< Set by its site lead.
  SiteId id;
  MemberKind member = MemberKind::unrecognised;
  Membership wanted = Membership::founding;  ///< Its requested membership.
  bool in_service = false;                   ///< Its own proposals commit.
  ServiceProblem service_problem = ServiceProblem::none;
  std::string via;                         ///< The centre that relays between it and the leader.
  std::optional<std::string> halted_hash;  ///< Of the entry at `halted_at`.
  std::string quarantine;                  ///< The reason.
  /// Of another centre, unless that is silent.
  std::optional<LocalRoom> local_room;
  Extras extras;
};

/// @inline
struct EndingKey {
  KeyId id;
  DirectoryName person;
  std::int64_t until_ms = 0;  ///< Unix time.
  Extras extras = {};
};

/// @name Duty
struct DutyStatus {
  std::uint32_t number = 0;  ///< For `take_duty` and `offer_duty`.
  DirectoryName head;
  PersonId head_id;  ///< 0 if there is none.
  DirectoryName deputy;
  DirectoryName offered_to;
  PersonId offered_to_id;
  UtcTime since;
  UtcTime lost_since;  ///< While the duty head is unreachable.
  Extras extras = {};
};

/// A hospital whose orders the answering centre could not accept. @name HospitalTrying
struct HospitalAttempts {
  DirectoryName establishment;
  std::string feed;
  std::uint32_t attempts = 0;
  /// The age of the first attempt. @schema {"type": "integer"}
  Millis first_ms;
  /// The age of the last. @schema {"type": "integer"}
  Millis last_ms;
  Extras extras = {};
};

/// The federation's time, compared with the clocks of the voting centres.
struct ClockStatus {
  /// How far it is ahead of a majority of the clocks; negative if behind. @schema {"type":
  /// "integer"}
  Millis ahead_ms;
  bool wrong = false;  ///< By over a minute, which an administrator must correct.
  /// The clocks disagree, and no majority has confirmed it since the node started.
  bool unconfirmed = false;
  bool retention_suspended = false;  ///< No exam expires, because of the clocks.
  Extras extras = {};
};

struct Status {
  LogIndex as_of;
  std::string served_by;    ///< The centre that answered.
  bool has_leader = false;  ///< A leader is necessary for service, but not sufficient.
  bool in_service = false;  ///< Its own proposals commit. If false, the rest may be outdated.
  LocalRoom local_room;     ///< Of `served_by`.
  LogIndex erasure_index;   ///< Of the latest erasure; 0 if there is none.
  /// The membership change that waits for more running voters. Only the leader knows it.
  std::string members_wait;
  /// Days that all calendars still cover; -1 if there are none. @schema {"type": "integer"}
  std::int64_t calendars_days = -1;
  std::vector<EndingKey> keys_ending;  ///< People whose last key expires within 14 days.
  ClockStatus clock;
  DutyStatus duty;
  std::vector<std::string> overflowing;  ///< Groups whose overflow is open.
  std::vector<CentreStatus> sites;
  /// A row goes when a message is accepted, or after ten minutes.
  std::vector<HospitalAttempts> hospitals_trying;
  /// Most dangerous first, for those who may ask for `incidents`. A local room contributes its 16
  /// most urgent waiting exams and changes of side.
  std::vector<Outstanding> outstanding;
  std::optional<IdleExams> idle;  ///< Only with the argument `idle`. @no_api
  /// What ends soon or has ended. Users who do not run the service get only their own.
  std::vector<Expiry> expiries;
  std::optional<std::vector<Problem>> problems;  ///< Added by `vigie`. @no_api
  std::optional<UtcTime> now;                    ///< @board
  Extras extras;
};

}  // namespace vigie::replies
