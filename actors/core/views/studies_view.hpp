// Studies and AI results in replies, and the reply to QueryKind::studies.
#pragma once

#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::views {

replies::FindingRow finding_row(const View& v, const Finding& finding);
/// Adds the linked studies, those that wait for a decision, and the priors to an exam's record.
void add_imaging(const View& v, const Exam& exam, replies::ExamDetail& detail);
/// For `vigie patient`: the unmatched studies and AI results with that patient number, or with an
/// empty `number` all of the hospital's. @param shown As below.
std::vector<replies::UnmatchedStudy> unmatched_of_patient(const View& v, EstablishmentId hospital,
                                                          const std::string& number,
                                                          std::vector<AuditedExam>& shown);

/// @param argument Empty, or {"gateway": BOOL, "establishment": NAME}.
/// @param shown Gets an item for each patient whose identity the reply shows.
/// @errors bad_value, unknown_establishment
Result<Json> studies(const View& v, const std::string& argument, const Viewer& viewer,
                     std::vector<AuditedExam>& shown);

}  // namespace vigie::views
