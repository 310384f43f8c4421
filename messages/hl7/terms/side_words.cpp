#include "messages/hl7/terms/side_words.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

// Words and letters that look like a side of the body and mean something else. Shared by the
// wording of orders and the text of reports.

/// A run of letters and digits, with the characters that touch it.
struct TextWord {
  std::string upper;
  bool is_upper = false;  ///< as it was written
  char before = ' ', after = ' ';
};

class TextWords {
 public:
  explicit TextWords(std::string_view text);
  std::size_t size() const { return words_.size(); }
  /// An empty word beyond either end, also for 0 - 1.
  const TextWord& operator[](std::size_t i) const { return i < size() ? words_[i] : empty_; }

 private:
  std::vector<TextWord> words_;
  TextWord empty_;
};

enum class Idiom : std::uint8_t {
  no,
  maybe,  ///< "hanche L 4", "knee right after the fall"
  yes,    ///< "r/o", "vitamine D", "au droit du", "left untreated"
};

/// `list` holds words in capitals, each between two spaces.
bool lists_word(std::string_view list, std::string_view word) {
  return !word.empty() && list.find(' ' + std::string(word) + ' ') != std::string_view::npos;
}

/// `word`, in capitals, is a part of the body that has a left and a right.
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

bool is_numeral(const TextWord& word) {
  return !word.upper.empty() && support::all_digits(word.upper);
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

/// Whether word `i`, which can name a side, means something else here.
Idiom idiom_at(const TextWords& words, std::size_t i) {
  return words[i].upper.size() == 1 ? idiom_of_letter(words, i) : idiom_of_word(words, i);
}

Side side_of_full_word(std::string_view word) {
  if (lists_word(" GAUCHE GAUCHES GCHE GCH GHE LEFT ", word)) return Side::left;
  if (lists_word(" DROIT DROITE DROITS DROITES DTE DRT DRTE RIGHT ", word)) return Side::right;
  const bool is_both = word.starts_with("BILAT") || lists_word(" ODG DDC ", word);
  return is_both ? Side::both : Side::none;
}

Side side_of_short_word(std::string_view word) {
  if (lists_word(" G L LT ", word)) return Side::left;
  return lists_word(" D DT R RT ", word) ? Side::right : Side::none;
}

class Wording {
 public:
  explicit Wording(std::string_view text) : words_(truncate(text, bytes_max)) {
    for (std::size_t i = 0; i < words_.size(); ++i) {
      names_part_ = names_part_ || is_paired_part(at(i));
    }
  }

  WordedSide side() const {
    Side named = Side::none, doubted = Side::none, last_side = Side::none;
    bool is_bilateral = false;
    std::size_t last = words_.size() + 2;  // the last word that named a side
    for (std::size_t i = 0; i < words_.size(); ++i) {
      // "Genou droit ou gauche" in a catalogue leaves the choice open.
      const bool is_choice = last + 2 == i && lists_word(" OU OR ", at(i - 1));
      const WordedSide one = side_at(i, is_choice || is_coordinated(last, i));
      doubted = united(doubted, one.doubted);
      if (one.side == Side::none) continue;
      if (is_choice) return {};
      is_bilateral = is_bilateral || one.side == Side::both ||
                     (united(last_side, one.side) == Side::both &&
                      (is_coordinated(last, i) || is_same_part(last, i)));
      named = united(named, one.side);
      last = i;
      last_side = one.side;
    }
    if (is_bilateral) return {Side::both, Side::none};
    const Side possible = united(named, doubted);
    if (possible == named && named != Side::both) return {named, Side::none};
    return {Side::none, possible};
  }

 private:
  static constexpr std::size_t bytes_max = 2048;

  /// Empty beyond either end.
  std::string_view at(std::size_t i) const { return words_[i].upper; }

  /// "droit et gauche", "droite et à gauche", "D+G", "D G"; not "gauche D".
  bool is_coordinated(std::size_t first, std::size_t second) const {
    if (first + 1 == second) {
      return (at(first).size() == 1) == (at(second).size() == 1) ||
             std::string_view("+/&").find(words_[first].after) != std::string_view::npos;
    }
    return lists_word(" ET AND PUIS ", at(first + 1)) &&
           (first + 2 == second || (first + 3 == second && lists_word(" A DU ", at(first + 2))));
  }

  /// "genou droit et genou gauche", "left hip, right hip".
  bool is_same_part(std::size_t first, std::size_t second) const {
    return (at(first - 1) == at(second - 1) && is_paired_part(at(first - 1))) ||
           (at(first + 1) == at(second + 1) && is_paired_part(at(first + 1)));
  }

  WordedSide side_at(std::size_t i, bool follows_side) const {
    if (counts_two(i)) return {Side::both, Side::none};
    const Side by_word = side_of_full_word(at(i));
    const Side side = by_word == Side::none ? side_of_short_word(at(i)) : by_word;
    if (side == Side::none) return {};
    const Idiom idiom = idiom_at(words_, i);
    if (idiom == Idiom::yes || is_no_side(i)) return {};
    if (idiom == Idiom::maybe) return {Side::none, side};
    if (by_word != Side::none) return {side, Side::none};
    if (may_elide(i)) {
      const bool is_possible = words_[i].is_upper && is_paired_part(at(i - 1)) &&
                               !lists_word(" UN UNE URGENCE ", at(i + 1));
      return {Side::none, is_possible ? side : Side::none};
    }
    const bool leads_part = at(i) != "D" && is_paired_part(at(i + 1));
    if (follows_side || leads_part || is_paired_part(at(i - 1))) return {side, Side::none};
    return {Side::none, names_part_ ? side : Side::none};
  }

  bool is_no_side(std::size_t i) const {
    const bool is_position = at(i - 2) == "DECUBITUS" || at(i - 1) == "DECUBITUS" ||
                             at(i + 1) == "DECUBITUS" || at(i + 2) == "DECUBITUS";
    const bool is_view_or_heart =
        lists_word(" PROFIL LATERAL OBLIQUE ANGLE VENTRICULE OREILLETTE COEUR CAVITES ",
                   at(i - 1)) ||
        at(i - 2) == "OBLIQUE" ||
        lists_word(" LATERAL OBLIQUE HEART VENTRICLE VENTRICULAR ATRIUM ATRIAL ", at(i + 1));
    // CCAM leaves the choice open: "unilatérale ou bilatérale".
    const bool is_open = at(i - 1) == "OU" && at(i - 2).starts_with("UNI");
    return is_open || is_position || (is_view_or_heart && !names_part_);
  }

  /// "des deux genoux", "2 CHEVILLES", "both knees"; not "2 doigts" or "2 côtes".
  bool counts_two(std::size_t i) const {
    const std::string_view next = at(i + 1);
    if (lists_word(" BONES VIEWS ", next) || lists_word(" TYPE GRADE STADE ", at(i - 1)))
      return false;
    if (at(i) == "BOTH")
      return words_.size() == 1 || is_paired_part(next) || is_paired_part(at(i + 2));
    if (!lists_word(" DEUX 2 ", at(i)) || lists_word(" DOIGTS ORTEILS ", next)) return false;
    if (next == "COTES") return i == 0 || lists_word(" DES LES ", at(i - 1));
    return is_paired_part(next) && (next.ends_with('S') || next.ends_with('X'));
  }

  /// The D of "d urgence", the L of "l épaule": some systems drop the apostrophe.
  bool may_elide(std::size_t i) const {
    const std::string_view next = at(i + 1);
    const bool is_vowel =
        words_[i].after == ' ' && words_[i + 1].before == ' ' && next.find_first_of("AEIOUYH") == 0;
    const bool never_follows =
        lists_word(" ET OU AND AVEC AP APRES EN IV INJ INJECTE INJECTEE ", next) ||
        (at(i) == "L" && lists_word(" ANKLE ARM ELBOW HAND HEEL HIP EAR EYE ", next));
    return (at(i) == "D" || at(i) == "L") && is_vowel && !never_follows;
  }

  TextWords words_;
  bool names_part_ = false;
};

struct SideTerms {
  Side side;
  std::string_view words;     ///< in any case
  std::string_view acronyms;  ///< in capitals only: lobes, quadrants, limbs
  std::string_view letters;
};
constexpr SideTerms side_terms[] = {
    {Side::left, " GAUCHE GAUCHES GCHE GCHES GCH GHE LEFT LT ",
     " LSG LIG FIG HCG MSG MIG ACMG ACIG LUL LLL LUQ LLQ ", " G L "},
    {Side::right, " DROIT DROITE DROITS DROITES DT DTE DTS DTES DRT DRTE RIGHT RT ",
     " LSD LID FID HCD MSD MID ACMD ACID RUL RML RLL RUQ RLQ ", " D R "},
    {Side::both,
     " BILATERAL BILATERALE BILATERAUX BILATERALES BILATERALEMENT BILAT BILATERALLY BOTH ", "", ""},
};

/// Not part of a compound ("R-CHOP"), unless of a pair of sides ("D/G").
bool stands_alone(const TextWords& words, std::size_t i) {
  const TextWord& letter = words[i];
  const bool is_pair =
      lists_word(" D G R L ", words[i - 1].upper) || lists_word(" D G R L ", words[i + 1].upper);
  return is_pair || (letter.after != '-' && letter.after != '/' && letter.before != '/');
}

Side side_of_report_word(const TextWords& words, std::size_t i) {
  const TextWord& word = words[i];
  if (words[i - 1].upper == "DEUX" && word.upper == "COTES") return Side::both;
  for (const SideTerms& terms : side_terms) {
    const bool is_letter = lists_word(terms.letters, word.upper) && stands_alone(words, i);
    if (lists_word(terms.words, word.upper) ||
        (word.is_upper && (is_letter || lists_word(terms.acronyms, word.upper)))) {
      // In a report, "genou D 3 cm" is likelier than a vertebra after a limb.
      const Idiom idiom = idiom_at(words, i);
      return idiom == Idiom::no || (idiom == Idiom::maybe && is_letter) ? terms.side : Side::none;
    }
  }
  return Side::none;
}

}  // namespace

WordedSide worded_side(std::string_view text) { return Wording(text).side(); }

Side side_in_wording(std::string_view text) { return worded_side(text).side; }

std::string_view side_in_french(Side side) {
  constexpr std::string_view words[] = {"", "gauche", "droit", "bilatéral"};
  return words[static_cast<std::size_t>(side)];
}

Side sides_in_report(std::string_view text) {
  const TextWords words(text);
  Side named = Side::none;
  for (std::size_t i = 0; i < words.size(); ++i)
    named = united(named, side_of_report_word(words, i));
  return named;
}

Side side_alone(std::string_view text) {
  constexpr std::size_t examined_bytes_max = 512;
  constexpr std::pair<Side, std::string_view> side_spellings[] = {
      {Side::left, "L LT G LEFT GAUCHE COTEGAUCHE LEFTSIDE 7771000 GA101"},
      {Side::right, "R RT D RIGHT DROIT DROITE COTEDROIT RIGHTSIDE 24028007 GA100"},
      {Side::both, "B BOTH BILAT BILATERAL BILATERALE DEUXCOTES DESDEUXCOTES 50 51440002 GA102"}};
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
