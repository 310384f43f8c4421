// An exam is idle if it cannot close by itself, and nothing has happened to it for a week (T71).
// It then counts in one ticket instead of escalating. Any news ends that at once. An exam with an
// unsettled critical result does not become idle.
//
// Releases before level 12 let forgotten exams pile up, and their pages would hide those of today's
// patients. Two kinds are therefore idle from the upgrade on: any exam that had been inactive for a
// week by then, and one that had been inactive for a day and needs only tidying up.
#pragma once

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

inline constexpr Millis idle_after = 24_h * 7;

/// The time since `at`, without a jump of the clock that has been corrected since.
Millis age_of(const State& state, FedTime at, FedTime now);

/// The exam's last activity; 0 if it is not idle. Only the scalars of `state` are used.
FedTime idle_since(const State& state, const Directory& directory, const Exam& exam, FedTime now);

/// It decodes only an exam that was received a week ago, or a day before the upgrade.
FedTime idle_since(const State& state, const ExamBrief& brief, FedTime now);

}  // namespace vigie::room
