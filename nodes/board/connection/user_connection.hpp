// One user's connection to the federation, under their own key, with one session per role. All of
// the user's browsers and programs share it.
//
// rest() closes the connection once nothing is pending, so that the node sees the user leave and
// their leases expire. A reader whose last listener leaves is out of contact, and keeps their mode.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

#include "nodes/board/connection/pending_queries.hpp"
#include "nodes/board/http/loop.hpp"
#include "nodes/board/json/schema_json.hpp"
#include "nodes/client/client.hpp"

namespace vigie::board {

/// Hears of one desk, as JSON objects with `op` (nodes/board/api/events.yaml).
struct Listener {
  Role role = Role::none;
  std::function<void(const Json&)> on_message;
  bool wants_state = false;  ///< of a reader
  /// False: it only joins a session that this board has. Until there is one, it is told `lost`.
  bool takes_session = true;
  /// A node has confirmed that the session is this board's. Must not add or remove listeners.
  std::function<void()> on_renewal = {};
};

class UserConnection {
 public:
  UserConnection(Loop& loop, const SchemaJson& schema, client::ClientOptions options);
  UserConnection(const UserConnection&) = delete;
  UserConnection& operator=(const UserConnection&) = delete;

  /// `then` hears once who this is by the directory, or why no centre lets them in.
  void connect(Millis timeout, std::function<void(Result<PersonId>)> then);
  /// From the next session on; at once where nobody looks at the one before.
  void set_post(const std::string& post);
  bool is_up() const { return client_ && client_->is_connected(); }
  /// Also a cut-off one, while the client tries the others.
  bool has_node() const { return is_up() || (cut_off_since_ && !is_silent_); }
  /// Whether the centre works alone, or is returning from that.
  bool has_local_room() const;
  client::Client* client() { return client_.get(); }

  /// Without an answer within PendingQueries::timeout: Errc::unreachable.
  void ask(QueryKind kind, const std::string& argument,
           std::function<void(const QueryReply&)> then);
  /// The same for a query with a stated reason.
  /// @param room nullopt: the SDK chooses.
  void ask(Query query, std::function<void(const QueryReply&)> then,
           std::optional<client::RoomKind> room = std::nullopt, Turn turn = {});
  /// Tells the node, at most once a second, that the board is slowing this key.
  void report_slowed();
  /// See PendingQueries.
  [[nodiscard]] Waiting hold_replies() { return queries_.hold_replies(); }
  /// In that role, whose session is opened if there is none.
  /// @param kept The report is on a centre's disk; the answer comes later.
  void send(Role role, Command command, client::Done done, std::function<void()> kept = {});
  /// While is_up(). Only a client with a session leaves a node that has no leader.
  void open_session(Role role) {
    session(role);
    soon();
  }
  /// What is in hand or offered there, as it was told; 0: nothing.
  std::pair<ExamId, Epoch> in_hand(Role role) const;

  /// @param from Cursor to go on from; 0: begins with a view. @return A number for leave().
  std::uint64_t listen(Listener listener, LogIndex from);
  /// A new listener is a login, but the session that it joins may have been taken over since its
  /// last renewal. listen() checks that, and the listener's heartbeat takes the session back. The
  /// heartbeat is needed because a board that was frozen also opens sockets that were abandoned.
  void on_heartbeat(std::uint64_t number);
  /// @param grace_max Limits how long a reader stays in contact, for a page that is reloading.
  void leave(std::uint64_t number, Millis grace_max = 1_h);
  /// Whether there is a listener, or a reader's page may be reloading.
  bool is_attended() const;
  /// Ends the reader's session. `done` gets wrong_state while they have unfinished work, a
  /// listener or a connection elsewhere. It is not called if the room is slow to answer.
  void go_off_duty(const client::Done& done) { end_duty(false, done); }
  /// The last login has ended: a reader goes off duty, and keeps a held exam until its lease ends.
  void log_out();
  /// How long what this role holds is nobody else's; nothing: it holds nothing that counts.
  std::optional<Millis> holds_for(Role role) const;

