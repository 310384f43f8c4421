// The bytes of a report: equal at every door and every try.
#include "actors/core/delivery/report_message.hpp"

#include <gtest/gtest.h>

#include "actors/core/delivery/report_printing.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/cda.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::delivery {
namespace {

DeliveryJob job() {
  DeliveryJob out;
  out.exam = ExamId{77};
  out.exam_number = "MRS-7K2Q";
  out.version = ReportVersion{1};
  out.feed = "ch-alpes-ris";
  out.author = "Dr A. MARTIN";
  out.author_rpps = "10101010101";
  out.record.request.key = {{5}, "RIS", "A1"};
  out.record.request.studies = {"1.2.3"};
  out.record.signed_at = FedTime{1'773'486'000'000};
  out.dates = {2_s};
  Report report;
  report.version = ReportVersion{1};
  report.kind = ReportKind::final_;
  report.at = FedTime{1'773'486'000'000};
  report.text = "Pas de saignement.";
  out.record.reports = {report};
  return out;
}

hl7::Feed feed() {
  hl7::Feed out;
  out.name = "ch-alpes-ris";
  return out;
}

TEST(ReportMessage, TheSameJobGivesTheSameBytes) {
  const auto one = report_message(job(), feed());
  const auto two = report_message(job(), feed());
  ASSERT_TRUE(one && two);
  EXPECT_EQ(one->bytes, two->bytes);
  EXPECT_EQ(one->id.size(), 20u);
}

TEST(ReportMessage, EachVersionAndRecipientHasItsOwnId) {
  const std::string id = message_id("MRS-7K2Q", {1}, "a");
  EXPECT_EQ(id.find_first_not_of("0123456789ABCDEF"), std::string::npos);
  EXPECT_NE(id, message_id("MRS-7K2Q", {2}, "a"));
  EXPECT_NE(id, message_id("MRS-7K2Q", {1}, "b"));
  EXPECT_NE(id, message_id("MRS-7K2R", {1}, "a"));
  EXPECT_NE(id, message_id("MRS-7K2Q", {1}, "a", "refused"));
}

TEST(ReportMessage, AReportSignedAgainAfterARecoveryHasAnotherId) {
  DeliveryJob lost = job(), again = job();
  again.record.reports[0].at = again.record.reports[0].at + 60_s;
  EXPECT_NE(report_message(lost, feed())->id, report_message(again, feed())->id);
}

TEST(ReportMessage, ALaterVersionLeavesTheFirstUnchangedAndIsACorrection) {
  const auto before = report_message(job(), feed());
  DeliveryJob later = job();
  Report corrected = later.record.reports[0];
  corrected.version = ReportVersion{2};
  corrected.at = FedTime{1'773'489'600'000};
  later.record.reports.push_back(corrected);
  later.record.signed_at = corrected.at;
  const auto after = report_message(later, feed());
  ASSERT_TRUE(before && after);
  EXPECT_EQ(before->bytes, after->bytes);
  later.version = ReportVersion{2};
  const auto second = report_message(later, feed());
  ASSERT_TRUE(second);
  EXPECT_EQ(hl7::Message::parse(second->bytes, {}).value().get("OBR", 25), "C");
}

TEST(ReportMessage, AnAddendumStandsBeforeTheWholeTextOrAloneWhereTheFeedAppends) {
  DeliveryJob later = job();
  Report addendum = later.record.reports[0];
  addendum.kind = ReportKind::addendum;
  addendum.version = ReportVersion{2};
  addendum.text = "fracture costale";
  later.record.reports.push_back(addendum);
  later.version = ReportVersion{2};
  const std::string first = later.record.reports[0].text;
  const auto whole = report_message(later, feed());
  ASSERT_TRUE(whole);
  const auto message = hl7::Message::parse(whole->bytes, {}).value();
  EXPECT_EQ(message.get("OBR", 25), "C");
  const auto at = whole->bytes.find("fracture costale");
  ASSERT_NE(at, std::string::npos);
  EXPECT_NE(whole->bytes.find(first.substr(0, 6), at), std::string::npos) << "the whole after it";
  hl7::Feed appends = feed();
  appends.addendum = FeedAddendum::append;
  const auto alone = report_message(later, appends);
  ASSERT_TRUE(alone);
  EXPECT_EQ(hl7::Message::parse(alone->bytes, {}).value().get("OBR", 25), "F");
  EXPECT_EQ(alone->bytes.find(first.substr(0, 6)), std::string::npos);
  EXPECT_NE(alone->bytes.find("fracture costale"), std::string::npos) << alone->bytes;
}

TEST(ReportMessage, ASecondAddendumLeavesTheFirstInTheText) {
  DeliveryJob later = job();
  for (const auto& [version, text] : {std::pair{2, "fracture costale"}, {3, "kyste rénal"}}) {
    Report addendum = later.record.reports[0];
    addendum.kind = ReportKind::addendum;
    addendum.version.value = static_cast<decltype(addendum.version.value)>(version);
    addendum.text = text;
    later.record.reports.push_back(addendum);
    later.version = addendum.version;
  }
  const auto whole = report_message(later, feed());
  ASSERT_TRUE(whole);
  const std::size_t newest = whole->bytes.find("kyste");
  const std::size_t first = whole->bytes.find("fracture costale");
  ASSERT_NE(newest, std::string::npos);
  ASSERT_NE(first, std::string::npos) << whole->bytes;
  EXPECT_LT(newest, first);
  EXPECT_LT(first, whole->bytes.find("Pas de saignement"));
}

TEST(ReportMessage, AHospitalThatPublishesGetsADocumentOfEachVersion) {
  hl7::Feed publishes = feed();
  publishes.cda = true;
  hl7::Sealed sealed;
  sealed.identity.birth_date = "19400101";
  DeliveryJob later = job();
  later.record.request.sealed = *hl7::seal(sealed);
  const auto first = report_message(later, publishes);
  ASSERT_TRUE(first);
  EXPECT_NE(first->bytes.find("|ED|18748-4^"), std::string::npos) << first->bytes;
  Report withdrawn = later.record.reports[0];
  withdrawn.kind = ReportKind::withdrawal;
  withdrawn.version = later.version = ReportVersion{2};
  later.record.reports.push_back(withdrawn);
  const auto second = report_message(later, publishes);
  ASSERT_TRUE(second);
  EXPECT_NE(second->bytes.find("||||||D|"), std::string::npos) << second->bytes;
}

TEST(ReportMessage, AWithdrawnReportSaysSo) {
  DeliveryJob later = job();
  Report withdrawn = later.record.reports[0];
  withdrawn.kind = ReportKind::withdrawal;
  withdrawn.version = ReportVersion{2};
  withdrawn.text = "compte rendu d'un autre patient";
  later.record.reports.push_back(withdrawn);
  later.version = ReportVersion{2};
  const auto message = report_message(later, feed());
  ASSERT_TRUE(message);
  const auto parsed = hl7::Message::parse(message->bytes, {}).value();
  EXPECT_EQ(parsed.get("OBR", 25), "C");
  EXPECT_NE(message->bytes.find("|||||W|"), std::string::npos) << message->bytes;
  EXPECT_NE(message->bytes.find("autre patient"), std::string::npos) << "why, for who has read it";
}

TEST(ReportMessage, CarriesTheSigningTimeInFrenchLegalTime) {
  const auto report = report_message(job(), feed());
  ASSERT_TRUE(report);
  const auto message = hl7::Message::parse(report->bytes, {});
  ASSERT_TRUE(message);
  EXPECT_EQ(message->get("MSH", 7), "20260314120002+0100");
  EXPECT_EQ(message->get("OBR", 22), "20260314120002+0100");
}

TEST(ReportMessage, SaysWhenTheHospitalMadeTheExamination) {
  const auto exam_time = [](const std::string& said) {
    DeliveryJob done = job();
    done.record.first_image_at = FedTime{1'773'482'400'000};
    hl7::Sealed sealed;
    sealed.exam_time = said;
    done.record.request.sealed = *hl7::seal(sealed);
    const auto report = report_message(done, feed());
    return report ? hl7::Message::parse(report->bytes, {}).value().get("OBR", 7) : "";
  };
  EXPECT_EQ(exam_time("20260314103000"), "20260314103000+0100");
  EXPECT_EQ(exam_time("202607141030"), "20260714103000+0200");
  EXPECT_EQ(exam_time("20260314103000.0000+0400"), "20260314103000+0400");
  for (const char* none : {"", "20260314", "20261314103000", "demain"}) {
    EXPECT_EQ(exam_time(none), "20260314110002+0100") << "its first image, after " << none;
  }
}

TEST(ReportMessage, ATextInAnotherEncodingIsReadableAndSaysSo) {
  DeliveryJob latin = job();
  latin.record.reports[0].text =
      "H\xE9morragie m\xE9ning\xE9"
      "e";
  const auto report = report_message(latin, feed());
  ASSERT_TRUE(report);
  EXPECT_NE(report->bytes.find("Hémorragie méningée\\.br\\("), std::string::npos) << report->bytes;
  EXPECT_NE(report->bytes.find("Windows-1252"), std::string::npos) << report->bytes;
  EXPECT_EQ(report_message(job(), feed())->bytes.find("Windows-1252"), std::string::npos);
}

TEST(ReportMessage, ARequestWithoutIdentityStillGetsItsReport) {
  const auto report = report_message(job(), feed());
  ASSERT_TRUE(report);
  const auto message = hl7::Message::parse(report->bytes, {});
  ASSERT_TRUE(message);
  EXPECT_EQ(message->get("ORC", 2), "A1");
  EXPECT_EQ(message->get("ORC", 2, 1, 2), "RIS");
}

TEST(ReportMessage, AnUnknownVersionOrAnUnreadableIdentityIsAnError) {
  DeliveryJob unknown = job();
  unknown.version = ReportVersion{9};
  EXPECT_EQ(report_message(unknown, feed()).error().code, Errc::not_found);
  DeliveryJob unreadable = job();
  unreadable.record.request.sealed = "garbage";
  EXPECT_EQ(report_message(unreadable, feed()).error().code, Errc::malformed);
}

TEST(ReportMessage, TheHospitalsClockMayChange) {
  const LocalClock clock({{UtcTime{1'000}, 1_h}, {UtcTime{9'000}, Millis{} - 3_h}});
  EXPECT_EQ(clock.offset_minutes(UtcTime{1}), 60);
  EXPECT_EQ(clock.offset_minutes(UtcTime{8'999}), 60);
  EXPECT_EQ(clock.offset_minutes(UtcTime{9'000}), -180);
  EXPECT_EQ(clock.hour(UtcTime{1'773'486'000'000}), 8);
}

hl7::Message message_of(const DeliveryJob& of, const hl7::Feed& to = feed()) {
  return hl7::Message::parse(report_message(of, to).value().bytes, {}).value();
}

DeliveryJob ending_job(ExamState state, FedTime cancel_asked_at = {}) {
  DeliveryJob out = job();
  out.version = {};
  out.record.reports.clear();
  out.record.state = state;
  out.record.state_since = FedTime{1'773'486'000'000};
  out.record.cancel_asked_at = cancel_asked_at;
  out.record.reason = "non indiqué";
  return out;
}

TEST(ReportMessage, VersionZeroSaysHowTheOrderEnded) {
  const auto said = [](const DeliveryJob& of) {
    const hl7::Message message = message_of(of);
    return message.get("ORC", 1) + ' ' + message.get("OBR", 25) + ' ' +
           message.get("ORC", 16, 1, 2);
  };
  EXPECT_EQ(said(ending_job(ExamState::refused)), "OC X non indiqué");
  EXPECT_EQ(said(ending_job(ExamState::cancelled)), "OC X non indiqué");
  EXPECT_EQ(said(ending_job(ExamState::cancelled, FedTime{1})), "CR X non indiqué");
}

TEST(ReportMessage, AFeedThatIsRefusedByAcknowledgementIsToldOfLaterEndingsOnly) {
  hl7::Feed by_ack = feed();
  by_ack.refusal = FeedRefusal::ae;
  const DeliveryJob at_once = ending_job(ExamState::cancelled, FedTime{1'773'486'000'000});
  EXPECT_TRUE(is_told_by_acknowledgement(at_once, by_ack));
  EXPECT_FALSE(is_told_by_acknowledgement(at_once, feed()));
  EXPECT_FALSE(is_told_by_acknowledgement(ending_job(ExamState::cancelled, FedTime{1}), by_ack));
  EXPECT_FALSE(is_told_by_acknowledgement(ending_job(ExamState::refused), by_ack));
}

TEST(ReportMessage, AWholeTextStaysCriticalUntilItIsCorrected) {
  DeliveryJob later = job();
  later.record.reports[0].critical = "EP";
  Report second = job().record.reports[0];
  later.version = second.version = ReportVersion{2};
  const auto flag = [&](ReportKind kind, FeedAddendum style) {
    second.kind = kind;
    DeliveryJob with = later;
    with.record.reports.push_back(second);
    hl7::Feed to = feed();
    to.addendum = style;
    const hl7::Message message = message_of(with, to);
    return message.text(&message.segments().back(), 8);
  };
  EXPECT_EQ(flag(ReportKind::addendum, FeedAddendum::whole), "AA");
  EXPECT_EQ(flag(ReportKind::addendum, FeedAddendum::append), "");
  EXPECT_EQ(flag(ReportKind::correction, FeedAddendum::whole), "");
  second.critical = "HSA";
  EXPECT_EQ(flag(ReportKind::addendum, FeedAddendum::append), "AA");
  EXPECT_EQ(flag(ReportKind::correction, FeedAddendum::whole), "AA");
  EXPECT_EQ(flag(ReportKind::withdrawal, FeedAddendum::whole), "");
}

TEST(ReportMessage, ATextForAnotherSideIsReplacedByItsRecall) {
  for (const Side written_for : {Side::right, Side::left}) {
    DeliveryJob sent = job();
    sent.record.request.side = written_for;
    sent.record.reports[0].basis = {.is_set = true, .order = current_order(sent.record)};
    sent.record.request.side = Side::right;
    const std::string bytes = report_message(sent, feed())->bytes;
    const bool fits = written_for == Side::right;
    for (const char* part : {"HL70495", "20228-3", "Pas de saignement"})
      EXPECT_EQ(bytes.contains(part), fits) << bytes;
    for (const char* part : {"COMPTE RENDU SUSPENDU", "actuellement demandé : droit"})
      EXPECT_EQ(bytes.contains(part), !fits) << bytes;
  }
}

TEST(ReportMessage, AFinalReportCarriesTheCriticalFindingOfItsPreliminary) {
  const auto after = [](const char* finding) {
    DeliveryJob sent = job();
    Report preliminary;
    preliminary.kind = ReportKind::preliminary;
    preliminary.text = "Dissection\naortique";
    preliminary.critical = finding;
    sent.record.reports.insert(sent.record.reports.begin(), preliminary);
    return report_message(sent, feed())->bytes;
  };
  const std::string words = "préliminaire signalait un résultat critique : ";
  EXPECT_NE(after("HSA").find(words + "HSA|||AA|"), std::string::npos);
  EXPECT_NE(after("CRITIQUE").find(words + "Dissection aortique|"), std::string::npos);
  EXPECT_EQ(after(""), report_message(job(), feed())->bytes);
  DeliveryJob replaced = job();
  replaced.record.critical = "EP";
  EXPECT_NE(report_message(replaced, feed())->bytes.find(words + "EP|"), std::string::npos);
}

TEST(ReportMessage, RtfThatOlderRulesLetThroughIsSentWithANotice) {
  DeliveryJob rich = job();
  rich.record.reports[0].text = "{\\rtf1 Normal}";
  const hl7::Message message = message_of(rich);
  EXPECT_TRUE(message.text(&message.segments().back(), 5)
                  .starts_with("{\\rtf1 Normal}\n(Ce compte rendu a été signé au format RTF"));
}

TEST(ReportMessage, NoDocumentVersionIsUsedTwice) {
  DeliveryJob sent = job();
  Exam& exam = sent.record;
  const auto add = [&](ReportKind kind) {
    Report next = exam.reports.back();
    ++next.version.value;
    next.kind = kind;
    next.at = next.at + 60_s;
    exam.reports.push_back(next);
    return document_of(sent, exam.reports.back()).version;
  };
  const auto resend = [&](std::size_t from) {
    const auto kind = static_cast<std::uint8_t>(EventKind::order_updated);
    exam.notes.push_back({kind, {}, exam.reports.back().at + 1_s, {}});
    return document_of(sent, exam.reports[from]).version;
  };
  EXPECT_EQ(resend(0), 2);
  EXPECT_EQ(add(ReportKind::addendum), 3);
  EXPECT_EQ(resend(0), 4);
  EXPECT_EQ(document_of(sent, exam.reports[1]).version, 5);
  EXPECT_EQ(add(ReportKind::correction), 6);
  EXPECT_EQ(resend(2), 7);
}

TEST(ReportMessage, AReportRewrittenAfterARestoreHasAnotherDocumentIdAndOlderIdsStay) {
  const auto id = [](const DeliveryJob& one) {
    return hl7::document_id(document_of(one, one.record.reports.back()));
  };
  DeliveryJob lost = job();
  EXPECT_EQ(id(lost), hl7::document_id(document_series(lost), 1));
  lost.record.dated_from = {2};
  EXPECT_EQ(id(lost), hl7::document_id(document_series(lost), 1));
  lost.record.dated_from = {1};
  DeliveryJob rewritten = lost;
  rewritten.record.reports.back().at = lost.record.reports.back().at + 1_h;
  EXPECT_NE(id(rewritten), id(lost));
}

TEST(ReportMessage, AProvisionalReportIsPreliminaryEverywhereAndHasItsOwnIds) {
  hl7::Feed publishes = feed();
  publishes.cda = true;
  hl7::Sealed sealed;
  sealed.identity.birth_date = "19400101";
  DeliveryJob shared = job();
  shared.record.request.sealed = *hl7::seal(sealed);
  DeliveryJob local = shared;
  local.record.flags = ExamFlag::goes_preliminary;
  const Outgoing sent = report_message(local, publishes).value();
  EXPECT_EQ(message_of(local, publishes).get("OBR", 25), "P");
  for (const char* part :
       {"va vous téléphoner", "Pas de saignement.", "|ED|18748-4^", "DMP^MetaDMPMSS||N"}) {
    EXPECT_NE(sent.bytes.find(part), std::string::npos) << part;
  }
  EXPECT_EQ(sent.bytes.find("|||F|||"), std::string::npos) << sent.bytes;
  EXPECT_NE(sent.id, report_message(shared, publishes)->id);
  EXPECT_NE(document_series(local), document_series(shared));
  const PrintedReport printed = printed_report(local, {}, {}, PrintedAs::signed_version).value();
  EXPECT_EQ(printed.first(PrintedPart::status).text, "PRÉLIMINAIRE");
  EXPECT_NE(printed.first(PrintedPart::notice).text.find("téléphoner"), std::string::npos);
}

TEST(ReportMessage, AStoredAddendumIsPreliminaryWithTheWholeTextAndAStoredLateReportIsNotSent) {
  Directory directory;
  Establishment& hospital = directory.establishments.emplace_back();
  hospital.id = {1};
  hospital.recipients = {"ch-alpes-ris"};
  directory.build_index();
  Exam exam = job().record;
  exam.id = job().exam;
  exam.state = ExamState::delivered;
  exam.request.establishment = hospital.id;
  const auto jobs = stored_report_jobs(
      exam,
      {{{}, FedTime{5}, Sign{exam.id, {}, ReportId{8}, "Autre avis."}},
       {{}, FedTime{6}, ReviseReport{exam.id, ReportId{9}, ReportKind::addendum, "Fracture."}}},
      directory, {});
  ASSERT_EQ(jobs.size(), 1u);
  EXPECT_EQ(message_of(*jobs[0]).get("OBR", 25), "P");
  const std::string bytes = report_message(*jobs[0], feed())->bytes;
  EXPECT_LT(bytes.find("Fracture."), bytes.find("Pas de saignement."));
  EXPECT_NE(bytes.find("Pas de saignement."), std::string::npos);
}

}  // namespace
}  // namespace vigie::delivery
