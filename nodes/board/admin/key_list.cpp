#include "nodes/board/admin/key_list.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/types/limits.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::board {
namespace {

constexpr Millis expiry_notice = 24_h * 14;

const char* key_state(const Key& key, UtcTime now) {
  if (key.revoked) return "revoked";
  if (key.has_ended(now)) return "expired";
  if (!key.has_begun(now)) return "pending";
  return key.has_ended(now + expiry_notice) ? "expiring" : "valid";
}

const char* key_kind(const Key& key, const Accounts& accounts) {
  if (accounts.find(key.key)) return "account";
  if (key.concentrator) return "concentrator";
  return key.role == Role::none ? "file" : "token";
}

Json key_row(const Directory& directory, const Accounts& accounts, const Key& key, UtcTime now) {
  const Person* person = directory.person(key.person);
  return {{"id", key.id.value},
          {"public", link::to_z85(key.key)},
          {"person", person ? person->name : std::string()},
          {"person_id", key.person.value},
          {"kind", key_kind(key, accounts)},
          {"role", key.role == Role::none ? std::string_view() : name_of(key.role)},
          {"state", key_state(key, now)},
          {"from", views::iso_utc(key.from)},
          {"until", views::iso_utc(key.until)}};
}

/// Newest first. An account's state lags behind the directory, so the directory decides.
std::vector<const KnownAccount*> waiting_accounts(const Directory& directory,
                                                  const Accounts& accounts, UtcTime now) {
  std::set<PublicKey> listed;
  for (const Key& key : directory.keys) listed.insert(key.key);
  std::vector<const KnownAccount*> waiting;
  for (const PublicKey& key : accounts.keys()) {
    const KnownAccount* known = accounts.find(key);
    const bool waits = known->state == KeyState::candidate && !known->has_lapsed(now);
    if (waits && !listed.contains(key)) waiting.push_back(known);
  }
  std::ranges::sort(waiting, [](const KnownAccount* a, const KnownAccount* b) {
    return a->account.created > b->account.created;
  });
  return waiting;
}

Json candidate_rows(const Directory& directory, const Accounts& accounts, UtcTime now) {
  struct Name {
    std::size_t candidates = 0;
    std::vector<PersonId> people;
  };
  const auto waiting = waiting_accounts(directory, accounts, now);
  Json rows = Json::array();
  if (waiting.empty()) return rows;
  std::map<std::string, Name> names;
  for (const KnownAccount* known : waiting) ++names[canonical_name(known->account.name)].candidates;
  for (const Person& person : directory.people) {
    const auto at = names.find(canonical_name(person.name));
    if (at != names.end()) at->second.people.push_back(person.id);
  }
  for (const KnownAccount* known : waiting) {
    const Account& account = known->account;
    const Name& name = names.at(canonical_name(account.name));
    rows.push_back(
        {{"public", link::to_z85(account.id())},
         {"name", account.name},
         {"person_id", name.people.size() == 1 ? name.people[0].value : 0u},
         {"same_name", name.candidates},
         {"address", known->enrolled_from},
         {"enrolled_at", views::iso_utc(account.created)},
         {"lapses_at", views::iso_utc(account.created + 24_h * limits::account_candidate_days)}});
  }
  return rows;
}

}  // namespace

Json key_list(const Directory& directory, const Accounts& accounts, KeyId own, UtcTime now) {
  Json keys = Json::array();
  for (const Key& key : directory.keys) {
    if (key.person) keys.push_back(key_row(directory, accounts, key, now));
  }
  return {{"now", views::iso_utc(now)},
          {"own_key", own.value},
          {"candidates", candidate_rows(directory, accounts, now)},
          {"keys", std::move(keys)}};
}

}  // namespace vigie::board
