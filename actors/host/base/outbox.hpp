// What this node says: to peers in frames, to clients in messages. What is said to one site between
// two flushes goes in one frame, or in as few as hold it. PeerLinks decides when and which way they
// travel.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/replica/replica.hpp"
#include "actors/host/base/peer_links.hpp"
#include "actors/host/base/ports.hpp"
#include "messages/codec/peer_codec.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::actors {

class Outbox {
 public:
  /// @param held End of the log at this start: peers hold this node to what it had kept.
  Outbox(const HostSettings& settings, const replica::Replica& replica,
         const replica::LogPosition& held, PeerLinks& links);

  /// The frame that goes to `site` next, with room for `bytes` more.
  codec::PeerFrame& to(SiteId site, std::size_t bytes);
  void to_client(Connection connection, NodeMessage message);

  void flush_peers(BootTime now, Ports& ports);
  void flush_clients(Ports& ports);

 private:
  struct Outgoing {
    codec::PeerFrame frame;
    std::size_t bytes = 0;
  };
  codec::PeerHeader header() const;

  const HostSettings& settings_;
  const replica::Replica& replica_;
  const replica::LogPosition& held_;
  PeerLinks& links_;
  const std::uint64_t federation_hash_;
  std::map<SiteId, Outgoing> outgoing_;
  std::vector<std::pair<SiteId, codec::PeerFrame>> full_;
  std::vector<std::pair<Connection, NodeMessage>> to_clients_;
};

}  // namespace vigie::actors
