// What orders become in the room, and what hospitals are told beside the acknowledgement.
#include <atomic>

#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/link_monitor.hpp"
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

settings::FeedSettings with_results(const Hospital& hospital) {
  auto feed = alpes();
  feed.results = settings::ResultsAddress{false, {"127.0.0.1", hospital.port()}};
  return feed;
}

TEST(OrderRun, SeveralOrdersAreOneSubmit) {
  Bench bench;
  Socket ris = bench.connect();
  ris.message(msh("M1") + pid + order_group("A1") + order_group("A2"));
  ASSERT_TRUE(bench.intake.wait_for(1));
  EXPECT_EQ(bench.intake.as<Submit>(0).requests.size(), 2u);
  Answer answer = accepted();
  answer.exams = {make_exam_id(marseille, 1), make_exam_id(marseille, 2)};
  bench.intake.answer(0, answer);
  const std::string text = field(ris.next().value_or(""), "MSA", 3);
  for (const ExamId id : answer.exams) {
    EXPECT_NE(text.find(exam_number(*directory(), id)), std::string::npos) << text;
  }
}

TEST(OrderRun, AMixedMessageThatCancelsAnUnknownOrderCreatesNoExam) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return refused(Errc::unknown_key_order); };
  Socket ris = bench.connect();
  ris.message(msh("M1") + pid + order_group("A1") + order_group("A2", "CA"));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AE");
  EXPECT_EQ(bench.intake.count(), 0u);
}

TEST(OrderRun, AnOrderIsNotCalledUnknownWhileTheReadBarrierFails) {
  Bench bench;
  bench.lookup.barrier_result = Errc::no_leader;
  Socket ris = bench.connect();
  ris.message(msh("M1") + order_group("A1", "XO", ""));  // no patient, so it is no new order
  EXPECT_TRUE(ris.is_reset());
  EXPECT_TRUE(bench.metrics.reaches("vigie_messages_rejected_total mllp no_leader", 1));
}

TEST(OrderRun, AnExamThatKeepsChangingIsRetriedABoundedNumberOfTimes) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return refused(Errc::stale); };
  bench.lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A1")}; };
  Socket ris = bench.connect();
  ris.message(order("M2", "A1", "XO", "SC"));
  EXPECT_TRUE(ris.is_reset());
  EXPECT_EQ(bench.intake.count(), 3u);
}

TEST(OrderRun, AChangeOfAnUnknownOrderIsAskedForWithTheOthers) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  Socket ris = bench.connect();
  ris.message(msh("M1") + pid + order_group("A1") + order_group("A2", "XO"));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  EXPECT_EQ(bench.intake.as<Submit>(0).requests.size(), 2u);
}

TEST(OrderRun, AStatusOfAnUnknownOrderIsWhatTheFeedSays) {
  using Unknown = settings::FeedUnknownStatus;
  for (const auto& [says, answer] : {std::pair{Unknown::request, "AA"}, {Unknown::refuse, "AE"}}) {
    auto feed = alpes();
    feed.unknown_status = says;
    Bench bench({feed});
    bench.intake.rule = [](const Command& command) {
      return std::holds_alternative<Submit>(command) ? accepted()
                                                     : refused(Errc::unknown_key_order);
    };
    Socket ris = bench.connect();
    ris.message(order("M1", "A1", "SC", "IP"));
    EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), answer);
  }
}

TEST(OrderRun, AMixedMessageSubmitsFirst) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  bench.lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A2")}; };
  Socket ris = bench.connect();
  ris.message(msh("M1") + pid + order_group("A2", "XO") + order_group("A1"));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  EXPECT_EQ(bench.intake.as<Submit>(0).requests[0].key.number, "A1");
  EXPECT_EQ(bench.intake.as<Amend>(1).request.key.number, "A2");
}

TEST(OrderRun, AHospitalIsAnsweredInTheSetThatItWrites) {
  Hospital hospital;
  auto feed = with_results(hospital);
  feed.protocol_ack = settings::FeedProtocolAck::client;
  Bench bench({feed});
  bench.intake.rule = [](const Command&) { return accepted(); };
  Exam exam = exam_of("A1");  // its order was in ASCII
  exam.protocol = "AVC-TDM v3";
  Socket ris = bench.connect();
  std::optional<Socket> results;
  const auto charset_after = [&](const std::string& id, const std::string& given) {
    ris.message(msh(id) + "PID|1||88123^^^CHALPES^PI||DURAND^" + given + "\rORC|NW|" + id +
                "\rOBR|1|" + id + "||TDM\r");
    EXPECT_TRUE(ris.next());
    ++exam.protocol_version;
    exam.state_since = exam.state_since + 1_s;
    bench.door.send(notice_of(exam), ignore_outcome);
    if (!results) results.emplace(hospital.accept());
    const std::string told = results->next().value_or("");
    results->message(ack_to(told));
    return field(told, "MSH", 18);
  };
  EXPECT_EQ(charset_after("M1", "Zoe"), "UNICODE UTF-8");
  EXPECT_EQ(charset_after("M2", "Zo\xE9"), "8859/1") << "whatever it says";
  bench.door.directory_changed(directory());
  EXPECT_EQ(charset_after("M3", "Zoe"), "8859/1") << "in ASCII";
}

