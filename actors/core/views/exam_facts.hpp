// The inputs of the room's rules that a client cannot see in an exam's reply. With them,
// messages/workflow offers exactly the actions that the room accepts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/action.hpp"
#include "messages/types/access.hpp"

namespace vigie::views {

/// Reads the sessions, so it must run on the room's thread.
std::vector<replies::Fact> facts_of(const View& view, const Exam& exam, PersonId viewer,
                                    Disclosure disclosure);

/// The readers to whom the exam can be assigned now; nothing unless `viewer` may assign it.
/// Not for a viewer who only tracks the exam: the readers' skills reveal its region and age class.
std::optional<std::vector<std::string>> assignable_readers(const View& view, const Exam& exam,
                                                           PersonId viewer);
/// The late reports whose author is supervised; none unless `viewer` has the duty.
std::vector<ReportId> supervised_reports(const View& view, const Exam& exam, PersonId viewer);

}  // namespace vigie::views
