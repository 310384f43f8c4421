#include "messages/types/node/key_change.hpp"

#include <algorithm>
#include <set>

#include "messages/types/base/limits.hpp"

namespace vigie {
namespace {

std::string name_of(const Key& key) { return "key " + std::to_string(key.id.value); }

std::ptrdiff_t good_keys(const Directory& directory, SiteId node) {
  return std::ranges::count_if(directory.keys,
                               [&](const Key& key) { return key.node == node && !key.revoked; });
}

/// What the site is known by moves to the key that it keeps.
Result<KeyId> end_node_key(Directory& directory, Key& old) {
  if (!old.node) return bad_value(name_of(old) + " belongs to a person: use `vigie key revoke`");
  if (old.revoked) return old.id;
  if (good_keys(directory, old.node) < 2) {
    return bad_value(name_of(old) + " is the only key of its centre: run `vigie key rotate` first");
  }
  old.revoked = true;
  const auto kept = std::ranges::find_if(
      directory.keys, [&](const Key& key) { return key.node == old.node && !key.revoked; });
  std::ranges::find(directory.sites, old.node, &Site::id)->node_key = kept->key;
  return old.id;
}

Result<KeyId> add_key(Directory& directory, const ChangeKey& change) {
  if (change.key == PublicKey{}) return bad_value("the public key is empty");
  const Person& person = *directory.person(change.person);
  if (change.role != Role::none && !person.roles.contains(change.role)) {
    return bad_value(person.name + " does not have the role " +
                     std::string(vigie::name_of(change.role)));
  }
  KeyId last;
  for (const Key& key : directory.keys) last = std::max(last, key.id);
  Key fresh{next(last), change.key, change.person, {}, change.concentrator};
  fresh.from = change.from.value_or(UtcTime{});
  fresh.until = change.until;
  fresh.role = change.role;
  directory.keys.push_back(fresh);
  if (const auto fits = check_key_count(directory); !fits) return fits.error();
  return fresh.id;
}

Result<KeyId> set_key_dates(Key& key, const ChangeKey& change) {
  const std::string name = name_of(key);
  if (key.revoked) return bad_value(name + " is permanently revoked: generate a new key");
  if (key.person != change.person) return bad_value(name + " belongs to another person or a node");
  if (change.concentrator && !key.concentrator) {
    return bad_value(name + " is not a concentrator's key: generate a new key for that");
  }
  if (change.role != Role::none && change.role != key.role) {
    return bad_value("the role of " + name + " cannot be changed: generate a new key for that");
  }
  key.from = change.from.value_or(key.from);
  key.until = change.until;
  return key.id;
}

Result<KeyId> revoke_key(Key& key) {
  if (key.node) return bad_value(name_of(key) + " belongs to a node: use `vigie key rotate`");
  key.revoked = true;
  return key.id;
}

}  // namespace

void keep_administrator(Directory& directory, KeyId sender, UtcTime now) {
  const auto key = std::ranges::find(directory.keys, sender, &Key::id);
  if (key != directory.keys.end() && !has_administrator(directory, now)) key->until = {};
}

Result<KeyId> change_key(Directory& directory, const ChangeKey& change, UtcTime now, KeyId sender) {
  if (!change.revoke && !directory.person(change.person)) {
    return Error{Errc::unknown_person,
                 "person " + std::to_string(change.person.value) + " is not in the directory"};
  }
  const bool had_administrator = has_administrator(directory, now);
  const auto known = std::ranges::find(directory.keys, change.key, &Key::key);
  const bool is_new = known == directory.keys.end();
  if (is_new && change.revoke) return Error{Errc::not_found, "this key is not in the directory"};
  const Key before = is_new ? Key{} : *known;
  const auto id = is_new          ? add_key(directory, change)
                  : change.revoke ? revoke_key(*known)
                                  : set_key_dates(*known, change);
  if (!id || (!is_new && *known == before)) return id;
  if (change.revoke && had_administrator) keep_administrator(directory, sender, now);
  ++directory.version;
  if (const auto fine = directory.normalise(); !fine) return fine.error();
  if (had_administrator && !has_administrator(directory, now)) {
    return bad_value(
        "no administrator would have a key that stays valid, so the directory could never be "
        "changed again");
  }
  return id;
}

Result<void> check_key_count(const Directory& directory) {
  if (directory.keys.size() <= limits::keys_count) return {};
  return Error{Errc::limit_reached, "the directory is limited to " +
                                        std::to_string(limits::keys_count) +
                                        " keys: remove expired ones with `vigie directory apply`"};
}

bool has_administrator(const Directory& directory, UtcTime now) {
  std::set<PersonId> administrators;
  for (const Person& person : directory.people) {
    if (person.roles.contains(Role::administrator)) administrators.insert(person.id);
  }
  std::vector<const Key*> keys;
  for (const Key& key : directory.keys) {
    const bool administers = key.role == Role::none || key.role == Role::administrator;
    if (!key.revoked && administers && administrators.contains(key.person)) keys.push_back(&key);
  }
  if (!now) return !keys.empty();
  for (UtcTime until = now; true; now = until) {  // when one expires, another must be valid
    for (const Key* key : keys) {
      if (!key->is_good(now)) continue;
      if (!key->until) return true;
      until = std::max(until, key->until);
    }
    if (until == now) return false;
  }
}

Result<KeyId> rotate_key(Directory& directory, const RotateKey& change, UtcTime now) {
  const auto old = std::ranges::find(directory.keys, change.key, &Key::id);
  if (old == directory.keys.end()) {
    return Error{Errc::not_found, "no key " + std::to_string(change.key.value)};
  }
  if (change.next == PublicKey{}) return end_node_key(directory, *old);
  const auto same = std::ranges::find(directory.keys, change.next, &Key::key);
  if (same != directory.keys.end()) {
    const bool is_done = same != old && !same->revoked && same->node == old->node &&
                         same->person == old->person && same->concentrator == old->concentrator &&
                         same->role == old->role;
    if (is_done) return same->id;
    return bad_value(name_of(*same) + " already has this public key: generate a new key");
  }
  if (!old->is_good(now))
    return bad_value(name_of(*old) + " is not valid now and cannot be rotated");
  if (old->node && good_keys(directory, old->node) > 1) {
    return bad_value(directory.site(old->node)->name + " already has two keys: revoke one first");
  }
  Key fresh = *old;
  fresh.id = next(std::ranges::max(directory.keys, {}, &Key::id).id);
  fresh.key = change.next;
  if (old->person) {
    if (!change.until) return bad_value(name_of(*old) + " needs an expiry date");
    fresh.from = now - Millis{now.value % (1_min).value};
    if (!old->until || change.until < old->until) old->until = change.until;
  }
  directory.keys.push_back(fresh);
  return fresh.id;
}

}  // namespace vigie
