#include "nodes/search/search_index.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <iterator>
#include <random>

#include "actors/core/room/state/blank.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "tests/storage/journal/journal_fixture.hpp"

namespace vigie::storage::search_index_test {
namespace {

namespace fs = std::filesystem;
using Ids = std::vector<std::uint64_t>;
using search::SearchIndex;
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
    exam.state = ExamState::delivered;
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
    std::map<search::Position, std::uint64_t, std::greater<>> rows;
    EXPECT_TRUE(index->scan(selection, [&](const search::Row& row) {
      const FedTime oldest = rows.empty() ? row.received_at : rows.rbegin()->first.received_at;
      EXPECT_TRUE(selection.prefers_oldest_first ||
                  row.received_at < oldest + search::scan_disorder_max);
      EXPECT_TRUE(rows.emplace(row.position(), row.exam.value).second);
      return true;
    }));
    Ids ids;
    for (const auto& [position, id] : rows) ids.push_back(id);
    return ids;
  }
  Ids outcomes(FedTime from, search::Position below) {
    Ids ids;
    EXPECT_TRUE(index->scan_outcomes(from, below, [&](const kpi::Outcome& outcome) {
      ids.push_back(outcome.exam.value);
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
    std::string letters(1 + below(4), 'a');
    for (char& letter : letters) letter = "abc"[below(3)];
    return letters;
  };
  const auto timestamp = [&] { return FedTime{} + 3_h * below(40); };  // many exams share one
  std::map<std::uint64_t, search::Entry> newest;
  for (int i = 0; i < 400; ++i) {
    Exam exam = exam_of(1 + below(300), word() + ' ' + word(), 1 + below(4));  // some close twice
    exam.received_at = timestamp();
    archive(exam);
    if (below(4) == 0) settle();
    if (i % 150 == 0) reopen();  // so that a list has parts in several files
    newest[exam.id.value] = search::entry_of(search::summary_of(exam), {records});
  }
  settle();
  for (int round = 0; round < 150; ++round) {
    Selection selection;
    for (std::uint32_t n = below(3); n > 0; --n) {
      search::Clause& clause = selection.clauses.emplace_back();
      (below(2) ? clause.terms : clause.prefixes) = search::name_terms(word());
    }
    if (below(2)) {
      selection.clauses.push_back(
          {{search::hospital_term({1 + below(5)}), search::hospital_term({1 + below(5)})}});
    }
    if (below(4) == 0) selection.hospital = {1 + below(4)};
    if (below(2)) selection.from = timestamp();
    if (below(2)) selection.below = {timestamp(), {below(300)}};
    std::map<search::Position, std::uint64_t, std::greater<>> matching;
    for (const auto& [id, entry] : newest) {
      const bool is_of_hospital =
          !selection.hospital || selection.hospital == entry.exam.request.establishment;
      if (is_of_hospital && selection.covers(entry.position()) &&
          search::has_terms(selection.clauses, entry)) {
        matching[entry.position()] = id;
      }
    }
    Ids expected;
    for (const auto& [position, id] : matching) expected.push_back(id);
    ASSERT_EQ(found(selection), expected) << "round " << round;
    selection.prefers_oldest_first = true;
    ASSERT_EQ(found(selection), expected) << "round " << round << ", oldest first";
  }
}

TEST_F(SearchIndexTest, HasOneOutcomeForEachExamUntilItIsErased) {
  for (const std::uint64_t id : {1u, 2u, 3u, 4u, 3u}) archive(exam_of(id, "Roux"));
  settle();
  EXPECT_EQ(outcomes({}, {{9000}, {}}), (Ids{4, 3, 2, 1}));
  EXPECT_EQ(outcomes({2000}, {{4000}, {4}}), (Ids{3, 2}));
  forgotten = {{2}, {}, {}, {9}};
  aim();
  EXPECT_EQ(outcomes({}, {{9000}, {}}), (Ids{4, 3}));
  EXPECT_EQ(index->entry({3})->archived_at, LogIndex{5});
}

TEST_F(SearchIndexTest, OutcomesComeNewestFirstInWhateverOrderExamsClosed) {
  for (const std::uint64_t id : {5u, 1u, 7u, 3u, 4u, 8u, 2u, 6u}) {
    Exam exam = exam_of(id, "Roux");
    exam.received_at = FedTime{} + 7_h * static_cast<std::int64_t>(id);
    archive(exam);
  }
  settle();
  EXPECT_EQ(outcomes(FedTime{} + 35_h, {FedTime{} + 56_h, {8}}), (Ids{7, 6, 5}));
  Ids first;
  EXPECT_TRUE(index->scan_outcomes({}, {FedTime{} + 99_h, {}}, [&](const kpi::Outcome& outcome) {
    first.push_back(outcome.exam.value);
    return first.size() < 3;
  }));
  EXPECT_EQ(first, (Ids{8, 7, 6}));
}

TEST_F(SearchIndexTest, KnowsAHospitalsErasedExamsDuringAndAfterTheErasure) {
  const auto erased = [&](FedTime from, FedTime until) {
    Ids ids;
    EXPECT_TRUE(index->scan_erased(
        {1}, from, until, [&](const search::Position& at) { ids.push_back(at.exam.value); }));
    std::ranges::sort(ids);
    return ids;
  };
  archive(exam_of(1, "Roux"), true);
  archive(exam_of(2, "Roux"));
  archive(exam_of(3, "Roux", 2));
  archive(exam_of(4, "Roux"));
  settle();
  EXPECT_EQ(erased({}, {9000}), (Ids{1}));
  forgotten = {{3}, {}, {}, {9}};
  aim();
  EXPECT_EQ(erased({}, {9000}), (Ids{1, 2}));
  settle();
  EXPECT_EQ(erased({}, {9000}), (Ids{1, 2}));
  EXPECT_EQ(erased({1000}, {2000}), (Ids{1}));
}

TEST_F(SearchIndexTest, IsIncompleteUntilItHasReadTheArchiveAndContinuesAfterARestart) {
  for (std::uint64_t id = 1; id <= 1100; ++id) archive(exam_of(id, "Roux"));
  EXPECT_FALSE(index->progress().is_complete()) << "before it knows the room";
  aim();
  EXPECT_EQ(index->step(), SearchIndex::Pace::busy);
  EXPECT_FALSE(index->progress().is_complete());
  reopen();
  aim();
  EXPECT_EQ(index->step(), SearchIndex::Pace::idle) << "one step was left";
  EXPECT_TRUE(index->progress().is_complete());
  EXPECT_EQ(named("roux").size(), 1100u);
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

TEST_F(SearchIndexTest, AnIndexOfAnEarlierFormatIsReplaced) {
  archive(exam_of(1, "Roux"));
  settle();
  index.reset();
  {
    search::IndexStore store(*SearchDatabase::open(place.folder));
    search::IndexMark mark = **store.mark();
    mark.format = 5;
    store.database().put("tnzzqxjkvw", "posting");
    ASSERT_TRUE(store.commit(mark));
  }
  ASSERT_TRUE(has_file_with("qxjkvw"));
  reopen();
  settle();
  EXPECT_EQ(events, std::vector<std::string>{"search_index_rebuilding"});
  EXPECT_EQ(named("roux"), Ids{1});
  EXPECT_FALSE(has_file_with("qxjkvw"));
}

TEST_F(SearchIndexTest, FindsAnExamByTheInsOrStayOfItsNewestRecord) {
  hl7::Sealed sealed;
  sealed.pid = "PID|||2710305^^^INS^INS" + std::string(15, '|') + "ZQXJKVW^^^H";
  sealed.identity.visit = "V1";
  Exam exam = exam_of(1, "Roux");
  exam.request.sealed = *hl7::seal(sealed);
  archive(exam);
  archive(exam_of(2, "Roux"));
  settle();
  for (const char* number : {"2710305", "ZQXJKVW", "V1"})
    EXPECT_EQ(found({{search::Clause{{search::other_number_term(number)}}}}), Ids{1});
  archive(exam_of(1, "Roux"));
  settle();
  EXPECT_EQ(found({{search::Clause{{search::other_number_term("V1")}}}}), Ids{});
}

TEST_F(SearchIndexTest, ContinuesFromTheFilesThatACrashLeaves) {
  archive(exam_of(1, "Roux"));
  settle();
  reopen();
  archive(exam_of(2, "Roux"));
  settle();
  const RocksPlace crashed;
  fs::copy(place.folder, crashed.folder);
  index.reset();
  fs::remove_all(place.folder);
  fs::copy(crashed.folder, place.folder);
  reopen();
  settle();
  EXPECT_EQ(named("roux"), (Ids{2, 1}));
  EXPECT_EQ(found({}), (Ids{2, 1}));
  EXPECT_TRUE(events.empty());
}

TEST_F(SearchIndexTest, ARecordThatIsBlankedAfterAScanHasNoEntry) {
  const Exam exam = exam_of(1, "Roux");
  archive(exam);
  settle();
  EXPECT_EQ(index->entry({1})->patient.birth_name, "Roux");
  ASSERT_TRUE(journal->replace_archived({{{1}, {1}, room::blank_of(room::canonical_bytes(exam))}}));
  EXPECT_EQ(index->entry({1}).error().code, Errc::erased);
  EXPECT_TRUE(events.empty());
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
  EXPECT_EQ(named("corrected"), Ids{3});
}

TEST_F(SearchIndexTest, AnErasureOfSeveralStepsLeavesNoValueInAnyList) {
  for (std::uint64_t id = 1; id <= 4500; ++id) {
    const std::string value = (id % 3 ? "777777" : "kept") + std::to_string(id);
    Exam exam = exam_of(id, value, id % 3 ? 2 : 1);
    exam.received_at = FedTime{} + 1_h * static_cast<std::int64_t>(id % 50);
    exam.request.accessions = {value};
    if (id % 3) exam.request.patient_key = {777777, id};
    archive(exam);
  }
  settle();
  forgotten = {{}, {}, {{{2}, {records}}}, {records}};
  settle();
  EXPECT_EQ(found({{{{}, search::name_terms("kept")}}}).size(), 1500u);
  EXPECT_TRUE(events.empty());
  index.reset();
  const auto database = *SearchDatabase::open(place.folder);
  SearchDatabase::Cursor it(*database);
  for (it.seek(""); !it.key().empty(); it.next()) {
    ASSERT_EQ(it.value().find("777777"), std::string_view::npos) << it.key().front();
  }
}

TEST_F(SearchIndexTest, TheOrderNumberOfAnErasedExamIsFoundWithoutReadingAList) {
  for (const std::uint64_t id : {1u, 12u}) archive(exam_of(id, "Roux", 2));
  settle();
  forgotten = {{}, {}, {{{2}, {20}}}, {21}};
  settle();
  Ids ids;
  EXPECT_TRUE(index->find_order("ord-1", [&](ExamId exam, EstablishmentId hospital) {
    ids.push_back(exam.value);
    EXPECT_EQ(hospital.value, 2u);
    return true;
  }));
  EXPECT_EQ(ids, Ids{1});
  index.reset();
  const auto database = *SearchDatabase::open(place.folder);
  SearchDatabase::Cursor it(*database);
  it.seek("o");
  EXPECT_FALSE(it.key().starts_with('o'));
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
