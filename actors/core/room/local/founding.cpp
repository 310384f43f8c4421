// A local room starts empty, with the shared room's directory adapted to one centre (T35).
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

/// Exam numbers start at a floor that grows with the time of the opening, so that a centre that has
/// lost its disk does not issue a number twice: eight numbers a second, from November 2023 on.
std::uint64_t sequence_floor(std::uint64_t opened_utc_ms) {
  constexpr std::uint64_t start_ms = 1'700'000'000'000, ms_per_number = 125;
  return (opened_utc_ms < start_ms ? opened_utc_ms : opened_utc_ms - start_ms) / ms_per_number;
}

/// After an opening with a fast clock, the known sequence is above the floor, and two later
/// openings would start at the same number. They skip an amount that grows like the floor, and
/// wraps every 36 hours to keep the numbers short.
std::uint64_t last_sequence_for(std::uint64_t known, std::uint64_t opened_utc_ms) {
  constexpr std::uint64_t skipped_max = 1 << 20;
  const std::uint64_t floor = sequence_floor(opened_utc_ms);
  return known <= floor ? known : known + floor % skipped_max;
}

void let_regulate(Person& reader, UtcTime now) {
  const bool is_regulator = reader.roles.contains(Role::regulator);
  if (is_regulator && reader.is_qualified(Role::regulator, now)) return;
  reader.roles.add(Role::regulator);
  std::erase_if(reader.qualifications,
                [](const Qualification& q) { return q.role == Role::regulator; });
  reader.qualifications.push_back({Role::regulator, {}, {}, std::string(local_qualifier)});
}

/// Nobody else can come, so this centre's readers may regulate, and read under every agreement.
void adapt_to_centre(Directory& directory, SiteId centre, UtcTime now, Level level) {
  for (Person& person : directory.people) {
    if (person.roles.contains(Role::reader)) let_regulate(person, now);
  }
  for (ProviderGroup& group : directory.groups) {
    for (const Site& site : directory.sites) {
      // A visiting reader keeps their own centre (T50).
      if (site.id != centre && !levels::keeps_reader_mode(level)) continue;
      if (std::ranges::count(group.sites, site.id) == 0) group.sites.push_back(site.id);
    }
  }
  std::erase_if(directory.roster, [&](const Shift& shift) { return shift.site != centre; });
  directory.swaps.clear();
}

void become_local(Context& ctx, const FoundLocalRoom& command) {
  Scalars& scalars = ctx.state.edit_scalars();
  scalars.local.room = command.room;
  scalars.local.site = ctx.proposal.door;
  scalars.utc_offset = command.utc_offset;
  scalars.roster_seen = ctx.utc();
  raise_local_sequence(ctx.state, ctx.proposal.door,
                       std::max(sequence_floor(command.room), command.last_sequence));
  ctx.state.set_patient_secret(command.patient_secret);
  on_set_level(ctx, {std::max(command.level, levels::of_local_rooms)});
}

bool is_plausible(const FoundLocalRoom& command) {
  constexpr std::uint64_t sequence_max = local_sequence_bit / 2;
  return command.room != 0 && command.level <= level_max && command.directory.version != 0 &&
         sequence_floor(command.room) < sequence_max && command.last_sequence < sequence_max &&
         command.utc_offset.value > -time_max && command.utc_offset.value < time_max;
}

}  // namespace

FoundLocalRoom local_founding(const State& shared, SiteId site, std::uint64_t room) {
  const auto& counters = shared.scalars().local.sequences;
  const auto known = std::ranges::find(counters, site, &DoorCounter::door);
  return {room,
          shared.directory(),
          shared.patient_secret(),
          shared.scalars().utc_offset,
          known == counters.end() ? 0 : last_sequence_for(known->last, room),
          shared.scalars().level};
}

Answer on_found_local_room(Context& ctx, const FoundLocalRoom& command) {
  const bool is_new = ctx.directory().version == 0;
  if (!is_new && (!command.room || command.room != ctx.state.local_room())) {
    return refuse(Errc::wrong_state, Why::no_local_room);
  }
  if (!is_plausible(command)) return refuse(Errc::bad_value);
  if (command.directory.version <= ctx.directory().version) {
    Answer again;
    again.duplicate = true;
    return again;
  }
  Directory directory = command.directory;
  if (const auto fine = directory.normalise(); !fine) return refuse(fine.error());
  if (!directory.site(ctx.proposal.door)) return refuse(Errc::bad_value, Why::centre_unknown);
  if (is_new) become_local(ctx, command);
  if (ctx.level() < levels::of_injections) inherit_injections(ctx.directory(), directory);
  adapt_to_centre(directory, ctx.state.scalars().local.site, ctx.utc(), ctx.level());
  take_directory(ctx, std::move(directory));
  return {};
}

}  // namespace vigie::room
