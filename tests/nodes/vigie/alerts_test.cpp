// What whoever organises the guard is told at once, and what rings again until somebody has it.
#include "nodes/vigie/text/rings.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace vigie::cli {
namespace {

Event happening(EventKind kind, std::string text) {
  Event event;
  event.kind = kind;
  event.exam = {7};
  event.text = std::move(text);
  return event;
}

TEST(Rings, WhatAHospitalOnlyAnnouncesRingsNobody) {
  EXPECT_FALSE(rings(happening(EventKind::exam_held, "announced")));
  EXPECT_TRUE(rings(happening(EventKind::exam_held, "bloc occupé")));
  EXPECT_EQ(ring_of(happening(EventKind::exam_held, "3"), Place{}, Role::duty_head).text,
            "toujours en attente : 7 rappel 3");
}

TEST(Rings, TheDutyHeadsOwnTasksRingWhenTheyOpen) {
  EXPECT_TRUE(rings(happening(EventKind::task_opened, "new_report")));
  EXPECT_TRUE(rings(happening(EventKind::task_opened, "hand_over")));
  EXPECT_FALSE(rings(happening(EventKind::task_opened, "find_patient")));
}

TEST(Rings, AP0ThatNobodyReadsHasABell) {
  Event unread = happening(EventKind::exam_without_reader, "nobody free");
  EXPECT_NE(ring_of(unread, Place{}, Role::duty_head).text.front(), '\a');
  unread.urgency = Urgency::p0;
  EXPECT_EQ(ring_of(unread, Place{}, Role::duty_head).text.front(), '\a');
}

TEST(Rings, WhatTheDutyHeadCanDoAboutItIsNamed) {
  const auto told = [](const Event& event, Role hearer) {
    return ring_of(event, Place{}, hearer).text;
  };
  const Event unread = happening(EventKind::exam_without_reader, "nobody free");
  EXPECT_TRUE(told(unread, Role::duty_head).ends_with(" ; confier 7 LECTEUR MOTIF"));
  EXPECT_EQ(told(unread, Role::site_lead).find("confier"), std::string::npos) << "not theirs";
  Event late = happening(EventKind::report_late, "");
  late.state = ExamState::reading;
  EXPECT_TRUE(told(late, Role::duty_head).ends_with(" ; voir 7, puis adopter 7 ou ecarter 7"));
  late.state = ExamState::delivered;
  EXPECT_TRUE(told(late, Role::duty_head).ends_with(" ; voir 7, puis ecarter 7"));
}

Event wish_for_p0() {
  Event wish = happening(EventKind::urgency_set, "p1");
  auto card = std::make_shared<ExamCard>();
  card->urgency = Urgency::p1;
  card->flags = ExamFlag::urgency_lowered;
  wish.card = card;
  return wish;
}

TEST(Rings, AHospitalThatAsksForAP0RingsAndSaysWhatToType) {
  EXPECT_TRUE(rings(wish_for_p0()));
  EXPECT_TRUE(concerns_pair(wish_for_p0()));
  const std::string told = "\al'hôpital demande P0 : 7 p1 en attendant";
  EXPECT_EQ(ring_of(wish_for_p0(), Place{}, Role::duty_head).text, told + " ; urgence 7 p0 MOTIF");
  EXPECT_EQ(pair_ring_of(wish_for_p0(), Place{}, Role::assistant).text, told);
  EXPECT_FALSE(rings(happening(EventKind::urgency_set, "p1"))) << "it was changed, that is all";
}

TEST(AskedCancels, AreToldWhenTheyHaveTheirAnswer) {
  AskedCancels asked;
  EXPECT_FALSE(asked.answered(happening(EventKind::exam_cancelled, "transféré"))) << "nobody asked";
  EXPECT_TRUE(asked.answered(happening(EventKind::cancel_refused, "unanswered")));
  EXPECT_FALSE(asked.answered(happening(EventKind::cancel_asked, "transféré")));
  EXPECT_FALSE(asked.answered(happening(EventKind::exam_handed_over, "kept")));
  EXPECT_TRUE(asked.answered(happening(EventKind::exam_cancelled, "transféré")));
  EXPECT_FALSE(asked.answered(happening(EventKind::exam_cancelled, "transféré")));
}

TEST(LateExams, AreToldOnceAndWhatIsUrgentUntilSomebodyHasIt) {
  Json rows = {{{"exam", "A"}, {"urgency", "p0"}, {"state", "READY"}},
               {{"exam", "B"}, {"urgency", "p2"}, {"state", "READY"}}};
  LateExams late;
  ASSERT_EQ(late.take(rows).size(), 2u);
  const auto again = late.take(rows);
  ASSERT_EQ(again.size(), 1u);
  EXPECT_TRUE(again[0].text.starts_with("\aEN RETARD : A p0 en attente d'un lecteur"));
  rows[0]["state"] = "READING";
  EXPECT_TRUE(late.take(rows).empty());
  EXPECT_TRUE(late.take(Json::array()).empty());
  EXPECT_EQ(late.take(rows).size(), 2u) << "late once more";
}

}  // namespace
}  // namespace vigie::cli
