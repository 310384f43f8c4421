#include "actors/core/hl7/report_sides.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "actors/core/hl7/codes.hpp"
#include "actors/core/hl7/spelling.hpp"

namespace vigie::hl7 {
namespace {

/// A run of letters and digits, with the characters that touch it.
struct ReportWord {
  std::string upper;
  bool is_upper = false;  ///< as it was written
  char before = ' ', after = ' ';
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

bool is_among_terms(std::string_view terms, const std::string& word) {
  return !word.empty() && terms.find(' ' + word + ' ') != std::string_view::npos;
}

std::vector<ReportWord> report_words(const std::string& ascii) {
  const auto is_part = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
  };
  std::vector<ReportWord> out;
  for (auto at = ascii.begin(); (at = std::find_if(at, ascii.end(), is_part)) != ascii.end();) {
    const auto end = std::find_if_not(at, ascii.end(), is_part);
    const std::string written(at, end), upper = capitals(written);
    out.push_back({upper, upper == written, at == ascii.begin() ? ' ' : *(at - 1),
                   end == ascii.end() ? ' ' : *end});
    at = end;
  }
  return out;
}

/// "Droit" also means straight, and names muscles; beta-HCG is a hormone.
bool has_other_meaning(const ReportWord& previous, const ReportWord& word, const ReportWord& next) {
  if (word.upper == "HCG") return is_among_terms(" B BETA ", previous.upper);
  if (word.upper != "DROIT" && word.upper != "DROITS") return false;
  return is_among_terms(" GRAND GRANDS MUSCLE MUSCLES ANGLE ", previous.upper) ||
         (word.after == ' ' && is_among_terms(" FEMORAL ", next.upper));
}

/// Not an elision (D'UNE), an initial, a unit (10 G/L) or part of a name (D-dimères, vitamine D).
bool stands_for_side(const ReportWord& previous, const ReportWord& letter, const ReportWord& next) {
  const bool is_pair = is_among_terms(" D G R L ", previous.upper) ||
                       is_among_terms(" D G R L ", next.upper);  // "D/G", but not "G/L"
  const bool is_unit = (letter.upper == "L" && letter.before == '/') ||
                       (letter.after == '/' && next.upper == "L" && letter.upper != "R");
  const bool is_joined = letter.after == '-' || letter.after == '/' || letter.before == '/';
  const bool follows_number = letter.before == ' ' && previous.after == ' ' &&
                              !previous.upper.empty() &&
                              previous.upper.find_first_not_of("0123456789") == std::string::npos;
  return letter.after != '\'' && !is_unit && (is_pair || !is_joined) &&
         !(follows_number && (letter.upper == "L" || previous.upper == "3")) &&
         !is_among_terms(" DR PR VITAMINE VITAMIN VIT TYPE GRADE STADE STAGE ", previous.upper);
}

Side side_of_report_word(const ReportWord& previous, const ReportWord& word,
                         const ReportWord& next) {
  if (has_other_meaning(previous, word, next)) return Side::none;
  if (previous.upper == "DEUX" && word.upper == "COTES") return Side::both;
  for (const SideTerms& terms : side_terms) {
    const bool is_letter_of_side =
        is_among_terms(terms.letters, word.upper) && stands_for_side(previous, word, next);
    if (is_among_terms(terms.words, word.upper) ||
        (word.is_upper && (is_letter_of_side || is_among_terms(terms.acronyms, word.upper)))) {
      return terms.side;
    }
  }
  return Side::none;
}

}  // namespace

Side sides_in_report(std::string_view text) {
  const std::vector<ReportWord> words = report_words(spelled(text, Repertoire::ascii));
  const ReportWord nothing;
  Side named = Side::none;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const Side side = side_of_report_word(i > 0 ? words[i - 1] : nothing, words[i],
                                          i + 1 < words.size() ? words[i + 1] : nothing);
    if (side != Side::none) named = named == Side::none || named == side ? side : Side::both;
  }
  return named;
}

}  // namespace vigie::hl7
