// A hospital whose HL7 messages this node could not accept. The MLLP listener counts the attempts,
// and the node's status reports them, so that staff at a cut-off centre know whom to phone.
#pragma once

#include <cstdint>
#include <string>

#include "messages/types/base/time.hpp"

namespace vigie {

/// Holds no patient data.
struct HospitalTrying {
  std::string establishment;  ///< its name; empty if the feed serves several and none was read
  std::string feed;
  std::uint32_t attempts = 0;
  Millis since_first, since_last;
  bool operator==(const HospitalTrying&) const = default;
};

}  // namespace vigie
