// What an exam waits for, from whom, since when and by when. Screens, consoles, problems and
// metrics all read this list. It is derived from the exam and the rules: apply() does not use it,
// so it needs no level, and it works on any state that a release has stored.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "actors/core/room/state/state.hpp"
#include "messages/replies/waits.hpp"

namespace vigie::views {

enum class WaitKind : std::uint8_t {
#define WAIT(name, ...) name,
#include "actors/core/views/waits.inc"
#undef WAIT
};

struct Wait {
  WaitKind kind{};
  Role owner = Role::none;
  FedTime since, due_at, duty_head_at;
  FedTime pager_at;                    ///< 0: it never pages
  std::string_view problem;            ///< the kind under which it pages
  const Deferral* deferral = nullptr;  ///< in the exam; it may have ended

  std::string_view name() const;
  /// Names of actions, separated by spaces.
  std::string_view remedies() const;
  /// Who is alerted first. A hospital may not be watching, so the regulators phone it.
  Role asks() const;
  replies::WaitStage stage(FedTime now) const;
  bool is_deferred(FedTime now) const { return deferral && now < deferral->until; }
};

bool is_wait_name(std::string_view name);

/// Never empty before the exam has ended or its hospital has the result. The next step comes first.
std::vector<Wait> waits_of(const Exam& exam, const Rules& rules);

/// The same for a pass over the room's briefs: it decodes no exam that is merely queued or
/// finished.
/// @param waits Is overwritten, so that one vector serves the whole pass.
void list_waits(const room::State& state, const room::ExamBrief& brief, std::vector<Wait>& waits);

}  // namespace vigie::views
