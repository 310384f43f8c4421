#include "messages/types/node/key_change.hpp"

#include <algorithm>

namespace vigie {
namespace {

std::string name_of(const Key& key) { return "key " + std::to_string(key.id.value); }

std::ptrdiff_t good_keys(const Directory& directory, SiteId node) {
  return std::ranges::count_if(directory.keys,
                               [&](const Key& key) { return key.node == node && !key.revoked; });
}

/// What the site is known by moves to the key that it keeps.
Result<KeyId> end_node_key(Directory& directory, Key& old) {
  if (!old.node) return bad_value(name_of(old) + " is a person's: vigie key revoke ends it");
  if (old.revoked) return old.id;
  if (good_keys(directory, old.node) < 2) {
    return bad_value(name_of(old) + " is the only one of its centre: first another comes");
  }
  old.revoked = true;
  const auto kept = std::ranges::find_if(
      directory.keys, [&](const Key& key) { return key.node == old.node && !key.revoked; });
  std::ranges::find(directory.sites, old.node, &Site::id)->node_key = kept->key;
  return old.id;
}

}  // namespace

Result<KeyId> confirm_key(Directory& directory, const KeyWish& wish) {
  const auto known = std::ranges::find(directory.keys, wish.key, &Key::key);
  if (known == directory.keys.end()) {
    KeyId last;
    for (const Key& key : directory.keys) last = std::max(last, key.id);
    Key fresh{next(last), wish.key, wish.person, {}, wish.concentrator};
    fresh.from = wish.from.value_or(UtcTime{});
    fresh.until = wish.until;
    directory.keys.push_back(fresh);
    return fresh.id;
  }
  const std::string name = name_of(*known);
  if (known->revoked) return bad_value(name + " is revoked, and stays so: draw another");
  if (known->person != wish.person) return bad_value(name + " is somebody else's");
  if (wish.concentrator && !known->concentrator) {
    return bad_value(name + " is no concentrator's: draw another for that");
  }
  known->from = wish.from.value_or(known->from);
  known->until = wish.until;
  return known->id;
}

Result<void> revoke_key(Directory& directory, KeyId id) {
  const auto key = std::ranges::find(directory.keys, id, &Key::id);
  if (key == directory.keys.end()) {
    return Error{Errc::not_found, "no key " + std::to_string(id.value) + " in the directory"};
  }
  if (key->node) return bad_value(name_of(*key) + " is a centre's: vigie key rotate changes it");
  key->revoked = true;
  return {};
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
                         same->person == old->person && same->concentrator == old->concentrator;
    if (is_done) return same->id;
    return bad_value(name_of(*same) + " was that before: draw another");
  }
  if (!old->is_good(now)) return bad_value(name_of(*old) + " is over: nothing takes its place");
  if (old->node && good_keys(directory, old->node) > 1) {
    return bad_value(directory.site(old->node)->name + " has two keys: first one of them ends");
  }
  Key fresh = *old;
  fresh.id = next(std::ranges::max(directory.keys, {}, &Key::id).id);
  fresh.key = change.next;
  if (old->person) {
    if (!change.until) return bad_value("until when " + name_of(*old) + " is good");
    fresh.from = now - Millis{now.value % (1_min).value};
    if (!old->until || change.until < old->until) old->until = change.until;
  }
  directory.keys.push_back(fresh);
  return fresh.id;
}

}  // namespace vigie
