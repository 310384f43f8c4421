// The list of everything that ends (messages/workflow/expiries.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/base/ids.hpp"

namespace vigie::replies {

/// `token` stands for any key of a program.
enum class ExpiryKind : std::uint8_t {
  unrecognised,
  account,
  key,
  token,
  qualification,
  privilege,
  agreement,
  certificate,
  calendar,
  roster
};
std::string_view name_of(ExpiryKind value);

/// Something that ends soon or has ended, and that nothing replaces.
struct Expiry {
  ExpiryKind kind = ExpiryKind::unrecognised;
  std::string subject;      ///< A person, program, agreement, calendar, feed, hospital or centre.
  std::string detail;       ///< Such as a key's id, or a privilege's modalities.
  UtcTime until;            ///< Empty if a certificate's date is not recorded.
  std::string id = {};      ///< Names it in an extension; empty if it cannot be extended.
  PersonId person_id = {};  ///< Its owner; 0 if it has none.
  bool alerts = false;      ///< The service depends on it, so it raises a ticket.
  std::optional<std::string> what = {};  ///< In the user's language. @board @optional
  Extras extras = {};
};

/// The reply to QueryKind::directory with the argument `expiries=DAYS`.
struct ExpiryList {
  UtcTime now;
  std::vector<Expiry> expiries;  ///< The earliest first.
  Extras extras = {};
};

}  // namespace vigie::replies
