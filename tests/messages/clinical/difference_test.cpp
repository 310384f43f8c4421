// The wordings are model-written. Each table's entries are separated by `|`.
#include "messages/clinical/difference.hpp"

#include <gtest/gtest.h>

#include <utility>

#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace difference_test {

using enum HazardKind;
using enum Impact;

Facts with_hazard(HazardKind kind, std::string_view text) {
  Facts facts;
  if (!text.empty()) facts.hazards = {read_hazard(kind, text)};
  return facts;
}

Facts with_act(const std::string& wording, const std::string& code = {}) {
  Facts facts;
  facts.procedure = completed({code.empty() ? wording : code, wording});
  return facts;
}

Impact impact(const Facts& before, const Facts& after, const Protocol* protocol = nullptr) {
  return assess(compare(before, after, protocol)).impact;
}

TEST(Differences, OnlyANewOrWorseHazardStops) {
  const struct {
    HazardKind kind;
    std::string_view before;
    Impact impact;
    std::string_view afters;
  } rows[] = {
      {allergy, "", quiet, "Non|NKDA|non renseigné"},
      {allergy, "", inform, "Allergie au Zorvex : non"},
      {allergy, "Non", stop, "iode|Zorvex|non ?|Oui|pas d'allergie sauf iode"},
      {allergy, "Oui", stop, "iode"},
      {allergy, "iode ?", stop, "iode"},
      {allergy, "iode", quiet,
       "IODE|Produit de contraste iodé|Allergie PCI : Oui|iodinated contrast media|"
       "Ioméron, urticaire en 2019"},
      {allergy, "iode", stop, "iode et latex|gadolinium|iode, Zorvex|iode, choc"},
      {allergy, "iode", inform, "pas d'allergie"},
      {allergy, "Bétadine", stop, "iode"},
      {allergy, "Zorvex", quiet, "ZORVEX."},
      {allergy, "Latex : oui, iode : non", stop, "iode"},
      {allergy, "Pénicilline, pas d'allergie à l'iode", stop, "iode"},
      {allergy, "Allergie (iode, latex) : latex", stop, "iode"},
      {implant, "Pacemaker : Oui", quiet,
       "porteur d'un stimulateur cardiaque|PM|pace-maker Zorvex"},
      {implant, "pacemaker", stop,
       "pacemaker non compatible IRM|implant cochléaire|pacemaker et Zorvex"},
      {pregnancy, "enceinte", quiet, "Grossesse : oui|hCG positif"},
      {pregnancy, "12 SA", quiet, "enceinte"},
      {pregnancy, "possible", stop, "enceinte"},
      {renal, "71 µmol/L", quiet, "84 µmol/L|8 mg/L|DFG : 90"},
      {renal, "71 µmol/L", stop, "412 µmol/L|DFG : 28|dialysé|24"},
      {renal, "55 µmol/L", inform, "110 µmol/L"},
      {renal, "160 µmol/L", quiet, "18 mg/L|170 umol/L, élevé|140 µmol/L|insuffisance rénale"},
      {renal, "238 µmol/L", quiet, "243 µmol/L"},
      {renal, "160 µmol/L", stop, "220 µmol/L|dialyse"},
      {isolation, "isolement contact", stop, "isolement air"}};
  for (const auto& row : rows) {
    for (const std::string& text : support::split(row.afters, "|")) {
      const Facts after = with_hazard(row.kind, text);
      EXPECT_EQ(impact(with_hazard(row.kind, row.before), after), row.impact)
          << row.before << " to " << text;
      EXPECT_EQ(impact(after, after), quiet) << text;
    }
  }
}

TEST(Differences, NamesOfOneActAreQuietAndAnyTwoActsStop) {
  const std::string_view acts[] = {
      ("Scanner cérébral sans injection|TDM CRANE SANS INJ|TDM encéphale IV-|"
       "CT head w/o contrast|TDM crâne SPC|"
       "Scanographie du crâne et de son contenu, sans injection de produit de contraste|"
       "TDM CRANE SS IV|scanner crânien non injecté"),
      ("Scanner cérébral injecté|TDM crâne sans et avec injection|TDM CRANE IV+|"
       "CT brain with contrast|TDM crâne sans puis avec IV"),
      "IRM cérébrale|MRI brain|Remnographie du crâne",
      "TDM crâne et rachis cervical|Scanner cérébral + cervical",
      "TDM rachis cervical|CT C-spine|Scanner de la colonne cervicale",
      "TDM rachis lombaire|Scanner lombaire|CT lumbar spine|TDM lombo-sacré",
      "Angioscanner pulmonaire|TDM thorax avec injection|Angio-TDM thoracique",
      "TDM TAP|Scanner thoraco-abdomino-pelvien|CT chest abdomen pelvis",
      ("TDM abdomen injecté|Scanner abdomino-pelvien avec injection|TDM ABDO PELV APC|"
       "TDM abdomen et pelvis, temps portal|TDM AP IV+"),
      "Radio du thorax|RX THORAX FACE|Radiographie pulmonaire|Chest X-ray",
      "Radio du genou|RX GENOU F+P|XR knee",
      "Radio de la cheville|RX CHEVILLE",
      "RX avant-bras",
      "RX bras",
      "IRM abdominale|IRM abdomen + pelvis",
      "IRM pelvienne",
      "Scanner du bassin|SCAN BASSIN",
      "Body scanner|TDM crâne + TAP",
      "TDM rachis cervical, dorsal et lombaire",
      "TDM du pied avec IV - urgent",
      "TDM PIED S/INJ",
      "RX hanche|Radio du col du fémur"};
  for (const std::string_view& one : acts) {
    for (const std::string_view& other : acts) {
      for (const std::string& before : support::split(one, "|")) {
        for (const std::string& after : support::split(other, "|")) {
          EXPECT_EQ(impact(with_act(before), with_act(after)), &one == &other ? quiet : stop)
              << before << " to " << after;
        }
      }
    }
  }
}

