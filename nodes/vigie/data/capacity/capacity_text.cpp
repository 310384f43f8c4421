#include "nodes/vigie/data/capacity/capacity_text.hpp"

#include <algorithm>
#include <iomanip>
#include <nlohmann/json.hpp>
#include <ostream>
#include <sstream>

#include "messages/calendar/civil.hpp"
#include "nodes/capacity/forecast.hpp"
#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace capacity_text {
namespace {

using Rows = std::vector<std::vector<std::string>>;

std::string number(const Json& value, int decimals = 0) {
  std::ostringstream text;
  text << std::fixed << std::setprecision(decimals) << value.get<double>();
  return text.str();
}

std::string range(const Json& values, int decimals = 0) {
  const std::string low = number(values["low"], decimals), high = number(values["high"], decimals);
  return low == high ? low : number(values["mean"], decimals) + " (" + low + '-' + high + ')';
}

std::string hour_text(const Json& hour) { return calendar::digits(hour.get<int>(), 2) + ":00"; }

std::string count_nights(const Json& plan, const char* verdict) {
  return std::to_string(std::ranges::count_if(
      plan["nights"], [&](const Json& night) { return night["verdict"] == verdict; }));
}

void write_history(std::ostream& out, const Json& history) {
  out << "History: " << history["days"] << " days, " << history["exams"] << " exams, "
      << history["readings"] << " readings";
  if (history["readings"] > 0) {
    out << "; mean turnaround " << number(history["turnaround_minutes"], 1) << " min";
  }
  out << ".\n";
  if (history["complete"] == false) {
    out << "warning: the node is building its search index, so exams are missing and the load is "
           "underestimated. Try again later.\n";
  }
}

void write_shortage(std::ostream& out, const Json& history) {
  if (history["days"] >= history["days_wanted"] &&
      history["readings"] >= history["readings_wanted"]) {
    return;
  }
  out << (history["quality"] == "limited" ? "warning: the history is short, so these figures are "
                                            "rough. Reliable ones need "
                                          : "There is too little history. An estimate needs ")
      << history["days_wanted"] << " days and " << history["readings_wanted"] << " readings.\n";
}

void write_reading_times(std::ostream& out, const Json& history) {
  Rows rows = {{"MODALITY", "READINGS", "MEAN", "MEDIAN", "8 IN 10", ""}};
  for (const Json& row : history["modalities"]) {
    rows.push_back({field(row, "modality"), number(row["readings"]), number(row["mean_minutes"], 1),
                    number(row["median_minutes"], 1),
                    number(row["p10_minutes"], 1) + '-' + number(row["p90_minutes"], 1),
                    row["too_few"] == true ? "too few: all modalities' times are used" : ""});
  }
  out << "\nReading times, in minutes\n";
  write_table(out, rows);
}

std::string readers_cell(const Json& hour, const std::string& urgency) {
  if (Urgency one{}; urgency_of(urgency, one)) {
    return number(hour["by_urgency"][static_cast<std::size_t>(one)]);
  }
  return range({{"low", hour["low"]}, {"mean", hour["readers"]}, {"high", hour["high"]}});
}

void write_needed(std::ostream& out, const Json& study, const std::string& urgency) {
  const Json& plan = study["plan"];
  Rows rows = {{"HOUR", "MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"}};
  for (std::size_t hour = 0; hour < 24; ++hour) {
    rows.push_back({hour_text(hour)});
    for (std::size_t day = 0; day < 7; ++day) {
      rows.back().push_back(readers_cell(plan["hours"][24 * day + hour], urgency));
    }
  }
  out << "\nReaders needed (" << field(study, "zone") << "), so that at most "
      << study["tolerance_percent"] << " % of " << (urgency.empty() ? "each urgency's" : urgency)
      << " exams are late for lack of a reader\n";
  write_table(out, rows);
  out << "For all urgencies: " << plan["reader_hours_per_week"] << " reader-hours a week, for "
      << number(plan["exams_per_day"]) << " exams a day.\n";
  if (plan["targets_met"] == false) {
    out << "warning: even these numbers missed the tolerance in the simulation.\n";
  }
  if (plan["readers_peak"] > plan["posts"]) {
    out << "warning: the peak needs " << plan["readers_peak"] << " readers; the centres have "
        << plan["posts"] << " posts.\n";
  }
}

std::vector<std::string> service_row(std::string name, std::string target, const Json& service) {
  if (service["exams"]["high"] == 0)
    return {std::move(name), std::move(target), "0", "", "", "", "", ""};
  return {std::move(name),
          std::move(target),
          number(service["exams"]["mean"]),
          range(service["wait_minutes"], 1),
          range(service["turnaround_minutes"], 1),
          range(service["on_time_percent"]),
          number(service["reachable_percent"]),
          range(service["delayed_percent"])};
}

void write_service(std::ostream& out, const Json& plan) {
  Rows rows = {{"URGENCY", "TARGET", "EXAMS", "WAIT", "TURNAROUND", "ON TIME %", "WITHOUT WAITS %",
                "LATE, NO READER %"}};
  for (const Json& row : plan["urgencies"]) {
    rows.push_back(
        service_row(field(row, "urgency"), number(row["target_minutes"]), row["service"]));
  }
  rows.push_back(service_row("all", "", plan["service"]));
  out << "\nExpected from " << field(plan, "from") << " to " << field(plan, "to") << ", "
      << (plan["staffing"] == "roster" ? "with the published roster"
                                       : "with the usual readers (no roster is published)")
      << "; mean times in minutes\n";
  write_table(out, rows);
  if (plan["service"]["unread"]["mean"] >= 1) {
    out << "warning: " << range(plan["service"]["unread"])
        << " exams are never read: too few readers, or none who may read them.\n";
  }
}

void write_nights(std::ostream& out, const Json& plan) {
  Rows rows = {{"NIGHT", "VERDICT", "READERS", "READER-HOURS SHORT", "MOST AT", "TURNAROUND",
                "LATE, NO READER %"}};
  for (const Json& night : plan["nights"]) {
    if (night["verdict"] == "sufficient") continue;
    rows.push_back({field(night, "date"), field(night, "verdict"),
                    number(night["readers_min"]) + '-' + number(night["readers_max"]),
                    number(night["missing_reader_hours"]),
                    night["shortest_hour"].is_null() ? "" : hour_text(night["shortest_hour"]),
                    range(night["service"]["turnaround_minutes"]),
                    field(night, "worst_urgency") + ": " + range(night["worst_delayed_percent"])});
  }
  out << "\nNights: " << count_nights(plan, "understaffed") << " understaffed, "
      << count_nights(plan, "borderline") << " borderline, " << count_nights(plan, "sufficient")
      << " sufficient\n";
  if (rows.size() > 1) write_table(out, rows);
}

std::string scenario_text(const Json& scenario) {
  std::string text;
  const auto add = [&](const std::string& part) { text += (text.empty() ? "" : ", and ") + part; };
  if (const std::string like = field(scenario, "join_like"); !like.empty()) {
    add("a hospital like " + like + " joins");
  }
  if (scenario["join"] != 0) {
    add("a hospital with " + number(scenario["join"]) + " exams a day joins");
  }
  if (const std::string centre = field(scenario, "close"); !centre.empty()) add(centre + " closes");
  if (scenario["growth"] != 0) add("the volume changes by " + number(scenario["growth"]) + " %");
  return on_one_line(text);
}

void write_comparison(std::ostream& out, const Json& study) {
  Rows rows = {{""},
               {"exams a day"},
               {"reader-hours needed a week"},
               {"readers needed at the peak"},
               {"posts"},
               {"mean turnaround, minutes"},
               {"late for lack of a reader, %"},
               {"understaffed nights"}};
  for (const bool is_baseline : {true, false}) {
    const Json& plan = study[is_baseline ? "baseline" : "plan"];
    auto row = rows.begin();
    for (const std::string& cell :
         {std::string(is_baseline ? "TODAY" : "THEN"), number(plan["exams_per_day"]),
          number(plan["reader_hours_per_week"]), number(plan["readers_peak"]),
          number(plan["posts"]), range(plan["service"]["turnaround_minutes"], 1),
          range(plan["service"]["delayed_percent"]), count_nights(plan, "understaffed")}) {
      (row++)->push_back(cell);
    }
  }
  out << "\nIf " << scenario_text(study["scenario"]) << " (the tables below include this)\n";
  write_table(out, rows);
}

}  // namespace
}  // namespace capacity_text

