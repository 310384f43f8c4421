// The message that each kind of ledger row becomes, and when it may still be sent.
#include "actors/core/delivery/jobs.hpp"

#include <gtest/gtest.h>

#include <set>

#include "actors/core/delivery/message_ids.hpp"
#include "actors/core/delivery/report_message.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::delivery {
namespace {

class Jobs : public ::testing::Test {
 protected:
  Jobs() {
    Establishment& hospital = directory_.establishments.emplace_back();
    hospital.id = exam_.request.establishment = EstablishmentId{1};
    hospital.recipients = {"ris"};
    Person& regulator = directory_.people.emplace_back();
    regulator.id = exam_.regulator = PersonId{7};
    regulator.name = "Dr Anne LE GALL";
    regulator.rpps = "10101010109";
    Protocol& protocol = directory_.protocols.emplace_back();
    protocol.code = exam_.protocol = "CRANE v2";
    protocol.name = "TDM crâne sans injection";
    directory_.build_index();
    exam_.id = ExamId{77};
    exam_.state = ExamState::protocolled;
    exam_.request.key = {{5}, "RIS", "A1"};
    exam_.request.sealed = payload("2002", "ROUX");
  }

  static std::string payload(const std::string& number, const std::string& name) {
    hl7::Sealed sealed;
    sealed.pid = "PID|1||" + number + "^^^H^PI||" + name;
    sealed.orc2 = "A1";
    sealed.identity.ipp = number;
    sealed.identity.birth_name = name;
    return hl7::seal(sealed).value();
  }
  Delivery& add_row(ReportVersion version) {
    exam_.deliveries.push_back({.version = version,
                                .owner = SiteId{1},
                                .issued = LogIndex{5},
                                .issued_at = FedTime{9'000}});
    return exam_.deliveries.back();
  }
  void add_report(ReportKind kind, FedTime at, const std::string& text) {
    Report& report = exam_.reports.emplace_back();
    report.version = ReportVersion{static_cast<std::uint16_t>(exam_.reports.size())};
    report.kind = kind;
    report.at = at;
    report.text = text;
  }
  DeliveryJob last_job() const {
    DeliveryJob out = job_for(exam_, exam_.deliveries.back(), directory_).value();
    out.index = LogIndex{10};
    out.has_exam_in_id = true;
    return out;
  }
  std::string last_bytes() const { return report_message(last_job(), feed_).value().bytes; }
  hl7::Message last_message() const { return hl7::Message::parse(last_bytes(), {}).value(); }

  Directory directory_;
  Exam exam_;
  hl7::Feed feed_;
};

TEST_F(Jobs, AProtocolNamesItsRegulatorAndIsSpelledOut) {
  feed_.profile = FeedProfile::tlr;
  add_row(protocol_message);
  const hl7::Message message = last_message();
  EXPECT_EQ(message.get("OBX", 5), "TDM crâne sans injection (CRANE v2)");
  EXPECT_EQ(message.get("ORC", 12), "810101010109");
  EXPECT_EQ(message.get("ORC", 12, 1, 2), "LE GALL");
  EXPECT_EQ(message.get("ORC", 12, 1, 3), "Anne");
  exam_.protocol = "ANCIEN v1";
  EXPECT_EQ(last_message().get("OBX", 5), "ANCIEN v1");
}

TEST_F(Jobs, ANoticeKeepsItsIdAtAnotherCentreAndInALaterState) {
  for (const ReportVersion version : {protocol_message, not_cancelled_message}) {
    Delivery& row = add_row(version);
    const std::string id = message_id(last_job());
    row.owner = SiteId{2};
    row.since = exam_.state_since = exam_.state_since + 30_s;
    exam_.state = ExamState::reading;
    EXPECT_EQ(message_id(last_job()), id);
    EXPECT_EQ(delivery_sent_as(id, exam_, directory_), &row);
  }
}

TEST_F(Jobs, ARevisionAndARetryAfterACommitAnswerHaveNewIds) {
  Delivery& row = add_row(protocol_message);
  std::set<std::string> ids{message_id(last_job())};
  row.issued = LogIndex{6};  // within the same millisecond
  ids.insert(message_id(last_job()));
  row.id_count = 1;
  ids.insert(message_id(last_job()));
  EXPECT_EQ(ids.size(), 3u);
}

TEST_F(Jobs, AFormerChartGetsAWithdrawalWithNothingOfTheNewPatient) {
  exam_.state = ExamState::validated;
  add_report(ReportKind::final_, FedTime{1'000}, "Normal");
  exam_.former_charts.push_back({{}, identity_part(payload("1001", "AUBIN")), FedTime{2'000}});
  add_report(ReportKind::correction, FedTime{3'000}, "Tumeur");
  add_row(chart_withdrawal_message(1)).chart = 1;
  EXPECT_EQ(last_message().get("PID", 3), "1001");
  EXPECT_EQ(last_message().get("ORC", 2), "A1");
  const std::string bytes = last_bytes();
  EXPECT_NE(bytes.find("|W|"), std::string::npos) << bytes;
  for (const char* text : {"ROUX", "Tumeur"})
    EXPECT_EQ(bytes.find(text), std::string::npos) << bytes;
  add_row(ReportVersion{2});
  EXPECT_EQ(last_message().get("PID", 3), "2002");
}

TEST_F(Jobs, ARowNeedsARecipientOrAFeedOfItsOwn) {
  Delivery& row = add_row(not_cancelled_message);
  row.recipient = unlisted_recipient;
  EXPECT_FALSE(job_for(exam_, row, directory_).has_value());
  row.feed = "dpi";
  EXPECT_EQ(last_job().feed, "dpi");
  EXPECT_EQ(last_message().get("ORC", 1), "UC");
}

TEST_F(Jobs, AJobIsCurrentOnlyWhileItsRowIsUnchangedAndFirst) {
  add_row(protocol_message);
  const auto is_current_after = [this](const auto& change) {
    Exam later = exam_;
    change(later.deliveries);
    return is_current(last_job(), later);
  };
  EXPECT_TRUE(is_current_after([](auto& rows) { rows.emplace_back(); }));
  EXPECT_FALSE(is_current_after([](auto& rows) { rows.emplace(rows.begin()); }));
  EXPECT_FALSE(is_current_after([](auto& rows) { rows.clear(); }));
  EXPECT_FALSE(is_current_after([](auto& rows) { rows[0].owner = SiteId{2}; }));
  EXPECT_FALSE(is_current_after([](auto& rows) { rows[0].issued = LogIndex{11}; }));
  EXPECT_FALSE(is_current_after([](auto& rows) { rows[0].state = DeliveryState::acked; }));
}

TEST_F(Jobs, AnUnrecordedProtocolIsOutdatedByARevisionOrTheEndOfTheExam) {
  const DeliveryJob sent = unrecorded_job(exam_, protocol_message, "ris", directory_).value();
  EXPECT_TRUE(is_current(sent, exam_));
  Exam revised = exam_;
  ++revised.protocol_version;
  EXPECT_FALSE(is_current(sent, revised));
  for (const ExamState state : {ExamState::cancelled, ExamState::validated}) {
    exam_.state = state;
    EXPECT_FALSE(is_current(sent, exam_));
  }
}

}  // namespace
}  // namespace vigie::delivery
