// A node that catches up passes through configurations in which today's leader is no member yet.
#include <gtest/gtest.h>

#include "tests/actors/host/cluster.hpp"

namespace vigie::actors::test {
namespace {

constexpr SiteId newcomer{6};

/// Nantes joins three founders, exams are ordered, then Lille joins and leads.
class LateLeader : public testing::Test {
 protected:
  void found(const Options& options) {
    cluster_.emplace(options);
    Cluster& c = *cluster_;
    c.elect();
    enlist(nantes, 0);
    for (int i = 0; i < 60; ++i) {
      const std::string number = "a" + std::to_string(i);
      (void)c.local(c.leader(), Submit{{order(number)}, number});
      c.run(10_ms);
    }
    ASSERT_TRUE(c.agrees());
    c.run(3_s);
    before_lille_ = c.host(c.leader()).room().applied();
    enlist(lille, 100);
    c.require([&] { return c.leader() == lille; }, 30_s);
  }

  void change(SiteChange what, SiteId site, std::int16_t priority = 0) {
    Client admin(*cluster_, p_admin, Role::administrator);
    admin.incarnation = last_incarnation_;
    ASSERT_TRUE(admin.attach(cluster_->leader()));
    last_incarnation_ = admin.incarnation;
    ChangeSite command{what, new_site(site)};
    command.site.priority = priority;
    ASSERT_EQ(admin.ask(command).code, Errc::ok);
  }

  void enlist(SiteId site, std::int16_t priority) {
    Cluster& c = *cluster_;
    c.add_machine(site);
    change(SiteChange::add, site, priority);
    c.require([&] { return c.host(site).room().directory().site(site) != nullptr; }, 20_s);
    change(SiteChange::promote, site, priority);
    c.require([&] { return c.host(site).replica().is_voter(); }, 20_s);
  }

  /// Its site file lists all five centres, as the runbook says.
  void add_newcomer() {
    cluster_->also_listed = {nantes, lille};
    cluster_->add_machine(newcomer);
    change(SiteChange::add, newcomer);
  }

  /// @return True if the newcomer has Lille as a peer all the way, and catches up.
  bool follows_lille() {
    Cluster& c = *cluster_;
    const LogIndex end = c.host(lille).room().applied();
    const auto has_dropped = [&] { return !c.host(newcomer).peers().contains(lille); };
    const auto is_level = [&] { return c.host(newcomer).room().applied() >= end; };
    return c.run_until([&] { return has_dropped() || is_level(); }, 30_s) && !has_dropped();
  }

  std::optional<Cluster> cluster_;
  LogIndex before_lille_;
  Incarnation last_incarnation_;
};

TEST_F(LateLeader, IsFollowedThroughOlderConfigurationsAndARestart) {
  ASSERT_NO_FATAL_FAILURE(found({}));
  Cluster& c = *cluster_;
  c.whole_transfers.insert(newcomer);  // its frames then travel whole, and can be shortened
  c.on_delivery = [&](SiteId, SiteId to, codec::PeerFrame& frame) {
    for (replica::Message& message : frame.raft) {
      auto* append = std::get_if<replica::Append>(&message.body);
      if (!append || to != newcomer) continue;
      std::erase_if(append->entries, [&](const LogEntry& e) { return e.index > before_lille_; });
    }
  };
  add_newcomer();
  c.require([&] { return c.host(newcomer).room().directory().site(nantes) != nullptr; });
  c.run(1_s);
  ASSERT_EQ(replica::find_member(c.host(newcomer).replica().members(), lille), nullptr);
  EXPECT_TRUE(c.host(newcomer).peers().contains(lille));
  c.kill(newcomer);
  c.start(newcomer);
  c.on_delivery = {};
  c.whole_transfers.clear();
  EXPECT_TRUE(follows_lille());
  EXPECT_TRUE(c.agrees());
}

TEST_F(LateLeader, IsFollowedAfterASnapshotFromBeforeItJoined) {
  ASSERT_NO_FATAL_FAILURE(found({.trailing_bytes = 1024, .snapshot_log_entries = 60}));
  Cluster& c = *cluster_;
  add_newcomer();
  EXPECT_TRUE(follows_lille());
  const LogIndex snapshot = c.host(newcomer).replica().snapshot().index;
  EXPECT_TRUE(snapshot && snapshot <= before_lille_);
}

TEST_F(LateLeader, AConfiguredSiteThatIsNoMemberIsDroppedOnceTheNodeHasCaughtUp) {
  ASSERT_NO_FATAL_FAILURE(found({}));
  Cluster& c = *cluster_;
  constexpr SiteId stranger{7};
  c.also_listed = {nantes, lille, stranger};
  c.kill(nantes);
  c.start(nantes);
  EXPECT_TRUE(c.host(nantes).peers().contains(stranger));
  EXPECT_TRUE(c.run_until([&] { return !c.host(nantes).peers().contains(stranger); }));
}

}  // namespace
}  // namespace vigie::actors::test
