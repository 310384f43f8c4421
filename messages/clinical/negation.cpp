#include "messages/clinical/negation.hpp"

#include <algorithm>
#include <cstddef>

namespace vigie::clinical {
namespace {

/// How many terms away a qualifier may stand.
constexpr std::size_t reach_max = 16;

/// "Sans antécédent" is complete unless "de", "ou" or "allergique" continues it.
bool completes_negation(Terms terms, std::size_t at) {
  if (!is_listed("end of negation", terms[at].word)) return false;
  while (is_listed("history adjective", term_at(terms, ++at).word)) {
  }
  const Term& next = term_at(terms, at);
  return !next.is(Sense::either) && !next.is_word("DE", "D", "OF") &&
         !next.begins_with("ALLERGIQUE");
}

/// How far the words between a negation and a later term let the negation apply to that term.
Stance stance_across(Terms terms, std::size_t negation, std::size_t at) {
  constexpr int item_words_max = 2;
  const bool is_english = terms[negation].is_word("NO", "NOT", "NOR", "WITHOUT", "DENIES");
  Stance stance = Stance::denied;
  int item_words = 0;
  bool has_object = false;
  for (std::size_t i = negation + 1; i < at; ++i) {
    const Term& one = terms[i];
    if (one.is(Sense::other, Sense::detail) && ++item_words > item_words_max)
      return Stance::affirmed;
    // "Pas d'iode pour allergie", but "no contrast allergy".
    has_object |=
        completes_negation(terms, i) || (!is_english && one.is(Sense::subject, Sense::measure) &&
                                         terms[at].is(Sense::hazard, Sense::hint));
    if (!one.is(Sense::either)) continue;
    // "Pas d'amélioration de la douleur et de l'insuffisance rénale".
    if (one.word == "ET" && item_words > 0) stance = Stance::doubted;
    item_words = 0;
    has_object = false;
  }
  return has_object ? Stance::affirmed : stance;
}

/// What the negation at `at` does to the term at `later`.
Stance negated_by(Terms terms, std::size_t at, std::size_t later) {
  const Term &before = last_before(terms, at), &term = terms[later];
  // "Pas sans allergie", but not "sans antécédent ni allergie".
  if (before.is(Sense::without) && terms[at].word == "SANS" && before.word != "SANS")
    return Stance::doubted;
  // "Fièvre : non pacemaker" answers another question.
  const bool is_answer = terms[at].is(Sense::no) && terms[at].word != "NO" &&
                         before.is(Sense::colon) && !last_before(terms, at - 1).is_about(term.kind);
  return is_answer ? Stance::affirmed : stance_across(terms, at, later);
}

/// "Pas d'allergie", "ni pacemaker", "no fever or allergy", "suspicion de grossesse".
Stance stance_from_left(Terms terms, std::size_t at) {
  const Term& term = terms[at];
  Stance stance = Stance::affirmed;
  bool is_in_list = false, has_hazard = term.is(Sense::hazard, Sense::hint);
  for (std::size_t i = at - 1; at - i <= reach_max; --i) {
    const Term& one = term_at(terms, i);
    // "Non" qualifies one word: "douleur non calmée ou allergie".
    if (one.word == "NON" && is_in_list) break;
    if (one.is(Sense::no, Sense::without)) return negated_by(terms, i, at);
    // "Pas d'autre allergie" suggests one, and names none.
    if (one.begins_with("AUTRE", "OTHER") && last_before(terms, i).is(Sense::no, Sense::without) &&
        next_after(terms, at).is(Sense::stop, Sense::pause))
      return Stance::doubted;
    if (one.word == "/" && term.is(Sense::subject) && term_at(terms, i - 1).is(Sense::subject))
      continue;
    if (one.is(Sense::doubt)) stance = Stance::doubted;
    is_in_list = is_in_list || one.is(Sense::either);
    const bool is_same_phrase =
        (term.is(Sense::severe) ? one.has_kind() : one.is_about(term.kind)) &&
        !(has_hazard && one.is(Sense::hazard, Sense::hint));
    const bool is_list_item = is_in_list && (one.has_kind() || one.is(Sense::other, Sense::detail));
    if (!is_same_phrase && !is_list_item && !one.is(Sense::filler, Sense::doubt, Sense::either))
      break;
    has_hazard = has_hazard || one.is(Sense::hazard);
  }
  return stance;
}

/// Whether the negation at `at` has no object of its own, as it has in "enceinte sans antécédent"
/// and "grossesse non déclarée".
bool stands_alone(Terms terms, std::size_t at, const Term& term) {
  const bool is_answer = term_at(terms, at - 1).is(Sense::colon) &&
                         (term_at(terms, at).is(Sense::no) || term.kind == HazardKind::allergy);
  const auto adds_nothing = [&](const Term& one) {
    return one.is(Sense::filler) && (is_answer || one.begins_with("CONNU", "SIGNALE") ||
                                     one.is_word("DE", "NOTION", "A", "CE", "JOUR"));
  };
  while (adds_nothing(term_at(terms, ++at))) {
  }
  return term_at(terms, at).is(Sense::pause, Sense::stop, Sense::except, Sense::also);
}

/// Whether the term at `at` denies the earlier `term`, and not something that follows.
bool denies_earlier(Terms terms, std::size_t at, const Term& term, bool is_asked) {
  const Term &one = term_at(terms, at), &next = next_after(terms, at);
  const bool ends = stands_alone(terms, at, term);
  if (one.is(Sense::negative)) return !next.is(Sense::ask);
  if (one.is(Sense::no)) return ends || (is_asked && next.is(Sense::hazard, Sense::measure));
  // "Insuffisance rénale : sans" may ask for a scan without contrast.
  if (one.word == "SANS" && term.kind == HazardKind::renal) return false;
  const bool repeats_hazard = next.is(Sense::hazard) && next.kind == term.kind;
  if (one.is(Sense::without)) return ends || (is_asked && repeats_hazard);
  const bool is_own_denial = one.is(Sense::denial) && one.kind == term.kind;
  const bool is_zero = one.word == "0" && ends;
  if (!one.is(Sense::nothing) && !is_own_denial && !is_zero) return false;
  if (is_asked) return true;
  // "Allergies RAS" denies, but "pacemaker RAS" and "grossesse RAS" say that all is well with it.
  const bool is_adjacent = at > 0 && &terms[at - 1] == &term;
  return term.kind == HazardKind::allergy && is_adjacent;
}

/// "Allergie : non", "grossesse exclue", "pacemaker ?", "allergies non renseignées".
Stance stance_from_right(Terms terms, std::size_t at) {
  const Term& term = terms[at];
  Stance stance = Stance::affirmed;
  bool is_asked = false, is_in_list = false;
  for (std::size_t i = at + 1; i - at <= reach_max; ++i) {
    const Term& one = term_at(terms, i);
    if (denies_earlier(terms, i, term, is_asked)) return Stance::denied;
    if (one.is(Sense::yes) && !next_after(terms, i).is(Sense::ask)) return Stance::affirmed;
    if (one.is(Sense::blank)) {
      return is_asked || (i == at + 1 && term.name.empty()) ? Stance::unanswered : Stance::doubted;
    }
    // In "enceinte suspicion d'embolie" the doubt is about what follows.
    const Sense doubted = one.is(Sense::doubt) ? next_after(terms, i).sense : Sense::stop;
    if (doubted == Sense::other || (doubted == Sense::subject && term.is(Sense::subject))) break;
    if (one.is(Sense::doubt, Sense::ask, Sense::ended)) stance = Stance::doubted;
    is_in_list = is_in_list || one.is(Sense::either);
    is_asked = is_asked || one.is(Sense::colon, Sense::ask);
    const bool is_same_phrase = one.is_about(term.kind) && one.is(Sense::subject, Sense::topic);
    const bool is_in_question = !is_asked && (is_same_phrase || (is_in_list && one.has_kind()));
    if (!is_in_question &&
        !one.is(Sense::filler, Sense::doubt, Sense::ask, Sense::colon, Sense::either))
      break;
  }
  return stance;
}

}  // namespace

void mark_stances(std::vector<Term>& terms) {
  for (std::size_t at = 0; at < terms.size(); ++at) {
    Term& term = terms[at];
    if (!term.has_kind() && !term.is(Sense::severe, Sense::normal, Sense::negative, Sense::yes))
      continue;
    const Stance left = stance_from_left(terms, at), right = stance_from_right(terms, at);
    // "Pas d'allergie ?", "absence de grossesse : non".
    const bool is_denial_questioned =
        left == Stance::denied &&
        (right != Stance::affirmed || term_at(terms, at + 1).word == "OUI");
    term.stance = is_denial_questioned ? Stance::doubted : std::max(left, right);
  }
}

}  // namespace vigie::clinical
