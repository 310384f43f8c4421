// I22: board accounts.
#include "actors/core/room/rules/invitations.hpp"
#include "messages/types/node/mark_slot.hpp"
#include "messages/types/node/phrase_piece.hpp"
#include "tests/actors/core/room/large_directory.hpp"
#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

struct Accounts : ::testing::Test {
  Answer store(std::uint32_t key, LogIndex revision = {}, std::string blob = "blob") {
    return night.actor(p_board, Role::board, lyon)
        .say(StoreAccount{added_key(key), revision, std::move(blob)});
  }
  void confirm(std::uint32_t key, bool revoke = false) {
    const ChangeKey change{added_key(key), p_anne, {}, {}, false, revoke};
    ASSERT_EQ(night.actor(p_admin, Role::administrator, lyon).say(change).code, Errc::ok);
  }
  void invite(std::uint32_t secret) {
    const UtcTime now = night.room.state().utc();
    const ChangeKey change{invitation_key(added_key(secret)),
                           p_anne,
                           {},
                           now - Millis{now.value % (1_min).value} + 1_h};
    ASSERT_EQ(night.actor(p_admin, Role::administrator, lyon).say(change).code, Errc::ok);
  }
  Errc accept(const PublicKey& secret, std::uint32_t key) {
    return night.actor(p_board, Role::board, lyon)
        .say(AcceptInvitation{secret, added_key(key)})
        .code;
  }
  const StoredAccount* find(std::uint32_t key) {
    return night.room.state().accounts().find(added_key(key));
  }

  Night night{with_privacy()};
};

TEST_F(Accounts, AWriteReplacesOnlyTheRevisionThatItNames) {
  EXPECT_EQ(store(1, {7}).code, Errc::stale);
  const Answer first = store(1, {}, "first");
  ASSERT_EQ(first.code, Errc::ok);
  EXPECT_EQ(store(1, {}, "other").code, Errc::stale);
  const Answer second = store(1, first.index, "second");
  ASSERT_EQ(second.code, Errc::ok);
  EXPECT_EQ(store(1, first.index, "other").code, Errc::stale);
  EXPECT_EQ(find(1)->blob, "second");
  EXPECT_EQ(find(1)->revision, second.index);
  EXPECT_TRUE(night.out.events.empty());
}

TEST_F(Accounts, AnInvitationConfirmsOneNewKeyForTheHolderOfItsSecret) {
  invite(7), invite(8), confirm(2);
  EXPECT_EQ(accept(invitation_key(added_key(7)), 1), Errc::not_found);
  EXPECT_EQ(accept(added_key(7), 2), Errc::bad_value);
  ASSERT_EQ(accept(added_key(7), 1), Errc::ok);
  const Key key = *night.room.state().directory().key_with(added_key(1));
  EXPECT_EQ(key.person, p_anne);
  EXPECT_TRUE(key.is_good(night.room.state().utc() + 24_h * 364));
  EXPECT_EQ(accept(added_key(7), 3), Errc::not_found);
  EXPECT_EQ(accept(added_key(8), 3), Errc::not_found);
}

TEST_F(Accounts, AnInvitationExpires) {
  invite(7);
  night.pass(1_h);
  EXPECT_EQ(accept(added_key(7), 1), Errc::not_found);
}

TEST_F(Accounts, NeedABoundedBlobAndAKeyThatIsNotRevoked) {
  EXPECT_EQ(store(1, {}, "").code, Errc::bad_value);
  EXPECT_EQ(store(1, {}, std::string(limits::account_bytes + 1, 'x')).code, Errc::bad_value);
  EXPECT_EQ(night.actor(p_board, Role::board, lyon).say(StoreAccount{{}, {}, "x"}).code,
            Errc::bad_value);
  confirm(1), confirm(1, true);
  EXPECT_EQ(store(1).code, Errc::wrong_state);
  EXPECT_EQ(night.room.state().accounts().size(), 0u);
}

TEST_F(Accounts, ANewCandidateRemovesRevokedAccountsAndOldCandidates) {
  store(1), store(2), store(3);
  confirm(1), confirm(2), confirm(2, true);
  night.pass(24_h * limits::account_candidate_days);
  store(4);
  EXPECT_FALSE(find(2));
  EXPECT_TRUE(find(3));
  night.pass(1_ms);
  store(5);
  EXPECT_FALSE(find(3));
  EXPECT_TRUE(find(1) && find(4) && find(5));
}