  /// Nobody is here. @return false: something is not answered yet.
  bool rest();
  /// The `sender` for change_key().
  KeyId revoking_key() const { return is_up() ? client_->welcome().key : KeyId{}; }

  /// Called when a centre reports that the key is revoked. Must not destroy this object.
  std::function<void()> on_key_refused;
  /// Whether the user has this role only in a local room. Empty: never.
  std::function<bool(Role)> is_local_role;

 private:
  struct RoleSession {
    client::Session* session = nullptr;
    std::map<ReportId, std::function<void()>> kept;
    Waiting grace;           ///< runs from when a listener leaves
    bool is_absent = false;  ///< the grace has ended without a listener
  };
  /// The session of a reader who is free and accepts automatically. The room keeps the mode of an
  /// expired session, but takes the way of accepting from the next Attach.
  struct AutomaticReader {
    SessionId session;
    Incarnation incarnation;
    BootTime until;
  };
  struct Watch {
    Listener listener;
    std::uint32_t subscription = 0;
    SessionId session;
    LogIndex cursor;
    BootTime checks_until{};  ///< see on_heartbeat(); cleared by a renewal
    Json withheld_loss{};     ///< the `lost` message that the check gave, until a heartbeat
    bool has_heartbeat = false;
  };

  void open();
  void pump();
  void soon();
  /// Null: none, or lost.
  client::Session* find_session(Role role) const;
  /// @param resumes Attaches as the previous client, so that an automatic reader who was set away
  /// in the meantime stays away.
  client::Session& session(Role role, bool resumes = false);
  bool has_listener(Role role) const;
  void close_absent_sessions();
  void leave_local_room(client::Session& reader);
  void end_duty(bool is_logout, const client::Done& done);
  void end_duty(const ReaderState& state, bool is_logout, const client::Done& done);
  void forget(client::Session*& session);
  void note_accept_mode(const client::Session& reader);
  void send_state(const Listener& listener, ReaderState state) const;
  void finish_connect(const Result<PersonId>& who);
  client::SessionHandler handler(Role role);
  void on_lost(Role role, const client::Session& lost, const Answer& answer);
  void resolve_withheld_losses();
  void follow(Watch& watch, const client::Session& session);
  /// The `majority` message.
  Json service_message() const;
  void notify(Role role, const Json& what);
  void broadcast(const Json& what);

  Loop& loop_;
  const SchemaJson& schema_;
  client::ClientOptions options_;
  std::string post_;
  PersonId person_;  ///< from the last Welcome
  std::unique_ptr<client::Client> client_;
  /// Set by a centre's notice, and kept while the client tries the other centres.
  std::optional<UtcTime> cut_off_since_;
  std::string cut_off_site_;
  bool is_silent_ = false;  ///< the cut-off centre has stopped answering, and no other answers
  std::map<Role, RoleSession> role_sessions_;
  std::map<std::uint64_t, Watch> listeners_;
  std::uint64_t next_listener_ = 1;
  std::vector<std::function<void(Result<PersonId>)>> waiting_;  ///< for a connection
  PendingQueries queries_{loop_};
  BootTime slowed_report_due_;
  AutomaticReader automatic_;
  /// Of a reader's session that this connection opened. `ending`: logged out, with commands
  /// pending.
  enum class Duty : std::uint8_t { off, on, ending } duty_ = Duty::off;
  client::Session* leaving_ = nullptr;  ///< a reader's session that is going off duty
  Waiting leaving_timer_;
  FedTime state_at_;  ///< of the reader's last state
  BootTime state_received_;
  Waiting connect_timer_, frames_, news_, local_frames_, local_news_, timer_, pumping_;
  std::uint64_t wires_ = 0;  ///< of which connection frames_ and news_ are
};

}  // namespace vigie::board
