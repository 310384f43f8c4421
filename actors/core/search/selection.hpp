// A search reduced to terms. The index and the scan of open exams both answer a Selection, so they
// agree on what matches.
#pragma once

#include <optional>
#include <vector>

#include "actors/core/search/entry.hpp"

namespace vigie::search {

/// Holds for an exam that has at least one of the terms.
struct Clause {
  std::vector<Term> terms;
  bool is_prefix = false;  ///< a term also stands for every term that starts with it
};

struct Selection {
  std::vector<Clause> clauses = {};    ///< all must hold; none: every exam
  FedTime from = {};                   ///< received at or after
  std::optional<Position> below = {};  ///< only smaller positions: a date limit, or the next page
};

bool matches(const Selection& selection, const Entry& entry);

}  // namespace vigie::search
