#include "actors/host/base/shell.hpp"

#include "messages/codec/proposal_codec.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::actors {

FedTime newest_stamp(const std::vector<LogEntry>& entries) {
  for (auto entry = entries.rbegin(); entry != entries.rend(); ++entry) {
    if (entry->kind != EntryKind::command) continue;
    if (const auto payload = codec::split_entry_payload(entry->payload.bytes())) return payload->at;
  }
  return {};
}

Shell::Shell(HostSettings wished, const replica::Start& start, room::Room begun, std::uint64_t seed,
             Now now, Ports& out, telemetry::NodeMetrics& counts, AuditRecorder& trail)
    : settings(std::move(wished)),
      ports(out),
      metrics(counts),
      audit(trail),
      replica(settings.raft, start, seed, now.boot),
      room(std::move(begun)),
      clock(settings.machine_boot, settings.clock_mark,
            std::max(room.now(), newest_stamp(start.entries)), now),
      held(replica.position(replica.last_index())),
      links(settings, replica),
      outbox(settings, replica, held, links) {
  const bool has_stamp = room.now() || newest_stamp(start.entries);
  if (settings.first_stamp && !has_stamp) clock.set_alone(settings.first_stamp, now);
  clock.guess(room.state().fed(now.utc), now);
  keys_at = majority_time = utc(now);
}

const Directory& Shell::directory() const {
  return room.directory().version > 0 ? room.directory() : settings.founding;
}

UtcTime Shell::key_time(const Key* key, UtcTime usual) const {
  if (!key || key->is_good(usual) || is_within(usual - majority_time)) return usual;
  const Person* owner = directory().person(key->person);
  const bool administers = owner && roles_through(*key, *owner).contains(Role::administrator);
  return administers && !settings.local_room ? majority_time : usual;
}

Result<const Key*> Shell::good_key(const PublicKey& bytes) const {
  const Key* key = directory().key_with(bytes);
  if (key && key->is_good(key_time(key, keys_at))) return key;
  const Why dates = key ? why_not_now(*key, keys_at) : Why::none;
  return dates == Why::none ? Error{Errc::unknown_key, {}} : error_of(Errc::unknown_key, dates);
}

void Shell::note_slowed(Now now, const PublicKey& bytes) {
  if (const Key* key = directory().key_with(bytes)) slowed.add(now.boot, *key);
}

std::string Shell::centre_name(SiteId site) const {
  const Site* named = directory().site(site);
  return named ? named->name : std::to_string(site.value);
}

void Shell::learn_own_key() {
  for (const Key& key : directory().keys) {
    if (key.node == settings.self && !key.revoked) own_key = key.id;
  }
}

}  // namespace vigie::actors
