#include "actors/core/room/canonical.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>

namespace vigie::room {
namespace {

struct KeyRole {
  KeyId key;
  Role role = Role::none;
  bool operator==(const KeyRole&) const = default;
};
/// A directory's fields of level 9.
struct PrivacyTail {
  bool need_to_know = false, second_factor = false;
  std::uint32_t keep_closed = 0;
  std::vector<KeyRole> keys = {};
  bool operator==(const PrivacyTail&) const = default;
};
template <class F, Is<KeyRole> T>
void fields(F&& f, T& x) {
  f(x.key, x.role);
}
template <class F, Is<PrivacyTail> T>
void fields(F&& f, T& x) {
  f(x.need_to_know, x.second_factor, x.keep_closed, x.keys);
}

PrivacyTail privacy_tail_of(const Directory& directory) {
  const Rules& rules = directory.rules;
  PrivacyTail tail{rules.need_to_know, rules.second_factor, rules.keep_closed};
  for (const Key& k : directory.keys) {
    if (k.role != Role::none) tail.keys.push_back({k.id, k.role});
  }
  return tail;
}

bool take_privacy_tail(const PrivacyTail& tail, Directory& directory) {
  directory.rules.need_to_know = tail.need_to_know;
  directory.rules.second_factor = tail.second_factor;
  directory.rules.keep_closed = tail.keep_closed;
  auto key = directory.keys.begin();  // both are in one order
  for (const KeyRole& limited : tail.keys) {
    key = std::ranges::find(key, directory.keys.end(), limited.key, &Key::id);
    if (key == directory.keys.end()) return false;
    key->role = limited.role;
  }
  return tail != PrivacyTail{} && privacy_tail_of(directory) == tail;
}

}  // namespace

DirectoryTail tail_of(const Directory& directory) {
  DirectoryTail tail;
  for (const Key& k : directory.keys) {
    if (k.from || k.until) tail.keys.push_back({k.id, k.from, k.until});
  }
  for (const Establishment& e : directory.establishments) {
    const bool has_any = !e.viewer.empty() || !e.wado_root.empty() || !e.ae_title.empty();
    if (has_any) tail.images.push_back({e.id, e.viewer, e.wado_root, e.ae_title});
  }
  return tail;
}

bool take_tail(const DirectoryTail& tail, Directory& directory) {
  auto key = directory.keys.begin();  // both are in one order
  for (const KeyDates& dates : tail.keys) {
    key = std::ranges::find(key, directory.keys.end(), dates.key, &Key::id);
    if (key == directory.keys.end()) return false;
    key->from = dates.from;
    key->until = dates.until;
  }
  auto place = directory.establishments.begin();
  for (const ImagePlaces& images : tail.images) {
    place = std::ranges::find(place, directory.establishments.end(), images.establishment,
                              &Establishment::id);
    if (place == directory.establishments.end()) return false;
    place->viewer = images.viewer;
    place->wado_root = images.wado_root;
    place->ae_title = images.ae_title;
  }
  return tail != DirectoryTail{} && tail_of(directory) == tail;
}

void put_tails(Writer& writer, const Directory& directory) {
  const DirectoryTail tail = tail_of(directory);
  const PrivacyTail privacy = privacy_tail_of(directory);
  const bool has_privacy = privacy != PrivacyTail{};
  if (has_privacy || tail != DirectoryTail{}) writer.put(tail);
  if (has_privacy) writer.put(privacy);
}

bool get_tails(Reader& reader, Directory& directory) {
  DirectoryTail tail;
  reader.get(tail);
  if (!reader.ok()) return false;
  if (reader.at_end()) return take_tail(tail, directory);
  if (tail != DirectoryTail{} && !take_tail(tail, directory)) return false;
  PrivacyTail privacy;
  reader.get(privacy);
  return reader.ok() && take_privacy_tail(privacy, directory);
}

Bits128 hash_of(std::string_view bytes) {
  const XXH128_hash_t h = XXH3_128bits(bytes.data(), bytes.size());
  return {h.high64, h.low64};
}

}  // namespace vigie::room
