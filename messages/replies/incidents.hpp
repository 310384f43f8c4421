// The reply to QueryKind::incidents, with the state of the feeds that receive reports.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/replies/local.hpp"
#include "messages/replies/problems.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

struct ExamIncident {
  ExamNumber exam;
  DirectoryName establishment;
  std::optional<Urgency> urgency;
};

struct WaitingExam : ExamIncident {
  ExamState state = ExamState::none;
  /// In `late`: the deadline, or the arrival if there is none yet.
  UtcTime since;
  Extras extras = {};
};

enum class DeliveryProblem : std::uint8_t {
  unrecognised,
  no_acknowledgement,
  centre_out_of_service,
  failed
};
std::string_view name_of(DeliveryProblem value);

struct DeliveryIncident : ExamIncident, DeliveryRow {
  DeliveryProblem reason = DeliveryProblem::unrecognised;
  std::string phone;  ///< The hospital's.
};

/// @inline
struct ParkedIncident {
  ExamNumber exam;
  ReportId report;  ///< Its id. @decimal
  DirectoryName author;
  UtcTime at;
  Extras extras = {};
};

/// @inline
struct StoredIncident {
  ExamNumber exam;
  DirectoryName author;
  Blank<Urgency> urgency;
  DirectoryName establishment;
  UtcTime since;
  std::string phone;  ///< The hospital's.
  /// Added by `vigie`, which also asks the centres that are out of service. @no_api
  std::optional<DirectoryName> site = {};
  Extras extras = {};
};

/// @inline
struct TaskIncident {
  ExamNumber exam;
  DirectoryName establishment;
  std::optional<Urgency> urgency;
  std::string phone;  ///< The hospital's.
  TaskKind task = TaskKind::none;
  UtcTime due_at;
  bool overdue = false;
  Extras extras = {};
};

/// @inline
struct MovedIncident {
  ExamNumber exam;
  DirectoryName establishment;
  Urgency urgency = Urgency::p2;
  UtcTime since;
  std::string phone;  ///< The hospital's.
  Extras extras = {};
};

/// @inline
struct CentreIncident {
  std::string site;
  bool in_service = true;
  bool reachable = true;  ///< The same as `in_service`.
  bool draining = false;
  std::uint32_t closed_posts = 0;
  bool degraded = false;
  Extras extras = {};
};

struct RefusedMessage {
  DirectoryName establishment;  ///< Empty if the message names no known hospital.
  std::string feed;
  std::string phone;    ///< The hospital's.
  std::string control;  ///< ORC-1, if it could be read.
  std::string order;    ///< The order's number, if it could be read.
  std::string reason;   ///< What was refused and why, in French.
  UtcTime since;
  Extras extras = {};
};

struct LinkIncident {
  DirectoryName establishment;
  std::string feed;
  std::string phone;            ///< The hospital's.
  std::string site;             ///< A centre that sees it.
  bool inbound = true;          ///< It concerns the hospital's messages, and not those sent to it.
  std::string cause;            ///< A name of the label group `link`.
  UtcTime since;                ///< Empty for the warning `certificate_ending`.
  UtcTime last_message_at;      ///< In this direction, at any centre; up to ten minutes behind.
  UtcTime certificate_ends_at;  ///< Of the hospital's certificate at that message.
  bool urgent = false;          ///< Orders or reports are held up, so the regulator is alerted.
  Extras extras = {};
};

/// @inline
struct SlowedKey {
  std::string site;  ///< The centre that slows it.
  KeyId key;
  DirectoryName person;  ///< The key's owner.
  Extras extras = {};
};

/// @inline
struct SlowedHospital {
  std::string site;  ///< The centre that slows its HL7 feed.
  DirectoryName establishment;
  Extras extras = {};
};

enum class FeedState : std::uint8_t {
  unrecognised,
  failed,
  no_centre,
  late,
  sending,
  delivered,
  idle
};
std::string_view name_of(FeedState value);

