#include "messages/workflow/extension.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "messages/types/invitation.hpp"
#include "messages/workflow/expiries.hpp"

namespace vigie::presentation {
namespace {

bool share_exams(const Directory& directory, const Agreement& a, const Agreement& b) {
  if (!a.bands.empty() && !b.bands.empty() && (a.bands.bits & b.bands.bits) == 0) return false;
  for (const Establishment& hospital : directory.establishments) {
    const Place place = directory.place(hospital.id);
    for (unsigned bit = 0; bit < 16; ++bit) {
      const auto modality = static_cast<Modality>(bit);
      if (a.covers(place, modality) && b.covers(place, modality)) return true;
    }
  }
  return false;
}

struct DateExtension {
  Directory& directory;
  std::set<std::string> ids;  ///< not found yet
  UtcTime until, now;
  UtcTime midnight = midnight_before(until);
  std::string refusal = {};

  bool move(const std::string& id, UtcTime& end, UtcTime to) {
    if (!end || ids.erase(id) == 0) return false;
    if (to <= now) refusal = "the new end must be in the future";
    if (to < end) refusal = id + " already ends after that date";
    end = to;
    return true;
  }

  void extend_key(Key& key) {
    if (key.revoked || is_invitation(key) || !move(expiry_id(key), key.until, until)) return;
    if (key.role != Role::none && until > now + 24_h * token_days_max)
      refusal = expiry_id(key) + " is a token, which lasts two years at most";
  }

  /// Where two agreements apply, only the directory's file can say which comes first.
  void extend_agreement(Agreement& own) {
    const UtcTime was = own.until;
    if (!move(expiry_id(directory, own), own.until, midnight)) return;
    for (const Agreement& next : directory.agreements) {
      if (next.from < was || next.from >= own.until || !share_exams(directory, own, next)) continue;
      refusal = "the agreement " + own.name + " would overlap " + next.name +
                ": change both with `vigie directory apply`";
    }
  }
};

/// An item of `live` is shortened if `wanted` has such items, and all of them end sooner.
template <class Item>
void add_earlier_ends(const std::vector<Item>& live, const std::vector<Item>& wanted, auto is_alike,
                      auto name, std::vector<EarlierEnd>& found) {
  for (const Item& was : live) {
    UtcTime last;
    for (const Item& is : wanted) {
      if (is_alike(was, is)) last = std::max(last, is.until ? is.until : was.until);
    }
    if (last && last < was.until) found.push_back({name(was), was.until, last});
  }
}

}  // namespace

Result<Directory> extend(Directory directory, std::set<std::string> ids, UtcTime until,
                         UtcTime now) {
  DateExtension all{directory, std::move(ids), until, now};
  for (Key& key : directory.keys) all.extend_key(key);
  for (Person& person : directory.people) {
    for (auto& own : person.qualifications)
      all.move(expiry_id(person, own), own.until, all.midnight);
    for (auto& own : person.privileges) all.move(expiry_id(person, own), own.until, all.midnight);
  }
  for (Agreement& own : directory.agreements) all.extend_agreement(own);
  if (!all.refusal.empty()) return bad_value(all.refusal);
  if (!all.ids.empty()) return bad_value(*all.ids.begin() + " is not in the list of expiries");
  ++directory.version;
  return directory;
}

std::vector<EarlierEnd> earlier_ends(const Person& live, const Person& wanted) {
  std::vector<EarlierEnd> found;
  add_earlier_ends(
      live.qualifications, wanted.qualifications,
      [](const auto& a, const auto& b) { return a.role == b.role; },
      [&](const auto&) { return "the qualification of " + live.name; }, found);
  add_earlier_ends(
      live.privileges, wanted.privileges,
      [](Privilege a, const Privilege& b) {
        a.until = b.until;
        return a == b;
      },
      [&](const auto&) { return "a privilege of " + live.name; }, found);
  return found;
}

std::vector<EarlierEnd> earlier_ends(const Directory& live, const Directory& wanted) {
  std::vector<EarlierEnd> found;
  for (const Key& is : wanted.keys) {
    const Key* was = is.until && !is.revoked ? live.key_with(is.key) : nullptr;
    if (!was || !was->person || was->revoked || is.until >= was->until) continue;
    found.push_back(
        {"key " + std::to_string(was->id.value) + " of " + live.person(was->person)->name,
         was->until, is.until});
  }
  for (const Person& is : wanted.people) {
    if (const Person* was = live.person(is.id))
      std::ranges::move(earlier_ends(*was, is), std::back_inserter(found));
  }
  add_earlier_ends(
      live.agreements, wanted.agreements,
      [](const auto& a, const auto& b) { return a.name == b.name && a.from == b.from; },
      [](const auto& was) { return "the agreement " + was.name; }, found);
  return found;
}

}  // namespace vigie::presentation
