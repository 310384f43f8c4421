// What does not work as it should: reports, images, centres, and support's tasks.
#pragma once

#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/incidents.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/audit.hpp"

namespace vigie::views {

/// For metrics: without `late`, `images` and `tasks`, which are costly.
/// With the hospitals' whole answers to reports, which may name patients.
replies::Incidents incidents(const View& v);

/// The reply to QueryKind::incidents. @param shown Gets the exams whose clinical data it has.
/// @errors unauthorised: the viewer is limited to one hospital.
Result<replies::Incidents> incidents(const View& v, const Viewer& viewer,
                                     const std::string& argument, std::vector<AuditedExam>& shown);

}  // namespace vigie::views
