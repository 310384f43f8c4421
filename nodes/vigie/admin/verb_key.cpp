// vigie key new|show: an identity is drawn where it will live; only its public half travels.
// vigie key confirm|revoke: an administrator lets it in, for a time, and takes that back.
// vigie key rotate: another key takes the place of one, and both are good meanwhile.
#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <nlohmann/json.hpp>

#include "actors/core/room/levels.hpp"
#include "config/settings/values.hpp"
#include "messages/types/node/key_change.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"

namespace vigie::cli {
namespace {

/// Somebody else's directory may come between: then it is looked at anew.
constexpr int tries = 10;

int new_key(const Globals& globals, const std::string& file) {
  const link::KeyPair keys = link::make_key_pair();
  if (const auto written = link::write_key_file(file, keys); !written) {
    return complain(written.error());
  }
  const std::string key = link::to_z85(keys.public_key);
  tell(globals, {{"file", file}, {"public", key}},
       "public = \"" + key + "\"\nThe secret is in " + file +
           " (mode 0600) and stays there; send the public line to the administrator.");
  return Exit::ok;
}

int show_key(const Globals& globals, const std::string& file) {
  const auto key = link::read_public_key_file(file);
  if (!key) return complain(key.error());
  tell(globals, {{"file", file}, {"public", link::to_z85(*key)}},
       "public = \"" + link::to_z85(*key) + "\"");
  return Exit::ok;
}

/// Of 40 signs, of the whole line `public = "..."`, or of a file that has it.
Result<PublicKey> public_key(const std::string& typed) {
  const auto quote = typed.find('"');
  const bool is_line = typed.starts_with("public") && quote != std::string::npos;
  const std::string signs =
      is_line ? typed.substr(quote + 1, typed.find('"', quote + 1) - quote - 1) : typed;
  if (const auto key = settings::parse_public_key(signs)) return *key;
  auto read = link::read_public_key_file(typed);
  if (read || read.error().code != Errc::not_found) return read;
  return Error{Errc::bad_value,
               typed +
                   ": neither a public key, 40 signs, nor a file with one. A shell "
                   "takes some of its signs for its own: put it in single quotes"};
}

struct ConfirmFlags {
  std::string person, key, from, until;
  bool concentrator = false;
};

/// An empty text stays as `moment` was.
Result<void> read_date(const char* flag, const std::string& typed, std::optional<UtcTime>& moment) {
  if (typed.empty()) return {};
  moment = settings::parse_day_or_moment(typed);
  if (moment) return {};
  return Error{Errc::bad_value, std::string(flag) + ' ' + typed +
                                    ": a day, 2026-11-22 (from its midnight in UTC), or a minute, "
                                    "2026-11-22T18:00+01:00"};
}

/// In a year, at noon: no guard ends with it. The same all day long, so that who says it twice
/// changes nothing.
UtcTime in_a_year() {
  const UtcTime now = utc_now();
  return now - Millis{now.value % (24_h).value} + 24_h * 365 + 12_h;
}

Result<KeyWish> wish_of(const ConfirmFlags& flags) {
  KeyWish wish;
  const auto key = public_key(flags.key);
  if (!key) return key.error();
  wish.key = *key;
  wish.concentrator = flags.concentrator;
  std::optional<UtcTime> until = in_a_year();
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
          {"from", when(key.from)},
          {"until", when(key.until)},
          {"revoked", key.revoked}};
}

/// Until when it lets its person in, on this machine's clocks.
std::string end_of(const Key& key) {
  const std::string name = "key " + std::to_string(key.id.value);
  if (key.revoked) return name + " is turned away for good";
  return key.until ? name + " ends " + moment_text(key.until) : name + " has no end";
}

/// Changes one key of the federation's directory, and says what became of it.
/// @param change Of a directory; @return which key.
int change_key(const Globals& globals, Result<Live> live,
               const std::function<Result<KeyId>(const Live&, Directory&)>& change) {
  if (!live) return complain(live.error());
  for (int left = tries; true; --left) {
    Directory wanted = live->directory;
    ++wanted.version;
    const auto id = change(*live, wanted);
    if (!id) return complain(id.error());
    const auto found = settings::diff_directory(live->directory, wanted);
    if (!found) return complain(found.error());
    const Key& key = *std::ranges::find(wanted.keys, *id, &Key::id);
    Json row = row_of(wanted, key);
    row["applied"] = !found->is_empty();
    row["version"] = live->directory.version;
    if (found->is_empty()) {
      tell(globals, row, "nothing changes: " + end_of(key));
      return Exit::ok;
    }
    if (const auto good = may_be_sent(wanted, "refused"); !good) return complain(good.error());
    const auto answer = send_directory(globals, live->place, *live->client, wanted);
    if (answer) {
      row["version"] = wanted.version;
      row["index"] = answer->index.value;
      tell(globals, row,
           diff_text(*found) + "directory version " + std::to_string(wanted.version) +
               " applied at index " + std::to_string(answer->index.value) + '\n' + end_of(key));
      return Exit::ok;
    }
    if (answer.error().code != Errc::busy || left == 1) return complain(answer.error());
    auto now = fetch_directory(globals, *live->client, true);
    if (!now) return complain(now.error());
    live->directory = std::move(*now);
  }
}

int confirm(const Globals& globals, const ConfirmFlags& flags) {
  auto wish = wish_of(flags);
  if (!wish) return complain(wish.error());
  auto begun = ask_for_directory(globals, true);
  const auto change = [&](const Live& live, Directory& directory) -> Result<KeyId> {
    const Level level = live.client->welcome().level;
    if (!room::levels::keeps_dates_and_viewers(level)) {  // it would be good for ever
      return Error{Errc::level_too_low, "keys have no end before level 6, and this is level " +
                                            std::to_string(level.value) +
                                            ": `vigie level 6` raises it, once every centre has "
                                            "this release"};
    }
    const auto person = person_in(directory, flags.person);
    if (!person) {
      return Error{Errc::bad_value, '"' + flags.person +
                                        "\": nobody of the directory, or several: `vigie directory "
                                        "show` has their names and ids"};
    }
    wish->person = *person;
    return confirm_key(directory, *wish);
  };
  return change_key(globals, std::move(begun), change);
}

/// By its id, by its signs as public_key() reads them, or the one that a centre has.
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
    const auto bytes = public_key(typed);
    if (!bytes) return bytes.error();
    key = directory.key_with(*bytes);
  }
  if (key) return key;
  return Error{Errc::not_found, typed + ": no key of the directory"};
}

