// The connections to the other nodes: one DEALER for each key that a node may have, with a monitor
// that tells when it is up and when it is lost. Of one node's at most one is: while it is, the
// others rest. Internal to nodes/link, owned by the link thread.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>
#include <zmq.hpp>

#include "nodes/dns/name_resolver.hpp"
#include "nodes/link/link.hpp"
#include "nodes/link/sockets.hpp"

namespace vigie::link {

class Peers {
 public:
  /// @param post Passes the results of DNS lookups to the link thread.
  Peers(zmq::context_t& context, const LinkSettings& settings, Stats& stats, Handler& handler,
        dns::NameResolver::Post post);

  /// Closes what is no longer in `addresses` or has changed, connects what is new.
  /// @errors Errc::bad_configuration: an endpoint ZeroMQ does not understand; the others are done.
  Result<void> set(const std::vector<PeerAddress>& addresses);

  /// When look_up_names() is due. Nothing: no peer has a host name.
  std::optional<BootTime> next_lookup() const;
  /// Returns at once. A peer that is connected moves to a new address only when it is lost.
  void look_up_names(BootTime now);

  /// Sends or drops, never waits.
  void send(ToPeer&& frame);

  /// Reads every monitor's events and tells the handler. True if it was told anything.
  bool watch();

  /// One descriptor of each monitor, to wait on. Changes only in set().
  std::vector<int> descriptors();

 private:
  struct Peer {
    Peer(zmq::context_t& context, const LinkSettings& settings, const PeerAddress& to,
         std::uint64_t number);
    PeerAddress address;
    zmq::socket_t dealer;
    Monitor monitor;        ///< after `dealer`: destroyed first
    std::string connected;  ///< endpoint in numbers; empty: its name is not known yet
    bool up = false;
    int failed = 0;  ///< handshakes since it was up
  };

  using All = std::multimap<SiteId, std::unique_ptr<Peer>>;
  void set_address(const std::string& name, const std::string& address);
  void make(const PeerAddress& address);
  Result<void> connect(Peer& peer);
  void disconnect(Peer& peer);
  /// The one that is up; else whichever. Null: none is known.
  Peer* find(SiteId site);
  /// Has all of them try that may, and nobody else.
  Result<void> settle(SiteId site);
  bool take_event(Peer& peer, int event);
  void lose(Peer& peer);

  zmq::context_t& context_;
  const LinkSettings& settings_;
  Stats& stats_;
  Handler& handler_;
  std::uint64_t made_ = 0;  ///< names monitors: an inproc name may not be free again at once
  All peers_;
  /// The last address found for each of the peers' host names; empty: none yet.
  std::map<std::string, std::string> addresses_;
  BootTime next_lookup_;
  dns::NameResolver resolver_;
};

}  // namespace vigie::link
