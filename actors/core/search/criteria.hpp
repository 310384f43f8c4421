// Translates what a person asked for into a Selection that matches nothing hidden from them.
#pragma once

#include <optional>

#include "actors/core/search/request.hpp"
#include "actors/core/search/selection.hpp"
#include "actors/core/views/view.hpp"

namespace vigie::search {

/// What the asker may match.
struct Reach {
  PersonId person;
  EstablishmentId only_hospital;  ///< 0: the exams of all hospitals
  /// The exams whose patient the asker may see; nothing: all of those above.
  std::optional<Clause> patients;
};

/// All criteria but `priors_of`. A patient's name, number or birth date matches only within
/// `reach.patients`. @errors as parse_request().
Result<Selection> selection_of(const SearchRequest& request, const views::View& view,
                               const Reach& reach);

}  // namespace vigie::search
