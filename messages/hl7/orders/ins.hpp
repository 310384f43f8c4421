// The national health identifier (INS) as a way to find a patient's exams. Unlike Identity::ins,
// it need not be qualified: it is only compared, never shown.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

/// The INS in PID-3, else among the patient's former numbers; empty: none. A social security number
/// is not an INS: a family shares it.
std::string ins_number(const Sealed& sealed);
/// An entry of Sealed::former by which the room finds `ins`. Its CX-1 is empty, so nothing takes or
/// shows it as a former number.
std::string ins_index_entry(std::string_view ins);

}  // namespace vigie::hl7
