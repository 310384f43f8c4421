// How the room identifies a patient who objects to research use (SetObjection).
#pragma once

#include <string_view>

#include "messages/types/base/ids.hpp"

namespace vigie::search {

/// The public form of the key, which room::stored_patient_key() converts. As in a search, the
/// number's case and the spaces around it do not count. The room stores these keys, so the result
/// must never change.
PatientKey objection_key(EstablishmentId hospital, std::string_view patient_number);

}  // namespace vigie::search
