// Reports on their way to a hospital: the same bytes until it has acknowledged them.
#include <algorithm>
#include <future>
#include <stdexcept>

#include "messages/support/text.hpp"
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

/// Outcomes, in order.
class Outcomes {
 public:
  std::function<void(SendOutcome, std::string)> note() {
    return [this](SendOutcome outcome, std::string detail) {
      const std::lock_guard lock(mutex_);
      seen_.emplace_back(outcome, std::move(detail));
      changed_.notify_all();
    };
  }
  /// The `i`-th outcome; unknown_feed with "nothing" when none comes in time.
  std::pair<SendOutcome, std::string> at(std::size_t i) {
    std::unique_lock lock(mutex_);
    if (!changed_.wait_for(lock, patience, [&] { return seen_.size() > i; })) {
      return {SendOutcome::unknown_feed, "nothing"};
    }
    return seen_[i];
  }
  bool reaches(SendOutcome wanted) {
    std::unique_lock lock(mutex_);
    return changed_.wait_for(lock, patience, [&] {
      return std::ranges::any_of(seen_, [&](const auto& one) { return one.first == wanted; });
    });
  }
  std::size_t count() {
    const std::lock_guard lock(mutex_);
    return seen_.size();
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::vector<std::pair<SendOutcome, std::string>> seen_;
};

std::shared_ptr<const DeliveryJob> job(std::uint64_t sequence = 1, std::string text = "RAS") {
  auto out = std::make_shared<DeliveryJob>();
  out->exam = make_exam_id(marseille, sequence);
  out->exam_number = exam_number(*directory(), out->exam);
  out->version = ReportVersion{1};
  out->feed = "ch-alpes-ris";
  out->author = "Dr A. MARTIN";
  out->author_rpps = "10101010101";
  out->record.id = out->exam;
  out->record.request.establishment = EstablishmentId{11};
  out->record.signed_at = FedTime{1'773'486'000'000};
  out->record.request.key = {{111}, "RIS", "A" + std::to_string(sequence)};
  Report report;
  report.version = out->version;
  report.kind = ReportKind::final_;
  report.at = out->record.signed_at;
  report.text = std::move(text);
  out->record.reports = {report};
  return out;
}

DoorTimes quick() {
  DoorTimes times;
  times.backoff_min = 1_ms;
  times.backoff_first_max = 5_ms;
  return times;
}

settings::FeedSettings sending_to(const Hospital& hospital) {
  auto feed = alpes();
  feed.results = settings::ResultsAddress{false, {"127.0.0.1", hospital.port()}};
  return feed;
}

TEST(MllpClient, DeliversAndReportsTheAcknowledgement) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(), outcomes.note());
  Socket results = hospital.accept();
  const std::string report = results.next().value_or("");
  EXPECT_EQ(field(report, "MSH", 9).substr(0, 7), "ORU^R01");
  EXPECT_EQ(field(report, "MSH", 10).size(), 20u);
  EXPECT_EQ(field(report, "ORC", 2), "A1^RIS");
  EXPECT_EQ(field(report, "ORC", 3), job()->exam_number);
  EXPECT_EQ(field(report, "OBR", 25), "F");
  EXPECT_NE(report.find("RAS"), std::string::npos);
  EXPECT_EQ(outcomes.count(), 0u);
  results.message(ack_to(report));
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::delivered);
}

TEST(MllpClient, HasOneMessageOutstanding) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(1), outcomes.note());
  bench.door.send(job(2), outcomes.note());
  Socket results = hospital.accept();
  for (const char* number : {"A1^RIS", "A2^RIS"}) {
    const std::string report = results.next().value_or("");
    EXPECT_EQ(field(report, "ORC", 2), number);
    results.message(ack_to(report));
  }
  EXPECT_EQ(outcomes.at(1).first, SendOutcome::delivered);
}

TEST(MllpClient, AnAnswerToAnotherMessageClosesAndTheSameBytesComeAgain) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(), outcomes.note());
  Socket first = hospital.accept();
  const std::string report = first.next().value_or("");
  first.message(ack_to(report, "AA", "ANOTHER"));
  EXPECT_TRUE(first.is_closed());
  Socket second = hospital.accept();
  EXPECT_EQ(second.next().value_or(""), report);
  EXPECT_EQ(outcomes.count(), 0u);
  second.message(ack_to(report));
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::delivered);
}

