// From a message to its typed facts. The patient is fictitious.
#include "messages/hl7/orders/clinical_facts.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/payload/item_layout.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace clinical_facts_test {

using Texts = std::vector<std::string>;

Texts knee_order(Texts more = {}) {
  more.insert(more.begin(),
              {"MSH|^~\\&|RIS|CH ALPES|VIGIE|GARDE|20260314233000||ORM^O01|M1|P|2.5.1",
               "PID|1||5^^^CHALPES^PI||FAURE^Ana||19900101|F", "PV1|1|E", "ORC|NW|A1",
               "OBR|1|A1||G1^TDM du genou^L|||||||||chute|||||||||||CT"});
  return more;
}
clinical::Facts facts_in(const Texts& segments) { return facts_of(order_of(segments).request); }

std::string hazards_in(const Texts& segments) {
  std::string out;
  for (const clinical::Hazard& one : facts_in(segments).hazards) {
    out.append(out.empty() ? "" : ", ")
        .append(name_of(one.kind))
        .append(" ")
        .append(name_of(one.presence()));
  }
  return out;
}

Texts shown(const Texts& segments, std::string_view code) {
  Texts out;
  for (const ContextItem& item : unsealed(order_of(segments).request.sealed).context) {
    if (item.code == code) out.push_back(readable_text(item));
  }
  return out;
}

TEST(ClinicalFacts, EachCodingOfAHazardIsTyped) {
  for (const auto& [segment, hazards] :
       {std::pair{"AL1|1|DA|^Iohexol|SV", "allergy present"},
        {"AL1|1||NKA^No known allergies", "allergy absent"},
        {"AL1|1|DA|Z1^Zorvex^L|MI", "allergy present"},
        {"IAM|1||^Latex|||D", "allergy unknown"},
        {"OBX|1|CE|A^Réaction au produit de contraste^L||Y^^HL70136", "allergy present"},
        {"OBX|1|CE|A^Allergie^L||NI", "allergy unknown"},
        {"OBX|1|ID|P^Pace-maker^L||N", "implant absent"},
        {"OBX|1|CWE|441509002^^SCT||373066001^^SCT", "implant present"},
        {"OBX|1|CWE|82810-3^^LN||60001007^^SCT", "pregnancy absent"},
        {"OBX|1|SN|21198-7^^LN||>^900|UI/L", "pregnancy present"},
        {"OBX|1|NM|2160-0^^LN||0,8|mg/dL|0.5-1.1|N|||F|||202603140815", "renal absent"},
        {"OBX|1|NM|62238-1^Estimation^LN||48", "renal present"},
        {"OBX|1|ST|D^Dialyse^L||oui", "renal present"},
        {"OBX|1|ST|I^Isolement^L||Non", "isolation absent"},
        {"OBX|1|ST|X^Alerte^L||porteuse d'un pacemaker", "implant present"},
        {"NTE|1||Enceinte, allergique à l'iode", "pregnancy present, allergy present"},
        {"ZAL|allergie au gadolinium", "allergy present"},
        {"NK1|1|DAI^Lin", ""}}) {
    EXPECT_EQ(hazards_in(knee_order({segment})), hazards) << segment;
  }
  EXPECT_EQ(hazards_in(with(knee_order(), "PV1", 15, "B6")), "pregnancy present");
  EXPECT_EQ(hazards_in(with(knee_order(), "PV1", 3, "Dialyse")), "");
  EXPECT_EQ(hazards_in(with(knee_order(), "OBR", 12, "^Insuffisance rénale")), "renal present");
  EXPECT_EQ(hazards_in(with(knee_order(), "OBR", 21, "PACEMAKER")), "implant present");
  EXPECT_EQ(hazards_in(with(knee_order({"AL1|1||^Iode"}), "OBR", 13, "allergie aux PCI")),
            "allergy present");
  EXPECT_EQ(hazards_in(with(knee_order({"OBX|1|NM|2160-0||85|umol/L"}), "PID", 7, "20220101")),
            "renal present");
}

TEST(ClinicalFacts, ACommentStaysWithTheItemBeforeIt) {
  const Texts order =
      knee_order({"NTE|1||à jeun", "AL1|1||^Latex", "NTE|1||gants", "NTE|2||lieu : bloc",
                  "OBX|1|ST|V^Valve^L||Oui||||||F|||20260314", "NTE|1||biologique",
                  "OBX|2|ST|T^Traitement^L||Oui", "NTE|1||insuline"});
  const auto hazards = facts_in(order).hazards;
  EXPECT_EQ(hazards.at(0).notes, (Texts{"gants", "lieu : bloc"}));
  EXPECT_EQ(hazards.at(1).text, "Valve : Oui");
  EXPECT_EQ(hazards.at(1).notes, Texts{"biologique"});
  EXPECT_EQ(hazards.at(1).time, "le 14/03/2026");
  EXPECT_EQ(shown(order, "observation"), Texts{"Traitement : Oui, note « insuline »"});
  EXPECT_EQ(shown(order, "note"), Texts{"à jeun"});
  EXPECT_EQ(hazards_in(knee_order({"OBX|1|ST|I^Isolement^L||Non", "NTE|1||allergie à l'iode"})),
            "isolation absent, allergy present");
}

