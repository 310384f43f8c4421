#include "messages/types/node/identities.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/base/limits.hpp"
#include "messages/types/node/key_change.hpp"

namespace vigie {
namespace {

/// Earlier releases counted on from the highest id, and kept no record of the ids that they
/// removed. This is far above those.
constexpr std::uint32_t unrecorded_id_max = 1'000'000;

PartyIdentity current_identity(const Directory&, const Person& person) {
  return {PartyKind::person, person.id.value, person.name, person.rpps};
}

PartyIdentity current_identity(const Directory& directory, const Establishment& hospital) {
  const Calendar* calendar = directory.calendar(hospital.calendar);
  return {PartyKind::hospital,
          hospital.id.value,
          hospital.name,
          hospital.finess,
          display_name_of(hospital),
          hospital.phone,
          hospital.address,
          calendar ? calendar->zone : "",
          hospital.recipients.empty() ? "" : hospital.recipients[0]};
}

PartyIdentity current_identity(const Directory&, const Site& site) {
  return {PartyKind::centre, site.id.value,         site.name,
          site.code,         display_name_of(site), site.phone};
}

template <class Item>
PartyIdentity identity_at(const Directory& directory, PartyKind kind, std::uint32_t id,
                          const Item* listed, std::uint16_t revision) {
  const PartyIdentity* last = nullptr;
  for (std::size_t i = listed ? revision : 0; i < directory.former.size(); ++i) {
    if (directory.former[i].kind != kind || directory.former[i].id != id) continue;
    last = &directory.former[i];
    if (i >= revision) return *last;
  }
  return listed ? current_identity(directory, *listed) : last ? *last : PartyIdentity{kind, id};
}

using PartyKey = std::pair<PartyKind, std::uint32_t>;

std::map<PartyKey, PartyIdentity> current_identities(const Directory& directory) {
  std::map<PartyKey, PartyIdentity> all;
  const auto add = [&](const auto& items) {
    for (const auto& item : items) {
      PartyIdentity identity = current_identity(directory, item);
      all[{identity.kind, identity.id}] = std::move(identity);
    }
  };
  add(directory.people), add(directory.establishments), add(directory.sites);
  return all;
}

/// A name or a number can be corrected, but not both. An id that was given up returns only with its
/// number, or with its name if it had no number. A centre's code is part of its exams' numbers.
bool is_same_party(const PartyIdentity& was, const PartyIdentity& is, bool has_left) {
  if (was.kind == PartyKind::centre) return was.number == is.number;
  if (has_left) return was.number.empty() ? was.name == is.name : was.number == is.number;
  return was.name == is.name || was.number == is.number;
}

Error reused_id(const Directory& wanted, const PartyIdentity& was, const PartyIdentity& is) {
  if (was.kind == PartyKind::centre) {
    return bad_value("site " + is.name + ": its code stays " + was.number +
                     ", because exam numbers contain it");
  }
  const std::string owner =
      (was.name.empty() ? "?" : was.name) + (was.number.empty() ? "" : ", " + was.number);
  return error_of(
      Errc::bad_value, Why::id_reused,
      {is.name, std::to_string(is.id), owner, std::to_string(unused_id(wanted, is.kind))});
}

Result<void> record_identities(const Directory& live, Directory& wanted) {
  const auto before = current_identities(live), after = current_identities(wanted);
  std::map<PartyKey, std::vector<const PartyIdentity*>> past;
  for (const PartyIdentity& was : live.former) past[{was.kind, was.id}].push_back(&was);
  wanted.former = live.former;
  for (const auto& [key, was] : before) {
    const auto is = after.find(key);
    if (is == after.end() || is->second != was) wanted.former.push_back(was);
    past[key].push_back(&was);
  }
  for (const auto& [key, is] : after) {
    const auto& earlier = past[key];
    const bool has_unrecorded_ids = past.contains({is.kind, 0});  // see reserve_removed_ids()
    if (earlier.empty() && has_unrecorded_ids && is.id <= unrecorded_id_max) {
      return bad_value(is.name + ": its id may have been used before level 10: choose one from " +
                       std::to_string(unused_id(wanted, is.kind)) + " on");
    }
    const bool has_left = !before.contains(key) ||
                          (is.kind == PartyKind::person && live.person({is.id})->is_retired());
    for (const PartyIdentity* was : earlier) {
      const bool is_last = was == earlier.back();
      if (!is_last && was->number.empty()) continue;
      if (!is_same_party(*was, is, has_left && is_last)) return reused_id(wanted, *was, is);
    }
  }
  return {};
}

Person as_retired(const Person& person) {
  Person retired;
  retired.id = person.id;
  retired.name = person.name;
  retired.rpps = person.rpps;
  retired.site = person.site;
  return retired;
}

bool is_of_retired(const Directory& directory, const Key& key) {
  const Person* owner = directory.person(key.person);
  return owner && owner->is_retired();
}

/// Whether a key that `wanted` omits is listed again, as revoked.
bool stays_listed(const Key& key, const Directory& wanted, Level level, UtcTime now) {
  const bool has_room = wanted.keys.size() < limits::keys_count * 9 / 10;
  // An older file could otherwise bring the key back as a valid one.
  const bool is_revocation = level >= Level{12} && key.person && key.revoked;
  if (is_revocation) return has_room || !key.has_ended(now);
  // A login with a retired person's key is told why it fails.
  return is_of_retired(wanted, key) && has_room;
}

void keep_revoked_keys(const Directory& live, Directory& wanted, Level level, UtcTime now) {
  std::multimap<PublicKey, Key> omitted;
  std::set<KeyId> ids;
  for (const Key& key : live.keys) {
    const Key* same = wanted.key(key.id);
    if (!same || same->key != key.key) omitted.emplace(key.key, key);
  }
  for (Key& key : wanted.keys) {
    ids.insert(key.id);
    const Key* known = live.key(key.id);
    if (!known || known->key != key.key) {
      const auto renumbered = omitted.extract(key.key);
      known = renumbered ? live.key(renumbered.mapped().id) : nullptr;
    }
    key.revoked |= is_of_retired(wanted, key) || (key.person && known && known->revoked);
  }
  KeyId last = std::max(ids.empty() ? KeyId{} : *ids.rbegin(),
                        live.keys.empty() ? KeyId{} : live.keys.back().id);
  for (auto& [bytes, key] : omitted) {
    if (!stays_listed(key, wanted, level, now)) continue;
    if (ids.contains(key.id)) key.id = last = next(last);
    key.revoked = true;
    wanted.keys.push_back(key);
  }
}

}  // namespace

PartyIdentity identity_of(const Directory& directory, PersonId id, std::uint16_t revision) {
  return identity_at(directory, PartyKind::person, id.value, directory.person(id), revision);
}

PartyIdentity identity_of(const Directory& directory, EstablishmentId id, std::uint16_t revision) {
  return identity_at(directory, PartyKind::hospital, id.value, directory.establishment(id),
                     revision);
}

PartyIdentity identity_of(const Directory& directory, SiteId id, std::uint16_t revision) {
  return identity_at(directory, PartyKind::centre, id.value, directory.site(id), revision);
}

void set_identities(DeliveryJob& job, const Directory& directory, PersonId author,
                    std::uint16_t revision) {
  PartyIdentity signer = identity_of(directory, author, revision);
  job.author = std::move(signer.name);
  job.author_rpps = std::move(signer.number);
  job.hospital = identity_of(directory, job.record.request.establishment, revision);
}

std::uint32_t unused_id(const Directory& directory, PartyKind kind) {
  std::uint32_t last = unrecorded_id_max;
  const auto pass = [&](const auto& items) {
    if (!items.empty()) last = std::max(last, items.back().id.value);
  };
  kind == PartyKind::person ? pass(directory.people) : pass(directory.establishments);
  for (const PartyIdentity& was : directory.former) {
    if (was.kind == kind) last = std::max(last, was.id);
  }
  return last + 1;
}

std::size_t encoded_bytes(const std::vector<PartyIdentity>& identities) {
  std::size_t bytes = 0;
  for (const PartyIdentity& x : identities) {
    bytes += 64;
    for (const auto* text :
         {&x.name, &x.number, &x.display_name, &x.phone, &x.address, &x.zone, &x.feed}) {
      if (!text->empty()) bytes += text->size() + 8;
    }
  }
  return bytes;
}

Result<void> keep_history(const Directory& live, Directory& wanted, Level level, UtcTime now) {
  if (level < Level{10}) return {};
  std::vector<Person> omitted;
  for (const Person& person : live.people) {
    if (!wanted.person(person.id)) omitted.push_back(as_retired(person));
  }
  wanted.people.insert(wanted.people.end(), omitted.begin(), omitted.end());
  std::ranges::sort(wanted.people, {}, &Person::id);
  keep_revoked_keys(live, wanted, level, now);
  constexpr UtcTime for_ever{std::numeric_limits<std::int64_t>::max()};
  if (has_administrator(live, for_ever) && !has_administrator(wanted, for_ever)) {
    return error_of(Errc::bad_value, Why::last_administrator);
  }
  if (const auto recorded = record_identities(live, wanted); !recorded) return recorded.error();
  const bool has_too_many =
      wanted.people.size() > std::max(live.people.size(), limits::people_count);
  if (has_too_many || encoded_bytes(wanted.former) > limits::former_identities_bytes) {
    return Error{Errc::limit_reached, "the directory has too many retired people or former names"};
  }
  const bool has_more_keys = wanted.keys.size() > live.keys.size();
  if (level >= Level{12} && has_more_keys) {
    if (const auto fits = check_key_count(wanted); !fits) return fits;
  }
  return wanted.normalise();
}

Result<void> retire_person(Directory& directory, PersonId id, UtcTime now, KeyId sender) {
  const auto person = std::ranges::find(directory.people, id, &Person::id);
  if (person == directory.people.end()) return Error{Errc::unknown_person, {}};
  if (person->is_retired()) return {};
  const bool had_lasting_key = has_administrator(directory, now);
  *person = as_retired(*person);
  for (Key& key : directory.keys) key.revoked |= key.person == id;
  std::erase_if(directory.roster, [&](const Shift& shift) { return shift.person == id; });
  ++directory.version;
  if (had_lasting_key) keep_administrator(directory, sender, now);
  if (has_administrator(directory, had_lasting_key ? now : UtcTime{})) return {};
  return error_of(Errc::bad_value, Why::last_administrator);
}

Directory without_retired(Directory directory) {
  std::erase_if(directory.keys, [&](const Key& key) { return is_of_retired(directory, key); });
  std::erase_if(directory.people, [](const Person& person) { return person.is_retired(); });
  directory.index = {};
  return directory;
}

}  // namespace vigie
