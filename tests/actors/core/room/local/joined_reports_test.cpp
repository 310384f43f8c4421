// T41: two rooms can have different texts under one id, and the return loses neither.
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct OneSignature : testing::Test, TwoRooms {
  static constexpr ReportId signature{7}, region_signature{9};

  static Actor& takes(Night& night, PersonId person, ExamId exam) {
    Actor& reader = night.read(person);
    reader.free();
    EXPECT_EQ(reader.accept_offer(exam).code, Errc::ok);
    reader.away();
    return reader;
  }
  static void adds_region(Night& night, Actor& asker, ExamId exam) {
    const ExamId region =
        asker.say(AskRead{exam, Purpose::region, {}, Region::abdomen_pelvis, {}, false, "?"}).exam;
    const Sign sign{region, {}, region_signature, "spleen"};
    EXPECT_EQ(takes(night, p_pia, region).say(sign).code, Errc::ok);
  }
  void mia_signs(Night& night, ExamId exam, bool is_split) {
    Actor& mia = takes(night, p_mia, exam);
    if (is_split) adds_region(night, mia, exam);
    EXPECT_EQ(mia.say(Sign{exam, {}, signature, main_words}).code, Errc::ok);
  }
  /// Leaves the exam unsigned, with its region in an acknowledged preliminary report.
  void settles_copy_of_region(Night& night, ExamId id) {
    Actor& mia = takes(night, p_mia, id);
    adds_region(night, mia, id);
    night.node(marseille, FileReport{p_pia, night.at, Sign{id, {}, region_signature, "spleen"}});
    EXPECT_EQ(mia.settle(id, region_signature.value, false).code, Errc::ok);
    EXPECT_EQ(mia.release(id).code, Errc::ok);
    night.node(marseille, DeliveryResult{id, preliminary_version, 0, DeliveryOutcome::acked, "AA"});
  }
  bool is_corrected_with(std::string_view words) const {
    const Report& newest = shared.exam(exam).reports.back();
    return newest.kind == ReportKind::correction && newest.text.find(words) != std::string::npos;
  }
  void local_report_returns(bool is_split) {
    mia_signs(local(), here, is_split);
    EXPECT_EQ(local().acknowledge(here).code, Errc::ok);
    EXPECT_EQ(hand_over(here), exam);
  }
  void anne_signs() { EXPECT_EQ(takes(shared, p_anne, exam).sign(exam, 1).code, Errc::ok); }
  void forward(PersonId author, ReportId id, const std::string& text) {
    shared.node(marseille, FileReport{author, shared.at, Sign{exam, {}, id, text}});
  }
  std::vector<Report> late_texts() const {
    std::vector<Report> late = shared.exam(exam).reports;
    std::erase_if(late, [](const Report& text) { return text.kind != ReportKind::late; });
    return late;
  }
  bool duty_head_has(std::string_view words) const {
    const bool has_owner = has_task(shared.exam(exam), TaskKind::settle_late) ||
                           has_task(shared.exam(exam), TaskKind::local_conflict);
    return has_owner && std::ranges::any_of(late_texts(), [&](const Report& text) {
             return !text.settled && text.text.find(words) != std::string::npos;
           });
  }

  ExamId exam, here;
  std::string main_words = "normal head";
};

struct CopiedExam : OneSignature {
  void SetUp() override {
    exam = shared.ready("1");
    open();
    here = copy(exam);
  }
};

TEST_F(CopiedExam, AForwardedTextDoesNotHideTheLocalReportWithARegion) {
  anne_signs();
  forward(p_mia, signature, "normal head");
  EXPECT_EQ(shared.head().settle(exam, signature.value, false).code, Errc::ok);
  local_report_returns(true);
  EXPECT_TRUE(duty_head_has("spleen"));
  EXPECT_EQ(shared.head().settle(exam, late_texts().back().id.value, false).code, Errc::ok);
  EXPECT_FALSE(has(shared.exam(exam).flags, ExamFlag::late_report)) << "each can be settled";
}

TEST_F(CopiedExam, TheSameWordsAreStoredOnce) {
  anne_signs();
  forward(p_mia, signature, "normal head\n");
  local_report_returns(false);
  EXPECT_EQ(late_texts().size(), 1U);
}

