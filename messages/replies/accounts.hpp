// The reply to QueryKind::accounts, with which a board keeps its copy of the accounts current.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/base/ids.hpp"

namespace vigie::replies {

struct AccountKey {
  std::string public_;  ///< Hexadecimal.
  KeyId id;
  PersonId person;
  std::string name;
  bool revoked = false;
  bool has_account = false;
};

struct AccountRecord {
  std::string public_;  ///< Hexadecimal, like `blob`.
  LogIndex revision;
  std::string blob;
};

struct AccountChanges {
  std::uint32_t directory = 0;        ///< Its version.
  std::optional<bool> second_factor;  ///< A board refuses a reply without it.
  std::string keys_digest;
  /// The people's keys. Absent while the request's `directory` or `keys_digest` is current.
  std::optional<std::vector<AccountKey>> keys;
  bool more = false;                    ///< Further changed records follow.
  std::vector<AccountRecord> accounts;  ///< Changed after the request's `after`, oldest first.
  /// From level 10. With an account's key as the request's `phrases`, `accounts` has the pieces of
  /// its phrases instead, in the order of their keys.
  bool stores_phrases = false;
  /// From level 11. If the request has `marks`, `accounts` includes the changed slots of marks.
  bool stores_marks = false;
  /// With `marks`: the valid keys of boards, in hexadecimal.
  std::optional<std::vector<std::string>> board_keys;
};

}  // namespace vigie::replies
