#include "nodes/vigie/query/local_command.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace {

std::string who_confirms(const replies::LocalRoom& reply) {
  if (reply.may_confirm.value_or(false)) {
    return "check by phone that the other centres are out of reach, then run `vigie local confirm`";
  }
  const std::string names = reply.confirmers ? support::join(*reply.confirmers, ", ") : "";
  return "ask " + (names.empty() ? "its site lead, a duty head or one of its readers" : names);
}

std::string obstacle_text(const std::string& code) {
  if (code == "level_too_low")
    return "its data is below level 12, and rises once a quorum runs 0.4.0 or later";
  if (code == "out_of_federation") return "its node is starting, quarantined or removed";
  if (code == "disk_stalled") return "its disk has stalled";
  return code == "journal_unusable" ? "the journal of its local room cannot be used" : code;
}

struct LocalOptions {
  std::string action, who, centre;
};

bool is_concerned(const CentreReply& centre, const std::string& action) {
  const auto room = replies::read<replies::LocalRoom>(centre.json);
  const bool is_cut_off = !centre.client->news().has_leader && room.unavailable.empty();
  if (action == "confirm") return is_cut_off;
  return has_local_work(room) || (is_cut_off && action.empty());
}

/// The first centre of the client file, unless the action concerns only another. Empty: any.
Result<std::string> choose_centre(const Globals& globals, const Place& place,
                                  const std::string& action) {
  if (place.client.centres.size() < 2) return std::string();
  std::vector<std::string> all, concerned;
  for (const settings::Centre& centre : place.client.centres) all.push_back(centre.site);
  Globals brief = globals;
  if (action.empty()) brief.patience_s = std::min(brief.patience_s, other_centres_timeout_s);
  const auto home = ask_each(globals, place, {all.front()}, QueryKind::local);
  if (!home.empty() && is_concerned(home.front(), action)) return all.front();
  for (const CentreReply& other :
       ask_each(brief, place, {all.begin() + 1, all.end()}, QueryKind::local)) {
    if (is_concerned(other, action)) concerned.push_back(other.client->welcome().site_name);
  }
  if (concerned.empty()) return home.empty() ? std::string() : all.front();
  if (concerned.size() == 1 || action.empty()) return concerned.front();
  return bad_value("name one of " + support::join(concerned, ", ") + " with --centre");
}

Error local_refusal(const std::string& site, const std::string& action, Error error) {
  if (action.empty()) return error;
  if (error.code == Errc::wrong_state) {
    error.what = site +
                 (action == "confirm" ? " is in service, or cannot work alone"
                                      : " is still cut off, or has no local room") +
                 "; see `vigie local`, and --centre for another centre";
  } else if (error.code == Errc::unauthorised) {
    error.what = "only the site lead of " + site +
                 " or a duty head can do this, or a reader in their absence; see `vigie local`";
  }
  return error;
}

int run_local(const Globals& globals, const LocalOptions& options) {
  const std::string& action = options.action;
  auto place = options.who.empty() ? open_place(globals) : place_of(globals, options.who);
  if (!place) return complain(place.error());
  const auto centre =
      options.centre.empty() ? choose_centre(globals, *place, action) : options.centre;
  if (!centre) return complain(centre.error()), Exit::usage;
  if (!centre->empty()) {
    if (const auto kept = keep_only(*place, *centre); !kept)
      return complain(kept.error()), Exit::usage;
  }
  const auto client = connect(globals, *place);
  if (!client) return complain(client.error());
  const std::string site = (*client)->welcome().site_name;
  const auto reply = ask<replies::LocalRoom>(globals, **client, QueryKind::local,
                                             action.empty() ? "{}" : Json{{action, true}}.dump());
  if (!reply) return complain(local_refusal(site, action, reply.error()));
  const CentreNews& news = (*client)->news();
  const std::string cut_off_since = news.has_leader ? "" : clock_text(news.since);
  if (!globals.json) return print_line(local_room_text(site, *reply, cut_off_since)), Exit::ok;
  Json row = to_json(*reply);
  row["site"] = site;
  row["cut_off_since"] = cut_off_since;
  return print_json(row), Exit::ok;
}

}  // namespace

std::string local_room_text(const std::string& site, const replies::LocalRoom& reply,
                            const std::string& cut_off_since) {
  const bool has_room = reply.state == LocalState::open || reply.state == LocalState::returning;
  std::string text =
      site + (has_local_work(reply) ? ": " + local_work_summary(reply) : " is not working alone");
  if (!cut_off_since.empty()) text += "\nit has been cut off since " + cut_off_since;
  if (reply.state == LocalState::open) {
    if (!reply.confirmed_by.empty()) text += "\nconfirmed by " + reply.confirmed_by;
    text += "\nits copy of the shared room dates from " + seconds_text(reply.shared_as_of);
  } else if (!has_room && !reply.unavailable.empty()) {
    text += "\nit cannot work alone: " + obstacle_text(reply.unavailable) + " (" +
            reply.unavailable + ')';
  } else if (!has_room && (!cut_off_since.empty() || reply.state == LocalState::awaiting)) {
    text += "\nits hospitals get no answer: " + who_confirms(reply);
  }
  if (!reply.outstanding) return text;
  for (const replies::Outstanding& row : *reply.outstanding) text += '\n' + explain(row).what;
  return text;
}

void add_local(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "local",
      "show whether a centre works alone, open its local room, or end it\nA centre that is cut off "
      "opens a local waiting room, by itself or after `vigie local confirm`.");
  auto* options = set_handler(*subcommand, globals, code, run_local);
  subcommand
      ->add_option("action", options->action,
                   "`confirm`: open the local room now, at any time during a cut. `return`: once "
                   "in service, close it without waiting for a steady link")
      ->check(CLI::IsMember({"confirm", "return"}));
  add_person_option(*subcommand, options->who);
  subcommand->add_option(
      "--centre", options->centre,
      "ask this centre (default: the first that is cut off or has a local room)");
}

}  // namespace vigie::cli