TEST(MllpClient, SilenceClosesAndTheSameBytesComeAgain) {
  Hospital hospital;
  DoorTimes times = quick();
  times.ack_max = 30_ms;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, times);
  bench.door.send(job(), outcomes.note());
  Socket first = hospital.accept();
  const std::string report = first.next().value_or("");
  EXPECT_TRUE(first.is_closed());
  EXPECT_EQ(hospital.accept().next().value_or(""), report);
}

TEST(MllpClient, AHospitalThatHangsUpGetsTheSameBytesAgain) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(), outcomes.note());
  std::string report;
  for (int i = 0; i < 5; ++i) {
    Socket results = hospital.accept();
    const std::string seen = results.next().value_or("");
    if (i > 0) {
      EXPECT_EQ(seen, report);
    }
    report = seen;
  }
  Socket last = hospital.accept();
  EXPECT_EQ(last.next().value_or(""), report);
  last.message(ack_to(report));
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::unanswered);
  EXPECT_TRUE(outcomes.reaches(SendOutcome::delivered));
}

TEST(MllpClient, ARefusalIsReportedWithItsTextAndTheSameBytesComeUntilAccepted) {
  for (const std::string code : {"AE", "AR", "CE", "CR"}) {
    Hospital hospital;
    Outcomes outcomes;
    Bench bench({sending_to(hospital)}, quick());
    bench.door.send(job(), outcomes.note());
    Socket results = hospital.accept();
    const std::string report = results.next().value_or("");
    std::string ack = ack_to(report, code);
    ack.insert(ack.size() - 1, "|patient inconnu");
    for (int refusals = 1; refusals <= 12; ++refusals) {
      results.message(ack);
      ASSERT_EQ(results.next().value_or(""), report);
      EXPECT_EQ(outcomes.count() > 0, refusals >= 3);
    }
    EXPECT_EQ(outcomes.at(0), (std::pair{SendOutcome::refused, code + " patient inconnu"}));
    results.message(ack_to(report));
    EXPECT_TRUE(outcomes.reaches(SendOutcome::delivered));
  }
}

TEST(MllpClient, ARetryIsNotSentOnceAnotherCentreOwnsTheRow) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  auto recorded = std::make_shared<DeliveryJob>(*job());
  recorded->index = LogIndex{9};
  recorded->record.deliveries = {{.version = recorded->version, .owner = marseille}};
  Exam exam = recorded->record;
  bench.lookup.rule = [exam](const ExamQuery&) { return std::vector{exam}; };
  bench.door.send(recorded, outcomes.note());
  Socket results = hospital.accept();
  const std::string report = results.next().value_or("");
  exam.deliveries[0].owner = SiteId{2};
  bench.lookup.rule = [exam](const ExamQuery&) { return std::vector{exam}; };
  results.message(ack_to(report, "AR"));
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::outdated);
  bench.door.send(job(2), outcomes.note());
  EXPECT_EQ(field(results.next().value_or(""), "ORC", 2), "A2^RIS");
}

TEST(MllpClient, ACommitAcceptIsWaitedOn) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(), outcomes.note());
  Socket results = hospital.accept();
  const std::string report = results.next().value_or("");
  results.raw(hl7::frame(ack_to(report, "CA")) + hl7::frame(ack_to(report, "AA")));
  EXPECT_EQ(outcomes.at(0), (std::pair{SendOutcome::delivered, std::string("AA")}));
}

TEST(MllpClient, ACommitAcceptAloneIsADeliveryAfterAWhile) {
  Hospital hospital;
  DoorTimes times = quick();
  times.application_max = 30_ms;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, times);
  bench.door.send(job(), outcomes.note());
  Socket results = hospital.accept();
  results.message(ack_to(results.next().value_or(""), "CA"));
  EXPECT_EQ(outcomes.at(0), (std::pair{SendOutcome::delivered, std::string("CA")}));
}

