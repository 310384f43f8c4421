#include "nodes/vigie/data/capacity/capacity_text.hpp"

#include <algorithm>
#include <cmath>
#include <iomanip>
#include <nlohmann/json.hpp>
#include <optional>
#include <ostream>
#include <sstream>

#include "messages/calendar/civil.hpp"
#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/tables/cells/words.hpp"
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

std::string counted(const Json& count, const std::string& noun) {
  return tables::counted(static_cast<std::size_t>(std::llround(count.get<double>())), noun,
                         noun + 's');
}

bool has_roster(const Json& plan) { return plan["staffing"] == "roster"; }

/// Nothing: `urgency` is empty.
std::optional<std::size_t> exams_of(const Json& study, const std::string& urgency) {
  Urgency one{};
  if (!urgency_of(urgency, one)) return std::nullopt;
  return study["history"]["exams_by_urgency"][static_cast<std::size_t>(one)].get<std::size_t>();
}

std::string count_nights(const Json& plan, const char* verdict) {
  if (!has_roster(plan)) return "no roster";
  return std::to_string(std::ranges::count_if(
      plan["nights"], [&](const Json& night) { return night["verdict"] == verdict; }));
}

void write_history(std::ostream& out, const Json& history) {
  out << "History: " << counted(history["days"], "day") << ", " << counted(history["exams"], "exam")
      << ", " << counted(history["readings"], "reading");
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

int readers_of(const Json& hour, const std::string& urgency) {
  Urgency one{};
  return (urgency_of(urgency, one) ? hour["by_urgency"][static_cast<std::size_t>(one)]
                                   : hour["readers"])
      .get<int>();
}

std::string readers_cell(const Json& hour, const std::string& urgency) {
  if (!urgency.empty()) return std::to_string(readers_of(hour, urgency));
  return range({{"low", hour["low"]}, {"mean", hour["readers"]}, {"high", hour["high"]}});
}

void write_needed(std::ostream& out, const Json& study, const std::string& urgency) {
  constexpr std::size_t urgency_exams_good = 30;
  if (const auto exams = exams_of(study, urgency); exams && *exams < urgency_exams_good) {
    out << "\nwarning: the history has only " << counted(*exams, urgency + " exam")
        << ", so the next table is rough.\n";
  }
  const Json& plan = study["plan"];
  Rows rows = {{"HOUR", "MON", "TUE", "WED", "THU", "FRI", "SAT", "SUN"}};
  for (std::size_t hour = 0; hour < 24; ++hour) {
    rows.push_back({hour_text(hour)});
    for (std::size_t day = 0; day < 7; ++day) {
      rows.back().push_back(readers_cell(plan["hours"][24 * day + hour], urgency));
    }
  }
  rows.push_back({"total"});
  for (std::size_t day = 0; day < 7; ++day) {
    int reader_hours = 0;
    for (std::size_t hour = 0; hour < 24; ++hour)
      reader_hours += readers_of(plan["hours"][24 * day + hour], urgency);
    rows.back().push_back(std::to_string(reader_hours));
  }
  out << "\nReaders needed (" << field(study, "zone") << "), so that at most "
      << study["tolerance_percent"] << " % of " << (urgency.empty() ? "each urgency's" : urgency)
      << " exams are late for lack of a reader\n";
  write_table(out, rows);
  out << "For all urgencies: " << counted(plan["reader_hours_per_week"], "reader-hour")
      << " a week, for " << counted(plan["exams_per_day"], "exam") << " a day.\n";
  if (plan["targets_met"] == false) {
    out << "warning: even these numbers missed the tolerance in the simulation.\n";
  }
  if (plan["readers_peak"] > plan["posts"]) {
    out << "warning: the peak needs " << counted(plan["readers_peak"], "reader")
        << "; the centres have " << counted(plan["posts"], "post") << ".\n";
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
      << (has_roster(plan) ? "with the published roster"
                           : "with the usual readers (these nights have no roster)")
      << "; mean times in minutes\n";
  write_table(out, rows);
  if (plan["service"]["unread"]["mean"] >= 1) {
    out << "warning: exams that are never read, for lack of readers who may read them: "
        << range(plan["service"]["unread"]) << ".\n";
  }
}

void write_nights(std::ostream& out, const Json& plan) {
  const std::string nights = counted(plan["nights"].size(), "night");
  if (!has_roster(plan)) {
    out << "\nwarning: NO SHIFT IS PUBLISHED for " << nights << " from " << field(plan, "from")
        << ", so no night is judged. The figures above assume the usual readers.\n";
    return;
  }
  Rows rows = {{"NIGHT", "VERDICT", "READERS", "READER-HOURS SHORT", "MOST AT", "TURNAROUND",
                "LATE, NO READER %"}};
  for (const Json& night : plan["nights"]) {
    if (night["verdict"] == "sufficient") continue;
    rows.push_back({field(night, "date"), field(night, "verdict"),
                    number(night["readers_min"]) + (night["readers_min"] == night["readers_max"]
                                                        ? ""
                                                        : '-' + number(night["readers_max"])),
                    number(night["missing_reader_hours"]),
                    night["shortest_hour"].is_null() ? "" : hour_text(night["shortest_hour"]),
                    range(night["service"]["turnaround_minutes"]),
                    night["worst_urgency"].is_null() ? ""
                                                     : field(night, "worst_urgency") + ": " +
                                                           range(night["worst_delayed_percent"])});
  }
  out << '\n'
      << nights << ": " << count_nights(plan, "understaffed") << " understaffed, "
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
    add("a hospital with " + counted(scenario["join"], "exam") + " a day joins");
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

bool lacks_urgency(const Json& study, const std::string& urgency) {
  return capacity_text::exams_of(study, urgency) == std::size_t{0};
}

void write_study(std::ostream& out, const Json& study, const std::string& urgency) {
  using namespace capacity_text;
  write_history(out, study["history"]);
  write_shortage(out, study["history"]);
  if (!study.contains("plan")) return;
  if (lacks_urgency(study, urgency)) {
    out << "The history has no " << urgency
        << " exam, so the readers needed for that urgency cannot be "
           "estimated. Try more --weeks, or leave out --urgency.\n";
    return;
  }
  out << "A range in brackets holds 8 outcomes in 10.\n";
  write_reading_times(out, study["history"]);
  if (study.contains("baseline")) write_comparison(out, study);
  write_needed(out, study, urgency);
  write_service(out, study["plan"]);
  write_nights(out, study["plan"]);
  if (const std::string last = field(study["plan"], "roster_continues_to"); !last.empty()) {
    out << "The roster continues to " << last << ": use --from or --days for its later nights.\n";
  }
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
      << " reading or free. Exams expected within the hour: " << range(hour["arrivals"]) << ".\n\n";
  Rows rows = {{"IN ONE HOUR", "AS STAFFED",
                "ONE MORE READER IN " + number(forecast["call_in_minutes"]) + " MIN"}};
  for (const auto& [name, key] :
       {std::pair{"exams waiting", "waiting"}, std::pair{"late for lack of a reader", "delayed"},
        std::pair{"longest wait, minutes", "longest_wait_minutes"}}) {
    rows.push_back({name, range(hour["as_staffed"][key]), range(hour["with_extra_reader"][key])});
  }
  write_table(out, rows);
  if (forecast["omitted"] > 0) {
    out << "warning: exams at the end of the queue that count only as waiting: "
        << forecast["omitted"] << ".\n";
  }
}

}  // namespace vigie::cli
