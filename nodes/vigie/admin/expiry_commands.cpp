#include "nodes/vigie/admin/expiry_commands.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

#include "config/settings/values.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/expiries.hpp"
#include "messages/workflow/extension.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct ExpiryFlags {
  int within = presentation::expiry_review_days;
  std::vector<std::string> names, kinds;
  std::string until;
  bool ended = false, is_dry = false;
};

Result<replies::ExpiryList> ask_expiries(const Globals& globals, client::Client& client, int days) {
  return ask<replies::ExpiryList>(globals, client, QueryKind::directory,
                                  fmt::format("expiries={}", days));
}

void print_expiries(const replies::ExpiryList& list) {
  std::vector<std::vector<std::string>> table = {{"ENDS", "STATE", "KIND", "OF", "DETAIL", "ID"}};
  for (const replies::Expiry& row : list.expiries) {
    const bool has_ended = row.until && row.until <= list.now;
    table.push_back(
        {row.until ? moment_text(row.until) : "",
         support::join_filled({has_ended ? "ENDED" : "", row.alerts ? "alert" : ""}, ", "),
         row.extras.name("kind", row.kind), row.subject, row.detail, row.id});
  }
  print_table(table);
}

int list_expiries(const Globals& globals, const ExpiryFlags& flags) {
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  const auto list = ask_expiries(globals, *node->client, flags.within);
  if (!list) return complain(list.error());
  if (globals.json || list->expiries.empty()) {
    tell(globals, to_json(*list), fmt::format("nothing ends within {} days", flags.within));
  } else {
    print_expiries(*list);
  }
  return Exit::ok;
}

bool names_expiry(const std::string& typed, const replies::Expiry& row) {
  if (row.person_id && typed == std::to_string(row.person_id.value)) return true;
  return typed == row.id || support::lower_case(typed) == support::lower_case(row.subject);
}

bool is_to_extend(const replies::Expiry& row, const ExpiryFlags& flags, UtcTime now) {
  if (row.id.empty()) return false;
  const auto is_kind = [&](const auto& kind) { return kind == "all" || kind == name_of(row.kind); };
  if (!flags.kinds.empty() && std::ranges::none_of(flags.kinds, is_kind)) return false;
  // The owner of something that has ended may have left.
  if (flags.names.empty()) return flags.ended || row.until > now;
  return std::ranges::any_of(flags.names,
                             [&](const auto& name) { return names_expiry(name, row); });
}

Result<void> keep_chosen(replies::ExpiryList& list, const ExpiryFlags& flags, UtcTime until) {
  std::erase_if(list.expiries, [&](const replies::Expiry& row) {
    return row.until >= until || !is_to_extend(row, flags, list.now);
  });
  for (const std::string& name : flags.names) {
    std::set<PersonId> owners;
    for (const replies::Expiry& row : list.expiries) {
      if (names_expiry(name, row)) owners.insert(row.person_id);
    }
    if (owners.size() > 1) return bad_value(name + ": several people have this name: give an id");
    if (owners.empty()) {
      return bad_value(
          fmt::format("{}: nothing of that name ends within {} days and before the new end: see "
                      "`vigie expiries`",
                      name, flags.within));
    }
  }
  return {};
}

int extend_expiries(const Globals& globals, const ExpiryFlags& flags) {
  if (flags.names.empty() && flags.kinds.empty())
    return complain(bad_value("name what to extend, or give --kind")), Exit::usage;
  const auto until = flags.until.empty() ? presentation::in_a_year(utc_now())
                                         : settings::parse_day_or_moment(flags.until);
  if (!until || *until <= utc_now())
    return complain(
        bad_value("--until " + flags.until + ": expected a future date, as YYYY-MM-DD"));
  const auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  auto list = ask_expiries(globals, *live->client, flags.within);
  if (!list) return complain(list.error());
  if (const auto chosen = keep_chosen(*list, flags, *until); !chosen)
    return complain(chosen.error());
  std::set<std::string> ids;
  for (const replies::Expiry& row : list->expiries) ids.insert(row.id);
  const auto next = presentation::extend(live->directory, ids, *until, list->now);
  if (!next) return complain(next.error());
  const bool applies = !flags.is_dry && !ids.empty();
  if (applies) {
    const auto sent = send_directory(globals, live->place, *live->client, *next);
    if (!sent) return complain(sent.error());
  }
  for (replies::Expiry& row : list->expiries) {
    row.until = row.id.starts_with("key:") ? *until : presentation::midnight_before(*until);
    row.alerts = false;
  }
  if (!globals.json && !ids.empty()) print_expiries(*list);
  tell(globals, {{"applied", applies}, {"expiries", replies::to_json(list->expiries)}},
       fmt::format("{}: {}", flags.is_dry ? "nothing sent; to extend" : "extended", ids.size()));
  return Exit::ok;
}

void add_within(CLI::App& subcommand, ExpiryFlags& flags) {
  subcommand
      .add_option("--within", flags.within, "days to look ahead, at least as far as `status`")
      ->check(CLI::Range(0, presentation::expiry_days_max))
      ->capture_default_str();
}

}  // namespace

void add_expiries(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand =
      app.add_subcommand("expiries",
                         "list everything that ends soon or has ended\nAccounts, keys, tokens, "
                         "qualifications, privileges, agreements, certificates, calendars and the "
                         "roster. Users who do not run the service see only their own.");
  add_within(*subcommand, *set_handler(*subcommand, globals, code, list_expiries));
}

void add_extend(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "extend",
      "extend many accounts, keys or rights at once (administrator)\nIt chooses among the rows of "
      "`vigie expiries`, and prints their new ends.\nvigie extend --kind account,key,token");
  auto* flags = set_handler(*subcommand, globals, code, extend_expiries);
  subcommand->add_option("NAME", flags->names, "a whole name, a person's id, or a row's id");
  subcommand->add_option("--kind", flags->kinds, "only these kinds")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(CLI::IsMember(
          {"all", "account", "key", "token", "qualification", "privilege", "agreement"}));
  add_within(*subcommand, *flags);
  subcommand->add_option("--until", flags->until,
                         "the new end: a date (midnight UTC), or for keys a time such as "
                         "2027-06-30T12:00+02:00 (default: in one year)");
  subcommand->add_flag("--ended", flags->ended, "also what has ended and is not named");
  subcommand->add_flag("--dry-run", flags->is_dry, "print the new ends, but change nothing");
}

}  // namespace vigie::cli
