// vigie key new|show: an identity is drawn where it will live; only its public half travels.
// vigie key confirm|revoke: an administrator lets it in, for a time, and takes that back.
// vigie key rotate: another key takes the place of one, and both are good meanwhile.
#include <fmt/core.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "config/settings/values.hpp"
#include "messages/workflow/extension.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/admin/key_update.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/public_key_argument.hpp"

namespace vigie::cli {
namespace {

int new_key(const Globals& globals, const std::string& file) {
  const link::KeyPair keys = link::make_key_pair();
  if (const auto written = link::write_key_file(file, keys); !written) {
    return complain(written.error());
  }
  const std::string key = link::to_z85(keys.public_key);
  tell(globals, {{"file", file}, {"public", key}},
       "public = \"" + key + "\"\nThe secret key is in " + file +
           " (mode 0600). Keep it on this machine, and send the public line to the administrator.");
  return Exit::ok;
}

int show_key(const Globals& globals, const std::string& file) {
  const auto key = link::read_public_key_file(file);
  if (!key) return complain(key.error());
  tell(globals, {{"file", file}, {"public", link::to_z85(*key)}},
       "public = \"" + link::to_z85(*key) + "\"");
  return Exit::ok;
}

struct ConfirmFlags {
  std::string person, key, from, until, role;
  bool concentrator = false;
};

/// An empty text stays as `moment` was.
Result<void> read_date(const char* flag, const std::string& typed, std::optional<UtcTime>& moment) {
  if (typed.empty()) return {};
  moment = settings::parse_day_or_moment(typed);
  if (moment) return {};
  return bad_value(std::string(flag) + ' ' + typed +
                   ": expected a date such as 2026-11-22 (midnight UTC) or a time such as "
                   "2026-11-22T18:00+01:00");
}

Result<ChangeKey> change_of(const ConfirmFlags& flags) {
  ChangeKey wish;
  const auto key = public_key_argument("", flags.key);
  if (!key) return key.error();
  wish.key = *key;
  wish.concentrator = flags.concentrator;
  if (!flags.role.empty() && (!role_of(flags.role, wish.role) || wish.role == Role::none)) {
    return bad_value("--role " + flags.role +
                     ": no such role; `vigie directory show` lists each person's");
  }
  std::optional<UtcTime> until = presentation::in_a_year(utc_now());
  if (auto read = read_date("--from", flags.from, wish.from); !read) return read.error();
  if (auto read = read_date("--until", flags.until, until); !read) return read.error();
  wish.until = *until;
  return wish;
}

std::string when(UtcTime at) { return at ? settings::day_or_moment_text(at) : std::string(); }

Json row_of(const Directory& directory, const Key& key) {
  const Person* person = directory.person(key.person);
  return {{"id", key.id.value},
          {"public", link::to_z85(key.key)},
          {"person", person ? person->name : ""},
          {"role", key.role == Role::none ? std::string_view() : vigie::name_of(key.role)},
          {"from", when(key.from)},
          {"until", when(key.until)},
          {"revoked", key.revoked}};
}

/// Until when it lets its person in, on this machine's clocks.
std::string end_of(const Key& key) {
  const std::string name = "key " + std::to_string(key.id.value);
  if (key.revoked) return name + " is revoked";
  return key.until ? name + " expires " + moment_text(key.until) : name + " does not expire";
}

int change_and_report(const Globals& globals, const Live& live, const ChangeKey& change) {
  const auto done = apply_key_change(globals, live, change);
  if (!done) return complain(done.error());
  const Key& key = *std::ranges::find(done->directory.keys, done->key, &Key::id);
  Json row = row_of(done->directory, key);
  row["applied"] = static_cast<bool>(done->index);
  row["version"] = done->directory.version;
  if (!done->index) {
    tell(globals, row, "nothing changes: " + end_of(key));
    return Exit::ok;
  }
  row["index"] = done->index.value;
  const auto difference = settings::diff_directory(live.directory, done->directory);
  tell(globals, row,
       fmt::format("{}directory version {} applied at index {}\n{}",
                   difference ? diff_text(*difference) : std::string(), done->directory.version,
                   done->index.value, end_of(key)));
  return Exit::ok;
}

int confirm(const Globals& globals, const ConfirmFlags& flags) {
  auto change = change_of(flags);
  if (!change) return complain(change.error());
  auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const auto person = key_owner(live->directory, flags.person);
  if (!person) return complain(person.error());
  change->person = *person;
  return change_and_report(globals, *live, *change);
}

/// By its id, by its signs as public_key_argument() reads them, or the one that a centre has.
Result<const Key*> key_named(const Directory& directory, const std::string& typed) {
  const bool is_id = !typed.empty() && typed.size() < 10 &&
                     typed.find_first_not_of("0123456789") == std::string::npos;
  const Site* site = directory.site_named(typed);
  const Key* key = nullptr;
  if (is_id) {
    key = directory.key({static_cast<std::uint32_t>(std::stoul(typed))});
  } else if (site) {
    key = directory.key_with(site->node_key);
  } else {
    const auto bytes = public_key_argument("", typed);
    if (!bytes) return bytes.error();
    key = directory.key_with(*bytes);
  }
  if (key) return key;
  return Error{Errc::not_found, typed + ": no such key in the directory"};
}

Result<Answer> send_rotation(const Globals& globals, const Place& place, client::Client& client,
                             Role role, const RotateKey& change) {
  return accepted(send_once(globals, client, {place.client.person, role}, change));
}

/// Does the centre's node show that key to its clients? @errors not_found: nobody can look.
Result<bool> shows(const Live& live, const Key& key) {
  const Site& site = *live.directory.site(key.node);
  const auto& centres = live.place.client.centres;
  const auto centre = std::ranges::find(centres, site.name, &settings::Centre::site);
  if (centre == centres.end()) {
    return Error{Errc::not_found, live.place.file.string() + " has no [[centre]] " + site.name +
                                      ", so it cannot be checked that the node uses its new key. "
                                      "--now skips this check"};
  }
  settings::ClientSettings there = live.place.client;
  there.centres = {{site.name, centre->address, key.key}};
  auto options = client::options_from(there);
  if (!options) return options.error();
  const auto client = client::Client::make(std::move(*options));
  if (!client) return client.error();
  return (*client)->poll_until([&] { return (*client)->is_connected(); }, 3_s);
}

int end_node_key(const Globals& globals, const Live& live, const Key& key, bool is_now) {
  const std::string& site = live.directory.site(key.node)->name;
  const std::string name = "key " + std::to_string(key.id.value);
  if (!is_now && !key.revoked) {
    const auto has = shows(live, key);
    if (!has) return complain(has.error());
    const bool has_another = !*has && std::ranges::any_of(live.directory.keys, [&](const Key& k) {
      const bool is_other = k.node == key.node && k.id != key.id && !k.revoked;
      const auto is_there = is_other ? shows(live, k) : Result<bool>{false};
      return is_there && *is_there;
    });
    if (!has_another) {
      return complain({Errc::busy, site + (*has ? " still runs with " + name : " does not answer") +
                                       ": start its node with its new key first. --now revokes " +
                                       name + " immediately"});
    }
  }
  const auto done =
      send_rotation(globals, live.place, *live.client, Role::administrator, {key.id, {}, {}});
  if (!done) return complain(done.error());
  Json row = row_of(live.directory, key);
  row["revoked"] = true;
  row["index"] = done->index.value;
  tell(globals, row, name + " of " + site + " is revoked");
  return Exit::ok;
}

int revoke(const Globals& globals, const std::string& typed, bool is_now) {
  auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const auto key = key_named(live->directory, typed);
  if (!key) return complain(key.error());
  if ((*key)->node) return end_node_key(globals, *live, **key, is_now);
  ChangeKey change;
  change.key = (*key)->key;
  change.revoke = true;
  return change_and_report(globals, *live, change);
}

struct RotateFlags {
  std::string next, of;
  int days = 7;
};

/// One's own, from whatever role one has.
int rotate_own(const Globals& globals, RotateKey change) {
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  const Role role = node->place.client.role;
  if (role == Role::none) {
    return complain({Errc::bad_configuration, node->place.file.string() + ": `role` is not set"});
  }
  // Of these roles a person has one session: another would close the desk.
  constexpr auto seated = Set<Role>::of(Role::reader, Role::regulator, Role::assistant,
                                        Role::duty_head, Role::site_lead);
  if (seated.contains(role) && !check_no_desk(globals, *node->client, node->place, role)) {
    return complain(
        {Errc::busy, node->place.name + " has an open console or screen: close it first"});
  }
  const auto done = send_rotation(globals, node->place, *node->client, role, change);
  if (!done) return complain(done.error());
  tell(globals,
       {{"id", node->client->welcome().key.value},
        {"next", link::to_z85(change.next)},
        {"until", when(change.until)},
        {"index", done->index.value}},
       "the new key is valid; the old key expires " + moment_text(change.until) +
           ". Set key_file to the new key's file in " + node->place.file.string());
  return Exit::ok;
}

int rotate(const Globals& globals, const RotateFlags& flags) {
  const auto next = public_key_argument("", flags.next);
  if (!next) return complain(next.error());
  const UtcTime now = utc_now();
  RotateKey change{{}, *next, now - Millis{now.value % (1_min).value} + 24_h * flags.days};
  if (flags.of.empty()) return rotate_own(globals, change);
  const auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const auto named = key_named(live->directory, flags.of);
  if (!named) return complain(named.error());
  const Key& old = **named;
  change.key = old.id;
  if (old.node) change.until = {};
  const auto done = send_rotation(globals, live->place, *live->client, Role::administrator, change);
  if (!done) return complain(done.error());
  const std::string name = "key " + std::to_string(old.id.value);
  const std::string text =
      old.node ? fmt::format(
                     "{} may now connect with its new key or with {}.\nRestart its node with the "
                     "new key (key_file in its site.toml), then run: vigie key revoke {}",
                     live->directory.site(old.node)->name, name, old.id.value)
               : "the new key is valid; " + name + " expires " + moment_text(change.until);
  tell(globals,
       {{"id", old.id.value},
        {"next", link::to_z85(change.next)},
        {"until", when(change.until)},
        {"index", done->index.value}},
       text);
  return Exit::ok;
}

void add_rotate(CLI::App& key, Globals& globals, int& code) {
  auto* verb = key.add_subcommand(
      "rotate",
      "replace a key; both keys are valid for a time\nPUBLIC is the new public key, as printed by "
      "`vigie key new`. It inherits the old key's expiry date. A person's old key expires after "
      "--days. A centre's old key does not: revoke it once the node runs with the new key.\n"
      "vigie key rotate 'public = \"...\"' --of lyon");
  auto* flags = set_handler(*verb, globals, code, rotate);
  add_required(*verb, "PUBLIC", flags->next,
               "the 40-character key, its whole `public = ...` line, or a file that contains it");
  verb->add_option("--of", flags->of,
                   "the old key: its id, its public key or a centre's name; needs an administrator "
                   "(default: the client file's key)");
  verb->add_option("--days", flags->days, "days for which a person's old key stays valid")
      ->check(CLI::Range(1, 31))
      ->capture_default_str();
}

void add_confirm(CLI::App& key, Globals& globals, int& code) {
  auto* verb = key.add_subcommand(
      "confirm",
      "authorise a person's key (administrator)\nPut PUBLIC in single quotes, because the shell "
      "interprets some of its characters:\n"
      "vigie key confirm 104 'public = \"...\"' --until 2027-06-30\n"
      "For a key that is already confirmed, this changes its dates.");
  auto* flags = set_handler(*verb, globals, code, confirm);
  add_required(*verb, "PERSON", flags->person, "name or id in the directory");
  add_required(*verb, "PUBLIC", flags->key,
               "the 40-character key, its whole `public = ...` line, or a file that contains it");
  verb->add_option("--until", flags->until,
                   "expiry: a date (midnight UTC), or a time such as "
                   "2027-06-30T12:00+02:00 (default: in one year, at noon UTC)");
  verb->add_option("--from", flags->from, "start of validity (default: immediately)");
  auto* concentrator =
      verb->add_flag("--concentrator", flags->concentrator,
                     "the key may open sessions for any person of that person's centre, except as "
                     "administrator, auditor or board");
  verb->add_option("--role", flags->role,
                   "limit a new key to this one of the person's roles, permanently")
      ->excludes(concentrator);
}

}  // namespace

void add_key(CLI::App& app, Globals& globals, int& code) {
  auto* key = app.add_subcommand("key", "generate, show, confirm, rotate or revoke a key");
  key->require_subcommand(1);
  auto file = std::make_shared<std::string>();
  auto* fresh =
      key->add_subcommand("new",
                          "generate a key pair in a new file\nFILE gets mode 0600 and is never "
                          "overwritten (exit 73). Prints the 40-character public key.");
  add_required(*fresh, "FILE", *file, "key file to create");
  fresh->callback([&, file] { code = new_key(globals, *file); });
  auto* show = key->add_subcommand("show", "print the public key of a file");
  add_required(*show, "FILE", *file, "key file");
  show->callback([&, file] { code = show_key(globals, *file); });
  add_confirm(*key, globals, code);
  add_rotate(*key, globals, code);
  auto* out = key->add_subcommand(
      "revoke",
      "revoke a key permanently (administrator)\nThe key stays listed and cannot be confirmed "
      "again. Its owner must generate a new one. If no administrator would have a permanent "
      "key, yours becomes permanent.");
  auto which = std::make_shared<std::string>();
  out->add_option("KEY", *which,
                  "the key's id, or the public key as for `confirm`; may be a centre's key");
  auto is_now = std::make_shared<bool>(false);
  out->add_flag("--now", *is_now, "revoke a centre's key even if its node still uses it");
  auto* all = out->add_flag("--accounts")
                  ->description(
                      "revoke EVERY board account and invitation, and print the people to "
                      "invite again with `vigie invite --list`")
                  ->excludes("KEY");
  out->callback([&, which, is_now, all] {
    if (!*all && which->empty()) throw CLI::RequiredError("KEY");
    code = all->as<bool>() ? revoke_accounts(globals) : revoke(globals, *which, *is_now);
  });
}

}  // namespace vigie::cli
