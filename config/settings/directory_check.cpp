#include "config/settings/directory_check.hpp"

#include <algorithm>
#include <bit>
#include <bitset>
#include <map>
#include <set>
#include <vector>

#include "config/settings/coverage_check.hpp"
#include "config/settings/directory_source.hpp"
#include "config/settings/roster_check.hpp"
#include "config/settings/values.hpp"

namespace vigie::settings {
namespace {

std::string key_of(std::string_view kind, std::size_t number, std::string_view key) {
  std::string text(kind);
  text.append(1, '[').append(std::to_string(number + 1)).append("].").append(key);
  return text;
}

std::string joined_names(Set<Modality> set) {
  std::string names;
  for (unsigned bit = 0; bit < 16; ++bit) {
    const auto modality = static_cast<Modality>(bit);
    if (set.contains(modality)) {
      names += (names.empty() ? "" : ", ") + std::string(name_of(modality));
    }
  }
  return names;
}

template <class Enum>
Set<Enum> without(Set<Enum> all, Set<Enum> some) {
  return {static_cast<std::uint16_t>(all.bits & ~some.bits)};
}

template <class Enum>
bool meet(Set<Enum> a, Set<Enum> b) {
  return (a.bits & b.bits) != 0;
}

using Predecessors = std::bitset<agreements_count>;

class DirectoryChecker {
 public:
  DirectoryChecker(const DirectorySource& source, UtcTime today, Problems& problems,
                   Problems& warnings)
      : s_(source), d_(source.directory), today_(today), problems_(problems), warnings_(warnings) {}

  void check() {
    check_numbers();
    const bool centres = s_.sites.is_sound && s_.people.is_sound;
    if (centres) check_posts();
    if (centres && s_.shifts.is_sound) check_roster(s_, today_, warnings_);
    if (s_.people.is_sound) check_hospital_staff();
    if (s_.people.is_sound && today_) check_dates();
    if (centres && s_.keys.is_sound) check_keys();
    if (s_.people.is_sound && s_.keys.is_sound) check_key_roles();
    if (s_.keys.is_sound && today_) check_keys_dates();
    collect_modalities();
    if (centres && s_.groups.is_sound) check_groups();
    if (centres && s_.groups.is_sound && s_.agreements.is_sound) {
      check_agreements_are_served();
      check_coverage(s_, today_, warnings_);
    }
    if (s_.groups.is_sound && s_.agreements.is_sound) check_pools();
    if (s_.agreements.is_sound) check_terms();
    const bool places = s_.areas.is_sound && s_.entities.is_sound && s_.establishments.is_sound;
    if (places && s_.agreements.is_sound) {
      sort_places();
      check_agreements_apply();
      check_agreements_are_ordered();
      check_establishments_are_covered();
    }
  }

 private:
  const Site& site(SiteId id) const { return *std::ranges::find(d_.sites, id, &Site::id); }
  const ProviderGroup& group(GroupId id) const {
    return *std::ranges::find(d_.groups, id, &ProviderGroup::id);
  }

  void check_posts() const {
    for (std::size_t i = 0; i < d_.people.size(); ++i) {
      const Person& person = d_.people[i];
      if (!person.roles.contains(Role::reader) || site(person.site).posts > 0) continue;
      problems_.add(s_.people.line(i, "site"), key_of("person", i, "site"),
                    in_quotes(site(person.site).name) + ", a site with 0 posts",
                    "a site with at least one post");
    }
  }

  /// Numbers of the national registers that somebody mistyped: reports would carry them.
  void check_numbers() const {
    const auto check = [&](const SourceTables& tables, std::string_view kind, std::size_t i,
                           std::string_view key, const std::string& number) {
      if (number.empty() || has_check_digit(number)) return;
      warnings_.add(tables.line(i, key), key_of(kind, i, key),
                    in_quotes(number) + ", whose check digit is wrong",
                    "the number as listed in the national register");
    };
    for (std::size_t i = 0; i < d_.establishments.size(); ++i) {
      check(s_.establishments, "establishment", i, "finess", d_.establishments[i].finess);
    }
    for (std::size_t i = 0; i < d_.people.size(); ++i) {
      check(s_.people, "person", i, "rpps", d_.people[i].rpps);
    }
  }

  void check_hospital_staff() const {
    for (std::size_t i = 0; i < d_.people.size(); ++i) {
      const Person& person = d_.people[i];
      const bool requests = person.roles.contains(Role::requester);
      if (person.establishment || !(requests || person.roles.contains(Role::technologist)))
        continue;
      warnings_.add(s_.people.line(i, "name"), key_of("person", i, "establishment"),
                    in_quotes(person.name) + (requests ? ", a requester" : ", a technologist") +
                        " without an establishment",
                    d_.rules.need_to_know
                        ? "their hospital: without one they act for all, and see no patient"
                        : "their hospital: without one they see the patients of all");
    }
  }