TEST(MllpClient, AnErrorAfterACommitAcceptNeedsANewId) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(), outcomes.note());
  Socket results = hospital.accept();
  const std::string report = results.next().value_or("");
  results.message(ack_to(report, "CA"));
  results.message(ack_to(report, "AE") + "ERR|||101\r");
  EXPECT_EQ(outcomes.at(0), (std::pair{SendOutcome::refused_after_commit, std::string("AE")}));
}

TEST(MllpClient, AHospitalWhoseAnswersNameNothingGetsOneConnectionAReport) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(1), outcomes.note());
  bench.door.send(job(2), outcomes.note());
  Socket shared = hospital.accept();
  const std::string first = shared.next().value_or("");
  shared.message(ack_to(first, "AA", "?"));
  EXPECT_TRUE(shared.is_closed());
  for (const char* code : {"AA", "AE", "AE", "AE"}) {
    Socket own = hospital.accept();
    EXPECT_EQ(own.next().value_or("") == first, code == std::string("AA"));
    own.message(ack_to(first, code, "?") + "ERR|||101|W\r");
    EXPECT_TRUE(own.is_closed());
  }
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::delivered);
  EXPECT_EQ(outcomes.at(1).first, SendOutcome::refused);
}

TEST(MllpClient, AReportThatIsNeverAnsweredDoesNotKeepTheNext) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(1), outcomes.note());
  bench.door.send(job(2), outcomes.note());
  while (!HasFailure()) {  // it hangs up on the first, however often it comes
    Socket results = hospital.accept();
    const std::string report = results.next().value_or("");
    if (field(report, "ORC", 2) != "A2^RIS") continue;
    results.message(ack_to(report));
    EXPECT_TRUE(outcomes.reaches(SendOutcome::delivered));
    break;
  }
}

/// A hospital that serves one connection after the other, as simple listeners do.
/// @param answer Of a report and its order number; nothing: it says nothing.
/// @return In what order the first of each of `count` reports came.
std::vector<std::string> arrivals(
    Hospital& hospital, std::size_t count,
    const std::function<std::optional<std::string>(const std::string&, const std::string&)>&
        answer) {
  std::vector<std::string> seen;
  while (seen.size() < count) {
    Socket connection = hospital.accept();
    while (const auto report = connection.next()) {
      const std::string number = field(*report, "ORC", 2);
      if (std::find(seen.begin(), seen.end(), number) == seen.end()) seen.push_back(number);
      if (const auto said = answer(*report, number)) connection.message(*said);
      if (seen.size() == count) break;
    }
  }
  return seen;
}

TEST(MllpClient, WhateverAHospitalAnswersAllReportsArrive) {
  using Said = std::optional<std::string>;
  const auto is_first = [](const std::string& number) { return number == "A1^RIS"; };
  const std::pair<const char*, std::function<Said(const std::string&, const std::string&)>>
      hospitals[] = {
          {"CA alone", [](auto& report, auto&) { return Said(ack_to(report, "CA")); }},
          {"nothing", [](auto&, auto&) { return Said(); }},
          {"another's id", [](auto& report, auto&) { return Said(ack_to(report, "AA", "X1")); }},
          {"one refused",
           [&](auto& report, auto& n) { return Said(ack_to(report, is_first(n) ? "AE" : "AA")); }},
          {"one refused for now",
           [&](auto& report, auto& n) { return Said(ack_to(report, is_first(n) ? "AR" : "AA")); }},
          {"one not answered",
           [&](auto& report, auto& n) { return is_first(n) ? Said() : Said(ack_to(report)); }},
          {"one misunderstood",
           [&](auto& report, auto& n) { return Said(is_first(n) ? "MSH|?" : ack_to(report)); }}};
  for (const auto& [name, answer] : hospitals) {
    SCOPED_TRACE(name);
    Hospital hospital;
    DoorTimes times = quick();  // but 30 s for an answer
    times.slow_after = 10_ms;
    Outcomes outcomes;  // outlives the door, which goes on
    Bench bench({sending_to(hospital)}, times);
    for (const std::uint64_t sequence : {1u, 2u, 3u, 4u, 5u, 6u}) {
      bench.door.send(job(sequence), outcomes.note());
    }
    EXPECT_EQ(arrivals(hospital, 6, answer).size(), 6u);
  }
}

