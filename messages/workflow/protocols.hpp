// Which protocols of the directory suit a request. The regulator's console, `regulate --auto` and
// the board all use this ranking and this test.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::presentation {

/// False if the protocol is for another modality or body region, so that the regulator must
/// confirm it. CR and DX are one modality; an unknown value or the whole body matches anything.
bool fits(const Protocol& protocol, const ExamCard& request);

/// The protocols to offer first, best first, at most seven. One that was chosen on the phone
/// leads, and all others fit. Next is a vital protocol, which makes the exam a P0, if the procedure
/// or the clinical question names it ("AVC").
std::vector<const Protocol*> suggested_protocols(const Directory& directory,
                                                 const ExamCard& request);

/// The first suggestion or, without one, the closest protocol of the modality that is not vital.
/// @return nullptr if there is neither.
const Protocol* best_protocol(const Directory& directory, const ExamCard& request);

/// The default with a protocol that is not vital. The room stores a call that was taken as P0 as
/// a P1, until a regulator accepts it. A stroke that gets a plain scan is still a stroke.
Urgency proposed_urgency(const ExamCard& request);

/// For the entry node's assessment (T68).
VitalCue vital_cue_of(const Directory& directory, const Request& order);

/// @param risks risks_of() the request.
replies::ProtocolAdvice protocol_advice(const Directory& directory, const ExamCard& request,
                                        const std::vector<replies::Risk>& risks);

/// The fields that the functions above read.
ExamCard request_of_exam(const replies::ExamDetail& exam);

}  // namespace vigie::presentation
