#include "nodes/vigie/query/status_source.hpp"

#include <algorithm>
#include <iostream>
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

Result<void> keep_only(Place& place, const std::string& centre) {
  std::string known;
  for (const settings::Centre& c : place.client.centres) known += ' ' + c.site;
  std::erase_if(place.client.centres, [&](const settings::Centre& c) { return c.site != centre; });
  if (!place.client.centres.empty()) return {};
  return bad_value("no centre \"" + centre + "\" in " + place.file.string() + "; it has:" + known);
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

}  // namespace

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

void add_local_rooms(const Globals& globals, const Place& place, replies::Status& status) {
  if (status.extras.lacks("local_room")) return;  // an older release
  std::vector<std::string> others;
  for (const replies::CentreStatus& row : status.sites) {
    const bool is_other = row.site != status.served_by;
    if (is_other && is_in_service(row)) others.push_back(row.site);
  }
  Globals brief = globals;
  brief.patience_s = std::min<decltype(brief.patience_s)>(brief.patience_s, 2);
  for (const CentreReply& reply : ask_each(brief, place, others, QueryKind::status)) {
    auto other = replies::read<replies::Status>(reply.json);
    // An older centre's is printed as {}, not with figures that it did not send.
    if (other.extras.lacks("local_room"))
      other.local_room = *replies::parse<replies::LocalRoom>("{}");
    for (replies::CentreStatus& row : status.sites) {
      if (row.site == other.served_by) row.local_room = other.local_room;
    }
  }
}

Result<StatusSource> ask_status(const Globals& globals, Place place, const std::string& centre) {
  if (!centre.empty()) {
    if (const auto found = keep_only(place, centre); !found) return found.error();
  }
  auto client = connect(globals, place);
  if (!client) return client.error();
  auto status = ask<replies::Status>(globals, **client, QueryKind::status);
  if (!status) return status.error();
  StatusSource best{std::move(*client), std::move(*status)};
  if (reliability(best.status) == 2) return best;

  const std::string first = best.client->welcome().site_name;
  const bool was_in_service = is_in_service(best.status);
  std::vector<std::string> others;
  for (const settings::Centre& c : place.client.centres) {
    if (c.site != first) others.push_back(c.site);
  }
  for (CentreReply& reply : ask_each(globals, place, others, QueryKind::status)) {
    const auto other = replies::read<replies::Status>(reply.json);
    if (reliability(other) > reliability(best.status)) best = {std::move(reply.client), other};
  }
  if (!was_in_service && is_in_service(best.status)) {
    std::cerr << "vigie: " << first << " is out of service; this answer is from "
              << printable(best.status.served_by) << '\n';
  }
  return best;
}

}  // namespace vigie::cli
