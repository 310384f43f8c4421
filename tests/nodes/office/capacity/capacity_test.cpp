// The parts of nodes/office/capacity, and the node's side of it (actors/core/search/workload).
#include <cmath>
#include <numeric>

#include "actors/core/search/workload/collector.hpp"
#include "actors/core/search/workload/history_run.hpp"
#include "messages/support/timestamps.hpp"
#include "nodes/office/capacity/study.hpp"
#include "tests/nodes/office/capacity/capacity_rig.hpp"

namespace vigie::night {
namespace {

using capacity::Night, capacity::NightVerdict;
using rig::monday;

constexpr capacity::Effort least_effort{.exams = 0};

capacity::Model model_of(const capacity::History& history) {
  const Directory directory = rig::federation();
  return {directory, history, *capacity::LocalClock::make(directory, {}, history.now)};
}

capacity::Plan plan_of(const Directory& directory, const capacity::History& history,
                       const capacity::Scenario& scenario = {}) {
  capacity::Question question;
  question.scenario = scenario;
  return run_study(directory, history, question, least_effort)->plan.value();
}

/// Ready after 2 minutes; held by one reader for 3 minutes and by another for 10.
Exam passed_on_exam(FedTime at) {
  Exam exam;
  exam.id = {987'654'321};
  exam.request.establishment = hospital_of(0);
  exam.request.modality = Modality::mr;
  exam.request.region = Region::head;
  exam.state = ExamState::closed;
  exam.received_at = exam.first_image_at = at;
  exam.signed_at = at + 39_min;
  const auto add = [&](int minute, EventKind kind, std::uint32_t by) {
    exam.timeline.push_back({{}, at + 1_min * minute, {by}, {1}, static_cast<std::uint8_t>(kind)});
  };
  add(2, EventKind::exam_ready, 0);
  add(5, EventKind::read_offered, 424'242);
  add(6, EventKind::read_accepted, 424'242);
  add(8, EventKind::read_released, 424'242);
  add(29, EventKind::read_accepted, 434'343);
  add(39, EventKind::report_validated, 434'343);
  return exam;
}

TEST(ClosedCentre, NoReaderIsAssumedInTheHoursThatOnlyItStaffed) {
  capacity::History history = rig::markov_history(4, 10, 7);
  auto& readers = history.readers.emplace_back();
  readers.hour = monday + 24_h + 10_h;
  readers.site = SiteId{1};
  readers.count = 3;
  capacity::Question question;
  question.scenario.close = "lyon";
  EXPECT_EQ(plan_of(rig::federation(), history, question.scenario).outlook.staffed[34], 0.0);
  const auto alone = run_study(rig::federation({{"lyon", 30}}), history, question, least_effort);
  ASSERT_FALSE(alone);
  EXPECT_TRUE(alone.error().what.starts_with("close: no other centre"));
}

TEST(Workload, CountsTheTimeOfEveryReaderAndNamesNone) {
  const FedTime at{monday.value};
  workload::Collector collector(at + 72_h, {});
  Exam cancelled = passed_on_exam(at);
  cancelled.state = ExamState::cancelled;
  collector.add(cancelled);
  collector.add(passed_on_exam(at));
  const std::string json = collector.json(at, true);
  for (const char* id : {"987654321", "424242", "434343"}) EXPECT_EQ(json.find(id), json.npos);
  const capacity::History history = *capacity::parse_history(json);
  ASSERT_EQ(history.exams.size(), 1U);
  EXPECT_EQ(history.exams[0].ready_at, monday + 2_min);
  EXPECT_EQ(history.exams[0].transfer, 2_min);
  EXPECT_EQ(history.exams[0].reading, 13_min);
  EXPECT_EQ(history.exams[0].turnaround, 39_min);
  ASSERT_EQ(history.readers.size(), 1U);
  EXPECT_EQ(history.readers[0].count, 1U);
}

TEST(Workload, ShowsRegionsOnlyForFiveExamsOfPastDays) {
  const FedTime at{monday.value};
  const auto mix_size = [&](int exams, FedTime now) {
    workload::Collector collector(now, {});
    for (int i = 0; i < exams; ++i) collector.add(passed_on_exam(at + 2_h));
    return capacity::parse_history(collector.json(at, true))->mix.size();
  };
  EXPECT_EQ(mix_size(5, at + 72_h), 1U);
  EXPECT_EQ(mix_size(4, at + 72_h), 0U);
  EXPECT_EQ(mix_size(5, at + 5_h), 0U);
}

TEST(Workload, RefusesWrongArgumentsAndReplies) {
  EXPECT_EQ(*workload::parse_days(capacity::history_argument(capacity::history_weeks_max)), 91);
  for (const char* wrong :
       {"", "[7]", "{}", R"({"days":92})", R"({"days":-1})", R"({"days":"7"})"}) {
    EXPECT_FALSE(workload::parse_days(wrong)) << wrong;
    EXPECT_FALSE(capacity::parse_history(wrong)) << wrong;
  }
  const auto with_exams = [](const std::string& rows) {
    return capacity::parse_history(R"({"now":9,"from":1,"mix":[],"readers":[],"exams":)" + rows +
                                   '}');
  };
  EXPECT_TRUE(with_exams("[[5,1,1,3,0,1,1,7]]"));
  for (const char* wrong :
       {"[[5,1,1,4,0,1,1]]", "[[5,1,1]]", "[[5,1,1,3,0,null,1]]", "[5]", "null", "7"}) {
    EXPECT_FALSE(with_exams(wrong)) << wrong;
  }
}

TEST(Capacity, HoursAndNightsAreLocalWhenTheClocksChange) {
  const auto clock = *capacity::LocalClock::make({}, {}, monday);
  EXPECT_EQ(clock.hour_of_week(monday), 0U);
  EXPECT_EQ(clock.hour_of_week(monday + 24_h * 84), 1U);
  const std::int64_t saturday = clock.day(monday) + 82;
  EXPECT_EQ(support::iso_day(saturday), "2027-03-27");
  EXPECT_EQ(clock.start_of_service_day(saturday + 1) - clock.start_of_night(saturday), 13_h);
  EXPECT_FALSE(capacity::LocalClock::make({}, "Europe/Nowhere", monday));
}

TEST(Capacity, AnHourKeepsItsOwnRateOnlyIfItReallyDiffers) {
  capacity::History history = rig::markov_history(10, 12, 28);
  const capacity::Demand even = model_of(history).demand();
  EXPECT_NEAR(even.dispersion, 1, 0.2);
  double variance = 0;
  for (const double rate : even.rate) variance += (rate - 10) * (rate - 10) / 168;
  EXPECT_LT(variance, 1.8);  // the mean of four counts has 2.5
  constexpr std::size_t friday_evening = 4 * 24 + 21;
  for (int i = 0; i < 4 * 60; ++i) {
    history.exams.push_back(history.exams.front());
    history.exams.back().ready_at = monday + 1_h * (168 * (i % 4) + int{friday_evening});
  }
  const capacity::Demand peaked = model_of(history).demand();
  EXPECT_NEAR(peaked.rate[friday_evening], 70, 15);
  EXPECT_NEAR(peaked.rate[friday_evening - 48], 10, 6);
}

TEST(Capacity, TooLittleHistoryGivesNoPlan) {
  for (const auto& history : {rig::markov_history(10, 12, 6), rig::markov_history(0.2, 12, 28),
                              rig::markov_history(1, 12, 0)}) {
    const auto study = run_study(rig::federation(), history, {}, least_effort);
    ASSERT_TRUE(study);
    EXPECT_FALSE(study->plan);
  }
  EXPECT_FALSE(model_of(rig::markov_history(10, 12, 14)).evidence().is_good());
}

int weekly_need(const capacity::History& history, capacity::Question question) {
  Directory directory = rig::federation();
  directory.rules.target_p2 = 1_ms;
  question.days = 1;
  const auto study = run_study(directory, history, question, least_effort);
  int total = 0;
  for (const auto& hour : study->plan.value().needed.hours) total += hour.readers;
  return total;
}

TEST(Capacity, TheWeeklyNeedIgnoresTheFirstDayAndFollowsTheToleranceSmoothly) {
  capacity::History history = rig::markov_history(12, 12, 28);
  std::mt19937 random(1);  // thins the arrivals, so that each hour of the day has another load
  std::erase_if(history.exams, [&](const auto& exam) {
    return static_cast<std::int64_t>(random() % 24) > exam.ready_at.value / (1_h).value % 24;
  });
  capacity::Question question;
  int need = weekly_need(history, question);
  for (const char* day : {"2027-02-02", "2027-02-06", "2027-02-14"}) {
    question.from = day;
    EXPECT_EQ(weekly_need(history, question), need) << day;
  }
  for (const int tolerance : {11, 12, 13, 14}) {
    question.tolerance_percent = tolerance;
    const int stricter = std::exchange(need, weekly_need(history, question));
    EXPECT_LE(need, stricter) << tolerance;
    EXPECT_GT(need, 0.95 * stricter) << tolerance;
  }
}

// In an M/M/c queue a wait is exponential, so the late share has a closed form.
TEST(Capacity, TheReadersNeededAreThoseOfTheErlangModel) {
  constexpr double reading = 12, load = 1.5;
  Directory directory = rig::federation();
  directory.rules.target_p2 = 1_ms;  // late for lack of a reader: it waited more than a minute
  const auto share_late = [&](int readers) {
    return rig::erlang_c(readers, load) * std::exp(-(readers - load) / reading);
  };
  ASSERT_GT(share_late(3), 0.1);
  ASSERT_LT(share_late(4), 0.1);
  const capacity::Plan plan =
      plan_of(directory, rig::markov_history(60 * load / reading, reading, 28));
  EXPECT_TRUE(plan.needed.is_met);
  double mean = 0;
  for (const auto& hour : plan.needed.hours) {
    mean += hour.readers / 168.0;
    EXPECT_TRUE(hour.low <= hour.readers && hour.readers <= hour.high);
  }
  EXPECT_NEAR(mean, 4, 0.4);
  EXPECT_FALSE(plan.outlook.follows_roster);
  ASSERT_EQ(plan.outlook.nights.size(), 7U);
  for (const Night& night : plan.outlook.nights) EXPECT_EQ(night.verdict, NightVerdict::no_roster);
}

TEST(Capacity, BeginsTonightEvenIfTheRosterBeginsLater) {
  const capacity::History history = rig::markov_history(1.5, 5, 7);
  Directory directory = rig::federation();
  rig::add_shifts(directory, 2, site_of(0), history.now + 42_h, history.now + 80_h);
  capacity::Question question;
  const auto study = run_study(directory, history, question, least_effort);
  const std::vector<Night>& nights = study->plan.value().outlook.nights;
  ASSERT_EQ(nights.size(), 3U);
  EXPECT_EQ(nights[0].verdict, NightVerdict::understaffed);
  EXPECT_EQ(nights[0].readers_max, 0);
  question.days = 1;
  const auto json = to_json(
      study_reply(directory, question, *run_study(directory, history, question, least_effort)));
  EXPECT_EQ(json["plan"]["nights"][0]["verdict"], "no_roster");
  EXPECT_EQ(json["plan"]["roster_continues_to"], "2027-01-13");
  const auto& by_urgency = json["plan"]["hours"][20]["by_urgency"];
  EXPECT_TRUE(by_urgency[0].is_null()) << "the history has only P2";
  EXPECT_TRUE(by_urgency[2].is_number());
}

TEST(Capacity, FindsTheNightsThatLackReadersOrPrivileges) {
  const capacity::History history = rig::markov_history(5, 25, 14);
  Directory directory = rig::federation();
  const auto add = [&](int night, int readers, Millis length, Modality modality) {
    const UtcTime evening = history.now + 24_h * night + 18_h;
    rig::add_shifts(directory, readers, site_of(0), evening, evening + length,
                    Set<Modality>::of(modality));
  };
  rig::add_shifts(directory, 6, site_of(1), history.now + 8_h, history.now + 18_h);
  add(0, 6, 24_h, Modality::ct);
  add(1, 6, 13_h, Modality::ct);  // nobody from 07:00 to 08:00
  add(2, 2, 14_h, Modality::ct);
  add(3, 6, 14_h, Modality::mr);
  const std::vector<Night> nights = plan_of(directory, history).outlook.nights;
  ASSERT_EQ(nights.size(), 4U);
  EXPECT_EQ(nights[0].date, "2027-01-18");
  EXPECT_EQ(nights[0].verdict, NightVerdict::sufficient);
  for (std::size_t i = 1; i < 4; ++i) EXPECT_EQ(nights[i].verdict, NightVerdict::understaffed) << i;
  EXPECT_EQ(nights[1].shortest_hour, 7);
  EXPECT_GT(nights[2].missing_reader_hours, 10);
  EXPECT_GT(nights[3].worst_delayed_percent.low, 80);
}

TEST(Capacity, ScenariosChangeTheLoadOrTheReaders) {
  const capacity::History history = rig::markov_history(4, 20, 14);
  Directory directory = rig::federation();
  for (const SiteId site : {site_of(0), site_of(1)}) {
    rig::add_shifts(directory, 2, site, history.now, history.now + 56_h);
  }
  const auto per_day = [](const capacity::Plan& plan) {
    return std::accumulate(plan.arrivals.begin(), plan.arrivals.end(), 0.0) / 7;
  };
  const capacity::Plan today = plan_of(directory, history);
  const capacity::Plan larger = plan_of(directory, history, {20, 10, "hospital 0", {}});
  EXPECT_NEAR(per_day(larger), (per_day(today) * 1.25 + 10) * 1.2, 2);
  const capacity::Plan closed = plan_of(directory, history, {0, 0, {}, "nice"});
  EXPECT_EQ(closed.posts, 30);
  EXPECT_EQ(closed.outlook.nights[0].readers_max, 2);
  for (const capacity::Plan* worse : {&larger, &closed}) {
    EXPECT_GT(worse->outlook.all.wait_minutes.mean, 2 * today.outlook.all.wait_minutes.mean);
  }
  capacity::Question question;
  question.scenario.join_like = "hospital 7";  // sent nothing
  EXPECT_FALSE(run_study(directory, history, question, least_effort));
  question.scenario = {0, 0, {}, "atlantis"};
  EXPECT_FALSE(check_question(directory, question, history.now));
}

TEST(Capacity, AReplayFollowsGroupsAndAcceptsExamsWithoutAgreement) {
  Directory directory = rig::federation();
  directory.groups[0].sites = {site_of(1)};
  capacity::Staff staff;
  add_hourly_readers(staff, site_of(0), monday, std::vector{1});
  const std::vector<capacity::Arrival> arrivals = {
      {monday + 1_min, 0_ms, 5_min, hospital_of(0), Modality::ct},
      {monday + 2_min, 1_min, 5_min, hospital_of(0), Modality::xa}};
  const auto replayed = replay(directory, staff, arrivals, monday + 2_h);
  ASSERT_TRUE(replayed);
  EXPECT_FALSE(replayed->readings[0].started_at);
  EXPECT_EQ(replayed->readings[1].started_at, monday + 2_min);
  EXPECT_EQ(replayed->readings[1].deadline, monday + 46_min);
  const std::atomic<bool> is_cancelled = true;
  EXPECT_EQ(replay(directory, staff, arrivals, monday + 2_h, &is_cancelled).error().code,
            Errc::stopping);
}

TEST(Capacity, TheForecastStartsFromThePresentQueue) {
  capacity::History history = rig::markov_history(2, 12, 14);
  for (capacity::MeasuredExam& exam : history.exams) exam.reading = 10_min;
  capacity::Model model = model_of(history);
  model.scale_volume(0);
  capacity::Present present{history.now, 23, {}, {}};
  present.waiting.assign(20,
                         {history.now - 5_min, hospital_of(0), Modality::ct, Urgency::p2, 0_ms});
  present.readers = {{site_of(0), {}, Set<Modality>::of(Modality::ct), {}, {}, 5_min}};
  const auto forecast = forecast_of(rig::federation(), model, present, least_effort);
  ASSERT_TRUE(forecast && forecast->outcomes);
  // The reader starts exams at minutes 5 to 55, and the extra one at minutes 15 to 55.
  EXPECT_EQ(forecast->outcomes->as_staffed.waiting.mean, 23 - 6);
  EXPECT_EQ(forecast->outcomes->with_extra_reader.waiting.mean, 23 - 11);
  EXPECT_EQ(forecast->outcomes->as_staffed.longest_wait_minutes.mean, 65);
  EXPECT_FALSE(forecast_of(rig::federation(), model_of(rig::markov_history(1, 12, 0)), present, {})
                   ->outcomes);
}

}  // namespace
}  // namespace vigie::night
