// vigie directory check|show|diff|apply: the directory as a file, and the one that the federation
// has.
#include <fmt/core.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>
#include <nlohmann/json.hpp>

#include "config/settings/directory_check.hpp"
#include "config/settings/directory_file.hpp"
#include "config/zones/zones.hpp"
#include "messages/codec/directory_codec.hpp"
#include "messages/types/invitation.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/workflow/extension.hpp"
#include "nodes/vigie/admin/key_update.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

Json json_of(const settings::Problems& problems) {
  Json list = Json::array();
  for (const auto& [line, what] : problems.sorted()) {
    list.push_back({{"line", line}, {"what", what}});
  }
  return list;
}

void print(const settings::Problems& problems, const char* what_it_is) {
  for (const auto& [line, what] : problems.sorted()) {
    std::cout << problems.file() << ':' << line << ": " << what_it_is << what << '\n';
  }
}

std::string summary(const Directory& d) {
  return fmt::format(
      "version {}: {} sites, {} establishments, {} agreements, {} people, {} keys, {} KiB",
      d.version, d.sites.size(), d.establishments.size(), d.agreements.size(), d.people.size(),
      d.keys.size(), (request_bytes(d) + 1023) / 1024);
}

/// Tells what is wrong, and what may be. @return The exit code.
int tell_check(const Globals& globals, const settings::DirectoryCheck& found) {
  const std::string& file = found.problems.file();
  if (globals.json) {
    Json row{{"file", file},
             {"problems", json_of(found.problems)},
             {"warnings", json_of(found.warnings)}};
    if (!found.problems.any()) {
      row["bytes"] = request_bytes(found.directory);
      row["level"] = level_min.value;  // every federation in service takes it
    }
    tell(globals, row, {});
  } else {
    print(found.problems, "");
    print(found.warnings, "warning: ");
  }
  return found.problems.any() ? int{Exit::configuration} : int{Exit::ok};
}

/// With what only the zones of this machine know.
Result<settings::DirectoryCheck> check_all(const std::string& file) {
  const UtcTime utc = utc_now();
  auto found = settings::check_directory(file, utc, zones::offset_at);
  if (!found || found->problems.any()) return found;
  Directory directory = found->directory;
  if (const auto zones = zones::expand_calendars(directory, utc); !zones) {
    found->problems.add(1, "calendar", zones.error().what, "a zone of the time zone database");
  }
  return found;
}

int check(const Globals& globals, const std::string& file) {
  const auto found = check_all(file);
  if (!found) return complain(found.error());
  const int code = tell_check(globals, *found);
  if (!globals.json && code == Exit::ok) {
    std::cout << file << ": no problem; " << summary(found->directory) << '\n';
  }
  return code;
}

int show(const Globals& globals) {
  const auto now = ask_for_directory(globals, false);
  if (!now) return complain(now.error());
  const Directory& d = now->directory;
  if (!globals.json) return std::cout << settings::write_directory(d), Exit::ok;
  tell(globals,
       {{"version", d.version},
        {"federation", d.federation},
        {"bytes", codec::encode_directory(d).size()},
        {"sites", d.sites.size()},
        {"groups", d.groups.size()},
        {"establishments", d.establishments.size()},
        {"agreements", d.agreements.size()},
        {"people", without_retired(d).people.size()},
        {"keys", d.keys.size()},
        {"protocols", d.protocols.size()}},
       {});
  return Exit::ok;
}

void warn_of_revocations(const Directory& live, const Directory& wanted) {
  for (const Key& key : wanted.keys) {
    const Key* known = key.person && !key.revoked ? live.key_with(key.key) : nullptr;
    if (!known || !known->revoked) continue;
    std::cerr << "warning: key " << key.id.value << " stays revoked: its owner needs a new one\n";
  }
}

