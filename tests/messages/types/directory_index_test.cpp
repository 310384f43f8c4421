// A lookup gives the same answer with the index, without it, and while the directory is edited.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>

#include "messages/types/directory.hpp"

namespace vigie {
namespace {

/// Few distinct values, so that duplicates and several keys of one person are common.
Directory random_keys(std::mt19937& random) {
  const auto below = [&](unsigned n) { return static_cast<std::uint8_t>(random() % n); };
  Directory d;
  for (std::uint32_t id = 1, count = below(40); id <= count; ++id) {
    Key key{{id}, PublicKey{below(30)}, {below(6)}, {}, below(4) == 0, below(5) == 0};
    if (!key.person) key.node = {static_cast<std::uint16_t>(1 + below(2))};
    if (key.person) key.until = {below(5)};
    d.keys.push_back(key);
  }
  return d;
}

void expect_first_match(const Directory& d) {
  for (std::uint8_t byte = 0; byte < 32; ++byte) {
    const auto first = std::ranges::find(d.keys, PublicKey{byte}, &Key::key);
    EXPECT_EQ(d.key_with(PublicKey{byte}), first == d.keys.end() ? nullptr : &*first);
  }
}

TEST(DirectoryIndex, ChangesNoAnswer) {
  for (unsigned seed = 0; seed < 200; ++seed) {
    SCOPED_TRACE(seed);
    std::mt19937 random(seed);
    Directory d = random_keys(random);
    const Directory plain = d;
    const auto ending = d.ending_keys(UtcTime{2});
    d.build_index();
    EXPECT_EQ(d, plain);
    expect_first_match(d);
    EXPECT_EQ(d.ending_keys(UtcTime{2}), ending);
    EXPECT_EQ(d.node_keys(SiteId{1}), plain.node_keys(SiteId{1}));
    d.keys.push_back({{99}, PublicKey{31}, {}, {1}});
    expect_first_match(d);
    EXPECT_EQ(d.node_keys(SiteId{1}).back(), PublicKey{31});
  }
}

TEST(DirectoryIndex, FindsWhatWasRenamedAfterItWasBuilt) {
  Directory d;
  d.establishments.resize(2);
  d.establishments[0].name = "a";
  d.establishments[1].name = "b";
  d.build_index();
  d.establishments[0].name = "z";
  EXPECT_EQ(d.establishment_named("z"), &d.establishments[0]);
  EXPECT_EQ(d.establishment_named("a"), nullptr);
}

}  // namespace
}  // namespace vigie
