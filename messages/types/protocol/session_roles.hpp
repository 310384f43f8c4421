// The roles in which a person has one session at a time: a new login takes the old one over.
#pragma once

#include <string_view>

#include "messages/types/person.hpp"

namespace vigie {

constexpr bool has_single_session(Role role) {
  return role == Role::reader || role == Role::regulator || role == Role::assistant ||
         role == Role::duty_head || role == Role::site_lead;
}

/// With a role's name appended, an argument of QueryKind::readers. The reply is a number: the id of
/// the key that holds the caller's live session in that role, or 0.
inline constexpr std::string_view session_key_prefix = "session_key:";

}  // namespace vigie
