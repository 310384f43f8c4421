// The listener of a centre that works alone, on real sockets.
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

struct FakeLocalRoom final : LocalRoomPort {
  Phase phase() const override { return Phase::open; }
  void propose(Command command, std::function<void(const Answer&)> done) override {
    intake.propose(std::move(command), std::move(done));
  }
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override {
    lookup.find(std::move(queries), std::move(done));
  }
  void catch_up(std::function<void(Errc)> done) override { done(Errc::ok); }
  void take_over(ExamId, std::function<void(const Answer&)> done) override { done(accepted()); }
  void outdated_copies(std::function<void(std::vector<Exam>)> done) override { done({}); }
  void confirm_copy(ExamId, std::function<void(const Answer&)> done) override { done(accepted()); }
  void stored_reports(std::function<void(std::vector<FileReport>)> done) override { done(reports); }

  FakeIntake intake;
  FakeLookup lookup;
  std::vector<FileReport> reports;
};

/// The second centre of a hospital that takes protocols, and no preliminary reports.
class LocalRoomListener : public testing::Test {
 protected:
  LocalRoomListener() {
    settings::FeedSettings feed = alpes();
    feed.results = {false, {"127.0.0.1", results.port()}};
    feed.preliminary = false;
    feed.protocol_ack = settings::FeedProtocolAck::client;
    DoorSettings settings{SiteId{2}, "bordeaux", "essai", FederationMode::production, {feed}, {}};
    settings.local_room = &local;
    mllp_listener.emplace(std::move(settings), intake, lookup, node_metrics.door);
    EXPECT_TRUE(mllp_listener->start());
    mllp_listener->directory_changed(directory());
  }

  Hospital results;
  CountingMetrics metrics;
  telemetry::NodeMetrics node_metrics{metrics, Bench::labels_of({alpes()})};
  FakeIntake intake;
  FakeLookup lookup;
  FakeLocalRoom local;
  std::optional<MllpDoor> mllp_listener;
};

TEST_F(LocalRoomListener, AnOrderIsAcknowledgedAsLocalAndGetsItsProtocol) {
  local.intake.rule = [](const Command&) { return accepted(); };
  Socket ris = Socket::to(mllp_listener->port_of("ch-alpes-ris"));
  ris.message(order("M1", "A1"));
  EXPECT_TRUE(field(ris.next().value_or(""), "MSA", 3).ends_with(" ack=LOCAL"));
  EXPECT_EQ(intake.count(), 0u);
  Exam exam = exam_of("A1");
  exam.local.room = 1;
  mllp_listener->local_sender().send(notice_of(exam), ignore_outcome);
  EXPECT_EQ(field(results.accept().next().value_or(""), "ORC", 1), "OK");
}

TEST_F(LocalRoomListener, AStoredReportGoesOutAsPreliminary) {
  lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A1", ExamState::reading)}; };
  local.reports = {{PersonId{1}, FedTime{1}, Sign{first_exam, {}, ReportId{7}, "Occlusion M1."}}};
  mllp_listener->second_passed();
  const std::string report = results.accept().next().value_or("");
  EXPECT_EQ(field(report, "OBR", 25), "P");
  EXPECT_NE(report.find("Occlusion M1."), std::string::npos);
}

TEST_F(LocalRoomListener, AStoredReportIsDatedByTheCorrectedClock) {
  lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A1", ExamState::reading)}; };
  const FedTime written{1'773'486'000'000};  // 12:00 in Paris
  local.reports = {{PersonId{1}, written, Sign{first_exam, {}, ReportId{7}, "Occlusion M1."}}};
  mllp_listener->clock_is({Millis{} - 10_min});
  mllp_listener->second_passed();
  EXPECT_EQ(field(results.accept().next().value_or(""), "MSH", 7), "20260314115000+0100");
}

TEST_F(LocalRoomListener, WithdrawingALocalJobLeavesTheSharedRoomsJobForThatExam) {
  auto job = std::make_shared<DeliveryJob>();
  job->exam = first_exam;
  job->feed = "ch-alpes-ris";
  job->record = exam_of("A1", ExamState::validated);
  Report& report = job->record.reports.emplace_back();
  report.kind = ReportKind::final_;
  report.version = job->version = ReportVersion{1};
  mllp_listener->send(job, [](SendOutcome, const std::string&) {});
  mllp_listener->local_sender().withdraw(job->exam, job->version, job->recipient);
  EXPECT_EQ(field(results.accept().next().value_or(""), "OBR", 25), "F");
}

}  // namespace
}  // namespace vigie::door
