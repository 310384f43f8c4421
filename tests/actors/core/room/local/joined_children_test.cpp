// T41: a region is requested in a local room, and the order changes before the exam returns.
#include "messages/types/node/region_headings.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

/// Mia reads a copy in the local room, and has asked for a reader of the abdomen.
struct LocalSplit : TwoRooms {
  explicit LocalSplit(Level level) : TwoRooms{Night(with_one_entry_node(), level), {}} {
    exam = shared.ready("1");
    change_patient(1);
    open();
    here = copy(exam);
    mia = &takes(local(), p_mia, here);
    const AskRead ask{here, Purpose::region, {}, Region::abdomen_pelvis, {}, false, "?"};
    region = mia->say(ask).exam;
  }
  static Actor& takes(Night& night, PersonId person, ExamId id) {
    Actor& reader = night.read(person);
    reader.free();
    EXPECT_EQ(reader.accept_offer(id).code, Errc::ok);
    reader.away();
    return reader;
  }
  static void change_side(Night& night, SiteId site, ExamId id) {
    Request order = night.exam(id).request;
    order.side = Side::right;
    EXPECT_EQ(night.node(site, Amend{order, "XO"}).code, Errc::ok);
  }
  void change_patient(std::uint64_t patient) {
    Request order = shared.exam(exam).request;
    order.patient_key = {patient, patient};
    order.sealed = "patient " + std::to_string(patient);
    EXPECT_EQ(shared.node(lyon, Amend{order, order.sealed, true}).code, Errc::ok);
  }
  void pia_signs_region() {
    const Sign sign{region, {}, ReportId{9}, "spleen"};
    EXPECT_EQ(takes(local(), p_pia, region).say(sign).code, Errc::ok);
  }
  void mia_ends(bool signs) {
    const Answer answer =
        signs ? mia->say(Sign{here, {}, ReportId{7}, "head"}) : mia->release(here);
    EXPECT_EQ(answer.code, Errc::ok);
    const ReportVersion sent = signs ? ReportVersion{1} : preliminary_version;
    local().node(marseille, DeliveryResult{here, sent, 0, DeliveryOutcome::acked, "AA"});
  }
  void upgrade() { shared.node(lyon, SetLevel{Level{12}}); }
  /// Anne signs the exam in the shared room. @return The final report.
  std::string report_by_anne() {
    EXPECT_EQ(takes(shared, p_anne, exam).sign(exam, 1).code, Errc::ok);
    const auto& reports = shared.exam(exam).reports;
    const auto report = std::ranges::find(reports, ReportKind::final_, &Report::kind);
    EXPECT_NE(report, reports.end());
    return report == reports.end() ? "" : report->text;
  }
  std::ptrdiff_t late_copies_of_region() const {
    return std::ranges::count_if(shared.exam(exam).reports, [](const Report& text) {
      return text.kind == ReportKind::late && !text.settled && text.text == "spleen";
    });
  }
  const Exam& shared_region() const { return shared.exam(shared.exam(exam).children.at(0)); }

  ExamId exam, here, region;
  Actor* mia = nullptr;
};

TEST(JoinedChildren, ARegionThatWasReadForAnotherSideIsLateAndStaysOutOfTheReport) {
  for (const Level local_level : {Level{11}, Level{12}}) {
    for (const bool is_signed : {false, true}) {
      SCOPED_TRACE(testing::Message() << "level " << local_level.value << ", signed " << is_signed);
      LocalSplit rooms(local_level);
      rooms.pia_signs_region();
      rooms.mia_ends(is_signed);
      rooms.upgrade();
      LocalSplit::change_side(rooms.shared, lyon, rooms.exam);
      rooms.hand_over(rooms.here);
      EXPECT_TRUE(has_task(rooms.shared.exam(rooms.exam), TaskKind::local_conflict));
      EXPECT_FALSE(rooms.report_by_anne().contains("spleen"));
      EXPECT_EQ(rooms.late_copies_of_region(), 1);
    }
  }
}

TEST(JoinedChildren, ARegionOfAnUnchangedOrderJoinsTheReportWithoutAWarning) {
  for (const Level local_level : {Level{11}, Level{12}}) {
    SCOPED_TRACE(local_level.value);
    LocalSplit rooms(local_level);
    rooms.pia_signs_region();
    rooms.mia_ends(false);
    rooms.upgrade();
    rooms.hand_over(rooms.here);
    EXPECT_FALSE(has_task(rooms.shared.exam(rooms.exam), TaskKind::local_conflict));
    const std::string report = rooms.report_by_anne();
    EXPECT_TRUE(report.contains("spleen")) << report;
    EXPECT_FALSE(report.contains(outdated_region_label)) << report;
    EXPECT_EQ(rooms.late_copies_of_region(), 0);
  }
}

