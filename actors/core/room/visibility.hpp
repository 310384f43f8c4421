// The single decision on how much of an exam, open or closed, a viewer is shown. The viewer comes
// from the table in messages/types/protocol/access.inc. apply() does not use any of this;
// rules/federation/authorise.cpp decides which commands a key may send.
#pragma once

#include <set>
#include <string_view>

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::room {

/// What a reader's own exams in the room give access to, besides themselves.
struct Caseload {
  std::set<PatientKey> patients;
  std::set<ExamId> relatives;  ///< parents and children
};

/// Empty unless Viewer::has_caseload. Cost: then linear in the room's exams.
Caseload caseload_of(const State& state, const Viewer& viewer);

/// Whether the exam was ever offered to, held by or signed by the reader.
bool is_own_exam(const Exam& exam, PersonId reader);
/// Whether the text can be a reason: "AVC", "EP" and "P0" can, because a doctor may be in a hurry.
/// Punctuation, digits alone, one repeated letter and a run of keys cannot.
bool states_reason(std::string_view reason);
/// An auditor may also give the bare number of a request.
bool states_reference(std::string_view reason);

/// Reads only its arguments, so any thread may call it. Of `exam` it needs id, state, regulator,
/// reader, last_reader, reserved_for, timeline, the reports' authors and kinds, and the request's
/// establishment and patient_key.
/// @param reason Query::reason. The caller records it with the access.
Disclosure disclosure_of(const Viewer& viewer, const Exam& exam, const Caseload& caseload,
                         std::string_view reason = {});
/// The same decision on the room's thread. Cost: linear in the patient's exams.
Disclosure disclosure_of(const Viewer& viewer, const Exam& exam, const State& state,
                         std::string_view reason = {});

}  // namespace vigie::room
