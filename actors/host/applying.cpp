// From committed entries to answers and events.
#include <algorithm>
#include <optional>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "actors/host/host.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/failpoint.hpp"
#include "messages/types/protocol/batch.hpp"
#include "messages/types/protocol/command.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

// What the log says of a change of the directory: who made it, how much, and each key of it.

/// A first directory has hundreds of keys: their number says enough.
constexpr std::size_t keys_told = 20;

/// Those of `now` that are new or other than `before`; both are sorted by id.
template <class T>
std::vector<const T*> changed(const std::vector<T>& before, const std::vector<T>& now) {
  std::vector<const T*> all;
  auto was = before.begin();
  for (const T& item : now) {
    while (was != before.end() && was->id < item.id) ++was;
    if (was == before.end() || !(*was == item)) all.push_back(&item);
  }
  return all;
}

template <class T>
void count(std::string& what, const char* name, const std::vector<T>& before,
           const std::vector<T>& now) {
  std::size_t differ = 0;
  if constexpr (requires { now.front().id; }) {
    differ = changed(before, now).size();
  }
  if (differ == 0 && before == now) return;
  what += (what.empty() ? "" : ", ") + std::string(name);
  if (differ > 0) what += ' ' + std::to_string(differ);
}

std::string summary(const Directory& before, const Directory& now) {
  std::string what;
  count(what, "sites", before.sites, now.sites);
  count(what, "people", before.people, now.people);
  count(what, "keys", before.keys, now.keys);
  count(what, "establishments", before.establishments, now.establishments);
  count(what, "agreements", before.agreements, now.agreements);
  count(what, "groups", before.groups, now.groups);
  count(what, "calendars", before.calendars, now.calendars);
  count(what, "protocols", before.protocols, now.protocols);
  count(what, "roster", before.roster, now.roster);
  if (!(before.rules == now.rules)) what += (what.empty() ? "" : ", ") + std::string("rules");
  return what;
}

void note_key(const Key* was, const Key& key, PersonId by) {
  const char* const name = key.revoked ? "key_revoked" : was ? "key_changed" : "key_confirmed";
  telemetry::log_info(name, {{"key", key.id},
                             {"person", key.person},
                             {"node", key.node},
                             {"until_ms", key.until.value},
                             {"by", by}});
}

/// Could it change the directory?
bool concerns_directory(const Command& command) {
  return holds_any<ApplyDirectory, ChangeSite, RotateKey, ChangeKey, MoveSite, SetShift,
                   RetirePerson, AcceptInvitation>(command);
}

/// @param proposal Which made `now` of `before`.
void note_directory(const Directory& before, const Directory& now, const Proposal& proposal) {
  const Key* sender = now.key(proposal.key);
  const PersonId by = sender ? sender->person : PersonId{};
  telemetry::log_info("directory_changed", {{"from", before.version},
                                            {"to", now.version},
                                            {"command", name_of(proposal.command)},
                                            {"by", by},
                                            {"door", proposal.door},
                                            {"what", summary(before, now)}});
  const auto keys = changed(before.keys, now.keys);
  if (keys.size() > keys_told) return;
  for (const Key* key : keys) note_key(before.key(key->id), *key, by);
}

/// The commands inside an applied batch count as well.
void count_command(telemetry::RoomMetrics& metrics, const Command& command, const Answer& answer) {
  metrics.commands.at(command.index()).add();
  if (answer.duplicate) metrics.duplicates.add();
  if (answer.code != Errc::ok) return metrics.commands_refused.of(errc_name(answer.code)).add();
  for (std::size_t i = 0; i < answer.steps.size(); ++i) {
    count_command(metrics, command_of(std::get<Batch>(command).steps[i]), answer.steps[i]);
  }
}

}  // namespace

void Host::apply(Now now, const std::vector<LogEntry>& entries) {
  failpoint(Failpoint::apply_before);
  const LogIndex from = room().applied();
  const bool was_too_old = room().directory().version > 0 && room().level() < level_min;
  room::Effects effects;
  for (const LogEntry& entry : entries) {
    if (halting_.stops_before(entry)) break;
    failpoint(Failpoint::apply_entry);
    const std::size_t before = effects.events.size();
    apply_one(now, entry, effects);
    measures_.take(room().state(), std::span(effects.events).subspan(before));
  }
  halting_.applied_all();
  if (room().applied() == from) return;
  check_members();
  leases_.applied(now, effects);
  for (const Event& event : effects.events) {
    const bool is_elsewhere =
        event.kind == EventKind::session_attached && event.site != shell_.settings.self;
    if (is_elsewhere) subscriptions_.end_of(event.session, 0);
  }
  archives_.take(std::move(effects.archive));
  if (effects.directory_changed) {
    shell_.ports.directory_changed(std::make_shared<const Directory>(directory()));
    shell_.ports.members_changed();
    orders_.order(now);
    proposals_.resend(now, true);  // who waited for the first directory
    subscriptions_.end_blind();
    presence_.turn_keys(service_.mode());
  }
  failpoint(Failpoint::apply_after);
  event_counts_.count(effects.events);
  const bool is_redated =
      std::ranges::contains(effects.events, EventKind::clock_corrected, &Event::kind);
  batches_.publish(from, effects);
  if (is_redated) {
    leadership_.clock_corrected(now);
    shell_.ports.publish(batches_.fresh());  // the subscribers' cards have the old dates
  }
  if (was_too_old && room().level() >= level_min) {
    proposals_.resend(now, true);
    shell_.ports.publish(batches_.fresh());  // with the deliveries that have waited
  }
  reads_.applied(now);
}

