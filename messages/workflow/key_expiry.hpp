// The warnings that a user gets, on the board and at the consoles, before their key or a right
// expires. They are inline because the SDK does not link this module.
#pragma once

#include <string>

#include "messages/replies/expiries.hpp"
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

/// For a row of DirectoryPart::expiries. The text changes once a day.
inline std::string own_expiry_warning(const replies::Expiry& row, UtcTime now, Language language) {
  const auto in = [&](const char* english, const char* french) {
    return std::string(language == Language::french ? french : english);
  };
  const std::int64_t days = (row.until - now).value / (24_h).value + 1;
  const std::string left = days > 1 ? std::to_string(days) + in(" days", " jours") : "24 h";
  const std::string ends =
      row.until <= now ? in(" has expired. ", " a expiré. ")
                       : in(" expires in less than ", " expire dans moins de ") + left + ". ";
  if (row.kind == replies::ExpiryKind::roster) {
    return in("The roster", "Le tableau de garde") + ends +
           in("Import the next one.", "Importez le suivant.");
  }
  const std::string what =
      row.kind == replies::ExpiryKind::qualification
          ? in("Your qualification as a regulator", "Votre qualification de régulateur")
          : in("Your privilege (", "Votre habilitation (") + row.detail + ')';
  return what + ends +
         in("Ask an administrator to extend it.", "Demandez sa prolongation à un administrateur.");
}

}  // namespace vigie::presentation
