#include "nodes/vigie/query/status_source.hpp"

#include <algorithm>
#include <iostream>
#include <iterator>
#include <tuple>
#include <utility>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace {

/// One of the queries that run in parallel. Its callbacks share it with ask_each().
struct ParallelQuery {
  Json json;
  bool is_over = false;
};

std::shared_ptr<ParallelQuery> start_query(client::Client& client, QueryKind kind) {
  auto query = std::make_shared<ParallelQuery>();
  client.on_connection = [query](const client::ConnectionNews& news) {
    if (!news.up) query->is_over = true;
  };
  client.query(kind, {}, [query](const QueryReply& reply) {
    query->is_over = true;
    if (reply.code == Errc::ok) query->json = Json::parse(reply.json, nullptr, false);
  });
  return query;
}

/// The centres that may know what `status` lacks.
std::vector<std::string> centres_to_ask(const Place& place, const replies::Status& status) {
  std::vector<std::string> names;
  for (const settings::Centre& centre : place.client.centres) {
    const auto row = std::ranges::find(status.sites, centre.site, &replies::CentreStatus::site);
    const bool is_calm = row == status.sites.end() || (is_in_service(*row) && row->local_room &&
                                                       !has_local_work(*row->local_room));
    if (centre.site != status.served_by && !(is_calm && status.in_service))
      names.push_back(centre.site);
  }
  return names;
}

bool answers_for_itself(const replies::Status& status) {
  const auto own = std::ranges::find(status.sites, status.served_by, &replies::CentreStatus::site);
  const bool is_cut_off = own != status.sites.end() && own->mode == replies::CentreMode::cut_off;
  return is_cut_off || has_local_work(status.local_room);
}

/// @param is_freshest The shared room's rows are taken from `other` too.
void merge_status(replies::Status& status, const replies::Status& other, bool is_freshest) {
  const auto own = std::ranges::find(other.sites, other.served_by, &replies::CentreStatus::site);
  const auto row = std::ranges::find(status.sites, other.served_by, &replies::CentreStatus::site);
  if (own == other.sites.end() || row == status.sites.end()) return;
  const bool is_unreachable = row->service_problem == replies::ServiceProblem::unreachable;
  if (is_unreachable && own->mode == replies::CentreMode::cut_off) {
    row->service_problem = own->service_problem;  // its node is running
  } else if (!status.in_service && other.in_service) {
    const Millis last_contact = row->last_contact_ms;
    *row = *own;
    row->last_contact_ms = last_contact;
  }
  row->local_room = other.local_room;
  const auto knows_better = [&](const replies::Outstanding& one) {
    const bool is_shared = one.site.empty() || one.kind == replies::OutstandingKind::resend;
    return is_shared ? is_freshest : one.site == other.served_by;
  };
  std::erase_if(status.outstanding, knows_better);
  std::ranges::copy_if(other.outstanding, std::back_inserter(status.outstanding), knows_better);
  std::ranges::stable_sort(status.outstanding, {}, [](const replies::Outstanding& one) {
    return std::tuple(one.kind, one.urgency, one.since);
  });
}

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

/// The due waits of each centre's local room.
using LocalWaits = std::vector<std::pair<const CentreSource*, std::vector<replies::WaitGroup>>>;

void add_local_incidents(const Globals& globals, const CentreSource& centre,
                         replies::Incidents& all, LocalWaits& waits) {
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
  waits.emplace_back(&centre, local->waits);
  if (local->moved) append(all.moved ? *all.moved : all.moved.emplace(), *local->moved);
  all.complete = all.complete && local->complete;
}

/// The shared room's incidents, with what each centre has only on its own disk.
Result<replies::Incidents> gather_incidents(const Globals& globals, const StatusSource& source,
                                            LocalWaits& local_waits) {
  const CentreSource& shared = source.freshest();
  auto all = ask_room(globals, *shared.client, client::RoomKind::shared);
  if (!all) return all;
  add_stored_reports(*all, std::exchange(all->kept, {}), shared.status.served_by);
  all->served_by = source.status.served_by;
  all->in_service = source.status.in_service;
  all->outstanding = source.status.outstanding;
  const auto add = [&](const CentreSource& centre) {
    add_local_incidents(globals, centre, *all, local_waits);
    if (&centre == &shared) return;
    const auto own = ask_room(globals, *centre.client, client::RoomKind::shared);
    if (!own) return;
    add_stored_reports(*all, own->kept, centre.status.served_by);
    const auto is_own = [&](const auto& row) { return row.site == centre.status.served_by; };
    std::erase_if(all->links, is_own);
    std::ranges::copy_if(own->links, std::back_inserter(all->links), is_own);
    const auto is_its = [&](const auto& row) { return row.centre == centre.status.served_by; };
    std::erase_if(all->findings, is_its);
    std::ranges::copy_if(own->findings, std::back_inserter(all->findings), is_its);
  };
  add(source);
  for (const CentreSource& other : source.others) add(other);
  return all;
}

