// The answer of /readyz and systemd's status line: should users and hospitals use this centre?
// It is ready while it is in service (its own proposals commit) and its disk has room for requests.
// /readyz/orders also accepts a centre that works alone, as a load balancer's last resort.
#pragma once

#include <string>

#include "actors/host/cluster/service_problem.hpp"
#include "messages/types/wire.hpp"

namespace vigie::actors {
class Host;
}

namespace vigie::site {

/// The default describes a node whose room does not answer: nothing commits there.
struct Readiness {
  actors::ServiceProblem problem = actors::ServiceProblem::not_committing;
  bool intake_open = true;
  bool is_refused = false;  ///< quarantined by its peers, and not by itself
  std::string via = {};     ///< the centre that relays its messages to the leader; empty: none
  LocalState local_room = LocalState::closed;
};

/// On the room's thread.
Readiness readiness_of(const actors::Host& host, bool intake_open);

struct ReadyAnswer {
  int status = 503;
  std::string body;  ///< JSON; the keys are in ops/docs/json-keys.md
};

/// 200, or 503 with the reason.
ReadyAnswer readiness(const Readiness& node);
/// The same body, with 200 also while the local room accepts orders.
ReadyAnswer order_readiness(const Readiness& node);
/// readiness() as one line of text, for `systemctl status`.
std::string in_words(const Readiness& node);

}  // namespace vigie::site
