// The answer of /readyz and systemd's status line: should users and hospitals use this centre?
// It is ready while it is in service (its own proposals commit) and its disk has room for requests.
// /readyz/orders also accepts a centre that works alone, as a load balancer's last resort.
#pragma once

#include <string>

#include "actors/host/actor/room_actor.hpp"

namespace vigie::site {

using actors::Readiness;

struct ReadyAnswer {
  int status = 503;
  std::string body;  ///< JSON; the keys are in ops/docs/json-keys.md
};

/// 200, or 503 with the reason.
ReadyAnswer readiness(const Readiness& node);
/// The same body, with 200 also while the local room accepts orders.
ReadyAnswer order_readiness(const Readiness& node);
/// For one feed or hospital. @param feed_problem Empty if the feed is active here.
ReadyAnswer feed_readiness(const Readiness& node, std::string_view feed_problem);
/// readiness() as one line of text, for `systemctl status`.
std::string in_words(const Readiness& node);

}  // namespace vigie::site
