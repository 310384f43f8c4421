#include "messages/hl7/terms/side_idioms.hpp"

#include <algorithm>

#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/text/spelling.hpp"

namespace vigie::hl7 {
namespace {

bool is_numeral(const TextWord& word) {
  return !word.upper.empty() && word.upper.find_first_not_of("0123456789") == std::string::npos;
}

/// Only a blank or a hyphen stands between the two.
bool is_phrase(const TextWord& first, const TextWord& second) {
  return first.after == second.before && (first.after == ' ' || first.after == '-');
}

/// "Droit" also means straight and names muscles; "left" is also a verb.
Idiom idiom_of_word(const TextWords& words, std::size_t i) {
  const std::string& word = words[i].upper;
  const auto follows = [&](std::string_view list) {
    return is_phrase(words[i - 1], words[i]) && lists_word(list, words[i - 1].upper);
  };
  const auto precedes = [&](std::string_view list) {
    return is_phrase(words[i], words[i + 1]) && lists_word(list, words[i + 1].upper);
  };
  bool is_idiom = false, is_possible = false;
  if (word == "DROIT" || word == "DROITS") {
    is_idiom = follows(" GRAND GRANDS PETIT MUSCLE MUSCLES ANGLE TOUT DOS AYANT ") ||
               (follows(" AU ") && precedes(" DE DU DES D ")) ||
               (precedes(" FEMORAL ") && !is_paired_part(words[i - 1].upper));
  } else if (word == "DROITE") {
    is_idiom = follows(" LIGNE ");
  } else if (word == "RIGHT") {
    is_idiom = follows(" ALL ") || precedes(" AWAY NOW ANGLE HANDED ");
    is_possible = precedes(" AFTER BEFORE ");
  } else if (word == "LEFT") {
    is_idiom = follows(" WAS WERE BEEN HAS HAD ") ||
               precedes(" UNTREATED UNATTENDED ALONE BEHIND HANDED AMA AGAINST ") ||
               (precedes(" IN ") && lists_word(" PLACE SITU ", words[i + 2].upper));
  } else if (word == "RT") {  // radiotherapy, reverse transcription
    is_idiom = follows(" POST PRE APRES AVANT ") || precedes(" PCR PLANNING ");
  } else if (word == "DT") {  // diabetes
    is_possible = precedes(" 1 2 ") && !lists_word(" INC INCIDENCES ", words[i + 2].upper);
  } else if (word == "HCG") {
    is_idiom = lists_word(" B BETA ", words[i - 1].upper);
  } else if (word == "MID") {
    is_idiom = words[i].after == '-' || precedes(" SHAFT THIRD LINE ");
  }
  if (!is_possible) return is_idiom ? Idiom::yes : Idiom::no;
  return is_paired_part(words[i - 1].upper) ? Idiom::maybe : Idiom::yes;
}

/// An elision, an initial, a unit, an abbreviation, a vertebra, or part of a name.
Idiom idiom_of_letter(const TextWords& words, std::size_t i) {
  const TextWord &previous = words[i - 1], &letter = words[i], &next = words[i + 1];
  const std::string pair = letter.upper + next.upper;
  const bool is_abbreviation =
      next.upper.size() == 1 &&
      (pair == "RO" || (letter.after == '/' && lists_word(" DT DC DO RT RV LS GL ", pair)));
  const bool is_unit =
      (is_numeral(previous) && is_phrase(previous, letter) && letter.upper != "R" &&
       (letter.upper != "D" || lists_word(" 2 3 4 ", previous.upper))) ||
      (letter.before == '/' && letter.upper == "L" && previous.upper != "R" &&
       !is_paired_part(previous.upper));
  const bool is_name =
      lists_word(" DR PR VITAMINE VITAMIN VIT TYPE GRADE STADE STAGE HEPATITE GROUPE IG ANTI ",
                 previous.upper) ||
      next.upper.starts_with("DIMER") || lists_word(" SPINE TUBE DOPA THYROXINE CSF ", next.upper);
  if (letter.after == '\'' || is_abbreviation || is_unit || is_name) return Idiom::yes;
  const bool counts_views =
      next.after == '/' ||
      lists_word(" INC INCID INCIDENCE INCIDENCES CLICHES VUES V VW VWS VIEW VIEWS OR ",
                 words[i + 2].upper);
  const bool is_numbered =
      is_numeral(next) && is_phrase(letter, next) && letter.upper != "R" && !counts_views;
  const bool is_joined =
      letter.after == '/' && next.upper.size() == 1 && !lists_word(" DG GD LR RL ", pair);
  if (!is_numbered && !is_joined) return Idiom::no;
  const bool is_parity = pair.starts_with('G') && words[i + 2].upper == "P";  // G 2 P 1
  return is_paired_part(previous.upper) && !is_parity ? Idiom::maybe : Idiom::yes;
}

}  // namespace

TextWords::TextWords(std::string_view text) {
  if (text.empty()) return;
  const std::string ascii = spelled(text, Repertoire::ascii);
  const auto is_part = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  };
  for (auto at = ascii.begin(); (at = std::find_if(at, ascii.end(), is_part)) != ascii.end();) {
    const auto end = std::find_if_not(at, ascii.end(), is_part);
    const std::string written(at, end), upper = capitals(written);
    words_.push_back({upper, upper == written, at == ascii.begin() ? ' ' : *(at - 1),
                      end == ascii.end() ? ' ' : *end});
    at = end;
  }
}

bool lists_word(std::string_view list, std::string_view word) {
  return !word.empty() && list.find(' ' + std::string(word) + ' ') != std::string_view::npos;
}

bool is_paired_part(std::string_view word) {
  constexpr std::string_view parts =
      " COTE EPAULE CLAVICULE OMOPLATE SCAPULA BRAS HUMERUS COUDE POIGNET SCAPHOIDE MAIN DOIGT"
      " POUCE INDEX HANCHE CUISSE FEMUR GENOU ROTULE JAMBE TIBIA MOLLET CHEVILLE PIED TALON"
      " CALCANEUM CALCANEUS ORTEIL HALLUX MEMBRE INFERIEUR SUPERIEUR INF SUP MI MS ROCHER OREILLE"
      " ORBITE OEIL YEUX SEIN REIN POUMON COSTAL CAROTIDE TESTICULE OVAIRE ATM"
      " SIDE SHOULDER CLAVICLE ARM FOREARM ELBOW WRIST HAND FINGER THUMB HIP THIGH KNEE LEG CALF"
      " ANKLE FOOT FEET HEEL TOE LIMB EXTREMITY EAR ORBIT EYE BREAST KIDNEY LUNG RIB ";
  const bool is_plural = word.ends_with('S') || word.ends_with('X');
  return lists_word(parts, word) ||
         (is_plural && lists_word(parts, word.substr(0, word.size() - 1)));
}

Idiom idiom_at(const TextWords& words, std::size_t i) {
  return words[i].upper.size() == 1 ? idiom_of_letter(words, i) : idiom_of_word(words, i);
}

}  // namespace vigie::hl7
