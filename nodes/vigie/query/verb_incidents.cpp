// vigie incidents: what support has to look after; nothing clinical.
#include <algorithm>
#include <iostream>
#include <memory>
#include <optional>
#include <utility>

#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/query/incident_text.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace {

struct IncidentsOptions {
  std::string who, centre;
};

Result<replies::Incidents> ask_room(const Globals& globals, client::Client& client,
                                    client::RoomKind room) {
  const auto reply = std::make_shared<std::optional<QueryReply>>();
  client.send_query_to(room, {0, QueryKind::incidents, {}, {}},
                       [reply](const QueryReply& got) { *reply = got; });
  const auto waited =
      client.poll_until([&] { return reply->has_value(); }, 1_s * globals.patience_s);
  const Errc code = waited && *reply ? (*reply)->code : Errc::timeout;
  if (code != Errc::ok) return Error{code, std::string(errc_info(code).text)};
  return replies::read<replies::Incidents>(Json::parse((*reply)->json, nullptr, false));
}

void add_stored_reports(replies::Incidents& all, std::vector<replies::StoredIncident> rows,
                        const std::string& site) {
  for (replies::StoredIncident& row : rows) {
    row.site = site;
    all.kept.push_back(std::move(row));
  }
}

void add_local_incidents(const Globals& globals, const CentreSource& centre,
                         replies::Incidents& all) {
  const replies::LocalRoom& room = centre.status.local_room;
  if (room.exams == 0 || room.state == LocalState::closed) return;
  client::Client& client = *centre.client;
  (void)client.poll_until([&] { return client.local().room != 0; }, 1_s * other_centres_timeout_s);
  const auto local = ask_room(globals, client, client::RoomKind::local);
  if (!local) {
    std::cerr << "vigie: the local room of " << printable(centre.status.served_by)
              << " did not answer; its tasks are missing\n";
    return;
  }
  const auto append = [](auto& to, const auto& rows) {
    to.insert(to.end(), rows.begin(), rows.end());
  };
  append(all.late, local->late);
  append(all.parked, local->parked);
  append(all.deliveries, local->deliveries);
  append(all.images, local->images);
  append(all.tasks, local->tasks);
  append(all.refused, local->refused);
  if (local->moved) append(all.moved ? *all.moved : all.moved.emplace(), *local->moved);
  all.complete = all.complete && local->complete;
}

/// The shared room's incidents, with what each centre has only on its own disk.
Result<replies::Incidents> gather_incidents(const Globals& globals, const StatusSource& source) {
  const CentreSource& shared = source.freshest();
  auto all = ask_room(globals, *shared.client, client::RoomKind::shared);
  if (!all) return all;
  add_stored_reports(*all, std::exchange(all->kept, {}), shared.status.served_by);
  all->served_by = source.status.served_by;
  all->in_service = is_in_service(source.status);
  all->outstanding = source.status.outstanding;
  const auto add = [&](const CentreSource& centre) {
    add_local_incidents(globals, centre, *all);
    if (&centre == &shared) return;
    const auto own = ask_room(globals, *centre.client, client::RoomKind::shared);
    if (!own) return;
    add_stored_reports(*all, own->kept, centre.status.served_by);
    const auto is_own = [&](const auto& row) { return row.site == centre.status.served_by; };
    std::erase_if(all->links, is_own);
    std::ranges::copy_if(own->links, std::back_inserter(all->links), is_own);
  };
  add(source);
  for (const CentreSource& other : source.others) add(other);
  return all;
}

int incidents(const Globals& globals, const IncidentsOptions& options) {
  const auto place = options.who.empty() ? open_place(globals) : place_of(globals, options.who);
  const auto source =
      place ? ask_status(globals, *place, options.centre, globals.patience_s) : place.error();
  const auto got = source ? gather_incidents(globals, *source) : source.error();
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return print_json(to_json(*got)), Exit::ok;
  std::vector<std::string> lines = incident_lines(*got);
  if (!got->complete) lines.emplace_back("LIST CUT: at most 1,000 of each kind");
  if (!*got->in_service) {
    const replies::Status& shared = source->freshest().status;
    lines.push_back("NO SERVICE at " + *got->served_by +
                    (is_in_service(shared) ? ": the shared room's part is from " + shared.served_by
                                           : ": this list may be outdated"));
  }
  if (lines.empty()) lines.emplace_back("no incident");
  for (const std::string& line : lines) print_line(line);
  return Exit::ok;
}

}  // namespace

void add_incidents(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "incidents",
      "list current incidents, undelivered urgent reports first\nOne line each for undelivered "
      "reports, changes of side, waiting local exams, refused orders, failing HL7 links, centres "
      "that are out of "
      "service, overdue exams, missing images, open tasks and "
      "slowed senders. It shows no clinical data.");
  auto* options = set_handler(*verb, globals, code, incidents);
  add_person_option(*verb, options->who);
  verb->add_option("--centre", options->centre,
                   "ask only this centre (default: all that are needed)");
}

}  // namespace vigie::cli
