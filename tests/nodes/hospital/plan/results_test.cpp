// Laboratory results and documents after an injected protocol. The patients are fictitious.
#include "messages/types/node/relevance.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders::laboratory_results {

struct Results : testing::Test {
  void start(ExamState state = ExamState::protocolled) {
    h.emplace().order(lea + orc("NW", "A1", "", "H1^Scanner du crâne^L"));
    bring_to(*h, state);
  }
  void send(const std::string& segments, const std::string& type = "ORU^R01") {
    EXPECT_TRUE(is_taken(h->send(type, lea + segments + "\r")));
  }
  Exam exam() const { return h->exams().at(0); }
  bool is_unacked() const { return has(exam().flags, ExamFlag::unacked_change); }
  bool is_reviewed() const { return has_task(exam(), TaskKind::review_change); }
  bool has_text(const char* text) const { return shown(exam()).find(text) != std::string::npos; }
  std::optional<Hospital> h;
};

TEST_F(Results, ARecognisedResultIsShownQuietly) {
  for (const auto& [result, value] :
       {std::pair{"NM|2685-6^Orosomucoïde^LN||2.7|g/L|0.5-1.2|H", "2.7"},
        {"NM|O1^OROSO^L^2685-6^Orosomucoïde^LN||2.7|g/L|0.5-1.2|H", "2.7"},
        {"NM|T^Troponine T hypersensible^L||88|ng/L|<14|H", "88"},
        {"NM|C^Créatine kinase^L||900|UI/L|<170|H", "900"},
        {"SN|D^D-dimères^L||>^4000|µg/L", "4000"},
        {"ST|G^Groupe sanguin^L||AB négatif", "AB"},
        {"NM|CRP||77|mg/L||H\rNTE|1||Validé par le Dr AUBIN", "77"},
        {"NM|T^TNT^L^67151-1^Troponine T hypersensible^LN||88|ng/L|<14|H", "88"},
        {"NM|C^Créatinine^L||71|µmol/L\rNTE|1||Tube hémolysé, validé le 14/03/2026 à 20h50", "71"},
        {"NM|CRP||77|mg/L||H\rNTE|1||Résultat provisoire, téléphoné", "77"},
        {"ST|92142-9^Grippe A^LN||négatif", "Grippe"},
        {"NM|F^DFG^L||74|mL/min|>90|L", "74"},
        {"ST|H^Test de grossesse^L||négatif|||N\rNTE|1||Validation biologique", "négatif"}}) {
    start();
    send(std::string("OBX|1|") + result);
    EXPECT_FALSE(has(exam().flags, ExamFlag::unacked_change | ExamFlag::amended)) << shown(exam());
    EXPECT_TRUE(has_text(value)) << result;
  }
}

TEST_F(Results, WhatIsNotWhollyRecognisedGoesToAPerson) {
  for (const char* result :
       {"NM|Z^Zorvase^L||12|U/L|2-9|H", "NM|Z^Sodium zorvique^L||12|||H", "NM|99999-9^^LN||12|||L",
        "NM|99999-9^Formule de Schwartz^LN||21|mL/min||L", "NM|33863-2^Cystatine C^LN||4|mg/L||H",
        "NM|11884-4^Terme^LN||14", "NM|C^Créatinine^L||96|µmol/L|45-84|H",
        "NM|11957-8^LCC^LN||45|mm", "DT|8665-2^DDR^LN||20260102",
        "ST|99999-9^Vésicule vitelline^LN||présente",
        "NM|C^Créatinine^L||70|µmol/L\rNTE|1||Résultat contrôlé à 450",
        "NM|C^Créatinine^L||70|µmol/L\rNTE|1||Valeur critique téléphonée",
        "ST|H^Test de grossesse^L||négatif|||N\rNTE|1||Non conforme, validé sous réserve",
        "TX|48767-8^Commentaire^LN||boîtier sous la clavicule",
        "CE|99999-9^Boîtier^LN||Y^Oui^HL70136", "ST|K^Potassium^L||6, avant sa séance",
        "NM|K^Potassium^L||6|||H\rNTE|1||Validé, avant sa séance",
        "NM|K^Potassium^L||6|||H\rNTE|1||VALIDE DR X DIALYSE"}) {
    start();
    send(std::string("OBX|1|") + result);
    EXPECT_TRUE(is_unacked()) << result;
  }
}

TEST_F(Results, ANoteThatAddsAnInjectionToAPlainScanStopsItForAKnownHazard) {
  for (const std::string word : {"avec", "sans"}) {
    start();
    send("OBX|1|NM|C^Créatinine^L||390|µmol/L");
    const Exam before = exam();
    h->order(lea + orc("XO", "A1", "", "H1^Scanner du crâne^L") + "NTE|1||Finalement " + word +
             " injection\r");
    Directory directory;
    directory.protocols.emplace_back().code = before.protocol;
    directory.protocols.back().injection = Injection::no;
    EXPECT_EQ(hospital::assess(before, exam().request, directory).impact == Impact::stop,
              word == "avec");
  }
}

TEST_F(Results, ACreatinineThatDoublesWithinItsLimitIsRead) {
  start();
  send("OBX|1|NM|2160-0||35|umol/L||||||||202603142000");
  EXPECT_FALSE(is_unacked());
  send("OBX|1|NM|2160-0||78|umol/L||||||||202603142050");
  EXPECT_TRUE(is_unacked());
}

