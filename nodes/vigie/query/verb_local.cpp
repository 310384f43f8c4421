#include "nodes/vigie/query/verb_local.hpp"

#include <CLI/CLI.hpp>
#include <nlohmann/json.hpp>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/hours.hpp"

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
  if (code == "level_too_low") return "the federation is below level 9";
  if (code == "out_of_federation") return "its node is starting, quarantined, halted or removed";
  return code == "journal_unusable" ? "the journal of its local room cannot be opened" : code;
}

std::string closed_text(const std::string& site, const std::string& obstacle,
                        const std::string& cut) {
  const std::string state = site + (cut.empty() ? "" : " has been cut off since " + cut + ", and") +
                            " is not working alone";
  if (!obstacle.empty()) {
    return state + ", and cannot: " + obstacle_text(obstacle) + " (" + obstacle + ')';
  }
  if (cut.empty()) return state;
  return state +
         " yet: the cut must first last timing.work_alone_after (1 min by default). Until then "
         "its hospitals get no answer";
}

}  // namespace

std::string local_room_text(const std::string& site, const replies::LocalRoom& reply,
                            const std::string& cut_off_since) {
  const std::string since = " since " + seconds_text(reply.since);
  const std::string exams = "\nexams in the local waiting room: " + std::to_string(reply.exams);
  if (reply.state == LocalState::awaiting) {
    return site + " is cut off, and has awaited a confirmation to work alone" + since + ": " +
           who_confirms(reply);
  }
  if (reply.state == LocalState::returning) {
    return site + " has been returning to the federation" + since + exams;
  }
  if (reply.state == LocalState::open) {
    const std::string& by = reply.confirmed_by;
    return site + " has been working alone" + since + (by.empty() ? "" : ", confirmed by " + by) +
           exams + "\nits copy of the shared room dates from " + seconds_text(reply.shared_as_of);
  }
  return closed_text(site, reply.unavailable, cut_off_since);
}

namespace {

Error confirmation_refusal(const std::string& site, Error error) {
  if (error.code == Errc::wrong_state) {
    error.what = site + " does not await a confirmation; see `vigie local`";
  } else if (error.code == Errc::unauthorised) {
    error.what = "only the site lead of " + site +
                 " or a duty head can confirm, or a reader in their absence; see `vigie local`";
  }
  return error;
}

int run_local(const Globals& globals, const std::string& who, bool confirms) {
  const auto node = open_connection(globals, who);
  if (!node) return complain(node.error());
  const std::string site = node->client->welcome().site_name;
  const auto reply = ask<replies::LocalRoom>(globals, *node->client, QueryKind::local,
                                             confirms ? R"({"confirm":true})" : "{}");
  if (!reply) return complain(confirms ? confirmation_refusal(site, reply.error()) : reply.error());
  const CentreNews& news = node->client->news();
  const std::string cut_off_since = news.has_leader ? "" : clock_text(news.since);
  if (globals.json) {
    Json row = to_json(*reply);
    row["site"] = site;
    row["cut_off_since"] = cut_off_since;
    print_json(row);
  } else if (confirms && reply->state == LocalState::awaiting) {
    print_line(site + " is opening its local waiting room");
  } else {
    print_line(local_room_text(site, *reply, cut_off_since));
  }
  return Exit::ok;
}

}  // namespace

void add_local(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "local",
      "show whether a centre works alone, or confirm that it may\nIt asks the first centre of the "
      "client file that answers. A centre that is cut off opens a local waiting room, by itself or "
      "after `vigie local confirm`.");
  auto who = std::make_shared<std::string>();
  auto action = std::make_shared<std::string>();
  verb->add_option("action", *action,
                   "`confirm`: let the centre work alone until it is reconnected")
      ->check(CLI::IsMember({"confirm"}));
  verb->add_option("--person", *who,
                   "act as this person: id or name (default: the client file's owner)");
  verb->callback([&, who, action] { code = run_local(globals, *who, !action->empty()); });
}

}  // namespace vigie::cli
