// A Client's second connection, to a centre that is cut off, or to its own centre while another one
// serves it. It follows that centre's state, and once the centre works alone it carries the
// sessions, subscriptions and queries of its local room. The connection is itself a Client.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>

#include "nodes/client/client.hpp"
#include "nodes/client/room_choice.hpp"
#include "nodes/client/session_pair.hpp"

namespace vigie::client {

class LocalLink {
 public:
  using Reply = std::function<void(const QueryReply&)>;

  explicit LocalLink(Client& shared) : shared_(shared) {}

  const RoomChoice& choice() const { return choice_; }
  const std::string& site() const { return centre_.site; }
  /// Null: there is no second connection.
  Client* client() const { return client_.get(); }
  /// Changes whenever the second connection's descriptors do.
  std::uint64_t wires_number() const;
  /// Whether the shared connection should stay at its centre, although that has no leader.
  bool holds_shared_connection() const;

  /// What the shared connection has heard from its centre. step() acts on it.
  void on_shared_news(const Endpoint& centre, const CentreNews& news);
  /// The shared connection leaves `centre` because it is out of service.
  void on_shared_leaves(const Endpoint& centre);
  /// Opens and closes the connection and its sessions. Not from within a callback.
  /// @errors io_error: the history cannot be opened.
  Result<void> step();

  Session& open(const SessionWish& wish, SessionHandler handler);
  void forget(Session& session);
  void renew(Session& session);
  void subscribe(std::uint32_t number, Desk desk, LogIndex from, Client::OnEvents on_events,
                 SessionId session);
  void unsubscribe(std::uint32_t number);
  void send_query(Query query, Reply done);
  void send_query(RoomKind room, Query query, Reply done);

 private:
  /// A centre to connect to, or the new state of the current one.
  struct CentreUpdate {
    Endpoint centre;
    LocalStatus status;
  };
  /// One of the program's subscriptions, with its counterpart in each room.
  struct Subscription {
    Desk desk = Desk::none;
    LogIndex from;
    Client::OnEvents on_events;
    SessionId session;
    std::shared_ptr<SessionPair> pair;  ///< null: it names no session of this client
    bool has_shared = false;
    std::uint32_t local = 0;  ///< its number on the second connection; 0: none
    RoomKind followed = RoomKind::shared;
    bool is_fed_by_pair = false;
  };
  struct Asked {
    Query query;
    Reply done;
  };

  bool is_home(const Endpoint& centre) const;
  const Endpoint* home_to_follow() const;
  bool is_needless() const;
  Result<void> choose_centre();
  Result<void> take(const CentreUpdate& update);
  Result<void> connect(std::uint64_t room);
  void disconnect();
  void on_connection(const ConnectionNews& news);
  void step_pair(SessionPair& pair);
  void release(SessionPair& pair);
  void notify_change();
  // In local_subscriptions.cpp.
  void step_subscription(std::uint32_t number);
  void subscribe_shared(std::uint32_t number, Subscription& subscription);
  void subscribe_local(std::uint32_t number, Subscription& subscription);
  RoomKind active_for(const Subscription& subscription) const;
  void deliver(std::uint32_t number, RoomKind room, bool is_view, const std::vector<Event>& events);
  void deliver_merged(const SessionPair& pair, bool is_view, const std::vector<Event>& events);
  void emit(std::uint32_t number, bool is_view, const std::vector<Event>& events);

  Client& shared_;
  RoomChoice choice_;
  Endpoint centre_;
  std::unique_ptr<Client> client_;
  std::uint64_t room_ = 0;  ///< that client_ names in its Hello; 0: it only follows the state
  std::uint64_t closed_wires_ = 0;
  std::optional<CentreUpdate> update_;
  bool is_room_refused_ = false;
  std::optional<BootTime> quiet_since_;  ///< connected, and the centre has reported no trouble
  bool is_busy_ = false;                 ///< step() has work, even without a connection
  LocalStatus notified_;
  RoomKind notified_active_ = RoomKind::shared;
  std::map<const Session*, std::shared_ptr<SessionPair>> pairs_;
  std::map<std::uint32_t, Subscription> subscriptions_;
  std::map<std::uint64_t, Asked> queries_;  ///< unanswered on the second connection
  std::uint64_t next_query_ = 1;
};

}  // namespace vigie::client