  /// Who can no longer do what he has the role for.
  void check_dates() const {
    for (std::size_t i = 0; i < d_.people.size(); ++i) {
      const Person& person = d_.people[i];
      const bool regulates = person.roles.contains(Role::regulator);
      if (regulates && !person.is_qualified(Role::regulator, today_)) {
        warnings_.add(s_.people.line(i, "qualification"), key_of("person", i, "qualification"),
                      in_quotes(person.name) + ", a regulator with no qualification valid today",
                      "a valid one: a regulator needs it to claim requests");
      }
      const bool is_over = !person.privileges.empty() &&
                           std::ranges::all_of(person.privileges, [&](const Privilege& p) {
                             return p.until && p.until <= today_;
                           });
      if (!is_over) continue;
      warnings_.add(s_.people.line(i, "privilege"), key_of("person", i, "privilege"),
                    in_quotes(person.name) + ", a reader whose privileges have all expired",
                    "a valid one: a reader needs it to receive offers");
    }
  }

  /// A file without anybody's key is a sample, or waits for `vigie init`.
  void check_keys() const {
    const bool has_keys =
        std::ranges::any_of(d_.keys, [](const auto& key) { return static_cast<bool>(key.person); });
    if (!has_keys) {
      return warnings_.add(1, "key", "no key for any person", "a key for each person who logs in");
    }
    if (!has_administrator(d_, today_)) {
      problems_.add(1, "key", "no administrator key that stays valid",
                    "at least one: otherwise the directory could never be changed again");
    }
    const std::set<PersonId> have_access = people_with_access();
    for (std::size_t i = 0; i < d_.people.size(); ++i) {
      const Person& person = d_.people[i];
      if (!person.roles.contains(Role::reader) || have_access.contains(person.id)) continue;
      warnings_.add(s_.people.line(i, "name"), key_of("person", i, "name"),
                    in_quotes(person.name) + ", a reader without a [[key]]",
                    "a personal key, or a concentrator key at the reader's site");
    }
  }

  /// Keys that can do nothing, and concentrators whose own person has a sensitive role.
  void check_key_roles() const {
    std::map<PersonId, const Person*> people;
    for (const Person& person : d_.people) people.emplace(person.id, &person);
    for (std::size_t i = 0; i < d_.keys.size(); ++i) {
      const vigie::Key& key = d_.keys[i];
      if (!key.person || key.revoked) continue;
      const Person& owner = *people.at(key.person);
      if (key.role != Role::none && !owner.roles.contains(key.role)) {
        warnings_.add(s_.keys.line(i, "role"), key_of("key", i, "role"),
                      in_quotes(name_of(key.role)) + ", which " + in_quotes(owner.name) + " is not",
                      "one of that person's roles, or revoked = true: the key can do nothing");
      }
      if (key.concentrator && meet(owner.roles, uncarried_roles)) {
        warnings_.add(s_.keys.line(i, "concentrator"), key_of("key", i, "concentrator"),
                      "a concentrator's key of " + in_quotes(owner.name) +
                          ", who is an administrator, auditor or board",
                      "a person without these roles: the concentrator's machine can act in them");
      }
    }
  }

  void check_keys_dates() const {
    for (std::size_t i = 0; i < d_.keys.size(); ++i) {
      const vigie::Key& key = d_.keys[i];
      if (key.revoked || !key.has_ended(today_)) continue;
      warnings_.add(s_.keys.line(i, "until"), key_of("key", i, "until"),
                    day_or_moment_text(key.until) + ", which is in the past",
                    "a later date, or revoked = true: the key can no longer connect");
    }
  }

  /// People with a key of their own, also a revoked one, or with a concentrator at their site.
  std::set<PersonId> people_with_access() const {
    std::set<PersonId> people, concentrators;
    for (const vigie::Key& key : d_.keys) {
      people.insert(key.person);
      if (key.concentrator && !key.revoked && !key.has_ended(today_))
        concentrators.insert(key.person);
    }
    std::set<SiteId> sites;
    for (const Person& person : d_.people) {
      if (concentrators.contains(person.id)) sites.insert(person.site);
    }
    for (const Person& person : d_.people) {
      if (sites.contains(person.site)) people.insert(person.id);
    }
    return people;
  }