/// Who is a member is in two places, in the replica's log and among the room's records: the one
/// counts votes, the other goes into snapshots. They must say the same of the same index.
void Host::check_members() const {
  const std::vector<Member>& ours = room().state().scalars().members;
  const std::vector<Member>* logged = shell_.replica.members_at(room().applied());
  if (!logged || ours.empty()) return;  // not known any more; founded, and never changed
  VIGIE_ASSERT(*logged == ours && "room and log name the same members");
}

void Host::apply_one(Now now, const LogEntry& entry, room::Effects& effects) {
  room::Room& room = shell_.room;
  snapshots_.note_entry(entry.payload.size());
  if (entry.kind == EntryKind::noop) return room.skip(entry.index);
  if (entry.kind == EntryKind::configuration) {
    auto members = replica::decode_members(entry.payload.bytes());
    VIGIE_ASSERT(members && "the replica takes no other");
    room.apply_members(entry.index, std::move(*members));
    return peers_.follow(now);
  }
  if (entry.kind != EntryKind::command) return leave_to_newer(entry, "kind of entry");
  const auto payload = codec::split_entry_payload(entry.payload.bytes());
  if (!payload && payload.error().code == Errc::wrong_version) {
    return leave_to_newer(entry, payload.error().what);
  }
  auto proposal =
      payload ? codec::decode_proposal(payload->proposal) : Result<Proposal>(payload.error());
  if (!proposal) {  // every node decides so: it depends on the bytes alone
    telemetry::log_error("entry_undecodable",
                         {{"index", entry.index}, {"what", proposal.error().what}});
    return room.apply_undecodable(entry.index, payload ? payload->at : FedTime{}, effects);
  }
  const auto* level = std::get_if<SetLevel>(&proposal->command);
  if (level && level->level > level_max) return leave_to_newer(entry, "level");
  const auto* checkpoint = std::get_if<Checkpoint>(&proposal->command);
  const bool by_node = checkpoint && !proposal->session &&
                       room::authorise(room.state(), *proposal, nullptr) == Errc::ok;
  if (by_node) {  // anybody may have sent one
    checkpoints_.check(now, entry, room.directory().key(proposal->key)->node, *checkpoint);
  }
  // What was applied before this start was told then.
  const bool is_told = entry.index > shell_.held.index && concerns_directory(proposal->command);
  const std::optional before = is_told ? std::optional(room.directory()) : std::nullopt;
  auto subject = auditing_.before(entry.index, *proposal);
  const Answer answer = room.apply(entry.index, payload->at, *proposal, effects);
  auditing_.follow_directory();
  if (subject) auditing_.applied(*proposal, answer, std::move(*subject));
  if (before && room.directory().version != before->version) {
    note_directory(*before, room.directory(), *proposal);
  }
  count_command(shell_.metrics.room, proposal->command, answer);
  if (effects.directory_changed || !shell_.own_key) shell_.learn_own_key();
  if (holds_any<Tick>(proposal->command)) leadership_.ticked();
  store_and_forward_.forget_if_there(proposal->command, answer);
  checkpoints_.applied(now, entry.index);
  if (proposal->door == shell_.settings.self) proposals_.committed(proposal->correlation, answer);
}

/// What a newer version put into the log, this one can neither apply nor pass over: it would be
/// another room from here on. Nothing is lost: the entry stays, and a newer vigied applies it.
void Host::leave_to_newer(const LogEntry& entry, const std::string& what) {
  telemetry::log_error("entry_of_newer_version", {{"index", entry.index},
                                                  {"what", what},
                                                  {"ours", shell_.settings.version},
                                                  {"advice", "upgrade vigied on this machine"}});
  halting_.leave(exit_unusable_data);
}

/// A snapshot from the leader is on the disk: the room is as it says.
void Host::install(Now now, const SnapshotMeta& meta) {
  const LogIndex from = room().applied();
  snapshots_.install(meta);
  auditing_.skipped(from);
  measures_.begin(room().state());
  halting_.applied_all();
  leases_.note_unknown(now);
  archives_.installed(meta.index);
  shell_.clock.heard(room().now(), now);
  shell_.replica.snapshot_installed(now.boot, meta.index, room().state().scalars().members);
  check_members();
  peers_.follow(now);
  shell_.ports.members_changed();
  failpoint(Failpoint::room_install_after);
  // Whoever waited here for something within the snapshot asks again: the room knows the answer.
  proposals_.resend(now, true);
  shell_.ports.directory_changed(std::make_shared<const Directory>(directory()));
  subscriptions_.end_blind();
  presence_.turn_keys(service_.mode());
  shell_.learn_own_key();
  shell_.ports.publish(batches_.fresh());
  reads_.applied(now);
}

}  // namespace vigie::actors