TEST(OrderRun, AnAmendmentKeepsWhatItDoesNotRepeat) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  bench.lookup.rule = [](const ExamQuery& query) {
    return query.ref.key.number == "A1" ? std::vector{exam_of("A1")} : std::vector<Exam>{};
  };
  Socket ris = bench.connect();
  ris.message(order("M2", "A1", "XO", "SC"));
  ASSERT_TRUE(ris.next());
  const auto sealed = hl7::unseal(bench.intake.as<Amend>(0).request.sealed);
  ASSERT_TRUE(sealed);
  ASSERT_EQ(sealed->context.size(), 1u);
  EXPECT_EQ(sealed->context[0].text, "AVC ?");
  EXPECT_EQ(sealed->identity.given, "Zoé");
}

TEST(OrderRun, AnExaminationDoneNamesItsImages) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  bench.lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A1")}; };
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "SC", "IP"));
  ASSERT_TRUE(ris.next());
  EXPECT_EQ(bench.intake.as<AcquisitionStarted>(bench.intake.count() - 1).exam.key.number, "A1");
  ris.message(order("M2", "A1", "XO", "CM") + "IPC|ACC7||1.2.250.1.213.4.5.77.1\r");
  ASSERT_TRUE(ris.next());
  const auto complete = bench.intake.as<AcquisitionComplete>(bench.intake.count() - 1);
  EXPECT_EQ(complete.exam.key.number, "A1");
  EXPECT_EQ(complete.accessions, std::vector<std::string>{"ACC7"});
  EXPECT_EQ(complete.studies, std::vector<std::string>{"1.2.250.1.213.4.5.77.1"});
}

// domain F16
TEST(OrderRun, AnExaminationDoneBringsItsContrastToTheReader) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  bench.lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A1")}; };
  Socket ris = bench.connect();
  ris.message(order("M2", "A1", "XO", "CM") + "OBX|1|NM|29463-7^Body weight^LN||71|kg|||||O\r");
  ASSERT_TRUE(ris.next());
  ASSERT_EQ(bench.intake.count(), 2u);
  const auto sealed = hl7::unseal(bench.intake.as<Amend>(0).request.sealed);
  ASSERT_TRUE(sealed);
  EXPECT_EQ(sealed->context.size(), 2u);
  EXPECT_EQ(bench.intake.as<AcquisitionComplete>(1).exam.key.number, "A1");
}

TEST(OrderRun, AnIdentityCorrectionReachesEveryOpenExamOfThePatient) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  const PatientKey patient = hospital::patient_key("essai", LegalEntityId{111}, "88123");
  bench.lookup.rule = [patient](const ExamQuery& query) {
    if (!query.sealed_has.empty()) return std::vector<Exam>{};  // no number was merged
    EXPECT_EQ(query.patient, patient);
    std::vector exams = {exam_of("A1"), exam_of("A2", ExamState::cancelled),
                         exam_of("A3", ExamState::reading)};
    for (std::size_t i = 0; i < exams.size(); ++i) exams[i].id = make_exam_id(marseille, i + 1);
    return exams;
  };
  Socket ris = bench.connect();
  ris.message(msh("M1", "CHALPES", "ADT^A08^ADT_A01") +
              "PID|1||88123^^^CHALPES^PI||DUPONT^Zoé^^^^^L||19800229|F\r");
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  ASSERT_EQ(bench.intake.count(), 2u);
  for (const std::size_t i : {0, 1}) {
    const auto amend = bench.intake.as<Amend>(i);
    EXPECT_EQ(amend.request.key.number, i == 0 ? "A1" : "A3");
    EXPECT_EQ(amend.request.asked, Urgency::p3);
    const auto sealed = hl7::unseal(amend.request.sealed);
    ASSERT_TRUE(sealed);
    EXPECT_EQ(sealed->identity.birth_name, "DUPONT");
    EXPECT_EQ(sealed->orc2, (i == 0 ? "A1" : "A3") + std::string("^RIS"));
  }
}

