#include "actors/core/hl7/side_words.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <vector>

#include "actors/core/hl7/codes.hpp"
#include "actors/core/hl7/message.hpp"

namespace vigie::hl7 {
namespace {

/// `list` holds words in capitals, each between two spaces.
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
  explicit Wording(std::string_view text)
      : capitals_(capitals(text)),
        words_(split(capitals_, ' ', words_max)),
        names_part_(std::any_of(words_.begin(), words_.end(), is_paired_part)) {}

  Side side() const {
    Side all = Side::none;
    std::size_t last = words_.size() + 2;  // the last word that named a side
    for (std::size_t i = 0; i < words_.size(); ++i) {
      const bool follows_side =
          last + 1 == i || (last + 2 == i && lists_word(" ET AND ", at(i - 1)));
      const Side side = side_at(i, follows_side);
      // "Genou droit ou gauche" in a catalogue leaves the choice open.
      if (last + 2 == i && lists_word(" OU OR ", at(i - 1)) && side_at(i, true) != Side::none) {
        return Side::none;
      }
      if (side != Side::none) last = i;
      all = united(all, side);
    }
    return all;
  }

 private:
  static constexpr std::size_t words_max = 256;

  /// Empty beyond either end.
  std::string_view at(std::size_t i) const { return i < words_.size() ? words_[i] : ""; }

  Side side_at(std::size_t i, bool follows_side) const {
    if (const Side side = side_of_full_word(at(i)); side != Side::none) {
      return is_no_side(i) ? Side::none : side;
    }
    if (counts_two(i)) return Side::both;
    const bool leads_part = at(i) != "D" && is_paired_part(at(i + 1)) && !may_elide(i);
    const bool is_placed = follows_side || is_paired_part(at(i - 1)) || leads_part;
    return is_placed && !may_elide(i) ? side_of_short_word(at(i)) : Side::none;
  }

  bool is_no_side(std::size_t i) const {
    if (lists_word(" GRAND GRANDS MUSCLE MUSCLES ", at(i - 1)) && at(i).starts_with("DROIT")) {
      return true;
    }
    const bool is_position = at(i - 2) == "DECUBITUS" || at(i - 1) == "DECUBITUS" ||
                             at(i + 1) == "DECUBITUS" || at(i + 2) == "DECUBITUS";
    const bool is_view_or_heart =
        lists_word(" PROFIL LATERAL OBLIQUE ANGLE VENTRICULE OREILLETTE COEUR CAVITES ",
                   at(i - 1)) ||
        at(i - 2) == "OBLIQUE" ||
        lists_word(" LATERAL OBLIQUE HEART VENTRICLE VENTRICULAR ATRIUM ATRIAL ", at(i + 1));
    return is_position || (is_view_or_heart && !names_part_);
  }

  /// "des deux genoux", "2 CHEVILLES", "both knees"; not "2 doigts" or "2 côtes".
  bool counts_two(std::size_t i) const {
    const std::string_view next = at(i + 1);
    if (at(i) == "BOTH")
      return words_.size() == 1 || is_paired_part(next) || is_paired_part(at(i + 2));
    if (!lists_word(" DEUX 2 ", at(i)) || lists_word(" DOIGTS ORTEILS ", next)) return false;
    if (next == "COTES") return i == 0 || lists_word(" DES LES ", at(i - 1));
    return is_paired_part(next) && (next.ends_with('S') || next.ends_with('X'));
  }

  /// The D of "d'urgence", the L of "l'épaule": capitals() has dropped the apostrophe.
  bool may_elide(std::size_t i) const {
    const std::string_view next = at(i + 1);
    const bool is_vowel = next.find_first_of("AEIOUYH") == 0;
    const bool never_follows =
        lists_word(" ET OU AND AVEC AP APRES EN IV INJ INJECTE INJECTEE ", next) ||
        (at(i) == "L" && lists_word(" ANKLE ARM ELBOW HAND HEEL HIP EAR EYE ", next));
    return (at(i) == "D" || at(i) == "L") && is_vowel && !never_follows;
  }

  std::string capitals_;
  std::vector<std::string_view> words_;
  bool names_part_;
};

}  // namespace

Side side_in_wording(std::string_view text) { return Wording(text).side(); }

std::string_view side_in_french(Side side) {
  constexpr std::string_view words[] = {"", "gauche", "droit", "bilatéral"};
  return words[static_cast<std::size_t>(side)];
}

}  // namespace vigie::hl7
