// T41: two rooms can have different texts under one report id, and the return loses neither.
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
    EXPECT_EQ(takes(night, p_lea, region).say(sign).code, Errc::ok);
  }
  static void mia_signs(Night& night, ExamId exam, bool is_split) {
    Actor& mia = takes(night, p_mia, exam);
    if (is_split) adds_region(night, mia, exam);
    EXPECT_EQ(mia.say(Sign{exam, {}, signature, "normal head"}).code, Errc::ok);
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

  void SetUp() override {
    open();
    here = copy(exam);
  }
  const ExamId exam = shared.ready("1");
  ExamId here;
};

TEST_F(OneSignature, ItsForwardedTextDoesNotHideTheLocalReportWithARegion) {
  anne_signs();
  forward(p_mia, signature, "normal head");
  EXPECT_EQ(shared.head().settle(exam, signature.value, false).code, Errc::ok);
  mia_signs(local(), here, true);
  hand_over(here);
  EXPECT_TRUE(duty_head_has("spleen"));
  EXPECT_EQ(shared.head().settle(exam, late_texts().back().id.value, false).code, Errc::ok);
  EXPECT_FALSE(has(shared.exam(exam).flags, ExamFlag::late_report)) << "each can be settled";
}

TEST_F(OneSignature, TheSameWordsAreStoredOnce) {
  anne_signs();
  forward(p_mia, signature, "normal head\n");
  mia_signs(local(), here, false);
  hand_over(here);
  EXPECT_EQ(late_texts().size(), 1U);
}

TEST_F(OneSignature, ItsSharedVersionDoesNotHideTheLocalReportWithARegion) {
  mia_signs(shared, exam, false);
  mia_signs(local(), here, true);
  hand_over(here);
  EXPECT_TRUE(duty_head_has("spleen"));
}

TEST_F(OneSignature, TheHospitalsAnswerCountsOnlyForTheWordsThatItGot) {
  mia_signs(shared, exam, true);
  mia_signs(local(), here, false);
  EXPECT_EQ(local().acknowledge(here).code, Errc::ok);
  hand_over(here);
  EXPECT_EQ(shared.state(exam), ExamState::validated);
  EXPECT_TRUE(late_texts().empty());
}

TEST_F(OneSignature, AClosedExamKeepsBothTexts) {
  anne_signs();
  shared.acknowledge(exam);
  shared.pass(shared.room.state().directory().rules.close_after + 1_min);
  ASSERT_FALSE(shared.has_exam(exam));
  Reopen reopen{exam, "late report"};
  reopen.record = shared.archive.back().bytes;
  forward(p_mia, signature, "normal head");
  mia_signs(local(), here, true);
  hand_over(here);
  ASSERT_EQ(shared.node(lyon, reopen).code, Errc::ok);
  EXPECT_TRUE(duty_head_has("spleen"));
}

TEST_F(OneSignature, ARegionReachesTheLocalReportAlthoughALateTextHasItsId) {
  adds_region(shared, takes(shared, p_anne, exam), exam);
  forward(p_lea, region_signature, "liver");
  mia_signs(local(), here, false);
  hand_over(here);
  const Report& newest = shared.exam(exam).reports.back();
  EXPECT_EQ(newest.kind, ReportKind::correction);
  EXPECT_TRUE(newest.text.ends_with("spleen"));
  EXPECT_TRUE(duty_head_has("liver"));
}

TEST_F(OneSignature, TheAdoptedLocalReportLeavesALateTextWithOtherWords) {
  forward(p_mia, signature, "contusion");
  mia_signs(local(), here, false);
  hand_over(here);
  ASSERT_EQ(late_texts().size(), 1U);
  EXPECT_EQ(late_texts()[0].text, "contusion");
  EXPECT_NE(late_texts()[0].id, signature);
}

}  // namespace
}  // namespace vigie::room::test
