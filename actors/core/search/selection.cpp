#include "actors/core/search/selection.hpp"

#include <algorithm>

#include "actors/core/search/field_terms.hpp"

namespace vigie::search {

bool matches(const Selection& selection, const Entry& entry) {
  if (entry.exam.received_at < selection.from) return false;
  if (selection.below && entry.position() >= *selection.below) return false;
  return std::ranges::all_of(selection.clauses, [&](const Clause& clause) {
    std::string fields;
    for (const Term& term : clause.terms) fields += term.front();
    const std::vector<Term> own = terms_in_fields(entry, fields);
    return std::ranges::any_of(clause.terms, [&](const Term& term) {
      const auto at = std::ranges::lower_bound(own, term);
      return at != own.end() && (clause.is_prefix ? at->starts_with(term) : *at == term);
    });
  });
}

}  // namespace vigie::search
