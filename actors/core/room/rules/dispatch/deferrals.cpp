// Stores a deferral (T58). Waits are derived outside the room (actors/core/views/waits.hpp), so the
// entry node checks the name.
#include <algorithm>
#include <array>
#include <string>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/reports.hpp"

namespace vigie::room {

std::uint32_t deferral_minutes_max(const Exam& exam) {
  constexpr std::array<std::uint32_t, urgency_count> by_urgency = {30, 60, 240, 1440};
  const Urgency urgency = has_unseen_critical(exam) ? Urgency::p0 : exam.urgency;
  return by_urgency[static_cast<std::size_t>(urgency)];
}

Refusal check(const Attempt& ctx, const DeferWait& command) {
  if (is_uninvolved_reader(ctx, *ctx.exam)) return refuse(Errc::not_holder);
  if (!is_reason(command.wait)) return refuse(Errc::bad_value, Why::field_bad, {"wait"});
  const std::uint32_t longest = deferral_minutes_max(*ctx.exam);
  if (command.minutes == 0 || command.minutes > longest)
    return refuse(Errc::bad_value, Why::deferral_length, {std::to_string(longest)});
  // Otherwise a reader could keep their own delay from the duty head for ever.
  const auto before = std::ranges::find(ctx.exam->deferrals, command.wait, &Deferral::wait);
  if (ctx.role == Role::reader && before != ctx.exam->deferrals.end() && before->by == ctx.by)
    return refuse(Errc::limit_reached, Why::deferred_before);
  return {};
}

Answer on_defer_wait(Context& ctx, const DeferWait& command) {
  constexpr std::size_t deferrals_max = 16;
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  auto& all = exam.deferrals;
  std::erase_if(all, [&](const Deferral& one) { return one.wait == command.wait; });
  if (all.size() >= deferrals_max) all.erase(std::ranges::min_element(all, {}, &Deferral::until));
  const FedTime until = ctx.at + 1_min * command.minutes;
  all.push_back({command.wait, exam.urgency, ctx.by, ctx.at, until, command.reason});
  note(ctx, exam, EventKind::wait_deferred, command.reason);
  record(ctx, exam, EventKind::wait_deferred, command.wait).session = in_hand_of(exam);
  return done(exam);
}

}  // namespace vigie::room