TEST_F(CopiedExam, ALateCopyThatWasSettledLocallyDoesNotHideItsRegion) {
  anne_signs();
  settles_copy_of_region(local(), here);
  hand_over(here);
  EXPECT_TRUE(is_corrected_with("spleen"));
}

TEST_F(CopiedExam, ALateCopyThatWasSettledInTheSharedRoomDoesNotHideItsRegion) {
  settles_copy_of_region(shared, exam);
  local_report_returns(false);
  EXPECT_TRUE(is_corrected_with("spleen"));
}

TEST_F(CopiedExam, TwoRegionsWithTheSameWordsAreTwoTexts) {
  main_words = "spleen";
  anne_signs();
  forward(p_mia, signature, main_words);
  local_report_returns(true);
  EXPECT_TRUE(duty_head_has("ABDOMEN ET PELVIS"));
}

TEST_F(CopiedExam, TheSharedVersionDoesNotHideTheLocalReportWithARegion) {
  mia_signs(shared, exam, false);
  local_report_returns(true);
  EXPECT_TRUE(duty_head_has("spleen"));
}

TEST_F(OneSignature, TheHospitalsAnswerCountsOnlyForTheWordsThatItGot) {
  const Request order = open().request("1");
  here = local().complete(local().accepted(submit(order)));  // its report goes out as final
  exam = shared.complete(shared.accepted(shared.submit(lyon, order, "A").exam));
  mia_signs(shared, exam, true);
  local_report_returns(false);
  EXPECT_EQ(shared.exam(exam).deliveries.front().state, DeliveryState::pending);
  EXPECT_TRUE(late_texts().empty());
}

TEST_F(CopiedExam, AClosedExamKeepsBothTexts) {
  anne_signs();
  shared.acknowledge(exam);
  shared.wait(13_h);
  ASSERT_FALSE(shared.has_exam(exam));
  Reopen reopen{exam, "late report"};
  reopen.record = shared.archive.back().bytes;
  forward(p_mia, signature, "normal head");
  local_report_returns(true);
  ASSERT_EQ(shared.node(lyon, reopen).code, Errc::ok);
  EXPECT_TRUE(duty_head_has("spleen"));
}

TEST_F(CopiedExam, ARegionReachesTheLocalReportAlthoughALateTextHasItsId) {
  adds_region(shared, takes(shared, p_anne, exam), exam);
  forward(p_pia, region_signature, "liver");
  local_report_returns(false);
  const Report& newest = shared.exam(exam).reports.back();
  EXPECT_EQ(newest.kind, ReportKind::correction);
  EXPECT_TRUE(newest.text.ends_with("spleen"));
  EXPECT_TRUE(duty_head_has("liver"));
}

TEST_F(CopiedExam, TheAdoptedLocalReportLeavesALateTextWithOtherWords) {
  forward(p_mia, signature, "contusion");
  local_report_returns(false);
  ASSERT_EQ(late_texts().size(), 1U);
  EXPECT_EQ(late_texts()[0].text, "contusion");
  EXPECT_NE(late_texts()[0].id, signature);
}

TEST_F(CopiedExam, ARegionIsNotReplacedByAnotherReadingWithItsLocalNumber) {
  std::unique_ptr<Night> first = std::move(room);
  // Another room gives the same numbers, as one from a restored disk does.
  const auto id = static_cast<std::uint64_t>(shared.at.value) + 1;
  room = std::make_unique<Night>(local_founding(shared.room.state(), marseille, id), shared.at);
  ASSERT_EQ(copy(exam), here);
  std::swap(first, room);
  const AskRead ask{here, Purpose::region, {}, Region::abdomen_pelvis, {}, false, "?"};
  Actor& mia = local().read(p_mia);
  mia.free();
  mia.accept_offer(here);
  const ExamId waiting = mia.say(ask).exam;
  hand_over(here);
  std::swap(first, room);
  local_report_returns(true);
  EXPECT_EQ(takes(shared, p_lea, waiting).say(Sign{waiting, {}, {11}, "liver"}).code, Errc::ok);
  const std::string& text = shared.exam(exam).reports.back().text;
  EXPECT_TRUE(text.find("spleen") != text.npos && text.ends_with("liver")) << text;
}

}  // namespace
}  // namespace vigie::room::test
