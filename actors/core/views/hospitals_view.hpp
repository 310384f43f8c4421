// The `hospitals_trying` list of a node's status.
#pragma once

#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/status.hpp"
#include "messages/types/node/hospital_trying.hpp"

namespace vigie::views {

/// @param by The key that asks. A hospital's own staff see only that hospital's rows.
std::vector<replies::HospitalAttempts> hospitals_trying(
    const View& v, const std::vector<HospitalTrying>& hospitals, const PublicKey& by);

}  // namespace vigie::views