TEST_F(Results, MeasurementsThatArriveInAnyOrderRaiseNoWarning) {
  std::string times[] = {"1900", "2000", "2050"};
  do {
    SCOPED_TRACE(times[0] + ' ' + times[1] + ' ' + times[2]);
    h.emplace().at("1800").order(lea + orc("NW", "A1"));
    for (const std::string& time : times) {
      h->at(time);
      send("OBX|1|NM|2160-0||390|umol/L||||||||20260314" + time);
    }
    EXPECT_EQ(shown(exam(), "outdated"), "");
    EXPECT_TRUE(shows(exam(), "creatinine", "20:50")) << shown(exam());
  } while (std::ranges::next_permutation(times).found);
}

TEST_F(Results, ALateMessageDoesNotUndoTheCorrectionOfAMeasurement) {
  h.emplace().at("1800").order(lea + orc("NW", "A1"));
  const std::string observed = "|umol/L||||||||202603142000";
  h->at("2050");
  send("OBX|1|NM|2160-0||390" + observed);
  h->at("2010");
  send("OBX|1|NM|2160-0||71" + observed);
  EXPECT_TRUE(shows(exam(), "creatinine", "390")) << shown(exam());
  EXPECT_TRUE(shows(exam(), "outdated", "71")) << shown(exam());
}

TEST_F(Results, ALaboratoryReportIsReadUnlessItComesWithValuesOrRoutingFlags) {
  const std::string report = "OBX|1|ED|B^Compte rendu de biologie||^application^pdf^Base64^QUJD";
  for (const auto& [rest, is_read] : {std::pair{"", true},
                                      {"\rOBX|2|NM|2160-0||70|umol/L", false},
                                      {"\rOBX|2|CE|DESTDMP^Envoi^MetaDMPMSS||Y", false}}) {
    start();
    send(report + rest);
    EXPECT_EQ(is_unacked(), is_read) << rest;
  }
  start();
  h->order(lea + orc("XO", "A1", "", "H1^Scanner du crâne^L") + report + "\r");
  EXPECT_TRUE(is_unacked());
}

TEST_F(Results, TheFeedCanDeclareAnAnalyteButNotHideAHazard) {
  start();
  h->feed.analyte_codes = {"Z", "C"};
  send("OBX|1|NM|Z^Zorvase^L||90|U/L|2-9|HH");
  EXPECT_FALSE(is_unacked());
  send("OBX|1|NM|C^Créatinine^L||390|µmol/L");
  EXPECT_TRUE(is_reviewed());
}

TEST_F(Results, ARepeatedCriticalValueNotifiesOnce) {
  start();
  for (int i = 0; i < 2; ++i) send("OBX|1|NM|L^Lactates^L||7|mmol/L||HH");
  send("OBX|1|NM|L^Lactates^L||7.4|mmol/L||HH");
  send("OBX|1|NM|CRP||77|mg/L||H");
  EXPECT_FALSE(is_unacked());
  EXPECT_EQ(std::ranges::count(h->night.events, critical_analyte_text, &Event::text), 1);
}

TEST_F(Results, TheRoomKnowsTheHazardsOfANewOrderUntilTheyAreLifted) {
  h.emplace().order(lea + orc("NW", "A1") + "OBX|1|NM|2160-0||390|umol/L||||||||202603142000\r");
  EXPECT_EQ(exam().hazards, HazardTopics::of(HazardTopic::renal));
  send("OBX|1|NM|2160-0||70|umol/L||||||||202603142050");
  EXPECT_TRUE(exam().hazards.empty());
}

TEST_F(Results, RoutingFlagsAndAnAdmissionsDescriptionAreOnlySearchedForHazards) {
  for (const auto& [place, type] : {std::pair{"PV2||||||||||||", "ADT^A01"},
                                    {"OBX|1|ST|DESTDMP^Envoi^MetaDMPMSS||", "ORU^R01"},
                                    {"OBX|1|ST|DESTDMP||", "ORU^R01"}}) {
    start();
    send(place + std::string("Observation"), type);
    EXPECT_FALSE(is_unacked()) << place;
    send(place + std::string("Allergie à l'iode"), type);
    EXPECT_TRUE(is_reviewed()) << place;
  }
}

TEST_F(Results, ADocumentIsNotedWhicheverMessageBringsItUnlessItIsAnImagingReport) {
  const std::string file = "^L||^application^pdf^Base64^QUJD",
                    ordered = "OBR|1|A1||H1^Scanner du crâne^L\r";
  for (const char* type : {"ORU^R01", "MDM^T02", "OUL^R22"}) {
    for (const std::string& letter :
         {"OBX|1|ED|L^Lettre" + file, ordered + "OBX|1|ED|L^Lettre" + file,
          std::string("TXA|1|^Lettre\rOBX|1|TX|T||Bonjour")}) {
      start();
      send(ordered + "OBX|1|ED|R^Compte rendu" + file, type);
      send("OBX|1|ED|18748-4^Document" + file, type);
      EXPECT_FALSE(has_text("joint à la demande")) << type;
      send(letter, type);
      EXPECT_TRUE(has_text("joint à la demande") && has_text("Lettre") && is_unacked())
          << type << letter;
    }
  }
  start(ExamState::delivered);
  send("OBX|1|ED|L^Lettre" + file);
  EXPECT_FALSE(has_text("Lettre")) << "a later document does not concern a signed report";
}

TEST_F(Results, ALongSeriesOfResultsAndReportsNeitherStopsNorFillsTheExam) {
  start();
  for (int i = 1000; i < 1040; ++i) {
    send("OBX|1|NM|CRP||" + std::to_string(i) +
         "|mg/L||H\rOBX|2|ED|B^Compte rendu de biologie||^application^pdf^Base64^" +
         std::string(30'000, 'A') + std::to_string(i));
  }
  EXPECT_FALSE(is_unacked() || hl7::unsealed(exam().request.sealed).cut);
  EXPECT_TRUE(has_text("1039") && has_text("Compte rendu de biologie"));
}

}  // namespace vigie::orders::laboratory_results