/// @inline
struct FeedCentre {
  std::string site;
  bool in_service = false;
  Extras extras = {};
};

/// The counts and times cover the exams that are still in the waiting room.
struct FeedRow {
  std::string feed;
  DirectoryName establishment;
  std::string phone;
  /// `failed`: the hospital refused a message. `no_centre`: none of its centres is in service.
  /// `late`: a message has waited longer than the rule `undelivered`. `idle`: there was nothing to
  /// send.
  FeedState state = FeedState::unrecognised;
  std::vector<FeedCentre> centres;  ///< The centres that deliver to it, home centre first.
  std::uint32_t acked = 0;
  std::uint32_t pending = 0;
  std::uint32_t failed = 0;
  UtcTime pending_since;
  UtcTime last_delivered_at;
  UtcTime last_order_at;  ///< The hospital's last request, by HL7 or at a board.
  Extras extras = {};
};

/// A table that refuses new rows once it is full (ops/docs/bounds.md).
struct TableUse {
  std::string table;
  std::uint64_t used = 0;
  std::uint64_t limit = 0;
  Extras extras = {};
};

struct Incidents {
  LogIndex as_of;
  bool complete = true;           ///< False if a list was cut at 1,000.
  std::vector<WaitingExam> late;  ///< Overdue exams.
  /// Unsettled reports that were forwarded after their exam had left the waiting room.
  std::vector<ParkedIncident> parked;
  /// Undelivered reports, most urgent first. A `p0` or `p1` report is listed after 30 seconds, a
  /// failed one at once, and others after the rule `undelivered`.
  std::vector<DeliveryIncident> deliveries;
  /// Reports on the answering centre's disk until it is back in service.
  std::vector<StoredIncident> kept;
  std::vector<WaitingExam> images;      ///< Exams whose images are not arriving.
  std::vector<TaskIncident> tasks;      ///< Support's tasks, and those from an outage or a change.
  std::vector<CentreIncident> centres;  ///< Centres in trouble.
  /// Refused HL7 messages, until they get through, a regulator dismisses them or a day has passed.
  std::vector<RefusedMessage> refused;
  std::vector<LinkIncident> links;  ///< HL7 links that fail, or soon will. @sparse
  /// Keys that exceeded their budget in the last minute, at most 16 for each centre. @sparse
  std::vector<SlowedKey> slowed;
  /// Likewise, hospitals whose HL7 feeds had a backlog for over 5 seconds. @sparse
  std::vector<SlowedHospital> slowed_hospitals;
  std::vector<HealthFinding> findings;  ///< Of disks, certificates, boards and gateways. @sparse
  std::vector<WaitGroup> waits;         ///< Those that are due.
  IdleExams idle;
  std::vector<TableUse> filling;  ///< The tables that are nearly full. @sparse
  /// Only in a local room. Unsigned exams whose transfer to the shared room has not ended.
  std::optional<std::vector<MovedIncident>> moved;
  std::optional<std::vector<FeedRow>> feeds;  ///< Only with the argument `feeds`. @no_api
  std::optional<UtcTime> now;                 ///< @board
  /// Added by `vigie`, from `status`. @no_api
  std::optional<std::vector<Outstanding>> outstanding;
  std::optional<std::vector<Problem>> problems;  ///< Likewise. @no_api
  std::optional<std::string> served_by;  ///< Added by `vigie`: the centre that answered. @no_api
  std::optional<bool> in_service;        ///< Added by `vigie`: that centre is in service. @no_api
  Extras extras = {};
};

struct FeedList {
  UtcTime now;
  /// At most 1,000, those in trouble first. Absent for a user who is confined to one hospital.
  std::optional<std::vector<FeedRow>> feeds;
  std::vector<DeliveryIncident> deliveries;  ///< As in `incidents`.
};

}  // namespace vigie::replies
