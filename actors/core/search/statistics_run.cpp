#include "actors/core/search/statistics_run.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>
#include <optional>
#include <utility>

#include "actors/core/views/area_statistics.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/replies/untrusted_json.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/types/node/date_range.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t zone_offsets_max = 16;
/// Every time zone is a multiple of this. Finer offsets would let an agency time single exams.
constexpr Millis zone_step = 15_min;

Result<std::vector<kpi::ZoneOffset>> zone_offsets_in(const nlohmann::ordered_json& list) {
  const Error wrong = bad_value(
      "offsets: must be at most " + std::to_string(zone_offsets_max) +
      " objects {from, minutes} in ascending order, in whole quarters of an hour, within 15 hours "
      "of UTC");
  if (!list.is_array() || list.size() > zone_offsets_max) return wrong;
  std::vector<kpi::ZoneOffset> offsets;
  for (const auto& item : list) {
    const auto from = item.find("from"), minutes = item.find("minutes");
    if (from == item.end() || minutes == item.end()) return wrong;
    if (!from->is_number_integer() || !minutes->is_number_integer()) return wrong;
    const std::int64_t count = minutes->get<std::int64_t>();
    const std::int64_t count_max = kpi::Period::ahead_max.value / (1_min).value;
    if (count < -count_max || count > count_max) return wrong;
    const kpi::ZoneOffset offset{{from->get<std::int64_t>()}, 1_min * count};
    if (offset.from.value % zone_step.value != 0 || offset.ahead.value % zone_step.value != 0 ||
        (!offsets.empty() && offset.from <= offsets.back().from)) {
      return wrong;
    }
    offsets.push_back(offset);
  }
  return offsets;
}

Result<void> set_days(StatisticsRequest& request) {
  const auto first = calendar::parse_iso_day(request.from),
             last = calendar::parse_iso_day(request.to);
  if (!first || *first < 0) return bad_value("from: must be a day since 1970, such as 2026-03-01");
  if (!last) return bad_value("to: must be a day, such as 2026-03-31");
  if (*last < *first) return bad_value("to: is before from");
  request.period.first_day = *first;
  request.period.days = static_cast<std::size_t>(*last - *first + 1);
  if (request.period.days <= kpi::Period::days_max) return {};
  return bad_value("to: a period has at most " + std::to_string(kpi::Period::days_max) + " days");
}

/// Writes the rows of a reply, with or without the rule for small counts.
struct StatisticsRows {
  bool masks = false;

  bool is_masked(std::uint32_t count) const { return masks && views::is_small_count(count); }
  std::optional<std::uint32_t> count(std::uint32_t value) const {
    return is_masked(value) ? std::nullopt : std::optional(value);
  }

  replies::Turnaround turnaround(const kpi::Turnaround& counts) const {
    replies::Turnaround row{.requests = count(counts.requests),
                            .open = count(counts.open),
                            .overdue = count(counts.overdue),
                            .refused = count(counts.refused),
                            .cancelled = count(counts.cancelled),
                            .reported = count(counts.reported),
                            .late = count(counts.late)};
    if (counts.reported == 0 || is_masked(counts.reported)) return row;
    row.median_seconds = counts.median_seconds;
    row.p90_seconds = counts.p90_seconds;
    // Rounded down, so that 100 means every exam.
    row.within_target_percent = static_cast<std::uint32_t>(
        std::uint64_t{100} * (counts.reported - counts.late) / counts.reported);
    return row;
  }

  std::optional<std::uint32_t> total(const kpi::UrgencyCounts& counts) const {
    return count(std::accumulate(counts.begin(), counts.end(), 0U));
  }
  /// Where small counts are masked there is no breakdown: with the total, it would reveal them.
  std::optional<kpi::UrgencyCounts> breakdown(const kpi::UrgencyCounts& counts) const {
    return masks ? std::nullopt : std::optional(counts);
  }
};

