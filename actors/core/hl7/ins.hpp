// The national health identifier (INS) as a way to find a patient's exams. Unlike Identity::ins,
// it need not be qualified: it is only compared, never shown.
#pragma once

#include <string>
#include <string_view>

#include "actors/core/hl7/sealed.hpp"

namespace vigie::hl7 {

/// The first INS of a raw PID-3, as a whole CX; empty: none. A social security number is not an
/// INS: a family shares it.
std::string_view ins_entry(std::string_view numbers);
/// The number of the INS in PID-3, else among the patient's former numbers; empty: none.
std::string ins_number(const Sealed& sealed);

}  // namespace vigie::hl7
