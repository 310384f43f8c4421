// Two centres' link monitors and one waiting room, on a simulated clock.
#include "nodes/hospital/link_monitor.hpp"

#include "actors/core/views/feeds_view.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::link_test {

using room::test::lyon;
using room::test::marseille;
using room::test::timone;

struct HospitalLinks : testing::Test {
  static settings::FeedSettings timone_feed() {
    settings::FeedSettings made;
    made.name = "timone-ris";
    made.establishments = {"timone"};
    return made;
  }
  void propose(SiteId site, hospital::LinkMonitor& monitor) {
    NoteLinks note = monitor.changes(night.room.state(), night.at, true, boot);
    if (note.links.empty()) return;
    EXPECT_EQ(night.node(site, std::move(note)).code, Errc::ok);
    ++entries;
  }
  std::string causes() const {
    const room::State& state = night.room.state();
    std::string all;
    for (const auto& row : views::link_incidents({state, state.directory(), night.at}))
      all += row.cause;
    return all;
  }
  void pass(Millis time) {
    for (; time > 0_ms; time = time - 1_s) {
      boot = boot + 1_s;
      night.pass(1_s);
      propose(marseille, home);
      propose(lyon, standby);
      was_listed |= !causes().empty();
    }
  }
  void receive(hospital::LinkMonitor& at, LinkFault fault = LinkFault::none, UtcTime ends = {}) {
    boot = boot + 10_ms;
    night.pass(10_ms);
    at.note_inbound(feed.name, {fault, ends, "timone", boot});
  }
  void SetUp() override { pass(1_s); }

  room::test::Night night;
  settings::FeedSettings feed = timone_feed();
  hospital::LinkMonitor home{marseille, {feed}}, standby{lyon, {feed}};
  BootTime boot = hospital::steady_now();
  int entries = 0;
  bool was_listed = false;
};

TEST_F(HospitalLinks, RepeatedFailuresAreListedUntilAnyCentreGetsAMessage) {
  receive(standby);
  for (int i = 0; i < 30; ++i) {
    receive(home, LinkFault::certificate_expired);
    pass(2_s);
    EXPECT_EQ(causes(), i < 4 ? "" : "certificate_expired") << i;
  }
  pass(20_min);
  EXPECT_EQ(causes(), "certificate_expired");
  EXPECT_EQ(entries, 3);
  receive(standby);
  pass(2_s);
  EXPECT_EQ(causes(), "");
}

TEST_F(HospitalLinks, AQuietNightASingleFailureAnElectionAndAFailoverAreNotListed) {
  pass(20_min);
  EXPECT_EQ(entries, 0);
  receive(home, LinkFault::tls_failed);
  pass(11_min);
  for (int i = 0; i < 5; ++i) {
    receive(home, LinkFault::not_accepted);
    pass(1_s);
  }
  pass(11_min);
  for (int i = 0; i < 20; ++i) {
    receive(home, LinkFault::not_accepted);
    receive(standby);
    pass(1_s * (1 + i));
  }
  EXPECT_FALSE(was_listed);
}

TEST_F(HospitalLinks, ACentreDoesNotBlameTheHospitalForItsOwnOutage) {
  receive(home, LinkFault::not_accepted);
  boot = boot + 1_min;
  receive(home, LinkFault::not_accepted);
  EXPECT_TRUE(home.changes(night.room.state(), night.at, false, boot).links.at(0).inbound.is_down);
  pass(5_s);
  EXPECT_FALSE(was_listed);
}

TEST_F(HospitalLinks, AFeedIsSilentOnlyIfNoCentreReceivesFromIt) {
  telemetry::NodeMetrics metrics{telemetry::no_metrics(), {}};
  hospital::LiveFeed live;
  live.settings = feed;
  live.settings.silent_after = {{settings::Band::always, 2_min}};
  live.feed.emplace();
  for (auto* monitor : {&home, &standby}) monitor->follow(live, metrics.door);
  for (const Millis pause : {5_s, 110_s, 30_s, 115_s, 115_s}) {
    receive(home);
    pass(pause);
  }
  EXPECT_FALSE(was_listed);
  pass(10_s);
  EXPECT_EQ(causes(), "silent");
  const int before = entries;
  pass(5_min);
  EXPECT_EQ(entries, before);
  receive(home);
  pass(2_s);
  EXPECT_EQ(causes(), "");
}

TEST_F(HospitalLinks, TheLastCertificateCountsAndOutlivesARestart) {
  receive(home, LinkFault::none, night.room.state().utc() + 48_h);
  pass(1_s);
  hospital::LinkMonitor restarted(marseille, {feed});
  propose(marseille, restarted);
  EXPECT_EQ(causes(), "certificate_ending");
  receive(standby, LinkFault::none, night.room.state().utc() + 24_h * 90);
  pass(1_s);
  EXPECT_EQ(causes(), "");
}

TEST_F(HospitalLinks, ProtocolsFollowTheSettingsAndSurviveASnapshot) {
  const auto takes = [&](const std::vector<settings::FeedSettings>& feeds) {
    hospital::LinkMonitor restarted(marseille, feeds);
    propose(marseille, restarted);
    room::SnapshotLoader loader;
    night.room.begin_snapshot();
    while (night.room.snapshot_begun()) {
      EXPECT_TRUE(loader.feed(night.room.next_snapshot_piece(4096)));
    }
    const auto loaded = loader.finish();
    const room::State& state = loaded->state();
    return room::takes_protocols(state, *state.directory().establishment(timone), feed.name);
  };
  feed.protocol_ack = settings::FeedProtocolAck::client;
  EXPECT_FALSE(takes({feed})) << "it has no results address";
  feed.results = {false, {"127.0.0.1", 1}};
  EXPECT_TRUE(takes({feed}));
  EXPECT_FALSE(takes({}));
  EXPECT_TRUE(takes({feed}));
  feed.trial = true;
  EXPECT_FALSE(takes({feed}));
}

}  // namespace vigie::link_test
