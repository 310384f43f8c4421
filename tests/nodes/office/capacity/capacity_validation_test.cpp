// Whether the predictions of nodes/office/capacity are right. `ops/check capacity` runs the
// disabled ones.
#include <chrono>
#include <iostream>

#include "actors/core/search/entry.hpp"
#include "actors/core/search/workload/collector.hpp"
#include "tests/nodes/office/capacity/capacity_rig.hpp"
#include "tests/sim/night/service.hpp"

namespace vigie::night {
namespace {

room::Room founded_room() {
  Directory directory = make_federation(eight_centres(), {});
  directory.keys.push_back({.id = {1}, .person = {}, .node = site_of(0)});
  room::Room room;
  room::Effects effects;
  for (const Command& command :
       {Command{ApplyDirectory{directory}}, Command{SetLevel{level_max}}}) {
    Proposal proposal;
    proposal.key = {1};
    proposal.door = site_of(0);
    proposal.command = command;
    EXPECT_EQ(room.apply(next(room.applied()), {rig::monday.value}, proposal, effects).code,
              Errc::ok);
  }
  return room;
}

/// As a node would reply at `now`.
capacity::History history_of(const Service& service, UtcTime now) {
  workload::Collector collector({now.value}, {});
  for (const Exam& exam : service.exams()) collector.add(search::summary_of(exam));
  return *capacity::parse_history(collector.json({rig::monday.value}, true));
}

double mean_turnaround(const Service& service, UtcTime from, UtcTime until) {
  double minutes = 0, count = 0;
  for (const Exam& exam : service.exams()) {
    if (exam.ready_at.value < from.value || exam.ready_at.value >= until.value) continue;
    EXPECT_TRUE(exam.signed_at);
    minutes += capacity::minutes_of(exam.signed_at - exam.first_image_at);
    ++count;
  }
  return minutes / count;
}

struct FiveWeeks {
  double predicted = 0, fifth = 0;  ///< mean turnarounds
  double first_four = 0;

