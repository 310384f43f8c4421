// The statistics of a period against a plain recount, and the flows of the federation view.
#include "actors/core/kpi/statistics.hpp"

#include <random>

#include "actors/core/kpi/measures.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::kpi::period_test {
namespace {

using namespace room::test;
using End = Outcome::End;

/// Sunday 25 October 2026, when French clocks go from 03:00 back to 02:00, at 01:00 UTC.
constexpr std::int64_t autumn_day = 20'751;
constexpr UtcTime autumn_change = UtcTime{} + 24_h * autumn_day + 1_h;

Period paris(std::int64_t first_day, std::size_t days) {
  return {first_day, days, {{UtcTime{}, 2_h}, {autumn_change, 1_h}}};
}

Outcome signed_after(Millis turnaround, UtcTime received = autumn_change) {
  Outcome outcome;
  outcome.end = End::signed_;
  outcome.received_at = outcome.first_image_at = FedTime{received.value};
  outcome.deadline = outcome.first_image_at + 45_min;
  outcome.signed_at = outcome.first_image_at + turnaround;
  return outcome;
}

Outcome random_outcome(std::mt19937_64& random) {
  const auto below = [&](std::uint64_t limit) {
    return static_cast<std::int64_t>(random() % limit);
  };
  Outcome outcome = signed_after(1_s * below(5400), autumn_change + 15_min * (below(1200) - 600));
  outcome.urgency = static_cast<Urgency>(below(4));
  outcome.end = below(2) ? End::signed_ : static_cast<End>(below(4));
  outcome.origin = {static_cast<decltype(SiteId::value)>(1 + below(3))};
  outcome.reading = {static_cast<decltype(SiteId::value)>(1 + below(3))};
  return outcome;
}

Turnaround recount(const std::vector<Outcome>& exams, FedTime now) {
  Turnaround row;
  std::vector<std::uint32_t> seconds;
  for (const Outcome& exam : exams) {
    ++row.requests;
    row.open += exam.end == End::open;
    row.overdue += exam.end == End::open && now > exam.deadline;
    row.refused += exam.end == End::refused;
    row.cancelled += exam.end == End::cancelled;
    if (exam.end != End::signed_) continue;
    ++row.reported;
    row.late += exam.signed_at > exam.deadline;
    seconds.push_back(
        static_cast<std::uint32_t>((exam.signed_at - exam.first_image_at).value / 1000));
  }
  std::ranges::sort(seconds);
  for (std::size_t i = seconds.size(); i > 0; --i) {
    if (2 * i >= seconds.size()) row.median_seconds = seconds[i - 1];
    if (10 * i >= 9 * seconds.size()) row.p90_seconds = seconds[i - 1];
  }
  return row;
}

/// Walks the period hour by hour on the local clock.
Statistics recount(const std::vector<Outcome>& exams, const Period& period, FedTime now) {
  Statistics expected;
  expected.by_day.resize(period.days);
  std::vector<Outcome> inside;
  for (std::size_t hour = 0; hour < 24 * period.days; ++hour) {
    const UtcTime start =
        UtcTime{} + 24_h * period.first_day + 1_h * static_cast<std::int64_t>(hour);
    for (const Outcome& exam : exams) {
      const UtcTime utc{exam.received_at.value};
      const UtcTime shown = utc + (utc < autumn_change ? 2_h : 1_h);
      if (shown < start || shown >= start + 1_h) continue;
      inside.push_back(exam);
      ++expected.by_hour[hour % 24][static_cast<std::size_t>(exam.urgency)];
      ++expected.by_day[hour / 24][static_cast<std::size_t>(exam.urgency)];
      if (exam.end == End::signed_) ++expected.flows[{exam.origin, exam.reading}];
    }
  }
  expected.all = recount(inside, now);
  for (std::size_t urgency = 0; urgency < urgency_count; ++urgency) {
    std::vector<Outcome> own = inside;
    std::erase_if(own,
                  [&](const Outcome& e) { return e.urgency != static_cast<Urgency>(urgency); });
    expected.by_urgency[urgency] = recount(own, now);
  }
  return expected;
}

TEST(Statistics, AgreeWithAPlainRecountAcrossAChangeOfTheClocks) {
  const FedTime now{(autumn_change + 24_h).value};
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    std::mt19937_64 random(seed);
    const Period period = paris(autumn_day - static_cast<std::int64_t>(seed % 5), 1 + seed % 7);
    StatisticsCounter counter(period, {0_ms}, now);
    std::vector<Outcome> exams;
    while (exams.size() < seed * seed / 2) counter.add(exams.emplace_back(random_outcome(random)));
    EXPECT_TRUE(counter.result() == recount(exams, period, now)) << "seed " << seed;
  }
}

