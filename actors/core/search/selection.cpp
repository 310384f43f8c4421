#include "actors/core/search/selection.hpp"

#include <algorithm>

namespace vigie::search {

bool matches(const Selection& selection, const Entry& entry) {
  if (entry.exam.received_at < selection.from) return false;
  if (selection.below && entry.position() >= *selection.below) return false;
  const std::vector<Term> own = terms_of(entry);
  return std::ranges::all_of(selection.clauses, [&](const Clause& clause) {
    return std::ranges::any_of(clause.terms, [&](const Term& term) {
      const auto at = std::ranges::lower_bound(own, term);
      return at != own.end() && (clause.is_prefix ? at->starts_with(term) : *at == term);
    });
  });
}

}  // namespace vigie::search