  /// Fills read_by_.
  void collect_modalities() {
    std::map<SiteId, std::uint16_t> by_site;
    std::map<EstablishmentId, std::uint16_t> by_institution;
    for (const Person& person : d_.people) {
      if (!person.roles.contains(Role::reader)) continue;
      by_site[person.site] |= person.modalities().bits;
      if (person.institution) by_institution[person.institution] |= person.modalities().bits;
    }
    for (const ProviderGroup& one : d_.groups) {
      std::uint16_t& bits = read_by_[one.id].bits;
      for (const SiteId id : one.sites) bits |= by_site[id];
      for (const EstablishmentId id : one.establishments) bits |= by_institution[id];
    }
  }

  void check_groups() const {
    for (std::size_t i = 0; i < d_.groups.size(); ++i) {
      if (read_by_.at(d_.groups[i].id) != Set<Modality>{}) continue;
      problems_.add(s_.groups.line(i, "sites"), key_of("group", i, "sites"),
                    "no reader at any of its sites or establishments",
                    "at least one site or establishment with a reader");
    }
  }

  void check_terms() const {
    for (std::size_t i = 0; i < d_.agreements.size(); ++i) {
      const Agreement& a = d_.agreements[i];
      if (a.until && a.until <= a.from) {
        problems_.add(s_.agreements.line(i, "until"), key_of("agreement", i, "until"),
                      in_quotes(a.name) + ", which ends before it begins", "later than `from`");
      }
      if (a.kind == AgreementKind::none || !a.legal_basis.empty()) continue;
      warnings_.add(s_.agreements.line(i, "name"), key_of("agreement", i, "legal_basis"),
                    in_quotes(a.name) + ", which names none",
                    "its legal basis, such as \"CSP L. 6146-2\"");
    }
  }

  void check_agreements_are_served() const {
    for (std::size_t i = 0; i < d_.agreements.size(); ++i) {
      const Agreement& agreement = d_.agreements[i];
      Set<Modality> unread = without(agreement.modalities, read_by_.at(agreement.group));
      if (agreement.overflow) unread = without(unread, read_by_.at(agreement.overflow));
      if (unread == Set<Modality>{}) continue;
      problems_.add(s_.agreements.line(i, "modalities"), key_of("agreement", i, "modalities"),
                    joined_names(unread) + ", which no reader of its group reads",
                    "modalities that a reader of its group or overflow group reads");
    }
  }

  /// The first agreement that covers an exam counts (Directory::agreement()).
  void check_agreements_apply() const {
    for (std::size_t i = 0; i < d_.agreements.size(); ++i) {
      for (std::size_t before = 0; before < i; ++before) {
        if (!covers(before, i)) continue;
        problems_.add(s_.agreements.line(i, "name"), key_of("agreement", i, "name"),
                      in_quotes(d_.agreements[i].name) + ", which never applies: " +
                          in_quotes(d_.agreements[before].name) + " in line " +
                          std::to_string(s_.agreements.line(before, "name")) + " covers all of it",
                      "one that comes first, or covers more");
        break;
      }
    }
  }

  /// At each hour and day at which the second would be in force, the first is.
  static bool covers_in_time(const Agreement& first, const Agreement& second) {
    const bool hours =
        first.bands == Set<Band>{} ||
        (second.bands != Set<Band>{} && without(second.bands, first.bands) == Set<Band>{});
    const bool begins = first.from <= second.from;
    const bool ends = !first.until || (second.until && second.until <= first.until);
    return hours && begins && ends;
  }

  bool covers(std::size_t before, std::size_t number) const {
    const Agreement& first = d_.agreements[before];
    const Agreement& second = d_.agreements[number];
    if (!covers_in_time(first, second)) return false;
    if (without(second.modalities, first.modalities) != Set<Modality>{}) return false;
    return std::ranges::includes(places_[before], places_[number]);
  }

  /// Is there an hour at which both would be in force?
  static bool meet_in_time(const Agreement& a, const Agreement& b) {
    const bool hours = a.bands == Set<Band>{} || b.bands == Set<Band>{} || meet(a.bands, b.bands);
    return hours && (!a.until || b.from < a.until) && (!b.until || a.from < b.until);
  }

  /// An establishment that both cover for a modality; 0: none.
  EstablishmentId meeting_place(std::size_t before, std::size_t number) const {
    const Agreement& first = d_.agreements[before];
    const Agreement& second = d_.agreements[number];
    if (!meet(first.modalities, second.modalities) || !meet_in_time(first, second)) return {};
    const auto at = std::ranges::find_if(places_[number], [&](EstablishmentId id) {
      return std::ranges::binary_search(places_[before], id);
    });
    return at == places_[number].end() ? EstablishmentId{} : *at;
  }

