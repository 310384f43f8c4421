#include "actors/host/directory_log.hpp"

#include <string>
#include <variant>
#include <vector>

#include "messages/types/holds.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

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

}  // namespace

bool concerns_directory(const Command& command) {
  return holds_any<ApplyDirectory, ChangeSite, RotateKey, ChangeKey, MoveSite, SetShift>(command);
}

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

}  // namespace vigie::actors
