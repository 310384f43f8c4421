// Whose connections end at this node: who was greeted, through which connection a session is heard,
// what clients are told when this centre is out of service, and what the room is told when a
// reader's connection is lost.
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

  /// Answers it. After one that was not good only another Hello is looked at.
  void greet(Connection connection, const PublicKey& key, const Hello& hello, NodeMode mode);
  bool is_greeted(Connection connection) const { return !refused_.contains(connection); }
  void announce_shutdown();
  /// The directory or the time has changed: who came with a key that is over hears of it now, and
  /// the others which keys centres have.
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
  /// It was opened by what came over that connection, which may be gone since.
  void attached(SessionId session, Incarnation incarnation, Connection connection, bool is_gone);
  /// 0: none is known.
  Connection connection_of(SessionId session) const;
  void lose(Connection connection);
  /// Readers who did not come back in time: the room is told.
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
    Incarnation incarnation;  ///< whose connection it was
    BootTime due;             ///< when the room is told; 0: from now on
  };

  Local local_;
  std::set<Connection> refused_;  ///< whose Hello was not good: nothing is served
  std::map<Connection, PublicKey> welcomed_;
  std::vector<CentreKeys> centres_;  ///< as clients were told
  std::map<SessionId, Connection> sessions_;
  std::map<SessionId, Lost> lost_;
  std::map<SessionId, Lost> expected_;      ///< lost if no renewal comes by `due`
  std::optional<BootTime> first_expected_;  ///< none of those is due earlier
  bool is_cut_off_ = false;                 ///< as its clients were told
  UtcTime shown_since_;  ///< while it is cut off, what this node shows is as of then
};

}  // namespace vigie::actors