TEST(JoinedChildren, ARegionForAnotherSideThatWasImportedBelowLevel12HasAWarning) {
  LocalSplit rooms(Level{11});
  rooms.pia_signs_region();
  rooms.mia_ends(false);
  LocalSplit::change_side(rooms.shared, lyon, rooms.exam);
  rooms.hand_over(rooms.here);
  rooms.upgrade();
  const std::string report = rooms.report_by_anne();
  EXPECT_TRUE(report.contains(std::string(outdated_region_label) + "\nspleen")) << report;
}

TEST(JoinedChildren, ARegionKeepsItsWarningIfTheSideChangedInTheLocalRoom) {
  LocalSplit rooms(Level{12});
  rooms.pia_signs_region();
  LocalSplit::change_side(rooms.local(), marseille, rooms.here);
  rooms.mia_ends(false);
  rooms.hand_over(rooms.here);
  ASSERT_EQ(rooms.shared.exam(rooms.exam).request.side, Side::right);
  const std::string report = rooms.report_by_anne();
  EXPECT_TRUE(report.contains(std::string(outdated_region_label) + "\nspleen")) << report;
}

TEST(JoinedChildren, AnUnreadRegionGetsTheSideOfTheSharedOrder) {
  for (const bool is_changed : {false, true}) {
    SCOPED_TRACE(is_changed);
    LocalSplit rooms(Level{12});
    rooms.mia_ends(false);
    if (is_changed) LocalSplit::change_side(rooms.shared, lyon, rooms.exam);
    rooms.hand_over(rooms.here);
    const Exam& region = rooms.shared_region();
    EXPECT_EQ(region.request.side, is_changed ? Side::right : Side::none);
    EXPECT_EQ(region.request.region, Region::abdomen_pelvis);
    EXPECT_EQ(region.stops.count, is_changed ? 1 : 0);
  }
}

TEST(JoinedChildren, AnUnreadRegionGetsThePatientOfTheSharedOrder) {
  LocalSplit rooms(Level{12});
  rooms.mia_ends(false);
  rooms.change_patient(2);
  rooms.hand_over(rooms.here);
  const Exam& region = rooms.shared_region();
  EXPECT_EQ(region.request.sealed, "patient 2");
  EXPECT_EQ(region.request.patient_key, rooms.shared.exam(rooms.exam).request.patient_key);
  EXPECT_EQ(region.stops.all, Concerns::of(Concern::patient));
}

TEST(JoinedChildren, AnUnreadRegionGetsAHazardThatTheSharedOrderHasGained) {
  LocalSplit rooms(Level{12});
  rooms.mia_ends(false);
  Amend change{rooms.shared.exam(rooms.exam).request, "XO"};
  change.request.sealed += ", pregnant";
  change.assessment = {Impact::stop, Concerns::of(Concern::hazard)};
  ASSERT_EQ(rooms.shared.node(lyon, change).code, Errc::ok);
  rooms.hand_over(rooms.here);
  EXPECT_EQ(rooms.shared_region().request.sealed, change.request.sealed);
  EXPECT_EQ(rooms.shared_region().stops.all, rooms.shared.exam(rooms.exam).stops.all);
}

TEST(JoinedChildren, ALocalPreliminaryReportForAnotherSideIsNotSentAgainWithARegion) {
  for (const bool is_changed : {false, true}) {
    SCOPED_TRACE(is_changed);
    LocalSplit rooms(Level{12});
    const Sign sign{rooms.here, {}, ReportId{7}, "left hemisphere"};
    rooms.mia->say(sign);
    rooms.local().node(marseille, DeliveryResult{rooms.here, preliminary_version, 0,
                                                 DeliveryOutcome::acked, "AA"});
    if (is_changed) LocalSplit::change_side(rooms.shared, lyon, rooms.exam);
    rooms.hand_over(rooms.here);
    const ExamId region = rooms.shared_region().id;
    LocalSplit::takes(rooms.shared, p_anne, rooms.exam);  // it is offered first
    Actor& pia = LocalSplit::takes(rooms.shared, p_pia, region);
    ASSERT_EQ(pia.say(Sign{region, {}, ReportId{9}, "spleen"}).code, Errc::ok);
    const Report* sent = preliminary_of(rooms.shared.exam(rooms.exam));
    ASSERT_NE(sent, nullptr);
    EXPECT_TRUE(sent->text.contains("spleen")) << sent->text;
    EXPECT_EQ(sent->text.contains("left hemisphere"), !is_changed) << sent->text;
  }
}

}  // namespace
}  // namespace vigie::room::test
