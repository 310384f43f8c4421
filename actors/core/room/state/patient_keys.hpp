// Patient keys as they are stored, in a federation that has a patient secret.
//
// Clients and the HL7 listener compute the public form of a key (hospital::patient_key()), which
// anybody can test against a guessed patient number. The room stores a keyed permutation of it. A
// permutation keeps equal keys equal and different keys different, and the secret is fixed by the
// federation's first entry, so no exam is ever stored in the other form.
#pragma once

#include <optional>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

/// The two directions. Both leave 0 ("unknown") as it is, and every key if there is no secret.
PatientKey stored_patient_key(const State& state, const PatientKey& public_form);
PatientKey public_patient_key(const State& state, const PatientKey& stored);

/// `command` with its requests' keys in the stored form. Nothing: it can be applied as it is.
/// find_exam() converts the key of an ExamRef.
std::optional<Command> with_stored_patient_keys(const State& state, const Command& command);

}  // namespace vigie::room
