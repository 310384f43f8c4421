// One part of the room's shell by itself, with all that it says recorded. Nobody leads, and nothing
// is applied but what a test puts there.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "actors/host/base/shell.hpp"
#include "tests/actors/host/cluster.hpp"

namespace vigie::actors::test {

class PartRig : public Ports {
 public:
  static HostSettings settings_of(SiteId self) {
    HostSettings s;
    s.self = self;
    s.site_name = "here";
    s.federation = "test";
    s.raft.self = self;
    for (SiteId site : three_sites) s.raft.members.push_back({site, true, 0, 0});
    s.founding = directory();
    return s;
  }

  void send_peers(std::vector<std::pair<SiteId, std::string>> sent) override {
    for (auto& frame : sent) frames.push_back(std::move(frame));
  }
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> sent) override {
    for (auto& message : sent) messages.push_back(std::move(message));
  }
  void write(DiskJob job) override { jobs.push_back(std::move(job)); }
  void publish(AppliedBatchPtr) override {}
  void subscribe(Connection connection, Subscribe wish, const Viewer&) override {
    subscribed.emplace_back(connection, wish);
  }
  void directory_changed(std::shared_ptr<const Directory>) override {}
  bool intake_open() override { return true; }
  void second_passed() override {}
  [[noreturn]] void leave(int code) override { throw Node::Left{code}; }

  /// What clients were told since.
  std::vector<std::pair<Connection, NodeMessage>> sent_to_clients() {
    shell.outbox.flush_clients(*this);
    return std::exchange(messages, {});
  }
  /// Entries that do nothing.
  void apply_up_to(LogIndex index) {
    while (shell.room.applied() < index) shell.room.skip(next(shell.room.applied()));
  }
  void pass(Millis span) {
    now.boot = now.boot + span;
    now.utc = now.utc + span;
  }

  Now now{{1'000'000}, {1'700'000'000'000}};
  telemetry::NodeMetrics metrics{telemetry::no_metrics(), {}};
  std::vector<std::pair<SiteId, std::string>> frames;
  std::vector<std::pair<Connection, NodeMessage>> messages;
  std::vector<DiskJob> jobs;
  std::vector<std::pair<Connection, Subscribe>> subscribed;
  Shell shell{settings_of(lyon), {}, room::Room{}, 1, now, *this, metrics};
};

}  // namespace vigie::actors::test
