#include "nodes/board/store/marks.hpp"

#include <gtest/gtest.h>

#include <random>

namespace vigie::board {
namespace {

struct SharedMarks : ::testing::Test {
  /// One command, against the room's compare-and-set.
  bool send(Marks& board, MarkKind kind = MarkKind::login) {
    const auto command = board.next_command(kind, now);
    if (!command) return false;
    EXPECT_FALSE(command->blob.empty());
    EXPECT_LE(command->blob.size(), limits::account_bytes);
    const bool is_current = stored[command->key].revision == command->revision;
    ++index.value;
    if (is_current) stored[command->key] = {command->key, index, command->blob};
    board.take_answer(*command, is_current ? Errc::ok : Errc::stale, index, now);
    if (!is_current) read(board);
    return true;
  }
  void read(Marks& board) {
    for (const auto& [key, slot] : stored) board.merge(key, slot.revision, slot.blob, now);
  }
  void exchange(MarkKind kind = MarkKind::login) {
    now = now + 5_s;
    for (Marks* board : {&lyon, &paris, &lyon}) {
      read(*board);
      for (int sent = 0; send(*board, kind); ++sent) ASSERT_LT(sent, 100);
    }
  }

  const PublicKey user{1};
  const UtcTime start{1'800'000'000'000};
  UtcTime now = start;
  LogIndex index;
  std::map<PublicKey, StoreAccount> stored;
  Marks lyon, paris;
};

TEST_F(SharedMarks, BoardsConvergeInAnyOrderEvenWhenSlotsOverflow) {
  std::mt19937 random(1);
  for (int step = 0; step < 1500; ++step) {
    Marks& board = random() % 2 ? lyon : paris;
    board.add(user, MarkKind::seen, random() % 600 * 12, now + Millis{step / 50});
    if (random() % 20 == 0) send(board, MarkKind::seen);
  }
  exchange(MarkKind::seen);
  EXPECT_EQ(lyon.seen(user), paris.seen(user));
  EXPECT_EQ(lyon.seen(user).size(), 2 * Marks::slot_capacity);
  EXPECT_FALSE(lyon.lost_until(user, 0));
  EXPECT_TRUE(lyon.seen(PublicKey{2}).empty());
}

TEST_F(SharedMarks, TheLaterTimestampWinsAndARestoredRoomGetsItAgain) {
  lyon.add(user, MarkKind::login, 7, start + 1_s);
  paris.add(user, MarkKind::login, 7, start);
  exchange();
  stored.clear();
  lyon = {};
  paris.restart();
  exchange();
  EXPECT_EQ(lyon.find(user, MarkKind::login, 7), start + 1_s);
}

TEST_F(SharedMarks, AFileIsSentAfterARestartAndRemovedOnceExpired) {
  lyon.add(user, MarkKind::login, 7, now);
  for (const auto& [key, blob] : lyon.take_writes()) paris.merge(key, {}, blob, now);
  paris.expire(now + 24_h);
  EXPECT_TRUE(send(paris));
  now = now + 26_h;
  paris.expire(now);
  read(paris);
  EXPECT_FALSE(paris.find(user, MarkKind::login, 7));
  EXPECT_FALSE(send(paris));
  EXPECT_EQ(paris.take_writes().at(stored.begin()->first), "");
}

TEST_F(SharedMarks, RefusalsAreRetriedSlowlyAndNeverForARevokedKey) {
  lyon.add(user, MarkKind::login, 7, now);
  const StoreAccount command = lyon.next_command(MarkKind::login, now).value();
  for (int i = 0; i < 10; ++i) lyon.take_answer(command, Errc::disk_full, {}, now);
  EXPECT_FALSE(lyon.next_command(MarkKind::login, now));
  EXPECT_TRUE(lyon.next_command(MarkKind::login, now + 5_s));
  lyon.take_answer(command, Errc::wrong_state, {}, now);
  EXPECT_FALSE(lyon.next_command(MarkKind::login, now + 5_s));
}

}  // namespace
}  // namespace vigie::board
