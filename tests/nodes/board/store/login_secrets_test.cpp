// New passwords, one-time codes, the queue that checks secrets, and what logins let out.
#include <gtest/gtest.h>

#include <map>

#include "nodes/board/exams/locked_events.hpp"
#include "nodes/board/store/login_events.hpp"
#include "nodes/board/store/password_strength.hpp"
#include "nodes/board/store/secret_checks.hpp"
#include "nodes/board/store/totp.hpp"

namespace vigie::board {
namespace {

TEST(NewPassword, GuessableOnesAreRefusedInFrenchToo) {
  const std::vector<std::string> context = {"Dr Gwenaëlle KERVAZOUÉ", "garde-sud"};
  for (const char* weak :
       {"1234567890", "aaaaaaaaaa", "éééééééééé", "azertyuiop12", "qsdfghjklm123",
        "Motdepasse2026!", "anticonstitutionnellement", "Hélicoptère75", "gr3n0uill3s1984",
        "gwenaellekervazoue", "Kervazoué-12/03/1981"}) {
    EXPECT_LT(password_bits(weak, context), password_bits_min) << weak;
  }
  for (const char* strong :
       {"une phrase assez longue", "falaise tambour orange velours", "x7#Kq2!vLp9z"}) {
    EXPECT_GE(password_bits(strong, context), password_bits_min) << strong;
  }
  EXPECT_GE(password_bits("gwenaellekervazoue", {}), password_bits_min) << "for another person";
}

TEST(NewPassword, ItsLengthIsCountedInCharacters) {
  EXPECT_FALSE(has_password_length("ééééé"));
  EXPECT_TRUE(has_password_length("éééééééééé"));
  EXPECT_FALSE(has_password_length(std::string(password_bytes_max + 1, 'x')));
}

TEST(Totp, AcceptsTheCodeOfRfc6238WithinOneStep) {
  const std::string secret = "12345678901234567890";
  const UtcTime at{1'111'111'109'000};
  for (const Millis drift : {0_s - 30_s, 0_s, 30_s}) {
    EXPECT_EQ(totp_step_of(secret, "081 804", at + drift), 1'111'111'109 / 30);
  }
  EXPECT_FALSE(totp_step_of(secret, "081804", at + 60_s));
  EXPECT_FALSE(totp_step_of(secret, "081804", at - 60_s));
  for (const char* wrong : {"081805", "07081804", "", "08180x"}) {
    EXPECT_FALSE(totp_step_of(secret, wrong, at)) << wrong;
  }
  EXPECT_EQ(totp_uri(secret, "Vigie sud", "é:&"),
            "otpauth://totp/Vigie%20sud:%c3%a9%3a%26"
            "?secret=GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Vigie%20sud");
}

/// Runs timers in order, on a clock of its own.
struct SecretQueue : ::testing::Test, Loop {
  void post(std::function<void()> work) override { timers.emplace(now, std::move(work)); }
  Waiting after(Millis delay, std::function<void()> work) override {
    timers.emplace(now + delay, std::move(work));
    return {};
  }
  Waiting watch(int, std::function<void()>) override { return {}; }
  void run() {
    while (!timers.empty()) {
      const auto next = timers.extract(timers.begin());
      now = next.key();
      next.mapped()();
    }
  }
  bool guess(const std::string& subject, const std::string& address) {
    return checks.enqueue(subject, address, [this, subject] {
      checked_ms[subject].push_back(now.value);
      checks.finish(subject, true);
    });
  }

  BootTime now;
  std::multimap<BootTime, std::function<void()>> timers;
  std::map<std::string, std::vector<std::int64_t>> checked_ms;
  SecretChecks checks{*this, [this] { return now; }};
};

TEST_F(SecretQueue, ParallelGuessesWaitForEachOtherAndDelayNobodyElse) {
  for (int i = 0; i < SecretChecks::waiting_from_one_max; ++i) ASSERT_TRUE(guess("anne", "a"));
  EXPECT_FALSE(guess("bruno", "a"));
  EXPECT_TRUE(guess("bruno", "b"));
  run();
  EXPECT_EQ(checked_ms["anne"],
            (std::vector<std::int64_t>{0, 500, 1500, 3500, 7500, 15'500, 30'500, 45'500}));
  EXPECT_EQ(checked_ms["bruno"], std::vector<std::int64_t>{0});
  checks.forgive("anne");
  ASSERT_TRUE(guess("anne", "a"));
  run();
  EXPECT_EQ(checked_ms["anne"].back(), 45'500);
}

TEST(LoginEventQueue, SurvivesARestartInOrderAndCountsWhatItDrops) {
  const UtcTime now{1'766'500'000'000};
  LoginEvents before("lyon", "");
  before.add({"login", "ok", "10.0.0.1", {104}}, now);
  std::string saved = before.text() + "{\"cut\n";
  for (std::size_t i = 1; i < LoginEvents::count_max; ++i) saved += "{}\n";
  LoginEvents events("lyon", saved);
  for (int i = 0; i < 3; ++i) events.add({"lock", "ok", "10.0.0.1"}, now);
  const std::string first = events.next_batch();
  EXPECT_EQ(events.next_batch(), first) << "until it is acknowledged";
  EXPECT_EQ(Json::parse(first)["events"][0]["person"], 104);
  std::string last;
  while (!events.empty()) {
    last = events.next_batch();
    events.acknowledge(now);
  }
  const Json dropped = Json::parse(last)["events"].back();
  EXPECT_EQ(dropped["event"], "events_dropped");
  EXPECT_EQ(dropped["detail"], "3");
}

TEST(LockedEvents, KeepAlarmsAndLoseEveryTextAndUnknownMember) {
  const Json locked = without_patient_data(Json::parse(R"({"op": "events", "events": [
      {"kind": "UrgencySet", "alert": "alarm", "text": "MARKED", "added_later": "MARKED",
       "card": {"urgency": "p0", "sealed": {"patient": "MARKED"}, "procedure": "MARKED",
                "placer_order": "MARKED", "answers": ["MARKED"], "protocols": ["MARKED"]}},
      {"kind": "TaskOpened", "text": "critical_result"}]})"));
  EXPECT_EQ(locked, Json::parse(R"({"op": "events", "events": [
      {"kind": "UrgencySet", "alert": "alarm",
       "card": {"urgency": "p0", "modality": "", "flags": [], "images": 0}},
      {"kind": "TaskOpened", "text": "critical_result"}], "locked": true})"));
}

}  // namespace
}  // namespace vigie::board
