// Which keys the door lets in, as time passes.
#include "nodes/site/neighbours.hpp"

#include <gtest/gtest.h>

namespace vigie::site {
namespace {

using link::Standing;

constexpr PublicKey key{1}, chief{2}, node{3};
constexpr UtcTime from{1'767'225'600'000}, until{from + 24_h};

Directory directory() {
  Directory d;
  Person person;
  person.id = {1};
  person.roles.add(Role::administrator);
  d.people = {person};
  d.keys = {{{1}, key, {1}, {}}, {{2}, chief, {1}, {}}, {{3}, node, {}, {1}}};
  d.keys[0].from = from;
  d.keys[0].until = until;
  return d;
}

TEST(Neighbours, AKeyIsLetInBetweenItsDatesOnly) {
  const auto standing = [](UtcTime now) { return allow_list({}, directory(), now)->client(key); };
  EXPECT_EQ(standing(from - 1_ms), Standing::unknown) << "it goes on trying";
  EXPECT_EQ(standing(from), Standing::allowed);
  EXPECT_EQ(standing(until - 1_ms), Standing::allowed);
  EXPECT_EQ(standing(until), Standing::revoked);
  EXPECT_FALSE(allow_list({}, directory(), until)->is_administrator(key));
  EXPECT_TRUE(allow_list({}, directory(), until)->is_administrator(chief));
}

TEST(Neighbours, ANodeThatIsCatchingUpKeepsTheKeyAndAddressOfItsOwnFile) {
  const link::PeerAddress old{{1}, "tcp://10.0.0.1:7401", node};
  const auto with = [&](const link::PeerAddress& configured, const Directory& d) {
    std::vector<link::PeerAddress> peers{old};
    add_configured_peers(peers, {configured}, d);
    return peers;
  };
  const link::PeerAddress rekeyed{{1}, old.endpoint, PublicKey{4}};
  const link::PeerAddress moved{{1}, "tcp://10.0.0.9:7401", node};
  EXPECT_EQ(with(old, directory()), std::vector{old});
  EXPECT_EQ(with(rekeyed, directory()), (std::vector{old, rekeyed}));
  EXPECT_EQ(with(moved, directory()), (std::vector{old, moved}));
  EXPECT_EQ(with({{2}, old.endpoint, PublicKey{5}}, directory()), std::vector{old}) << "no member";
  EXPECT_EQ(with({{1}, old.endpoint, chief}, directory()), std::vector{old}) << "a person's key";
  Directory revoked = directory();
  revoked.keys[2].revoked = true;
  EXPECT_EQ(with(moved, revoked), std::vector{old});
}

TEST(Neighbours, ARevokedKeyIsOneBeforeItsFirstDayToo) {
  Directory d = directory();
  d.keys[0].revoked = true;
  EXPECT_EQ(allow_list({}, d, from - 1_ms)->client(key), Standing::revoked);
}

}  // namespace
}  // namespace vigie::site
