#include "nodes/vigie/admin/key_update.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <iostream>
#include <nlohmann/json.hpp>

#include "messages/replies/directory.hpp"
#include "messages/support/text.hpp"
#include "messages/types/invitation.hpp"
#include "messages/types/node/key_change.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"

namespace vigie::cli {
namespace {

Result<KeyOutcome> send_key_change(const Globals& globals, const Live& live,
                                   const ChangeKey& change, KeyOutcome expected) {
  const auto answer = accepted(send_as_administrator(globals, live.place, *live.client, change));
  if (!answer) return answer.error();
  expected.index = answer->index;
  if (live.directory.key(expected.key)) return expected;
  // The key is new, and another administrator's new key may have taken the expected id.
  const auto now = ask<replies::DirectoryPart>(globals, *live.client, QueryKind::directory,
                                               "key=" + support::to_hex(change.key));
  if (!now) {
    return Error{now.error().code,
                 "the key is confirmed, but the node did not report its id: "
                 "`vigie directory show` lists it"};
  }
  Key& key = *std::ranges::find(expected.directory.keys, expected.key, &Key::id);
  key.id = expected.key = now->id.value_or(key.id);
  expected.directory.version = now->version;
  return expected;
}

}  // namespace

Result<KeyOutcome> apply_key_change(const Globals& globals, const Live& live,
                                    const ChangeKey& change) {
  KeyOutcome outcome{live.directory, {}, {}};
  const auto id = change_key(outcome.directory, change, utc_now(), live.client->welcome().key);
  if (!id) return id.error();
  outcome.key = *id;
  if (outcome.directory.version == live.directory.version) return outcome;
  return send_key_change(globals, live, change, std::move(outcome));
}

Result<std::set<KeyId>> account_keys(const Globals& globals, const Live& live) {
  const auto reply =
      ask<replies::DirectoryPart>(globals, *live.client, QueryKind::directory, "accounts");
  if (!reply) return reply.error();
  if (!reply->accounts || reply->version != live.directory.version)
    return Error{Errc::busy, "the directory changed in the meantime: try again"};
  return std::set<KeyId>(reply->accounts->begin(), reply->accounts->end());
}

std::string person_line(const Directory& directory, const Person& person) {
  const Establishment* hospital = directory.establishment(person.establishment);
  const Site* site = directory.site(person.site);
  return fmt::format("{}\t{}\t{}", person.id.value, on_one_line(person.name),
                     hospital ? hospital->name
                     : site   ? site->name
                              : "");
}

int revoke_accounts(const Globals& globals) {
  const auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const auto accounts = account_keys(globals, *live);
  if (!accounts) return complain(accounts.error());
  Directory next = live->directory;
  ++next.version;
  std::set<PersonId> owners;
  std::size_t count = 0;
  for (Key& key : next.keys) {
    if (key.revoked || !(accounts->contains(key.id) || is_invitation(key))) continue;
    if (key.is_good(utc_now())) owners.insert(key.person);
    key.revoked = true;
    ++count;
  }
  keep_administrator(next, live->client->welcome().key, utc_now());
  // Printed first: after a lost reply, a repeat would find nobody.
  for (const PersonId id : owners) {
    const Person& owner = *next.person(id);
    tell(globals, {{"person", id.value}, {"name", owner.name}}, person_line(next, owner));
  }
  if (!std::cout.flush())
    return complain(bad_value("the output cannot be written: nothing is revoked"));
  if (count > 0) {
    const auto sent = send_directory(globals, live->place, *live->client, next);
    if (!sent) return complain(sent.error());
  }
  std::cerr << "accounts and invitations revoked: " << count << '\n';
  return Exit::ok;
}

Result<PersonId> key_owner(const Directory& directory, const std::string& typed) {
  if (const auto person = person_in(directory, typed)) return *person;
  return bad_value('"' + typed +
                   "\" matches no person in the directory, or several: `vigie directory show` "
                   "lists names and ids");
}

}  // namespace vigie::cli
