// A local room starts empty, with the shared room's directory adapted to one centre (T35).
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/local_numbers.hpp"
#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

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
      if (!std::ranges::contains(group.sites, site.id)) group.sites.push_back(site.id);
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
          known == counters.end() ? 0 : known->last,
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
