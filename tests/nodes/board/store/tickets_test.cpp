#include "nodes/board/store/tickets.hpp"

#include <gtest/gtest.h>
#include <sodium.h>

#include "messages/support/text.hpp"

namespace vigie::board {
namespace {

struct LoginTickets : ::testing::Test {
  LoginTickets() {
    ticket.keys = link::make_key_pair();
    login.id = login.browser = "00000000000000010000000000000002";
    login.post = "lyon-1";
    login.begun_at = login.unlocked_at = now;
    login.lock_after = 30_min;
    login.lasts = 14_h;
    lyon.trust({paris_key.public_key});
    paris.trust({lyon_key.public_key});
  }

  const UtcTime now{1'800'000'000'000};
  const link::KeyPair lyon_key = link::make_key_pair(), paris_key = link::make_key_pair();
  Tickets lyon{lyon_key}, paris{paris_key};
  Ticket ticket;
  Login& login = ticket.login;
};

TEST_F(LoginTickets, ABoardOpensOnlyWhatATrustedBoardEncryptedForIt) {
  const std::string text = lyon.encrypt(ticket);
  EXPECT_EQ(paris.open(text).value().keys, ticket.keys);
  EXPECT_EQ(lyon.open(text).value().login.post, "lyon-1");
  Tickets stranger(link::make_key_pair());
  stranger.trust({lyon_key.public_key});
  EXPECT_FALSE(stranger.open(text));
  EXPECT_FALSE(lyon.open(stranger.encrypt(ticket)));
  paris.trust({});
  EXPECT_FALSE(paris.open(text));
}

TEST_F(LoginTickets, AnyDamageIsRefused) {
  lyon.trust({});
  const std::string text = lyon.encrypt(ticket);
  for (std::size_t at = 0; at < text.size(); ++at) {
    std::string damaged = text;
    damaged[at] = text[at] == '0' ? '1' : '0';
    EXPECT_FALSE(lyon.open(damaged) || lyon.open(text.substr(0, at))) << at;
  }
  login.browser = "short";
  EXPECT_FALSE(lyon.open(lyon.encrypt(ticket)));
}

TEST_F(LoginTickets, ARecipientCannotReplaceTheBodyForAnother) {
  auto parts = support::split(lyon.encrypt(ticket), ".");
  link::SecretKey shared{}, key{};
  ASSERT_EQ(
      crypto_box_beforenm(shared.data(), lyon_key.public_key.data(), paris_key.secret_key.data()),
      0);
  for (const std::string& part : parts) {
    const auto content = open_text(shared, support::from_hex(part).value(), "vigie envelope");
    if (content) std::copy_n(content->begin(), key.size(), key.begin());
  }
  const auto claims = open_text(key, support::from_hex(parts[1]).value(), "vigie ticket");
  parts[1] = support::to_hex(encrypt_text(key, claims.value(), "vigie ticket"));
  EXPECT_FALSE(lyon.open(support::join(parts, ".")));
}

TEST_F(LoginTickets, ASavedLoginNeedsItsSecret) {
  const std::string saved = encrypt_saved_login(ticket, "cookie");
  EXPECT_EQ(saved_login_until(saved), now + 14_h);
  EXPECT_EQ(open_saved_login(saved, "cookie").value().keys, ticket.keys);
  EXPECT_FALSE(open_saved_login(saved, hash_name("cookie")));
  EXPECT_FALSE(open_saved_login("", "cookie"));
}

TEST_F(LoginTickets, ADisplacedMarkEndsOlderLoginsButNotNewOnes) {
  const PublicKey& user = ticket.keys.public_key;
  for (const Mark mark : {logout_mark(login), lock_mark(login)}) {
    Marks marks;
    EXPECT_FALSE(is_logged_out(login, user, marks));
    marks.add(user, MarkKind::login, mark, now);
    for (Mark i = 1; i <= Marks::slot_capacity; ++i)
      marks.add(user, MarkKind::login, mark + 8 * i, now + 1_s);
    EXPECT_FALSE(marks.find(user, MarkKind::login, mark));
    EXPECT_TRUE(is_logged_out(login, user, marks));
    Login later = login;
    later.begun_at = now + 2_s;
    EXPECT_FALSE(is_logged_out(later, user, marks));
  }
}

TEST_F(LoginTickets, AResumedLoginKeepsItsLimitsAndItsCopiesLockTogether) {
  Logins logins(12_h, 24_h);
  const BootTime begin = login.begun;
  Login& first = logins.merge("cookie", login, {}, begin);
  Login& second = logins.merge("header", login, {}, begin);
  second.active = begin + 20_min;
  EXPECT_FALSE(logins.lock_if_idle(first, begin + 30_min));
  EXPECT_TRUE(logins.lock_if_idle(first, begin + 50_min));
  EXPECT_TRUE(second.is_locked);
  EXPECT_TRUE(logins.merge("header", login, {}, begin + 50_min).is_locked);
  EXPECT_FALSE(logins.find("cookie", begin + 14_h));
}

}  // namespace
}  // namespace vigie::board
