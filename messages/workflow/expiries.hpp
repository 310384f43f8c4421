// The one list of everything that ends (T80). A node computes it; the problems, `vigie expiries`,
// the administrator's screen and each owner's warning show its rows.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "messages/replies/expiries.hpp"
#include "messages/replies/incidents.hpp"
#include "messages/types/directory.hpp"

namespace vigie::presentation {

/// How far an administrator looks ahead. It is well beyond the notice of a key or a right, so one
/// extension silences their alerts for at least a month.
inline constexpr int expiry_review_days = 60;
inline constexpr int expiry_days_max = 3660;
inline constexpr Millis certificate_notice = 24_h * 14;

/// Such a finding is no problem: it only gives a certificate's end, which is beyond the notice.
inline bool is_valid_certificate(const replies::HealthFinding& row) {
  return row.kind.ends_with("certificate_valid");
}

struct ExpiryFacts {
  const Directory& directory;
  UtcTime now;
  std::function<bool(const Key&)> is_account;
  // Only these know the certificates.
  std::vector<replies::HealthFinding> findings = {};
  std::vector<replies::LinkIncident> links = {};
};

/// What has ended, or ends within its kind's notice or within `ahead`; the earliest first. Whatever
/// is revoked, or is replaced without a gap, is left out.
/// @param only Limits the list to that person's keys and rights, and a duty head's roster.
std::vector<replies::Expiry> expiries(const ExpiryFacts& facts, Millis ahead = {},
                                      PersonId only = {});

// Expiry::id.
std::string expiry_id(const Key& key);
std::string expiry_id(const Person& person, const Qualification& own);
std::string expiry_id(const Person& person, const Privilege& own);
std::string expiry_id(const Directory& directory, const Agreement& own);

/// "the account of Anne Martin (key 12) expires in 9 days". The caller adds the local time.
std::string expiry_text(const replies::Expiry& row, UtcTime now, Language language);

}  // namespace vigie::presentation
