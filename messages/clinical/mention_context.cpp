#include "messages/clinical/mention_context.hpp"

#include <vector>

namespace vigie::clinical {
namespace {

const LexiconRow* first_row(ListName list, Tokens tokens) {
  return lexicon().match(list, tokens.subspan(find_phrase(list, tokens))).row;
}

/// "Mère dialysée", "avec sa fille enceinte". Not "jeune fille enceinte" or "selon sa mère
/// allergique", where the patient may be meant.
const LexiconRow* described_relative(Terms terms, std::size_t at) {
  const auto before = [&](std::size_t n) -> const Term& { return term_at(terms, at - n); };
  const HazardKind kind = terms[at].kind;
  while (before(1).is_word("PORTEUR", "PORTEUSE", "D", "DE", "UN", "UNE")) --at;
  const LexiconRow *relative = row_of_word("relative", before(1).word),
                   *adjective = row_of_word("describes a person", terms[at].word);
  if (!relative || !adjective) return nullptr;
  // In "avec son mari enceinte", the gender shows that the patient is meant.
  if (kind != HazardKind::allergy && relative->name != adjective->name) return nullptr;
  const bool has_possessive = before(2).is_word("SA", "SON");
  const bool begins_phrase =
      before(has_possessive ? 3 : 2).is(Sense::stop, Sense::pause, Sense::colon);
  if (begins_phrase) {
    // "Fille allergique" and "mère enceinte" may describe the patient.
    if (before(1).is_word("FILLE", "FILS")) return nullptr;
    const bool is_mother = !has_possessive && before(1).is_word("MERE", "MAMAN");
    return is_mother && kind == HazardKind::pregnancy ? nullptr : relative;
  }
  if (kind == HazardKind::allergy) return nullptr;  // "allergique" has no gender
  const bool accompanies = before(3).is_word("AVEC") || before(4).begins_with("ACCOMPAGN");
  return has_possessive && accompanies ? relative : nullptr;
}

/// What follows "mère allergique à l'iode" may be about the patient again.
std::size_t excluded_end(Terms terms, std::size_t at) {
  while (term_at(terms, ++at).is(Sense::filler, Sense::subject) ||
         term_at(terms, at).name == "term") {
  }
  return at;
}

/// "Sa sœur est dialysée", "allergie chez le père", "antécédents familiaux d'allergie".
const LexiconRow* likely_relative(Terms terms, std::size_t at) {
  const Term& before = last_before(terms, at);
  const LexiconRow* remote = row_of_word("not the patient", before.word);
  if (remote && (&before)[1].is_word("DE", "D", "UN", "UNE", "HISTORY")) return remote;
  if (const LexiconRow* row = row_of_word("relative", before.word))
    return is_listed("beside relative", (&before)[1].word) ? row : nullptr;
  constexpr std::size_t reach_max = 6;
  for (std::size_t i = at;
       i < at + reach_max && !term_at(terms, i).is(Sense::stop, Sense::pause, Sense::other); ++i) {
    if (terms[i].word == "CHEZ") return row_of_word("relative", term_at(terms, i + 2).word);
  }
  return nullptr;
}

std::vector<Token> sentence_around(std::string_view text, Terms terms, std::size_t at) {
  constexpr std::size_t reach_max = 40;
  std::size_t first = at, last = at;
  while (at - first < reach_max && !term_at(terms, first - 1).is(Sense::stop)) --first;
  while (last - at < reach_max && !term_at(terms, last + 1).is(Sense::stop)) ++last;
  return tokens_of(text.substr(terms[first].begin, terms[last].end - terms[first].begin));
}

Ceiling pregnancy_ceiling(std::string_view text, Terms terms, std::size_t at, Patient patient) {
  constexpr std::size_t date_bytes_max = 24;
  const Term& term = terms[at];
  const LexiconRow *youngest = lexicon().row_of("limit of youngest pregnancy"),
                   *oldest = lexicon().row_of("limit of oldest pregnancy");
  if (patient.age_years >= 0 && patient.age_years * whole < youngest->value)
    return {Grade::absent, youngest, at + 1};
  const auto date = lexicon().match("past date", tokens_of(text.substr(term.end, date_bytes_max)));
  if (date && term.is(Sense::hazard) && term.name.empty() &&
      !is_listed("current pregnancy", term.word))
    return {Grade::absent, date.row, at + 1};
  if (patient.is_male || patient.age_years * whole > oldest->value)
    return {term.is(Sense::hint) ? Grade::absent : Grade::possible, oldest, at + 1};
  const std::vector<Token> sentence = sentence_around(text, terms, at);
  const LexiconRow* past = first_row("past pregnancy", sentence);
  return past && !has_phrase("current pregnancy", sentence) ? Ceiling{Grade::possible, past}
                                                            : Ceiling{};
}

}  // namespace

Ceiling ceiling_of(std::string_view text, Terms terms, std::size_t at, Patient patient) {
  if (const LexiconRow* relative = described_relative(terms, at))
    return {Grade::absent, relative, excluded_end(terms, at)};
  if (terms[at].kind == HazardKind::pregnancy) {
    if (const Ceiling ceiling = pregnancy_ceiling(text, terms, at, patient); ceiling.row)
      return ceiling;
  }
  const LexiconRow* relative = likely_relative(terms, at);
  return {relative != nullptr ? Grade::possible : Grade::severe, relative};
}

}  // namespace vigie::clinical
