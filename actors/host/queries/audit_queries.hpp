// QueryKind::audit reads the audit trail. With QueryKind::record, a board adds its logins to it:
//
//   {"events": [{"at": UTC_MS, "event": "login", "outcome": "ok", "person": 104, "key": 17,
//                "address": "192.0.2.7", "board": "lyon", "detail": "totp"}]}
//
// Only `event` and `outcome` are required. Unknown members are ignored.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/protocol/audit.hpp"

namespace vigie::actors {

struct LoginEvent {
  Accessor who;
  std::string what, outcome;
  std::string detail;  ///< "address=192.0.2.7 board=lyon ..."
};

/// @param sender The board's own key.
/// @errors bad_value: none of the events may be recorded.
Result<std::vector<LoginEvent>> parse_login_events(std::string_view json, KeyId sender);

}  // namespace vigie::actors
