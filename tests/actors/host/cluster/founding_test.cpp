// A federation whose first directory has level 9 settings.
#include <gtest/gtest.h>

#include "tests/actors/host/cluster.hpp"

namespace vigie::actors::test {
namespace {

Options with_need_to_know() {
  Options options;
  options.change_founding = [](Directory& founding) { founding.rules.need_to_know = true; };
  return options;
}

TEST(Founding, NeedToKnowIsInForceFromTheFirstDirectory) {
  Cluster c(with_need_to_know());
  c.require([&] { return c.host(lyon).room().directory().version > 0; });
  EXPECT_GE(c.host(lyon).room().level(), Level{9});  // the leader then raises it
  EXPECT_TRUE(c.host(lyon).room().directory().rules.need_to_know);
}

TEST(Founding, WaitsWhileAFounderRunsAnOlderRelease) {
  Cluster c(with_need_to_know());
  c.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) { frame.header.level = Level{8}; };
  c.run(15_s);
  for (SiteId site : three_sites) EXPECT_EQ(c.host(site).room().directory().version, 0u);
  c.on_delivery = {};
  EXPECT_TRUE(c.run_until([&] { return static_cast<bool>(c.leader()); }, 20_s));
}

}  // namespace
}  // namespace vigie::actors::test
