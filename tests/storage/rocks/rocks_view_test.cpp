// Reading a folder in which its node works: what comes between is no damage.
#include <gtest/gtest.h>

#include <atomic>
#include <thread>

#include "tests/storage/journal/journal_fixture.hpp"

namespace vigie::storage {
namespace {

/// A node that does nothing but write: log, archive, snapshots, compaction.
/// @param until It waits there; 0: it ends.
void work(Journal& journal, const std::atomic<std::uint64_t>& until) {
  const std::string payload(8'000, 'x');
  for (std::uint64_t i = 1;; ++i) {
    while (until != 0 && until < i) std::this_thread::yield();
    if (until == 0) return;
    WriteBatch batch;
    batch.entries = {entry(i, 1, payload + std::to_string(i))};
    batch.archive = {{LogIndex{i}, ExamId{i}, payload}};
    batch.values = {{"last", std::to_string(i)}};
    ASSERT_OK(journal.write(batch));
    if (i % 40 != 0) continue;
    ASSERT_OK(take_snapshot(journal, meta_at(journal, i, 1), {payload, payload}));
    ASSERT_OK(journal.compact({i - 10}));
  }
}

TEST(RocksView, ANodeAtWorkIsAlwaysFoundSoundAndAtOneIndex) {
  RocksPlace place;
  auto node = place.open(OpenMode::write, lyon());
  ASSERT_OK(node);
  // Each look reads all that was written during those before: a slow one would never catch up.
  constexpr std::uint64_t entries_per_view = 200;
  std::atomic<std::uint64_t> until{entries_per_view};
  std::thread at_work([&] { work(**node, until); });
  LogIndex seen;
  for (int attempt = 0; attempt < 20; ++attempt) {
    until += entries_per_view;
    const auto journal = place.open(OpenMode::read, {});
    if (!journal && journal.error().code == Errc::not_found) continue;  // not begun
    EXPECT_OK(journal);
    if (!journal) break;
    EXPECT_OK((*journal)->verify());
    EXPECT_GE((*journal)->last_index(), seen);
    seen = (*journal)->last_index();
    const auto last = (*journal)->value("last");
    EXPECT_EQ(last->value_or("0"), std::to_string(seen.value));
    const auto snapshot = (*journal)->snapshot();
    EXPECT_GE((*journal)->recovered().archive_index, snapshot ? snapshot->index : LogIndex{0});
    EXPECT_LE((*journal)->recovered().archive_index, seen);
  }
  until = 0;
  at_work.join();
  EXPECT_GT(seen, LogIndex{40});
}

/// A link to nothing is a file that is gone each time that it is opened.
TEST(RocksView, AFolderThatNeverRestsIsNotCalledDamaged) {
  RocksPlace place;
  ASSERT_OK((*place.open(OpenMode::write, lyon()))->write(append(1, 3, 1)));
  std::filesystem::create_symlink("gone", place.folder / "000099.sst");
  const auto journal = place.open(OpenMode::read, {});
  ASSERT_FALSE(journal);
  EXPECT_EQ(journal.error().code, Errc::busy) << failure(journal);
}

TEST(RocksView, LeavesNothingBehind) {
  RocksPlace place;
  auto node = place.open(OpenMode::write, lyon());
  ASSERT_OK((*node)->write(append(1, 3, 1)));
  const auto count = [](const std::filesystem::path& folder) {
    std::ptrdiff_t views = 0;
    for (const auto& file : std::filesystem::directory_iterator{folder}) {
      views += file.path().filename().string().starts_with("vigie-view-") ? 1 : 0;
    }
    return views;
  };
  const std::filesystem::path temporary = place.folder.parent_path();
  ::setenv("TMPDIR", temporary.c_str(), 1);
  {
    const auto journal = place.open(OpenMode::read, {});
    ASSERT_OK(journal);
    EXPECT_EQ(count(temporary), 1);
    expect_log(**journal, entries(1, 3, 1));
  }
  ::unsetenv("TMPDIR");
  EXPECT_EQ(count(temporary), 0);
}

}  // namespace
}  // namespace vigie::storage
