// Lookups in the directory by something other than an id. Nodes use them for every request, and a
// directory may have tens of thousands of keys.
#include <algorithm>
#include <numeric>
#include <utility>

#include "messages/types/directory.hpp"
#include "messages/types/invitation.hpp"

namespace vigie {
namespace {

using Positions = DirectoryIndex::Positions;

/// Items with equal fields keep their order, so that a lookup finds the first of them.
template <class T, class Field>
Positions positions_by(const std::vector<T>& items, Field field) {
  Positions positions(items.size());
  std::iota(positions.begin(), positions.end(), 0u);
  std::stable_sort(positions.begin(), positions.end(), [&](std::uint32_t a, std::uint32_t b) {
    return items[a].*field < items[b].*field;
  });
  return positions;
}

/// A miss is confirmed by a scan, so a directory that is being edited is searched correctly too.
template <class T, class Field, class Value>
const T* find_indexed(const std::vector<T>& items, const Positions& positions, Field field,
                      const Value& value) {
  if (positions.size() == items.size()) {
    std::size_t low = 0, high = positions.size();
    while (low < high) {
      const std::size_t middle = std::midpoint(low, high);
      if (items[positions[middle]].*field < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    const T* found = low < positions.size() ? &items[positions[low]] : nullptr;
    if (found && found->*field == value) return found;
  }
  const auto at = std::ranges::find(items, value, field);
  return at == items.end() ? nullptr : &*at;
}

Positions node_key_positions(const std::vector<Key>& keys) {
  Positions positions;
  for (std::uint32_t i = 0; i < keys.size(); ++i) {
    if (keys[i].node) positions.push_back(i);
  }
  return positions;
}

bool has_key_index(const Directory& directory) {
  return directory.index.keys_by_person.size() == directory.keys.size();
}

}  // namespace

void Directory::build_index() {
  index.keys_by_bytes = positions_by(keys, &Key::key);
  index.keys_by_person = positions_by(keys, &Key::person);
  index.node_keys = node_key_positions(keys);
  index.establishments_by_name = positions_by(establishments, &Establishment::name);
  index.agreements_by_name = positions_by(agreements, &Agreement::name);
  index.protocols_by_code = positions_by(protocols, &Protocol::code);
}

const Key* Directory::key_with(const PublicKey& bytes) const {
  return find_indexed(keys, index.keys_by_bytes, &Key::key, bytes);
}

const Establishment* Directory::establishment_named(std::string_view name) const {
  return find_indexed(establishments, index.establishments_by_name, &Establishment::name, name);
}

const Agreement* Directory::agreement_named(std::string_view name) const {
  return find_indexed(agreements, index.agreements_by_name, &Agreement::name, name);
}

const Protocol* Directory::protocol(std::string_view code) const {
  return find_indexed(protocols, index.protocols_by_code, &Protocol::code, code);
}

std::vector<PublicKey> Directory::node_keys(SiteId site) const {
  std::vector<PublicKey> all;
  for (const std::uint32_t at : has_key_index(*this) ? index.node_keys : node_key_positions(keys)) {
    const Key& key = keys[at];
    if (site && key.node == site && !key.revoked) all.push_back(key.key);
  }
  return all;
}

std::vector<const Key*> Directory::ending_keys(UtcTime now) const {
  std::vector<const Key*> ending;
  // Of one person: an ordinary key, one limited to each role, and a concentrator's.
  std::array<const Key*, role_count + 1> last{};
  const auto close_person = [&] {
    for (const Key* key : std::exchange(last, {})) {
      if (key && key->until) ending.push_back(key);
    }
  };
  PersonId person;
  for (const std::uint32_t at :
       has_key_index(*this) ? index.keys_by_person : positions_by(keys, &Key::person)) {
    const Key& key = keys[at];
    if (!key.person || key.revoked || key.has_ended(now) || is_invitation(key)) continue;
    if (std::exchange(person, key.person) != key.person) close_person();
    const Key*& known =
        last[key.concentrator ? last.size() - 1 : static_cast<std::size_t>(key.role)];
    if (!known || (known->until && (!key.until || known->until < key.until))) known = &key;
  }
  close_person();
  return ending;
}

}  // namespace vigie
