// What reaches an exam from other messages and orders: all of its own patient, nothing of another.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

std::string person_under(const std::string& numbers, const std::string& who) {
  return "PID|1||" + numbers + "||" + who + "\r";
}
const std::string odile_who = "FAVRE^Odile||19550304|F", remi_who = "GARNIER^Remi||19880506|M";
const std::string odile_ins = "255030512345678^^^ASIP-SANTE-INS-NIR&1.2.250.1.213.1.4.8&ISO^INS";

TEST(SamePatient, EqualDigitsOfAnotherAuthorityOrKindAreNotThePatientsNumber) {
  for (const auto& [own, other] : {std::pair{"63^^^NORD^PI", "63^^^SUD^PI"},
                                   {"63^^^&1.2.8&ISO^PI", "63^^^&1.2.9&ISO^PI"},
                                   {"63^^^NORD^AN", "63^^^NORD^PI"},
                                   {"63^^^NORD^PI", "63^^^NORD^VN"}}) {
    SCOPED_TRACE(other);
    const std::string latex = "AL1|1||^latex\r";
    Hospital h;
    h.order(person_under(own, odile_who) + orc("NW", "A1"));
    for (const char* event : {"ADT^A08", "ADT^A60"}) {
      EXPECT_EQ(stored(h.send(event, person_under(other, remi_who) + latex)), hl7::Stored::nothing);
    }
    const std::string survivor = std::string("7") + other;
    EXPECT_EQ(stored(h.send("ADT^A40", person_under(survivor, remi_who) + "MRG|" + other + "\r")),
              hl7::Stored::nothing);
    EXPECT_EQ(Hospital::patient_of(h.exams().at(0)), "Odile");
    EXPECT_FALSE(shows(h.exams()[0], "", "latex"));
    h.send("ADT^A08", person_under(other, odile_who) + latex);
    EXPECT_TRUE(shows(h.exams()[0], "allergy", "latex")) << "the identity says that it is hers";

    Hospital unnamed;
    unnamed.order(person_under(own, "INCONNU^X") + orc("NW", "A1"));
    unnamed.send("ADT^A08", person_under(other, remi_who));
    EXPECT_EQ(Hospital::patient_of(unnamed.exams().at(0)), "X");
    EXPECT_TRUE(has_task(unnamed.exams()[0], TaskKind::identity));
  }
}

TEST(SamePatient, AnOrderWithOnlyAnInsIsFoundByIt) {
  Hospital h;
  const std::string order = person_under(odile_ins, odile_who) + orc("NW", "A1");
  h.order(order);
  EXPECT_EQ(stored(h.order(order)), hl7::Stored::duplicate);
  const std::string own = "63^^^TIMONE^PI", both = own + "~" + odile_ins;
  int count = 0;
  for (const std::string& numbers : {odile_ins, both, odile_ins, own, odile_ins}) {
    for (const char* event : {"ADT^A60", "ADT^A08"}) {
      const std::string allergy = "produit" + std::to_string(count++);
      h.send(event, person_under(numbers, odile_who) + "AL1|1||^" + allergy + "\r");
      EXPECT_TRUE(shows(h.exams().at(0), "allergy", allergy)) << allergy;
    }
  }
  EXPECT_EQ(hl7::unsealed(h.exams()[0].request.sealed).identity.ipp, "63");
  EXPECT_EQ(stored(h.send("ADT^A60", person_under("1" + odile_ins, remi_who) + "AL1|1||^iode\r")),
            hl7::Stored::nothing);
  h.send("ADT^A08", person_under(odile_ins, remi_who) + "AL1|1||^iode\r");
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Odile");
  EXPECT_FALSE(shows(h.exams()[0], "allergy", "iode"));
  EXPECT_TRUE(has_task(h.exams()[0], TaskKind::identity));
}

TEST(SamePatient, AHazardReachesAllOpenExamsOfThePatientAndNoOthers) {
  Hospital h;
  h.order(lea + limb("NW", "LT") + limb("NW", "RT"));
  h.order(pid("1001", "Zoé") + orc("NW", "T1"));  // a twin under her number
  h.order(lea + "AL1|1||^latex\r" + limb("XO", "LT"));
  const std::string second = lea + "AL1|1||^iode\r" + orc("NW", "A2");
  EXPECT_EQ(std::get<hl7::Taken>(h.order(second)).exams.size(), 1u);
  h.order(lea + orc("NW", "A3"));
  EXPECT_EQ(stored(h.order(second)), hl7::Stored::duplicate);
  ASSERT_EQ(h.exams().size(), 5u);
  for (const Exam& exam : h.exams()) {
    EXPECT_EQ(shown(exam, "allergy"), Hospital::patient_of(exam) == "Léa" ? "latex\niode\n" : "");
  }
  EXPECT_EQ(h.exams()[1].request.side, Side::right);
}

TEST(SamePatient, UnnamedPatientsWithoutAStayShareAHazardOnlyWithACaveat) {
  Hospital h;
  const std::string unnamed = pid("0", "X", "INCONNU");
  h.order(unnamed + orc("NW", "A1"));
  h.order(unnamed + "AL1|1||^iode\r" + orc("NW", "A2"));
  h.order(unnamed + orc("NW", "A3"));
  for (const std::size_t i : {0u, 2u})
    EXPECT_TRUE(shows(h.exams().at(i), "identity", "risques repris"));
  EXPECT_EQ(shown(h.exams()[1], "identity"), "");
}

TEST(SamePatient, AReplacementShowsAllThatTheReplacedOrderSaid) {
  Hospital h;
  h.order(lea + orc("NW", "A1") +
          "NTE|1||valve mécanique\rOBX|1|NM|GCS^Glasgow^L||11\rZXY|1|claustrophobe\r");
  const std::string replace = lea + orc("RP", "A1") + orc("RO", "A2", "", "IRM^IRM^L");
  h.order(replace);
  EXPECT_EQ(stored(h.order(replace)), hl7::Stored::duplicate);
  const Exam exam = h.exams().at(1);
  EXPECT_TRUE(shows(exam, "", "Note (demande remplacée) : valve mécanique")) << shown(exam);
  EXPECT_TRUE(shows(exam, "", "Glasgow (demande remplacée) : 11")) << shown(exam);
  EXPECT_TRUE(shows(exam, "", "claustrophobe")) << shown(exam);
}

TEST(SamePatient, ASignedExamThatGoesToAnotherPatientOpensATask) {
  const std::string account = std::string(10, '|') + "S1";
  for (const ExamState state : life) {
    for (const bool is_moved : {true, false}) {
      Hospital h;
      h.order(person_under("63", odile_who + account) + orc("NW", "A1"));
      bring_to(h, state);
      h.send(is_moved ? "ADT^A44" : "ADT^A40", person_under("74", remi_who) + "MRG|63||S1\r");
      const Exam exam = h.exams().at(0);
      EXPECT_EQ(Hospital::patient_of(exam), "Remi");
      EXPECT_EQ(has_task(exam, TaskKind::identity), is_final(state)) << name_of(state);
      EXPECT_EQ(shows(exam, "identity", "sous l'identité de FAVRE Odile"), is_final(state));
    }
  }
}

}  // namespace
}  // namespace vigie::orders
