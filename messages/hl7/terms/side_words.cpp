#include "messages/hl7/terms/side_words.hpp"

#include <cstddef>
#include <string>

#include "messages/hl7/terms/side_idioms.hpp"
#include "messages/hl7/text/charset.hpp"

namespace vigie::hl7 {
namespace {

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
    return is_position || (is_view_or_heart && !names_part_);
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

}  // namespace

WordedSide worded_side(std::string_view text) { return Wording(text).side(); }

Side side_in_wording(std::string_view text) { return worded_side(text).side; }

std::string_view side_in_french(Side side) {
  constexpr std::string_view words[] = {"", "gauche", "droit", "bilatéral"};
  return words[static_cast<std::size_t>(side)];
}

}  // namespace vigie::hl7
