#include "actors/host/queries/federation_status.hpp"

#include <initializer_list>
#include <map>

#include "actors/core/kpi/activity.hpp"
#include "actors/core/kpi/statistics.hpp"
#include "actors/host/queries/node_status.hpp"

namespace vigie::actors {
namespace {

/// Null for this centre, for a silent one, and for one of a release that measures nothing.
views::Json round_trip_json(const Host& host, Now now, SiteId site) {
  const PeerLinks& links = host.links();
  const transport::Window& window = links.channel(site).window();
  const BootTime acknowledged = links.acknowledged_at(site);
  const bool is_recent = acknowledged && now.boot - acknowledged < host.settings().site_unreachable;
  return is_recent && window.is_measured() ? views::Json(window.round_trip().value) : views::Json();
}

views::Json centre_json(const Host& host, Now now, const views::View& view, const Site& site,
                        const kpi::ReaderCounts& readers) {
  return {
      {"site", site.name},
      {"label", display_name_of(site)},
      {"in_service", host.is_in_service(site.id)},
      {"service_problem", problem_name(host.service_problem(site.id))},
      {"is_leader", host.replica().leader() == site.id},
      {"degraded", view.state.work_of(site.id).degraded},
      {"round_trip_ms", round_trip_json(host, now, site.id)},
      {"via", view.site(host.relay_to(site.id))},
      {"readers", {{"busy", readers.busy}, {"free", readers.free}, {"paused", readers.paused}}}};
}

views::Json waiting_json(const views::View& view, Urgency urgency) {
  using enum ExamState;
  const auto count = [&](std::initializer_list<ExamState> states) {
    std::uint32_t sum = 0;
    for (const ExamState state : states) {
      sum +=
          view.state.counts()[static_cast<std::size_t>(state)][static_cast<std::size_t>(urgency)];
    }
    return sum;
  };
  return {{"urgency", name_of(urgency)},
          {"in_regulation", count({requested, in_regulation, needs_info})},
          {"awaiting_images", count({protocolled, acquiring})},
          {"awaiting_reader", count({ready, offered})},
          {"being_read", count({reading, preliminary, suspended})},
          {"on_hold", count({held})},
          {"oldest_wait_ms", room::oldest(view.state.by_age(), urgency, view.now).value},
          {"target_ms", kpi::default_target(view.directory.rules, urgency).value}};
}

views::Json flows_json(const views::View& view, std::map<kpi::Flow, kpi::CurrentReads> reads,
                       std::map<kpi::Flow, std::uint32_t> signed_exams) {
  for (const auto& [flow, count] : signed_exams) reads.try_emplace(flow);
  views::Json rows = views::Json::array();
  for (const auto& [flow, current] : reads) {
    rows.push_back(
        {{"origin", view.site(flow.origin)},
         {"reading", view.site(flow.reading)},
         {"being_read", current.count},
         {"urgency", current.count > 0 ? views::Json(name_of(current.urgency)) : views::Json()},
         {"signed", signed_exams[flow]}});
  }
  return rows;
}

views::Json latest_json(const views::View& view, const kpi::RecentReads& recent) {
  views::Json rows = views::Json::array();
  for (const kpi::RecentReads::Step& step : recent.latest()) {
    if (view.now - step.at > 1_min * kpi::RecentReads::minutes_kept) break;
    rows.push_back({{"at", view.when(step.at)},
                    {"step", step.is_signed ? "signed" : "started"},
                    {"origin", view.site(step.flow.origin)},
                    {"reading", view.site(step.flow.reading)},
                    {"urgency", name_of(step.urgency)}});
  }
  return rows;
}

}  // namespace

views::Json federation_status(const Host& host, Now now) {
  const views::View view{host.room().state(), host.directory(), host.fed_now(now)};
  kpi::Activity activity = kpi::activity_of(view.state);
  const kpi::RecentReads& recent = host.measures().recent_reads();
  views::Json centres = views::Json::array(), waiting = views::Json::array();
  for (const Site& site : view.directory.sites) {
    if (site.id != host.settings().self && !host.peers().contains(site.id)) continue;
    centres.push_back(centre_json(host, now, view, site, activity.readers[site.id]));
  }
  for (int urgency = 0; urgency < urgency_count; ++urgency) {
    waiting.push_back(waiting_json(view, static_cast<Urgency>(urgency)));
  }
  return {{"as_of", view.as_of().value},
          {"at", view.when(view.now)},
          {"served_by", host.settings().site_name},
          {"in_service", host.is_in_service()},
          {"local_room", local_room_json(host)},
          {"recent_minutes", kpi::RecentReads::minutes_kept},
          {"centres", std::move(centres)},
          {"waiting", std::move(waiting)},
          {"flows", flows_json(view, std::move(activity.reads), recent.signed_exams(view.now))},
          {"latest", latest_json(view, recent)}};
}

}  // namespace vigie::actors
