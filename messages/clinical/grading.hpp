// Raises a hazard's grade and adds its subjects from the terms of a text. Internal to the module.
#pragma once

#include <algorithm>
#include <string_view>
#include <vector>

#include "messages/clinical/hazard.hpp"
#include "messages/clinical/vocabulary.hpp"

namespace vigie::clinical {

bool has_sense(Terms terms, auto... senses) {
  return std::ranges::any_of(terms, [&](const Term& term) { return term.is(senses...); });
}

/// The terms of a text, with their stances. A contrast agent beside a reaction ("choc à l'iode")
/// names an allergy.
std::vector<Term> analysed(std::string_view text);

void raise_to(Hazard& hazard, Grade grade);
/// Adds what the terms of the hazard's kind affirm or doubt.
void add_named(Terms terms, Hazard& hazard);
/// Only a present hazard becomes severe.
void add_severity(Terms terms, Hazard& hazard);
/// Any unknown word may be a second allergen. Beside another present hazard, it is taken for a
/// detail ("pacemaker Medtronic") unless "et" or "sauf" introduces it.
void add_unknown_words(Terms terms, Hazard& hazard);
/// @return Whether the terms hold a laboratory result.
bool add_result(std::string_view measure, Terms terms, Patient patient, Hazard& hazard);

}  // namespace vigie::clinical
