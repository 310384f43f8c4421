// A hold, release, status or cancellation does not state the order.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

TEST(Notices, TheFirstVersionInANoticeUndoesNoChange) {
  for (const char* control : {"HD", "OH", "RL", "OE", "SC^HD", "SC^SC"}) {
    for (const bool is_worded : {false, true}) {
      const auto version = [&](const char* code, bool is_left) {
        const std::string question = is_left ? "chute" : "plaie";
        return lea + (is_worded ? limb(code, "", is_left ? "Coude gauche" : "Coude droit", question)
                                : limb(code, is_left ? "LT" : "RT", "Coude", question));
      };
      SCOPED_TRACE(control);
      Hospital h;
      h.order(version("NW", true));
      h.at("2110").order(version("XO", false));
      EXPECT_TRUE(is_taken(h.at("2120").order(version(control, true))));
      ASSERT_EQ(h.exams().size(), 1u);
      const Exam exam = h.exams()[0];
      EXPECT_EQ(exam.request.side, Side::right);
      EXPECT_EQ(exam.request.procedure, is_worded ? "RX^Coude droit^L" : "RX^Coude^L");
      EXPECT_EQ(shown(exam, "question"), "plaie\n");
      EXPECT_TRUE(shows(exam, "precaution", "demandé droit, mais gauche")) << shown(exam);
      EXPECT_TRUE(shows(exam, "other", "chute")) << shown(exam);
    }
  }
}

TEST(Notices, ACancelThatComesTooLateLeavesTheQuestion) {
  Hospital h;
  h.order(lea + limb("NW", "LT", "Coude", "chute"));
  h.order(lea + limb("XO", "LT", "Coude", "plaie"));
  bring_to(h, ExamState::delivered);
  h.order(lea + limb("CA", "LT", "Coude", "chute"));
  EXPECT_EQ(shown(h.exams().at(0), "question"), "plaie\n");
}

TEST(Notices, TheAnswerToALateCancelIsInTheLedgerOnceBeforeItIsAcknowledged) {
  for (const ExamState state : {ExamState::ready, ExamState::reading, ExamState::delivered}) {
    Hospital h;
    h.order(lea + limb("NW", "LT"));
    bring_to(h, state);
    for (int i = 0; i < 2; ++i) {
      EXPECT_TRUE(is_taken(h.order(lea + limb("CA", "LT"))));
      const Exam exam = h.exams().at(0);
      EXPECT_EQ(std::ranges::count(exam.deliveries, not_cancelled_message, &Delivery::version), 1);
    }
  }
}

TEST(Notices, AReleaseOutdatesAnEarlierHoldButNoChange) {
  Hospital h;
  h.order(lea + limb("NW", "LT"));
  h.at("2105").order(lea + limb("HD", "LT"));
  h.at("2130").order(lea + limb("RL", "LT"));
  h.at("2120").order(lea + limb("HD", "LT"));
  h.at("2110").order(lea + limb("XO", "RT"));
  EXPECT_EQ(h.exams().at(0).state, ExamState::requested);
  EXPECT_EQ(h.exams()[0].request.side, Side::right);
}

TEST(Notices, OneSideOfABilateralExamIsCancelledOnce) {
  Hospital h;
  h.order(lea + limb("NW", "50"));
  h.order(lea + limb("CA", "LT"));
  EXPECT_EQ(stored(h.order(lea + limb("CA", "LT"))), hl7::Stored::duplicate);
  EXPECT_EQ(h.exams().at(0).state, ExamState::requested);
  EXPECT_EQ(h.exams()[0].request.side, Side::right);
  h.order(lea + limb("CA", "RT"));
  EXPECT_EQ(h.exams()[0].state, ExamState::cancelled);
}

}  // namespace
}  // namespace vigie::orders
