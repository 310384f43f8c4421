#include "messages/hl7/terms/clinical_words.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/text/charset.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t examined_bytes_max = 512;

/// Starts of words, in capitals; `_` is a blank, so that a final one asks for the whole word.
constexpr std::pair<std::string_view, std::string_view> safety_stems[] = {
    {"allergy", "ALLERG ANAPHYLA INTOLERAN HYPERSENSIB"},
    {"implant",
     "PACEMAKER PACE_MAKER PM_ DAI_ STIMULATEUR NEUROSTIM DEFIBRILL IMPLANT PROTHES PROSTHE "
     "ENDOPROTHES VALVE CLIP STENT COCHLEA POMPE CORPS_ETRANGER FOREIGN_BODY METAL"},
    {"pregnancy", "GROSSESSE ENCEINTE PREGNAN HCG BHCG"},
    {"creatinine", "CREAT_ CREA_ CREATININ DFG EGFR GFR_ CLAIRANCE FILTRATION_GLOM GLOMERULAR"},
    {"precaution", "ISOLEMENT ISOLATION PRECAUTION CONTRE_INDICATION CLAUSTROPHOB BMR_ BHRE_"}};

constexpr std::string_view standard_label_words =
    "ACCES ACTE ADMINISTRE ANATOMIQUE ANNULATION ANTECEDENT ANTECEDENTS APPAREIL BODY CADRE CODE "
    "COMPLEMENT CORPOREL CREA CREAT CREATININE CREATININEMIE DANS DE DEMANDE DICOM DRIMBOX DU "
    "EXAMEN "
    "EXAMINEE GENERAL GROSSESSE HEALTH HEIGHT HISTORY IMAGERIE IN INFORMATION INSTANCE LA LE "
    "LOCALISATION LORS MASS MEDICAUX MODALITE MOLES NARRATIVE OF OR OU PARTIELLE PATIENT PLASMA "
    "POIDS POST POUR PREGNANCY PREVUE PRODUIT REALISEE REALISER REGION SERUM STATUS STATUT STUDY "
    "TAILLE TRANSMISSION UID UN UNE URL UTILISE UTILISEE VISIONNEUSE VOLUME WEIGHT";

constexpr std::pair<Side, std::string_view> side_spellings[] = {
    {Side::left, "L LT G LEFT GAUCHE COTEGAUCHE LEFTSIDE 7771000 GA101"},
    {Side::right, "R RT D RIGHT DROIT DROITE COTEDROIT RIGHTSIDE 24028007 GA100"},
    {Side::both, "B BOTH BILAT BILATERAL BILATERALE DEUXCOTES DESDEUXCOTES 50 51440002 GA102"}};

}  // namespace

std::string_view safety_code_of(std::string_view text) {
  std::string words = ' ' + capitals(truncate(text, examined_bytes_max)) + ' ';
  std::replace(words.begin(), words.end(), ' ', '_');
  for (const auto& [code, stems] : safety_stems) {
    for (const std::string_view stem : split(stems, ' ', stems.size())) {
      if (words.find('_' + std::string(stem)) != std::string::npos) {
        return code;
      }
    }
  }
  return {};
}

bool is_standard_label(std::string_view label) {
  if (label.size() > examined_bytes_max) {
    return false;
  }
  const std::string text = capitals(label);
  const auto words = split(text, ' ', examined_bytes_max);
  // "D" and "L" are French articles; a last single letter may be a side.
  return std::all_of(words.begin(), words.end(), [&](const std::string_view& word) {
    return is_one_of(word, standard_label_words) ||
           (word.size() == 1 && words.size() == 1 && side_alone(word) == Side::none) ||
           (is_one_of(word, "A D L") && &word != &words.back());
  });
}

Side side_alone(std::string_view text) {
  std::string word = capitals(truncate(text, examined_bytes_max));
  std::erase(word, ' ');
  for (const auto& [side, spellings] : side_spellings) {
    if (is_one_of(word, spellings) && text.find('?') == std::string_view::npos) {
      return side;
    }
  }
  return Side::none;
}

}  // namespace vigie::hl7