TEST(OrderRun, AnIdentityCorrectionOfAStrangerIsTakenNote) {
  Bench bench;
  Socket ris = bench.connect();
  ris.message(msh("M1", "CHALPES", "ADT^A08^ADT_A01") +
              "PID|1||999^^^CHALPES^PI||DUPONT^Zoé^^^^^L\r");
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  EXPECT_EQ(bench.intake.count(), 0u);
}

TEST(OrderRun, AnUltrasoundIsTakenAndTheRecourseIsToldInAMessage) {
  Hospital hospital;
  Bench bench({with_results(hospital)});
  bench.intake.rule = [](const Command&) {
    Answer answer = accepted();
    answer.text = "CHU Nord, 04 91 00 00 00";
    return answer;
  };
  bench.lookup.rule = [](const ExamQuery& query) {
    if (query.ref.id != first_exam) return std::vector<Exam>{};
    Exam exam = exam_of("A1", ExamState::refused);
    exam.request.modality = Modality::us;
    exam.reason = "CHU Nord, 04 91 00 00 00";
    return std::vector{exam};
  };
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "NW", "SC", "US"));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  EXPECT_EQ(bench.intake.as<NotifySender>(bench.intake.count() - 1),
            (NotifySender{first_exam, "ch-alpes-ris"}));
}

TEST(OrderRun, AnUltrasoundIsAnErrorForAFeedThatCannotBeTold) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return accepted(); };
  bench.lookup.rule = [](const ExamQuery&) {
    Exam exam = exam_of("A1", ExamState::refused);
    exam.request.modality = Modality::us;
    exam.reason = "CHU Nord, 04 91 00 00 00";
    return std::vector{exam};
  };
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "NW", "SC", "US"));
  const std::string ack = ris.next().value_or("");
  EXPECT_EQ(field(ack, "MSA", 1), "AE");
  EXPECT_NE(field(ack, "ERR", 8).find("CHU Nord"), std::string::npos);
  // Among several orders nothing is stored.
  ris.message(msh("M2") + pid + order_group("A2") + order_group("A3", "NW", "SC", "US"));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AE");
  EXPECT_EQ(bench.intake.count(), 1u);
}

TEST(OrderRun, ACancelInTimeIsConfirmedInAMessage) {
  Hospital hospital;
  Bench bench({with_results(hospital)});
  bench.intake.rule = [](const Command&) { return accepted(); };
  bench.lookup.rule = [](const ExamQuery&) {
    return std::vector{exam_of("A1", ExamState::cancelled)};
  };
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "CA", ""));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  EXPECT_EQ(bench.intake.as<Cancel>(0).exam.key.number, "A1");
  EXPECT_EQ(bench.intake.as<NotifySender>(bench.intake.count() - 1),
            (NotifySender{first_exam, "ch-alpes-ris"}));
}

TEST(OrderRun, ACancelTooLateIsTakenAndToldImpossible) {
  Hospital hospital;
  Bench bench({with_results(hospital)});
  bench.intake.rule = [](const Command& command) {
    return std::holds_alternative<Cancel>(command) ? refused(Errc::acquisition_begun, first_exam)
                                                   : Answer{};
  };
  bench.lookup.rule = [](const ExamQuery&) {
    return std::vector{exam_of("A1", ExamState::acquiring)};
  };
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "CA", ""));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA");
  EXPECT_EQ(bench.intake.as<NotifySender>(bench.intake.count() - 1),
            (NotifySender{first_exam, "ch-alpes-ris"}));
}

TEST(OrderRun, ACancelTooLateIsAnErrorForAFeedThatCannotBeTold) {
  Bench bench;
  bench.intake.rule = [](const Command&) { return refused(Errc::acquisition_begun, first_exam); };
  bench.lookup.rule = [](const ExamQuery&) { return std::vector{exam_of("A1")}; };
  Socket ris = bench.connect();
  ris.message(order("M1", "A1", "CA", ""));
  EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), "AE");
  EXPECT_EQ(bench.intake.count_of<Cancel>(), 1);
  EXPECT_EQ(bench.intake.count_of<NotifySender>(), 0);
}

TEST(OrderRun, AProtocolIsToldToFeedsWhoseTechnologistsAnswer) {
  Hospital hospital;
  auto feed = with_results(hospital);
  feed.protocol_ack = settings::FeedProtocolAck::client;
  Bench bench({feed});
  Exam exam = exam_of("A1");
  exam.protocol = "AVC-TDM v3";
  bench.door.send(notice_of(exam), ignore_outcome);
  Socket results = hospital.accept();
  const std::string told = results.next().value_or("");
  EXPECT_EQ(field(told, "ORC", 1), "OK");
  EXPECT_NE(told.find("AVC-TDM v3"), std::string::npos);
}

