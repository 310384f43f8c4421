// The pure parts of working alone: the state machine, the orders in doubt and the stored record.
#include "actors/host/alone/local_mode.hpp"

#include <gtest/gtest.h>

#include <set>

#include "actors/host/alone/local_ports.hpp"
#include "actors/host/alone/local_record.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

constexpr LocalMode::Facts cut_off{.may_open = true, .is_automatic = true, .has_room = true};
constexpr LocalMode::Facts served{.is_in_service = true, .may_open = true, .has_room = true};
constexpr LocalMode::Facts emptied{.is_in_service = true, .has_room = true, .is_empty = true};

LocalState mode_at(LocalMode& mode, Millis time, const LocalMode::Facts& facts) {
  mode.update(BootTime{} + time, facts);
  return mode.state();
}

TEST(LocalMode, OpensAfterTheConfiguredTimeWithoutService) {
  LocalMode mode({20_s, 60_s}, {});
  EXPECT_EQ(mode_at(mode, 19_s, cut_off), LocalState::closed);
  EXPECT_EQ(mode_at(mode, 20_s, {.is_automatic = true}), LocalState::closed) << "it may not open";
  EXPECT_EQ(mode_at(mode, 20_s, cut_off), LocalState::open);
}

TEST(LocalMode, ALinkCountsAsCutIfItIsDownMostOfTheTime) {
  for (const int down : {1, 6, 29, 35, 50, 59}) {
    LocalMode mode({}, {});
    for (int second = 0; second < 600; ++second) {
      mode_at(mode, 1_s * second, {.is_in_service = second % 60 >= down, .may_open = true});
    }
    EXPECT_EQ(mode.awaited_for(BootTime{} + 600_s) > 2_min, down > 30) << down;
  }
}

TEST(LocalMode, APersonCanOpenAtAnyTimeOfACutAndAskForTheReturn) {
  LocalMode mode({}, {});
  mode_at(mode, 1_s, served);
  mode.confirm();
  EXPECT_EQ(mode_at(mode, 2_s, {.may_open = true}), LocalState::closed);
  mode.confirm();
  EXPECT_EQ(mode.state(), LocalState::open);
  EXPECT_FALSE(mode.may_ask_return());
  EXPECT_EQ(mode_at(mode, 3_s, emptied), LocalState::returning);
  mode.ask_return();
  EXPECT_EQ(mode_at(mode, 3_s, emptied), LocalState::closed);
}

TEST(LocalMode, OnlyTheClosingWaitsForUninterruptedService) {
  LocalMode mode({60_s, 30_s}, {});
  mode.resume();
  EXPECT_EQ(mode_at(mode, 1_s, served), LocalState::returning);
  EXPECT_EQ(mode_at(mode, 30_s, {}), LocalState::open) << "without a confirmation";
  EXPECT_EQ(mode_at(mode, 31_s, emptied), LocalState::returning);
  EXPECT_EQ(mode_at(mode, 60_s, emptied), LocalState::returning);
  EXPECT_EQ(mode_at(mode, 61_s, emptied), LocalState::closed);
}

TEST(OrdersInDoubt, ALaterCommitSettlesOnlyWhatWasSentBeforeIt) {
  OrdersInDoubt doubts;
  EXPECT_TRUE(doubts.contains(order("B").key)) << "an earlier process may have sent it";
  doubts.settle(doubts.revision());
  const std::uint64_t before = doubts.revision();
  doubts.add(Batch{{BatchStep{one("A")}}});
  doubts.settle(before);
  EXPECT_TRUE(doubts.contains(order("A").key));
  EXPECT_FALSE(doubts.contains(order("B").key));
  for (std::size_t i = 0; i < OrdersInDoubt::count_max; ++i) doubts.add(one(std::to_string(i)));
  EXPECT_TRUE(doubts.contains(order("B").key));
  EXPECT_FALSE(doubts.list());
  doubts.settle(doubts.revision());
  EXPECT_TRUE(doubts.is_empty());
}

TEST(LocalRecord, IsReadBackWholeOrNotAtAll) {
  LocalRecord record{7, false, UtcTime{1234}, p_head, BootCount{3}, LogIndex{99}, {1200}, {}};
  EXPECT_EQ(LocalRecord::parse(record.bytes()), record);
  record.doubts = std::set<Bits128>{Bits128{1, 2}, Bits128{3, 4}};
  const std::string bytes = record.bytes();
  EXPECT_EQ(LocalRecord::parse(bytes), record);
  EXPECT_FALSE(LocalRecord::parse(bytes.substr(0, bytes.size() - 1)));
  EXPECT_FALSE(LocalRecord::parse('\4' + bytes.substr(1)));
  const auto first_format = LocalRecord::parse('\1' + bytes.substr(1, 33) + bytes.substr(42));
  record.copy_time = {};
  EXPECT_EQ(first_format, record);
  record.frozen_at = {1300};
  EXPECT_EQ(LocalRecord::parse(record.bytes()), record);
}

TEST(LocalAudit, MarksItsLinesAndLeavesTheSharedIndexAlone) {
  struct LastLine final : AuditRecorder {
    void record(const Accessor&, const Access& access) override {
      detail = access.detail;
      entry = access.entry;
    }
    void flush() override {}
    LogIndex last_entry() const override { return LogIndex{500}; }
    std::optional<AuditHead> synced_head() const override { return AuditHead{}; }
    Result<std::string> answer(const Accessor&, std::string_view) override { return std::string(); }
    std::string detail;
    LogIndex entry;
  } trail;
  LocalAudit local(trail, LogIndex{4});
  local.record({}, {.detail = "repeated=true", .entry = LogIndex{5}});
  EXPECT_EQ(trail.detail, "room=local repeated=true");
  EXPECT_FALSE(trail.entry);
  EXPECT_EQ(local.last_entry(), LogIndex{4});
}

}  // namespace
}  // namespace vigie::actors::test
