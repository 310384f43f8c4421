// T46, T65: memos are replicated state, bounded, and erased or expired.
#include "actors/core/room/state/memos.hpp"

#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

MemoKey memo_number(std::uint64_t number, EstablishmentId hospital = timone,
                    MemoKind kind = MemoKind::patient) {
  return {hospital, kind, {0, number}};
}

struct Memos : ::testing::Test {
  Answer put(const MemoKey& key, std::string payload = "iode") {
    return night.node(lyon, Remember{key, {std::move(payload)}});
  }
  bool holds(const MemoKey& key) const { return night.room.state().memos().contains(key); }
  Night night{with_privacy()};
};

TEST_F(Memos, ExpireAfterTheirLastWriteAlsoThroughASnapshot) {
  const MemoKey cancellation = memo_number(1, timone, MemoKind::cancellation);
  for (const MemoKey& key : {memo_number(1), memo_number(2), cancellation}) put(key);
  night.wait(24_h);
  EXPECT_FALSE(holds(cancellation));
  put(memo_number(2));
  night.room = through_snapshot(night.room).value();
  night.wait(24_h * 6 - 1_ms);
  EXPECT_TRUE(holds(memo_number(1)));
  night.wait(1_ms);
  EXPECT_FALSE(holds(memo_number(1)));
  EXPECT_TRUE(holds(memo_number(2)));
}

TEST_F(Memos, SpareOnesDisplaceOnlyEachOther) {
  night.is_checked = false;
  put(memo_number(0));
  const std::size_t count = budget_of(MemoPool::spare).hospital_bytes / limits::sealed_bytes;
  for (std::size_t i = 1; i <= count; ++i)
    night.node(lyon,
               Remember{memo_number(i), {std::string(limits::sealed_bytes, 'x')}, spare_memo_text});
  EXPECT_TRUE(holds(memo_number(0)) && holds(memo_number(count)));
  EXPECT_FALSE(holds(memo_number(1)) || holds(lost_history_key(timone)));
}

TEST_F(Memos, ALostHazardIsRecordedUntilItWouldHaveExpired) {
  night.is_checked = false;
  const std::string half(budget_of(MemoPool::history).hospital_bytes / 2, 'x');
  put(memo_number(1), half);
  night.wait(24_h);
  put(memo_number(2), half);
  EXPECT_FALSE(holds(memo_number(1)));
  night.node(lyon, Remember{memo_number(2)});
  night.room = through_snapshot(night.room).value();
  night.wait(24_h * 6 - 1_ms);
  EXPECT_TRUE(holds(lost_history_key(timone)));
  night.wait(1_ms);
  EXPECT_FALSE(holds(lost_history_key(timone)));
}

TEST(MemoIndex, BeyondAPoolsTotalItsLargestHospitalLosesItsOldest) {
  MemoIndex index;
  index.add({.key = memo_number(0, {7})});
  index.add({.key = memo_number(2, {7}), .text = spare_memo_text, .at = {1}});
  Memo memo{memo_number(1, {1}),
            {std::string(budget_of(MemoPool::spare).hospital_bytes / 2, 'x')},
            spare_memo_text};
  for (; !index.excess(MemoPool::spare, memo.key); ++memo.key.hospital.value) index.add(memo);
  EXPECT_EQ(index.excess(MemoPool::spare, memo.key), memo_number(1, {7}));
  EXPECT_FALSE(index.excess(MemoPool::history, memo.key));
}

TEST_F(Memos, AtLevelElevenAFloodEvictsOnlyTheOldestOfItsHospitalAndKind) {
  night.room = std::move(Night(with_privacy(), Level{11}).room);
  EXPECT_EQ(night.node(lyon, lost_history(timone)).code, Errc::bad_value);
  night.is_checked = false;
  const MemoKey elsewhere = memo_number(0, {99}), merge = memo_number(0, timone, MemoKind::merge);
  put(elsewhere);
  put(merge);
  const std::size_t count = hospital_memo_bytes_max / limits::sealed_bytes;
  for (std::size_t i = count + 1; i-- > 0;)
    put(memo_number(i), std::string(limits::sealed_bytes, 'x'));
  EXPECT_FALSE(holds(memo_number(count)));
  EXPECT_TRUE(holds(memo_number(count - 4)) && holds(memo_number(0)) && holds(elsewhere) &&
              holds(merge));
}

TEST(MemoIndex, BeyondTheTotalTheLargestHospitalLosesItsOldest) {
  MemoIndex index;
  Memo memo{memo_number(1, {1}), {std::string(hospital_memo_bytes_max / 2, 'x')}};
  for (; !index.excess(memo_number(1, {1})); ++memo.key.hospital.value) index.add(memo);
  index.add({.key = memo_number(2, {7}), .at = {1}});
  EXPECT_EQ(index.excess(memo_number(1, {1})), memo_number(1, {7}));
  EXPECT_FALSE(index.expired(FedTime{} + 24_h, {}));
  EXPECT_TRUE(index.expired(FedTime{} + 24_h, 24_h)) << "keep_closed is shorter";
}

TEST_F(Memos, ARefusedOrOutdatedBatchChangesNone) {
  const LogIndex revision = put(memo_number(1)).index;
  put(memo_number(2));
  const Bits128 before = night.room.state().memos().digest();
  Batch batch{{{Remember{memo_number(1), {"latex"}}},
               {Remember{memo_number(2)}},
               {Remember{memo_number(3), {"latex"}}},
               {Cancel{{{77}, {}}, "unknown"}}}};
  EXPECT_EQ(night.node(lyon, batch).code, Errc::unknown_key_order);
  batch.steps.pop_back();
  batch.memos = {{memo_number(1), {}}};
  EXPECT_EQ(night.node(lyon, batch).code, Errc::stale);
  EXPECT_EQ(night.room.state().memos().digest(), before);
  batch.memos[0].revision = revision;
  EXPECT_EQ(night.node(lyon, batch).code, Errc::ok);
  EXPECT_FALSE(holds(memo_number(2)));
}

TEST_F(Memos, AreErasedByKeyAndWithTheirHospital) {
  for (const MemoKey& key : {memo_number(1), memo_number(2), memo_number(1, {99})}) put(key);
  Actor& auditor = night.actor(p_auditor, Role::auditor, lyon);
  auditor.say(Forget{.through = {}, .reason = "letter", .memos = {memo_number(1)}});
  EXPECT_TRUE(!holds(memo_number(1)) && holds(memo_number(2)));
  auditor.say(Forget{.through = {}, .hospital = timone, .reason = "letter"});
  EXPECT_TRUE(!holds(memo_number(2)) && holds(memo_number(1, {99})));
}

}  // namespace
}  // namespace vigie::room::test
