#include "storage/search/search_index.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <random>

#include "actors/core/room/blank.hpp"
#include "actors/core/room/canonical.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "tests/contract/journal_fixture.hpp"

namespace vigie::storage::search_index_test {
namespace {

namespace fs = std::filesystem;
using Ids = std::vector<std::uint64_t>;
using search::Selection;

class SearchIndexTest : public ::testing::Test {
 protected:
  SearchIndexTest() { reopen(); }

  void reopen() {
    index.reset();
    index = std::make_unique<SearchIndex>(
        place.folder, *journal, [this](auto event, const Error&) { events.emplace_back(event); });
  }
  static Exam exam_of(std::uint64_t id, const std::string& name, std::uint32_t hospital = 1) {
    hl7::Sealed sealed;
    sealed.identity.birth_name = name;
    Exam exam;
    exam.id = {id};
    exam.received_at = {static_cast<std::int64_t>(1000 * id)};
    exam.request.establishment = {hospital};
    exam.request.key.number = "ORD-" + std::to_string(id);
    exam.request.sealed = *hl7::seal(sealed);
    return exam;
  }
  void archive(const Exam& exam, bool is_blank = false) {
    const std::string bytes = room::canonical_bytes(exam);
    WriteBatch batch;
    batch.archive.push_back({{++records}, exam.id, is_blank ? room::blank_of(bytes) : bytes});
    ASSERT_TRUE(journal->write(batch));
  }
  void aim() { index->aim_at({records, std::make_shared<room::Forgotten>(forgotten), may_grow}); }
  SearchIndex::Pace settle() {
    aim();
    auto pace = index->step();
    while (pace <= SearchIndex::Pace::polling) pace = index->step();
    return pace;
  }
  Ids found(const Selection& selection) {
    Ids ids;
    EXPECT_TRUE(index->find(selection, [&](const search::Entry& entry) {
      ids.push_back(entry.exam.id.value);
      return true;
    }));
    return ids;
  }
  Ids named(const std::string& name) { return found({{{search::name_terms(name)}}}); }
  bool has_file_with(const std::string& text) const {
    for (const auto& file : fs::directory_iterator(place.folder)) {
      std::ifstream in(file.path(), std::ios::binary);
      const std::string bytes(std::istreambuf_iterator<char>(in), {});
      if (bytes.find(text) != std::string::npos) return true;
    }
    return false;
  }

