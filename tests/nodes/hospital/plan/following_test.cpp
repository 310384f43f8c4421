// The exam follows its patient through corrections, merges and moved stays.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

/// @param numbers PID-2, 3 and 4.
std::string patient_with(const std::string& numbers, const std::string& name,
                         const std::string& account = {}) {
  return "PID|1|" + numbers + "|" + name + "|||M" + std::string(10, '|') + account + "\r";
}
std::string number_of(const Exam& exam) { return hl7::unsealed(exam.request.sealed).identity.ipp; }

TEST(Following, APatientsOnlyNumberIsTheirsUnlessItIsNational) {
  for (const char* numbers : {"|41^^^TIMONE^IPP|", "|41^^^^PT|", "|41^^^^XYZ|", "|41^^^^AN|",
                              "41||", "||41", "41|1800175^^^^NH|", "|9^^^^AN~41^^^^LOC|"}) {
    Hospital h;
    h.order(patient_with(numbers, "INCONNU^X") + orc("NW", "A1"));
    EXPECT_EQ(stored(h.send("ADT^A08", patient_with(numbers, "VIDAL^Marc"))),
              hl7::Stored::replicated)
        << numbers;
    EXPECT_EQ(Hospital::patient_of(h.exams().at(0)), "Marc") << numbers;
    EXPECT_EQ(number_of(h.exams()[0]), "41") << numbers;
  }
  for (const char* numbers :
       {"|1800175^^^^INS|", "|1800175^^^^SS|", "|1800175^^^ASIP-SANTE-INS-C|"}) {
    Hospital h;
    h.order(patient_with(numbers, "VIDAL^Marc") + orc("NW", "A1"));
    EXPECT_EQ(number_of(h.exams().at(0)), "") << numbers;
  }
}

TEST(Following, OnlyTheStayThatMovesTakesItsExamsAlong) {
  Hospital h;
  for (const std::string account : {"S1", "S2", ""}) {
    h.order(patient_with("|41|", "VIDAL^Marc", account) + orc("NW", "A" + account));
  }
  for (int again = 0; again < 2; ++again) {
    EXPECT_TRUE(
        is_taken(h.send("ADT^A44", patient_with("|52|", "PERRIN^Luc", "S1") + "MRG|41||S1\r")));
  }
  const auto exams = h.exams();
  EXPECT_EQ(Hospital::patient_of(exams.at(0)), "Luc");
  EXPECT_EQ(shown(exams[0], "changed"), "Patient : VIDAL Marc → PERRIN Luc\n");
  EXPECT_EQ(Hospital::patient_of(exams.at(1)), "Marc");
  EXPECT_TRUE(exams[1].tasks.empty());
  EXPECT_EQ(Hospital::patient_of(exams.at(2)), "Marc");
  EXPECT_TRUE(has_task(exams[2], TaskKind::identity)) << "its stay is not known";
  h.send("ADT^A08", patient_with("|41|", "VIDAL^Marc") + "AL1|1||^latex\r");
  h.order(patient_with("|41|", "VIDAL^Marc", "S2") + orc("NW", "A9"));
  EXPECT_FALSE(shows(h.exams()[0], "", "latex")) << "they are two people still";
  EXPECT_EQ(Hospital::patient_of(h.exams().at(3)), "Marc");
}

TEST(Following, AVisitMovesWithoutTheRestOfItsAccount) {
  Hospital h;
  for (const std::string visit : {"V1", "V2"}) {
    h.order(patient_with("|41|", "VIDAL^Marc", "S1") + "PV1|1|E" + std::string(17, '|') + visit +
            "\r" + orc("NW", visit));
  }
  h.send("ADT^A45", patient_with("|52|", "PERRIN^Luc", "S7") + "MRG|41||S1||V2\r");
  EXPECT_EQ(Hospital::patient_of(h.exams().at(0)), "Marc");
  EXPECT_EQ(Hospital::patient_of(h.exams().at(1)), "Luc");
}

TEST(Following, AnOrderUnderAMergedNumberIsTheSurvivors) {
  const std::string unknown = patient_with("|41|", "INCONNU^X");
  for (const bool had_exam : {true, false}) {
    Hospital h;
    if (had_exam) h.order(unknown + orc("NW", "A1"));
    h.send("ADT^A40", patient_with("|47|", "INCONNU^Y") + "MRG|41\r");
    h.send("ADT^A40", patient_with("|52|", "PERRIN^Luc") + "MRG|47\r");
    h.order(unknown + orc("NW", "A2"));
    EXPECT_EQ(stored(h.order(unknown + orc("NW", "A2"))), hl7::Stored::duplicate);
    EXPECT_EQ(Hospital::patient_of(h.exams().back()), "Luc");
    EXPECT_TRUE(shows(h.exams().back(), "identity", "numéro 41"));
    h.send("ADT^A60", patient_with("|52|", "PERRIN^Luc") + "AL1|1||^latex\r");
    h.send("ADT^A08", unknown + "AL1|1||^iode\r");
    for (const Exam& exam : h.exams()) {
      EXPECT_EQ(shown(exam, "allergy"), "latex\niode\n");
      EXPECT_EQ(number_of(exam), "52");
    }
    EXPECT_TRUE(is_taken(h.order(unknown + orc("CA", "A2"))));
    EXPECT_EQ(h.exams().back().state, ExamState::cancelled);
  }
}

