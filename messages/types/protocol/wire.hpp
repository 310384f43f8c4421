// What travels between a client and a node, as values. messages/schema/vigie.capnp is the reference
// of their bytes; messages/codec translates.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/types/protocol/reader_state.hpp"

namespace vigie {

/// Versions of the client and peer protocols that this build speaks.
inline constexpr std::uint16_t protocol_version_min = 1;
inline constexpr std::uint16_t protocol_version = 1;
/// The lowest level at which a node serves, and which its peers must support: that of 0.4.0. Lower
/// levels only replay stored logs.
inline constexpr Level level_min{12};
/// The highest level that this build can apply.
inline constexpr Level level_max{13};

enum class NodeMode : std::uint8_t {
  starting,
  connected,
  island,
  quarantined,
  stopping,
  halted,
};
inline constexpr NodeMode node_mode_last = NodeMode::halted;
constexpr std::string_view name_of(NodeMode mode) {
  constexpr std::string_view names[] = {"STARTING",    "CONNECTED", "ISLAND",
                                        "QUARANTINED", "STOPPING",  "HALTED"};
  return names[static_cast<std::size_t>(mode)];
}

/// One client's connection, as the link of its node numbers it. Never on the wire.
using Connection = std::uint64_t;

// Client to node.

/// First frame on a connection. Nothing else is served before the Welcome.
struct Hello {
  std::string federation;  ///< empty: any
  std::uint16_t version_min = protocol_version_min, version_max = protocol_version;
  std::string program;     ///< name and version, for logs
  std::uint64_t room = 0;  ///< LocalStatus::room; 0: the shared room
  bool operator==(const Hello&) const = default;
};
/// A numbered command of a session (or Attach, which opens it).
struct ClientRequest {
  SessionId session;
  Incarnation incarnation;
  RequestNo request;  ///< 1, 2, ... per incarnation; Attach itself is 0
  LogIndex seen;      ///< highest index this client has seen: the node answers after it
  Command command;
  // Filled in by the decoder, ignored by the encoder.
  std::uint64_t content_hash = 0;  ///< of the command's bytes
  /// Why the command cannot be taken, and which field it is; it is an UnknownCommand then. ok: it
  /// can.
  Errc refused = Errc::ok;
  std::string refused_field = {};
  bool operator==(const ClientRequest&) const = default;
};
/// What its sender is told of a command that cannot be taken.
inline Error unreadable(const ClientRequest& request) {
  const bool is_long = request.refused == Errc::too_large;
  return error_of(request.refused, is_long ? Why::field_long : Why::field_bad,
                  {request.refused_field});
}
/// The session is alive. `mark` is the client's own send mark, echoed in the ack: the holder counts
/// its lease from the moment it sent (design D8).
struct Renew {
  SessionId session;
  Incarnation incarnation;
  std::uint64_t mark = 0;
  /// A reader is out of contact unless another renewal comes within this time. 0: no limit.
  Millis contact_timeout = {};
  bool operator==(const Renew&) const = default;
};
/// Which events a subscription carries. Numbers are stable.
enum class Desk : std::uint8_t { none, all, reader, regulator };
/// Sends covers from `from` on. `session` is needed for Desk::reader and Desk::regulator.
struct Subscribe {
  std::uint32_t subscription = 0;  ///< chosen by the client
  Desk desk = Desk::none;
  SessionId session;
  LogIndex from;  ///< cursor: events of indexes > from; 0: from now, beginning with a fresh view
  PersonId person = {};  ///< for whom a concentrator subscribes; ignored for other keys
  bool operator==(const Subscribe&) const = default;
};
enum class QueryKind : std::uint8_t {
  none,
  status,
  exams,
  exam,
  why,
  readers,
  directory,
  roster,
  incidents,
  aggregates,
  kept,
  search,
  audit,
  patient,
  accounts,
  record,
  studies,
  federation,
  statistics,
  local,
  workload,
  research,
  clock,
  fault,
  reader,
};
inline constexpr QueryKind query_kind_last = QueryKind::reader;
using QueryKinds = Set<QueryKind, std::uint32_t>;
constexpr std::string_view name_of(QueryKind kind) {
  constexpr std::string_view names[] = {
      "none",     "status",    "exams",      "exam",       "why",        "readers", "directory",
      "roster",   "incidents", "aggregates", "kept",       "search",     "audit",   "patient",
      "accounts", "record",    "studies",    "federation", "statistics", "local",   "workload",
      "research", "clock",     "fault",      "reader"};
  static_assert(std::size(names) == static_cast<std::size_t>(query_kind_last) + 1);
  return names[static_cast<std::size_t>(kind)];
}
/// True for the kinds that came with level 9. Their argument is a JSON object, which may name a
/// patient and must stay out of logs.
constexpr bool has_object_argument(QueryKind kind) { return kind >= QueryKind::search; }
/// A question about the room's applied state; answered in JSON.
struct Query {
  std::uint64_t query = 0;  ///< chosen by the client
  QueryKind kind = QueryKind::none;
  std::string argument;  ///< an exam number, a filter, a byte offset or a JSON object
  LogIndex seen;
  bool linearizable = false;  ///< wait for a ReadIndex round
  Errc refused = Errc::ok;    ///< its argument or reason cannot be taken: it is answered so
  std::string reason = {};    ///< why an exam outside the person's own work is opened; recorded
  PersonId person = {};       ///< for whom a concentrator asks; ignored for other keys
  bool is_download = false;   ///< the reply becomes a file; the audit trail says so
  Role role = Role::none;     ///< exams then list the actions that the person has in this role
  bool operator==(const Query&) const = default;
};

/// A part of a frame that holds one ApplyDirectory and is too large to send whole.
/// A part without bytes starts or resumes the upload. The node handles the frame once it is whole.
struct UploadPart {
  std::uint64_t upload = 0;  ///< chosen at random by the client, once for each frame
  std::uint32_t size = 0;    ///< of the whole frame
  std::uint32_t offset = 0;
  std::string bytes;
  bool operator==(const UploadPart&) const = default;
};

// Node to client.

/// With which its node may come: two while it changes from one to the other, the newest last.
struct CentreKeys {
  std::string site;
  std::vector<PublicKey> keys;
  bool operator==(const CentreKeys&) const = default;
};

struct Welcome {
  std::string federation;
  std::uint16_t version = protocol_version;
  Level level;
  SiteId site;
  std::string site_name;
  InstanceId instance;
  BootCount boot;
  NodeMode mode = NodeMode::starting;
  LogIndex applied;
  KeyId key;
  PersonId person;
  bool concentrator = false;
  std::vector<CentreKeys> centres = {};  ///< all of the directory
  Role key_role = Role::none;            ///< to which the client's key is limited
  UtcTime key_until = {};                ///< when that key ends; 0: never
  Level node_level = level_max;          ///< the highest that the node supports; 0: 8 or below
  std::uint64_t room = 0;                ///< of this connection, as in Hello
  bool operator==(const Welcome&) const = default;
};
struct ClientAnswer {
  SessionId session;
  Incarnation incarnation;
  Answer answer;
  bool operator==(const ClientAnswer&) const = default;
};
struct RenewAck {
  SessionId session;
  Incarnation incarnation;
  std::uint64_t mark = 0;
  Millis lease;  ///< L_g; the holder stops at 0.9 of it, counted from its send
  Errc code = Errc::ok;
  bool operator==(const RenewAck&) const = default;
};
/// Every event for this subscription in (from, to]. Take it only if `from` is the cursor.
struct Cover {
  std::uint32_t subscription = 0;
  LogIndex from, to;
  std::vector<Event> events;
  std::optional<ReaderState> reader = {};  ///< of Desk::reader, at `to`; not in a heartbeat
};
/// (from, to] is no longer retained; `view` is what the desk shows at `to`.
struct Gap {
  std::uint32_t subscription = 0;
  LogIndex from, to;
  std::vector<Event> view;
  ReaderMode mode =
      ReaderMode::off;        ///< of the session's reader; off: he is at no desk, or none is
  bool missed_offer = false;  ///< as in Event
  std::optional<ReaderState> reader = {};  ///< of Desk::reader, at `to`
};
struct QueryReply {
  std::uint64_t query = 0;
  Errc code = Errc::ok;
  LogIndex as_of;
  bool last = true;  ///< long replies come in pieces, in order
  std::string json;
  std::optional<ReaderState> reader = {};  ///< the reply to QueryKind::reader
  Reason reason = {};                      ///< of a refusal, whose text is in `json`
  [[nodiscard]] Error error() const { return {code, json, reason}; }
  bool operator==(const QueryReply&) const = default;
};
/// Numbers are stable.
enum class LocalState : std::uint8_t {
  closed,
  awaiting,  ///< the centre is cut off, and a person must confirm that it works alone
  open,
  returning  ///< the local room takes nothing new, and hands its exams to the shared room
};
constexpr std::string_view name_of(LocalState state) {
  constexpr std::string_view names[] = {"closed", "awaiting", "open", "returning"};
  return names[static_cast<std::size_t>(state)];
}
/// The local room of a centre.
struct LocalStatus {
  LocalState state = LocalState::closed;
  std::uint64_t room = 0;     ///< the id of this opening; 0: there is no room
  UtcTime since = {};         ///< of this state
  UtcTime shared_as_of = {};  ///< the time of this node's copy of the shared room
  bool operator==(const LocalStatus&) const = default;
};
/// Does this centre reach the majority? Told when that changes, and to who comes while it does not.
struct CentreNews {
  bool has_leader = false;
  UtcTime since;  ///< of what this node shows, when it has none: older than that nothing is
  LocalStatus local = {};
  bool operator==(const CentreNews&) const = default;
};
/// What was wrong with a frame that cannot be answered otherwise.
struct Complaint {
  Errc code = Errc::ok;
  std::string what;
  bool operator==(const Complaint&) const = default;
};
/// The reply to each UploadPart.
struct UploadAck {
  std::uint64_t upload = 0;
  Errc code = Errc::ok;
  std::uint32_t received = 0;  ///< bytes that the node holds, from the start of the frame
  bool operator==(const UploadAck&) const = default;
};

using ClientMessage = std::variant<Hello, ClientRequest, Renew, Subscribe, Query, UploadPart>;
using NodeMessage = std::variant<Welcome, ClientAnswer, RenewAck, Cover, Gap, QueryReply, Complaint,
                                 CentreNews, UploadAck>;

}  // namespace vigie