/// Whose access the file ends or shortens: on purpose, or because it predates a change.
std::vector<std::string> lost_access(const Directory& live, const Directory& wanted) {
  std::vector<std::string> losses;
  for (const auto& [what, was, is] : presentation::earlier_ends(live, wanted)) {
    losses.push_back(fmt::format("shortens {}, from {} to {}{}", what, moment_text(was),
                                 moment_text(is), is <= utc_now() ? ": IT ENDS AT ONCE" : ""));
  }
  for (const Person& person : live.people) {
    if (!person.is_retired() && !wanted.person(person.id))
      losses.push_back("omits " + person.name +
                       ": applying it revokes their keys, tokens and accounts permanently");
  }
  for (const Key& key : live.keys) {
    const Person* owner = wanted.person(key.person);
    if (!owner || !key.is_good(utc_now()) || is_invitation(key) || wanted.key_with(key.key))
      continue;
    losses.push_back(fmt::format("omits key {} of {}: IT ENDS AT ONCE", key.id.value, owner->name));
  }
  return losses;
}

/// Scripts are not asked: they may apply a file of any version.
bool confirms_old_file(const Globals& globals, std::uint32_t version, std::uint32_t live_version) {
  if (globals.json || !::isatty(STDIN_FILENO) || !::isatty(STDOUT_FILENO)) return true;
  std::cout << "The file has version " << version << ", but the directory is at " << live_version
            << ": it may undo extensions or invitations.\n"
               "Take away the access that the warnings name? [y/N] "
            << std::flush;
  std::string answer;
  std::getline(std::cin, answer);
  return answer == "y" || answer == "Y" || answer == "yes";
}

/// What `wanted` would change in `live`. @errors also: it is another federation's.
Result<settings::DirectoryDiff> compare(const Directory& live, const Directory& wanted,
                                        const std::string& file) {
  if (wanted.federation != live.federation) {
    return Error{Errc::wrong_federation, file + " is for federation \"" + wanted.federation +
                                             "\", but this federation is \"" + live.federation +
                                             '"'};
  }
  auto found = settings::diff_directory(live, wanted, utc_now());
  if (!found) return found;
  for (const std::string& loss : lost_access(live, wanted))
    std::cerr << "warning: the file " << printable(loss) << '\n';
  warn_of_revocations(live, wanted);
  return found;
}

int diff(const Globals& globals, const std::string& file) {
  const auto wanted = settings::load_directory(file);
  if (!wanted) return complain(wanted.error());
  const auto now = ask_for_directory(globals, true);
  if (!now) return complain(now.error());
  const Directory& live = now->directory;
  const auto found = compare(live, *wanted, file);
  if (!found) return complain(found.error());
  if (globals.json) {
    tell(globals, diff_row(*found), {});
  } else {
    std::cout << diff_text(*found);
  }
  return Exit::ok;
}

/// After the difference was shown. @param row What is known so far, for JSON.
int carry_out(const Globals& globals, const Place& place, client::Client& client,
              const Directory& directory, Json row) {
  const auto answer = send_directory(globals, place, client, directory);
  if (!answer) return complain(answer.error());
  row["applied"] = true;
  row["version"] = directory.version;
  row["index"] = answer->index.value;
  tell(globals, row,
       fmt::format("directory version {} applied at index {}", directory.version,
                   answer->index.value));
  return Exit::ok;
}

int apply(const Globals& globals, const std::string& file, bool is_dry, bool anew) {
  const auto checked = check_all(file);
  if (!checked) return complain(checked.error());
  if (checked->problems.any()) return tell_check(globals, *checked);
  const auto now = ask_for_directory(globals, true);
  if (!now) return complain(now.error());
  const Directory& live = now->directory;
  Directory wanted = checked->directory;
  wanted.version = live.version + 1;
  if (const auto good = may_be_sent(wanted, file); !good) return complain(good.error());
  const auto found = compare(live, wanted, file);
  if (!found) return complain(found.error());
  Json row = diff_row(*found);
  row["warnings"] = json_of(checked->warnings);
  row["applied"] = false;
  row["version"] = live.version;
  if (!globals.json) {
    print(checked->warnings, "warning: ");
    std::cout << diff_text(*found) << std::flush;
  }
  if (!is_dry && (anew || !found->is_empty())) {
    const std::uint32_t version = checked->directory.version;
    const bool may_undo = version != live.version && !lost_access(live, wanted).empty();
    if (may_undo && !confirms_old_file(globals, version, live.version))
      return complain(bad_value("nothing was applied: start from `vigie directory show`")),
             Exit::usage;
    return carry_out(globals, now->place, *now->client, wanted, std::move(row));
  }
  if (globals.json || is_dry) {
    tell(globals, row, "nothing sent; the version stays " + std::to_string(live.version));
  }
  return Exit::ok;
}

