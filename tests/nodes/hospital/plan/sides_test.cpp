// Two sides are two procedures.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

std::vector<Side> open_sides(const Hospital& h) {
  std::vector<Side> all;
  for (const Exam& exam : h.exams()) {
    if (exam.state != ExamState::cancelled) all.push_back(exam.request.side);
  }
  return all;
}

TEST(Sides, EachSideIsAnExamAndIsCancelledAlone) {
  for (const bool is_worded : {false, true}) {
    const auto side = [&](const char* control, bool is_left) {
      return is_worded ? limb(control, "", is_left ? "Main gauche" : "Main droite")
                       : limb(control, is_left ? "LT" : "RT");
    };
    for (const bool cancels_left : {false, true}) {
      Hospital h;
      const std::string both = lea + side("NW", true) + side("NW", false);
      h.order(both);
      EXPECT_EQ(stored(h.order(both)), hl7::Stored::duplicate);
      EXPECT_EQ(stored(h.order(lea + side("XO", false) + side("XO", true))),
                hl7::Stored::duplicate);
      EXPECT_EQ(open_sides(h), (std::vector{Side::left, Side::right}));
      for (int again = 0; again < 2; ++again) {
        EXPECT_TRUE(is_taken(h.order(lea + side("CA", cancels_left))));
        EXPECT_EQ(open_sides(h), std::vector{cancels_left ? Side::right : Side::left});
      }
    }
  }
}

TEST(Sides, ACancelEndsOnlyTheSideThatItNames) {
  Hospital one;
  one.order(lea + limb("NW", "RT"));
  EXPECT_FALSE(is_taken(one.order(lea + limb("CA", "LT"))));
  EXPECT_EQ(open_sides(one), std::vector{Side::right});
  Hospital both;
  both.order(lea + limb("NW", "50"));
  EXPECT_TRUE(is_taken(both.order(lea + limb("CA", "LT"))));
  EXPECT_EQ(open_sides(both), std::vector{Side::right});
  EXPECT_TRUE(both.told.empty()) << "the exam goes on";
  EXPECT_TRUE(shows(both.exams()[0], "changed", "bilatéral → droit"));
  Hospital two;
  two.order(lea + limb("NW", "LT") + limb("NW", "RT"));
  EXPECT_FALSE(is_taken(two.order(lea + limb("CA", "")))) << "which?";
  EXPECT_TRUE(is_taken(two.order(lea + limb("CA", "50"))));
  EXPECT_TRUE(open_sides(two).empty());
}

TEST(Sides, WhatIsDoneIsDoneOnItsSide) {
  Hospital h;
  h.order(lea + limb("NW", "LT") + limb("NW", "RT"));
  for (const Exam& exam : h.exams()) h.night.accepted(exam.id);
  h.order(lea + limb("SC^CM", "RT"));
  EXPECT_EQ(h.exams().at(0).state, ExamState::protocolled);
  EXPECT_EQ(h.exams().at(1).state, ExamState::ready);
}

TEST(Sides, AStatusOfTheOtherSideIsAWarningAndNoChange) {
  Hospital h;
  h.order(lea + limb("NW", "LT"));
  h.order(lea + limb("SC^CM", "RT"));
  EXPECT_EQ(open_sides(h), std::vector{Side::left});
  EXPECT_TRUE(shows(h.exams()[0], "precaution", "demandé gauche, mais droit"));
  h.order(lea + limb("XO", "RT"));
  EXPECT_EQ(shown(h.exams()[0], "precaution"), "") << "the hospital has settled it";
}

TEST(Sides, ASideGoesWithItsProcedureOrWithANull) {
  for (const std::string& change : {orc("XO", "A1", "", "TDMC^Crâne^L"), limb("XO", "\"\""),
                                    orc("NW", "A1", "", "TDMC^Crâne^L")}) {
    Hospital h;
    h.order(lea + limb("NW", "LT"));
    h.order(lea + change);
    EXPECT_EQ(open_sides(h), std::vector{Side::none}) << change;
    EXPECT_EQ(shown(h.exams()[0], "side"), "");
    EXPECT_TRUE(shows(h.exams()[0], "changed", "Côté : gauche → non précisé"));
  }
}

TEST(Sides, WhatNamesNoSideReachesBoth) {
  Hospital h;
  h.order(lea + limb("NW", "LT") + limb("NW", "RT"));
  h.order(lea + "AL1|1||^latex\r" + limb("XO", ""));
  EXPECT_EQ(open_sides(h), (std::vector{Side::left, Side::right}));
  for (const Exam& exam : h.exams()) EXPECT_TRUE(shows(exam, "allergy", "latex"));
}

}  // namespace
}  // namespace vigie::orders
