#include "nodes/client/directory_parts.hpp"

#include <gtest/gtest.h>

namespace vigie::client {
namespace {

// "abcdef" in two parts, "YWJj" and "ZGVm".
constexpr DirectoryPart first{7, 6, 0, "YWJj"}, second{7, 6, 3, "ZGVm"};

TEST(DirectoryParts, AreJoinedUntilAllIsThere) {
  DirectoryParts parts;
  EXPECT_EQ(parts.argument(), "");
  ASSERT_TRUE(parts.take(first));
  EXPECT_FALSE(parts.is_whole());
  EXPECT_EQ(parts.argument(), "3");
  ASSERT_TRUE(parts.take(second));
  EXPECT_TRUE(parts.is_whole());
  EXPECT_EQ(parts.bytes(), "abcdef");
}

TEST(DirectoryParts, AreNotFetchedWhileTheKnownContentIsCurrent) {
  DirectoryParts same("c1");
  EXPECT_EQ(same.argument(), "unless=c1");
  ASSERT_TRUE(same.take({8, 6, 0, "", "c1"}));
  EXPECT_TRUE(same.is_unchanged());
  EXPECT_EQ(same.version(), 8u);
  DirectoryParts other("c1");
  ASSERT_TRUE(other.take({8, 6, 0, "YWJj", "c2"}));
  ASSERT_TRUE(other.take({8, 6, 3, "ZGVm", "c2"}));
  EXPECT_TRUE(other.is_whole() && !other.is_unchanged());
  EXPECT_EQ(other.content(), "c2");
  DirectoryParts at_an_older_node("c1");
  ASSERT_TRUE(at_an_older_node.begin_anew());
  EXPECT_EQ(at_an_older_node.argument(), "");
}

TEST(DirectoryParts, BeginAnewWhenTheVersionChanges) {
  DirectoryParts parts;
  ASSERT_TRUE(parts.take(first));
  ASSERT_TRUE(parts.take({8, 6, 3, "ZGVm"}));
  EXPECT_FALSE(parts.is_whole());
  EXPECT_EQ(parts.argument(), "");
  ASSERT_TRUE(parts.take({8, 3, 0, "ZGVm"}));
  EXPECT_TRUE(parts.is_whole());
  EXPECT_EQ(parts.bytes(), "def");
}

TEST(DirectoryParts, GiveUpWhenItChangesAgainAndAgain) {
  DirectoryParts parts;
  for (std::uint32_t version = 1; version < 3; ++version) {
    ASSERT_TRUE(parts.take({version, 6, 0, "YWJj"}));
    ASSERT_TRUE(parts.take({version + 1, 6, 3, "ZGVm"}));
  }
  ASSERT_TRUE(parts.take({3, 6, 0, "YWJj"}));
  const auto third = parts.take({4, 6, 3, "ZGVm"});
  ASSERT_FALSE(third);
  EXPECT_EQ(third.error().code, Errc::busy);
}

TEST(DirectoryParts, RefuseWhatWouldNeverEndOrFit) {
  const DirectoryPart bad[] = {{7, 6, 3, ""},         // nothing more
                               {7, 6, 0, "ZGVm"},     // not what was asked for
                               {7, 5, 3, "ZGVm"},     // beyond its end
                               {7, 2, 3, "ZGVm"},     // long beyond
                               {7, 6, 3, "no base"},  // no Base64
                               {7, 1u << 30, 3, "ZGVm"}};
  for (const DirectoryPart& part : bad) {
    DirectoryParts parts;
    ASSERT_TRUE(parts.take(first));
    const auto taken = parts.take(part);
    ASSERT_FALSE(taken) << part.part;
    EXPECT_EQ(taken.error().code, Errc::malformed);
  }
}

}  // namespace
}  // namespace vigie::client
