#include "nodes/vigie/data/capacity/capacity_tables.hpp"

#include <fmt/core.h>

#include <nlohmann/json.hpp>

#include "messages/calendar/civil.hpp"

namespace vigie::cli {
namespace {

sheets::Value capacity_cell(const Json& value) {
  if (value.is_string()) return value.get<std::string>();
  if (value.is_number_integer()) return value.get<std::int64_t>();
  if (value.is_number()) return value.get<double>();
  return {};
}

struct FlatRow {
  std::vector<sheets::Value> names, values;

  void add(const std::string& name, const Json& value) {
    if (!value.is_structured()) {
      names.emplace_back(name);
      return values.push_back(capacity_cell(value));
    }
    const std::string prefix = name == "by_urgency"                ? "readers_p"
                               : name.empty() || name == "service" ? ""
                                                                   : name + '_';
    for (const auto& member : value.items()) add(prefix + member.key(), member.value());
  }
};

sheets::Date night_date(const replies::CapacityNight& night) {
  const auto day = calendar::parse_iso_day(night.date);
  const calendar::CivilTime date = calendar::civil_time(UtcTime{} + 24_h * day.value_or(0));
  return {date.year, date.month, date.day};
}

sheets::Table nights_table(const std::vector<replies::CapacityNight>& nights) {
  sheets::Table table{
      "nights",
      {{"Night of", "Verdict", "Fewest readers", "Most readers", "Reader-hours short",
        "Most short at", "Exams", "Mean turnaround (min)", "Turnaround low", "Turnaround high",
        "Worst urgency", "Late for lack of a reader (%)", "Late low", "Late high"}}};
  for (const replies::CapacityNight& night : nights) {
    sheets::Value hour, urgency;
    if (night.shortest_hour) hour = fmt::format("{:02}h00", *night.shortest_hour);
    if (night.worst_urgency) urgency = std::string(name_of(*night.worst_urgency));
    const auto &turnaround = night.service.turnaround_minutes, &late = night.worst_delayed_percent;
    table.rows.push_back({night_date(night), std::string(name_of(night.verdict)),
                          std::int64_t{night.readers_min}, std::int64_t{night.readers_max},
                          night.missing_reader_hours, hour, night.service.exams.mean,
                          turnaround.mean, turnaround.low, turnaround.high, urgency, late.mean,
                          late.low, late.high});
  }
  return table;
}

sheets::Table flat_table(const char* name, const Json& objects) {
  sheets::Table table{name, {}};
  for (const Json& object : objects) {
    FlatRow row;
    row.add({}, object);
    if (table.rows.empty()) table.rows.push_back(std::move(row.names));
    table.rows.push_back(std::move(row.values));
  }
  return table;
}

}  // namespace

std::vector<sheets::Table> capacity_tables(const replies::CapacityPlan& plan) {
  return {flat_table("hours", to_json(plan.hours)), nights_table(plan.nights),
          flat_table("urgencies", to_json(plan.urgencies))};
}

}  // namespace vigie::cli