Result<void> knows_rotation(const client::Client& client) {
  const Level level = client.welcome().level;
  if (level >= Level{7}) return {};
  return Error{Errc::level_too_low, "keys change from level 7 on, and this is level " +
                                        std::to_string(level.value) +
                                        ": `vigie level 7` raises it, once every centre has this "
                                        "release"};
}

Result<Answer> send_rotation(const Globals& globals, const Place& place, client::Client& client,
                             Role role, const RotateKey& change) {
  if (const auto known = knows_rotation(client); !known) return known.error();
  client::SessionWish wish;
  wish.person = place.client.person;
  wish.role = role;
  wish.site = client.welcome().site;  // without a post nobody is a reader
  const auto session = attach(globals, client, wish);
  if (!session) return session.error();
  auto answer = send(globals, client, **session, change);
  (void)send(globals, client, **session, Detach{});
  if (answer && answer->code != Errc::ok) return Error{answer->code, answer->text};
  return answer;
}

/// Does the centre's node show that key to its clients? @errors not_found: nobody can look.
Result<bool> shows(const Live& live, const Key& key) {
  const Site& site = *live.directory.site(key.node);
  const auto& centres = live.place.client.centres;
  const auto centre = std::ranges::find(centres, site.name, &settings::Centre::site);
  if (centre == centres.end()) {
    return Error{Errc::not_found, live.place.file.string() + " has no [[centre]] " + site.name +
                                      ", so nobody can look whether its node has its new key by "
                                      "now: --now goes without"};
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
                                       ": start its node with its new key first. --now ends " +
                                       name + " at once"});
    }
  }
  const auto done =
      send_rotation(globals, live.place, *live.client, Role::administrator, {key.id, {}, {}});
  if (!done) return complain(done.error());
  Json row = row_of(live.directory, key);
  row["revoked"] = true;
  row["index"] = done->index.value;
  tell(globals, row, name + " of " + site + " is turned away for good");
  return Exit::ok;
}

int revoke(const Globals& globals, const std::string& typed, bool is_now) {
  auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  const auto key = key_named(live->directory, typed);
  if (!key) return complain(key.error());
  if ((*key)->node) return end_node_key(globals, *live, **key, is_now);
  return change_key(globals, std::move(live),
                    [id = (*key)->id](const Live&, Directory& directory) -> Result<KeyId> {
                      if (const auto done = revoke_key(directory, id); !done) return done.error();
                      return id;
                    });
}

struct RotateFlags {
  std::string next, of;
  int days = 7;
};

/// One's own, from whatever role one has.
int rotate_own(const Globals& globals, RotateKey change) {
  const auto place = open_place(globals);
  if (!place) return complain(place.error());
  const auto client = connect(globals, *place);
  if (!client) return complain(client.error());
  const Role role = place->client.role;
  if (role == Role::none) {
    return complain({Errc::bad_configuration, place->file.string() + ": it names no role"});
  }
  // Of these roles a person has one session: another would close the desk.
  constexpr auto seated = Set<Role>::of(Role::reader, Role::regulator, Role::assistant,
                                        Role::duty_head, Role::site_lead);
  if (seated.contains(role) && !check_no_desk(globals, **client, *place, role)) {
    return complain({Errc::busy, place->name + " sits at an open desk: leave it first"});
  }
  const auto done = send_rotation(globals, *place, **client, role, change);
  if (!done) return complain(done.error());
  tell(globals,
       {{"id", (*client)->welcome().key.value},
        {"next", link::to_z85(change.next)},
        {"until", when(change.until)},
        {"index", done->index.value}},
       "the new key is good, and the old one until " + moment_text(change.until) +
           ": name the new one's file as key_file in " + place->file.string());
  return Exit::ok;
}

