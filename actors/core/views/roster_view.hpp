// The roster and the readers: who is scheduled, who is present, and where an agreement
// requires more readers.
#pragma once

#include "actors/core/views/view.hpp"
#include "messages/replies/roster.hpp"

namespace vigie::views {

/// Further ahead nobody is told.
inline constexpr std::uint32_t roster_days_max = 366;
/// Who is on guard now and within `ahead`, and who of them is there (domain O21).
replies::ShiftList roster(const View& v, Millis ahead);
/// Who sits at a desk: the readers, or in whatever role the person whose id is asked for.
/// @param hospital Of its exams alone something is told; 0: of all.
replies::ReaderList readers(const View& v, PersonId person, EstablishmentId hospital);

}  // namespace vigie::views
