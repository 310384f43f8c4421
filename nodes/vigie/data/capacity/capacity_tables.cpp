#include "nodes/vigie/data/capacity/capacity_tables.hpp"

#include <nlohmann/json.hpp>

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

}  // namespace

std::vector<sheets::Table> capacity_tables(const Json& plan) {
  std::vector<sheets::Table> tables;
  for (const char* name : {"hours", "nights", "urgencies"}) {
    sheets::Table& table = tables.emplace_back();
    table.name = name;
    for (const Json& object : plan.at(name)) {
      FlatRow row;
      row.add({}, object);
      if (table.rows.empty()) table.rows.push_back(std::move(row.names));
      table.rows.push_back(std::move(row.values));
    }
  }
  return tables;
}

}  // namespace vigie::cli
