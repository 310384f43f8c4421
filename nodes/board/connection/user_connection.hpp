// One user's connection to the federation, under their own key, with one session per role. All of
// the user's browsers and programs share it.
//
// rest() closes the connection once nothing is pending, so that the node sees the user leave and
// their leases expire.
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
  std::function<void(const Json&)> hear;
};

class UserConnection {
 public:
  /// @param site Whose readers sit here, once that is known. @param post Where this one does.
  UserConnection(Loop& loop, const SchemaJson& words, client::ClientOptions options,
                 std::function<SiteId()> site, std::string post);
  UserConnection(const UserConnection&) = delete;
  UserConnection& operator=(const UserConnection&) = delete;

  /// `then` hears once who this is by the directory, or why no centre lets them in.
  void connect(Millis timeout, std::function<void(Result<PersonId>)> then);
  /// From the next session on; at once where nobody looks at the one before.
  void set_post(const std::string& post);
  bool is_up() const { return client_ && client_->is_connected(); }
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
  /// What is in hand or offered there, as it was told; 0: nothing.
  std::pair<ExamId, Epoch> in_hand(Role role) const;

  /// @param from Cursor to go on from; 0: begins with a view. @return A number for leave().
  std::uint64_t listen(Listener listener, LogIndex from);
  void leave(std::uint64_t number);
  bool has_listeners() const { return !listeners_.empty(); }
  /// How long what this role holds is nobody else's; nothing: it holds nothing that counts.
  std::optional<Millis> holds_for(Role role) const;

  /// Nobody is here. @return false: something is not answered yet.
  bool rest();

  /// Called when a centre reports that the key is revoked. Must not destroy this object.
  std::function<void()> on_key_refused;
  /// Whether the user has this role only in a local room. Empty: never.
  std::function<bool(Role)> is_local_role;

 private:
  struct Desk {
    client::Session* session = nullptr;
    std::map<ReportId, std::function<void()>> kept;
  };
  struct Watch {
    Listener listener;
    std::uint32_t subscription = 0;
    SessionId session;
    LogIndex cursor;
  };

  void open();
  void pump();
  void soon();
  client::Session& session(Role role);
  void close_session(Role role);
  void finish_connect(const Result<PersonId>& who);
  client::SessionHandler handler(Role role);
  void follow(Watch& watch, const client::Session& session);
  /// The `majority` message.
  Json service_message() const;
  void tell(Role role, const Json& what);
  void broadcast(const Json& what);

  Loop& loop_;
  const SchemaJson& schema_;
  client::ClientOptions options_;
  std::function<SiteId()> site_;
  std::string post_;
  std::unique_ptr<client::Client> client_;
  /// Set by a centre's notice, and kept while the client tries the other centres.
  std::optional<UtcTime> cut_off_since_;
  std::string cut_off_site_;
  bool is_silent_ = false;  ///< the cut-off centre has stopped answering, and no other answers
  std::map<Role, Desk> desks_;
  std::map<std::uint64_t, Watch> listeners_;
  std::uint64_t next_listener_ = 1;
  std::vector<std::function<void(Result<PersonId>)>> waiting_;  ///< for a connection
  PendingQueries queries_{loop_};
  BootTime slowed_report_due_;
  std::map<Role, Waiting> closing_;  ///< desks that nobody shows any more
  Waiting connect_timer_, frames_, news_, local_frames_, local_news_, timer_, pumping_;
  std::uint64_t wires_ = 0;  ///< of which connection frames_ and news_ are
};

}  // namespace vigie::board
