// The wires: between centres, and between clients and centres. Each ordered pair of places has its
// own delay, jitter, loss and cuts.
//
// Two manners. Like TCP (every profile but chaos): what is sent on a connection arrives in order or
// not at all; loss is lateness; what is sent into a cut waits until the cut heals or the connection
// is given up. Like nothing that is sold (chaos): frames are lost, doubled, overtaken and years
// late, one at a time, and a cut in one direction goes unnoticed by the link.
//
// As in nodes/link, a node sends to a peer over its own connection to that peer, so two centres
// have two connections. A node learns only about its own: it is lost at once when the peer's
// process dies, otherwise after the heartbeat timeout, and comes back after a reconnection delay.
//
// One centre at a time can be put on a line with limited bandwidth (thin_line.hpp).
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/protocol/wire.hpp"
#include "tests/sim/chance.hpp"
#include "tests/sim/profile.hpp"
#include "tests/sim/thin_line.hpp"
#include "tests/sim/world.hpp"

namespace vigie::sim {

/// What the sender's disk held when a frame left it (invariant I4).
struct Promise {
  Term term;
  SiteId vote;
  LogIndex last;
  Term written_in = {};  ///< the synced term when its log was last written
};

/// A centre, as the wires see it.
class NodeSide {
 public:
  virtual ~NodeSide() = default;
  virtual bool is_running() const = 0;  ///< alive, paused or not
  virtual bool is_paused() const = 0;
  virtual std::uint64_t life() const = 0;  ///< of its process; grows
  virtual void peer_frame(SiteId from, std::string bytes, const Promise& promise) = 0;
  virtual void peer_link(SiteId other, bool up) = 0;
  virtual void client_frame(Connection connection, const PublicKey& key, std::string bytes) = 0;
  virtual void client_gone(Connection connection) = 0;
};

/// A client, as the wires see it.
class ClientSide {
 public:
  virtual ~ClientSide() = default;
  virtual void node_frame(Connection connection, const std::string& bytes) = 0;
  virtual void broken(Connection connection) = 0;  ///< refused, or lost
};

class Network final : public Target, private ThinLine::Owner {
 public:
  /// @param spare Places behind the `sites`.
  Network(World& world, const Profile& profile, int sites, Chance chance, int spare = 0);
  void connect(SiteId site, NodeSide& node) { nodes_.at(site.value) = &node; }

  // From nodes.
  void send_peer(SiteId from, SiteId to, std::string bytes, const Promise& promise);
  void send_client(SiteId from, Connection connection, std::string bytes,
                   std::vector<std::string> following = {});
  void process_started(SiteId site);
  void process_ended(SiteId site, std::uint64_t life);
  /// It has other members than before: it hears again who of them is there.
  void tell_again(SiteId site);
  void pause_changed(SiteId site) { refresh(site); }

  // From clients, who sit at `place`: near that centre, and behind the same wires.
  Connection open(ClientSide& client, SiteId place, SiteId to, const PublicKey& key);
  void send_node(Connection connection, std::string bytes);
  void close(Connection connection);
  /// A wire that dies: what the node says comes `late` late, and soon nothing more comes from the
  /// client. Neither end is told.
  void spoil(Connection connection, Time late);

  // From the nemesis. Cuts add up: each must be healed as often as it was made.
  void cut(SiteId from, SiteId to, bool on);
  /// Blocks `from`'s connection to the peer `to`, as a firewall does. Unlike cut(), it leaves the
  /// opposite connection and the clients alone. Blocks add up like cuts.
  void block(SiteId from, SiteId to, bool on);
  void clog(SiteId from, SiteId to, Time extra);
  void lose(std::uint32_t of_a_million);
  /// All of `site`'s peer traffic shares a line with this rate in each direction, and takes at
  /// least `delay` one way. Site 0 removes the line.
  void throttle(SiteId site, std::int64_t bits_per_second, Time delay);
  /// Frames between centres of which `which` says so are lost; empty: none.
  using Which = std::function<bool(SiteId from, SiteId to, const std::string& bytes)>;
  void lose_if(Which which) { lost_if_ = std::move(which); }
  /// The end of faults: nothing is lost, doubled or overtaken any more.
  void calm();
  bool is_open(SiteId from, SiteId to) const { return path(from, to).cuts == 0; }

