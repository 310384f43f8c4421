// An invitation lets one person confirm their own board account, once.
//
// The directory lists it among the person's keys, so it is stored, dated, audited and revoked like
// a key. Its bytes are a fixed prefix and a hash of the link's secret: no client can connect with
// it.
#pragma once

#include <algorithm>
#include <string_view>

#include "messages/types/directory.hpp"

namespace vigie {

inline constexpr std::string_view invitation_prefix = "vigie invitation";

/// Users choose the bytes of a key that they rotate to. Such a key has a start date.
inline bool is_invitation(const Key& key) {
  return key.person && !key.from &&
         std::equal(invitation_prefix.begin(), invitation_prefix.end(), key.key.begin());
}

}  // namespace vigie
