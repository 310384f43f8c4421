// Decides which terms of a text are denied or doubted. Internal to the module.
#pragma once

#include <vector>

#include "messages/clinical/vocabulary.hpp"

namespace vigie::clinical {

/// Sets the stance of each term from the words around it. A negation reaches a term only through
/// words that are known to leave it intact: "sans injection allergie iode" affirms the allergy.
void mark_stances(std::vector<Term>& terms);

}  // namespace vigie::clinical