TEST(MllpClient, APreliminaryReportGoesToFeedsThatWantIt) {
  Hospital wanting, other;
  auto deaf = pau();  // a recipient of the same hospital, in the next lines
  deaf.results = settings::ResultsAddress{false, {"127.0.0.1", other.port()}};
  deaf.preliminary = false;
  Bench bench({sending_to(wanting), deaf}, quick());
  auto both = std::make_shared<Directory>(*directory());
  both->establishments[0].recipients = {"ch-pau-ris", "ch-alpes-ris"};
  bench.door.directory_changed(both);
  Exam exam = job()->record;
  exam.reports[0].kind = ReportKind::preliminary;
  for (const std::string& feed : both->establishments[0].recipients) {
    bench.door.send(notice_of(exam, preliminary_version, feed, *both), ignore_outcome);
  }
  const std::string told = wanting.accept().next().value_or("");
  EXPECT_EQ(field(told, "OBR", 25), "P");
  pollfd nobody{other.fd(), POLLIN, 0};
  EXPECT_EQ(::poll(&nobody, 1, 0), 0);  // it would have been told first
}

TEST(MllpClient, ReportsHaveTheHospitalsTime) {
  for (const auto& [zone, time] : {std::pair{"Europe/Paris", "20260314120000+0100"},
                                   std::pair{"Indian/Reunion", "20260314150000+0400"},
                                   std::pair{"Pacific/Tahiti", "20260314010000-1000"}}) {
    Hospital hospital;
    Outcomes outcomes;
    Bench bench({sending_to(hospital)}, quick());
    bench.door.directory_changed(directory_in(zone));
    bench.door.send(job(), outcomes.note());
    Socket results = hospital.accept();
    EXPECT_EQ(field(results.next().value_or(""), "MSH", 7), time);
  }
}

TEST(MllpClient, WaitsForAHospitalThatIsDown) {
  auto hospital = std::make_unique<Hospital>();
  const auto feed = sending_to(*hospital);
  hospital.reset();
  Outcomes outcomes;
  Bench bench({feed}, quick());
  bench.door.send(job(1), outcomes.note());
  bench.door.withdraw(job(1)->exam, ReportVersion{1}, 0);
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::withdrawn);
}

TEST(MllpClient, DoesNotTakeBackWhatIsOnItsWay) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({sending_to(hospital)}, quick());
  bench.door.send(job(1), outcomes.note());
  bench.door.send(job(2), outcomes.note());
  Socket results = hospital.accept();
  const std::string report = results.next().value_or("");
  bench.door.withdraw(job(1)->exam, ReportVersion{1}, 0);
  bench.door.withdraw(job(2)->exam, ReportVersion{1}, 0);
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::withdrawn);  // the second
  results.message(ack_to(report));
  EXPECT_EQ(outcomes.at(1).first, SendOutcome::delivered);
}

TEST(MllpClient, SaysSoWhenAFeedIsNotHere) {
  Bench bench;  // no results address
  Outcomes outcomes;
  bench.door.send(job(), outcomes.note());
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::unknown_feed);
  auto elsewhere = std::make_shared<DeliveryJob>(*job());
  elsewhere->feed = "ch-inconnu";
  bench.door.send(elsewhere, outcomes.note());
  EXPECT_EQ(outcomes.at(1).first, SendOutcome::unknown_feed);
}

TEST(MllpClient, ResolvesNames) {
  Hospital hospital;
  auto feed = sending_to(hospital);
  feed.results->endpoint.host = "LOCALHOST";  // not the short cut
  Outcomes outcomes;
  Bench bench({feed}, quick(), true, NameResolver::system_lookup);
  bench.door.send(job(), outcomes.note());
  Socket results = hospital.accept();
  const std::string report = results.next().value_or("");
  results.message(ack_to(report));
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::delivered);
}

settings::FeedSettings wanting_pdf(const Hospital& hospital) {
  auto feed = sending_to(hospital);
  feed.cda = true;
  feed.cda_format = settings::FeedCdaFormat::pdf;
  return feed;
}