TEST(ClinicalFacts, AWantedTimeIsShownUnlessItIsSoon) {
  EXPECT_EQ(shown(knee_order({"TQ1|1||||||202603150030"}), "wanted"), Texts{});
  EXPECT_EQ(shown(knee_order({"TQ1|1||||||20260315"}), "wanted"), Texts{"le 15/03/2026"});
  EXPECT_EQ(shown(knee_order({"TQ1|1|||||||202603150100"}), "wanted"),
            Texts{"avant le 15/03/2026 à 01:00"});
  for (const Texts& order : {with(knee_order(), "ORC", 7, "^^^202603150900"),
                             with(knee_order(), "OBR", 27, "^^^202603150900"),
                             with(knee_order(), "OBR", 36, "202603150900")}) {
    EXPECT_EQ(shown(order, "wanted"), Texts{"le 15/03/2026 à 09:00"});
  }
}

TEST(ClinicalFacts, NeitherACaretNorAPrivateFieldHidesASide) {
  for (const char* act : {"genou^gauche", "GENOU^G", "gauche^genou", "TDM genou^gauche",
                          "^genou^gauche", "RX^genou^gauche", "G1^TDM genou^gauche^L"}) {
    const Request request = order_of(with(knee_order(), "OBR", 4, act)).request;
    EXPECT_EQ(request.side, Side::left) << act;
    EXPECT_EQ(typed_procedure(request.procedure).side, Side::left) << act;
    EXPECT_EQ(typed_procedure(request.procedure).region, Region::limb) << act;
  }
  EXPECT_FALSE(is_coded_procedure("genou^gauche"));
  for (const auto& [text, side] : {std::pair{"GAUCHE", Side::left},
                                   {"GENOU_DROIT", Side::right},
                                   {"salle gauche", Side::none},
                                   {"D", Side::none},
                                   {"50", Side::none}}) {
    EXPECT_EQ(order_of(with(knee_order(), "OBR", 20, text)).request.side, side) << text;
  }
}

TEST(ClinicalFacts, ACatalogueLabelForOneOrBothSidesNamesNone) {
  EXPECT_EQ(typed_procedure("X^TDM unilatérale ou bilatérale du membre^L").side, Side::none);
}

TEST(ClinicalFacts, OtherInformationIsInWordsAndHasNoAddress) {
  const Texts order =
      with(knee_order({"PD1||U", "NK1|1|FAURE^Luc|FTH|2 rue Haute^^GAP|^PRN^CP^^^^^^^^^0600000002",
                       "ZFD|||N|N|INSI|20240101|PA|20300101", "ZFV||||||2 rue Haute^^GAP",
                       "ZRX|^^agité^TA 18^10"}),
           "PV1", 43, "^^^^^^^^2 rue Haute");
  EXPECT_EQ(shown(order, "other"),
            (Texts{"Personne à contacter : FAURE Luc", "Lien avec le patient : père",
                   "Téléphone du contact : 0600000002",
                   "Information de l'établissement : agité TA 18^10"}));
  EXPECT_TRUE(clinical::compare(facts_in(knee_order()), facts_in(order)).empty());
  EXPECT_EQ(readable_text(parse_sentence("other", "Séjour (PV1-43) : ^^^^^^^^2 rue Haute")), "");
}

TEST(ClinicalFacts, APrivateSegmentShowsEveryValue) {
  Texts values{"1", "PACEMAKER", "N", "le 14/03/2026 à 21:05", "COVID19"};
  for (std::string& value : values) value.insert(0, "Information de l'établissement : ");
  EXPECT_EQ(shown(knee_order({"ZRX|1|PACEMAKER|N|202603142105|COVID19"}), "other"), values);
}

TEST(ClinicalFacts, AReportOrAUrineResultBringsNoHazard) {
  const Texts report{msh + "|ORU^R01|M1|P|2.5.1",
                     pid,
                     "OBR|1|A1||G1^GENOU FACE G^L",
                     "OBX|1|TX|59776-5^Résultats^LN||Pacemaker. Grossesse ?",
                     "OBX|2|FT|19005-8^Conclusion^LN||Insuffisance rénale",
                     "OBX|3|ST|P^Produit de contraste^L||Iomeron 350",
                     "OBX|4|NM|U^Créatinine (urines)^L||8|mmol/L",
                     "OBX|5|NM|R^Rapport protéines/créatinine^L||40|mg/mmol"};
  EXPECT_EQ(order_of(report).action, Action::nothing);
}

TEST(ClinicalFacts, ADisputedSideNamesNoField) {
  const Texts order = with(knee_order(), "OBR", 4, "G1^TDM du genou droit^L");
  EXPECT_EQ(facts_in(with(order, "OBR", 46, "LT")).hazards.at(0).text,
            "Côté à vérifier : gauche selon la demande, droit selon le libellé");
  EXPECT_EQ(shown(with(order, "OBR", 4, "G1^GENOU FACE G^L"), "precaution"),
            Texts{"Côté à vérifier : libellé ambigu « GENOU FACE G »"});
}

TEST(ClinicalFacts, ASideThatOnlyTheQuestionCorrectsStops) {
  const auto asking = [](const char* text) {
    return facts_in(with(knee_order(), "OBR", 13, text));
  };
  EXPECT_EQ(assess(compare(asking("entorse gauche"), asking("entorse droite"))),
            assess(clinical::Difference::other_side));
}

}  // namespace clinical_facts_test
}  // namespace vigie::hl7
