#include "messages/workflow/risks.hpp"

#include <gtest/gtest.h>

#include "actors/core/views/exam_view.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::presentation {
namespace {

struct Risks : ::testing::Test {
  void order(std::vector<hl7::ContextItem> context = {}) {
    hl7::Sealed payload;
    payload.context = std::move(context);
    Request request = night.request(std::to_string(night.room.applied().value));
    request.sealed = *hl7::seal(payload);
    exam = night.submit(room::test::marseille, request, request.key.number).exam;
  }
  void ask(const std::string& question, const std::string& answer) {
    night.pass(1_s);
    night.regulator().claim(exam);
    night.regulator().say(AskInfo{exam, question});
    if (!answer.empty()) night.requester().say(ProvideInfo{{exam, {}}, answer});
  }
  replies::ExamDetail details() const {
    return views::exam_detail({night.room.state(), night.room.directory(), night.at},
                              night.exam(exam));
  }
  std::string codes(Modality modality = Modality::ct, const char* name = "TDM thorax") const {
    Protocol protocol;
    protocol.modality = modality;
    protocol.name = name;
    std::string all;
    for (const replies::Risk& risk : risks_for(protocol, risks_of(details())))
      all += risk.code + ';';
    return all;
  }
  bool is_risk(const std::string& question, const std::string& answer) {
    order();
    ask(question, answer);
    return codes() == "answer;";
  }

  room::test::Night night;
  ExamId exam;
};

TEST_F(Risks, VigiesOwnWordsFollowTheScreen) {
  order({{.code = "pregnancy", .text = "Oui", .time = "20260314"}});
  const replies::Risk risk = risks_of(details()).at(0);
  EXPECT_EQ(risk.text, "Oui, le 14/03/2026");
  EXPECT_EQ(risk.text_english, "Yes, on 14/03/2026");
}

TEST_F(Risks, AnOrdinaryOrderHasNone) {
  order({{"question", "Embolie ?"},
         {"allergy", "Pas d’allergie connue"},
         {"pregnancy", "Non."},
         {"creatinine", "71 µmol/L"},
         {"precaution", "Isolement : Non"},
         {"implant", "néant"}});
  ask("Créatinine ?", "80 µmol/L");
  ask("Quel côté ?", "gauche");
  ask("Pancréatite sur cette période ?", "non");
  EXPECT_EQ(codes(), "");
}

TEST_F(Risks, DependOnTheProtocol) {
  order({{"pregnancy", "non ?"}, {"allergy", "iode"}, {"implant", "compatible IRM : non"}});
  EXPECT_EQ(codes(), "allergy;implant;pregnancy;");
  EXPECT_EQ(codes(Modality::ct, "TDM sans injection puis injecté"), codes());
  EXPECT_EQ(codes(Modality::ct, "TDM sans +/- injection"), codes());
  EXPECT_EQ(codes(Modality::ct, "TDM crâne sans injection"), "pregnancy;");
  EXPECT_EQ(codes(Modality::mr, "IRM non injectée"), "implant;pregnancy;");
  EXPECT_EQ(codes(Modality::cr, "Radiographie"), "pregnancy;");
}

TEST_F(Risks, TheDirectorySaysWhichProtocolsInject) {
  order({{"question", "Embolie ? Choc à l'iode en 2019"}});
  Protocol protocol;
  protocol.modality = Modality::ct;
  protocol.injection = Injection::no;
  EXPECT_EQ(risks_for(protocol, risks_of(details())).size(), 0u);
  protocol.name = "TDM sans injection";
  protocol.injection = Injection::yes;
  EXPECT_EQ(risks_for(protocol, risks_of(details())).size(), 1u);
}

TEST_F(Risks, NoIsHarmlessOnlyIfTheQuestionAsksForTheHazard) {
  for (const char* question : {"Grossesse possible ?", "Allergie à l’iode ?", "Possibly pregnant?",
                               "Allergic to iodine?", "Est-elle enceinte ?"}) {
    EXPECT_FALSE(is_risk(question, "Non")) << question;
    EXPECT_TRUE(is_risk(question, "Oui")) << question;
  }
  for (const char* question :
       {"Grossesse exclue ?", "Pas d'allergie ?", "Créatinine normale ?", "Créatinine ?",
        "Pacemaker compatible ?", "Iode possible ?", "Pregnancy ruled out?"}) {
    EXPECT_TRUE(is_risk(question, "Non")) << question;
  }
}

TEST_F(Risks, ADenialMustBeWholeAndUnqualified) {
  order({{"allergy", "non (*)"}, {"implant", "non ⚠"}});
  EXPECT_EQ(codes(), "allergy;implant;");
  EXPECT_TRUE(is_risk("Allergie ou grossesse ?", "Pas d'allergie"));
  EXPECT_FALSE(is_risk("Allergie ?", "Pas d'allergie"));
  EXPECT_TRUE(is_risk("Bilan ?", "hypercréat"));
}

TEST_F(Risks, AnAnswerBelongsToTheQuestionBeforeIt) {
  order();
  ask("Créatinine ?", "80");
  EXPECT_EQ(open_question(details()), std::nullopt);
  ask("Côté ?", "");
  EXPECT_EQ(open_question(details()), "Côté ?");
  const std::vector<replies::Exchange> exchanges = exchanges_of(details());
  ASSERT_EQ(exchanges.size(), 2u);
  EXPECT_EQ(exchanges[0].question + exchanges[0].answer, "Créatinine ?80");
  EXPECT_EQ(exchanges[1].answer, "");
}

TEST_F(Risks, TheChecklistSaysNoOnlyWhereTheHospitalDid) {
  const auto answers = [&](const char* protocol) {
    std::string all;
    for (const auto& check : checks_for(night.room.directory(), details())) {
      if (std::ranges::count(check.protocols, protocol) > 0)
        all += check.item + '=' + check.answer + ' ';
    }
    return all;
  };
  order({{"allergy", "aucune"}});
  EXPECT_EQ(answers("TDM v1"), "allergy=no renal=unknown pregnancy=unknown ");
  ask("Grossesse ?", "oui");
  EXPECT_EQ(answers("RX v1"), "pregnancy=yes ");
}

TEST_F(Risks, TheChecklistAsksAboutPregnancyWhereAgeAndSexAllow) {
  order();
  const auto asks = [&](const char* sex, const char* birth_date) {
    hl7::Sealed payload;
    payload.identity.sex = sex;
    payload.identity.birth_date = birth_date;
    payload.order_time.sent = "20260301120000";
    replies::ExamDetail shown = details();
    shown.sealed = *hl7::seal(payload);
    return checks_for(night.room.directory(), shown).back().item == "pregnancy";
  };
  EXPECT_TRUE(asks("F", "20120101") && asks("U", "19900101") && asks("F", ""));
  EXPECT_FALSE(asks("M", "19900101") || asks("F", "19400101") || asks("F", "20220101"));
}

}  // namespace
}  // namespace vigie::presentation
