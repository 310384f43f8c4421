// Boards that exchange accounts through the room's state and its `accounts` view.
#include "nodes/board/store/account_replica.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <random>

#include "actors/core/views/accounts_view.hpp"

namespace vigie::board {
namespace {

struct ReplicatedAccounts : ::testing::Test {
  struct OneBoard {
    Accounts accounts;
    AccountReplica replica{accounts};
  };
  ~ReplicatedAccounts() override { std::filesystem::remove_all(folder); }

  /// The room's compare-and-set.
  Errc store(const StoreAccount& command) {
    const room::StoredAccount* stored = state.accounts().find(command.key);
    ++index.value;
    if (command.revision != (stored ? stored->revision : LogIndex{})) return Errc::stale;
    if (!stored) state.insert_account({command.key, {}, now, {}});
    state.edit_account(command.key) = {command.key, index, now, command.blob};
    return Errc::ok;
  }
  Json view(const std::string& argument) const {
    return to_json(views::accounts({state, directory, {}}, argument).value());
  }
  void read(OneBoard& board) {
    while (board.replica.take_reply(view(board.replica.query()).dump(), now).value()) {
    }
  }
  bool send(OneBoard& board) {
    const auto command = board.replica.next_command({}, now);
    if (!command) return false;
    const Errc code = store(*command);
    board.replica.take_answer(*command, code, index, now);
    if (code == Errc::stale) read(board);
    return true;
  }
  void sync(OneBoard& board) {
    read(board);
    for (int sent = 0; send(board); ++sent) ASSERT_LT(sent, 1000);
  }
  PublicKey enrol(OneBoard& board) {
    const PublicKey key = link::make_key_pair().public_key;
    board.accounts.put({{"anne", {key, "", "", ""}, now}, KeyState::candidate, "10.0.0.1"}, now);
    board.replica.reconcile(key, now);
    return key;
  }
  void confirm(const PublicKey& key) {
    directory.keys.push_back({{++directory.version}, key, {104}, {}});
  }
  void change(OneBoard& board, const PublicKey& key, const std::function<void(Account&)>& edit) {
    KnownAccount known = *board.accounts.find(key);
    edit(known.account);
    board.accounts.put(known, now);
    board.replica.reconcile(key, now);
  }
  PublicKey everywhere() {
    const PublicKey key = enrol(lyon);
    confirm(key);
    sync(lyon);
    sync(bordeaux);
    return key;
  }

