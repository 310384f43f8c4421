// The argument of QueryKind::fault. The reply is an empty object.
#pragma once

#include <string>

#include "messages/replies/reply.hpp"
#include "messages/types/ids.hpp"

namespace vigie::replies {

struct FaultReport {
  bool slowed = false;            ///< A board is slowing the key that sends this. @sparse
  EstablishmentId hospital = {};  ///< An internal error kept its order from being sent. @sparse
  std::string order = {};         ///< That order's number. @sparse
};

}  // namespace vigie::replies
