// A correction of the clock changes how timestamps are dated (decision 17). Deadlines compare
// timestamps, so only what is stored in UTC has to follow.
#include <algorithm>
#include <string>
#include <utility>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/levels.hpp"

namespace vigie::room {
namespace {

constexpr Millis clock_change_max = 24_h * 365 * 10'000;

/// A key that was rotated between the two wrong dates would otherwise not be valid until then.
void redate_rotated_keys(Context& ctx, UtcTime from, UtcTime until, Millis change) {
  Directory directory = ctx.directory();
  for (Key& key : directory.keys) {
    if (!key.from || key.from < from || key.from > until || key.has_begun(ctx.utc())) continue;
    const bool replaces_one = std::ranges::any_of(directory.keys, [&](const Key& old) {
      return old.person == key.person && old.id < key.id && old.until;
    });
    if (replaces_one) key.from = {(key.from + change).value / 60'000 * 60'000};  // whole minutes
  }
  if (directory.keys == ctx.directory().keys) return;
  ++directory.version;
  take_directory(ctx, std::move(directory));
}

Answer step_clock(Context& ctx, const ClockCorrection& command) {
  Scalars& scalars = ctx.state.edit_scalars();
  const Millis change = command.offset_change;
  if (command.offset_before != scalars.utc_offset) return refuse(Errc::stale);
  if (scalars.clock_steps.size() == limits::clock_steps_count) return refuse(Errc::limit_reached);
  const bool is_bounded = change > 0_ms - clock_change_max && change < clock_change_max;
  if (!is_bounded || command.since < FedTime{}) return refuse(Errc::bad_value);
  const FedTime since = std::min(command.since, ctx.at);
  const UtcTime wrong_from = ctx.state.utc(since), wrong_until = ctx.utc();
  scalars.clock_steps.push_back({since, change});
  scalars.utc_offset = scalars.utc_offset + change;
  scalars.roster_seen = std::min(scalars.roster_seen, ctx.utc());
  announce(ctx, EventKind::clock_corrected, std::to_string(change.value / 1000) + " s");
  redate_rotated_keys(ctx, wrong_from, wrong_until, change);
  ctx.concerns_all_exams |= levels::knows_idle_exams(ctx.level());  // some may no longer be idle
  give_to_free(ctx);  // other shifts and privileges are in force now
  return {};
}

}  // namespace

Answer on_clock_correction(Context& ctx, const ClockCorrection& command) {
  if (command.since && levels::steps_clock(ctx.level())) return step_clock(ctx, command);
  const bool bounded = command.offset_change >= Millis{-1000} && command.offset_change <= 1_s;
  if (!bounded) return refuse(Errc::bad_value, Why::clock_step);
  Scalars& scalars = ctx.state.edit_scalars();
  scalars.utc_offset = scalars.utc_offset + command.offset_change;
  announce(ctx, EventKind::clock_corrected);
  return {};
}

}  // namespace vigie::room