TEST(Statistics, TheRepeatedHourOfAutumnCountsAsOneHourOfTheDay) {
  StatisticsCounter counter(paris(autumn_day, 1), {0_ms}, {});
  for (const Millis shift : {0_ms - 30_min, 30_min}) {
    counter.add(signed_after(1_min, autumn_change + shift));
  }
  EXPECT_EQ(counter.result().by_hour[2][2], 2U);
}

TEST(Statistics, DaysFollowUtcWhenFederationTimeDiffersFromIt) {
  StatisticsCounter counter({autumn_day, 2}, {24_h}, {});
  counter.add(signed_after(1_min));
  EXPECT_EQ(counter.result().by_day[1][2], 1U);
}

TEST(Statistics, AReportSignedAtItsDeadlineIsWithinTarget) {
  StatisticsCounter counter(paris(autumn_day, 1), {0_ms}, {});
  for (const Millis turnaround : {10_min, 45_min, 45_min + 1_s}) {
    counter.add(signed_after(turnaround));
  }
  const Turnaround all = counter.result().all;
  EXPECT_EQ(all.late, 1U);
  EXPECT_EQ(all.median_seconds, 2700U);
  EXPECT_EQ(all.p90_seconds, 2701U);
}

TEST(Statistics, SyntheticChildAndJoinedExamsAreNoPatients) {
  Exam exam;
  exam.state = ExamState::cancelled;
  EXPECT_EQ(outcome_of(exam).value().end, End::cancelled);
  Exam canary = exam, child = exam, joined = exam;
  canary.flags = ExamFlag::canary;
  child.parent = {7};
  joined.reason = joined_reason;
  EXPECT_FALSE(outcome_of(canary) || outcome_of(child) || outcome_of(joined));
}

TEST(Activity, AnExamIsAFlowWhileItIsReadAndForAnHourAfterItIsSigned) {
  Night night;
  Measures measures;
  Actor& anne = night.read(p_anne);
  night.read(p_lea);
  const ExamId exam = night.being_read("A", anne, Urgency::p1);
  measures.take(night.room.state(), night.out.events);
  const Flow flow{marseille, bordeaux};
  Activity activity = activity_of(night.room.state());
  EXPECT_TRUE(activity.reads[flow] == (CurrentReads{1, Urgency::p1}));
  EXPECT_TRUE(activity.readers[bordeaux] == (ReaderCounts{1, 0, 0}));
  EXPECT_TRUE(activity.readers[lyon] == (ReaderCounts{0, 0, 1}));

  ASSERT_EQ(anne.sign(exam, 1).code, Errc::ok);
  measures.take(night.room.state(), night.out.events);
  const RecentReads& recent = measures.recent_reads();
  EXPECT_TRUE(activity_of(night.room.state()).reads.empty());
  ASSERT_EQ(recent.latest().size(), 2U);
  EXPECT_TRUE(recent.latest()[0] == (RecentReads::Step{night.at, flow, Urgency::p1, true}));
  EXPECT_TRUE(recent.latest()[1] == (RecentReads::Step{night.at, flow, Urgency::p1, false}));
  EXPECT_EQ(recent.signed_exams(night.at + 59_min)[flow], 1U);
  EXPECT_TRUE(recent.signed_exams(night.at + 60_min).empty());
}

TEST(Activity, OnlyTheLatestStepsAndTheLastHourAreKept) {
  RecentReads recent;
  const Flow flow{lyon, lyon};
  for (std::int64_t minute = 0; minute < 200; ++minute) {
    recent.add({FedTime{} + 1_min * minute, flow, Urgency::p2, true});
  }
  EXPECT_EQ(recent.latest().size(), RecentReads::latest_max);
  EXPECT_EQ(recent.signed_exams(FedTime{})[flow], 60U);
}

}  // namespace
}  // namespace vigie::kpi::period_test
