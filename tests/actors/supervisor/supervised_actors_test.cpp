// The real actors on CAF's test scheduler, between a scripted room and the SDK's cursor logic.
#include "actors/supervisor/supervised_actors.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <map>
#include <random>
#include <set>
#include <stdexcept>

#include "nodes/client/cursor.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr SessionId session{70};
constexpr std::uint64_t requests_from = 1000;

/// Entry N offers exam N to the one reader, and submits exam requests_from + N.
std::vector<Event> events_of(std::uint64_t index) {
  Event offer;
  offer.kind = EventKind::read_offered;
  offer.state = ExamState::offered;
  offer.index = {index};
  offer.session = session;
  offer.exam = {index};
  Event request;
  request.kind = EventKind::request_submitted;
  request.state = ExamState::requested;
  request.index = {index};
  request.exam = {requests_from + index};
  return {offer, request};
}

ReaderState reader_at(LogIndex index) {
  ExamCard card;
  card.exam = {index.value};
  card.state = ExamState::offered;
  ReaderState reader;
  reader.session = session;
  reader.card = std::make_shared<const ExamCard>(card);
  return reader;
}

std::set<ExamId> exams_at(Desk desk, LogIndex index) {
  if (desk == Desk::reader) return {{index.value}};
  std::set<ExamId> exams;
  for (std::uint64_t i = 1; i <= index.value; ++i) {
    exams.insert({requests_from + i});
    if (desk == Desk::all) exams.insert({i});
  }
  return exams;
}

/// A subscriber that never subscribes again.
struct Screen {
  template <class Message>
  void take(const Message& message) {
    using Verdict = client::Cursor::Verdict;
    std::vector<Event> events;
    const Verdict verdict = cursor.take(message, events);
    EXPECT_NE(verdict, Verdict::subscribe);
    EXPECT_NE(verdict, Verdict::behind);
    views += verdict == Verdict::view ? 1 : 0;
    if (verdict == Verdict::view) exams.clear();
    for (const Event& event : events) {
      if (desk == Desk::reader) exams.clear();
      EXPECT_TRUE(exams.insert(event.exam).second) << "an event came twice";
    }
    EXPECT_EQ(exams, exams_at(desk, cursor.index()));
  }

  Desk desk = Desk::none;
  client::Cursor cursor{};
  std::set<ExamId> exams;
  int views = 0;
};

class Rig final : Intake, ReportSender {
 public:
  Rig() {
    SupervisedActors::Setup setup;
    setup.send_clients = [this](auto messages) {
      if (std::exchange(is_next_send_failing, false)) throw std::runtime_error("out of memory");
      for (const auto& [connection, message] : messages) {
        if (const auto* cover = std::get_if<Cover>(&message)) screens.at(connection).take(*cover);
        if (const auto* gap = std::get_if<Gap>(&message)) screens.at(connection).take(*gap);
      }
    };
    setup.post_to_room = [this](auto task) { room_tasks_.push_back(std::move(task)); };
    setup.clock = [this] { return now; };
    setup.exit_process = [this](int code) { exit_code = code; };
    setup.delivery = {SiteId{1}, this, this};
    actors.start(system_, std::move(setup));
    actors.publish(fresh());
    settle();
  }
  ~Rig() override {
    actors.request_stop();
    scheduler.run();
    EXPECT_EQ(system_.registry().running(), 0u);
  }

  void subscribe(Connection connection, Desk desk) {
    screens[connection].desk = desk;
    Viewer viewer;
    viewer.of_others = Disclosure::clinical;
    actors.subscribe(connection, {1, desk, session, {}}, viewer);
  }
  /// Applies the next entry. With `owed`, that exam's report becomes a pending delivery.
  void apply(ExamId pending_exam = {}) {
    auto batch = std::make_shared<AppliedBatch>();
    batch->from = index;
    batch->to = index = next(index);
    batch->events = events_of(index.value);
    batch->readers = {reader_at(index)};
    if (pending_exam) {
      auto job = std::make_shared<DeliveryJob>();
      job->exam = pending_exam;
      batch->owed.push_back(pending[pending_exam] = job);
    }
    actors.publish(batch);
  }
  void run_room_tasks() {
    for (const auto& task : std::exchange(room_tasks_, {})) task(fresh());
  }
  void settle() {
    do {
      run_room_tasks();
    } while (scheduler.run() > 0);
  }
  void acknowledge_reports() {
    for (const auto& [exam, done] : std::exchange(sending, {})) done(SendOutcome::delivered, "AA");
  }

