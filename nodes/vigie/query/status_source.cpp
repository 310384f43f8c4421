#include "nodes/vigie/query/status_source.hpp"

#include <algorithm>
#include <iostream>
#include <iterator>
#include <tuple>
#include <utility>

#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace {

/// One of the queries that run in parallel. Its callbacks share it with ask_each().
struct ParallelQuery {
  Json json;
  bool is_over = false;
};

/// 2: in service. 1: an older release that has a leader. 0: out of service.
int reliability(const replies::Status& status) {
  if (!is_in_service(status)) return 0;
  return status.extras.lacks("in_service") ? 1 : 2;
}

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
    if (centre.site != status.served_by && !(is_calm && reliability(status) == 2))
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
  } else if (!is_in_service(status) && reliability(other) == 2) {
    const Millis last_contact = row->last_contact_ms;
    *row = *own;
    row->last_contact_ms = last_contact;
  }
  if (!other.extras.lacks("local_room")) row->local_room = other.local_room;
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

}  // namespace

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
    if (reliability(other.status) > reliability(best->status)) best = &other;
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
  if (Place there = place;
      !is_in_service(source.status) && keep_only(there, source.status.served_by)) {
    if (auto pinned = connect(globals, there)) source.client = std::move(*pinned);
  }
  Globals brief = globals;
  if (reliability(source.status) == 2)
    brief.patience_s = std::min(brief.patience_s, others_timeout_s);
  const std::string first = source.status.served_by;
  const bool was_in_service = is_in_service(source.status);
  const auto rank = [&](const replies::Status& one) {
    const bool is_home = one.served_by == place.client.centres.front().site;
    return std::pair(is_home && answers_for_itself(one), reliability(one));
  };
  for (CentreReply& reply :
       ask_each(brief, place, centres_to_ask(place, source.status), QueryKind::status)) {
    CentreSource other{std::move(reply.client), replies::read<replies::Status>(reply.json)};
    if (rank(other.status) > rank(source.status)) std::swap<CentreSource>(source, other);
    source.others.push_back(std::move(other));
  }
  for (const CentreSource& other : source.others)
    merge_status(source.status, other.status, &other == &source.freshest());
  if (!was_in_service && is_in_service(source.status)) {
    std::cerr << "vigie: " << first << " is out of service; this answer is from "
              << printable(source.status.served_by) << '\n';
  }
  return source;
}

}  // namespace vigie::cli