  const std::filesystem::path folder =
      std::filesystem::path(::testing::TempDir()) / ("replica-" + std::to_string(::getpid()));
  UtcTime now{1'766'500'000'000};
  room::State state;
  Directory directory;
  LogIndex index;
  OneBoard lyon{Accounts::open(folder).value()}, bordeaux{Accounts::open(folder).value()};
};

TEST_F(ReplicatedAccounts, OnlyTheBoardsOfTheLastReplyAreTrusted) {
  OneBoard board{Accounts::open(folder / "marks").value()};
  Json reply = view(board.replica.query());
  EXPECT_TRUE(reply["stores_marks"] == true && reply["stores_phrases"] == true) << "for 0.4.0";
  for (const std::size_t count : {1u, 0u}) {
    reply["board_keys"] = std::vector<std::string>(count, std::string(64, '1'));
    ASSERT_TRUE(board.replica.take_reply(reply.dump(), now));
    EXPECT_EQ(board.replica.board_keys().size(), count);
  }
}

TEST_F(ReplicatedAccounts, AnotherBoardFollowsEnrolmentConfirmationAndRevocation) {
  const PublicKey key = enrol(lyon);
  EXPECT_FALSE(lyon.replica.next_command({}, now)) << "not before the room's copy is known";
  sync(lyon);
  sync(bordeaux);
  ASSERT_TRUE(bordeaux.accounts.find(key));
  EXPECT_EQ(bordeaux.accounts.find(key)->state, KeyState::candidate);
  confirm(key);
  sync(bordeaux);
  EXPECT_EQ(bordeaux.accounts.find(key)->state, KeyState::confirmed);
  EXPECT_EQ(bordeaux.accounts.find(key)->person, PersonId{104});
  for (const bool is_revoked : {true, false}) {  // then a node that is behind
    directory.keys[0].revoked = is_revoked;
    ++directory.version;
    sync(bordeaux);
    EXPECT_EQ(bordeaux.accounts.find(key)->state, KeyState::revoked);
  }
  EXPECT_EQ(index, LogIndex{1}) << "only the enrolment was written";
}

TEST_F(ReplicatedAccounts, OfTwoSimultaneousUsesOfACodeTheFirstInTheLogCounts) {
  const PublicKey key = everywhere();
  change(lyon, key, [](Account& account) { account.used = {7, "lyon"}; });
  change(bordeaux, key, [](Account& account) { account.used = {7, "bordeaux"}; });
  EXPECT_TRUE(send(bordeaux));
  EXPECT_TRUE(send(lyon));
  EXPECT_TRUE(lyon.replica.is_replicated(key));
  EXPECT_EQ(lyon.accounts.find(key)->account.used.claim, "bordeaux");
}

TEST_F(ReplicatedAccounts, WhatTheRoomHasLostIsSentAgain) {
  const PublicKey key = enrol(lyon);
  sync(lyon);
  state.erase_account(key);  // a candidate that others displaced
  confirm(key);
  sync(lyon);
  ASSERT_TRUE(state.accounts().find(key));
  const room::StoredAccount backup = *state.accounts().find(key);
  change(lyon, key, [&](Account& account) { account.editions.password = {1, now}; });
  sync(lyon);
  state.edit_account(key) = backup;
  lyon.replica.restart();
  sync(lyon);
  sync(bordeaux);
  EXPECT_EQ(bordeaux.accounts.find(key)->account.editions.password.number, 1);
}

TEST_F(ReplicatedAccounts, ARefusedAccountIsRetriedSlowlyAndAnUnreadableOneLeftAlone) {
  read(lyon);
  const PublicKey key = enrol(lyon);
  int tries = 0;
  while (const auto command = lyon.replica.next_command({}, now)) {
    lyon.replica.take_answer(*command, Errc::unauthorised, {}, now);
    ASSERT_LT(++tries, 10);
  }
  now = now + 1_min;
  EXPECT_TRUE(lyon.replica.next_command({}, now));
  ASSERT_EQ(store({key, {}, "of a later release"}), Errc::ok);
  read(lyon);
  EXPECT_FALSE(lyon.replica.next_command({}, now));
  EXPECT_FALSE(lyon.replica.take_reply("{}", now));
}

TEST_F(ReplicatedAccounts, TheViewPagesAndRepeatsKeysOnlyWhenTheyChange) {
  for (std::size_t i = 0; i <= views::accounts_per_reply; ++i) {
    PublicKey key{};
    key[0] = static_cast<std::uint8_t>(255 - i);
    ASSERT_EQ(store({key, {}, "x"}), Errc::ok);
  }
  const Json first = view("");
  EXPECT_EQ(first["more"], true);
  EXPECT_EQ(first["accounts"].back()["revision"], views::accounts_per_reply);
  read(lyon);
  ++directory.version;
  const Json same = view(lyon.replica.query());
  EXPECT_TRUE(same["accounts"].empty());
  EXPECT_FALSE(same.contains("keys"));
  confirm(link::make_key_pair().public_key);
  EXPECT_EQ(view(lyon.replica.query())["keys"].size(), 1u);
  for (const char* bad : {"[]", "{", R"({"after":-1})", R"({"keys_digest":1})"}) {
    EXPECT_FALSE(views::accounts({state, directory, {}}, bad)) << bad;
  }
}

TEST_F(ReplicatedAccounts, BoardsConvergeOnTheNewestOfEachPartInAnyOrder) {
  const PublicKey key = everywhere();
  std::mt19937 random(1);
  Account newest = lyon.accounts.find(key)->account;
  for (int step = 1; step <= 600; ++step) {
    now = now + 1_min;
    OneBoard& board = random() % 2 == 0 ? lyon : bordeaux;
    const auto action = random() % 6;
    if (action == 0) read(board);
    if (action == 1) send(board);
    if (action == 2) board.replica.restart();
    if (action > 2) {
      change(board, key, [&](Account& account) {
        if (action == 3) account.key.secret = std::to_string(step);
        if (action == 3) account.editions.password = account.editions.password.next(now);
        if (action == 4) account.totp = std::to_string(step);
        if (action == 4) account.editions.totp = account.editions.totp.next(now);
        if (action == 5) account.used = {step, "claim"};
        newest = merged(newest, account);
      });
    }
    if (step % 20 != 0) continue;
    for (OneBoard* one : {&lyon, &bordeaux, &lyon}) sync(*one);
    ASSERT_EQ(lyon.accounts.find(key)->account, newest) << "step " << step;
    ASSERT_EQ(bordeaux.accounts.find(key)->account, newest) << "step " << step;
  }
}

}  // namespace
}  // namespace vigie::board
