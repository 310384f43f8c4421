#include "nodes/vigie/admin/invite_command.hpp"

#include <algorithm>
#include <fstream>
#include <iostream>
#include <nlohmann/json.hpp>
#include <set>

#include "config/settings/values.hpp"
#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "nodes/invitation/plan.hpp"
#include "nodes/vigie/admin/key_update.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct InviteFlags {
  invitation::Invitee invitee;
  std::string board, list;
};

/// Where `vigie install` puts the board of the person's centre, or of their hospital's.
std::string installed_board(const Live& live, const Person& person) {
  const auto& centres = live.place.client.centres;
  const Establishment* hospital = live.directory.establishment(person.establishment);
  const bool follows_hospital = !person.site && hospital && !hospital->doors.empty();
  const Site* site = live.directory.site(follows_hospital ? hospital->doors.front() : person.site);
  const auto home = std::ranges::find(centres, site ? site->name : "", &settings::Centre::site);
  settings::Endpoint address = (home == centres.end() ? centres.front() : *home).address;
  address.port = 7403;
  return "https://" + settings::text_of(address);
}

using InvitationPlans = std::vector<invitation::Plan>;

/// Leaves out those who have a valid account, so the same file can be used for the latecomers.
Result<InvitationPlans> plan_list(const Globals& globals, const Live& live,
                                  const std::string& file) {
  std::ifstream lines(file);
  if (!lines) return Error{Errc::not_found, file + ": cannot be read"};
  const auto accounts = account_keys(globals, live);
  if (!accounts) return accounts.error();
  std::set<PersonId> done;
  for (const Key& key : live.directory.keys) {
    if (accounts->contains(key.id) && key.is_good(utc_now())) done.insert(key.person);
  }
  InvitationPlans plans;
  for (std::string line; std::getline(lines, line);) {
    invitation::Invitee invitee;
    invitee.person = support::trim(std::string_view(line).substr(0, line.find('\t')));
    if (invitee.person.empty()) continue;
    const auto plan = invitation::plan(live.directory, invitee, utc_now());
    if (!plan) return Error{plan.error().code, file + ": " + plan.error().what};
    if (done.insert(plan->person.id).second) plans.push_back(*plan);
  }
  return plans;
}

Result<InvitationPlans> plan_all(const Globals& globals, const Live& live,
                                 const InviteFlags& flags) {
  if (!flags.list.empty()) return plan_list(globals, live, flags.list);
  const auto plan = invitation::plan(live.directory, flags.invitee, utc_now());
  if (!plan) return plan.error();
  return InvitationPlans{*plan};
}

int invite(const Globals& globals, const InviteFlags& flags) {
  if (flags.list.empty() && flags.invitee.person.empty()) {
    return complain(bad_value("PERSON or --list is required")), Exit::usage;
  }
  if (!flags.board.empty() && !is_web_url(flags.board)) {
    return complain(bad_value("--board: expected an address such as https://garde.example.org"));
  }
  const auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  client::Client& client = *live->client;
  const auto plans = plan_all(globals, *live, flags);
  if (!plans) return complain(plans.error());
  const auto session = attach(globals, client, {live->place.client.person, Role::administrator});
  if (!session) return complain(session.error());
  const std::string board(support::trim(flags.board, "/"));
  for (const invitation::Plan& plan : *plans) {
    for (const Command& command : plan.commands) {
      const auto answer = accepted(send(globals, client, **session, command));
      if (!answer) return complain(answer.error());
    }
    const std::string link =
        (board.empty() ? installed_board(*live, plan.person) : board) + plan.path;
    const std::string advice = "\nSend this link to " + plan.person.name +
                               " only: it gives their access. It works once, until " +
                               moment_text(plan.until) + '.';
    tell(globals,
         {{"link", link}, {"person", plan.person.name}, {"until", support::iso_utc(plan.until)}},
         flags.list.empty() ? link + advice
                            : person_line(live->directory, plan.person) + '\t' + link);
  }
  if (!flags.list.empty()) std::cerr << "invited, for 72 hours: " << plans->size() << '\n';
  return Exit::ok;
}

}  // namespace

void add_invite(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "invite",
      "print a link with which a person creates their account (administrator)\nThe link works "
      "once, for 72 hours, and replaces the person's earlier links. With --roles, or a "
      "radiologist's --rpps and --centre, a "
      "new person is added to the directory first.\nvigie invite NAME --roles requester --hospital "
      "ch-gap");
  auto* flags = set_handler(*subcommand, globals, code, invite);
  subcommand->add_option("PERSON", flags->invitee.person, "a whole name, or an id");
  subcommand->add_option("--rpps", flags->invitee.rpps,
                         "a new person's RPPS number; a reader needs one");
  subcommand->add_option("--centre", flags->invitee.centre, "their home centre");
  subcommand->add_option("--modalities", flags->invitee.modalities,
                         "what they may read (default: CT,MR,CR,DX)");
  subcommand->add_option("--regulator-until", flags->invitee.regulator_until,
                         "they also regulate, with a qualification that ends on this date");
  subcommand->add_option(
      "--roles", flags->invitee.roles,
      "a new person's roles, such as requester, technologist or reader,duty_head");
  subcommand->add_option("--hospital", flags->invitee.hospital,
                         "the hospital to which they are limited");
  subcommand->add_option("--area", flags->invitee.area, "the area of the role agency");
  subcommand
      ->add_option("--list", flags->list,
                   "a file with one name or id on each line: invites those who have no valid "
                   "account, and prints a tab-separated table of their links")
      ->excludes("PERSON", "--rpps", "--centre", "--modalities", "--regulator-until", "--roles",
                 "--hospital", "--area");
  subcommand->add_option("--board", flags->board,
                         "the board's address (default: port 7403 of the person's centre)");
}

}  // namespace vigie::cli
