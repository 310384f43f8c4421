// QueryKind::federation: the centres, the waiting room and the flows between centres, as this node
// sees them. Its cost is linear in the sessions and in the pairs of centres, however many exams
// wait.
//
// A board serves this reply to a locked screen, so it must hold nothing but counts, times and the
// names of centres: no patient, exam number, hospital or person.
#include <initializer_list>
#include <map>

#include "actors/core/kpi/activity.hpp"
#include "actors/core/kpi/statistics.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/replies/federation.hpp"

namespace vigie::actors {
namespace {

std::optional<Millis> round_trip_to(const Shell& shell, Now now, SiteId site) {
  const transport::Window& window = shell.links.channel(site).window();
  const BootTime acknowledged = shell.links.acknowledged_at(site);
  const bool is_recent = acknowledged && now.boot - acknowledged < shell.settings.site_unreachable;
  return is_recent && window.is_measured() ? std::optional(window.round_trip()) : std::nullopt;
}

replies::FederationCentre federation_centre(const QueryCall& call, const Site& site,
                                            const kpi::ReaderCounts& readers) {
  const Shell& shell = call.node->shell;
  const ServiceProblem problem = call.node->service.problem(site.id);
  return {.site = site.name,
          .label = display_name_of(site),
          .in_service = problem == ServiceProblem::none,
          .service_problem = in_reply(problem),
          .is_leader = shell.replica.leader() == site.id,
          .degraded = call.view.state.work_of(site.id).degraded,
          .round_trip_ms = round_trip_to(shell, call.now, site.id),
          .via = call.view.site(shell.links.relay_to(site.id)),
          .readers = {.busy = readers.busy, .free = readers.free, .paused = readers.paused}};
}

replies::FederationWaiting federation_waiting(const views::View& view, Urgency urgency) {
  using enum ExamState;
  const auto count = [&](std::initializer_list<ExamState> states) {
    std::uint32_t sum = 0;
    for (const ExamState state : states) {
      sum +=
          view.state.counts()[static_cast<std::size_t>(state)][static_cast<std::size_t>(urgency)];
    }
    return sum;
  };
  return {.urgency = urgency,
          .in_regulation = count({requested, in_regulation, needs_info}),
          .awaiting_images = count({protocolled, acquiring}),
          .awaiting_reader = count({ready, offered}),
          .being_read = count({reading, preliminary, suspended}),
          .on_hold = count({held}),
          .oldest_wait_ms = room::oldest(view.state.by_age(), urgency, view.now),
          .target_ms = kpi::default_target(view.directory.rules, urgency)};
}

std::vector<replies::FederationFlow> federation_flows(
    const views::View& view, std::map<kpi::Flow, kpi::CurrentReads> reads,
    std::map<kpi::Flow, std::uint32_t> signed_exams) {
  for (const auto& [flow, count] : signed_exams) reads.try_emplace(flow);
  std::vector<replies::FederationFlow> rows;
  for (const auto& [flow, current] : reads) {
    rows.push_back({.origin = view.site(flow.origin),
                    .reading = view.site(flow.reading),
                    .being_read = current.count,
                    .urgency = current.count > 0 ? std::optional(current.urgency) : std::nullopt,
                    .signed_ = signed_exams[flow]});
  }
  return rows;
}

std::vector<replies::FederationStep> latest_readings(const views::View& view,
                                                     const kpi::RecentReads& recent) {
  using enum replies::ReadingStep;
  std::vector<replies::FederationStep> rows;
  for (const kpi::RecentReads::Step& step : recent.latest()) {
    if (view.now - step.at > 1_min * kpi::RecentReads::retention_minutes) break;
    rows.push_back({.at = view.utc(step.at),
                    .step = step.is_signed ? signed_ : started,
                    .origin = view.site(step.flow.origin),
                    .reading = view.site(step.flow.reading),
                    .urgency = step.urgency});
  }
  return rows;
}

}  // namespace

QueryOutcome answer_federation(const QueryCall& call) {
  const NodeView& node = *call.node;
  const views::View& view = call.view;
  kpi::Activity activity = kpi::activity_of(view.state);
  const kpi::RecentReads& recent = node.measures.recent_reads();
  replies::FederationState reply;
  reply.as_of = view.as_of();
  reply.at = view.utc(view.now);
  reply.served_by = node.shell.settings.site_name;
  reply.in_service = node.service.problem() == ServiceProblem::none;
  reply.local_room = local_room_status(node);
  reply.recent_minutes = kpi::RecentReads::retention_minutes;
  for (const Site& site : view.directory.sites) {
    if (!node.is_member(site.id)) continue;
    reply.centres.push_back(federation_centre(call, site, activity.readers[site.id]));
  }
  for (int urgency = 0; urgency < urgency_count; ++urgency) {
    reply.waiting.push_back(federation_waiting(view, static_cast<Urgency>(urgency)));
  }
  reply.flows = federation_flows(view, std::move(activity.reads), recent.signed_exams(view.now));
  reply.latest = latest_readings(view, recent);
  return call.reply(reply);
}

}  // namespace vigie::actors
