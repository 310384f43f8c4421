#include "messages/hl7/syntax/refusal.hpp"

#include "messages/hl7/text/charset.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {

std::string shown(std::string_view received) {
  constexpr std::size_t shown_bytes = 60;
  return "« " + std::string(truncate(received, shown_bytes)) + " »";
}

Refusal unknown_hospital(Place place, std::string_view name) {
  return {ErrorCode::unknown_key, std::move(place),
          "Établissement inconnu sur cette liaison : " + shown(name),
          std::string(truncate(name, limits::name_bytes))};
}

std::string Place::text(char separator) const {
  if (segment.empty()) {
    return {};
  }
  std::string out = segment + separator + std::to_string(occurrence);
  for (const int number : {field, repetition, component}) {
    if (number == 0) {
      break;
    }
    out += separator + std::to_string(number);
  }
  return out;
}

}  // namespace vigie::hl7
