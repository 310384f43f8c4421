#include "actors/core/search/selection.hpp"

#include <algorithm>

namespace vigie::search {

bool has_terms(const std::vector<Clause>& clauses, const Entry& entry) {
  return std::ranges::all_of(clauses, [&](const Clause& clause) {
    std::string fields;
    for (const Term& term : clause.terms) fields += term.front();
    for (const Term& prefix : clause.prefixes) fields += prefix.front();
    const std::vector<Term> own = terms_in_fields(entry, fields);
    const auto has = [&](const Term& term) { return std::ranges::binary_search(own, term); };
    const auto has_start = [&](const Term& prefix) {
      const auto at = std::ranges::lower_bound(own, prefix);
      return at != own.end() && at->starts_with(prefix);
    };
    return std::ranges::any_of(clause.terms, has) ||
           std::ranges::any_of(clause.prefixes, has_start);
  });
}

}  // namespace vigie::search
