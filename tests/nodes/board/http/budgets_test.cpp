#include "nodes/board/http/budgets.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace vigie::board {
namespace {

class SenderBudgets : public testing::Test {
 protected:
  SenderBudgets() {
    budgets_.on_slowed = [this](const Sender&, std::string_view limit, std::size_t count) {
      logged_.push_back(std::string(limit) + ' ' + std::to_string(count));
    };
  }
  /// @return How many of `count` were admitted. They stay in progress.
  std::size_t begin(const Sender& sender, Work work, std::size_t count = 1) {
    const std::size_t before = tickets_.size();
    for (std::size_t i = 0; i < count; ++i) {
      if (auto ticket = budgets_.admit(sender, work, now_)) tickets_.push_back(std::move(ticket));
    }
    return tickets_.size() - before;
  }

  const Sender anna_{"10.0.0.1", {101}, {1}}, ben_{"10.0.0.1", {102}, {2}}, anonymous_{"10.0.0.1"};
  Budgets budgets_;
  BootTime now_{1'000'000};
  std::vector<std::unique_ptr<Budgets::Ticket>> tickets_;
  std::vector<std::string> logged_;
};

TEST_F(SenderBudgets, AQueryLoopLeavesRoomForCommandsAndForOthersAtTheSameAddress) {
  EXPECT_EQ(begin(anna_, Work::query, 1000), Budgets::requests_max);
  EXPECT_EQ(begin({"10.0.0.2", anna_.person, anna_.key}, Work::query), 0u);
  EXPECT_EQ(begin(anna_, Work::command) + begin(anna_, Work::socket), 2u);
  EXPECT_EQ(begin(ben_, Work::query) + begin(anonymous_, Work::query), 2u);
  tickets_.erase(tickets_.begin());
  EXPECT_EQ(begin(anna_, Work::query, 2), 1u);
}

TEST_F(SenderBudgets, ASlowedSenderIsLoggedOnceAMinute) {
  begin(anna_, Work::command, Budgets::requests_max);
  EXPECT_TRUE(logged_.empty());
  begin(anna_, Work::command, 10);
  now_ = now_ + Budgets::report_interval;
  begin(anna_, Work::command);
  EXPECT_EQ(logged_, (std::vector<std::string>{"commands 1", "commands 10"}));
}

TEST_F(SenderBudgets, AReconnectionLoopIsPaced) {
  EXPECT_EQ(begin(anna_, Work::socket, 1000), Budgets::sockets_max);
  tickets_.clear();
  EXPECT_EQ(begin(anna_, Work::socket), 0u);
  now_ = now_ + Budgets::socket_interval;
  EXPECT_EQ(begin(anna_, Work::socket, 2), 1u);
}

TEST_F(SenderBudgets, LongMessagesDelayTheNextSocketByAFewSecondsAtMost) {
  begin(anna_, Work::socket);
  tickets_[0]->charge(1000 * Budgets::socket_cost_bytes, now_);
  EXPECT_EQ(begin(anna_, Work::socket), 0u);
  now_ = now_ + 6_s;
  EXPECT_EQ(begin(anna_, Work::socket), 1u);
}

TEST_F(SenderBudgets, AQuietSenderIsForgotten) {
  begin(anonymous_, Work::query);
  tickets_.clear();
  begin(anna_, Work::query, Budgets::requests_max);
  now_ = now_ + 10_min;
  EXPECT_EQ(begin(anna_, Work::query), 0u);
  EXPECT_EQ(budgets_.sender_count(), 1u);
}

}  // namespace
}  // namespace vigie::board