replies::CountedScope counted_scope(const Directory& directory, const StatisticsScope& scope) {
  if (const Establishment* hospital = directory.establishment(scope.hospital)) {
    return {"hospital", hospital->name, display_name_of(*hospital)};
  }
  const Area* area = directory.area(scope.area);
  const std::string& name = area ? area->name : directory.federation;
  return {area ? "area" : "federation", name, name};
}

void add_counted_rows(replies::Statistics& reply, const views::View& view,
                      const kpi::Statistics& result, std::int64_t day, StatisticsRows write) {
  reply.all = write.turnaround(result.all);
  for (std::size_t i = 0; i < result.by_urgency.size(); ++i) {
    const auto urgency = static_cast<Urgency>(i);
    const Millis target = kpi::default_target(view.directory.rules, urgency);
    reply.urgencies.push_back(
        {{urgency, target.value / 1000}, write.turnaround(result.by_urgency[i])});
  }
  for (const kpi::UrgencyCounts& counts : result.by_hour) {
    reply.hours.push_back({reply.hours.size(), write.total(counts), write.breakdown(counts)});
  }
  for (const kpi::UrgencyCounts& counts : result.by_day) {
    reply.days.push_back({support::iso_day(day++), write.total(counts), write.breakdown(counts)});
  }
  for (const auto& [flow, exams] : result.flows) {
    reply.flows.push_back({view.site(flow.origin), view.site(flow.reading), write.count(exams)});
  }
}

replies::ServiceFigures service_statistics(const kpi::ServiceCounts& counts, const Rules& rules,
                                           std::uint32_t erased) {
  replies::ServiceFigures totals;
  totals.erased = erased;
  for (const auto& [modality, requests] : counts.requests) {
    totals.modalities.push_back({modality, requests});
  }
  totals.critical = {.exams = counts.critical,
                     .target_seconds = rules.critical_ack.value / 1000,
                     .acknowledged_in_time = counts.acknowledged_in_time,
                     .acknowledged_late = counts.acknowledged_late,
                     .closed = counts.closed,
                     .pending = counts.pending};
  totals.with_incident = counts.with_incident;
  totals.delivery_target_seconds = rules.undelivered.value / 1000;
  for (std::size_t i = 0; i < kpi::incident_count; ++i) {
    totals.incidents.emplace_back(name_of(static_cast<kpi::Incident>(i)), counts.incidents[i]);
  }
  totals.incidents.emplace_back("delivery_delayed", counts.delivery_delayed);
  return totals;
}

}  // namespace

Result<StatisticsRequest> parse_statistics_request(std::string_view json) {
  const auto object = replies::parse_untrusted(json);
  if (!object.is_object()) return bad_value("the request must be a JSON object");
  StatisticsRequest request;
  for (auto member = object.begin(); member != object.end(); ++member) {
    const std::string& key = member.key();
    if (key == "offsets") {
      auto offsets = zone_offsets_in(member.value());
      if (!offsets) return offsets.error();
      request.period.offsets = std::move(*offsets);
      continue;
    }
    if (key == "service") {
      if (!member->is_boolean()) return bad_value("service: must be true or false");
      request.wants_service = member->get<bool>();
      continue;
    }
    std::string* const text = key == "from"       ? &request.from
                              : key == "to"       ? &request.to
                              : key == "hospital" ? &request.hospital
                                                  : nullptr;
    if (!text) return bad_value("unknown member; use from, to, hospital, offsets or service");
    if (!member->is_string()) return bad_value(key + ": must be a text");
    *text = member->get<std::string>();
  }
  if (const auto days = set_days(request); !days) return days.error();
  if (request.wants_service && request.hospital.empty())
    return bad_value("service: needs a hospital");
  return request;
}

Result<StatisticsScope> statistics_scope(const Directory& directory, const Viewer& viewer,
                                         const std::string& hospital) {
  if (!viewer.may_ask(QueryKind::exams)) {
    const Person* person = directory.person(viewer.person);
    if (person && hospital.empty()) return StatisticsScope{{}, person->area, true};
    return Error{Errc::unauthorised, "an agency sees its whole area, not single hospitals"};
  }
  const EstablishmentId own = viewer.only_hospital();
  if (hospital.empty()) return StatisticsScope{own, {}, false};
  const Establishment* named = directory.establishment_named(hospital);
  if (!named) return bad_value("hospital: the directory has no hospital with this name");
  if (own && named->id != own) {
    return Error{Errc::unauthorised, "a hospital sees only its own statistics"};
  }
  return StatisticsScope{named->id, {}, false};
}