  double error() const { return predicted / fifth - 1; }
};

/// The study is made before the fifth week happens. It gets the history and the directory only.
FiveWeeks five_weeks(double exams_per_day, double utilisation, std::uint64_t seed,
                     const capacity::Effort& effort) {
  room::Room room = founded_room();
  Service service(room, {seed, exams_per_day, utilisation, rig::monday, 36, 36});
  const UtcTime now = rig::monday + 24_h * 28, from = now + 8_h, until = from + 24_h * 7;
  service.run(now);
  capacity::Question question;
  question.days = 7;
  const auto study = run_study(room.directory(), history_of(service, now), question, effort);
  service.run(until + 12_h);
  const double actual = mean_turnaround(service, from, until);
  const capacity::Range predicted = study->plan.value().outlook.all.turnaround_minutes;
  std::cout << exams_per_day << " a day, utilisation " << utilisation << ", seed " << seed
            << ": predicted " << predicted.mean << " (" << predicted.low << " to " << predicted.high
            << "), of which waiting " << study->plan->outlook.all.wait_minutes.mean << "; actual "
            << actual << "; error " << 100 * (predicted.mean / actual - 1) << " %\n";
  return {predicted.mean, actual, mean_turnaround(service, rig::monday, now)};
}

TEST(CapacityValidation, FourWeeksPredictTheFifth) {
  EXPECT_LT(std::abs(five_weeks(300, 0.7, 1, {.exams = 0}).error()), 0.1);
}

TEST(CapacityValidation, DISABLED_FourWeeksPredictTheFifthAtAThousandExamsADay) {
  for (const double utilisation : {0.7, 0.88}) {
    for (std::uint64_t seed = 2; seed <= 5; ++seed) {
      EXPECT_LT(std::abs(five_weeks(1000, utilisation, seed, {.threads = 2}).error()), 0.1);
    }
  }
}

// With two readers at night, the true mean varies so much from week to week that a single week can
// be more than 10 % from any prediction. Many weeks together show whether the estimate is biased.
TEST(CapacityValidation, DISABLED_TheEstimateForASmallServiceIsUnbiased) {
  constexpr int seeds = 20;
  double predicted = 0, actual = 0, squares = 0, errors = 0;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    const FiveWeeks weeks = five_weeks(300, 0.7, seed, {.exams = 0, .threads = 2});
    predicted += weeks.predicted;
    errors += std::abs(weeks.error());
    actual += (4 * weeks.first_four + weeks.fifth) / 5;
    squares += std::pow(weeks.fifth / weeks.first_four - 1, 2);
  }
  std::cout << "bias over " << 5 * seeds << " weeks: " << 100 * (predicted / actual - 1)
            << " %; the fifth week differs from the true mean of the first four by "
            << 100 * std::sqrt(squares / seeds) << " % (root mean square)\n";
  EXPECT_NEAR(predicted / actual, 1, 0.03);
  EXPECT_LT(errors / seeds, 0.1);
}

/// Estimation and replay together. The tolerance covers the sampling error of the history.
void expect_erlang_wait(int readers, double per_hour, int history_days, double tolerance,
                        const capacity::Effort& effort) {
  constexpr double reading_minutes = 12;
  const capacity::History history = rig::markov_history(per_hour, reading_minutes, history_days);
  Directory directory = rig::federation();
  directory.rules.relax_any = directory.rules.relax_overflow = 0_ms;
  rig::add_shifts(directory, readers, site_of(0), history.now, history.now + 24_h * 9);
  capacity::Question question;
  question.days = 7;
  const auto study = run_study(directory, history, question, effort);
  ASSERT_TRUE(study && study->plan);
  const double load = per_hour * reading_minutes / 60;
  const double wait = rig::erlang_c(readers, load) * reading_minutes / (readers - load);
  std::cout << "M/M/" << readers << " at load " << load << ": mean wait "
            << study->plan->outlook.all.wait_minutes.mean << " min; Erlang C " << wait << '\n';
  EXPECT_NEAR(study->plan->outlook.all.wait_minutes.mean, wait, tolerance * wait);
}

/// The replay alone, against the formula's probability of waiting and its mean wait.
void expect_erlang_replay(int readers, double per_hour, int days, double tolerance) {
  constexpr double reading_minutes = 12;
  std::vector<capacity::Arrival> arrivals;
  for (const auto& exam : rig::markov_history(per_hour, reading_minutes, days).exams) {
    arrivals.push_back({exam.ready_at, 0_ms, *exam.reading, exam.hospital});
  }
  capacity::Staff staff;
  const std::vector<int> counts(static_cast<std::size_t>(24 * (days + 1)), readers);
  add_hourly_readers(staff, {}, rig::monday, counts);
  const auto replayed = replay(rig::federation(), staff, arrivals, rig::monday + 24_h * (days + 1));
  ASSERT_TRUE(replayed);
  double waited = 0, minutes = 0;
  for (std::size_t i = 0; i < arrivals.size(); ++i) {
    const Millis wait = replayed->readings[i].started_at - arrivals[i].ready_at;
    waited += wait > 0_ms;
    minutes += capacity::minutes_of(wait);
  }
  const double count = static_cast<double>(arrivals.size()), load = per_hour * reading_minutes / 60;
  const double probability = rig::erlang_c(readers, load);
  const double mean = probability * reading_minutes / (readers - load);
  std::cout << "M/M/" << readers << " at load " << load << ": waited " << waited / count
            << ", mean wait " << minutes / count << " min; Erlang C " << probability << ", " << mean
            << '\n';
  EXPECT_NEAR(waited / count, probability, tolerance * probability / 2);
  EXPECT_NEAR(minutes / count, mean, tolerance * mean);
}

TEST(CapacityValidation, AnMMcReplayAgreesWithErlangC) { expect_erlang_replay(3, 9, 90, 0.15); }

TEST(CapacityValidation, DISABLED_LongMMcLoadsAgreeWithErlangC) {
  expect_erlang_replay(1, 2.5, 2000, 0.05);
  expect_erlang_replay(3, 10, 1000, 0.05);
  expect_erlang_replay(10, 40, 400, 0.05);
  expect_erlang_wait(3, 9, 91, 0.15, {.threads = 2});
  expect_erlang_wait(8, 30, 91, 0.15, {.threads = 2});
}

TEST(CapacityValidation, DISABLED_AMonthIsReplayedInUnderThirtySeconds) {
  std::vector<capacity::Arrival> arrivals;
  for (const auto& exam : rig::markov_history(1000.0 / 24, 13, 31).exams) {
    arrivals.push_back({exam.ready_at, 2_min, *exam.reading, exam.hospital});
  }
  capacity::Staff staff;
  add_hourly_readers(staff, {}, rig::monday, std::vector<int>(std::size_t{24} * 32, 11));
  const auto begun = std::chrono::steady_clock::now();
  const auto replayed = replay(rig::federation(), staff, arrivals, rig::monday + 24_h * 32);
  const std::chrono::duration<double> seconds = std::chrono::steady_clock::now() - begun;
  ASSERT_TRUE(replayed);
  EXPECT_EQ(replayed->order.size(), arrivals.size());
  std::cout << arrivals.size() << " exams replayed in " << seconds.count() << " s\n";
  EXPECT_LT(seconds.count(), 30);
}

}  // namespace
}  // namespace vigie::night
