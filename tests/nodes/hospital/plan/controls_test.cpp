// Order control codes beyond new, change and cancel.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

TEST(Controls, AnOrderMadeAtTheRisIsARequestAndGetsItsNumberLater) {
  Hospital h;
  EXPECT_EQ(stored(h.order(lea + orc("SN", "", "F1"))), hl7::Stored::replicated);
  EXPECT_TRUE(is_taken(h.order(lea + orc("NA", "A1", "F1"))));
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
}

TEST(Controls, AReplacementEndsTheOldOrderAndKeepsItsAllergies) {
  for (const char* control : {"RP", "RU", "RQ"}) {
    Hospital h;
    h.order(lea + "AL1|1||^iode\r" + orc("NW", "A1"));
    for (int again = 0; again < 2; ++again) {
      EXPECT_TRUE(is_taken(h.order(lea + orc(control, "A1") + orc("RO", "A2", "", "IRM^IRM^L"))));
      ASSERT_EQ(h.exams().size(), 2u);
      EXPECT_EQ(h.exams()[0].state, ExamState::cancelled);
      EXPECT_EQ(h.exams()[1].state, ExamState::requested);
      EXPECT_TRUE(shows(h.exams()[1], "allergy", "iode"));
    }
  }
}

TEST(Controls, AReplacementIsNeverLost) {
  Hospital same;
  same.order(lea + orc("NW", "A1"));
  same.order(lea + orc("RP", "A1") + orc("RO", "A1", "", "IRM^IRM^L"));
  ASSERT_EQ(same.exams().size(), 1u) << "under one number it is a change";
  EXPECT_EQ(same.exams()[0].state, ExamState::requested);
  EXPECT_EQ(same.exams()[0].request.procedure, "IRM^IRM^L");
  Hospital unknown;
  EXPECT_TRUE(is_taken(unknown.order(lea + orc("RP", "A1") + orc("RO", "A2"))));
  EXPECT_EQ(unknown.exams().size(), 1u);
}

TEST(Controls, AHoldPausesTheExamUntilItsHospitalGoesOn) {
  for (const char* hold : {"HD", "OH", "SC^HD", "XO^HD"}) {
    for (const auto& [release, state] : {std::pair{"RL", ExamState::protocolled},
                                         {"OE", ExamState::protocolled},
                                         {"SC^SC", ExamState::protocolled},
                                         {"SC^IP", ExamState::acquiring},
                                         {"SC^CM", ExamState::ready}}) {
      Hospital h;
      h.order(lea + orc("NW", "A1"));
      bring_to(h, ExamState::protocolled);
      EXPECT_EQ(stored(h.order(lea + orc(hold, "A1"))), hl7::Stored::replicated);
      EXPECT_EQ(h.exams().at(0).state, ExamState::held) << hold;
      EXPECT_EQ(context_of(h.exams()[0], "hold"), "demande mise en attente par l'hôpital");
      EXPECT_EQ(stored(h.order(lea + orc(release, "A1"))), hl7::Stored::replicated);
      EXPECT_EQ(h.exams().at(0).state, state) << hold << release;
      EXPECT_EQ(context_of(h.exams()[0], "hold"), "mise en attente levée par l'hôpital");
    }
  }
}

TEST(Controls, AHospitalNeitherStopsAReadingNorEndsARegulatorsHold) {
  Hospital read;
  read.order(lea + orc("NW", "A1"));
  bring_to(read, ExamState::reading);
  EXPECT_TRUE(is_taken(read.order(lea + "ORC|HD|A1\r")));
  EXPECT_EQ(read.exams()[0].state, ExamState::reading);
  EXPECT_EQ(context_of(read.exams()[0], "hold"), "demande mise en attente par l'hôpital");
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  ASSERT_EQ(h.night.regulator().say(Hold{h.exams()[0].id, "avis attendu"}).code, Errc::ok);
  for (const char* control : {"HD", "RL"}) EXPECT_TRUE(is_taken(h.order(lea + orc(control, "A1"))));
  EXPECT_EQ(h.exams()[0].state, ExamState::held);
}

}  // namespace
}  // namespace vigie::orders