std::shared_ptr<const DeliveryJob> job_with_patient(std::uint64_t sequence) {
  auto out = std::make_shared<DeliveryJob>(*job(sequence));
  hl7::Sealed sealed;
  sealed.orc2 = "A" + std::to_string(sequence);
  sealed.identity.birth_date = "19800229";
  out->record.request.sealed = hl7::seal(sealed).value();
  return out;
}

/// Receives and acknowledges one report. @return Its order number, and the type of its CDA's body.
std::string receive_document(Socket& results) {
  const std::string report = results.next().value_or("");
  results.message(ack_to(report));
  const std::size_t begin = report.find("Base64^") + 7;
  const std::string xml =
      support::from_base64(report.substr(begin, report.find('|', begin) - begin)).value_or("");
  const std::size_t type = xml.find("mediaType=\"") + 11;
  return field(report, "ORC", 2) + " " + xml.substr(type, xml.find('"', type) - type);
}

/// Its first rendering lasts until the test ends it.
struct SlowRenderer {
  std::promise<Result<std::string>> first;
  std::atomic<int> calls = 0;
  pdf::Renderer function() {
    return [this, result = first.get_future().share()](const delivery::PrintedReport&) {
      if (++calls > 1) return Result<std::string>("%PDF-");
      const bool has_ended = result.wait_for(patience) == std::future_status::ready;
      return has_ended ? result.get() : Result<std::string>(Error{Errc::io_error, "forgotten"});
    };
  }
};

TEST(ReportPdf, RenderingDelaysNoOrderAndKeepsTheOrderOfReports) {
  Hospital hospital;
  SlowRenderer renderer;
  Outcomes outcomes;
  Bench bench({wanting_pdf(hospital)}, quick(), true, no_names, renderer.function());
  for (const std::uint64_t n : {1u, 2u, 3u}) bench.door.send(job_with_patient(n), outcomes.note());
  bench.door.withdraw(make_exam_id(marseille, 2), ReportVersion{1}, 0);
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::withdrawn);
  bench.intake.rule = [](const Command&) { return accepted(); };
  Socket orders = bench.connect();
  orders.message(order("M1", "B1"));
  EXPECT_EQ(field(orders.next().value_or(""), "MSA", 1), "AA");
  renderer.first.set_value(std::string("%PDF-"));
  Socket results = hospital.accept();
  EXPECT_EQ(receive_document(results), "A1 application/pdf");
  EXPECT_EQ(receive_document(results), "A3 application/pdf");
  EXPECT_TRUE(bench.metrics.reaches("vigie_report_pdfs_total ok", 2));
}

TEST(ReportPdf, AfterAnExceptionTheReportIsDeliveredAsText) {
  Hospital hospital;
  Outcomes outcomes;
  Bench bench({wanting_pdf(hospital)}, quick(), true, no_names,
              [](const auto&) -> Result<std::string> { throw std::out_of_range("substr"); });
  bench.door.send(job_with_patient(1), outcomes.note());
  Socket results = hospital.accept();
  EXPECT_EQ(receive_document(results), "A1 text/plain");
  EXPECT_EQ(outcomes.at(0).first, SendOutcome::delivered);
}

TEST(ReportPdf, AfterAFailureTheReportIsDeliveredAsTextAndCounted) {
  for (const Errc code : {Errc::io_error, Errc::timeout}) {
    Hospital hospital;
    SlowRenderer renderer;
    Outcomes outcomes;
    Bench bench({wanting_pdf(hospital)}, quick(), true, no_names, renderer.function());
    for (const std::uint64_t n : {1u, 2u}) bench.door.send(job_with_patient(n), outcomes.note());
    renderer.first.set_value(Error{code, "broken"});
    Socket results = hospital.accept();
    const bool spares_the_next = code == Errc::timeout;
    EXPECT_EQ(receive_document(results), "A1 text/plain");
    EXPECT_EQ(receive_document(results), spares_the_next ? "A2 text/plain" : "A2 application/pdf");
    EXPECT_EQ(outcomes.at(1).first, SendOutcome::delivered);
    EXPECT_TRUE(bench.metrics.reaches("vigie_report_pdfs_total failed", spares_the_next ? 2 : 1));
  }
}

}  // namespace
}  // namespace vigie::door