 private:
  using Done = std::function<void(SendOutcome, std::string)>;
  struct Config : caf::actor_system_config {
    Config() { set("scheduler.policy", caf::atom("testing")); }
  };

  AppliedBatchPtr fresh() const {
    auto batch = std::make_shared<AppliedBatch>();
    batch->fresh = true;
    batch->from = batch->to = index;
    batch->readers = {reader_at(index)};
    for (std::uint64_t i = 1; i <= index.value; ++i) {
      for (const Event& event : events_of(i)) batch->view.push_back(event);
    }
    for (const auto& [exam, job] : pending) batch->owed.push_back(job);
    return batch;
  }
  void propose(Command command, std::function<void(const Answer&)> done) override {
    pending.erase(std::get<DeliveryResult>(command).exam);
    done({});
  }
  void send(std::shared_ptr<const DeliveryJob> job, Done done) override {
    if (std::exchange(is_next_send_failing, false)) throw std::runtime_error("out of memory");
    sending.emplace(job->exam, std::move(done));
  }
  void withdraw(ExamId exam, ReportVersion, std::uint8_t) override { sending.erase(exam); }

  Config config_;
  caf::actor_system system_{config_};
  std::vector<SupervisedActors::RoomTask> room_tasks_;

 public:
  caf::scheduler::test_coordinator& scheduler =
      dynamic_cast<caf::scheduler::test_coordinator&>(system_.scheduler());
  SupervisedActors actors;
  LogIndex index{2};
  BootTime now{1'000'000};
  int exit_code = 0;
  bool is_next_send_failing = false;
  std::map<Connection, Screen> screens;
  std::map<ExamId, std::shared_ptr<const DeliveryJob>> pending;  ///< in the room
  std::multimap<ExamId, Done> sending;                           ///< in the MLLP client
};

constexpr Desk desks[] = {Desk::reader, Desk::regulator, Desk::all};  // in the order of Child

TEST(SupervisedActors, KillingARoleActorGivesOnlyItsSubscribersANewView) {
  for (std::size_t killed = 0; killed < 3; ++killed) {
    Rig rig;
    for (std::size_t i = 0; i < 3; ++i) rig.subscribe(i, desks[i]);
    rig.actors.kill(all_children.at(killed));
    rig.scheduler.run();
    rig.apply();  // goes to the actor that has ended
    rig.settle();
    rig.apply();
    rig.settle();
    for (std::size_t i = 0; i < 3; ++i) {
      EXPECT_EQ(rig.screens[i].views, i == killed ? 2 : 1);
      EXPECT_EQ(rig.screens[i].cursor.index(), rig.index);
    }
  }
}

TEST(SupervisedActors, AnExceptionEndsTheActorAndIsLogged) {
  Rig rig;
  rig.subscribe(1, Desk::reader);
  rig.settle();
  rig.is_next_send_failing = true;
  rig.apply();
  ::testing::internal::CaptureStderr();
  rig.settle();
  const std::string log = ::testing::internal::GetCapturedStderr();
  EXPECT_TRUE(log.ends_with("part_failed part=desks actor=reader what=\"out of memory\"\n")) << log;
  EXPECT_EQ(rig.screens[1].views, 2);
  EXPECT_EQ(rig.screens[1].cursor.index(), rig.index);
}

TEST(SupervisedActors, AReportIsSentAfterAnExceptionInTheDeliveryActor) {
  Rig rig;
  rig.is_next_send_failing = true;
  rig.apply(ExamId{5});
  rig.settle();
  EXPECT_FALSE(rig.is_next_send_failing);
  EXPECT_EQ(rig.sending.count({5}), 1u);
}

