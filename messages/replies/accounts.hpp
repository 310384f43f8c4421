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
  bool more = false;  ///< Further changed records follow.
  /// Changed after the request's `after`, oldest first; with `marks`, also the slots of marks. With
  /// an account's key as `phrases`, the pieces of its phrases instead, in the order of their keys.
  std::vector<AccountRecord> accounts;
  bool stores_phrases = true;  ///< Always true. A board of 0.4.0 shares no phrases without it.
  bool stores_marks = true;    ///< Likewise for marks.
  /// With `marks`: the valid keys of boards, in hexadecimal.
  std::optional<std::vector<std::string>> board_keys;
};

}  // namespace vigie::replies