/// Revocation is permanent, so a part of a name is not enough.
Result<Person> person_to_retire(const Directory& directory, const std::string& typed) {
  const auto is_named = [&](const Person& one) {
    return typed == std::to_string(one.id.value) ||
           (!one.is_retired() && !typed.empty() && (typed == one.name || typed == one.rpps));
  };
  if (std::ranges::count_if(directory.people, is_named) == 1) {
    return *std::ranges::find_if(directory.people, is_named);
  }
  return bad_value('"' + typed +
                   "\" is not the id, RPPS number or full name of exactly one "
                   "person: `vigie directory show` lists them");
}

int retire(const Globals& globals, const std::string& typed) {
  const auto now = ask_for_directory(globals, true);
  if (!now) return complain(now.error());
  const auto person = person_to_retire(now->directory, typed);
  if (!person) return complain(person.error());
  const auto answer =
      accepted(send_as_administrator(globals, now->place, *now->client, RetirePerson{person->id}));
  if (!answer) return complain(answer.error());
  const auto shifts = std::ranges::count_if(now->directory.roster, [&](const Shift& shift) {
    return shift.person == person->id && shift.until > utc_now();
  });
  tell(globals, {{"person", person->id.value}, {"name", person->name}, {"vacant_shifts", shifts}},
       fmt::format(
           "{} (id {}) is retired: all their keys, tokens and logins have ended; vacant shifts: {}",
           person->name, person->id.value, shifts));
  return Exit::ok;
}

}  // namespace

void add_directory(CLI::App& app, Globals& globals, int& code) {
  auto* directory = app.add_subcommand(
      "directory",
      "check, show or change the directory of centres, hospitals, people and agreements");
  directory->require_subcommand(1);
  auto file = std::make_shared<std::string>();
  auto* c = directory->add_subcommand(
      "check",
      "check a directory file; needs no running federation\nPrints FILE:LINE: for "
      "each problem (exit 78) and each warning (exit 0).");
  add_required(*c, "FILE", *file, "a directory.toml");
  c->callback([&, file] { code = check(globals, *file); });
  directory
      ->add_subcommand("show",
                       "print the live directory in the format that `apply` reads\nIt contains "
                       "public keys only.")
      ->callback([&] { code = show(globals); });
  auto* d = directory->add_subcommand(
      "diff",
      "show what a file would change\nPrints one line per item (+ added, - removed, "
      "~ changed), or \"no difference\".");
  add_required(*d, "FILE", *file, "a directory.toml; its `version` is ignored");
  d->callback([&, file] { code = diff(globals, *file); });
  auto* a = directory->add_subcommand(
      "apply",
      "replace the live directory with a file (administrator)\nChecks the file and "
      "prints the changes first. Exit 75: the directory changed in the meantime.");
  auto is_dry = std::make_shared<bool>(false);
  add_required(
      *a, "FILE", *file,
      "a directory.toml; a terminal asks before one of another `version` omits a person or a key, "
      "or brings an end forward");
  auto anew = std::make_shared<bool>(false);
  a->add_flag("--dry-run", *is_dry, "check the file and print the changes, but do not apply it");
  a->add_flag(
      "--anew", *anew,
      "apply the file even if nothing differs, so that the node expands the calendars again "
      "with the time zone data that it loaded at startup");
  a->callback([&, file, is_dry, anew] { code = apply(globals, *file, *is_dry, *anew); });
  auto* r = directory->add_subcommand(
      "retire",
      "end the access of a person who leaves (administrator)\nRevokes their keys, tokens and "
      "accounts permanently, and releases their exams and shifts.");
  auto* person = set_handler(*r, globals, code, retire);
  add_required(*r, "PERSON", *person, "id, RPPS number or full name");
}

}  // namespace vigie::cli
