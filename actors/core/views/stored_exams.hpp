// The reports that a centre stores during a cut, for the people who may read the exams' reports.
#pragma once

#include "actors/core/views/view.hpp"
#include "messages/replies/stored.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/audit.hpp"

namespace vigie::views {

/// Those that the room, as this centre knows it, would send to the hospital's system. A region or a
/// countersignature is given as its parent's text.
std::vector<FileReport> admitted_reports(const room::State& state,
                                         const std::vector<FileReport>& stored);

/// Leaves out each text that the room, as this centre knows it, would not send to the hospital.
/// @param name Of one exam, to which `reason` applies; empty: all exams.
replies::StoredExams stored_exams(const View& v, const std::string& name, std::string_view reason,
                                  const Viewer& viewer, std::vector<AuditedExam>& shown);

}  // namespace vigie::views
