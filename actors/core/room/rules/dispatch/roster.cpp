// The roster as it is lived: changed by who leads the guard, and who did not come (domain O21).
#include "messages/types/roster.hpp"

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {
namespace {

bool is_here(const State& state, PersonId person) {
  const Session* session = state.session_of(person, Role::reader);
  return session && session->live;
}

bool may_change(const Context& ctx, const Shift& shift) {
  return !shift.person || may_steer(ctx, shift.site);
}

}  // namespace

FedTime roster_due(const State& state) {
  const Directory& directory = state.directory();
  const UtcTime turn =
      roster_turn(directory.roster, state.scalars().roster_seen, directory.rules.no_show);
  return turn ? state.fed(turn) : FedTime{};
}

bool watch_roster(Context& ctx) {
  const FedTime due = roster_due(ctx.state);
  if (!due || due > ctx.at) return false;
  const UtcTime seen = ctx.state.scalars().roster_seen, now = ctx.utc();
  ctx.state.edit_scalars().roster_seen = now;
  for (const Shift& shift : ctx.directory().roster) {
    const UtcTime late = shift.from + ctx.rules().no_show;
    const bool is_due = seen < late && late <= now && now < shift.until;
    if (!is_due || is_here(ctx.state, shift.person)) continue;
    const Session* head = ctx.state.session_of(ctx.state.scalars().duty.head, Role::duty_head);
    Event& event = announce(ctx, EventKind::shift_missed);
    event.by = shift.person;
    event.site = shift.site;
    if (head) event.session = head->id;
  }
  return true;
}

void drop_undone_swaps(Directory& directory) {
  if (directory.swaps.empty()) return;
  const auto exists = [&](const Shift& shift) {
    return !shift.person || (directory.person(shift.person) && directory.site(shift.site));
  };
  const std::set<Shift> roster(directory.roster.begin(), directory.roster.end());
  std::set<Shift> swapped_later;
  std::vector<RosterSwap> kept;
  for (auto swap = directory.swaps.rbegin(); swap != directory.swaps.rend(); ++swap) {
    const bool holds = swap->after.person
                           ? roster.contains(swap->after) || swapped_later.contains(swap->after)
                           : !roster.contains(swap->before);
    if (!holds || !exists(swap->before) || !exists(swap->after)) continue;
    swapped_later.insert(swap->before);
    kept.push_back(*swap);
  }
  directory.swaps.assign(kept.rbegin(), kept.rend());
}

void trim_roster(const Context& ctx, Directory& directory, std::size_t spare) {
  if (!levels::drops_finished_shifts(ctx.level())) return;
  drop_finished_shifts(directory.roster, ctx.utc(), spare);
  const UtcTime oldest = ctx.utc() - 24_h * limits::finished_shifts_days;
  std::erase_if(directory.swaps, [&](const RosterSwap& swap) {
    return std::max(swap.before.until, swap.after.until) < oldest;
  });
}

Answer on_publish_roster(Context& ctx, const PublishRoster& command) {
  const Directory& live = ctx.directory();
  if (command.version != live.version) {
    return refuse(Errc::stale, Why::directory_version, {std::to_string(live.version)});
  }
  const auto& removed = command.removed;
  if (removed.empty() && command.added.empty()) return refuse(Errc::bad_value, Why::shift_same);
  const bool is_ascending =
      std::ranges::adjacent_find(removed, std::greater_equal{}) == removed.end();
  if (!is_ascending || (!removed.empty() && removed.back() >= live.roster.size())) {
    return refuse(Errc::bad_value, Why::field_bad, {"removed"});
  }
  if (command.added.size() > limits::published_shifts_count) {
    return refuse(Errc::bad_value, Why::field_long, {"added"});
  }
  Directory directory = live;
  directory.roster = command.added;
  bool is_allowed = std::ranges::all_of(command.added,
                                        [&](const Shift& shift) { return may_change(ctx, shift); });
  for (std::size_t i = 0; i < live.roster.size(); ++i) {
    if (std::ranges::binary_search(removed, i)) {
      is_allowed = is_allowed && may_change(ctx, live.roster[i]);
    } else {
      directory.roster.push_back(live.roster[i]);
    }
  }
  if (!is_allowed) return refuse(Errc::unauthorised, Why::another_centre);
  if (levels::drops_finished_shifts(ctx.level())) {  // a wrong date must not pass as an old one
    std::vector<Shift> all = std::exchange(directory.roster, command.added);
    if (const auto valid = sort_roster(directory); !valid) return refuse(valid.error());
    directory.roster = std::move(all);
  }
  trim_roster(ctx, directory);
  if (const auto sorted = sort_roster(directory); !sorted) return refuse(sorted.error());
  drop_undone_swaps(directory);
  ++directory.version;
  take_directory(ctx, std::move(directory));
  announce(ctx, EventKind::shift_set, "import").by = {};
  return {};
}

Answer on_set_shift(Context& ctx, const SetShift& command) {
  if (!is_reason(command.reason)) return refuse_reason();
  if (!may_change(ctx, command.before) || !may_change(ctx, command.after)) {
    return refuse(Errc::unauthorised, Why::another_centre);
  }
  Directory directory = ctx.directory();
  if (!command.before.person) trim_roster(ctx, directory, 1);
  if (const auto done = change_roster(directory, command.before, command.after); !done) {
    return refuse(done.error());
  }
  if (levels::records_swaps(ctx.level())) {
    auto& swaps = directory.swaps;
    if (swaps.size() == limits::roster_count) swaps.erase(swaps.begin());
    const auto or_none = [](const Shift& shift) { return shift.person ? shift : Shift{}; };
    swaps.push_back({or_none(command.before), or_none(command.after)});
  }
  take_directory(ctx, std::move(directory));
  Event& event = announce(ctx, EventKind::shift_set, command.reason);
  event.by = command.after.person ? command.after.person : command.before.person;
  event.site = command.after.person ? command.after.site : command.before.site;
  return {};
}

}  // namespace vigie::room
