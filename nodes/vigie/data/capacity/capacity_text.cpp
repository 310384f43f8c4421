#include "nodes/vigie/data/capacity/capacity_text.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cmath>
#include <optional>
#include <ostream>

#include "messages/support/text.hpp"
#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/tables/cells/words.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {
namespace capacity_text {
namespace {

using replies::CapacityHistory, replies::CapacityPlan, replies::CapacityStudy;
using replies::HistoryQuality, replies::NightVerdict;
using Rows = std::vector<std::vector<std::string>>;

std::string number(auto value, int decimals = 0) {
  return fmt::format("{:.{}f}", static_cast<double>(value), decimals);
}

std::string range(const replies::CapacityRange& values, int decimals = 0) {
  const std::string low = number(values.low, decimals), high = number(values.high, decimals);
  return low == high ? low : number(values.mean, decimals) + " (" + low + '-' + high + ')';
}

std::string hour_text(std::size_t hour) { return fmt::format("{:02}:00", hour); }

std::string counted(auto count, const std::string& noun) {
  return tables::counted(static_cast<std::size_t>(std::llround(count)), noun, noun + 's');
}

bool has_roster(const CapacityPlan& plan) { return plan.staffing == replies::Staffing::roster; }

/// Nothing: `urgency` is empty.
std::optional<std::size_t> exams_of(const CapacityStudy& study, const std::string& urgency) {
  Urgency one{};
  if (!urgency_of(urgency, one)) return std::nullopt;
  return study.history.exams_by_urgency[static_cast<std::size_t>(one)];
}

std::string count_nights(const CapacityPlan& plan, NightVerdict verdict) {
  if (!has_roster(plan)) return "no roster";
  return number(std::ranges::count(plan.nights, verdict, &replies::CapacityNight::verdict));
}

void write_history(std::ostream& out, const CapacityHistory& history) {
  out << "History: " << counted(history.days, "day") << ", " << counted(history.exams, "exam")
      << ", " << counted(history.readings, "reading");
  if (history.readings > 0) {
    out << "; mean turnaround " << number(history.turnaround_minutes, 1) << " min";
  }
  out << ".\n";
  if (!history.complete) {
    out << "warning: the node is building its search index, so exams are missing and the load is "
           "underestimated. Try again later.\n";
  }
}

void write_shortage(std::ostream& out, const CapacityHistory& history) {
  if (history.days >= history.days_wanted && history.readings >= history.readings_wanted) {
    return;
  }
  out << (history.quality == HistoryQuality::limited
              ? "warning: the history is short, so these figures are "
                "rough. Reliable ones need "
              : "There is too little history. An estimate needs ")
      << history.days_wanted << " days and " << history.readings_wanted << " readings.\n";
}

void write_reading_times(std::ostream& out, const CapacityHistory& history) {
  Rows rows = {{"MODALITY", "READINGS", "MEAN", "MEDIAN", "8 IN 10", ""}};
  for (const auto& row : history.modalities) {
    rows.push_back({std::string(name_of(row.modality)), number(row.readings),
                    number(row.mean_minutes, 1), number(row.median_minutes, 1),
                    number(row.p10_minutes, 1) + '-' + number(row.p90_minutes, 1),
                    row.too_few ? "too few: all modalities' times are used" : ""});
  }
  out << "\nReading times, in minutes\n";
  write_table(out, rows);
}

int readers_of(const replies::CapacityHour& hour, const std::string& urgency) {
  Urgency one{};
  if (!urgency_of(urgency, one)) return hour.readers;
  return hour.by_urgency[static_cast<std::size_t>(one)].value_or(0);
}

std::string readers_cell(const replies::CapacityHour& hour, const std::string& urgency) {
  if (!urgency.empty()) return std::to_string(readers_of(hour, urgency));
  if (hour.low == hour.high) return number(hour.low);
  return fmt::format("{} ({}-{})", hour.readers, hour.low, hour.high);
}

void write_needed(std::ostream& out, const CapacityStudy& study, const std::string& urgency) {
  constexpr std::size_t urgency_exams_good = 30;
  if (const auto exams = exams_of(study, urgency); exams && *exams < urgency_exams_good) {
    out << "\nwarning: the history has only " << counted(*exams, urgency + " exam")
        << ", so the next table is rough.\n";
  }
  const CapacityPlan& plan = *study.plan;
  Rows rows = {{"HOUR", "MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"}};
  for (std::size_t hour = 0; hour < 24; ++hour) {
    rows.push_back({hour_text(hour)});
    for (std::size_t day = 0; day < 7; ++day) {
      rows.back().push_back(readers_cell(plan.hours[24 * day + hour], urgency));
    }
  }
  rows.push_back({"total"});
  for (std::size_t day = 0; day < 7; ++day) {
    int reader_hours = 0;
    for (std::size_t hour = 0; hour < 24; ++hour)
      reader_hours += readers_of(plan.hours[24 * day + hour], urgency);
    rows.back().push_back(std::to_string(reader_hours));
  }
  out << "\nReaders needed (" << study.zone << "), so that at most " << study.tolerance_percent
      << " % of " << (urgency.empty() ? "each urgency's" : urgency)
      << " exams are late for lack of a reader\n";
  write_table(out, rows);
  out << "For all urgencies: " << counted(plan.reader_hours_per_week, "reader-hour")
      << " a week, for " << counted(plan.exams_per_day, "exam") << " a day.\n";
  if (!plan.targets_met) {
    out << "warning: even these numbers missed the tolerance in the simulation.\n";
  }
  if (plan.readers_peak > plan.posts) {
    out << "warning: the peak needs " << counted(plan.readers_peak, "reader")
        << "; the centres have " << counted(plan.posts, "post") << ".\n";
  }
}

std::vector<std::string> service_row(std::string name, std::string target,
                                     const replies::CapacityService& service) {
  if (service.exams.high == 0) return {std::move(name), std::move(target), "0", "", "", "", "", ""};
  return {std::move(name),
          std::move(target),
          number(service.exams.mean),
          range(service.wait_minutes, 1),
          range(service.turnaround_minutes, 1),
          range(service.on_time_percent),
          number(service.reachable_percent),
          range(service.delayed_percent)};
}

void write_service(std::ostream& out, const CapacityPlan& plan) {
  Rows rows = {{"URGENCY", "TARGET", "EXAMS", "WAIT", "TURNAROUND", "ON TIME %", "WITHOUT WAITS %",
                "LATE, NO READER %"}};
  for (const auto& row : plan.urgencies) {
    rows.push_back(
        service_row(std::string(name_of(row.urgency)), number(row.target_minutes), row.service));
  }
  rows.push_back(service_row("all", "", plan.service));
  out << "\nExpected from " << plan.from << " to " << plan.to << ", "
      << (has_roster(plan) ? "with the published roster"
                           : "with the usual readers (these nights have no roster)")
      << "; mean times in minutes\n";
  write_table(out, rows);
  if (plan.service.unread.mean >= 1) {
    out << "warning: exams that are never read, for lack of readers who may read them: "
        << range(plan.service.unread) << ".\n";
  }
}

void write_nights(std::ostream& out, const CapacityPlan& plan) {
  const std::string nights = counted(plan.nights.size(), "night");
  if (!has_roster(plan)) {
    out << "\nwarning: NO SHIFT IS PUBLISHED for " << nights << " from " << plan.from
        << ", so no night is judged. The figures above assume the usual readers.\n";
    return;
  }
  Rows rows = {{"NIGHT", "VERDICT", "READERS", "READER-HOURS SHORT", "MOST AT", "TURNAROUND",
                "LATE, NO READER %"}};
  for (const replies::CapacityNight& night : plan.nights) {
    if (night.verdict == NightVerdict::sufficient) continue;
    std::string readers = number(night.readers_min), worst;
    if (night.readers_max != night.readers_min) readers += '-' + number(night.readers_max);
    if (night.worst_urgency) {
      worst =
          fmt::format("{}: {}", name_of(*night.worst_urgency), range(night.worst_delayed_percent));
    }
    rows.push_back({night.date, std::string(name_of(night.verdict)), readers,
                    number(night.missing_reader_hours),
                    night.shortest_hour ? hour_text(*night.shortest_hour) : "",
                    range(night.service.turnaround_minutes), worst});
  }
  out << '\n'
      << nights << ": " << count_nights(plan, NightVerdict::understaffed) << " understaffed, "
      << count_nights(plan, NightVerdict::borderline) << " borderline, "
      << count_nights(plan, NightVerdict::sufficient) << " sufficient\n";
  if (rows.size() > 1) write_table(out, rows);
}

std::string scenario_text(const replies::CapacityScenario& scenario) {
  std::vector<std::string> parts;
  if (!scenario.join_like.empty())
    parts.push_back("a hospital like " + scenario.join_like + " joins");
  if (const int exams = scenario.join_exams_per_day; exams != 0) {
    parts.push_back(fmt::format("a hospital with {} a day joins", counted(exams, "exam")));
  }
  if (!scenario.close.empty()) parts.push_back(scenario.close + " closes");
  if (scenario.growth_percent != 0) {
    parts.push_back(fmt::format("the volume changes by {} %", scenario.growth_percent));
  }
  return on_one_line(support::join(parts, ", and "));
}

void write_comparison(std::ostream& out, const CapacityStudy& study) {
  Rows rows = {{""},
               {"exams a day"},
               {"reader-hours needed a week"},
               {"readers needed at the peak"},
               {"posts"},
               {"mean turnaround, minutes"},
               {"late for lack of a reader, %"},
               {"understaffed nights"}};
  for (const bool is_baseline : {true, false}) {
    const CapacityPlan& plan = is_baseline ? *study.baseline : *study.plan;
    auto row = rows.begin();
    for (const std::string& cell :
         {std::string(is_baseline ? "TODAY" : "THEN"), number(plan.exams_per_day),
          number(plan.reader_hours_per_week), number(plan.readers_peak), number(plan.posts),
          range(plan.service.turnaround_minutes, 1), range(plan.service.delayed_percent),
          count_nights(plan, NightVerdict::understaffed)}) {
      (row++)->push_back(cell);
    }
  }
  out << "\nIf " << scenario_text(study.scenario) << " (the tables below include this)\n";
  write_table(out, rows);
}

}  // namespace
}  // namespace capacity_text

