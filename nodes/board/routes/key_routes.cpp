// The routes under keys and expiries. The waiting room checks each change of a key again.
#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "messages/replies/directory.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/invitation.hpp"
#include "messages/types/node/key_change.hpp"
#include "messages/workflow/expiries.hpp"
#include "messages/workflow/extension.hpp"
#include "messages/workflow/key_expiry.hpp"
#include "nodes/board/exams/form.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/login/login_routes.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/board/routes/whole_directory.hpp"
#include "nodes/board/store/accounts.hpp"
#include "nodes/invitation/plan.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::board {
namespace {

// The administrator's list of people's keys, and of the enrolments that wait for confirmation.

const char* key_state(const Key& key, UtcTime now) {
  if (key.revoked) return "revoked";
  if (key.has_ended(now)) return "expired";
  if (!key.has_begun(now)) return "pending";
  if (is_invitation(key)) return "valid";
  return key.has_ended(now + presentation::key_expiry_notice) ? "expiring" : "valid";
}

const char* key_kind(const Key& key, const Accounts& accounts) {
  if (accounts.find(key.key)) return "account";
  if (is_invitation(key)) return "invitation";
  if (key.concentrator) return "concentrator";
  return key.role == Role::none ? "file" : "token";
}

const char* second_factor_state(const KnownAccount* known, UtcTime now) {
  if (!known || !known->account.has_second_factor()) return "none";
  return known->account.wrong_codes.lock_left(now) > 0_ms ? "locked" : "set";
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
          {"second_factor", second_factor_state(accounts.find(key.key), now)},
          {"from", support::iso_utc(key.from)},
          {"until", support::iso_utc(key.until)}};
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
    if (at != names.end() && !person.is_retired()) at->second.people.push_back(person.id);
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
         {"enrolled_at", support::iso_utc(account.created)},
         {"lapses_at", support::iso_utc(account.created + 24_h * limits::account_candidate_days)}});
  }
  return rows;
}

/// `keys` and `candidates`, as nodes/board/api/administration.yaml describes them.
/// @param directory With its keys. @param own The administrator's key.
Json key_list(const Directory& directory, const Accounts& accounts, KeyId own, UtcTime now) {
  Json keys = Json::array();
  for (const Key& key : directory.keys) {
    if (key.person) keys.push_back(key_row(directory, accounts, key, now));
  }
  return {{"now", support::iso_utc(now)},
          {"own_key", own.value},
          {"candidates", candidate_rows(directory, accounts, now)},
          {"keys", std::move(keys)}};
}

constexpr Millis key_lifetime_default = 24_h * 365;
constexpr std::size_t replaced_keys_max = 16;

void as_administrator(WholeDirectory& whole, const Call& call,
                      void (*then)(const Call&, const Directory&)) {
  if (!call.roles().contains(Role::administrator)) {
    return call.refuse(403, "unauthorised", "only an administrator manages keys",
                       "seul un administrateur gère les clés");
  }
  whole.fetch(call, [then](const Call& resumed, const std::shared_ptr<const Directory>& directory) {
    then(resumed, *directory);
  });
}

/// Null: `id` is no id of a person's key.
const Key* personal_key(const Directory& directory, const Json& id) {
  const Key* key = directory.key(KeyId{id_in(id)});
  return key && key->person ? key : nullptr;
}

ChangeKey revocation_of(const Key& key) {
  ChangeKey change;
  change.key = key.key;
  change.revoke = true;
  return change;
}

Result<UtcTime> key_expiry_in(const Json& body, UtcTime now) {
  const Json typed = body.value("until", Json(""));
  const auto until =
      typed.is_string() ? support::parse_timestamp(typed.get<std::string>()) : std::nullopt;
  if (!until || (*until && *until < now + 1_min)) {
    return field_error("until", "must be a future timestamp such as 2027-12-31T12:00Z");
  }
  const UtcTime end = *until ? *until : now + key_lifetime_default;
  return end - Millis{end.value % (1_min).value};
}

