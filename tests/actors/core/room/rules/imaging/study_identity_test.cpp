// Whose a study or a prior is, from level 11 on.
#include "actors/core/room/rules/imaging.hpp"
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::room::test::study_identity_test {
namespace {

std::string named(const std::string& number, const std::string& given = "Anne") {
  return payload_of(number, "19510423", "id.given=" + given + '\n');
}

Request order_for(const ImagingNight& night, const std::string& accession,
                  const std::string& sealed) {
  const std::string number(patient_number_in(sealed));
  Request r = night.order_of(accession, number);
  r.sealed = sealed;
  if (number.empty()) r.patient_key = {};
  return r;
}

NoteStudy study_of(const ImagingNight& night, const std::string& accession,
                   const std::string& sealed) {
  NoteStudy c = night.study("1.1", accession, std::string(patient_number_in(sealed)));
  c.sealed = sealed;
  return c;
}

TEST(StudyIdentity, TheOutcomeIsTheSameWhicheverArrivesFirstAndLevelTenKeepsItsOwn) {
  const std::string merged = named("P1") + "id.former=T1^^^H^PI\n";
  const std::string unknown = "vigie-sealed 1\nid.birth_name=INCONNU\nid.given=X\nid.ipp=P1\n";
  const struct {
    std::string order, accession, study, at_11, at_10;
  } cases[] = {
      {named("P1"), "N1", named("P1", "ANNE"), "linked", "linked"},
      {named("P1"), "N1", payload_of("P1"), "linked", "linked"},
      {unknown, "N1", unknown, "linked", "linked"},
      {merged, "N1", named("T1"), "linked", "linked"},
      {named("0071"), "N1", named("71"), "linked", "doubt"},
      {named("P1"), "N1", named("P1", "Juliette"), "doubt", "linked"},
      {named("P1"), "N1", named("P2"), "doubt", "doubt"},
      {merged, "", named("T1"), "offered", "unrequested"},
      {named(""), "", named("P1"), "offered", "unrequested"},
      {named("P1"), "", named(""), "offered", "unrequested"},
      {named(""), "", named("P1", "Juliette"), "unrequested", "unrequested"},
      {named("P1"), "", named("P2"), "unrequested", "unrequested"},
  };
  for (const auto& one : cases) {
    for (const int variant : {0, 1, 2, 3}) {
      const bool is_frozen = variant >= 2, is_study_first = variant % 2 == 1;
      ImagingNight night(with_pacs(), is_frozen ? Level{10} : level_max);
      if (is_study_first) night.report(study_of(night, one.accession, one.study));
      const ExamId id = night.ordered(order_for(night, "N1", one.order));
      if (!is_study_first) night.report(study_of(night, one.accession, one.study));
      EXPECT_EQ(linked_study(night.exam(id), "1.1") ? "linked" : night.status("1.1"),
                is_frozen ? one.at_10 : one.at_11)
          << variant << one.order << one.study;
    }
  }
}

TEST(StudyIdentity, AnOfferMovesFromANamesakeToThePatient) {
  ImagingNight night;
  const ExamId namesake = night.ordered(order_for(night, "N1", named("")));
  night.report(study_of(night, "", named("P1")));
  EXPECT_TRUE(has_task(night.exam(namesake), TaskKind::study_offered));
  const ExamId own = night.ordered(order_for(night, "N2", named("P1")));
  EXPECT_TRUE(has_task(night.exam(own), TaskKind::study_offered));
  EXPECT_FALSE(has_task(night.exam(namesake), TaskKind::study_offered));
}

TEST(StudyIdentity, ALinkedStudyIsOfferedToARequestWithOnlyNames) {
  for (const bool is_study_first : {false, true}) {
    ImagingNight night;
    night.accepted(night.ordered(order_for(night, "N1", named("P1"))));
    if (is_study_first) night.report(study_of(night, "N1", named("P1")));
    Request form = order_for(night, "N2", named(""));
    form.key.authority = "board";
    const ExamId id = night.accepted(night.ordered(form));
    if (!is_study_first) night.report(study_of(night, "N1", named("P1")));
    EXPECT_TRUE(has_task(night.exam(id), TaskKind::study_offered));
    EXPECT_EQ(night.settle(id, "1.1", StudyAction::link).code, Errc::ok);
  }
}

TEST(StudyIdentity, AStudyWithoutAHospitalIsOfferedUntilASeriesNamesOne) {
  ImagingNight night;
  const std::string line(unknown_hospital_line);
  const ExamId id = night.ordered(order_for(night, "N1", named("P1")));
  EXPECT_EQ(night.report(study_of(night, "N1", named("P2") + line)).code, Errc::ok);
  EXPECT_EQ(night.status("1.1"), "none") << "another hospital has this accession number too";
  night.report(study_of(night, "N1", named("P1") + line));
  night.accepted(id);
  EXPECT_EQ(night.status("1.1"), "offered");
  night.report(study_of(night, "N1", named("P1")));
  night.report(study_of(night, "N1", named("P1") + line));
  EXPECT_EQ(night.exam(id).state, ExamState::ready);
  EXPECT_TRUE(night.exam(id).tasks.empty());
  night.settle(id, "1.1", StudyAction::unlink);
  EXPECT_FALSE(awaits_alert(*night.record("1.1")));
}

TEST(StudyIdentity, APossiblePriorIsStoredApartAndDisplacesNoSureOne) {
  ImagingNight night;
  const ExamId id = night.ordered(order_for(night, "N1", named("P1")));
  const auto report = [&](const std::string& uid, const std::string& sealed) {
    NoteStudy prior = night.study(uid, "", "P1", StudyState::prior);
    prior.sealed = sealed;
    prior.exam = id;
    return night.report(prior).code;
  };
  EXPECT_EQ(report("0.1", named("P2")), Errc::other_patient);
  EXPECT_EQ(report("0.2", named("P1")), Errc::ok);
  for (int i = 0; i < 16; ++i) report("9." + std::to_string(i), named("P1", "Juliette"));
  night.accepted(id);
  EXPECT_EQ(night.exam(id).imaging.priors.size(), 16u);
  EXPECT_EQ(prior_uids(night.exam(id)), std::vector<std::string>{"0.2"});
  EXPECT_TRUE(night.exam(id).tasks.empty());
}

TEST(StudyIdentity, AMergeMakesNoSecondPatientOfAnOrderButAnotherNameDoes) {
  for (const Level level : {Level{10}, level_max}) {
    const ImagingNight night(with_pacs(), level);
    const auto are_two = [&](const std::string& one, const std::string& other) {
      return are_two_patients(night.room.state(), order_for(night, "N1", one),
                              order_for(night, "N1", other));
    };
    EXPECT_TRUE(are_two(named("P1"), named("P2")));
    EXPECT_FALSE(are_two(named("P1"), named("")));
    EXPECT_EQ(are_two(named("T1"), named("P1") + "id.former=T1^^^H^PI\n"), level != level_max);
    EXPECT_EQ(are_two(named("P1"), named("", "Juliette")), level == level_max);
  }
}

}  // namespace
}  // namespace vigie::room::test::study_identity_test
