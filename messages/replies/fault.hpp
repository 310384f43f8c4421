// The argument of QueryKind::fault. The reply is an empty object.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "messages/replies/problems.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/base/ids.hpp"

namespace vigie::replies {

struct FaultReport {
  bool slowed = false;            ///< A board is slowing the key that sends this. @sparse
  EstablishmentId hospital = {};  ///< An internal error kept its order from being sent. @sparse
  std::string order = {};         ///< That order's number. @sparse
  /// From a board or gateway, each second: it replaces the previous list.
  std::optional<std::vector<HealthFinding>> health = {};
};

}  // namespace vigie::replies
