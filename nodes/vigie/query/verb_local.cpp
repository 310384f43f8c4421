#include "nodes/vigie/query/verb_local.hpp"

#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

std::string who_confirms(const Json& reply) {
  if (reply.value("may_confirm", false)) {
    return "check by phone that the other centres are out of reach, then run `vigie local confirm`";
  }
  std::string names;
  for (const Json& name : reply.value("confirmers", Json::array())) {
    names += (names.empty() ? "" : ", ") + text_of(name);
  }
  return "ask " + (names.empty() ? "its site lead, a duty head or one of its readers" : names);
}

std::string obstacle_text(const std::string& code) {
  if (code == "level_too_low") return "the federation is below level 9";
  if (code == "out_of_federation") return "its node is starting, quarantined, halted or removed";
  return code == "journal_unusable" ? "the journal of its local room cannot be opened" : code;
}

std::string closed_text(const std::string& site, const Json& reply) {
  const std::string obstacle = field(reply, "unavailable"), cut = field(reply, "cut_off_since");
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

std::string local_room_text(const std::string& site, const Json& reply) {
  const std::string state = field(reply, "state"), since = " since " + clock(reply, "since");
  const std::string exams = "\nexams in the local waiting room: " + field(reply, "exams");
  if (state == name_of(LocalState::awaiting)) {
    return site + " is cut off, and has awaited a confirmation to work alone" + since + ": " +
           who_confirms(reply);
  }
  if (state == name_of(LocalState::returning)) {
    return site + " has been returning to the federation" + since + exams;
  }
  if (state == name_of(LocalState::open)) {
    const std::string by = field(reply, "confirmed_by");
    return site + " has been working alone" + since + (by.empty() ? "" : ", confirmed by " + by) +
           exams + "\nits copy of the shared room dates from " + clock(reply, "shared_as_of");
  }
  return closed_text(site, reply);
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
  const auto place = who.empty() ? open_place(globals) : place_of(globals, who);
  if (!place) return complain(place.error());
  const auto client = connect(globals, *place);
  if (!client) return complain(client.error());
  const std::string site = (*client)->welcome().site_name;
  const auto reply =
      ask(globals, **client, QueryKind::local, confirms ? R"({"confirm":true})" : "{}");
  if (!reply) return complain(confirms ? confirmation_refusal(site, reply.error()) : reply.error());
  Json row = *reply;
  row["site"] = site;
  const CentreNews& news = (*client)->news();
  row["cut_off_since"] = news.has_leader ? std::string() : clock_text(news.since);
  const bool is_opening = confirms && field(row, "state") == name_of(LocalState::awaiting);
  std::cout << (globals.json ? row.dump(2)
                : is_opening ? site + " is opening its local waiting room"
                             : local_room_text(site, row))
            << '\n';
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
