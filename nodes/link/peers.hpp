// The connections to the other nodes: one DEALER for each key that a node may have, with a monitor
// that tells when it is up and when it is lost. Of one node's at most one is: while it is, the
// others rest. Internal to nodes/link, owned by the link thread.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>
#include <zmq.hpp>

#include "nodes/link/link.hpp"
#include "nodes/link/name_resolver.hpp"
#include "nodes/link/sockets.hpp"

namespace vigie::link {

class Peers {
 public:
  /// @param found See Names: it must bring about named(), on the link thread.
  Peers(zmq::context_t& context, const LinkSettings& settings, Stats& stats, Handler& handler,
        NameResolver::Found found)
      : context_(context),
        settings_(settings),
        stats_(stats),
        handler_(handler),
        names_(settings.resolve, settings.resolve_every, std::move(found)) {}

  /// Closes what is no longer in `addresses` or has changed, connects what is new.
  /// @errors Errc::bad_configuration: an endpoint ZeroMQ does not understand; the others are done.
  Result<void> set(const std::vector<PeerAddress>& addresses);

  /// The host `name` has this address. Who is connected elsewhere stays so until that is lost.
  void named(const std::string& name, const std::string& address);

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
  std::map<std::string, std::string> addresses_;  ///< of names, the last that was found
  NameResolver names_;
};

}  // namespace vigie::link
