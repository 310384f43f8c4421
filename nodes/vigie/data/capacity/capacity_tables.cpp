#include "nodes/vigie/data/capacity/capacity_tables.hpp"

#include <nlohmann/json.hpp>

#include "messages/calendar/civil.hpp"
#include "nodes/office/tables/cells/dates.hpp"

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

sheets::Date night_date(const Json& night) {
  const auto day = calendar::parse_iso_day(night.at("date").get<std::string>());
  const calendar::CivilTime date = calendar::civil_time(UtcTime{} + 24_h * day.value_or(0));
  return {date.year, date.month, date.day};
}

sheets::Table nights_table(const Json& nights) {
  sheets::Table table{
      "nights",
      {{"Night of", "Verdict", "Fewest readers", "Most readers", "Reader-hours short",
        "Most short at", "Exams", "Mean turnaround (min)", "Turnaround low", "Turnaround high",
        "Worst urgency", "Late for lack of a reader (%)", "Late low", "Late high"}}};
  for (const Json& night : nights) {
    const Json &service = night.at("service"), &hour = night.at("shortest_hour");
    std::vector<sheets::Value>& row = table.rows.emplace_back();
    row.emplace_back(night_date(night));
    const auto add = [&](const Json& value) { row.push_back(capacity_cell(value)); };
    for (const char* key : {"verdict", "readers_min", "readers_max", "missing_reader_hours"})
      add(night.at(key));
    add(hour.is_null() ? hour
                       : Json(tables::time_text(calendar::LocalTime{} + 1_h * hour.get<int>())));
    add(service.at("exams").at("mean"));
    for (const char* key : {"mean", "low", "high"}) add(service.at("turnaround_minutes").at(key));
    add(night.at("worst_urgency"));
    for (const char* key : {"mean", "low", "high"}) add(night.at("worst_delayed_percent").at(key));
  }
  return table;
}

sheets::Table flat_table(const Json& plan, const char* name) {
  sheets::Table table{name, {}};
  for (const Json& object : plan.at(name)) {
    FlatRow row;
    row.add({}, object);
    if (table.rows.empty()) table.rows.push_back(std::move(row.names));
    table.rows.push_back(std::move(row.values));
  }
  return table;
}

}  // namespace

std::vector<sheets::Table> capacity_tables(const Json& plan) {
  return {flat_table(plan, "hours"), nights_table(plan.at("nights")),
          flat_table(plan, "urgencies")};
}

}  // namespace vigie::cli
