// vigie token create|list|revoke: the credentials of programs that use the board's API.
//
// In the directory a token is a key that is limited to one role and has an end date. The nodes
// enforce both, so the token is valid, and is revoked, at every centre at once.
#include <nlohmann/json.hpp>

#include "config/settings/values.hpp"
#include "messages/workflow/extension.hpp"
#include "nodes/link/api_token.hpp"
#include "nodes/vigie/admin/key_update.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct TokenFlags {
  std::string person, role, until;
  std::uint32_t id = 0;
  bool all = false;
};

bool is_token_role(Role role) {
  return role != Role::none && role != Role::node && role != Role::board;
}

std::string token_state(const Key& key, UtcTime now) {
  if (key.revoked) return "revoked";
  if (key.has_ended(now)) return "expired";
  return key.has_begun(now) ? "valid" : "pending";
}

Json token_row(const Directory& directory, const Key& key) {
  const Person* person = directory.person(key.person);
  return {{"id", key.id.value},
          {"person", person ? person->name : ""},
          {"role", name_of(key.role)},
          {"until", settings::day_or_moment_text(key.until)},
          {"state", token_state(key, utc_now())}};
}

/// Without the key and the person.
Result<ChangeKey> token_limits(const TokenFlags& flags) {
  ChangeKey change;
  if (!role_of(flags.role, change.role) || !is_token_role(change.role)) {
    return bad_value("--role " + flags.role +
                     ": expected one of the person's roles, such as gateway or observer");
  }
  const auto until = settings::parse_day_or_moment(flags.until);
  const UtcTime now = utc_now();
  if (!until || *until <= now || *until > now + 24_h * presentation::token_days_max) {
    return bad_value("--until " + flags.until + ": expected a date within two years, such as " +
                     settings::date_text(now + 24_h * 365));
  }
  change.until = *until;
  return change;
}

int create_token(const Globals& globals, const TokenFlags& flags) {
  auto change = token_limits(flags);
  if (!change) return complain(change.error());
  auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const auto person = key_owner(live->directory, flags.person);
  if (!person) return complain(person.error());
  const std::string token = link::make_api_token();
  change->person = *person;
  change->key = link::keys_of_api_token(token)->public_key;
  const auto done = apply_key_change(globals, *live, *change);
  if (!done) return complain(done.error());
  Json row = token_row(done->directory, *done->directory.key_with(change->key));
  row["token"] = token;
  tell(globals, row,
       token + "\nToken " + std::to_string(done->key.value) + " acts as " +
           done->directory.person(*person)->name + " (" + flags.role + ") until " +
           moment_text(change->until) + ". It is stored nowhere and cannot be shown again.");
  return Exit::ok;
}

int list_tokens(const Globals& globals, const TokenFlags& flags) {
  const auto live = ask_for_directory(globals, false);
  if (!live) return complain(live.error());
  Json rows = Json::array();
  std::vector<std::vector<std::string>> table = {{"ID", "PERSON", "ROLE", "UNTIL", "STATE"}};
  for (const Key& key : live->directory.keys) {
    const bool is_over = key.revoked || key.has_ended(utc_now());
    if (!is_token_role(key.role) || (is_over && !flags.all)) continue;
    rows.push_back(token_row(live->directory, key));
    table.emplace_back();
    for (const Json& cell : rows.back()) table.back().push_back(text_of(cell));
  }
  if (globals.json || rows.empty()) {
    tell(globals, {{"tokens", rows}}, "no tokens");
  } else {
    print_table(table);
  }
  return Exit::ok;
}

int revoke_token(const Globals& globals, const TokenFlags& flags) {
  auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const std::string name = "token " + std::to_string(flags.id);
  const Key* key = live->directory.key(KeyId{flags.id});
  if (!key || !is_token_role(key->role)) {
    return complain(bad_value("there is no " + name + ": `vigie token list` shows the ids"));
  }
  ChangeKey change;
  change.key = key->key;
  change.revoke = true;
  const auto done = apply_key_change(globals, *live, change);
  if (!done) return complain(done.error());
  tell(globals, token_row(done->directory, *done->directory.key_with(change.key)),
       name + " is revoked");
  return Exit::ok;
}

}  // namespace

void add_token(CLI::App& app, Globals& globals, int& code) {
  auto* token = app.add_subcommand("token", "create, list or revoke tokens for the board's API");
  token->require_subcommand(1);
  const auto flags = std::make_shared<TokenFlags>();

  auto* create = token->add_subcommand(
      "create",
      "create a token for a program (administrator)\nThe token is printed once. The program sends "
      "it to any centre's board in the header `Authorization: Bearer TOKEN`.\n"
      "vigie token create 405 --role observer --until 2027-06-30");
  add_required(*create, "PERSON", flags->person, "the program's name or id in the directory");
  add_required(*create, "--role", flags->role, "the only role in which the token acts");
  add_required(*create, "--until", flags->until,
               "expiry, within two years: a date (midnight UTC), or a time such as "
               "2027-06-30T12:00+02:00");
  create->callback([&globals, &code, flags] { code = create_token(globals, *flags); });

  auto* list = token->add_subcommand("list", "list the tokens, without their secrets");
  list->add_flag("--all", flags->all, "include expired and revoked tokens");
  list->callback([&globals, &code, flags] { code = list_tokens(globals, *flags); });

  auto* revoke = token->add_subcommand(
      "revoke", "revoke a token permanently (administrator)\nIts open connections are closed.");
  add_required(*revoke, "ID", flags->id, "as `vigie token list` shows it");
  revoke->callback([&globals, &code, flags] { code = revoke_token(globals, *flags); });
}

}  // namespace vigie::cli
