// A table that keeps only the blocks of some records is the same table.
#include "actors/core/room/state/table.hpp"

#include <gtest/gtest.h>

#include <map>
#include <string>

namespace vigie::room {
namespace {

using Exams = Table<ExamId, Exam>;

Exam exam(std::uint64_t id, const std::string& reason) {
  Exam exam;
  exam.id = {id};
  exam.reason = reason;
  exam.timeline.push_back({{id}, {}, {}, {}, 1});
  return exam;
}

/// The same on both: records come, change and go.
template <class Tested>
void work(Tested& table, std::uint64_t from, std::uint64_t to) {
  for (std::uint64_t i = from; i < to; ++i) {
    table.insert({i}, exam(i, "new"));
    const ExamId other{i / 2 + 1};
    if (table.find(other)) table.edit(other).reason = "changed by " + std::to_string(i);
    if (i % 5 == 0) table.erase({i});
    table.settle();
  }
}

template <class Tested>
std::string serialised(Tested& table, std::uint64_t from) {
  table.begin_walk();
  std::string all;
  for (bool is_over = false; !is_over; ++from) {
    std::string piece;
    is_over = table.walk(piece, 600);
    all += piece;
    work(table, from, from + 1);  // while it is photographed
  }
  table.end_walk();
  return all;
}

TEST(Table, PackedRecordsAreFoundChangedCountedAndWalkedAsAllOthers) {
  Exams few(4);
  Exams all;
  work(few, 1, 200);
  work(all, 1, 200);
  EXPECT_EQ(few.digest(), all.digest());
  EXPECT_EQ(few.digest(), few.recomputed_digest());
  std::map<ExamId, std::string> reasons;
  for (const auto& [id, slot] : all.slots()) reasons[id] = slot.record.reason;
  std::size_t count = 0;
  for (const auto& [id, slot] : few.slots()) count += slot.record.reason == reasons.at(id);
  EXPECT_EQ(count, all.size());
  EXPECT_EQ(few.find({7})->reason, all.find({7})->reason);
  EXPECT_EQ(serialised(few, 1000), serialised(all, 1000));
  EXPECT_EQ(few.digest(), all.digest());
  EXPECT_EQ(few.recomputed_digest(), all.recomputed_digest());
}

TEST(Table, WhatIsPutAwayAndTakenOutAgainStillGivesWayToOthers) {
  Exams few(4);
  few.insert({1}, exam(1, "new"));
  for (int i = 0; i < 200; ++i) {
    few.edit({1}).reason = std::to_string(i);
    few.settle();
    few.evict({1});
    few.evict({99});  // gone meanwhile
    ASSERT_EQ(few.decoded_count(), 0u);
  }
  EXPECT_EQ(few.find({1})->reason, "199");
  work(few, 2, 40);
  EXPECT_EQ(few.decoded_count(), 4u);
  EXPECT_EQ(few.digest(), few.recomputed_digest());
}

TEST(Table, RecordsThatShareACacheSlotStayDistinct) {
  constexpr std::uint64_t end = 6000;  // more than the cache's slots
  Exams table(end / 2);
  work(table, 1, end);
  for (std::uint64_t id = 1; id < end; ++id) {
    const Exam* found = table.find({id});
    ASSERT_EQ(found ? found->id.value : 0, id % 5 == 0 ? 0 : id);
  }
  EXPECT_EQ(table.digest(), table.recomputed_digest());
}

TEST(Table, ASharedBlockOutlastsTheEditAndRemovalOfItsRecord) {
  Exams table(4);
  table.insert({1}, exam(1, "old"));
  table.settle();
  const Block old = table.block_of({1});
  EXPECT_EQ(table.digest(), table.recomputed_digest());
  table.edit({1}).reason = "new";
  table.settle();
  EXPECT_EQ(table.block_of({1}).bytes(), canonical_bytes(exam(1, "new")));
  EXPECT_EQ(table.digest(), table.recomputed_digest());
  table.erase({1});
  EXPECT_EQ(old.bytes(), canonical_bytes(exam(1, "old")));
}

TEST(Table, AWalkWritesTheOldValueOfARecordThatIsEditedInEveryEntry) {
  const auto walked = [](const std::string& reason_during_walk) {
    Exams table;
    table.insert({1}, exam(1, "old"));
    table.settle();
    table.begin_walk();
    table.edit({1}).reason = reason_during_walk;
    table.settle();
    std::string bytes;
    EXPECT_TRUE(table.walk(bytes, 100'000));
    EXPECT_EQ(table.digest(), table.recomputed_digest());
    return bytes;
  };
  EXPECT_EQ(walked("new"), walked("old"));
}

TEST(Block, BytesAreTheSameAgain) {
  for (std::size_t size = 0; size < 200; ++size) {
    std::string bytes(size, '\0');
    for (std::size_t i = 0; i < size; i += 3) bytes[i] = static_cast<char>(i + 200);
    EXPECT_EQ(Block(bytes, {}).bytes(), bytes) << size;
    for (std::size_t zeros = 0; zeros <= size; ++zeros) {
      for (const std::string& mixed : {std::string(zeros, '\0') + std::string(size - zeros, 'x'),
                                       std::string(size - zeros, 'x') + std::string(zeros, '\0')}) {
        ASSERT_EQ(Block(mixed, {}).bytes(), mixed) << size << " " << zeros;
      }
    }
  }
}

TEST(Block, KeepsItsHashAndEveryByteValue) {
  std::string bytes;
  for (int value = 0; value < 256; ++value) {
    bytes.append(static_cast<std::size_t>(value % 11), '\0').append(3, static_cast<char>(value));
  }
  const Block block(bytes, hash_of(bytes));
  std::string out = "before";
  block.append_to(out);
  EXPECT_EQ(out, "before" + bytes);
  EXPECT_EQ(block.hash(), hash_of(bytes));
}

TEST(Table, ALoopAndItsReferencesSurviveInsertionsAndRemovals) {
  Exams table;
  for (std::uint64_t id = 10; id <= 3000; id += 10) table.insert({id}, exam(id, "old"));
  std::uint64_t expected = 10;
  for (const auto& [id, slot] : table.slots()) {
    table.erase({id.value + 10});
    table.insert({id.value - 1}, exam(id.value - 1, "new"));
    ASSERT_EQ(slot.record.id.value, expected);
    expected += 20;
  }
  EXPECT_EQ(expected, 3010u);
}

TEST(Table, WhatItWasIsNotMixedUpWithWhatItBecame) {
  Exams one(4);
  one.insert({1}, exam(1, "here"));
  EXPECT_EQ(one.find({1})->reason, "here");
  Exams other = std::move(one);
  one = Exams(4);
  EXPECT_EQ(one.find({1}), nullptr);
  EXPECT_EQ(other.find({1})->reason, "here");
  other.erase({1});
  EXPECT_EQ(other.find({1}), nullptr);
}

}  // namespace
}  // namespace vigie::room