/// The confirmation comes first: the person is never left without a key.
Result<std::vector<ChangeKey>> confirmation_in(const Json& body, const Directory& directory) {
  const auto key = settings::parse_public_key(string_member(body, "public"));
  if (!key) return field_error("public", "must be the 40 characters of a public key");
  const Person* person = directory.person(PersonId{id_in(body.value("person_id", Json()))});
  if (!person) return field_error("person_id", "must be the id of a person in the directory");
  const auto until = key_expiry_in(body, utc_now());
  if (!until) return until.error();
  std::vector<ChangeKey> changes = {{*key, person->id, std::nullopt, *until}};
  const Json replaced = body.value("replaces", Json::array());
  if (!replaced.is_array() || replaced.size() > replaced_keys_max) {
    return field_error("replaces", "must be a list of at most 16 key ids");
  }
  for (const Json& id : replaced) {
    const Key* old = personal_key(directory, id);
    if (!old || old->person != person->id || old->key == *key) {
      return field_error("replaces", "must list other keys of the same person");
    }
    changes.push_back(revocation_of(*old));
  }
  return changes;
}

void send_key_changes(UserConnection& connection, std::vector<Command> changes,
                      const client::Done& done) {
  const Command first = changes.front();
  changes.erase(changes.begin());
  connection.send(Role::administrator, first, [&connection, changes, done](const Answer& answer) {
    if (answer.code != Errc::ok || changes.empty()) return done(answer);
    send_key_changes(connection, changes, done);
  });
}

/// Tries all changes on a copy first, so that a refused one does not leave the earlier ones
/// applied.
void change_keys(const Call& call, Directory trial, const std::vector<ChangeKey>& changes) {
  const UtcTime now = utc_now();
  for (const ChangeKey& change : changes) {
    const auto changed = change_key(trial, change, now, call.user.connection->revoking_key());
    if (changed) continue;
    if (has_administrator(trial, now)) return call.refuse(changed.error());
    return call.reply(refusal(call.request, 400, "bad_value",
                              "no administrator would have a key that stays valid",
                              "plus aucun administrateur n'aurait de clé qui reste valide",
                              {{"why", "last_administrator"}}));
  }
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    send_key_changes(*call.user.connection, {changes.begin(), changes.end()}, done);
  });
}

void invite_person(const Call& call, const Directory& directory) {
  const auto text = [&](const char* key) { return string_member(call.body, key); };
  const auto plan =
      invitation::plan(directory,
                       {text("person"), text("rpps"), text("centre"), text("modalities"),
                        text("regulator_until"), text("roles"), text("hospital"), text("area")},
                       utc_now());
  if (!plan) return call.reply(field_refusal(call.request, plan.error()));
  const Json made = {{"path", plan->path},
                     {"person", plan->person.name},
                     {"until", support::iso_utc(plan->until)}};
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    send_key_changes(*call.user.connection, plan->commands,
                     [call, made, done](const Answer& answer) {
                       answer.code == Errc::ok ? call.reply(good(made)) : done(answer);
                     });
  });
}

void list_keys(const Call& call, const Directory& directory) {
  call.answer(key_list(directory, call.board.logins.accounts(),
                       call.user.connection->client()->welcome().key, utc_now()));
}

void confirm_key(const Call& call, const Directory& directory) {
  const auto changes = confirmation_in(call.body, directory);
  if (!changes) return call.reply(field_refusal(call.request, changes.error()));
  change_keys(call, directory, *changes);
}

void revoke_personal_key(const Call& call, const Directory& directory) {
  const Key* key = personal_key(directory, call.body.value("id", Json()));
  if (key) return change_keys(call, directory, {revocation_of(*key)});
  call.reply(field_refusal(call.request, field_error("id", "must be the id of a person's key")));
}

