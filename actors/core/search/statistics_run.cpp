#include "actors/core/search/statistics_run.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include "actors/core/views/area_statistics.hpp"

namespace vigie::search {
namespace {

/// Writes the rows of a reply, with or without the rule for small counts.
struct StatisticsRows {
  bool masks = false;

  bool is_masked(std::uint32_t count) const { return masks && views::is_small_count(count); }
  views::Json count(std::uint32_t value) const {
    return is_masked(value) ? views::Json() : views::Json(value);
  }

  views::Json turnaround(const kpi::Turnaround& row) const {
    const bool is_timed = row.reported > 0 && !is_masked(row.reported);
    const auto timed = [&](std::uint64_t value) {
      return is_timed ? views::Json(value) : views::Json();
    };
    // Rounded down, so that 100 means every exam.
    const std::uint64_t within =
        std::uint64_t{100} * (row.reported - row.late) / std::max(row.reported, 1U);
    return {{"requests", count(row.requests)},
            {"open", count(row.open)},
            {"overdue", count(row.overdue)},
            {"refused", count(row.refused)},
            {"cancelled", count(row.cancelled)},
            {"reported", count(row.reported)},
            {"late", count(row.late)},
            {"median_seconds", timed(row.median_seconds)},
            {"p90_seconds", timed(row.p90_seconds)},
            {"within_target_percent", timed(within)}};
  }

  /// Where small counts are masked there is no breakdown: with the total, it would reveal them.
  views::Json volume(const char* key, views::Json name, const kpi::UrgencyCounts& counts) const {
    views::Json row = views::Json::object();
    row[key] = std::move(name);
    row["requests"] = count(std::accumulate(counts.begin(), counts.end(), 0U));
    if (!masks) row["by_urgency"] = counts;
    return row;
  }
};

views::Json scope_json(const Directory& directory, const StatisticsScope& scope) {
  if (const Establishment* hospital = directory.establishment(scope.hospital)) {
    return {{"kind", "hospital"}, {"name", hospital->name}, {"label", display_name_of(*hospital)}};
  }
  const Area* area = directory.area(scope.area);
  const std::string& name = area ? area->name : directory.federation;
  return {{"kind", area ? "area" : "federation"}, {"name", name}, {"label", name}};
}

views::Json centre_labels(const Directory& directory) {
  views::Json rows = views::Json::array();
  for (const Site& site : directory.sites) {
    rows.push_back({{"site", site.name}, {"label", display_name_of(site)}});
  }
  return rows;
}

views::Json urgency_rows(const Rules& rules, const kpi::Statistics& result, StatisticsRows write) {
  views::Json rows = views::Json::array();
  for (std::size_t i = 0; i < result.by_urgency.size(); ++i) {
    const auto urgency = static_cast<Urgency>(i);
    views::Json row = {{"urgency", name_of(urgency)},
                       {"target_seconds", kpi::default_target(rules, urgency).value / 1000}};
    row.update(write.turnaround(result.by_urgency[i]));
    rows.push_back(std::move(row));
  }
  return rows;
}

views::Json service_json(const kpi::ServiceCounts& counts, const Rules& rules,
                         std::uint32_t erased) {
  views::Json modalities = views::Json::array(), incidents = views::Json::object();
  for (const auto& [modality, requests] : counts.requests) {
    modalities.push_back({{"modality", name_of(modality)}, {"requests", requests}});
  }
  for (std::size_t i = 0; i < kpi::incident_count; ++i) {
    incidents[std::string(kpi::name_of(static_cast<kpi::Incident>(i)))] = counts.incidents[i];
  }
  incidents["delivery_delayed"] = counts.delivery_delayed;
  return {{"erased", erased},
          {"modalities", std::move(modalities)},
          {"critical",
           {{"exams", counts.critical},
            {"target_seconds", rules.critical_ack.value / 1000},
            {"acknowledged_in_time", counts.acknowledged_in_time},
            {"acknowledged_late", counts.acknowledged_late},
            {"closed", counts.closed},
            {"pending", counts.pending}}},
          {"with_incident", counts.with_incident},
          {"delivery_target_seconds", rules.undelivered.value / 1000},
          {"incidents", std::move(incidents)}};
}

}  // namespace

StatisticsRun::StatisticsRun(const views::View& view, StatisticsRequest request,
                             StatisticsScope scope)
    : request_(std::move(request)),
      scope_(scope),
      counter_(request_.period, view.state.scalars().utc_offset, view.now),
      rules_(view.directory.rules),
      now_(view.now),
      from_(view.state.fed(request_.period.earliest())),
      until_(view.state.fed(request_.period.latest())),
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

views::Json StatisticsRun::reply(const views::View& view) const {
  VIGIE_ASSERT(result_);
  const StatisticsRows write{scope_.masks_small_counts};
  views::Json hours = views::Json::array(), days = hours, flows = hours;
  for (std::size_t hour = 0; hour < result_->by_hour.size(); ++hour) {
    hours.push_back(write.volume("hour", hour, result_->by_hour[hour]));
  }
  UtcTime midnight = UtcTime{} + 24_h * request_.period.first_day;
  for (const kpi::UrgencyCounts& counts : result_->by_day) {
    days.push_back(write.volume("date", views::iso_utc(midnight + 12_h).substr(0, 10), counts));
    midnight = midnight + 24_h;
  }
  for (const auto& [flow, exams] : result_->flows) {
    flows.push_back({{"origin", view.site(flow.origin)},
                     {"reading", view.site(flow.reading)},
                     {"exams", write.count(exams)}});
  }
  views::Json json = {{"as_of", view.as_of().value},
                      {"from", request_.from},
                      {"to", request_.to},
                      {"scope", scope_json(view.directory, scope_)},
                      {"complete", is_complete_},
                      {"masked_below", write.masks ? views::figures_least : 0},
                      {"retention_days", view.directory.rules.keep_closed},
                      {"all", write.turnaround(result_->all)},
                      {"urgencies", urgency_rows(view.directory.rules, *result_, write)},
                      {"hours", std::move(hours)},
                      {"days", std::move(days)},
                      {"centres", centre_labels(view.directory)},
                      {"flows", std::move(flows)}};
  if (request_.wants_service) json["service"] = service_json(service_, rules_, erased_);
  return json;
}

}  // namespace vigie::search
