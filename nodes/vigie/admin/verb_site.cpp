// vigie site add|promote|rejoin|move|remove: who is in the federation. The order is a command of an
// administrator, written into the log; whoever leads then changes the members, one at a time.
#include <chrono>
#include <iostream>
#include <optional>
#include <thread>

#include "config/settings/values.hpp"
#include "messages/replies/status.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/public_key_argument.hpp"

namespace vigie::cli {
namespace {

struct SiteFlags {
  std::string name;  ///< or NAME=HOST:PORT
  std::string key;
  std::string address;
  std::string code;
  int area = 0;
  std::string phone;
  int id = 0;
  int posts = 0;
  int priority = 0;
  int wait_s = 0;
};

Result<ChangeSite> order_of(SiteChange what, const SiteFlags& flags) {
  ChangeSite order;
  order.what = what;
  Site& site = order.site;
  const std::size_t equals = flags.name.find('=');
  site.name = flags.name.substr(0, equals);
  site.address = equals == std::string::npos ? flags.address : flags.name.substr(equals + 1);
  if (!settings::is_name(site.name)) {
    return Error{Errc::bad_value, "NAME: expected 1 to 32 characters of a-z, 0-9 and '-'"};
  }
  if (!site.address.empty()) {
    const auto address = settings::parse_connect(site.address);
    if (!address) {
      return bad_value("address " + site.address +
                       ": expected the HOST:PORT or [IPV6]:PORT at which other nodes reach it");
    }
    site.address = settings::text_of(*address);
  }
  if (!flags.key.empty()) {
    const auto key = public_key_argument("--key", flags.key);
    if (!key) return key.error();
    site.node_key = *key;
  }
  site.id = {static_cast<std::uint16_t>(flags.id)};
  site.code = flags.code;
  site.area = {static_cast<std::uint16_t>(flags.area)};
  site.phone = flags.phone;
  site.posts = static_cast<std::uint16_t>(flags.posts);
  site.priority = static_cast<std::int16_t>(flags.priority);
  return order;
}

/// The site's row of `vigie status`.
std::optional<replies::CentreStatus> row_of(const Globals& globals, client::Client& client,
                                            const std::string& name) {
  const auto status = ask<replies::Status>(globals, client, QueryKind::status);
  if (!status) return std::nullopt;
  for (const replies::CentreStatus& row : status->sites) {
    if (row.site == name) return row;
  }
  return std::nullopt;
}

/// Is the site what the order wants it to be?
bool is_done(SiteChange what, const std::optional<replies::CentreStatus>& row) {
  if (!row) return what == SiteChange::remove;
  switch (what) {
    case SiteChange::remove:
      return row->member == replies::MemberKind::none;
    case SiteChange::promote:
      return row->member == replies::MemberKind::voter;
    default:
      return row->member == replies::MemberKind::learner && row->wanted == Membership::learner;
  }
}

int wait_for(const Globals& globals, client::Client& client, SiteChange what,
             const std::string& name, int seconds) {
  const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(seconds);
  while (!is_done(what, row_of(globals, client, name))) {
    if (std::chrono::steady_clock::now() >= end) {
      std::cerr << "vigie: site " << name << ": the change is recorded but did not complete within "
                << seconds << " s: check `vigie status`\n";
      return try_again;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
  }
  return Exit::ok;
}

int move_centre(const Globals& globals, const SiteFlags& flags) {
  const auto order = order_of(SiteChange::none, flags);
  if (!order) return complain(order.error());
  const MoveSite move{order->site.name, order->site.address};
  const auto address = settings::parse_connect(move.address);
  if (!address || settings::is_any_address(*address)) {
    return complain(bad_value(flags.name + ": expected NAME=HOST:PORT, with a reachable HOST"));
  }
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  const auto answer = accepted(send_as_administrator(globals, node->place, *node->client, move));
  if (!answer) return complain(answer.error());
  tell(globals, {{"site", move.site}, {"address", move.address}, {"index", answer->index.value}},
       "site " + move.site + ": the other nodes now connect to " + move.address + " (index " +
           std::to_string(answer->index.value) +
           ")\nIts node is out of service until it listens there: set peer_listen and restart it.");
  return Exit::ok;
}

int change_site(const Globals& globals, SiteChange what, const SiteFlags& flags) {
  const auto order = order_of(what, flags);
  if (!order) return complain(order.error());
  const auto node = open_connection(globals);
  if (!node) return complain(node.error());
  const auto answer = accepted(send_as_administrator(globals, node->place, *node->client, *order));
  if (!answer) return complain(answer.error());
  const int waited = flags.wait_s > 0
                         ? wait_for(globals, *node->client, what, order->site.name, flags.wait_s)
                         : int{Exit::ok};
  const auto row = row_of(globals, *node->client, order->site.name);
  const std::string member = row ? row->extras.name("member", row->member) : "none";
  const int id = row ? row->id.value : 0;
  std::string text = "site " + order->site.name +
                     (id > 0 ? " (id " + std::to_string(id) + ")" : "") + ": ordered at index " +
                     std::to_string(answer->index.value) + ", now " + member;
  if (!answer->text.empty()) text += "\nwarning: " + answer->text;
  tell(globals,
       {{"site", order->site.name},
        {"id", id},
        {"index", answer->index.value},
        {"member", member},
        {"warning", answer->text}},
       text);
  return waited;
}

}  // namespace

void add_site(CLI::App& app, Globals& globals, int& code) {
  auto* site = app.add_subcommand(
      "site", "add, promote, move or remove a centre while the federation runs (administrator)");
  site->require_subcommand(1);
  const auto make = [&](SiteChange what, const char* verb, const char* help) {
    auto flags = std::make_shared<SiteFlags>();
    auto* sub = site->add_subcommand(verb, help);
    sub->add_option("--wait", flags->wait_s,
                    "seconds to wait for completion (exit 75: still pending)")
        ->check(CLI::Range(0, 3600));
    sub->callback([&globals, &code, what, flags] { code = change_site(globals, what, *flags); });
    return std::pair{sub, flags};
  };
  const auto [add, a] = make(SiteChange::add, "add",
                             "add a centre as a learner, which receives the log but does not vote");
  add_required(*add, "CENTRE", a->name,
               "NAME=HOST:PORT: its name, and the address at which the other nodes reach it");
  add_required(*add, "--key", a->key, "its public key (`vigie key show`), or a file with it");
  add_required(*add, "--code", a->code, "three letters that start its exam numbers");
  add->add_option("--id", a->id, "its number, as in its site.toml (default: the next free one)")
      ->check(CLI::Range(1, 64));
  add->add_option("--area", a->area, "id of the [[area]] it is in, for \"territory first\"")
      ->check(CLI::Range(1, 65535));
  add->add_option("--posts", a->posts, "number of reading workstations")
      ->check(CLI::Range(0, 1000));
  add->add_option("--phone", a->phone, "its on-call phone number");
  add->add_option("--priority", a->priority, "leadership priority; the highest is preferred")
      ->check(CLI::Range(0, 100));
  const auto [promote, p] = make(
      SiteChange::promote, "promote",
      "make a learner a voter\nCompletes once its log has caught up and its archive is verified.");
  add_required(*promote, "NAME", p->name, "the site");
  const auto [rejoin, r] =
      make(SiteChange::rejoin, "rejoin",
           "readmit a centre that lost its data, as a learner\nSee ops/docs/runbook-rejoin.md");
  add_required(*rejoin, "NAME", r->name, "the site");
  rejoin->add_option("--key", r->key, "its new public key, if it has one, or a file with it");
  rejoin->add_option("--address", r->address, "HOST:PORT, if it moved");
  auto* move = site->add_subcommand(
      "move",
      "change the address at which the other nodes reach a centre\nThe centre keeps its data and "
      "its vote. See ops/docs/runbook-new-centre.md");
  auto* moved = set_handler(*move, globals, code, move_centre);
  add_required(*move, "CENTRE", moved->name, "NAME=HOST:PORT: its name and its new address");
  const auto [remove, x] =
      make(SiteChange::remove, "remove", "remove a centre; its id is never reused");
  add_required(*remove, "NAME", x->name, "the site");
}

}  // namespace vigie::cli