  /// For each agreement, the earlier ones that its `after` names, directly or through others.
  std::vector<Predecessors> predecessors() const {
    std::map<std::string_view, std::vector<std::size_t>> named;
    std::vector<Predecessors> all(d_.agreements.size());
    for (std::size_t i = 0; i < d_.agreements.size(); ++i) {
      for (const std::string& name : d_.agreements[i].after) {
        for (const std::size_t before : named[name]) (all[i] |= all[before]).set(before);
      }
      named[d_.agreements[i].name].push_back(i);
    }
    return all;
  }

  /// Where two apply, the file says in words which comes first (domain O11).
  void check_agreements_are_ordered() const {
    const std::vector<Predecessors> follows = predecessors();
    for (std::size_t i = 0; i < d_.agreements.size(); ++i) {
      for (std::size_t before = 0; before < i; ++before) {
        if (follows[i][before]) continue;
        const std::string& other = d_.agreements[before].name;
        const EstablishmentId where = meeting_place(before, i);
        if (!where || covers(before, i)) continue;
        const auto place = std::ranges::find(d_.establishments, where, &Establishment::id);
        problems_.add(s_.agreements.line(i, "name"), key_of("agreement", i, "after"),
                      "no order relative to " + in_quotes(other) + " in line " +
                          std::to_string(s_.agreements.line(before, "name")) +
                          ", which applies to " + in_quotes(place->name) + " as well",
                      "after = [" + in_quotes(other) + "], or agreements that do not overlap");
      }
    }
  }

  /// The floor under what a pool's readers must bear (domain O14).
  void check_pools() const {
    for (std::size_t i = 0; i < d_.agreements.size(); ++i) {
      const Agreement& agreement = d_.agreements[i];
      const ProviderGroup& pool = group(agreement.group);
      const std::size_t size = pool.sites.size() + pool.establishments.size();
      if (size >= agreement.pool_min) continue;
      problems_.add(s_.agreements.line(i, "pool_min"), key_of("agreement", i, "pool_min"),
                    std::to_string(agreement.pool_min) + ", and " + in_quotes(pool.name) + " has " +
                        std::to_string(size),
                    "a group with at least that many centres and establishments");
    }
  }

  /// The establishments of each agreement, sorted.
  void sort_places() {
    Directory sorted;
    sorted.areas = d_.areas;
    sorted.establishments = d_.establishments;
    std::ranges::sort(sorted.areas, {}, &Area::id);
    std::ranges::sort(sorted.establishments, {}, &Establishment::id);
    std::vector<Place> all;
    for (const Establishment& e : sorted.establishments) all.push_back(sorted.place(e.id));
    for (Agreement agreement : d_.agreements) {
      std::ranges::sort(agreement.establishments);
      auto& places = places_.emplace_back();
      for (std::size_t i = 0; i < all.size(); ++i) {
        const Establishment& e = sorted.establishments[i];
        const bool has_hours = agreement.bands == Set<Band>{} || e.calendar;
        const Modality any = static_cast<Modality>(std::countr_zero(agreement.modalities.bits));
        if (has_hours && agreement.covers(all[i], any)) places.push_back(e.id);
      }
    }
  }

  void check_establishments_are_covered() const {
    for (std::size_t i = 0; i < d_.establishments.size(); ++i) {
      const EstablishmentId id = d_.establishments[i].id;
      const bool is_covered = std::ranges::any_of(
          places_, [&](const auto& places) { return std::ranges::binary_search(places, id); });
      if (is_covered) continue;
      warnings_.add(s_.establishments.line(i, "name"), key_of("establishment", i, "name"),
                    in_quotes(d_.establishments[i].name) + ", which no agreement covers",
                    "one that an [[agreement]] names");
    }
  }

  const DirectorySource& s_;
  const Directory& d_;
  UtcTime today_;
  Problems& problems_;
  Problems& warnings_;
  std::map<GroupId, Set<Modality>> read_by_;  ///< what the readers of each group read together
  std::vector<std::vector<EstablishmentId>> places_;  ///< of each agreement; by sort_places()
};

}  // namespace

Result<DirectoryCheck> check_directory(const std::filesystem::path& path, UtcTime today,
                                       const ZoneOffset& offset_in) {
  DirectoryCheck found{{}, Problems(path.string()), Problems(path.string())};
  DirectorySource source;
  const auto read = read_source(found.problems, source);
  if (!read && !found.problems.any()) return read.error();
  DirectoryChecker(source, today, found.problems, found.warnings).check();
  if (found.problems.any()) return found;
  if (offset_in) check_shift_offsets(source, offset_in, found.warnings);
  if (const auto sorted = source.directory.normalise(); !sorted) return sorted.error();
  found.directory = std::move(source.directory);
  return found;
}

}  // namespace vigie::settings