TEST_F(Accounts, PiecesOfPhrasesComeInOrderAndLastAsLongAsTheirKey) {
  const PhrasePiece piece{PhrasePiece::owner_of(added_key(1))};
  const auto send = [&](std::size_t number, std::string blob, LogIndex revision = {}) {
    return night.actor(p_board, Role::board, lyon)
        .say(StoreAccount{piece.key(number), revision, std::move(blob)});
  };
  const auto is_stored = [&] { return night.room.state().accounts().contains(piece.key(0)); };
  EXPECT_EQ(send(0, "a").code, Errc::wrong_state);
  confirm(1);
  EXPECT_EQ(send(1, "b").code, Errc::bad_value);
  const LogIndex first = send(0, "a").index, last = send(1, "b").index;
  EXPECT_EQ(send(0, "", first).code, Errc::stale) << "the version has grown since it was read";
  night.pass(24_h * (limits::account_candidate_days + 1));
  store(2);
  EXPECT_TRUE(is_stored());
  EXPECT_EQ(send(1, "", last).code, Errc::ok);
  EXPECT_FALSE(is_stored());
  EXPECT_EQ(send(0, "a").code, Errc::ok);
  confirm(1, true), store(3);
  EXPECT_FALSE(is_stored());
}

TEST_F(Accounts, ASlotOfMarksIsReplacedInOrderAndLastsAsLongAsItsKey) {
  const PublicKey slot = MarkSlot{PhrasePiece::owner_of(added_key(1)), 31}.key();
  const auto send = [&](Night& to, LogIndex revision = {}) {
    return to.actor(p_board, Role::board, lyon).say(StoreAccount{slot, revision, "marks"});
  };
  EXPECT_EQ(send(night).code, Errc::wrong_state);
  confirm(1);
  const LogIndex first = send(night).index;
  EXPECT_EQ(send(night).code, Errc::stale);
  night.pass(24_h * (limits::account_candidate_days + 1));
  store(2);
  EXPECT_EQ(send(night, first).code, Errc::ok);
  confirm(1, true), store(3);
  EXPECT_FALSE(night.room.state().accounts().contains(slot));
  Night old{with_privacy(), Level{10}};
  EXPECT_EQ(send(old).code, Errc::ok) << "an ordinary candidate";
}

TEST_F(Accounts, AtLevel9APieceIsAnOrdinaryCandidate) {
  Night old{with_privacy(), Level{9}};
  EXPECT_EQ(
      old.actor(p_board, Role::board, lyon).say(StoreAccount{PhrasePiece{}.key(1), {}, "x"}).code,
      Errc::ok);
}

TEST_F(Accounts, AFloodOfCandidatesDisplacesOnlyTheOldestCandidates) {
  night.is_checked = false;
  store(1);
  confirm(1);
  constexpr auto last = static_cast<std::uint32_t>(limits::account_candidates_count + 2);
  for (std::uint32_t key = 2; key <= last; ++key) {
    night.pass(1_ms);
    ASSERT_EQ(store(key).code, Errc::ok);
  }
  EXPECT_EQ(night.room.state().accounts().size(), limits::account_candidates_count + 1);
  EXPECT_FALSE(find(2));
  EXPECT_TRUE(find(1) && find(3) && find(last));
}

TEST_F(Accounts, ASnapshotShowsThemAsTheyWereWhenItBegan) {
  const Answer first = store(1, {}, "first");
  const Bits128 digest = night.room.digest();
  night.room.begin_snapshot();
  store(1, first.index, "second"), store(2);
  const auto loaded = load_room(
      [&](std::uint32_t) -> Result<std::string> { return night.room.next_snapshot_piece(64); });
  ASSERT_TRUE(loaded) << loaded.error().what;
  EXPECT_EQ(loaded->digest(), digest);
  ASSERT_EQ(loaded->state().accounts().size(), 1u);
  EXPECT_EQ(loaded->state().accounts().find(added_key(1))->blob, "first");
}

TEST(AccountsInTheDigest, CountWithTheirBlob) {
  State one, other;
  one.insert_account({added_key(1), {5}, {}, "a"});
  other.insert_account({added_key(1), {5}, {}, "b"});
  EXPECT_NE(one.digest(), other.digest());
}

}  // namespace
}  // namespace vigie::room::test
