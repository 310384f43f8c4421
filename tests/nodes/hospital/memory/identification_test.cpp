// An unidentified patient gets a name, from the hospital or a regulator (T66). Patients are
// fictitious.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

const std::string contrast_allergy = "AL1|1|DA|^Iode|SV\r", retires_zero = "MRG|0^^^TIMONE^PI\r";

/// @param visit Empty: the message has no PV1.
std::string staying(std::string patient, const std::string& account,
                    const std::string& visit = {}) {
  patient.insert(patient.size() - 1, std::string(10, '|') + account);
  return visit.empty() ? patient : patient + "PV1|1|E" + std::string(17, '|') + visit + "\r";
}
std::string unidentified_in(const std::string& account, const std::string& visit = {}) {
  return staying(pid("0", "X", "INCONNU"), account, visit);
}
Errc answer_identity(Hospital& h, bool is_same, std::uint32_t revision = 0) {
  return h
      .from_client(CloseTask{h.exams().at(0).id, TaskKind::identity, "appel", revision, is_same})
      .code;
}
void merge_in_another_visit(Hospital& h, ExamState state = ExamState::protocolled) {
  h.order(unidentified_in("S1", "V1") + orc("NW", "A"));
  bring_to(h, state);
  h.send("ADT^A40", staying(lea, "S1", "V2") + retires_zero);
}

TEST(Identification, AMergeAppliesUnlessTheVisitDiffers) {
  using Numbers = std::pair<std::string, std::string>;
  for (const Numbers& ordered : {Numbers{"S1", "V1"}, {"", "V1"}, {"S1", ""}, {"V1", "V1"}}) {
    for (const Numbers& merged :
         {Numbers{"S1", ""}, {"S2", ""}, {"", ""}, {"S2", "V1"}, {"S1", "V2"}, {"V2", "V2"}}) {
      SCOPED_TRACE(testing::PrintToString(std::pair{ordered, merged}));
      const bool applies = ordered.second.empty() || merged.second != "V2";
      Hospital h;
      h.order(unidentified_in(ordered.first, ordered.second) + orc("NW", "A"));
      bring_to(h, ExamState::protocolled);
      h.send("ADT^A40", staying(lea, merged.first, merged.second) + retires_zero);
      EXPECT_EQ(Hospital::patient_of(h.exams()[0]), applies ? "Léa" : "X");
      EXPECT_EQ(h.exams()[0].tasks.empty(), applies);
      h.send("ADT^A08", lea + contrast_allergy);
      EXPECT_TRUE(!applies || shows(h.exams()[0], "allergy", "Iode"));
      EXPECT_TRUE(has_task(h.exams()[0], TaskKind::review_change));
    }
  }
}

TEST(Identification, OneMergeNeverNamesThePatientsOfTwoAccounts) {
  for (const std::string account : {"S1", "S9"}) {
    Hospital h;
    h.order(unidentified_in("S1", "V1") + orc("NW", "A"));
    h.order(unidentified_in("S2", "V2") + orc("NW", "B"));
    for (int sent = 0; sent < 2; ++sent) h.send("ADT^A40", staying(lea, account) + retires_zero);
    EXPECT_EQ(Hospital::patient_of(h.exams().at(0)), account == "S1" ? "Léa" : "X");
    EXPECT_EQ(Hospital::patient_of(h.exams().at(1)), "X");
    for (const Exam& exam : h.exams())
      EXPECT_EQ(has_task(exam, TaskKind::identity), account == "S9");
  }
}

TEST(Identification, TheSurvivorsOwnExamDoesNotSilenceADoubtfulMerge) {
  Hospital h;
  h.order(staying(lea, "S1", "V2") + orc("NW", "OWN"));
  merge_in_another_visit(h);
  EXPECT_TRUE(has_task(h.exams().at(1), TaskKind::identity));
}

TEST(Identification, AHazardWithoutAnExamFollowsAMergeThatHasNoVisit) {
  for (const std::string account : {"S1", "S2"}) {
    Hospital h;
    h.send("ADT^A04", unidentified_in("S1", "V1") + contrast_allergy);
    h.send("ADT^A40", staying(lea, account) + retires_zero);
    h.order(staying(lea, account) + orc("NW", "A"));
    EXPECT_TRUE(shows(h.exams().at(0), "allergy", "Iode"));
    EXPECT_EQ(shows(h.exams()[0], "identity", "risques repris"), account == "S2");
  }
}

