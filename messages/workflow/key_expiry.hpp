// The warning that a user gets, on the board and at the consoles, before their key expires.
#pragma once

#include <string>

#include "messages/types/base/reason.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::presentation {

inline constexpr Millis key_expiry_notice = 24_h * 14;

/// Empty until key_expiry_notice before `until`, and for a key without an end. The text changes
/// once a day, and once an hour on the last day.
inline std::string key_expiry_warning(UtcTime until, UtcTime now, Language language) {
  if (!until || until - now >= key_expiry_notice) return {};
  const bool is_last_day = until - now < 24_h;
  const Millis unit = is_last_day ? 1_h : 24_h;
  const std::string count = std::to_string(until > now ? (until - now).value / unit.value + 1 : 1);
  if (language == Language::french) {
    return "Votre clé d'accès expire dans moins de " + count + (is_last_day ? " h" : " jours") +
           ". Demandez sa prolongation à un administrateur, sinon vous ne pourrez plus travailler.";
  }
  return "Your access key expires in less than " + count + (is_last_day ? " h" : " days") +
         ". Ask an administrator to extend it, or you will be unable to work.";
}

}  // namespace vigie::presentation