TEST(Following, SomebodyElseUnderAMergedNumberIsForTheRegulator) {
  for (const std::string& other :
       {patient_with("|41|", "SIMON^Paul"), std::string("PID|1||41||INCONNUE^X|||F\r")}) {
    Hospital h;
    h.send("ADT^A40", patient_with("|52|", "PERRIN^Luc") + "MRG|41\r");
    h.order(other + orc("NW", "A2"));
    EXPECT_EQ(number_of(h.exams().at(0)), "41");
    EXPECT_TRUE(has_task(h.exams()[0], TaskKind::identity));
  }
}

TEST(Following, ALateRecordOverwritesNeitherNameNorValue) {
  const auto record = [](const std::string& name, const std::string& creatinine) {
    return patient_with("|41|", name) + "OBX|1|NM|2160-0^Creatinine^LN||" + creatinine +
           "|umol/L\r";
  };
  Hospital h;
  h.order(patient_with("|41|", "INCONNU^X") + orc("NW", "A1"));
  h.at("2130").send("ADT^A08", record("VIDAL^Marc", "300"));
  h.at("2120").send("ADT^A08", record("VITAL^Luc", "80") + "AL1|1||^iode\r");
  const Exam exam = h.exams().at(0);
  EXPECT_EQ(Hospital::patient_of(exam), "Marc");
  EXPECT_EQ(shown(exam, "creatinine"), "300 umol/L\n");
  EXPECT_TRUE(shows(exam, "allergy", "iode"));
  for (const char* expected_text : {"VITAL", "80"})
    EXPECT_TRUE(shows(exam, "outdated", expected_text));
  h.at("2125").send("ADT^A40", patient_with("|52|", "VIDAL^Marc") + "MRG|41\r");
  EXPECT_EQ(number_of(h.exams()[0]), "52") << "a merge holds whenever it arrives";
}

TEST(Following, ANameThatTheRecordOverrulesIsShownBesideIt) {
  Hospital h;
  h.order(patient_with("|41|", "INCONNU^X") + orc("NW", "A1"));
  h.send("ADT^A08", patient_with("|41|", "VIDAL^Marc"));
  h.order(patient_with("|41|", "VITAL^Marc") + orc("XO", "A1"));
  EXPECT_EQ(hl7::unsealed(h.exams().at(0).request.sealed).identity.usual_name, "VIDAL");
  EXPECT_TRUE(shows(h.exams()[0], "other", "VITAL Marc"));
  h.send("ADT^A02", "PID|1||41||VIDAL^Marc|||F" + std::string(24, '|') + "DOUT\r");
  EXPECT_TRUE(shows(h.exams()[0], "other", "sexe F, statut DOUT"));
}

TEST(Following, AnyAdtEventBringsItsContextInEveryStateAndLeavesTheQuestion) {
  for (const ExamState state : life) {
    for (const std::string event : {"A01", "A08", "A60", "Z99"}) {
      Hospital h;
      h.order(lea + limb("NW", "LT", "Pied", "entorse"));
      bring_to(h, state);
      EXPECT_EQ(stored(h.send("ADT^" + event, noe + "AL1|1||^latex\r")), hl7::Stored::nothing);
      EXPECT_EQ(stored(h.send("ADT^" + event, lea + "PV2|||^malaise\rAL1|1||^iode\r")),
                hl7::Stored::replicated);
      const Exam exam = h.exams().at(0);
      EXPECT_EQ(shown(exam, "allergy"), "iode\n") << event;
      EXPECT_EQ(shown(exam, "question"), "entorse\n") << event;
      EXPECT_EQ(exam.request.side, Side::left);
      EXPECT_EQ(has_task(exam, TaskKind::review_change), state != ExamState::requested);
    }
  }
}

TEST(Following, AMovementOfSomebodyElseUnderTheNumberRenamesNobody) {
  Hospital h;
  h.order(patient_with("|41|", "VIDAL^Marc") + orc("NW", "A1"));
  h.send("ADT^A01", patient_with("|41|", "SIMON^Paul") + "AL1|1||^iode\r");
  const Exam exam = h.exams().at(0);
  EXPECT_EQ(Hospital::patient_of(exam), "Marc");
  EXPECT_TRUE(has_task(exam, TaskKind::identity));
  EXPECT_TRUE(shows(exam, "other", "SIMON Paul : iode")) << shown(exam);
}

}  // namespace
}  // namespace vigie::orders
