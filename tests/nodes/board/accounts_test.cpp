#include "nodes/board/store/accounts.hpp"

#include <gtest/gtest.h>
#include <sys/stat.h>

#include <fstream>
#include <iterator>

#include "nodes/board/store/logins.hpp"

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
      struct stat status {};
      EXPECT_EQ(::stat(entry.path().c_str(), &status), 0);
      EXPECT_EQ(status.st_mode & 0777u, 0600u) << entry.path();
      std::ifstream in(entry.path(), std::ios::binary);
      all.append(std::istreambuf_iterator<char>(in), {});
    }
    return all;
  }
  const fs::path folder = fs::path(::testing::TempDir()) / ("board-" + std::to_string(::getpid()));
  const link::KeyPair keys = link::make_key_pair();
};

TEST_F(PeopleOnDisk, OnlyThePasswordOpensAKey) {
  const auto people = Accounts::open(folder);
  ASSERT_TRUE(people) << people.error().what;
  ASSERT_TRUE(people->keep({"Dr Anne", seal_key(keys, "une longue phrase"), true}));
  const auto found = people->find(" dr  ANNE ");
  ASSERT_TRUE(found);
  EXPECT_EQ(found->name, "Dr Anne");
  EXPECT_TRUE(found->is_confirmed);
  EXPECT_EQ(open_key(found->key, "une longue phrase"), keys);
  EXPECT_FALSE(open_key(found->key, "une longue phrasE"));
  EXPECT_FALSE(people->find("Dr Bruno"));
  const std::string secret(keys.secret_key.begin(), keys.secret_key.end());
  EXPECT_EQ(bytes().find(secret), std::string::npos);
  EXPECT_EQ(bytes().find(to_hex(secret)), std::string::npos);
}

TEST(LoggedIn, LocksWithoutATouchAndEndsAfterAShift) {
  Logins logins(30_min, 14_h);
  const BootTime begin{1'000'000};
  logins.add("token", "anne", begin);
  Login* login = logins.find("token", begin + 29_min);
  ASSERT_TRUE(login);
  EXPECT_FALSE(logins.look(*login, begin + 29_min));
  login->active = begin + 29_min;
  EXPECT_FALSE(logins.look(*login, begin + 58_min));
  EXPECT_TRUE(logins.look(*login, begin + 59_min));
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

}  // namespace
}  // namespace vigie::board
