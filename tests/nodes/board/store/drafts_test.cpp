#include "nodes/board/store/drafts.hpp"

#include <gtest/gtest.h>
#include <unistd.h>
#include <utime.h>

#include <map>
#include <random>
#include <set>

#include "nodes/board/store/vault.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {
namespace {
namespace fs = std::filesystem;

struct DraftStore : ::testing::Test {
  DraftStore() { fs::remove_all(folder); }
  ~DraftStore() override { fs::remove_all(folder); }
  static Json text(const std::string& typed) { return {{"text", typed}}; }

  const fs::path folder = fs::path(::testing::TempDir()) / ("drafts-" + std::to_string(::getpid()));
  const link::KeyPair anne = link::make_key_pair(), bruno = link::make_key_pair();
  const DraftKey report{"LYS-7K2Q"}, addendum{"LYS-7K2Q", "addendum"};
  UtcTime clock{1'766'500'000'000};
  Drafts drafts{folder};
};

TEST_F(DraftStore, KeepsAuthorsSubjectsAndKindsApartAndEncrypted) {
  ASSERT_TRUE(drafts.put(anne, report, text("MARTIN 1"), 0, clock));
  ASSERT_TRUE(drafts.put(anne, addendum, text("MARTIN 2"), 0, clock));
  ASSERT_TRUE(drafts.put(anne, {"LYS-0018", "addendum"}, text("MARTIN 3"), 0, clock));
  ASSERT_TRUE(drafts.put(bruno, report, text("MARTIN 4"), 0, clock));
  EXPECT_EQ(drafts.get(anne, report).content, text("MARTIN 1"));
  EXPECT_EQ(drafts.get(anne, addendum).content, text("MARTIN 2"));
  EXPECT_EQ(drafts.get(bruno, addendum).revision, 0u);
  EXPECT_EQ(drafts.list(anne, report_draft).size(), 1u);
  EXPECT_EQ(drafts.list(anne, "addendum").size(), 2u);
  EXPECT_EQ(drafts.list(anne, all_drafts).at(0).content, text("MARTIN 3")) << "newest first";
  for (const auto& entry : fs::recursive_directory_iterator(folder)) {
    if (!entry.is_regular_file()) continue;
    EXPECT_EQ(entry.status().permissions(), fs::perms::owner_read | fs::perms::owner_write);
    EXPECT_EQ(files::read(entry.path())->find("MARTIN"), std::string::npos);
  }
}

TEST_F(DraftStore, ATabChangesOnlyTheTextThatItHasSeen) {
  std::mt19937 random(7);
  Draft seen[3];
  Json stored;
  std::set<std::uint64_t> used;
  int conflicts = 0;
  for (int step = 0; step < 400; ++step) {
    Draft& tab = seen[random() % 3];
    const bool is_current = tab.content == stored;  // every text is typed once
    const auto action = random() % 8;
    if (action < 4) {
      const Json typed = text(std::to_string(step));
      const auto put = drafts.put(anne, report, typed, tab.revision, clock);
      ASSERT_EQ(static_cast<bool>(put), is_current) << step;
      conflicts += !put;
      if (!put) continue;
      EXPECT_TRUE(used.insert(put->revision).second) << "revision reused at " << step;
      tab = *put;
      stored = typed;
    } else if (action == 4) {
      const bool is_removed = static_cast<bool>(drafts.remove(anne, report, tab.revision));
      ASSERT_EQ(is_removed, is_current || stored.is_null()) << step;
      if (is_removed) stored = Json();
    } else if (action == 5) {
      drafts = Drafts(folder);  // the board restarts
      clock = clock + 1_s;
    } else {
      tab = drafts.get(anne, report);
    }
    ASSERT_EQ(drafts.get(anne, report).content, stored) << step;
  }
  EXPECT_GT(conflicts, 20);
}

TEST_F(DraftStore, ARepeatedWriteIsNoConflict) {
  const auto first = drafts.put(anne, report, text("a"), 0, clock);
  EXPECT_EQ(drafts.put(anne, report, text("a"), 0, clock)->revision, first->revision);
}

TEST_F(DraftStore, WithoutARevisionTheContentsVersionMustIncrease) {
  EXPECT_TRUE(drafts.put(anne, report, text("any"), std::nullopt, clock));
  EXPECT_TRUE(drafts.put(anne, report, {{"version", 7}}, std::nullopt, clock));
  EXPECT_EQ(drafts.put(anne, report, {{"version", 6}}, std::nullopt, clock).error().code,
            Errc::stale);
  EXPECT_TRUE(drafts.remove(anne, report, std::nullopt));
  EXPECT_TRUE(drafts.list(anne, all_drafts).empty());
}

TEST_F(DraftStore, AFullQuotaRefusesNewDraftsButNotReportsOrEdits) {
  drafts = Drafts(folder, {2, 1000});
  const auto put = [&](const DraftKey& key, std::size_t size) {
    const auto result = drafts.put(anne, key, text(std::string(size, 'x')), std::nullopt, clock);
    return result ? Errc::ok : result.error().code;
  };
  EXPECT_EQ(put(addendum, 1), Errc::ok);
  EXPECT_EQ(put({"form", "request"}, 1), Errc::ok);
  EXPECT_EQ(put({"third", "request"}, 1), Errc::too_large);
  EXPECT_EQ(put(addendum, 500), Errc::ok);
  EXPECT_EQ(put(addendum, 900), Errc::too_large);
  EXPECT_EQ(drafts.get(anne, addendum).content, text(std::string(500, 'x')));
  EXPECT_EQ(put(report, 500), Errc::ok);
}

TEST_F(DraftStore, RefusesADraftThatIsTooLongAndKeepsItsLastText) {
  ASSERT_TRUE(drafts.put(anne, report, text("short"), 0, clock));
  const Json huge = text(std::string(DraftQuota{}.bytes_each, 'x'));
  EXPECT_EQ(drafts.put(anne, report, huge, std::nullopt, clock).error().code, Errc::too_large);
  EXPECT_EQ(drafts.get(anne, report).content, text("short"));
}

struct DraftExpiry : DraftStore {
  /// Stores an author's only draft, as if at `when`.
  void write_at(const link::KeyPair& author, UtcTime when) {
    ASSERT_TRUE(drafts.put(author, report, text(std::to_string(when.value)), std::nullopt, when));
    const fs::path file =
        folder / hash_name(link::to_z85(author.public_key)) / hash_name(report.subject);
    const utimbuf times{when.value / 1000, when.value / 1000};
    ASSERT_EQ(::utime(file.c_str(), &times), 0);
  }
  /// On a board that has just started.
  std::size_t expire_at(UtcTime when) { return Drafts(folder).expire(when).value(); }
};

TEST_F(DraftExpiry, CountsFromTheLastChange) {
  EXPECT_EQ(expire_at(clock), 0u);
  write_at(anne, clock);
  write_at(bruno, clock);
  write_at(bruno, clock + 1_h);
  EXPECT_EQ(expire_at(clock + draft_lifetime - 1_s), 0u);
  EXPECT_EQ(expire_at(clock + draft_lifetime), 1u);
  EXPECT_EQ(drafts.get(anne, report).revision, 0u);
  EXPECT_NE(drafts.get(bruno, report).revision, 0u);
}

TEST_F(DraftExpiry, CountsFromTheUpgradeForOlderDrafts) {
  write_at(anne, clock - 24_h * 400);
  EXPECT_EQ(expire_at(clock), 0u);
  EXPECT_EQ(expire_at(clock + upgraded_draft_lifetime - 1_s), 0u);
  EXPECT_NE(drafts.get(anne, report).revision, 0u);
  EXPECT_EQ(expire_at(clock + upgraded_draft_lifetime), 1u);
}

}  // namespace
}  // namespace vigie::board
