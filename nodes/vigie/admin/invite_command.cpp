#include "nodes/vigie/admin/invite_command.hpp"

#include <algorithm>
#include <memory>
#include <nlohmann/json.hpp>

#include "config/settings/values.hpp"
#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "nodes/invitation/plan.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct InviteFlags {
  invitation::Invitee invitee;
  std::string board;
};

/// Where `vigie install` puts the board of the person's centre.
std::string installed_board(const Live& live, const Person& person) {
  const auto& centres = live.place.client.centres;
  const Site* site = live.directory.site(person.site);
  const auto home = std::ranges::find(centres, site ? site->name : "", &settings::Centre::site);
  settings::Endpoint address = (home == centres.end() ? centres.front() : *home).address;
  address.port = 7403;
  return "https://" + settings::text_of(address);
}

int invite(const Globals& globals, const InviteFlags& flags) {
  if (!flags.board.empty() && !is_web_url(flags.board)) {
    return complain(bad_value("--board: expected an address such as https://garde.example.org"));
  }
  const auto live = ask_for_directory(globals, true);
  if (!live) return complain(live.error());
  client::Client& client = *live->client;
  const auto plan =
      invitation::plan(live->directory, client.welcome().level, flags.invitee, utc_now());
  if (!plan) return complain(plan.error());
  const auto session = attach(globals, client, {live->place.client.person, Role::administrator});
  if (!session) return complain(session.error());
  for (const Command& command : plan->commands) {
    const auto answer = accepted(send(globals, client, **session, command));
    if (!answer) return complain(answer.error());
  }
  const std::string board(support::trim(flags.board, "/"));
  const std::string link =
      (board.empty() ? installed_board(*live, plan->person) : board) + plan->path;
  tell(globals,
       {{"link", link}, {"person", plan->person.name}, {"until", support::iso_utc(plan->until)}},
       link + "\nSend this link to " + plan->person.name +
           " only: it gives their access. It works once, until " + moment_text(plan->until) + '.');
  return Exit::ok;
}

}  // namespace

void add_invite(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "invite",
      "print a link with which a person creates their account (administrator)\nThe link works "
      "once, for 72 hours, and replaces the person's earlier links. With --rpps and --centre, a "
      "new radiologist is added to the directory first.");
  auto* flags = set_handler(*subcommand, globals, code, invite);
  add_required(*subcommand, "PERSON", flags->invitee.person, "a whole name, or an id");
  subcommand->add_option("--rpps", flags->invitee.rpps, "a new radiologist's RPPS number");
  subcommand->add_option("--centre", flags->invitee.centre, "their home centre");
  subcommand->add_option("--modalities", flags->invitee.modalities,
                         "what they may read (default: CT,MR,CR,DX)");
  subcommand->add_option("--regulator-until", flags->invitee.regulator_until,
                         "they also regulate, with a qualification that ends on this date");
  subcommand->add_option("--roles", flags->invitee.roles,
                         "a new person's other roles, such as duty_head,site_lead or auditor");
  subcommand->add_option("--board", flags->board,
                         "the board's address (default: port 7403 of the person's centre)");
}

}  // namespace vigie::cli