  // For the liveness oracle.
  bool can_send(SiteId from, SiteId to) const;
  bool is_degraded(SiteId from, SiteId to) const;
  SiteId thin_site() const { return thin_site_; }
  /// Grows with every fault of the network, and when a process starts, ends, pauses or resumes.
  std::uint64_t changes() const { return changes_; }

  std::uint64_t frames() const { return frames_; }
  std::uint64_t lost() const { return lost_; }
  std::uint64_t doubled() const { return doubled_; }
  std::uint64_t overtaken() const { return overtaken_; }

  void on_event(std::uint32_t kind, std::uint64_t value) override;

 private:
  enum Kind : std::uint32_t { parcel_due, link_check, lost_notice, broken_notice, gone_notice };
  enum class Way : std::uint8_t { peer, to_node, to_client };
  struct Parcel {
    Way way = Way::peer;
    SiteId from, to;
    Connection connection = 0;
    std::uint64_t generation = 0;  ///< of the link
    std::string bytes;
    Promise promise;
    std::vector<std::string> following = {};  ///< frames to a client that arrive with it
  };
  struct Path {
    Time delay = 0, clog = 0, last = 0;
    int cuts = 0, blocks = 0;
    std::deque<std::uint32_t> stuck;
  };
  struct Link {  ///< one node's connection to one peer
    bool up = false, wanted = false;
    std::uint32_t epoch = 0;
    std::uint64_t generation = 0;
  };
  struct Open {
    ClientSide* client = nullptr;  ///< null: it has left
    SiteId place, to;
    PublicKey key{};
    Time ready = 0, last_up = 0, last_down = 0;
    std::uint64_t life = 0;      ///< of the process that knows it; 0: none does yet
    Time mute_from = INT64_MAX;  ///< what the client sends from then on is lost
    Time late = 0;               ///< what it is sent takes so much longer
  };

  Path& path(SiteId from, SiteId to) {
    return paths_[from.value * static_cast<std::size_t>(sites_ + 1) + to.value];
  }
  const Path& path(SiteId from, SiteId to) const {
    return paths_[from.value * static_cast<std::size_t>(sites_ + 1) + to.value];
  }
  Link& link(SiteId from, SiteId to) {
    return links_[from.value * static_cast<std::size_t>(sites_ + 1) + to.value];
  }
  bool& told(SiteId node, SiteId peer) {
    return told_[node.value * static_cast<std::size_t>(sites_ + 1) + peer.value];
  }
  NodeSide& node(SiteId site) const { return *nodes_[site.value]; }
  std::uint32_t pack(Parcel parcel);
  Parcel unpack(std::uint32_t slot);
  void dispatch(Parcel parcel, Time not_before, Time& last);
  Time travel(const Parcel& parcel);
  void arrive(std::uint32_t slot);
  void arrive(Parcel& parcel);
  void refresh(SiteId site);
  void refresh(SiteId a, SiteId b);
  void tell(SiteId to, SiteId about, bool up);
  Time reconnection(SiteId from, SiteId to);
  void check_link_in(Time span, SiteId from, SiteId to);
  void set_link(SiteId from, SiteId to, bool up);
  /// The line that frames between these peers pass; null: none.
  ThinLine* line(SiteId from, SiteId to);
  void transmitted(std::uint32_t frame) override;
  void discarded(std::uint32_t frame) override;
  void timed_out(SiteId from, SiteId to) override;

  World& world_;
  const Profile profile_;
  const int founding_, sites_;
  Chance chance_;
  std::vector<NodeSide*> nodes_;
  std::vector<Path> paths_;
  std::vector<Link> links_;
  std::vector<Parcel> parcels_;
  std::vector<std::uint32_t> free_;
  std::map<Connection, Open> connections_;
  Connection last_connection_ = 0;
  std::uint32_t extra_loss_ = 0;
  bool calm_ = false;
  Which lost_if_;
  std::uint64_t frames_ = 0, lost_ = 0, doubled_ = 0, overtaken_ = 0;
  std::deque<bool> told_;
  std::uint64_t changes_ = 0;
  SiteId thin_site_;
  Time thin_delay_ = 0;
  ThinLine uplink_, downlink_;
};

}  // namespace vigie::sim
