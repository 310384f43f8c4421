// The text of the alerts at the duty and regulation consoles.
#include <gtest/gtest.h>

#include <memory>

#include "nodes/vigie/text/rings.hpp"

namespace vigie::cli {
namespace {

Event happening(EventKind kind, std::string text) {
  Event event;
  event.kind = kind;
  event.exam = {7};
  event.text = std::move(text);
  return event;
}

TEST(ConsoleAlerts, TheBellFollowsTheStrengthOfTheAlert) {
  const auto text = [](Alert alert) {
    return ring_of(happening(EventKind::exam_held, "3"), alert, Place{}, Role::duty_head).text;
  };
  EXPECT_EQ(text(Alert::notice), "toujours en attente : 7 rappel 3");
  EXPECT_EQ(text(Alert::chime), '\a' + text(Alert::notice));
  EXPECT_EQ(text(Alert::alarm), "\a!! " + text(Alert::notice));
}

TEST(ConsoleAlerts, WhatTheDutyHeadCanDoAboutItIsNamed) {
  const auto printed_alert = [](const Event& event, Role recipient_role) {
    return ring_of(event, Alert::chime, Place{}, recipient_role).text;
  };
  const Event unread = happening(EventKind::exam_without_reader, "nobody free");
  EXPECT_TRUE(printed_alert(unread, Role::duty_head).ends_with(" ; confier 7 LECTEUR MOTIF"));
  EXPECT_EQ(printed_alert(unread, Role::site_lead).find("confier"), std::string::npos)
      << "not theirs";
  Event late = happening(EventKind::report_late, "");
  late.state = ExamState::reading;
  EXPECT_TRUE(
      printed_alert(late, Role::duty_head).ends_with(" ; voir 7, puis adopter 7 ou ecarter 7"));
  late.state = ExamState::delivered;
  EXPECT_TRUE(printed_alert(late, Role::duty_head).ends_with(" ; voir 7, puis ecarter 7"));
  EXPECT_TRUE(printed_alert(happening(EventKind::task_opened, "settle_late"), Role::duty_head)
                  .ends_with(" ; voir 7, puis fait 7 tardif COMMENTAIRE"));
}

Event wish_for_p0() {
  Event wish = happening(EventKind::urgency_set, "p1");
  auto card = std::make_shared<ExamCard>();
  card->urgency = Urgency::p1;
  card->flags = ExamFlag::urgency_lowered;
  wish.card = card;
  return wish;
}

TEST(ConsoleAlerts, AHospitalThatAsksForAP0AlertsAndSaysWhatToType) {
  const std::string printed_alert = "\a!! l'hôpital demande P0 : 7 p1 en attendant";
  EXPECT_EQ(ring_of(wish_for_p0(), Alert::alarm, Place{}, Role::duty_head).text,
            printed_alert + " ; urgence 7 p0 MOTIF");
  EXPECT_EQ(pair_ring_of(wish_for_p0(), Alert::alarm, Place{}, Role::assistant).text,
            printed_alert);
}

}  // namespace
}  // namespace vigie::cli
