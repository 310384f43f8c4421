// The ZeroMQ door: what the link thread does with frames. It decodes, refuses what cannot be right,
// counts it, and passes the rest to the room in one batch per round.
#pragma once

#include <atomic>
#include <memory>
#include <mutex>
#include <unordered_set>
#include <vector>

#include "actors/host/actor/room_actor.hpp"
#include "actors/loop/loop.hpp"
#include "actors/supervisor/supervised_actors.hpp"
#include "nodes/link/link.hpp"
#include "ops/telemetry/log_limit.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::site {

class Front : public link::Handler {
 public:
  /// @param supervised Notified when a connection is gone.
  Front(caf::actor_system& system, actors::RoomHandle& room, actors::SupervisedActors& supervised,
        telemetry::NodeMetrics& metrics)
      : system_(system), room_(room), supervised_(supervised), metrics_(metrics) {}

  /// What the disk did, for the room. Any thread.
  /// @param awaits_write Else word of a write may wait until the room is woken for something else.
  /// Read once that word is left: who sets it later must have the link hurry().
  void on_disk(actors::DiskDone done, const std::atomic<bool>& awaits_write);

  /// When the room wants to hear that time has passed. Any thread.
  void wake_at(BootTime due);

  void on_started(link::Link& link) override;
  void on_stopping() override;
  void on_wake() override { add(actors::TimePassed{}); }
  std::int64_t on_client(const link::ClientFrame& frame) override;
  void on_key_slowed(const PublicKey& key) override { add(actors::KeySlowed{key}); }
  void on_peers(const std::vector<link::PeerFrame>& frames) override;
  void on_peer_up(SiteId site) override { add(actors::PeerChange{site, true}); }
  void on_peer_lost(SiteId site) override { add(actors::PeerChange{site, false}); }
  void on_client_gone(link::ConnectionId connection) override;
  void on_refused(const link::Refusal& refusal) override;
  void on_peer_refuses(SiteId site) override;
  void after_batch() override;

 private:
  void add(actors::RoomInput input);
  /// Gives the link its credit back. Any thread.
  void pay(std::size_t frames, std::size_t bytes);
  void complain(link::ConnectionId connection, const Error& error);
  bool greeted(const link::ClientFrame& frame, const std::vector<ClientMessage>& messages);

  caf::actor_system& system_;
  actors::RoomHandle& room_;
  actors::SupervisedActors& supervised_;
  telemetry::NodeMetrics& metrics_;
  std::mutex link_mutex_;  ///< of link_, where other threads use it
  link::Link* link_ = nullptr;
  std::unique_ptr<actors::Loop> loop_;  ///< of the link thread
  actors::RoomInputs batch_;
  std::vector<actors::ClientInput> clients_;
  std::size_t frames_ = 0, bytes_ = 0;
  std::unordered_set<std::uint64_t> greeted_;
  telemetry::LogLimit refusals_;
};

}  // namespace vigie::site