TEST(SupervisedActors, AReportThatMovedToAnotherCentreDuringARestartIsWithdrawn) {
  Rig rig;
  rig.apply(ExamId{5});
  rig.apply(ExamId{6});
  rig.settle();
  rig.actors.kill(Child::delivery);
  rig.scheduler.run();
  rig.pending.erase({5});
  rig.settle();
  EXPECT_EQ(rig.sending.count({5}), 0u);
  EXPECT_EQ(rig.sending.count({6}), 1u);
}

TEST(SupervisedActors, TheProcessEndsAfterTooManyRestartsOfOneActor) {
  for (const Child child : all_children) {
    Rig rig;
    for (std::size_t failures = 1; failures <= restarts_max + 1; ++failures) {
      rig.actors.kill(child);
      rig.settle();
      EXPECT_EQ(rig.exit_code, failures > restarts_max ? 70 : 0);
    }
  }
}

TEST(SupervisedActors, OnlyAnActorWithSomethingToDoIsWoken) {
  Rig rig;
  rig.apply();
  rig.actors.heartbeat();
  rig.actors.forget(9);
  EXPECT_TRUE(rig.scheduler.jobs.empty());
  rig.subscribe(1, Desk::reader);
  rig.settle();
  rig.apply();
  EXPECT_EQ(rig.scheduler.jobs.size(), 1u);
}

TEST(SupervisedActors, AnEndedSubscriptionIsNotRestored) {
  Rig rig;
  rig.subscribe(1, Desk::all);
  rig.subscribe(2, Desk::all);
  rig.subscribe(3, Desk::all);
  rig.settle();
  rig.actors.forget(1);
  rig.actors.subscribe(2, {1, Desk::none, {}, {}}, {});
  rig.subscribe(3, Desk::reader);  // under the same number
  const LogIndex before = rig.index;
  rig.apply();
  rig.actors.kill(Child::queue);
  rig.settle();
  EXPECT_EQ(rig.screens[1].cursor.index(), before);
  EXPECT_EQ(rig.screens[2].cursor.index(), before);
  EXPECT_EQ(rig.screens[3].views, 2);
}

void take_random_step(Rig& rig, std::mt19937& random) {
  auto& jobs = rig.scheduler.jobs;
  rig.now = rig.now + restarts_within;
  switch (random() % 12) {
    case 0:
      return rig.actors.kill(all_children.at(random() % all_children.size()));
    case 1:
      return rig.subscribe(rig.screens.size(), desks[random() % 3]);
    case 2:
      return rig.apply();
    case 3:
      return rig.apply(ExamId{rig.index.value});
    case 4:
      return rig.run_room_tasks();
    case 5:
      rig.is_next_send_failing = random() % 3 == 0;
      return rig.actors.heartbeat();
    case 6:
      return rig.acknowledge_reports();
    default:
      if (jobs.empty()) return;
      std::swap(jobs.front(), jobs[random() % jobs.size()]);
      rig.scheduler.run_once();
  }
}

TEST(SupervisedActors, InAnyInterleavingOfFailuresNoEventOrReportIsLost) {
  telemetry::start_log(telemetry::LogLevel::off, "");
  for (unsigned seed = 1; seed <= 100 && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    std::mt19937 random(seed);
    Rig rig;
    for (int step = 0; step < 200; ++step) take_random_step(rig, random);
    rig.is_next_send_failing = false;
    for (int round = 0; round < 2; ++round) {
      rig.now = rig.now + restarts_within;
      rig.settle();
      rig.acknowledge_reports();
    }
    for (const auto& [connection, screen] : rig.screens) {
      EXPECT_EQ(screen.cursor.index(), rig.index);
    }
    EXPECT_TRUE(rig.pending.empty());
    EXPECT_EQ(rig.exit_code, 0);
  }
  telemetry::start_log(telemetry::LogLevel::info, "");
}

}  // namespace
}  // namespace vigie::actors
