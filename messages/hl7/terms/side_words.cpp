#include "messages/hl7/terms/side_words.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

/// A run of letters and digits: "L4" is one word.
struct TextWord : clinical::Token {
  bool is_in_idiom = false;  ///< "muscle grand droit"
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
  return !word.empty() && list.contains(' ' + std::string(word) + ' ');
}

/// `word`, in capitals, is a part of the body that has a left and a right.
bool is_paired_part(std::string_view word) {
  const bool is_plural = word.ends_with('S') || word.ends_with('X');
  return clinical::is_listed("paired part", word) ||
         (is_plural && clinical::is_listed("paired part", word.substr(0, word.size() - 1)));
}

bool is_numeral(const TextWord& word) {
  return word.is_number() && word.text.find_first_not_of("0123456789.") == std::string::npos;
}

/// Only a blank or a hyphen stands between the two.
bool is_phrase(const TextWord& first, const TextWord& second) {
  return first.after == second.before && (first.after == ' ' || first.after == '-');
}

/// "Droit" also means straight and names muscles; "left" is also a verb.
Idiom idiom_of_word(const TextWords& words, std::size_t i) {
  const std::string& word = words[i].text;
  const std::string next = is_phrase(words[i], words[i + 1]) ? words[i + 1].text : "";
  const bool follows_part = is_paired_part(words[i - 1].text);
  if (words[i].is_in_idiom || (word == "MID" && words[i].after == '-') ||
      (word.starts_with("DROIT") && next == "FEMORAL" && !follows_part))
    return Idiom::yes;
  const bool may_be_diabetes = word == "DT" && lists_word(" 1 2 ", next) &&
                               !clinical::is_listed("after a count", words[i + 2].text);
  if (!may_be_diabetes && !(word == "RIGHT" && lists_word(" AFTER BEFORE ", next)))
    return Idiom::no;
  return follows_part ? Idiom::maybe : Idiom::yes;
}

/// "R/O", "D/T".
bool begins_abbreviation(const TextWord& letter, const TextWord& next) {
  if (next.text.size() != 1) return false;
  const std::string pair = letter.text + next.text;
  if (pair == "RO") return true;
  return letter.after == '/' && lists_word(" DT DC DO RT RV LS GL ", pair);
}

bool is_unit_letter(const TextWord& previous, const TextWord& letter) {
  // "mmol/L", but neither "R/L" nor "knee/L".
  const bool may_be_litre = letter.before == '/' && letter.text == "L";
  const bool expects_side = previous.text == "R" || is_paired_part(previous.text);
  if (may_be_litre && !expects_side) return true;
  if (!is_numeral(previous) || !is_phrase(previous, letter)) return false;
  if (letter.text == "D") return lists_word(" 2 3 4 ", previous.text);  // "3 D"
  return letter.text != "R";                                            // grams and litres
}

/// "L 4" is a vertebra, but "G 2 incidences" is a side with its number of views.
bool is_numbered_letter(const TextWords& words, std::size_t i) {
  const TextWord &letter = words[i], &next = words[i + 1];
  if (letter.text == "R") return false;
  if (!is_numeral(next) || !is_phrase(letter, next)) return false;
  return next.after != '/' && !clinical::is_listed("after a count", words[i + 2].text);
}

/// An elision, an initial, a unit, an abbreviation, a vertebra, or part of a name.
Idiom idiom_of_letter(const TextWords& words, std::size_t i) {
  const TextWord &previous = words[i - 1], &letter = words[i], &next = words[i + 1];
  const std::string pair = letter.text + next.text;
  if (letter.after == '\'') return Idiom::yes;  // an elision
  if (begins_abbreviation(letter, next) || is_unit_letter(previous, letter)) return Idiom::yes;
  const bool is_name = clinical::is_listed("before a letter", previous.text) ||
                       clinical::is_listed("after a letter", next.text);
  if (is_name) return Idiom::yes;
  const bool is_joined =
      letter.after == '/' && next.text.size() == 1 && !lists_word(" DG GD LR RL ", pair);
  if (!is_numbered_letter(words, i) && !is_joined) return Idiom::no;
  const bool is_parity = pair.starts_with('G') && words[i + 2].text == "P";  // G 2 P 1
  return is_paired_part(previous.text) && !is_parity ? Idiom::maybe : Idiom::yes;
}

