// The reply to QueryKind::directory.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/expiries.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/base/ids.hpp"

namespace vigie::replies {

/// For the argument `key=HEX` or `key=own`, only `version`, `id` and `until_ms`.
struct DirectoryPart {
  std::uint32_t version = 0;
  std::size_t bytes = 0;     ///< The size of the encoded directory. @sparse
  std::string content = {};  ///< A hash of everything but the version and the keys. @sparse
  std::optional<std::size_t> offset = {};
  /// The bytes from `offset` on, in Base64. Absent if `content` is that of `unless=CONTENT`.
  std::optional<std::string> part = {};
  std::optional<KeyId> id = {};               ///< Of the key.
  std::optional<std::int64_t> until_ms = {};  ///< With `id`: when that key expires; 0: never.
  /// With `key=own`: what else the user must have renewed.
  std::optional<std::vector<Expiry>> expiries = {};
  /// For an administrator's argument `accounts`: the keys that are board accounts.
  std::optional<std::vector<KeyId>> accounts = {};
};

}  // namespace vigie::replies
