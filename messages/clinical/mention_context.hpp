// Decides whether a mention is about this patient, today. Internal to the module.
#pragma once

#include <cstddef>
#include <string_view>

#include "messages/clinical/vocabulary.hpp"

namespace vigie::clinical {

/// The highest grade that a mention can have. Where the patient may be meant, it is never absent.
struct Ceiling {
  Grade grade = Grade::severe;
  const LexiconRow* row = nullptr;  ///< the reason for a lower one
  std::size_t end = 0;              ///< if absent: the end of the terms that do not count
};
Ceiling ceiling_of(std::string_view text, Terms terms, std::size_t at, Patient patient);

}  // namespace vigie::clinical
