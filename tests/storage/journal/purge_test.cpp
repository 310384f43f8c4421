// Erasure in a journal: what was replaced or dropped leaves every file, and nothing else does.
#include <fstream>
#include <random>
#include <set>
#include <sstream>
#include <thread>

#include "tests/storage/journal/journal_fixture.hpp"

namespace vigie::storage {
namespace {

/// Random bytes: RocksDB cannot compress them, so a search of its files finds them.
std::string secret_bytes(unsigned seed, std::size_t size = 4096) {
  std::mt19937 random(seed);
  std::string bytes(size, '\0');
  for (char& byte : bytes) byte = static_cast<char>(random());
  return bytes;
}

Result<void> purge_all(Journal& journal) {
  if (auto purged = journal.purge_log(); !purged) return purged;
  auto is_done = journal.purges(true);
  while (is_done && !*is_done) {
    std::this_thread::yield();
    is_done = journal.purges(false);
  }
  return is_done ? Result<void>{} : is_done.error();
}

template <class PlaceKind>
class PurgeContract : public JournalSuite<PlaceKind> {};
TYPED_TEST_SUITE(PurgeContract, Places, PlaceNames);

TYPED_TEST(PurgeContract, TheLogIsCutAtTheSnapshotEvenInsideABatch) {
  WriteBatch batch = append(1, 10, 1);
  batch.hard = HardState{{1}, {2}};
  batch.values = {{"kept", "a report"}};
  ASSERT_OK(this->journal().write(batch));
  ASSERT_OK(take_snapshot(this->journal(), meta_at(this->journal(), 6, 1), {"state"}));
  const Bits128 chain = this->journal().chain({10}).value();
  ASSERT_OK(purge_all(this->journal()));
  this->now_and_reopened([&](Journal& journal) {
    EXPECT_EQ(journal.first_index(), LogIndex{7});
    expect_log(journal, entries(7, 10, 1));
    EXPECT_EQ(journal.chain({10}).value(), chain);
    EXPECT_EQ(journal.value("kept").value(), "a report");
    EXPECT_EQ(journal.read_snapshot_chunk(0).value(), "state");
  });
  EXPECT_EQ(this->journal().recovered().hard, *batch.hard);
  ASSERT_OK(this->journal().write(append(7, 8, 2)));
  this->now_and_reopened([](Journal& journal) { expect_log(journal, entries(7, 8, 2)); });
}

TYPED_TEST(PurgeContract, ALogThatEndsAtTheSnapshotBecomesEmptyAndContinues) {
  ASSERT_OK(this->journal().write(append(1, 4, 1)));
  ASSERT_OK(take_snapshot(this->journal(), meta_at(this->journal(), 4, 1), {"state"}));
  ASSERT_OK(purge_all(this->journal()));
  this->reopen();
  EXPECT_EQ(this->journal().first_index(), LogIndex{5});
  ASSERT_OK(this->journal().write(append(5, 6, 1)));
  this->now_and_reopened([](Journal& journal) { expect_log(journal, entries(5, 6, 1)); });
}

TYPED_TEST(PurgeContract, ReplacingOrRepairingAnEarlierRecordLeavesTheExamAtItsLatest) {
  WriteBatch batch;
  batch.archive = {{{3}, {7}, "first closing"}, {{9}, {7}, "second closing"}};
  ASSERT_OK(this->journal().write(batch));
  ASSERT_OK(this->journal().replace_archived({{{3}, {7}, "blank"}}));
  ASSERT_TRUE(this->journal().repair_archived({{3}, {7}, "blank"}, false).value());
  ASSERT_OK(purge_all(this->journal()));
  this->now_and_reopened([&](Journal& journal) {
    EXPECT_EQ(journal.archived({7}).value(), batch.archive[1]);
    std::vector<std::string> all;
    EXPECT_OK(journal.scan_archive({}, [&](auto& r) { return all.push_back(r.bytes), true; }));
    EXPECT_EQ(all, (std::vector<std::string>{"blank", "second closing"}));
  });
}

class PurgeFiles : public JournalSuite<RocksPlace> {
 protected:
  /// The kinds of file that hold `secret`: "log", "spare", ".log" (RocksDB's) or ".sst".
  std::set<std::string> holders(const std::string& secret) const {
    std::set<std::string> kinds;
    for (const auto& file : std::filesystem::directory_iterator(place_.folder)) {
      std::ostringstream bytes;
      bytes << std::ifstream(file.path(), std::ios::binary).rdbuf();
      const auto has = [all = bytes.str(), &secret](std::size_t at) {
        return all.find(secret.substr(at, 32)) != std::string::npos;
      };
      if (!has(100) && !has(2000)) continue;  // a block may end inside one of the two
      const std::string name = file.path().filename();
      kinds.insert(file.path().has_extension() ? file.path().extension().string()
                                               : name.substr(0, name.find('-')));
    }
    return kinds;
  }
  using Kinds = std::set<std::string>;
};

TEST_F(PurgeFiles, NoFileKeepsWhatWasReplacedOrDropped) {
  const std::string in_spare = secret_bytes(1), in_log = secret_bytes(2), value = secret_bytes(3),
                    chunk = secret_bytes(4), archived = secret_bytes(5), staged = secret_bytes(6),
                    promoted = secret_bytes(7), survivor = secret_bytes(8);
  WriteBatch batch;
  batch.entries = {entry(1, 1, in_spare + std::string(5 * 1024 * 1024, 'x'))};
  ASSERT_OK(journal().write(batch));
  batch.entries = {entry(2, 1, std::string(4 * 1024 * 1024, 'y')), entry(3, 1, in_log)};
  batch.values = {{"kept", value}};
  batch.archive = {{{2}, {1}, archived}, {{2}, {2}, survivor}};
  ASSERT_OK(journal().write(batch));
  ASSERT_OK(journal().stage_archive({{{8}, {3}, staged}}));
  ASSERT_OK(take_snapshot(journal(), meta_at(journal(), 2, 1), {chunk}));
  ASSERT_OK(journal().compact({2}));
  ASSERT_OK(journal().drop_staged_archive());
  ASSERT_OK(journal().stage_archive({{{3}, {4}, promoted}}));
  ASSERT_OK(journal().promote_archive(no_limit));
  EXPECT_EQ(holders(in_spare), Kinds{"spare"});
  for (const auto& secret : {in_log, value}) EXPECT_EQ(holders(secret), Kinds{"log"});
  for (const auto& secret : {chunk, archived}) EXPECT_EQ(holders(secret), Kinds{".sst"});
  EXPECT_TRUE(holders(staged).contains(".sst"));
  EXPECT_TRUE(holders(promoted).contains(".log"));

  batch = append(4, 5, 1);
  batch.values = {{"kept", ""}};
  ASSERT_OK(journal().write(batch));
  ASSERT_OK(take_snapshot(journal(), meta_at(journal(), 4, 1), {"later state"}));
  ASSERT_OK(journal().replace_archived({{{2}, {1}, "blank"}, {{3}, {4}, "blank"}}));
  ASSERT_OK(purge_all(journal()));
  for (const auto& secret : {in_spare, in_log, value, chunk, archived, staged, promoted}) {
    EXPECT_EQ(holders(secret), Kinds{});
  }
  now_and_reopened([&](Journal& opened) {
    EXPECT_EQ(opened.archived({2}).value()->bytes, survivor);
    EXPECT_EQ(opened.archived({1}).value()->bytes, "blank");
    expect_log(opened, entries(5, 5, 1));
  });
}

TEST_F(PurgeFiles, AJournalCanBeClosedInTheMiddleOfAPurge) {
  WriteBatch batch = append(1, 1, 1);
  batch.archive = {{{1}, {1}, secret_bytes(1)}};
  ASSERT_OK(journal().write(batch));
  ASSERT_OK(take_snapshot(journal(), meta_at(journal(), 1, 1), {"state"}));
  ASSERT_OK(journal().purges(true));
  now_and_reopened(
      [&](Journal& opened) { EXPECT_EQ(opened.archived({1}).value(), batch.archive[0]); });
}

}  // namespace
}  // namespace vigie::storage
