#include "messages/workflow/protocols.hpp"

#include <gtest/gtest.h>

#include <map>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/payload/sealed.hpp"

namespace vigie::presentation {
namespace {

struct Protocols : ::testing::Test {
  Protocols() {
    add("AVC-TDM v3", "TDM crâne, angio-TDM TSA et perfusion", Modality::ct, Region::head).vital =
        true;
    add("AVC-IRM v2", "IRM AVC", Modality::mr, Region::head).vital = true;
    add("POLYTRAUMA v4", "TDM corps entier", Modality::ct, Region::whole_body).vital = true;
    add("CRANE-TDM v2", "TDM crâne sans injection", Modality::ct, Region::head);
    add("ENFANT-TDM v1", "TDM crâne de l'enfant", Modality::ct, Region::head).skill =
        Skill::paediatric;
    add("EP-TDM v2", "Angio-TDM thoracique, embolie pulmonaire", Modality::ct, Region::chest);
    add("THORAX-TDM v1", "TDM thorax", Modality::ct, Region::chest);
    add("RACHIS-IRM v2", "IRM rachis", Modality::mr, Region::spine);
    add("THORAX-RX v1", "Radiographie du thorax", Modality::cr, Region::chest);
  }
  Protocol& add(const char* code, const char* name, Modality modality, Region region) {
    Protocol& protocol = directory.protocols.emplace_back();
    protocol.code = code;
    protocol.name = name;
    protocol.modality = modality;
    protocol.region = region;
    return protocol;
  }
  static ExamCard request(Modality modality, Region region, const char* procedure = "",
                          std::vector<hl7::ContextItem> context = {}) {
    ExamCard card;
    card.modality = modality;
    card.region = region;
    card.procedure = procedure;
    hl7::Sealed payload;
    payload.context = std::move(context);
    card.sealed = *hl7::seal(payload);
    return card;
  }
  std::string best(const ExamCard& card) const {
    const Protocol* found = best_protocol(directory, card);
    return found ? found->code : "";
  }
  VitalCue cue(const std::string& procedure, const char* question = "") const {
    Request order;
    order.modality = procedure.find("IRM") == procedure.npos ? Modality::ct : Modality::mr;
    order.procedure = procedure;
    order.sealed = request({}, {}, "", {{"question", question}}).sealed;
    return vital_cue_of(directory, order);
  }
  Directory directory;
};

TEST_F(Protocols, TheWordsOfTheRequestDecideWithinItsRegion) {
  EXPECT_EQ(best(request(Modality::ct, Region::head, "Scanner crânien")), "CRANE-TDM v2");
  EXPECT_EQ(best(request(Modality::ct, Region::chest, "TDM thorax")), "THORAX-TDM v1");
  EXPECT_EQ(best(request(Modality::ct, Region::chest, "Embolie pulmonaire")), "EP-TDM v2");
  ExamCard child = request(Modality::ct, Region::head, "TDM crâne");
  child.age_class = AgeClass::infant;
  EXPECT_EQ(best(child), "ENFANT-TDM v1");
}

TEST_F(Protocols, TheWordingGivesRegionAndInjection) {
  const ExamCard card = request(Modality::ct, Region::unknown, "Angioscanner thoracique");
  EXPECT_EQ(best(card), "EP-TDM v2");
  EXPECT_FALSE(fits(*directory.protocol("CRANE-TDM v2"), card));
}

TEST_F(Protocols, AStrokeLeadsIfTheProcedureOrTheQuestionNamesIt) {
  const auto head = [](std::vector<hl7::ContextItem> context) {
    return request(Modality::ct, Region::head, "TDM crâne", std::move(context));
  };
  EXPECT_EQ(best(request(Modality::ct, Region::head, "CT stroke")), "AVC-TDM v3");
  EXPECT_EQ(best(head({{"question", "Suspicion d'AVC"}})), "AVC-TDM v3");
  EXPECT_EQ(best(head({{"history", "AVC en 2019"}})), "CRANE-TDM v2");
  EXPECT_EQ(best(request(Modality::ct, Region::chest, "TDM thorax après AVC")), "THORAX-TDM v1");
}

TEST_F(Protocols, TheUsualSpellingsOfAVitalProcedureAreVital) {
  for (const char* procedure : {"^Scanner AVC",
                                "CT stroke",
                                "^CT HEAD CODE STROKE",
                                "TDM_AVC^TDM crâne^L",
                                "TDMAVC",
                                "^TDM CRANE + ANGIO TSA + PERFUSION",
                                "^IRM ENCEPHALIQUE AVC",
                                "^Scanner A.V.C.",
                                "^BODYSCANNER",
                                "^Whole-body CT",
                                "^TDM corps entier après AVP",
                                "^Trauma scan",
                                "^Scanner poly-traumatisé",
                                "^Scanner AVC, ATCD de FA",
                                "^IRM AVC thrombolyse (ATCD FA)",
                                "CT stroke 80 year old",
                                "AVC-TDM v3",
                                "^Scanner AVC + TSA",
                                "^Angioscanner TSA alerte AVC",
                                "^Scanner AVC + TSA, bilan initial",
                                "^Scanner AVC + TSA, bilan lésionnel",
                                "^Scanner AVC + TSA, bilan d'hémiplégie brutale"})
    EXPECT_EQ(cue(procedure, "Perte de contrôle du véhicule"), VitalCue::procedure) << procedure;
}

TEST_F(Protocols, OrdinaryExamsAndFollowUpsAreNotVital) {
  for (const char* procedure :
       {"", "^TDM crâne", "^IRM cérébrale", "^IRM cérébrale de perfusion", "^TDM post-AVC",
        "^CT head stroke follow-up", "^Scanner de contrôle après thrombolyse", "^TDM crâne trauma",
        "^TDM thorax perfusion", "^TDM TAP", "^Scanographie de 3 territoires anatomiques ou plus",
        "^TDM crâne, contrôle AVC", "^TDM corps entier basse dose"})
    EXPECT_EQ(cue(procedure), VitalCue::none) << procedure;
  EXPECT_EQ(cue("^Scanner corps entier injecté", "Bilan d'extension"), VitalCue::none);
}

TEST_F(Protocols, TheLexiconsExamplesOfPathwaysHold) {
  for (const auto& row : clinical::lexicon().rows()) {
    if (!row.meaning.starts_with("pathway")) continue;
    const std::map<VitalCue, std::string> readings = {{VitalCue::none, "ordinary"},
                                                      {VitalCue::question, "possibly vital"},
                                                      {VitalCue::procedure, "vital"}};
    EXPECT_EQ(readings.at(cue(row.example)), row.reading) << row.example;
  }
}

TEST_F(Protocols, AKeywordInTheQuestionRanksNextAndAPastStrokeIsNotTheDefault) {
  for (const auto& [question, code] :
       {std::pair("Chute, antécédent d'AVC", "CRANE-TDM v2"),
        std::pair("AVC ancien. Nouvel AVC ?", "AVC-TDM v3"),
        std::pair("Chute. ATCD : HTA, diabète, AVC", "CRANE-TDM v2"),
        std::pair("Chute, pas d'AVC", "CRANE-TDM v2"), std::pair("ATCD : HTA, AVC ?", "AVC-TDM v3"),
        std::pair("AVC en cours", "AVC-TDM v3")}) {
    EXPECT_EQ(cue("^TDM crâne", question), VitalCue::question);
    EXPECT_EQ(best(request(Modality::ct, Region::head, "^TDM crâne sans injection",
                           {{"question", question}})),
              code);
  }
}

TEST_F(Protocols, ANationalCodeIsVitalAloneOrWithItsQuestion) {
  directory.protocols[0].procedure_codes = directory.protocols[3].procedure_codes = {"ACQK001"};
  directory.protocols[1].procedure_codes = {"ACQN001"};
  directory.protocols[2].procedure_codes = {"ZZQH033"};
  EXPECT_EQ(cue("ZZQH033^^CCAM"), VitalCue::procedure);
  EXPECT_EQ(cue("ACQK001^^CCAM"), VitalCue::none);
  EXPECT_EQ(cue("ACQN001^IRM crâne^CCAM", "Migraine"), VitalCue::none);
  EXPECT_EQ(cue("ACQN001^IRM crâne^CCAM", "Alerte AVC"), VitalCue::procedure);
}

TEST_F(Protocols, AServicesOwnVitalProtocolIsNamedByTheDistinctWordOfItsCode) {
  add("TDM-DISSECTION v1", "Angio-TDM aortique", Modality::ct, Region::chest).vital = true;
  EXPECT_EQ(cue("^Scanner dissection aortique"), VitalCue::procedure);
  EXPECT_EQ(cue("^TDM thorax"), VitalCue::none);
}

TEST_F(Protocols, AProtocolChosenOnThePhoneLeadsWhateverTheQuestion) {
  for (const Protocol& one : directory.protocols) {
    ExamCard call =
        request(one.modality, one.region, one.name.c_str(), {{"question", "AVC ? EP ?"}});
    call.flags = ExamFlag::phoned;
    EXPECT_EQ(best(call), one.code);
  }
}

TEST_F(Protocols, AHeadInjuryIsNoPolytrauma) {
  EXPECT_EQ(best(request(Modality::ct, Region::head, "Traumatisme crânien")), "CRANE-TDM v2");
  EXPECT_EQ(best(request(Modality::ct, Region::head, "Polype, crâne")), "CRANE-TDM v2");
  EXPECT_EQ(best(request(Modality::ct, Region::head, "Polytraumatisé")), "POLYTRAUMA v4");
  EXPECT_EQ(best(request(Modality::ct, Region::unknown, "Trauma")), "POLYTRAUMA v4");
}

TEST_F(Protocols, ANeckExamGetsTheStrokeProtocolOnlyIfItsLabelNamesTheEmergency) {
  add("COU-TDM v1", "TDM du cou", Modality::ct, Region::neck);
  EXPECT_EQ(best(request(Modality::ct, Region::unknown, "Scanner AVC + TSA")), "AVC-TDM v3");
  for (const char* procedure :
       {"^Scanner cou", "^Angioscanner TSA", "^Angioscanner TSA bilan AVC"}) {
    const ExamCard card =
        request(Modality::ct, Region::neck, procedure, {{"question", "Bilan d'AVC"}});
    EXPECT_EQ(best(card), "COU-TDM v1") << procedure;
    EXPECT_FALSE(fits(*directory.protocol("AVC-TDM v3"), card)) << procedure;
    EXPECT_EQ(cue(procedure, "Bilan d'AVC"), VitalCue::question) << procedure;
  }
  EXPECT_EQ(cue("^Angioscanner des TSA", "Sténose carotidienne"), VitalCue::none);
}

TEST_F(Protocols, AKeywordInTheQuestionSuggestsTheWholeBodyButDoesNotChooseIt) {
  const ExamCard card =
      request(Modality::ct, Region::chest, "TDM thorax", {{"question", "Polytraumatisé hier"}});
  EXPECT_EQ(best(card), "THORAX-TDM v1");
  EXPECT_EQ(
      std::ranges::count(suggested_protocols(directory, card), "POLYTRAUMA v4", &Protocol::code),
      1);
}

TEST_F(Protocols, TheRightRegionComesBeforeAnOrdinaryProtocolOfAnother) {
  EXPECT_EQ(best(request(Modality::mr, Region::head, "IRM cérébrale")), "AVC-IRM v2");
  EXPECT_EQ(best(request(Modality::mr, Region::limb)), "RACHIS-IRM v2") << "the closest";
  EXPECT_EQ(best(request(Modality::us, Region::chest)), "");
}

TEST_F(Protocols, CrAndDxAreBothRadiography) {
  const Protocol& x_ray = *directory.protocol("THORAX-RX v1");
  EXPECT_TRUE(fits(x_ray, request(Modality::dx, Region::chest)));
  EXPECT_FALSE(fits(x_ray, request(Modality::ct, Region::chest)));
  EXPECT_FALSE(fits(x_ray, request(Modality::dx, Region::limb)));
}

TEST_F(Protocols, EverySuggestionFitsAndTheFirstIsTheBest) {
  for (int modality = 0; modality <= static_cast<int>(Modality::other); ++modality) {
    for (int region = 0; region <= static_cast<int>(Region::whole_body); ++region) {
      for (const char* procedure : {"", "AVC", "polytrauma", "TDM thorax"}) {
        const ExamCard card =
            request(static_cast<Modality>(modality), static_cast<Region>(region), procedure);
        const auto suggested = suggested_protocols(directory, card);
        for (const Protocol* one : suggested) EXPECT_TRUE(fits(*one, card)) << one->code;
        if (!suggested.empty()) {
          EXPECT_EQ(suggested.front()->code, best(card));
        }
        replies::ExamDetail exam;
        exam.modality = card.modality;
        exam.region = card.region;
        exam.procedure = card.procedure;
        exam.sealed = card.sealed;
        EXPECT_EQ(to_json(protocol_advice(directory, request_of_exam(exam), {})),
                  to_json(protocol_advice(directory, card, {})));
      }
    }
  }
}

}  // namespace
}  // namespace vigie::presentation