void reset_factor_of(const Key& key, const Call& call) {
  LoginService& logins = call.board.logins;
  const KnownAccount* found = logins.accounts().find(key.key);
  if (!found || key.revoked) {
    return call.reply(
        field_refusal(call.request, field_error("id", "must be the id of an account's key")));
  }
  KnownAccount known = *found;
  reset_second_factor(known.account, utc_now());
  logins.audit().record({"second_factor_reset", "ok", call.request.from, call.user.person,
                         call.user.key_id, "of_person_" + std::to_string(key.person.value)});
  const LoginRequest request{logins, call.request, {}, call.reply};
  logins.lifecycle.change_credentials({}, known,
                                      [request](const auto& saved) { request.reply_saved(saved); });
}

void reset_factor(const Call& call, const Directory& directory) {
  const Key* key = personal_key(directory, call.body.value("id", Json()));
  call.board.logins.sync().refresh(
      call.if_logged_in(std::bind_front(reset_factor_of, key ? *key : Key{})));
}

/// Asks the node, because the key may have been extended since the connection's welcome.
void get_key_expiry(const Call& call) {
  const Query query{0, QueryKind::directory, "key=own", {}};
  call.ask_raw(query, [](const Call& resumed, const QueryReply& reply) {
    if (!resumed.user.connection->is_up()) return resumed.refuse({Errc::unreachable, ""});
    const auto key = replies::parse<replies::DirectoryPart>(reply.json);
    const UtcTime until = key && key->until_ms
                              ? UtcTime{*key->until_ms}
                              : resumed.user.connection->client()->welcome().key_until;
    const Language language = language_of(resumed.request);
    auto rights = key && key->expiries ? *key->expiries : std::vector<replies::Expiry>{};
    for (auto& row : rights) row.what = presentation::own_expiry_warning(row, utc_now(), language);
    resumed.answer({{"until", support::iso_utc(until)},
                    {"warning", presentation::key_expiry_warning(until, utc_now(), language)},
                    {"expiries", replies::to_json(rights)}});
  });
}

void list_expiries(const Call& call) {
  std::string days = call.request.value("within");
  if (days.empty()) days = std::to_string(presentation::expiry_review_days);
  call.relay(QueryKind::directory, "expiries=" + days);
}

void extend_expiries(const Call& call, const Directory& directory) {
  const auto until = key_expiry_in(call.body, utc_now());
  if (!until) return call.reply(field_refusal(call.request, until.error()));
  const Json ids = call.body.value("ids", Json());
  const auto is_text = [](const Json& id) { return id.is_string(); };
  if (!ids.is_array() || ids.empty() || !std::all_of(ids.begin(), ids.end(), is_text))
    return call.reply(field_refusal(call.request, field_error("ids", "must list ids of expiries")));
  const auto next =
      presentation::extend(directory, ids.get<std::set<std::string>>(), *until, utc_now());
  if (!next) return call.refuse(next.error());
  reply_when_answered(call, [&](const client::Done& done, const std::function<void()>&) {
    call.user.connection->send(Role::administrator, ApplyDirectory{*next}, done);
  });
}

}  // namespace

void add_key_routes(Routes& routes, Services&) {
  const auto keys = std::make_shared<WholeDirectory>();
  routes.add("GET", "key-expiry", get_key_expiry);
  routes.add("GET", "expiries", list_expiries);
  routes.add("POST", "expiries/extend",
             [keys](const Call& call) { as_administrator(*keys, call, extend_expiries); });
  routes.add("GET", "keys", [keys](const Call& call) { as_administrator(*keys, call, list_keys); });
  routes.add("POST", "keys/confirm",
             [keys](const Call& call) { as_administrator(*keys, call, confirm_key); });
  routes.add("POST", "keys/invite",
             [keys](const Call& call) { as_administrator(*keys, call, invite_person); });
  routes.add("POST", "keys/reset-second-factor",
             [keys](const Call& call) { as_administrator(*keys, call, reset_factor); });
  routes.add("POST", "keys/revoke",
             [keys](const Call& call) { as_administrator(*keys, call, revoke_personal_key); });
}

}  // namespace vigie::board