void write_study(std::ostream& out, const Json& study, const std::string& urgency) {
  using namespace capacity_text;
  write_history(out, study["history"]);
  write_shortage(out, study["history"]);
  if (!study.contains("plan")) return;
  out << "A range in brackets holds 8 outcomes in 10.\n";
  write_reading_times(out, study["history"]);
  if (study.contains("baseline")) write_comparison(out, study);
  write_needed(out, study, urgency);
  write_service(out, study["plan"]);
  write_nights(out, study["plan"]);
}

void write_forecast(std::ostream& out, const Json& forecast) {
  using namespace capacity_text;
  write_history(out, forecast["history"]);
  if (!forecast.contains("next_hour")) {
    out << "There is too little history. A forecast needs " << capacity::Forecast::readings_min
        << " readings.\n";
    return;
  }
  if (forecast["history"]["quality"] == "insufficient") {
    out << "warning: the history is short, so this forecast is rough.\n";
  }
  const Json& hour = forecast["next_hour"];
  out << "Now: " << forecast["waiting"] << " waiting, " << forecast["readers"]
      << " reading or free. Expected within the hour: " << range(hour["arrivals"]) << " exams.\n\n";
  Rows rows = {{"IN ONE HOUR", "AS STAFFED",
                "ONE MORE READER IN " + number(forecast["call_in_minutes"]) + " MIN"}};
  for (const auto& [name, key] :
       {std::pair{"exams waiting", "waiting"}, std::pair{"late for lack of a reader", "delayed"},
        std::pair{"longest wait, minutes", "longest_wait_minutes"}}) {
    rows.push_back({name, range(hour["as_staffed"][key]), range(hour["with_extra_reader"][key])});
  }
  write_table(out, rows);
  if (forecast["omitted"] > 0) {
    out << "warning: the last " << forecast["omitted"]
        << " exams of the queue count only as waiting.\n";
  }
}

}  // namespace vigie::cli
