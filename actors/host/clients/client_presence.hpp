// This node's client connections: their handshakes, and which one carries each session. It notifies
// clients when the centre is out of service, and the room when a reader's connection is lost.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/host/base/proposals.hpp"
#include "actors/host/base/shell.hpp"

namespace vigie::actors {

class ClientPresence : Part {
 public:
  ClientPresence(Shell& shell, Local local) : Part(shell), local_(std::move(local)) {}

  /// Answers a Hello. After a refused one, only another Hello is accepted.
  void greet(Connection connection, const PublicKey& key, const Hello& hello, NodeMode mode);
  bool is_greeted(Connection connection) const { return !refused_.contains(connection); }
  void announce_shutdown();
  /// After a change of the directory or the time: notifies the clients whose key has ended, and
  /// sends the centres' keys to the others.
  void turn_keys(NodeMode mode);

  /// Notifies the clients when the centre goes out of service or comes back.
  /// @param served_at When it was last in service.
  void watch_service(Now now, bool is_cut_off, BootTime served_at);

  /// Notifies the clients of Shell::local_room.
  void send_news();
  /// The person of each connection and of each session here, with the roles that its key allows.
  std::vector<std::pair<const Person*, Set<Role>>> connected_people() const;

  /// A session renews its lease through `connection`.
  void on_renewal(Now now, const Renew& renewal, Connection connection);
  /// The session was attached over that connection, which may have closed since.
  void attached(SessionId session, Incarnation incarnation, Connection connection, bool is_gone);
  /// 0: none is known.
  Connection connection_of(SessionId session) const;
  void lose(Connection connection);
  /// Reports to the room the readers who have not reconnected in time.
  void report_lost_readers(Now now);
  /// Of report_lost_readers(), if there is something to do.
  std::optional<BootTime> next_deadline(Now now) const;

 private:
  void lose_silent(Now now);
  CentreNews news() const;
  Welcome welcome_for(const Key& key, NodeMode mode) const;
  void propose_contact(Now now, const room::Session& session, bool reachable);

  /// A reader whose connection here is lost.
  struct Lost {
    Incarnation incarnation;  ///< that had the connection
    BootTime due;             ///< when the room is told; 0: from now on
  };

  Local local_;
  std::set<Connection> refused_;  ///< their Hello was refused
  std::map<Connection, PublicKey> welcomed_;
  std::vector<CentreKeys> centres_;  ///< as last sent to the clients
  std::map<SessionId, Connection> sessions_;
  std::map<SessionId, Lost> lost_;
  std::map<SessionId, Lost> expected_;      ///< lost if no renewal comes by `due`
  std::optional<BootTime> first_expected_;  ///< none of those is due earlier
  bool is_cut_off_ = false;                 ///< as last sent to the clients
  UtcTime shown_since_;                     ///< during a cut, the time of this node's data
};

}  // namespace vigie::actors