int rotate(const Globals& globals, const RotateFlags& flags) {
  const auto next = public_key(flags.next);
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
      old.node
          ? live->directory.site(old.node)->name + " may come with its new key, or with " + name +
                " as before.\nStart its node with the new one (key_file in its "
                "site.toml); then: vigie key revoke " +
                std::to_string(old.id.value)
          : "the new key is good, and " + name + " until " + moment_text(change.until);
  tell(globals,
       {{"id", old.id.value},
        {"next", link::to_z85(change.next)},
        {"until", when(change.until)},
        {"index", done->index.value}},
       text);
  return Exit::ok;
}

void add_rotate(CLI::App& key, Globals& globals, int& code) {
  auto flags = std::make_shared<RotateFlags>();
  auto* verb = key.add_subcommand(
      "rotate",
      "let a new key in beside the old one\nPUBLIC is the new one's public half, which `vigie key "
      "new` printed. It has the old one's end. A person's old key ends after some days. A centre's "
      "does not: once its node runs with the new one, `vigie key revoke` ends it.\n"
      "vigie key rotate 'public = \"...\"' --of lyon");
  verb->fallthrough();
  verb->add_option("PUBLIC", flags->next, "40 signs, their whole line, or a file with it")
      ->required();
  verb->add_option("--of", flags->of,
                   "the old key: its id or its signs; or the name of a centre; as an administrator "
                   "(default: that of the client file)");
  verb->add_option("--days", flags->days, "a person's old key goes on for so many days")
      ->check(CLI::Range(1, 31))
      ->capture_default_str();
  verb->callback([&globals, &code, flags] { code = rotate(globals, *flags); });
}

void add_confirm(CLI::App& key, Globals& globals, int& code) {
  auto flags = std::make_shared<ConfirmFlags>();
  auto* verb = key.add_subcommand(
      "confirm",
      "let somebody in with their key, as an administrator\nPUBLIC is what they were shown, in "
      "single quotes, since a shell takes some of its signs for its own:\n"
      "vigie key confirm 104 'public = \"...\"' --until 2027-06-30\n"
      "Said again for the same key it changes its dates.");
  verb->fallthrough();
  verb->add_option("PERSON", flags->person, "name or id in the directory")->required();
  verb->add_option("PUBLIC", flags->key, "40 signs, their whole line, or a file with it")
      ->required();
  verb->add_option("--until", flags->until,
                   "when it ends: a day (its midnight in UTC), or a minute, "
                   "2027-06-30T12:00+02:00 (default: in a year, at noon UTC)");
  verb->add_option("--from", flags->from, "when it begins (default: at once)");
  verb->add_flag("--concentrator", flags->concentrator,
                 "it carries sessions of everybody of that person's centre");
  verb->callback([&globals, &code, flags] { code = confirm(globals, *flags); });
}

}  // namespace

void add_key(CLI::App& app, Globals& globals, int& code) {
  auto* key = app.add_subcommand("key", "draw a key pair, show its public half, let it in or out");
  key->require_subcommand(1)->fallthrough();
  auto file = std::make_shared<std::string>();
  auto* fresh =
      key->add_subcommand("new",
                          "draw a key pair into a new file\nFILE gets mode 0600 and is never "
                          "overwritten (exit 73). Prints the public key, 40 signs.");
  fresh->fallthrough()->add_option("FILE", *file, "key file to make")->required();
  fresh->callback([&, file] { code = new_key(globals, *file); });
  auto* show = key->add_subcommand("show", "print the public key of a file");
  show->fallthrough()->add_option("FILE", *file, "key file")->required();
  show->callback([&, file] { code = show_key(globals, *file); });
  add_confirm(*key, globals, code);
  add_rotate(*key, globals, code);
  auto* out = key->add_subcommand(
      "revoke",
      "turn a key away for good, as an administrator\nIt stays listed, and never counts "
      "again: who is to come back draws another.");
  auto which = std::make_shared<std::string>();
  out->fallthrough()
      ->add_option("KEY", *which, "its id, or the public key as `confirm` takes it; a centre's too")
      ->required();
  auto is_now = std::make_shared<bool>(false);
  out->add_flag("--now", *is_now, "of a centre: though its node still runs with it");
  out->callback([&, which, is_now] { code = revoke(globals, *which, *is_now); });
}

}  // namespace vigie::cli
