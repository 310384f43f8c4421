// Takes the messages of clients and the node's own commands. It refuses what this node cannot
// accept now, and passes the rest to the part that handles it.
#pragma once

#include <functional>

#include "actors/host/base/shell.hpp"
#include "actors/host/clients/client_faults.hpp"
#include "actors/host/clients/reads.hpp"
#include "actors/host/clients/reopening.hpp"
#include "actors/host/clients/subscriptions.hpp"
#include "actors/host/clients/uploads.hpp"
#include "actors/host/cluster/leadership.hpp"
#include "actors/host/cluster/leases.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_runner.hpp"

namespace vigie::actors {

/// What a client's connection is allowed to be: resolved by the door from its CURVE key.
struct ClientInput {
  Connection connection = 0;
  PublicKey key{};
  ClientMessage message;
};

class Serving : Part {
 public:
  Serving(Shell& shell, const NodeView& node, Proposals& proposals, Leases& leases,
          const Leadership& leadership, ClientPresence& presence, Subscriptions& subscriptions,
          Reads& reads, Reopening& reopening, Uploads& uploads, QueryRunner& queries,
          ClientFaults& faults);

  void on_client(Now now, ClientInput& input);
  void on_client_gone(Connection connection);
  void on_local(Now now, Command command, std::function<void(const Answer&)> done);
  void on_barrier(Now now, Reads::Passed passed);
  /// Serves a query or subscription that has waited in Reads.
  void resume(Now now, Wish wish);
  /// Sends the outcome of a proposal to its client.
  void answered(Pending& pending, const Answer& answer);

 private:
  void handle(Now now, ClientInput& in, Hello& hello);
  void handle(Now now, ClientInput& in, ClientRequest& request);
  void handle(Now now, ClientInput& in, Renew& renew);
  void handle(Now now, ClientInput& in, Subscribe& wish);
  void handle(Now now, ClientInput& in, Query& query);
  void handle(Now now, ClientInput& in, UploadPart& part);
  bool refuse_quarantined(const ClientInput& in);
  Errc refused_now(Now now, const Command& command) const;
  bool exceeds_share(const Key& key, const ClientRequest& request) const;
  Result<void> complete_order(Now now, Proposal& proposal);
  void compare_with_twins(Command& command) const;

  const NodeView& node_;
  Proposals& proposals_;
  Leases& leases_;
  const Leadership& leadership_;
  ClientPresence& presence_;
  Subscriptions& subscriptions_;
  Reads& reads_;
  Reopening& reopening_;
  Uploads& uploads_;
  QueryRunner& queries_;
  ClientFaults& faults_;
};

}  // namespace vigie::actors