TEST(Identification, SamePatientAppliesTheIdentityWithItsFactsAndClosingDoesNot) {
  for (const ExamState state :
       {ExamState::requested, ExamState::protocolled, ExamState::delivered}) {
    for (const bool is_same : {true, false}) {
      Hospital h;
      merge_in_another_visit(h, state);
      h.meanwhile = [&] {
        h.send("ADT^A08", staying(lea, "S1", "V2") + contrast_allergy +
                              "OBX|1|NM|14682-9^Créatinine^LN||71|umol/L\r");
      };
      ASSERT_EQ(answer_identity(h, is_same), Errc::ok);
      const Exam exam = h.exams()[0];
      SCOPED_TRACE(exam.request.sealed);
      EXPECT_EQ(Hospital::patient_of(exam), is_same ? "Léa" : "X");
      EXPECT_EQ(shows(exam, "allergy", "Iode"), is_same);
      EXPECT_EQ(shows(exam, "creatinine", "71"), is_same);
      EXPECT_EQ(shown(exam, "identity").empty(), is_same);
      EXPECT_FALSE(has_task(exam, TaskKind::identity));
      EXPECT_EQ(hl7::unsealed(exam.request.sealed).proposed, "");
      h.send("ADT^A60", staying(lea, "S1", "V2") + "AL1|1||^latex\r");
      EXPECT_EQ(shows(h.exams()[0], "allergy", "latex"), is_same);
    }
  }
}

TEST(Identification, SamePatientAlsoSettlesALateOrderAndAnUncertainMove) {
  Hospital late;
  late.send("ADT^A40", staying(lea, "S1", "V2") + retires_zero + contrast_allergy);
  late.order(unidentified_in("S1", "V1") + orc("NW", "A"));
  ASSERT_EQ(answer_identity(late, true), Errc::ok);
  EXPECT_EQ(Hospital::patient_of(late.exams()[0]), "Léa");
  EXPECT_TRUE(shows(late.exams()[0], "allergy", "Iode"));

  Hospital moved;
  moved.order(lea + orc("NW", "A"));
  moved.send("ADT^A44", noe + "MRG|1001^^^TIMONE^PI||S1\r");
  ASSERT_EQ(answer_identity(moved, true), Errc::ok);
  moved.send("ADT^A60", lea + contrast_allergy);
  EXPECT_EQ(Hospital::patient_of(moved.exams()[0]), "Noé");
  EXPECT_FALSE(shows(moved.exams()[0], {}, "Iode"));
}

TEST(Identification, OnlyTheIdentityThatWasShownCanBeConfirmed) {
  Hospital h;
  merge_in_another_visit(h);
  const std::uint32_t revision = h.exams()[0].stops.revision();
  h.send("ADT^A40", staying(noe, "S3", "V3") + retires_zero);
  EXPECT_EQ(answer_identity(h, true, revision), Errc::stale);
  h.send("ADT^A40", staying(pid("3003", "Zoé"), "S1", "V1") + retires_zero);
  EXPECT_EQ(answer_identity(h, true), Errc::wrong_state);
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Zoé");
}

TEST(Identification, ADuplicateRecordSharesItsHazardsButAPlaceholderDoesNot) {
  for (const std::string given : {"Léa", "Inconnue", "Bébé", "Non identifiée", ""}) {
    for (const bool is_late : {false, true}) {
      Hospital h;
      const std::string duplicate = pid("778001", given) + contrast_allergy;
      if (!is_late) h.send("ADT^A08", duplicate);
      h.order(pid("1001", given) + orc("NW", "A"));
      bring_to(h, ExamState::protocolled);
      if (is_late) h.send("ADT^A08", duplicate);
      const Exam exam = h.exams()[0];
      EXPECT_EQ(shows(exam, "allergy", "Iode"), given == "Léa") << given;
      EXPECT_EQ(shows(exam, "identity", "risques repris"), given == "Léa");
      EXPECT_EQ(has_task(exam, TaskKind::review_change), given == "Léa" && is_late);
      EXPECT_EQ(hl7::unsealed(exam.request.sealed).identity.ipp, "1001");
    }
  }
}

}  // namespace
}  // namespace vigie::orders
