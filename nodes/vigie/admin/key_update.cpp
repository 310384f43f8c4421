#include "nodes/vigie/admin/key_update.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "messages/replies/directory.hpp"
#include "messages/support/text.hpp"
#include "messages/types/node/key_change.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"

namespace vigie::cli {
namespace {

constexpr int key_change_attempts = 10;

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

Result<KeyOutcome> apply_key_change(const Globals& globals, Live& live, const ChangeKey& change) {
  const Level level = live.client->welcome().level;
  const KeyId sender = level >= Level{11} ? live.client->welcome().key : KeyId{};
  for (int left = key_change_attempts; true; --left) {
    KeyOutcome outcome{live.directory, {}, {}};
    const auto id = change_key(outcome.directory, change, utc_now(), sender);
    if (!id) return id.error();
    outcome.key = *id;
    if (outcome.directory.version == live.directory.version) return outcome;
    if (level >= Level{9}) return send_key_change(globals, live, change, std::move(outcome));
    if (const auto known = check_level(outcome.directory, level); !known) return known.error();
    if (const auto good = may_be_sent(outcome.directory, level, "directory"); !good) {
      return good.error();
    }
    const auto answer = send_directory(globals, live.place, *live.client, outcome.directory);
    if (answer) {
      outcome.index = answer->index;
      return outcome;
    }
    if (answer.error().code != Errc::busy || left == 1) return answer.error();
    auto now = fetch_directory(globals, *live.client, true);
    if (!now) return now.error();
    live.directory = std::move(*now);
  }
}

Result<void> require_level(const client::Client& client, Level level, std::string_view needs) {
  if (client.welcome().level >= level) return {};
  return Error{
      Errc::level_too_low,
      fmt::format(
          "{0} level {1}, and the level is {2}: upgrade every node, then run `vigie level {1}`",
          needs, level.value, client.welcome().level.value)};
}

Result<PersonId> key_owner(const Directory& directory, const std::string& typed) {
  if (const auto person = person_in(directory, typed)) return *person;
  return bad_value('"' + typed +
                   "\" matches no person in the directory, or several: `vigie directory show` "
                   "lists names and ids");
}

}  // namespace vigie::cli
