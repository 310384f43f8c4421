// Undelivered reports, as `vigie incidents` lists them and as the paging metric counts them.
#include "actors/core/views/undelivered.hpp"

#include <gtest/gtest.h>

#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/incidents.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::views {
namespace {

struct UndeliveredReports : ::testing::Test {
  static Directory with_phone() {
    Directory directory = room::test::three_centres();
    directory.establishments[2].phone = "04 91 00 00 00";
    return directory;
  }
  ExamId signed_exam(const std::string& number, Urgency urgency) {
    room::test::Actor& anne = night.read(room::test::p_anne);
    const ExamId exam = night.being_read(number, anne, urgency);
    EXPECT_EQ(anne.sign(exam, ++reports).code, Errc::ok);
    return exam;
  }
  View view() const { return {night.room.state(), night.room.directory(), night.at}; }
  static std::vector<UrgentWait> waits(const View& v) {
    return urgent_waits(v, undelivered(v.state, undelivered_exams(v.state)));
  }

  room::test::Night night{with_phone()};
  std::uint64_t reports = 0;
};

TEST_F(UndeliveredReports, AnUrgentOneIsAnIncidentAsSoonAsItIsMeasured) {
  signed_exam("A1", Urgency::p2);
  const ExamId stroke = signed_exam("A2", Urgency::p0);
  night.pass(urgent_report_wait_max - 1_s);
  EXPECT_TRUE(waits(view()).empty());
  EXPECT_TRUE(to_json(incidents(view()))["deliveries"].empty());
  night.pass(2_s);
  ASSERT_EQ(waits(view()).size(), 1u);
  EXPECT_EQ(waits(view())[0].establishment, room::test::timone);
  EXPECT_EQ(waits(view())[0].urgency, Urgency::p0);
  const Json rows = to_json(incidents(view()))["deliveries"];
  ASSERT_EQ(rows.size(), 1u);
  EXPECT_EQ(rows[0]["reason"], "no_acknowledgement");
  EXPECT_EQ(rows[0]["phone"], "04 91 00 00 00");
  night.acknowledge(stroke);
  EXPECT_TRUE(waits(view()).empty());
}

TEST_F(UndeliveredReports, AreListedMostUrgentFirst) {
  signed_exam("A1", Urgency::p3);
  signed_exam("A2", Urgency::p1);
  signed_exam("A3", Urgency::p0);
  night.pass(6_min);
  View cut = view();
  cut.silent = {room::test::marseille};
  const Json rows = to_json(incidents(cut))["deliveries"];
  std::string order;
  for (const Json& row : rows) order += row.value("urgency", "");
  ASSERT_EQ(order, "p0p1p3");
  EXPECT_EQ(rows[0]["reason"], "centre_out_of_service");
}

TEST_F(UndeliveredReports, ARejectedOneKeepsWaitingAmongDeliveredOnes) {
  const ExamId rejected = signed_exam("A1", Urgency::p1);
  night.acknowledge(rejected, DeliveryOutcome::failed);
  night.acknowledge(signed_exam("A2", Urgency::p1));
  night.pass(1_min);
  EXPECT_EQ(undelivered_exams(night.room.state()), std::set<ExamId>{rejected});
  EXPECT_EQ(waits(view()).size(), 1u);
  EXPECT_EQ(to_json(incidents(view()))["deliveries"][0]["reason"], "failed");
}

TEST_F(UndeliveredReports, ARefusedOneIsShownAsFailedWhileItIsRetried) {
  const ExamId exam = signed_exam("A1", Urgency::p2);
  night.node(room::test::marseille, DeliveryResult{exam, {1}, 0, DeliveryOutcome::refused, "AE"});
  const auto row = [&] { return exam_detail(view(), night.exam(exam)).deliveries.at(0); };
  EXPECT_EQ(row().state, replies::DeliveryStatus::failed);
  EXPECT_EQ(row().detail, "AE");
  EXPECT_TRUE(row().retrying);
  EXPECT_EQ(pending_result_count(night.room.state()), 1u);
  night.acknowledge(exam);
  EXPECT_EQ(row().state, replies::DeliveryStatus::acked);
  EXPECT_FALSE(row().retrying);
}

TEST_F(UndeliveredReports, ANoticeIsListedButNeitherCountedNorPagedAsAReport) {
  const ExamId exam = night.being_read("A1", night.read(room::test::p_anne), Urgency::p0);
  ASSERT_EQ(night.node(room::test::marseille, NotifySender{exam, "other"}).code, Errc::ok);
  night.pass(6_min);
  EXPECT_TRUE(waits(view()).empty());
  EXPECT_EQ(pending_result_count(night.room.state()), 0u);
  EXPECT_EQ(room::oldest_owed(night.room.state(), {}, night.at), 0_ms);
  EXPECT_EQ(incidents(view()).deliveries.at(0).recipient, "other");
}

TEST_F(UndeliveredReports, EachRowHasItsKindAndOnlyForCliniciansItsPatient) {
  Exam exam = night.exam(signed_exam("A1", Urgency::p2));
  exam.request.sealed = "\nid.ipp=NEW\n";
  exam.former_charts.emplace_back().sealed = "\nid.ipp=OLD\n";
  for (const ReportVersion version : {ReportVersion{}, preliminary_version, protocol_message,
                                      not_cancelled_message, chart_withdrawal_message(1)})
    exam.deliveries.emplace_back().version = version;
  exam.deliveries.back().chart = 1;
  replies::ExamDetail shown = exam_detail(view(), exam);
  std::string rows;
  for (const replies::DeliveryRow& row : shown.deliveries)
    rows +=
        std::string(name_of(row.kind)) + std::to_string(row.version.value) + row.patient_id + ' ';
  EXPECT_EQ(rows, "report1NEW ending0 preliminary0 protocol0 not_cancelled0 chart_withdrawal0OLD ");
  replies::withhold(shown, replies::WithheldKeys::emptied);
  EXPECT_EQ(to_json(shown).dump().find("OLD"), std::string::npos);
}

// An older release reads these outcomes as `none`, and does not know the command.
TEST_F(UndeliveredReports, Level10IgnoresTheNewerOutcomesAndNotices) {
  room::test::Night older{with_phone(), Level{10}};
  room::test::Actor& anne = older.read(room::test::p_anne);
  const ExamId exam = older.being_read("A1", anne, Urgency::p2);
  ASSERT_EQ(anne.sign(exam, 1).code, Errc::ok);
  const Exam before = older.exam(exam);
  for (const auto outcome : {DeliveryOutcome::none, DeliveryOutcome::unanswered,
                             DeliveryOutcome::refused, DeliveryOutcome::refused_after_commit})
    EXPECT_TRUE(older.acknowledge(exam, outcome).duplicate);
  EXPECT_NE(older.node(room::test::marseille, NotifySender{exam, "other"}).code, Errc::ok);
  EXPECT_TRUE(older.exam(exam) == before);
}

TEST_F(UndeliveredReports, OneThatIsStoredAtACutOffCentreCountsToo) {
  Sign sign;
  sign.exam = night.being_read("A1", night.read(room::test::p_anne), Urgency::p0);
  View cut = view();
  cut.kept = {{room::test::p_anne, night.at, sign}};
  cut.now = night.at + 1_min;
  EXPECT_EQ(waits(cut), (std::vector<UrgentWait>{{room::test::timone, Urgency::p0, true, 1_min}}));
  EXPECT_EQ(to_json(incidents(cut))["kept"][0]["phone"], "04 91 00 00 00");
}

}  // namespace
}  // namespace vigie::views