TEST(OrderRun, ARevisedProtocolIsSentWithItsInstructionsUnderANewId) {
  Hospital hospital;
  auto feed = with_results(hospital);
  feed.protocol_ack = settings::FeedProtocolAck::client;
  Bench bench({feed});
  const auto notify = [&](std::uint16_t version, const std::string& text) {
    Exam exam = exam_of("A1");
    exam.protocol = "AVC-TDM v3";
    exam.protocol_version = version;
    exam.instructions = text;
    bench.door.send(notice_of(exam), ignore_outcome);
  };
  notify(1, "Temps portal|bras levés");
  Socket results = hospital.accept();
  const std::string first = results.next().value_or("");
  EXPECT_EQ(field(first, "OBX", 5), "AVC-TDM v3\\.br\\Consignes : Temps portal\\F\\bras levés");
  results.message(ack_to(first));
  notify(2, "Sans injection");
  const std::string second = results.next().value_or("");
  EXPECT_EQ(field(second, "OBX", 5), "AVC-TDM v3\\.br\\Consignes : Sans injection");
  EXPECT_NE(field(first, "MSH", 10), field(second, "MSH", 10));
}

TEST(OrderRun, WhatIsToldHasTheHospitalsTimeAlsoAfterTheClockWasCorrected) {
  Hospital hospital;
  auto feed = with_results(hospital);
  feed.protocol_ack = settings::FeedProtocolAck::client;
  Bench bench({feed});
  const auto reunion = directory_in("Indian/Reunion");
  bench.door.directory_changed(reunion);
  const auto notice = notice_of(exam_of("A1"), protocol_message, feed.name, *reunion);
  notice->dates = {Millis{} - 10_min};
  bench.door.send(notice, ignore_outcome);
  Socket results = hospital.accept();
  EXPECT_EQ(field(results.next().value_or(""), "MSH", 7), "20260314145000+0400");
}

TEST(Silence, IsJudgedByTheHospitalsClock) {
  hospital::LiveFeed feed;
  feed.settings.silent_after = {{settings::Band::evening, 90_min}, {settings::Band::night, 6_h}};
  const UtcTime evening{1'773'518'400'000};  // 20:00 UTC, 21:00 in Paris
  EXPECT_EQ(hospital::silence_allowed(feed, evening), 90_min);
  feed.clock = delivery::LocalClock({{UtcTime{}, 4_h}});  // past midnight
  EXPECT_EQ(hospital::silence_allowed(feed, evening), 6_h);
  feed.clock = delivery::LocalClock({{UtcTime{}, Millis{} - 10_h}});  // in the morning
  EXPECT_EQ(hospital::silence_allowed(feed, evening), 0_ms);
}

TEST(FeedMap, GivesTheMappingWhatSettingsAndDirectorySay) {
  auto feed = alpes();
  feed.charset = "8859/15";
  feed.text = FeedText::tx;
  feed.profile = FeedProfile::tlr;
  const hl7::Feed mapped = hospital::map_feed(feed, *directory(), FederationMode::training);
  ASSERT_EQ(mapped.establishments.size(), 1u);
  EXPECT_EQ(mapped.establishments[0].legal_entity, LegalEntityId{111});
  EXPECT_EQ(mapped.establishments[0].finess, std::vector<std::string>{"050000116"});
  EXPECT_EQ(mapped.establishments[0].aliases, (std::vector<std::string>{"ch-alpes", "CHALPES"}));
  EXPECT_EQ(mapped.authority, "ch-alpes-ris");
  EXPECT_EQ(mapped.charset, hl7::Charset::latin9);
  EXPECT_EQ(mapped.text, FeedText::tx);
  EXPECT_EQ(mapped.profile, FeedProfile::tlr);
  EXPECT_EQ(mapped.federation, FederationMode::training);
  EXPECT_EQ(mapped.doors, (std::vector<std::string>{"marseille", "bordeaux"}));
  EXPECT_TRUE(hospital::is_door(feed, *directory(), "bordeaux"));
  EXPECT_FALSE(hospital::is_door(feed, *directory(), "lyon"));
}

TEST(FeedMap, APatientKeyDependsOnFederationEntityAndNumber) {
  const PatientKey key = hospital::patient_key("essai", LegalEntityId{1}, "88123");
  EXPECT_EQ(key, hospital::patient_key("essai", LegalEntityId{1}, "88123"));
  EXPECT_NE(key, hospital::patient_key("autre", LegalEntityId{1}, "88123"));
  EXPECT_NE(key, hospital::patient_key("essai", LegalEntityId{2}, "88123"));
  EXPECT_NE(key, hospital::patient_key("essai", LegalEntityId{1}, "88124"));
  EXPECT_FALSE(hospital::patient_key("essai", LegalEntityId{1}, ""));
}

}  // namespace
}  // namespace vigie::door
