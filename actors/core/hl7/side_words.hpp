// The side that a French or English text names.
#pragma once

#include <string_view>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// Of the name of a procedure or of a part of the body: "TDM du rocher gauche", "RX GENOU D+G",
/// "both knees". A position ("décubitus latéral gauche") or a muscle ("grand droit") is no side,
/// and a single letter is one only beside a paired part of the body.
Side side_in_wording(std::string_view text);

/// Left and right together are both; none adds nothing.
constexpr Side united(Side one, Side other) {
  return one == Side::none || one == other ? other : other == Side::none ? one : Side::both;
}

/// "gauche", "droit", "bilatéral"; empty for none.
std::string_view side_in_french(Side side);

}  // namespace vigie::hl7
