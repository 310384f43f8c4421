// Who is shown what of studies, AI results and messages.
#include "actors/core/views/studies_view.hpp"

#include "actors/core/views/queries.hpp"
#include "tests/actors/core/room/imaging_night.hpp"

namespace vigie::views::studies_view_test {
namespace {

using namespace room::test;

/// An exam with a linked study, a prior, a message and a study in doubt; a study and an AI result
/// without an exam; a study of another hospital.
struct StudiesView : testing::Test {
  StudiesView() {
    night.report(night.study("1.1", "N1", "P1"));
    night.report(night.study("1.2", "N1", "P2"));
    night.report(night.study("1.3", "N3", "P3"));
    NoteStudy prior = night.study("0.1", "N0", "P1", StudyState::prior);
    prior.exam = exam;
    prior.description = "DURAND";
    night.report(prior);
    NoteStudy elsewhere = night.study("2.1", "N1", "P1");
    elsewhere.establishment = edouard;
    night.report(elsewhere);
    night.node(lyon, night.result("N4", "P3"));
    night.requester().say(PostMessage{exam, {7}, Role::reader, "DURAND is agitated"});
  }
  static Directory need_to_know() {
    Directory d = with_pacs();
    d.rules.need_to_know = true;
    return d;
  }
  View view() const { return {night.room.state(), night.room.directory(), night.at}; }
  Viewer viewer(PersonId id) const {
    const Person& who = *night.room.directory().person(id);
    return vigie::viewer_of(night.room.directory(), who, who.roles, room::test::begin);
  }
  Result<Json> list(PersonId id, const std::string& argument = {}) {
    shown.clear();
    return studies(view(), argument, viewer(id), shown);
  }

  ImagingNight night{need_to_know()};
  ExamId exam = night.awaiting("N1", "P1");
  std::vector<AuditedExam> shown;
};

TEST_F(StudiesView, AnExamShowsBothIdentitiesAndWithholdsThemFromWhoOnlyTracksIt) {
  const auto reply = [&](Disclosure disclosure) {
    return *exam_reply(view(), night.exam(exam), QueryKind::exam, viewer(p_admin), disclosure);
  };
  const Json whole = reply(Disclosure::clinical);
  EXPECT_EQ(whole["sealed"], payload_of("P1"));
  EXPECT_EQ(whole["candidate_studies"][0]["patients"][0]["sealed"], payload_of("P2"));
  EXPECT_EQ(whole["linked_studies"][0]["state"], "quiet");
  EXPECT_EQ(whole["priors"], Json::array({"0.1"}));
  EXPECT_EQ(whole["messages"][0]["from"], "requester");
  const Json tracked = reply(Disclosure::tracking);
  EXPECT_EQ(tracked.dump().find("DURAND"), std::string::npos);
  EXPECT_EQ(tracked["unread_messages"]["reader"], 1);
}

TEST_F(StudiesView, TheListFollowsTheAccessTableAndIsAudited) {
  const Json all = *list(p_regulator);
  ASSERT_EQ(all["studies"].size(), 3u);
  EXPECT_EQ(all["studies"][0]["status"], "doubt");
  EXPECT_EQ(all["results"][0]["result"]["verdict"], "positive");
  EXPECT_EQ(shown.size(), 4u);
  EXPECT_EQ((*list(p_technologist))["studies"].size(), 2u) << "only their hospital";
  const std::string tracked = list(p_admin)->dump();
  EXPECT_EQ(tracked.find("DURAND"), std::string::npos);
  EXPECT_EQ(tracked.find("bleed"), std::string::npos);
  EXPECT_TRUE(shown.empty());
  EXPECT_EQ(list(p_regulator, R"({"hospital":"timone"})").error().code, Errc::bad_value);
}

TEST_F(StudiesView, AGatewayGetsOnlyNumbersAndThatIsAudited) {
  const Json followed = *list(p_pacs, R"({"gateway":true})");
  EXPECT_EQ(followed["exams"][0]["study_uids"], Json::array({"1.1"}));
  EXPECT_EQ(followed["studies"].size(), 3u);
  EXPECT_EQ(followed["exams"][0]["patient_numbers"], Json::array({"P1"}));
  EXPECT_EQ(shown.size(), 1u);
  EXPECT_EQ(followed.dump().find("19510423"), std::string::npos);
  EXPECT_EQ(followed.dump().find("DURAND"), std::string::npos);
  EXPECT_EQ(list(p_admin, R"({"gateway":true})").error().code, Errc::unauthorised);
}

TEST_F(StudiesView, AGatewayGetsFormerNumbersButNoneOfAnotherHospital) {
  Request merged = night.order_of("N5", "P5");
  merged.sealed += "id.former=T5^^^H^PI\n";
  night.ordered(merged);
  const std::string argument = R"({"gateway":true})";
  EXPECT_EQ((*list(p_pacs, argument))["exams"][1]["patient_numbers"], Json::array({"P5", "T5"}));
  Viewer elsewhere = viewer(p_pacs);
  elsewhere.hospital = edouard;
  EXPECT_EQ(studies(view(), argument, elsewhere, shown)->dump().find("P5"), std::string::npos);
}

TEST_F(StudiesView, UncertainStudiesAndPriorsHaveTheirCaveat) {
  const ExamId id = night.awaiting("N5", "P5");
  NoteStudy study = night.study("1.5", "N5", "P5"),
            prior = night.study("0.5", "", "P5", StudyState::prior);
  prior.sealed = study.sealed += unknown_hospital_line;
  prior.exam = id;
  night.report(study);
  night.report(prior);
  const Json reply = *exam_reply(view(), night.exam(id), QueryKind::exam, viewer(p_regulator),
                                 Disclosure::clinical);
  EXPECT_EQ(reply["candidate_studies"][0]["misfit"], "unknown_hospital");
  EXPECT_EQ(reply["possible_priors"][0]["study"], "0.5");
  EXPECT_TRUE(reply["priors"].empty());
  EXPECT_TRUE(reply["prior_studies"].empty());
}

TEST_F(StudiesView, OnlyAGatewayPreviewsAMatchAndThatIsAudited) {
  const auto preview = [&](PersonId person, const char* patient) {
    const Json study{{"study", "1.9"}, {"accession", "N1"}, {"sealed", payload_of(patient)}};
    return list(person,
                Json{{"gateway", true}, {"establishment", "timone"}, {"preview", study}}.dump());
  };
  EXPECT_EQ((*preview(p_pacs, "P1"))["linked"].size(), 1u);
  EXPECT_EQ((*preview(p_pacs, "P2"))["status"], "doubt");
  EXPECT_EQ(shown.size(), 1u);
  EXPECT_EQ(preview(p_admin, "P1").error().code, Errc::unauthorised);
}

TEST_F(StudiesView, AnAuditorFindsAPatientsStudiesAndResults) {
  EXPECT_EQ(unmatched_of_patient(view(), timone, "P3", shown).size(), 2u);
  EXPECT_EQ(unmatched_of_patient(view(), timone, "P1", shown).size(), 0u);
  EXPECT_EQ(unmatched_of_patient(view(), timone, "", shown).size(), 3u);
}

}  // namespace
}  // namespace vigie::views::studies_view_test