StatisticsRun::StatisticsRun(const views::View& view, StatisticsRequest request,
                             StatisticsScope scope)
    : request_(std::move(request)),
      scope_(scope),
      counter_(request_.period, view.state.dates(), view.now),
      rules_(view.directory.rules),
      now_(view.now),
      from_(view.state.dates().first_at(request_.period.earliest())),
      until_(end_before(view.state.dates(), request_.period.latest())),
      below_{until_, {}} {
  if (!scope_.area) return;
  for (const Establishment& hospital : view.directory.establishments) {
    if (view.directory.path_of(hospital.area).has(scope_.area)) {
      area_hospitals_.push_back(hospital.id);
    }
  }
}

void StatisticsRun::copy_open_exams(const room::State& state, std::size_t count_max) {
  if (!next_open_) return;
  const auto slots = state.exams().slots();
  auto at = slots.lower_bound(*next_open_);
  for (std::size_t count = 0; at != slots.end() && count < count_max; ++at, ++count) {
    const Exam& exam = (*at).second.record;
    open_.push_back(exam.id);
    if (const auto outcome = kpi::outcome_of(exam)) copied_.push_back(*outcome);
  }
  next_open_ = at == slots.end() ? std::nullopt : std::optional((*at).first);
}

void StatisticsRun::add(const kpi::Outcome& outcome) {
  if (scope_.hospital && outcome.hospital != scope_.hospital) return;
  if (scope_.area && !std::ranges::binary_search(area_hospitals_, outcome.hospital)) return;
  counter_.add(outcome);
  if (request_.wants_service && counter_.is_in_period(outcome.received_at)) {
    service_.add(outcome, rules_, now_);
  }
}

void StatisticsRun::count_erased(Index& index) {
  const auto scanned = index.scan_erased(scope_.hospital, from_, until_, [&](const Position& at) {
    const bool is_reopened = std::ranges::binary_search(open_, at.exam);
    if (!is_reopened && counter_.is_in_period(at.received_at)) ++erased_;
  });
  is_complete_ = is_complete_ && scanned;
}

// The index is read last, so an exam that closes meanwhile is found in one or the other.
void StatisticsRun::count(Index& index, std::size_t closed_max) {
  for (const kpi::Outcome& outcome : std::exchange(copied_, {})) add(outcome);
  if (next_open_) return;
  std::size_t read = 0;
  const auto scanned = index.scan_outcomes(from_, below_, [&](const kpi::Outcome& outcome) {
    if (!std::ranges::binary_search(open_, outcome.exam)) add(outcome);
    below_ = {outcome.received_at, outcome.exam};
    return ++read < closed_max;
  });
  is_complete_ = is_complete_ && scanned && index.progress().is_complete();
  if (scanned && read == closed_max) return;
  if (request_.wants_service) count_erased(index);
  result_ = counter_.result();
}

replies::Statistics StatisticsRun::reply(const views::View& view) const {
  VIGIE_ASSERT(result_);
  replies::Statistics reply;
  reply.as_of = view.as_of();
  reply.from = request_.from;
  reply.to = request_.to;
  reply.scope = counted_scope(view.directory, scope_);
  reply.complete = is_complete_;
  reply.masked_below = scope_.masks_small_counts ? views::unmasked_count_min : 0;
  reply.retention_days = view.directory.rules.keep_closed;
  add_counted_rows(reply, view, *result_, request_.period.first_day, {scope_.masks_small_counts});
  for (const Site& site : view.directory.sites) {
    reply.centres.push_back({site.name, display_name_of(site)});
  }
  if (request_.wants_service) reply.service = service_statistics(service_, rules_, erased_);
  return reply;
}

}  // namespace vigie::search