TextWords::TextWords(std::string_view text) {
  const std::vector<clinical::Token> tokens = clinical::tokens_of(text);
  for (std::size_t i = 0, idiom_end = 0; i < tokens.size(); ++i) {
    const clinical::Token& token = tokens[i];
    idiom_end =
        std::max(idiom_end, i + clinical::phrase_length("no side", std::span(tokens).subspan(i)));
    if (!token.is_word() && !token.is_number() && token.text != "@") continue;
    if (words_.empty() || !support::is_alphanumeric(token.before)) {
      words_.push_back({token, i < idiom_end});
    } else {
      words_.back().text += token.text;
      words_.back().after = token.after;
    }
  }
}

/// Whether word `i`, which can name a side, means something else here.
Idiom idiom_at(const TextWords& words, std::size_t i) {
  return words[i].text.size() == 1 ? idiom_of_letter(words, i) : idiom_of_word(words, i);
}

Side listed_side(clinical::ListName list, std::string_view word) {
  const clinical::LexiconRow* row = clinical::row_of_word(list, word);
  return row == nullptr ? Side::none : row->side;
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
  std::string_view at(std::size_t i) const { return words_[i].text; }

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
    const Side by_word = listed_side("side", at(i));
    const Side side = by_word == Side::none ? listed_side("short side", at(i)) : by_word;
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
    const auto names_position = [&](std::size_t n) {
      return clinical::is_listed("position", at(n));
    };
    const bool is_position =
        std::ranges::any_of(std::array{i - 2, i - 1, i + 1, i + 2}, names_position);
    const bool is_view_or_heart = clinical::is_listed("before a side", at(i - 1)) ||
                                  at(i - 2) == "OBLIQUE" ||
                                  clinical::is_listed("after a side", at(i + 1));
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

/// Not part of a compound ("R-CHOP"), unless of a pair of sides ("D/G").
bool stands_alone(const TextWords& words, std::size_t i) {
  const TextWord& letter = words[i];
  const bool is_pair =
      lists_word(" D G R L ", words[i - 1].text) || lists_word(" D G R L ", words[i + 1].text);
  return is_pair || (letter.after != '-' && letter.after != '/' && letter.before != '/');
}

Side side_of_report_word(const TextWords& words, std::size_t i) {
  const TextWord& word = words[i];
  if (words[i - 1].text == "DEUX" && word.text == "COTES")  // not "de deux côtes"
    return lists_word(" DES LES AUX ", words[i - 2].text) ? Side::both : Side::none;
  const bool is_letter = word.text.size() == 1;
  if (is_letter && !(word.is_upper && stands_alone(words, i))) return Side::none;
  Side side = united(listed_side("side", word.text), listed_side("short side", word.text));
  if (word.is_upper) side = united(side, listed_side("side acronym", word.text));
  if (side == Side::none) return word.text == "BOTH" ? Side::both : side;
  // In a report, "genou D 3 cm" is likelier than a vertebra after a limb.
  const Idiom idiom = idiom_at(words, i);
  return idiom == Idiom::no || (idiom == Idiom::maybe && is_letter) ? side : Side::none;
}

}  // namespace

WordedSide worded_side(std::string_view text) { return Wording(text).side(); }

Side side_in_wording(std::string_view text) { return worded_side(text).side; }

std::string_view side_in_french(Side side) {
  constexpr std::string_view words[] = {"", "gauche", "droit", "bilatéral"};
  return words[static_cast<std::size_t>(side)];
}

std::vector<SideWord> side_words_in(std::string_view text) {
  const TextWords words(text);
  std::vector<SideWord> out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const Side side = side_of_report_word(words, i);
    if (side != Side::none) out.push_back({side, words[i].begin, words[i].end});
  }
  return out;
}

Side sides_in_report(std::string_view text) {
  Side named = Side::none;
  for (const SideWord& word : side_words_in(text)) named = united(named, word.side);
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
    if (is_one_of(word, spellings) && !text.contains('?')) {
      return side;
    }
  }
  return Side::none;
}

}  // namespace vigie::hl7
