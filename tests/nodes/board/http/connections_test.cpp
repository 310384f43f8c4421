#include "nodes/board/http/connections.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace vigie::board {
namespace {

class ConnectionLimits : public testing::Test {
 protected:
  ConnectionLimits() {
    connections_.on_limit = [this](const std::string& address) { limited_.push_back(address); };
  }
  bool open(const std::string& address, bool is_proxy = false) {
    const auto close = [this, number = slots_.size()] { closed_.push_back(number); };
    return slots_.emplace_back(connections_.admit(address, is_proxy, close)) != nullptr;
  }

  Connections connections_{4};
  std::vector<std::unique_ptr<Connections::Slot>> slots_;
  std::vector<std::size_t> closed_;
  std::vector<std::string> limited_;
};

TEST_F(ConnectionLimits, AnAddressAtItsLimitLosesItsOwnOldestIdleConnection) {
  for (const char* address : {"other", "leak", "leak"}) open(address);
  slots_[1]->set_idle(false);
  slots_[1]->set_idle(true);
  EXPECT_TRUE(open("leak"));
  EXPECT_EQ(closed_, std::vector<std::size_t>{2});
  EXPECT_EQ(limited_, std::vector<std::string>{"leak"});
}

TEST_F(ConnectionLimits, OnlyTheTotalLimitsAProxy) {
  for (int i = 0; i < 4; ++i) open("proxy", true);
  EXPECT_TRUE(closed_.empty());
  EXPECT_TRUE(open("other"));
  EXPECT_EQ(closed_, std::vector<std::size_t>{0});
}

TEST_F(ConnectionLimits, AConnectionInUseIsNeverClosed) {
  for (int i = 0; i < 2; ++i) open("busy");
  for (const auto& slot : slots_) slot->set_idle(false);
  EXPECT_FALSE(open("busy"));
  EXPECT_TRUE(open("other"));
  slots_[0].reset();
  EXPECT_TRUE(open("busy"));
  EXPECT_TRUE(closed_.empty());
}

}  // namespace
}  // namespace vigie::board
