#include "nodes/board/store/accounts.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <fstream>
#include <iterator>

#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/board/store/logins.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {
namespace {
namespace fs = std::filesystem;

struct PeopleOnDisk : ::testing::Test {
  PeopleOnDisk() { fs::remove_all(folder); }
  ~PeopleOnDisk() override { fs::remove_all(folder); }
  /// All that lies in the folder, one file after another.
  std::string bytes() const {
    std::string all;
    for (const auto& entry : fs::recursive_directory_iterator(folder)) {
      if (!entry.is_regular_file()) continue;
      struct stat status{};
      EXPECT_EQ(::stat(entry.path().c_str(), &status), 0);
      EXPECT_EQ(status.st_mode & 0777u, 0600u) << entry.path();
      std::ifstream in(entry.path(), std::ios::binary);
      all.append(std::istreambuf_iterator<char>(in), {});
    }
    return all;
  }
  const fs::path folder = fs::path(::testing::TempDir()) / ("board-" + std::to_string(::getpid()));
  const link::KeyPair keys = link::make_key_pair();
  const UtcTime now{1'766'500'000'000};

  /// Without a password, which would take Argon2id's time.
  KnownAccount candidate(const std::string& name, const std::string& address,
                         Millis age = {}) const {
    return {{name, {link::make_key_pair().public_key, "", "", ""}, now - age},
            KeyState::candidate,
            address};
  }
  Accounts reopened(Accounts& accounts) const {
    EXPECT_TRUE(accounts.take_writes().run());
    return Accounts::open(folder).value();
  }
};

TEST_F(PeopleOnDisk, OnlyThePasswordOpensAKeyAndOnlyTheKeyItsSecondFactor) {
  Accounts accounts = Accounts::open(folder).value();
  KnownAccount anne{{"Dr Anne", encrypt_key(keys, "une longue phrase"), now}, KeyState::confirmed};
  anne.account.totp = encrypt_totp(keys.secret_key, "the second factor");
  accounts.put(anne, now);
  const auto found = reopened(accounts).named(" dr  ANNE ", now);
  ASSERT_EQ(found, std::vector{anne});
  const link::KeyPair other = link::make_key_pair();
  EncryptedKey relabelled = anne.account.key;
  relabelled.public_key = other.public_key;
  const EncryptedKey beside = encrypt_key(other, "une longue phrasE", anne.account.key.salt);
  EXPECT_EQ(open_keys({beside, relabelled, anne.account.key}, "une longue phrase"),
            std::vector{keys});
  EXPECT_EQ(open_totp(keys.secret_key, anne.account.totp), "the second factor");
  EXPECT_FALSE(open_totp(other.secret_key, anne.account.totp));
  EXPECT_FALSE(open_text(keys.secret_key, anne.account.totp)) << "it is not a draft";
  for (const std::string& secret : {std::string(keys.secret_key.begin(), keys.secret_key.end()),
                                    std::string("the second factor")}) {
    EXPECT_EQ(bytes().find(secret), std::string::npos);
    EXPECT_EQ(bytes().find(support::to_hex(secret)), std::string::npos);
  }
}

TEST(AccountNames, SpellingsOfOneNameAreOneName) {
  for (const char* spelling : {"Dr Éloïse D'ALMEIDA", "docteur eloise d’almeida", "ELOISE DALMEIDA",
                               " Dr. E\u0301loise  d Almeida ", "Éloïse\u00a0d'Almeida"}) {
    EXPECT_EQ(canonical_name(spelling), "ELOISEDALMEIDA") << spelling;
  }
  EXPECT_NE(canonical_name("Jean Pierre"), canonical_name("Pierre Jean"));
  EXPECT_NE(canonical_name("régulateur 3"), canonical_name("régulateur 4"));
  EXPECT_NE(canonical_name("Dr"), canonical_name("Pr"));
  EXPECT_NE(canonical_name("王伟"), canonical_name("李娜"));
}

TEST_F(PeopleOnDisk, ANameHasItsConfirmedAccountFirstAndNoLapsedCandidate) {
  Accounts accounts = Accounts::open(folder).value();
  KnownAccount confirmed = candidate("martin", "", 24_h * 400), revoked = candidate("Martin", "");
  confirmed.state = KeyState::confirmed;
  confirmed.person_name = "Dr Anne MARTIN";
  revoked.state = KeyState::revoked;
  const KnownAccount waiting = candidate("Dr MARTIN", "10.0.0.1", 24_h * 6);
  for (const KnownAccount& one : {revoked, waiting, confirmed}) accounts.put(one, now);
  EXPECT_EQ(accounts.named("martin", now), (std::vector{confirmed, waiting, revoked}));
  EXPECT_EQ(accounts.named("martin", now + 24_h * 2), (std::vector{confirmed, revoked}));
  EXPECT_EQ(accounts.named("anne martin", now), std::vector{confirmed}) << "the directory's name";
  EXPECT_TRUE(confirmed.is_owner_of("Martin"));
  EXPECT_FALSE(confirmed.is_owner_of("chef de garde"));
  accounts.put(candidate("another", "10.0.0.1"), now + 24_h * 2);
  EXPECT_EQ(reopened(accounts).keys().size(), 3u);
  EXPECT_FALSE(accounts.find(waiting.account.id()));
}

TEST_F(PeopleOnDisk, OneAddressThatFillsTheCandidatesDisplacesOnlyItsOwn) {
  Accounts accounts = Accounts::open(folder).value();
  const KnownAccount honest = candidate("anne", "10.0.0.1", 1_h);
  accounts.put(honest, now);
  std::size_t admitted = 0;
  while (accounts.admit_candidate("10.0.0.66", now) && ++admitted < 1000) {
    accounts.put(candidate("anne", "10.0.0.66"), now);
  }
  EXPECT_EQ(admitted, Accounts::own_candidates_max - 1);
  for (int i = 0; i < 20; ++i) {
    ASSERT_TRUE(accounts.admit_candidate("10.0.0.2", now));
    accounts.put(candidate("bruno", "10.0.0.2"), now);
  }
  EXPECT_EQ(accounts.keys().size(), Accounts::own_candidates_max);
  EXPECT_TRUE(accounts.find(honest.account.id()));
}

TEST_F(PeopleOnDisk, AFileOfTheFirstReleaseIsChangedInPlaceAndDamageIsSkipped) {
  ASSERT_TRUE(Accounts::open(folder));
  const Json old = {{"name", "Dr Anne"},
                    {"confirmed", true},
                    {"public", link::to_z85(keys.public_key)},
                    {"secret", "0123456789abcdef"}};
  ASSERT_TRUE(files::replace(folder / "people/old.json", old.dump()));
  ASSERT_TRUE(files::replace(folder / "people/cut.json", old.dump().substr(0, 20)));
  Accounts accounts = Accounts::open(folder).value();
  ASSERT_EQ(accounts.keys(), std::vector{keys.public_key});
  KnownAccount anne = *accounts.find(keys.public_key);
  EXPECT_EQ(anne.state, KeyState::confirmed);
  anne.account.key.secret = "under a new password";
  accounts.put(anne, now);
  EXPECT_EQ(reopened(accounts).find(keys.public_key)->account, anne.account);
  EXPECT_EQ(bytes().find("0123456789abcdef"), std::string::npos);
}

TEST_F(PeopleOnDisk, AnAccountThatWouldExhaustTheBoardIsNotRead) {
  const Json good = account_json(candidate("anne", "").account);
  ASSERT_TRUE(account_from(good));
  for (const auto& [key, value] :
       std::vector<std::pair<const char*, Json>>{{"argon2id_bytes", 1ll << 40},
                                                 {"argon2id_operations", 1'000'000},
                                                 {"name", "a\nb"},
                                                 {"public", 7}}) {
    Json bad = good;
    bad[key] = value;
    EXPECT_FALSE(account_from(bad)) << key;
  }
}

TEST(LoggedIn, APendingLoginEndsSoonAndATokenNeverLocks) {
  Logins logins(30_min, 14_h);
  const BootTime begin{1'000'000};
  logins.add("pending", {"anne", {}, {}}, begin).is_pending = true;
  Login& token = logins.add("token", {"viewer", {}, {}}, begin);
  token.kind = LoginKind::token;
  EXPECT_FALSE(logins.lock_if_idle(token, begin + 13_h));
  token.active = begin + 13_h;
  EXPECT_FALSE(logins.find("pending", begin + Logins::pending_lasts));
  EXPECT_EQ(logins.sweep(begin + 15_h).size(), 1u);
  EXPECT_EQ(logins.cause_of_end("pending"), "expired");
  EXPECT_TRUE(logins.find("token", begin + 15_h));
}

TEST(LoggedIn, LocksWithoutATouchAndEndsAfterAShift) {
  Logins logins(30_min, 14_h);
  const BootTime begin{1'000'000};
  logins.add("token", {"anne", {}, {}}, begin);
  Login* login = logins.find("token", begin + 29_min);
  ASSERT_TRUE(login);
  EXPECT_FALSE(logins.lock_if_idle(*login, begin + 29_min));
  login->active = begin + 29_min;
  EXPECT_FALSE(logins.lock_if_idle(*login, begin + 58_min));
  EXPECT_TRUE(logins.lock_if_idle(*login, begin + 59_min));
  EXPECT_TRUE(login->is_locked);
  EXPECT_TRUE(logins.find("token", begin + 14_h - 1_ms));
  EXPECT_FALSE(logins.find("token", begin + 14_h));
  logins.sweep(begin + 14_h);
  EXPECT_FALSE(logins.has("anne"));
}

TEST(LoggedIn, WrongPasswordsAreSlowedAndNeverLockOut) {
  LoginThrottle tries;
  BootTime now{1'000'000};
  EXPECT_EQ(tries.wait("anne", now), 0_ms);
  for (int i = 0; i < 50; ++i) tries.failed("anne", now);
  EXPECT_EQ(tries.wait("anne", now), LoginThrottle::wait_max);
  EXPECT_EQ(tries.wait("anne", now + LoginThrottle::wait_max), 0_ms);
  EXPECT_EQ(tries.wait("bruno", now), 0_ms);
  tries.succeeded("anne");
  EXPECT_EQ(tries.wait("anne", now), 0_ms);
}

TEST(SecondFactor, TheLockAllowsAboutOneGuessADayAndEndsByItself) {
  WrongCodes wrong;
  UtcTime at;
  for (; at < UtcTime{} + 24_h * 30; at = at + wrong.lock_left(at)) wrong.add(at);
  EXPECT_LT(wrong.count, 45);
  EXPECT_EQ(wrong.lock_left(wrong.last), 24_h);
  EXPECT_EQ(wrong.lock_left(at - 24_h * 400), 0_ms) << "a wrong clock dated the last code";
}

TEST(SecondFactor, AMergeUndoesNeitherAResetNorTheUseOfARecoveryCode) {
  Account here{std::string(account_name_bytes, '"'),
               {link::make_key_pair().public_key, {}, {}, {}}};
  here.uses_provider = true;
  here.wrong_codes = {0, 7, {1}};
  const auto codes = renew_recovery_codes(here, {1});
  EXPECT_EQ(account_from(account_json(here)), here);
  EXPECT_LT(account_json(here).dump().size(), limits::account_bytes / 2);
  Account there = here;
  here.recovery.unused.erase(recovery_code_hash(here, codes[0]));
  there.recovery.unused.erase(recovery_code_hash(there, codes[1]));
  EXPECT_EQ(merged(here, there).recovery.unused.size(), 8u);
  reset_second_factor(there, {2});
  EXPECT_EQ(merged(here, there), there);
  EXPECT_EQ(merged(there, here), there);
}

}  // namespace
}  // namespace vigie::board
