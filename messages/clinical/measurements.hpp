// Grades laboratory results: creatinine, glomerular filtration and hCG. Internal to the module.
#pragma once

#include <optional>
#include <set>
#include <string_view>

#include "messages/clinical/hazard.hpp"
#include "messages/clinical/vocabulary.hpp"

namespace vigie::clinical {

struct Measured {
  Grade grade = Grade::absent;
  int renal_percent = 0;
  std::set<int> rules = {};  ///< see Hazard
};

/// The worst result among `terms`, as a number or in words; nothing if they hold none.
/// @param measure The name of the measure that the label gives, if any.
std::optional<Measured> worst_result(HazardKind kind, std::string_view measure, Terms terms,
                                     Patient patient);

}  // namespace vigie::clinical
