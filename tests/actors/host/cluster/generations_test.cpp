// After `vigie recover` a federation is another one to who was lost: old folders are refused and
// find it out themselves, empty ones join.
#include <gtest/gtest.h>

#include "actors/core/replica/members.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

constexpr Generation second{1u << 24 | 0xabcdef};

struct Recovered {
  Recovered() {
    c.elect();
    c.run(3_s);
    for (SiteId site : three_sites) c.kill(site);
  }
  /// As `vigie recover` leaves the folder of `site`: it is the only member, of another generation.
  void recover(SiteId site, Generation generation) {
    auto journal = storage::open_memory(c.at(site).disk, storage::OpenMode::write,
                                        {"test", std::to_string(site.value), {}, {}});
    ASSERT_TRUE(journal) << journal.error().what;
    const storage::Recovered found = (*journal)->recovered();
    storage::WriteBatch batch;
    batch.generation = generation;
    batch.hard = HardState{next(found.hard.term), site};
    batch.entries = {{next(found.last_index), batch.hard->term, EntryKind::configuration,
                      replica::encode_members({{site, true, 0, 0}})}};
    ASSERT_TRUE((*journal)->write(batch));
  }
  /// Lyon is to take it in again.
  void wait_for(SiteId site) {
    Client admin(c, p_admin, Role::administrator);
    ASSERT_TRUE(admin.attach(lyon));
    ChangeSite change{SiteChange::rejoin, {}};
    change.site.name = c.host(lyon).directory().site(site)->name;
    ASSERT_EQ(admin.ask(change).code, Errc::ok);
  }
  Generation on_disk(SiteId site) {
    const auto journal = storage::open_memory(c.at(site).disk, storage::OpenMode::read, {});
    return (*journal)->recovered().identity.generation;
  }
  std::string superseded_by(SiteId site) {
    const auto journal = storage::open_memory(c.at(site).disk, storage::OpenMode::read, {});
    return (*journal)->value(superseded_value)->value_or("");
  }
  bool leads(SiteId site) {
    return c.run_until([&] { return c.at(site).is_up() && c.host(site).replica().is_leader(); });
  }

  Cluster c;
};

TEST(Generations, AnOldFolderIsRefusedAndItsNodeLeavesAndKnowsWhy) {
  Recovered night;
  Cluster& c = night.c;
  night.recover(lyon, second);
  c.start(lyon);
  ASSERT_TRUE(night.leads(lyon));
  night.wait_for(bordeaux);
  c.start(bordeaux);
  c.run(590_s);
  EXPECT_EQ(c.at(bordeaux).left_with, 0) << "its majority may only be starting";
  EXPECT_TRUE(c.run_until([&] { return c.at(bordeaux).left_with == exit_begin_anew; }, 20_s));
  EXPECT_EQ(night.superseded_by(bordeaux), std::to_string(second.value));
  EXPECT_TRUE(c.host(lyon).replica().is_leader());
}

TEST(Generations, AnEmptyFolderJoinsThatOfItsPeers) {
  Recovered night;
  Cluster& c = night.c;
  night.recover(lyon, second);
  c.start(lyon);
  ASSERT_TRUE(night.leads(lyon));
  night.wait_for(bordeaux);
  c.at(bordeaux).disk = storage::MemoryDisk{};
  c.at(bordeaux).instance = {0, 77};
  c.start(bordeaux);
  EXPECT_TRUE(c.run_until([&] {
    return c.host(bordeaux).room().applied() == c.host(lyon).room().applied() &&
           c.host(bordeaux).directory().version > 1;
  }));
  EXPECT_EQ(night.on_disk(bordeaux), second);
}

TEST(Generations, AMajorityAtWorkIsNotStoppedByWhoTookItForLost) {
  Recovered night;
  Cluster& c = night.c;
  night.recover(lyon, second);
  c.start(bordeaux);
  c.start(marseille);
  c.run(70_s);
  c.start(lyon);
  ASSERT_TRUE(night.leads(lyon));
  c.run(5_s);
  for (SiteId site : {bordeaux, marseille}) {  // a release goes in, one after the other
    c.kill(site);
    c.run(200_s);
    c.start(site);
    c.run(5_s);
  }
  EXPECT_EQ(c.at(bordeaux).left_with, 0);
  EXPECT_EQ(c.at(marseille).left_with, 0);
  EXPECT_EQ(c.host(bordeaux).replica().leader(), c.host(marseille).replica().leader());
}

TEST(Generations, TwoSurvivorsRefuseEachOther) {
  Recovered night;
  Cluster& c = night.c;
  night.recover(lyon, second);
  night.recover(bordeaux, Generation{second.value + 1});
  c.start(lyon);
  c.start(bordeaux);
  ASSERT_TRUE(night.leads(lyon));
  ASSERT_TRUE(night.leads(bordeaux));
  c.run(5_s);
  EXPECT_EQ(c.at(lyon).left_with + c.at(bordeaux).left_with, 0);
  EXPECT_TRUE(c.host(lyon).replica().is_leader());
  EXPECT_TRUE(c.host(bordeaux).replica().is_leader());
}

}  // namespace
}  // namespace vigie::actors::test