/// ProblemFacts has room for one local room, so each is judged with its own centre's status.
std::vector<replies::Problem> all_problems(presentation::ProblemFacts facts,
                                           const LocalWaits& local_waits) {
  std::vector<replies::Problem> found;
  for (const auto& [centre, waits] : local_waits) {
    const std::string& name = centre->status.served_by;
    presentation::ProblemFacts own{centre->status, std::nullopt, facts.now};
    own.local_incidents.emplace().waits = waits;
    std::ranges::copy_if(problems(own), std::back_inserter(found), [&](const auto& row) {
      return row.centre == name && row.kind.ends_with("_waits");
    });
    std::erase_if(facts.status.outstanding, [&](const replies::Outstanding& summary) {
      return summary.kind == replies::OutstandingKind::local_wait && summary.site == name;
    });
  }
  std::ranges::copy(problems(facts), std::back_inserter(found));
  std::ranges::stable_sort(found, {}, [](const replies::Problem& one) {
    return std::tuple(one.severity, one.urgency.value_or(Urgency::p3), one.since);
  });
  return found;
}

}  // namespace

Result<replies::Incidents> add_problems(const Globals& globals, StatusSource& source) {
  LocalWaits local_waits;
  auto incidents = gather_incidents(globals, source, local_waits);
  presentation::ProblemFacts facts{source.status, std::nullopt, utc_now()};
  if (incidents) facts.incidents = *incidents;
  // A hospital's or an auditor's key may judge only the centres.
  facts.may_list_incidents = incidents || incidents.error().code != Errc::unauthorised;
  const replies::Status& shared = source.freshest().status;
  facts.status.duty = shared.duty;
  source.status.problems = all_problems(facts, local_waits);
  for (replies::Problem& row : *source.status.problems) {
    if (row.kind == "no_service" && shared.in_service)
      row.runbook = "ops/docs/runbook-alerts.md#vigiecutoff";
  }
  if (!incidents) return incidents;
  incidents->problems = source.status.problems;
  for (const auto& [centre, waits] : local_waits) incidents->waits.append_range(waits);
  return incidents;
}

Result<void> keep_only(Place& place, const std::string& centre) {
  std::string known;
  for (const settings::Centre& c : place.client.centres) known += ' ' + c.site;
  std::erase_if(place.client.centres, [&](const settings::Centre& c) { return c.site != centre; });
  if (!place.client.centres.empty()) return {};
  return bad_value("no centre \"" + centre + "\" in " + place.file.string() + "; it has:" + known);
}

std::vector<CentreReply> ask_each(const Globals& globals, const Place& place,
                                  const std::vector<std::string>& centres, QueryKind kind) {
  Globals unrecorded = globals;
  unrecorded.history.clear();  // a history file belongs to one client
  std::vector<std::pair<std::unique_ptr<client::Client>, std::shared_ptr<ParallelQuery>>> running;
  for (const std::string& centre : centres) {
    Place there{place.file, place.client, std::nullopt, place.name};
    if (!keep_only(there, centre)) continue;
    auto client = make_client(unrecorded, there);
    if (!client) continue;
    auto query = start_query(**client, kind);
    running.emplace_back(std::move(*client), std::move(query));
  }
  const BootTime end = client::boot_now() + Millis{1000} * globals.patience_s;
  const auto is_over = [](const auto& one) { return one.second->is_over; };
  while (!std::ranges::all_of(running, is_over) && client::boot_now() < end) {
    for (auto& [client, query] : running) {
      if (!query->is_over && !client->poll(5_ms)) query->is_over = true;
    }
  }
  std::vector<CentreReply> replies;
  for (auto& [client, query] : running) {
    if (query->json.is_object()) replies.push_back({std::move(client), std::move(query->json)});
  }
  return replies;
}

const CentreSource& StatusSource::freshest() const {
  const CentreSource* best = this;
  for (const CentreSource& other : others) {
    if (other.status.in_service && !best->status.in_service) best = &other;
  }
  return *best;
}

Result<StatusSource> ask_status(const Globals& globals, Place place, const std::string& centre,
                                int others_timeout_s) {
  if (!centre.empty()) {
    if (const auto found = keep_only(place, centre); !found) return found.error();
  }
  auto client = connect(globals, place);
  if (!client) return client.error();
  auto status = ask<replies::Status>(globals, **client, QueryKind::status);
  if (!status) return status.error();
  StatusSource source{{std::move(*client), std::move(*status)}};
  // A client with several centres would leave this one before the caller's next query.
  if (Place there = place; !source.status.in_service && keep_only(there, source.status.served_by)) {
    if (auto pinned = connect(globals, there)) source.client = std::move(*pinned);
  }
  Globals brief = globals;
  if (source.status.in_service) brief.patience_s = std::min(brief.patience_s, others_timeout_s);
  const std::string first = source.status.served_by;
  const bool was_in_service = source.status.in_service;
  const auto rank = [&](const replies::Status& one) {
    const bool is_home = one.served_by == place.client.centres.front().site;
    return std::pair(is_home && answers_for_itself(one), one.in_service);
  };
  for (CentreReply& reply :
       ask_each(brief, place, centres_to_ask(place, source.status), QueryKind::status)) {
    CentreSource other{std::move(reply.client), replies::read<replies::Status>(reply.json)};
    if (rank(other.status) > rank(source.status)) std::swap<CentreSource>(source, other);
    source.others.push_back(std::move(other));
  }
  for (const CentreSource& other : source.others)
    merge_status(source.status, other.status, &other == &source.freshest());
  if (!was_in_service && source.status.in_service) {
    std::cerr << "vigie: " << first << " is out of service; this answer is from "
              << printable(source.status.served_by) << '\n';
  }
  return source;
}

}  // namespace vigie::cli
