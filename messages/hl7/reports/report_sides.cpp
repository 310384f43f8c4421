#include "messages/hl7/reports/report_sides.hpp"

#include <cstddef>

#include "messages/hl7/terms/side_idioms.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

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

Side sides_in_report(std::string_view text) {
  const TextWords words(text);
  Side named = Side::none;
  for (std::size_t i = 0; i < words.size(); ++i)
    named = united(named, side_of_report_word(words, i));
  return named;
}

}  // namespace vigie::hl7