TEST(Differences, PartsThatTheActOrTheProtocolImpliesAreQuiet) {
  const Facts with_neck = with_act("TDM CRANE + ANGIO TSA");
  EXPECT_EQ(impact(with_act("Angioscanner cérébral"), with_neck), quiet);
  EXPECT_EQ(impact(with_act("Angioscanner cérébral"), with_act("TDM du cou injectée")), stop);
  EXPECT_EQ(impact(with_act("Body scanner"), with_act("Scanographie de 3 territoires")), quiet);
  Protocol protocol;
  protocol.name = "TDM crâne et angio-TDM TSA";
  EXPECT_EQ(impact(with_act("TDM crâne"), with_neck, &protocol), quiet);
  EXPECT_EQ(impact(with_act("TDM crâne"), with_neck), stop);
  EXPECT_EQ(impact(with_act("IRM hépatique"), with_act("IRM hépatique et pelvienne")), stop);
  EXPECT_EQ(impact(with_act("TDM crâne"), with_act("TDM crâne + face")), stop);
  EXPECT_EQ(impact(with_act("TDM crâne"), with_act("TDM crâne et thorax"), &protocol), stop);
}

TEST(Differences, ACcamCodeSaysWhatTheWordingOmits) {
  EXPECT_EQ(impact(with_act("Scanner cérébral"), with_act("ACQK001")), quiet);
  EXPECT_EQ(impact(with_act("TDM crâne", "ACQK001"), with_act("TDM crâne", "ACQH003")), stop);
  EXPECT_EQ(impact(with_act("NFQK001"), with_act("NGQK001")), stop);
  EXPECT_EQ(with_act("ZCQH001").procedure.region, Region::abdomen_pelvis);
}

TEST(Differences, AnotherActThatIsNotUnderstoodStops) {
  EXPECT_EQ(impact(with_act("TDM crâne"), with_act("Zorvex")), stop);
  EXPECT_EQ(impact(with_act("TDM crâne", "X1"), with_act("Zorvex", "X1")), quiet);
  EXPECT_EQ(impact(with_act("RX genou", "X1"), with_act("RX cheville", "X1")), stop);
}

TEST(Differences, WhatIsStatedForTheFirstTimeIsComparedWithTheProtocol) {
  Protocol plain;
  plain.modality = Modality::ct;
  plain.region = Region::head;
  plain.injection = Injection::no;
  EXPECT_EQ(impact({}, with_act("TDM tête sans injection"), &plain), quiet);
  for (const char* act : {"TDM tête injectée", "IRM tête", "TDM thorax"}) {
    EXPECT_EQ(impact({}, with_act(act), &plain), stop) << act;
  }
}

TEST(Differences, AProtocolThatAnOlderClientRenamesMayInject) {
  Directory live;
  live.protocols.emplace_back().modality = Modality::ct;
  live.protocols[0].injection = Injection::no;
  Directory wanted = live;
  inherit_injections(live, wanted);
  EXPECT_FALSE(may_inject(wanted.protocols[0]));
  wanted.protocols[0].name = "TDM crâne injectée";
  inherit_injections(live, wanted);
  EXPECT_TRUE(may_inject(wanted.protocols[0]));
}

TEST(Differences, AQuestionInformsOnlyWithOtherWords) {
  Facts before, after;
  before.questions = {"Chute, pas de déficit", "Hématome ?"};
  after.questions = {"CHUTE PAS DE DEFICIT - HEMATOME?"};
  EXPECT_EQ(impact(before, after), quiet);
  after.questions = {"déficit"};
  EXPECT_EQ(impact(before, after), inform);
}

}  // namespace difference_test
}  // namespace vigie::clinical