bool lacks_urgency(const replies::CapacityStudy& study, const std::string& urgency) {
  return capacity_text::exams_of(study, urgency) == std::size_t{0};
}

void write_study(std::ostream& out, const replies::CapacityStudy& study,
                 const std::string& urgency) {
  using namespace capacity_text;
  write_history(out, study.history);
  write_shortage(out, study.history);
  if (!study.plan) return;
  if (lacks_urgency(study, urgency)) {
    out << "The history has no " << urgency
        << " exam, so the readers needed for that urgency cannot be "
           "estimated. Try more --weeks, or leave out --urgency.\n";
    return;
  }
  out << "A range in brackets holds 8 outcomes in 10.\n";
  write_reading_times(out, study.history);
  if (study.baseline) write_comparison(out, study);
  write_needed(out, study, urgency);
  write_service(out, *study.plan);
  write_nights(out, *study.plan);
  if (const auto& last = study.plan->roster_continues_to) {
    out << "The roster continues to " << *last << ": use --from or --days for its later nights.\n";
  }
}

void write_forecast(std::ostream& out, const replies::CapacityForecast& forecast) {
  using namespace capacity_text;
  write_history(out, forecast.history);
  if (!forecast.next_hour) {
    out << "There is too little history. A forecast needs " << capacity::Forecast::readings_min
        << " readings.\n";
    return;
  }
  if (forecast.history.quality == HistoryQuality::insufficient) {
    out << "warning: the history is short, so this forecast is rough.\n";
  }
  const auto& [arrivals, staffed, extra] = *forecast.next_hour;
  out << "Now: " << forecast.waiting << " waiting, " << forecast.readers
      << " reading or free. Exams expected within the hour: " << range(arrivals) << ".\n\n";
  Rows rows = {{"IN ONE HOUR", "AS STAFFED",
                "ONE MORE READER IN " + number(forecast.call_in_minutes) + " MIN"},
               {"exams waiting", range(staffed.waiting), range(extra.waiting)},
               {"late for lack of a reader", range(staffed.delayed), range(extra.delayed)},
               {"longest wait, minutes", range(staffed.longest_wait_minutes),
                range(extra.longest_wait_minutes)}};
  write_table(out, rows);
  if (forecast.omitted > 0) {
    out << "warning: exams at the end of the queue that count only as waiting: " << forecast.omitted
        << ".\n";
  }
}

}  // namespace vigie::cli
