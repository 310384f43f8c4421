// The wordings are model-written. Each table's entries are separated by `|`.
#include "messages/clinical/hazard.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>

#include "messages/support/text.hpp"

namespace vigie::clinical {
namespace hazard_test {

using enum HazardKind;
using enum Grade;

struct Wordings {
  HazardKind kind;
  Grade grade;
  std::string_view texts;
};

constexpr Wordings in_fields[] = {
    {allergy, absent,
     "Non|N|non.|0|néant|RAS|R.A.S.|aucune|Aucune connue|NKDA|NKA|none known|pas d'allergie|"
     "Pas d’allergie connue|Aucune allergie connue à ce jour|sans allergie|absence d'allergie|"
     "non allergique|No known drug allergies|Ø|716186003|"
     "Allergie aux produits de contraste : Non|Allergie à l'iode ? : N|"
     "Allergie (iode, latex) : non|Allergie prod. de contraste : Non|"
     "Allergies : aucune allergie connue|pas d'allergie à l'iode ni au latex|"
     "no contrast allergy|Antécédent de réaction au produit de contraste : Non|"
     "Le patient a-t-il déjà présenté une réaction allergique lors d'un examen ? : Non|"
     "Asthme ou allergie : false|iode : non, latex : non|n'a pas d'allergie|"
     "NKA, Pas d'allergie connue|Absence d'allergie : Oui|Allergie(s) : néant|"
     "pas d'allergie iode/latex"},
    {allergy, unanswered,
     "non renseigné|Allergie : inconnu|NSP|?|-|N/A|unknown|allergies non connues|"
     "Allergie : ne sait pas|patient non interrogeable|pas d'information"},
    {allergy, unclear, "Allergie au Zorvex : Non|Allergies vérifiées : oui"},
    {allergy, possible,
     "non ?|voir dossier|Zorvex|iode ?|allergie possible|à vérifier|pas d'allergie ?|non (*)|"
     "non ⚠|pas d'iode|sans choc|non, mais asthme|a priori non|Absence d'allergie : Non|"
     "Iode possible : non|pas d'allergie sauf Zorvex|allergie non exclue|non, mais…|"
     "iode : pas de choc|aucune autre"},
    {allergy, present,
     "Oui|Y|1|iode|Produit de contraste iodé|Pénicilline, modérée, urticaire|"
     "pas d'allergie sauf iode|aucune hormis le latex|non, mais urticaire au Ioméron|"
     "NKDA except contrast|pas d'autre allergie que l'iode|iode, latex : non|"
     "Latex : non, iode : oui|allergie au Zorvex|Allergie : Oui|iode sans choc|"
     "Pénicilline (choc : non)|pas d'allergie alimentaire, allergie à l'iode|iode, non sévère|"
     "Zorvex, modérée|Allergie iode. Asthme : non"},
    {allergy, severe, "IODE : choc en 2019|Zorvex, sévère|œdème de Quincke au Dotarem|anaphylaxis"},
    {implant, absent,
     "Pacemaker : Non|pas de pacemaker|Porteur d'un stimulateur cardiaque : N|"
     "non porteur de pace-maker|ni pacemaker ni valve|Pacemaker, valve, clip : Non|"
     "no metallic implant|Corps étranger métallique intra-oculaire : non|"
     "Dispositif médical implantable : absent|Questionnaire IRM - Pacemaker : Non"},
    {implant, possible,
     "pacemaker ?|pacemaker retiré|Pacemaker compatible : non|"
     "Pacemaker : Zorvex"},
    {implant, present,
     "Pacemaker : Oui|PM|DAI|valve mécanique|pacemaker compatible IRM|implant cochléaire|"
     "pas de pacemaker mais un stent|pacemaker RAS|pacemaker sans sonde|441509002|"
     "Pacemaker compatible IRM : oui"},
    {implant, severe,
     "compatible IRM : non|pacemaker non compatible IRM|pacemaker, not MRI compatible"},
    {pregnancy, absent,
     "Grossesse possible : Non|non enceinte|pas de grossesse en cours|Not pregnant|"
     "grossesse exclue|ménopausée|sans objet|β-hCG négatifs|hCG : <5 UI/L|bêta-HCG : 2 mUI/mL|"
     "Test de grossesse : négatif|pas de risque de grossesse|Grossesse exclue : oui|LA26683-5"},
    {pregnancy, unanswered, "hCG en cours|test de grossesse non fait|pas de test de grossesse"},
    {pregnancy, possible,
     "possible|peut-être|grossesse non exclue|Grossesse exclue : non|hCG : 12 UI/L|"
     "retard de règles|pas d'allergie|hCG non négatif|enceinte ou non"},
    {pregnancy, present,
     "oui|enceinte|12 SA|22 semaines|Grossesse possible : Oui|hCG : 1 250 UI/L|hCG positif|"
     "bHCG +|Test de grossesse : positif|grossesse normale|grossesse non désirée|77386006|"
     "hCG : >10000"},
    {renal, absent,
     "71 umol/L|71µmol/l|8 mg/L|0,9 mg/dL|0.071 mmol/L|<60 µmol/L|normale|40 umol/L, bas|"
     "71 umol/L, norme 45-84, provisoire|DFG : >60 mL/min|DFG : 75 mL/min/1,73 m², bas|"
     "DFG (CKD-EPI) : 92 mL/min/{1.73_m2}|clairance de la créatinine 85|"
     "créat 80 µmol/L le 12/03, DFG 90|Insuffisance rénale : Non|Dialyse : N|"
     "pas d'insuffisance rénale|Fonction rénale normale : oui|71 umol/L (µmol/L)|DFG : ≥ 90|"
     "Créatinine de 2019 : 60 umol/L|71 µmol/L (45-84)|71 umol/L, norme 45-84 umol/L|"
     "DFG CKD-EPI 2021 : 95 mL/min|Glomerular filtration rate/1.73 sq M.predicted : 95 mL/min"},
    {renal, unanswered, "en attente|non dosée|Date de la créatinine : 20260314"},
    {renal, unclear, "80|80 (unité non précisée)|9|DFG : >30|<200 µmol/L|Créatinine > 150 : Non"},
    {renal, possible,
     "24|2,1|4.2 µmol/L|71 mmol/L|>100 µmol/L|pas normale|Créatinine normale : non|"
     "71 µmol/L zorvex|insuffisance rénale ?"},
    {renal, present,
     "150 µmol/L|18 mg/L|1,8 mg/dL|180|DFG : 45 mL/min|DFG : <60|élevée|105 umol/L, élevé|"
     "Insuffisance rénale : oui|IRC stade 3|créat 90 µmol/L, clairance 40"},
    {renal, severe,
     "412 umol/L, TRÈS ÉLEVÉ|310|4,6 mg/dL|88 mg/L|1 200 µmol/L|DFG : <30|28 mL/min|dialysé|"
     "Dialyse : Oui|412 µmol/L, avant : 80 µmol/L|80 µmol/L mais anurique|"
     "Créat 412 hier : 80 µmol/L"},
    {isolation, absent,
     "Isolement : Non|pas d'isolement|précautions standard|isolement levé|BMR : négatif"},
    {isolation, present,
     "Isolement : Oui|Isolement air|Isolement : contact|porteur BHRe|droplet precautions"},
    {precaution, absent,
     "aucune|Claustrophobie : non|pas de contre-indication à l'IRM|"
     "Contre-indication à l'injection : Non"},
    {allergy, possible, "pas d'allergie sévère|Pénicilline : pas d'allergie à l'iode"},
    {renal, severe, "Créatinine (mg/L) : 45"},
    {pregnancy, present, "en cours|en cours, 11 SA|Grossesse : en cours, 11 SA"},
    {isolation, present, "Isolement : Air : suspicion de tuberculose"},
    {allergy, absent, "Allergie iode : ☐ Oui ☒ Non|Allergie (O/N) : N"},
    {allergy, present, "Allergie : non ☐ oui ☒|allergie non médicamenteuse"},
    {renal, absent, "DFG : 88 ml/min/1,73 m^2"},
    {allergy, possible, "Pas d'autre allergie|aucune autre allergie connue|no other allergies"},
    {precaution, unclear, "perfusé|risque de chute"},
    {precaution, present, "claustrophobe|Contre-indication à l'IRM : oui"}};

constexpr Wordings in_free_text[] = {
    {allergy, absent,
     "Douleur abdominale, pas d'allergie|Pas d'allergie connue, choc septique|"
     "Allergies : aucune. Chute|allergie : 0, HTA|no fever or allergy|"
     "pas de fièvre ni d'allergie|scanner avec produit de contraste iodé|sous amoxicilline|"
     "rhinite allergique|Allergies non renseignées|pas d'allergie mais fièvre|"
     "NKDA, chest pain|Allergie iode : non|intolérance alimentaire|allergies RAS|"
     "pas d'allergie connue sous amoxicilline|choc septique, scanner avec contraste|"
     "pas d'allergie - choc hémorragique"},
    {allergy, possible,
     "Colique. Allergie à l'iode ?|pas d'allergie sauf Zorvex|suspicion d'allergie"},
    {allergy, present,
     "Douleur, allergique à l'iode|sans injection allergie iode|sans contraste allergie iode|"
     "pas de fièvre allergie iode|pas d'allergie sauf iode|Pas d'allergie, sauf au latex|"
     "allergie iode pas de fièvre|iodine allergy|réaction au produit de contraste|"
     "NKDA but iodine|allergie iode non prémédiquée|Allergie iode : pas d'injection|"
     "allergie iode, douleur sévère"},
    {allergy, severe,
     "ATCD de choc à l'iode|severe contrast allergy|allergie iode, choc anaphylactique"},
    {implant, absent,
     "luxation de prothèse de hanche|corps étranger ?|fell at 3 PM|"
     "pas d'allergie, de pacemaker ni de grossesse|Pacemaker : non"},
    {implant, present,
     "AVC, porteur de PM|pas d'allergie pacemaker|pas d'allergie et pacemaker|"
     "Fièvre : non pacemaker : oui"},
    {pregnancy, absent,
     "douleur HCG|douleur HCG depuis 3 jours|douleur HCG 8/10|douleur HCG + fièvre|"
     "bHCG négatifs, 25 ans|2 grossesses|n'est pas enceinte|Allergie ou grossesse : non"},
    {pregnancy, possible, "grossesse non exclue|suspicion de grossesse|grossesse extra-utérine ?"},
    {pregnancy, present,
     "Suspicion d'EP chez une femme enceinte|dyspnée à 32 SA|enceinte suspicion d'embolie|"
     "hCG à 1500"},
    {renal, absent,
     "pancréatite|colique néphrétique|créat 71, CRP 250|créatinine normale, lipase élevée|"
     "créat en cours, 85 kg|créatine kinase 900|pas d'insuffisance rénale|DFG 90, 45 ans"},
    {renal, present, "Sepsis, créat à 180|insuffisant rénal|DFG 35"},
    {renal, severe,
     "patient hémodialysé|créatinine 412 µmol/L|créat passée de 80 à 300|"
     "créatinine montée à 350"},
    {allergy, absent, "absence de toute allergie|TC avec PCI après choc"},
    {pregnancy, absent, "né à 39 SA|pas d'argument pour une grossesse"},
    {pregnancy, present, "douleur, bHCG +"},
    {precaution, absent,
     "contre-indication à la thrombolyse ?|pas de contre-indication à l'injection"},
    {precaution, present, "Ne pas injecter|IRM contre-indiquée"},
    {allergy, absent,
     "sans antécédent ni allergie|sans ATCD allergique|pas d'ATCD connu d'allergie"},
    {allergy, present,
     "pas de PDC pour allergie|ne tolère pas l'iode|"
     "sans injection en raison du diabète et de l'allergie"},
    {pregnancy, present, "grossesse non déclarée|pas de bHCG patiente enceinte"},
    {renal, possible, "pas d'amélioration de la douleur et de l'insuffisance rénale"},
    {renal, present,
     "sepsis avec IRA|altération de la fonction rénale|créat 90 → 200|"
     "créat de base 90, ce jour 200"},
    {renal, severe, "pas de dialyse depuis 5 jours|polykystose familiale dialysée"},
    {renal, absent, "le patient ira en réa|père dialysé|mère dialysée"},
    {pregnancy, present, "vient avec son mari enceinte de 20 SA"},
    {implant, present, "accompagné de son épouse porteur d'un pacemaker"},
    {allergy, possible, "pas d'autre allergie"},
    {allergy, present, "pas d'autre allergie que l'iode|allergie au latex, pas d'autre allergie"},
    {implant, present, "pas de contrôle du pacemaker"},
    {isolation, absent, "isolement social|contact avec un chien"},
    {isolation, present, "Toux, isolement air|Isolement : oui"},
    {renal, absent, "créat 70|Cr 70|créat 48 µmol/L|CR anormal|CR à faxer|CR 2019"},
    {renal, unclear, "créat 48|Cr à 59|créat 9"},
    {renal, severe, "Cr 310|cr=310|Cr : 40 mg/L"},
    // Prose, misspellings and units.
    {renal, severe,
     "sa créatininémie s'élevait à 52 mg/l|cretinine 300|créatinémie de 6 mg/dl|"
     "urée et créatinine respectivement de 1,8 g/l et 62 mg/l|absence de diurèse, d'où la dialyse|"
     "ne répond pas était dialysé|clairance selon Schwartz à 22 ml/min"},
    {renal, possible,
     "créatinine 65 mg|créatinine normale, a grimpé depuis à 300 µmol/l|"
     "créat inconnue à domicile, 400 µmol/l ici|sa sœur est dialysée|"
     "fonction rénale normale puis vite dégradée"},
    {renal, unclear,
     "créatinine à quatre cents|créatinine 65 mgr|DFG 45/60|DFG > 30|"
     "créatinine en cours d'aggravation|créat 70 µmol/L, DFG catastrophique"},
    {renal, absent,
     "créatinine à 80 µmol/l (60-130 µmol/l)|créatinine 8 mg/l et CRP 150 mg/l|"
     "créatinine normale avec altération de l'état général|créat en attente|pas de créat"},
    {pregnancy, present,
     "grosesse en cours|encainte de 3 mois|grossesse de 20 SA, ATCD de fausse couche|"
     "enceinte, a accouché par césarienne en 2020"},
    {pregnancy, possible,
     "bHCG 2.500 UI/L|a accouché à 39 SA|sa fille est enceinte|grossesse (2026)"},
    {pregnancy, absent, "défense HCG|grosses jambes|enceinte acoustique tombée sur le pied"},
    {allergy, present, "hypersensibilité à l'iode|allregie au latex"},
    {isolation, possible, "isolement de l'artère|molluscum contagieux"}};

std::string with_each(std::string text, std::string_view from, std::string_view to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != text.npos; at += to.size())
    text.replace(at, from.size(), to);
  return text;
}

/// The same text in other case, accents and spacing.
std::vector<std::string> spellings_of(const std::string& text) {
  return {text,
          support::lower_case(text),
          support::upper_case(with_each(text, "é", "É")),
          with_each(with_each(text, "é", "e"), "è", "e"),
          with_each(text, "é", "e\u0301"),
          ' ' + with_each(text, " ", " \u00a0") + '\t',
          with_each(text, " : ", ":")};
}

Grade mentioned(HazardKind kind, const std::string& text) {
  Grade grade = absent;
  for (const Hazard& one : hazards_mentioned(text)) {
    if (one.kind == kind) grade = std::max(grade, one.grade);
  }
  return grade;
}

void expect_grades(const auto& table, Grade (*read)(HazardKind, const std::string&)) {
  for (const Wordings& row : table) {
    for (const std::string& text : support::split(row.texts, "|")) {
      for (const std::string& spelling : spellings_of(text)) {
        const Grade grade = read(row.kind, spelling);
        if (grade == row.grade) continue;
        ADD_FAILURE() << spelling << ": grade " << static_cast<int>(grade) << ", not "
                      << static_cast<int>(row.grade);
        break;
      }
    }
  }
}

TEST(Hazards, AFieldIsReadInEverySpelling) {
  expect_grades(in_fields, [](HazardKind kind, const std::string& text) {
    return read_hazard(kind, text).grade;
  });
}

TEST(Hazards, FreeTextIsReadInEverySpelling) { expect_grades(in_free_text, mentioned); }

TEST(Hazards, AnUnknownWordInAnAnswerNeverYieldsAbsent) {
  for (const Wordings& row : in_fields) {
    for (const std::string& text : support::split(row.texts, "|")) {
      const std::string padded = ' ' + text + ' ';
      // The name of a measured value may have any words.
      const bool is_measured = row.kind == renal || row.kind == pregnancy;
      for (std::size_t at = is_measured ? padded.find(':') + 1 : 0; at < padded.size(); ++at) {
        if (padded[at] != ' ') continue;
        const std::string changed = std::string(padded).insert(at, " quorbal");
        EXPECT_NE(read_hazard(row.kind, changed).presence(), Presence::absent) << changed;
      }
    }
  }
}

TEST(Hazards, ADenialInAnotherSentenceHidesNoHazard) {
  for (const Wordings& danger : in_fields) {
    for (const Wordings& denial : in_fields) {
      if (danger.grade < present || denial.grade != absent || danger.kind != denial.kind) continue;
      for (const std::string& yes : support::split(danger.texts, "|")) {
        for (const std::string& no : support::split(denial.texts, "|")) {
          for (const std::string& both : {yes + " ; " + no, no + " ; " + yes}) {
            EXPECT_GE(read_hazard(danger.kind, both).grade, possible) << both;
          }
        }
      }
    }
  }
}

TEST(Hazards, ADenialOfSomethingElseHidesNoMention) {
  for (const char* danger : {"enceinte", "à 28 SA", "porteur d'un pacemaker", "dialysé",
                             "insuffisant rénal", "allergie à l'iode", "patient allergique"}) {
    for (const char* denial :
         {"sans antécédent", "pas d'ATCD notable", "sans signe particulier", "sans injection",
          "pas de créat", "pas d'iode", "non fumeur", "aucun médicament"}) {
      for (const char* between : {" ", ", ", " ? "}) {
        for (const std::string& text :
             {support::join({danger, denial}, between), support::join({denial, danger}, between)}) {
          EXPECT_FALSE(hazards_mentioned(text).empty()) << text;
        }
      }
    }
  }
}

TEST(Hazards, ALaboratorysScaleIsNoDiagnosis) {
  EXPECT_EQ(read_hazard(renal, "DFG : 95", {"DFG < 30 mL/min : insuffisance rénale sévère"}).grade,
            absent);
  EXPECT_EQ(read_hazard(renal, "71 µmol/L", {"dialyse < 2 h"}).grade, severe);
}

TEST(Hazards, TheLimitOfCreatinineDependsOnAgeAndSex) {
  EXPECT_EQ(read_hazard(renal, "80 µmol/L", {}, {4}).grade, present);
  EXPECT_EQ(read_hazard(renal, "30 µmol/L", {}, {4}).grade, absent);
  EXPECT_EQ(read_hazard(renal, "115 µmol/L", {}, {50, true}).grade, present);
  EXPECT_EQ(read_hazard(renal, "115 µmol/L", {}, {50, false}).grade, absent);
}

TEST(Hazards, AgeAndSexLimitAPregnancyOnlyInFreeText) {
  const Patient baby{0, false, true}, man{30, false, true};
  for (const char* text : {"grossesse bien suivie", "terme de 37 SA", "hCG à 900"}) {
    EXPECT_TRUE(hazards_mentioned(text, baby).empty()) << text;
    EXPECT_EQ(hazards_mentioned(text, man).at(0).grade, possible) << text;
    EXPECT_EQ(hazards_mentioned(text, {12, true}).at(0).grade, present) << text;
    EXPECT_EQ(hazards_mentioned(text, {}).at(0).grade, present) << text;
  }
  EXPECT_EQ(read_hazard(pregnancy, "oui", {}, baby).grade, present);
}

TEST(Hazards, NoUnknownWordsBeforeAnAbnormalValueHideIt) {
  for (const std::string measure : {"créatinine", "DFG", "bêta-hCG"}) {
    for (const char* gap : {" quorbal", ", quorbal", " et quorbal"}) {
      for (std::string text = measure; text.size() < 300; text += gap)
        EXPECT_FALSE(hazards_mentioned(text + " 500").empty()) << text;
    }
  }
}

TEST(Hazards, ANoteNeverMakesAHazardLessAlarming) {
  EXPECT_EQ(read_hazard(implant, "Pacemaker : Oui", {"retiré en 2024"}).grade, present);
  EXPECT_EQ(read_hazard(allergy, "Non", {"sauf iode"}).grade, present);
  EXPECT_EQ(read_hazard(allergy, "Non", {"Zorvex"}).grade, possible);
  EXPECT_EQ(read_hazard(renal, "71 µmol/L", {"prélevé aux urgences"}).grade, absent);
  EXPECT_EQ(read_hazard(renal, "71 µmol/L", {"après dialyse"}).grade, severe);
  EXPECT_EQ(read_hazard(renal, "71 µmol/L", {"ce soir 300 µmol/L"}).grade, severe);
}

TEST(Hazards, AMentionQuotesItsOwnClause) {
  EXPECT_EQ(hazards_mentioned("Fièvre, allergie à l’iodé. Abcès ?").at(0).text,
            "allergie à l’iodé");
}

}  // namespace hazard_test
}  // namespace vigie::clinical