  RocksPlace place;
  MemoryDisk disk;
  std::unique_ptr<Journal> journal = *open_memory(disk, OpenMode::write, lyon());
  std::vector<std::string> events;
  std::unique_ptr<SearchIndex> index;
  std::uint64_t records = 0;
  room::Forgotten forgotten;
  bool may_grow = true;
};

TEST_F(SearchIndexTest, FindsWhatAScanOfAllExamsFinds) {
  std::mt19937 random(1);
  const auto below = [&](std::uint32_t end) { return static_cast<std::uint32_t>(random() % end); };
  const auto word = [&] {
    std::string letters(1 + below(3), 'a');
    for (char& letter : letters) letter = "abc"[below(3)];
    return letters;
  };
  const auto moment = [&] { return FedTime{below(40)}; };  // many exams share one
  std::map<std::uint64_t, search::Entry> newest;
  for (int i = 0; i < 400; ++i) {
    Exam exam = exam_of(1 + below(300), word() + ' ' + word(), 1 + below(4));  // some close twice
    exam.received_at = moment();
    archive(exam);
    newest[exam.id.value] = search::entry_of(search::summary_of(exam), {records});
  }
  settle();
  for (int round = 0; round < 150; ++round) {
    Selection selection;
    for (std::uint32_t n = below(3); n > 0; --n) {
      selection.clauses.push_back({search::name_terms(word()), below(2) == 0});
    }
    if (below(2)) {
      selection.clauses.push_back(
          {{search::hospital_term({1 + below(5)}), search::hospital_term({1 + below(5)})}});
    }
    if (below(2)) selection.from = moment();
    if (below(2)) selection.below = {moment(), {below(300)}};
    std::map<search::Position, std::uint64_t, std::greater<>> matching;
    for (const auto& [id, entry] : newest) {
      if (search::matches(selection, entry)) matching[entry.position()] = id;
    }
    Ids expected;
    for (const auto& [position, id] : matching) expected.push_back(id);
    ASSERT_EQ(found(selection), expected) << "round " << round;
  }
}

TEST_F(SearchIndexTest, IsIncompleteUntilItHasReadTheArchiveAndContinuesAfterARestart) {
  for (std::uint64_t id = 1; id <= 300; ++id) archive(exam_of(id, "Roux"));
  EXPECT_FALSE(index->progress().is_complete()) << "before it knows the room";
  aim();
  EXPECT_EQ(index->step(), SearchIndex::Pace::busy);
  EXPECT_FALSE(index->progress().is_complete());
  reopen();
  aim();
  EXPECT_EQ(index->step(), SearchIndex::Pace::idle) << "one step was left";
  EXPECT_TRUE(index->progress().is_complete());
  EXPECT_EQ(named("roux").size(), 300u);
  EXPECT_TRUE(events.empty());
}

TEST_F(SearchIndexTest, RebuildsItselfWhicheverFileIsDamagedOrMissing) {
  archive(exam_of(1, "Roux"));
  for (const std::string part : {".sst", "CURRENT", "MANIFEST"}) {
    for (const bool is_removed : {false, true}) {
      settle();
      index.reset();
      for (const auto& file : fs::directory_iterator(place.folder)) {
        if (file.path().filename().string().find(part) == std::string::npos) continue;
        std::fstream(file.path(), std::ios::in | std::ios::out | std::ios::binary) << "damaged";
        if (is_removed) fs::remove(file.path());
      }
      reopen();
      settle();
      EXPECT_EQ(named("roux"), Ids{1}) << part;
    }
  }
  EXPECT_GE(std::ranges::count(events, "search_index_rebuilding"), 4);
}

TEST_F(SearchIndexTest, AnIndexOfAnotherDataDirectoryIsReplaced) {
  archive(exam_of(1, "Roux"));
  settle();
  index.reset();
  MemoryDisk restored;
  Identity other = lyon();
  other.instance = {3, 4};
  journal = *open_memory(restored, OpenMode::write, other);
  records = 0;
  archive(exam_of(2, "Blanc"));
  reopen();
  settle();
  EXPECT_EQ(found({}), Ids{2});
  index.reset();
  journal.reset();
}

TEST_F(SearchIndexTest, WaitsForDiskSpaceAndForRecordsThatTheArchiveLacks) {
  archive(exam_of(1, "Roux"));
  may_grow = false;
  EXPECT_EQ(settle(), SearchIndex::Pace::idle);
  EXPECT_FALSE(index->progress().is_complete());
  may_grow = true;
  ++records;
  EXPECT_EQ(settle(), SearchIndex::Pace::failing);
  EXPECT_EQ(settle(), SearchIndex::Pace::failing);
  EXPECT_EQ(events, std::vector<std::string>{"search_index_stalled"});
  EXPECT_EQ(named("roux"), Ids{1});
}

/// The names repeat nothing, so compression leaves them readable.
TEST_F(SearchIndexTest, AnErasedExamLeavesTheResultsAtOnceAndThenEveryFile) {
  Exam by_age = exam_of(1, "zzqxjkvw"), by_hospital = exam_of(2, "zzwvkjxq", 2);
  Exam reopened = exam_of(3, "zzjqwxkv");
  for (const Exam& exam : {by_age, reopened, by_hospital}) archive(exam);
  settle();
  reopen();
  ASSERT_TRUE(has_file_with("qxjkvw") && has_file_with("wvkjxq") && has_file_with("jqwxkv"));
  archive(exam_of(3, "Corrected"));
  settle();
  forgotten = {{2}, {}, {{{2}, {3}}}, {9}};
  aim();
  EXPECT_EQ(found({}), Ids{3});
  EXPECT_LT(index->erased(), forgotten.changed);
  index->step();
  reopen();  // in the middle of the erasure
  settle();
  EXPECT_EQ(index->erased(), forgotten.changed);
  for (const char* name : {"qxjkvw", "wvkjxq", "jqwxkv"}) EXPECT_FALSE(has_file_with(name)) << name;
  EXPECT_FALSE(has_file_with("tnzz")) << "the manifest names a file's last key";
  EXPECT_EQ(named("corrected"), Ids{3});
}

TEST_F(SearchIndexTest, ARebuildIndexesOnlyTheOrderNumberOfAnErasedExam) {
  archive(exam_of(1, "zzqxjkvw"), true);
  archive(exam_of(2, "zzqxjkvw"));  // not blanked yet
  forgotten = {{2}, {}, {}, {9}};
  settle();
  for (const std::uint64_t id : {1u, 2u}) {
    Ids ids;
    EXPECT_TRUE(index->find_order("ord-" + std::to_string(id), [&](ExamId exam, EstablishmentId) {
      ids.push_back(exam.value);
      return true;
    }));
    EXPECT_EQ(ids, Ids{id});
  }
  reopen();
  EXPECT_FALSE(has_file_with("qxjkvw"));
}

}  // namespace
}  // namespace vigie::storage::search_index_test
