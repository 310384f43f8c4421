// vigie capacity: staffing advice from the federation's own history (ops/docs/capacity.md).
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <nlohmann/json.hpp>
#include <thread>
#include <vector>

#include "messages/calendar/civil.hpp"
#include "nodes/office/capacity/study.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/data/capacity/capacity_text.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "storage/files/files.hpp"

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

/// The tables `hours`, `nights` and `urgencies`. A column is named after its key in the JSON, such
/// as `wait_minutes_low`.
std::vector<sheets::Table> capacity_tables(const replies::CapacityPlan& plan) {
  return {flat_table("hours", to_json(plan.hours)), nights_table(plan.nights),
          flat_table("urgencies", to_json(plan.urgencies))};
}

struct CapacityFlags {
  capacity::Question question;
  bool next_hour = false;
  std::string urgency, out, table = "hours";
};

capacity::Effort effort_of_command() {
  return {.threads = std::clamp(std::thread::hardware_concurrency(), 1U, 9U)};
}

Result<std::string> ask_workload(const Globals& globals, client::Client& client,
                                 const std::string& argument) {
  const int patience_s = 6 * globals.patience_s;
  auto reply = await_reply(client, {0, QueryKind::workload, argument, {}}, patience_s);
  if (!reply) return Error{Errc::timeout, fmt::format("no history in {} s", patience_s)};
  QueryReply& got = *reply;
  if (got.code == Errc::ok) return std::move(got.json);
  if (got.code != Errc::unauthorised) return Error{got.code, printable(got.json)};
  return Error{got.code, "capacity is for duty heads, assistants, site leads and administrators"};
}

Result<capacity::History> fetch_history(const Globals& globals, const Live& live, int weeks) {
  const auto reply = ask_workload(globals, *live.client, capacity::history_argument(weeks));
  return reply ? capacity::parse_history(*reply) : reply.error();
}

int show_forecast(const Globals& globals, const Live& live, const capacity::Question& question,
                  capacity::History history) {
  const auto text = ask_workload(globals, *live.client, capacity::present_argument());
  const auto present = text ? capacity::parse_present(*text) : text.error();
  if (!present) return complain(present.error());
  auto clock = capacity::LocalClock::make(live.directory, question.zone, present->now);
  if (!clock) return complain(clock.error());
  const capacity::Model model(live.directory, std::move(history), std::move(*clock));
  const auto forecast = capacity::forecast_of(live.directory, model, *present, effort_of_command());
  if (!forecast) return complain(forecast.error());
  const replies::CapacityForecast reply = capacity::forecast_reply(*forecast);
  globals.json ? print_json(to_json(reply)) : write_forecast(std::cout, reply);
  return reply.next_hour ? Exit::ok : Exit::try_again;
}

Result<replies::CapacityStudy> study_with_baseline(const Directory& directory,
                                                   const capacity::History& history,
                                                   capacity::Question question) {
  const auto study = capacity::run_study(directory, history, question, effort_of_command());
  if (!study) return study.error();
  replies::CapacityStudy reply = capacity::study_reply(directory, question, *study);
  if (!study->plan || question.scenario == capacity::Scenario{}) return reply;
  question.scenario = {};
  const auto baseline = study_with_baseline(directory, history, question);
  if (!baseline) return baseline.error();
  reply.baseline = baseline->plan;
  return reply;
}

Result<void> write_capacity_tables(files::NewFile& file, const CapacityFlags& flags,
                                   const replies::CapacityPlan& plan) {
  const std::vector<sheets::Table> tables = capacity_tables(plan);
  if (sheets::format_of(flags.out) == sheets::Format::csv) {
    file.out() << sheets::write_csv(*std::ranges::find(tables, flags.table, &sheets::Table::name),
                                    sheets::CsvStyle::french);
    return file.commit();
  }
  const auto workbook = sheets::write_xlsx(tables);
  if (!workbook) return workbook.error();
  file.out() << *workbook;
  return file.commit();
}

/// With the directory's own names, and the day as 2027-01-04.
Result<capacity::Question> typed_question(const Directory& directory, capacity::Question question) {
  capacity::Scenario& scenario = question.scenario;
  const auto from = tables::typed_iso_day("--from", question.from);
  const auto like = tables::typed_hospital(directory, "--join-like", scenario.join_like);
  const auto closed = tables::typed_centre(directory, "--close", scenario.close);
  for (const auto* typed : {&from, &like, &closed}) {
    if (!*typed) return typed->error();
  }
  question.from = *from;
  scenario.join_like = *like;
  scenario.close = *closed;
  return question;
}

int run_capacity(const Globals& globals, const CapacityFlags& flags) {
  files::NewFile file;
  if (!flags.out.empty()) {
    if (!sheets::format_of(flags.out)) {
      return complain(bad_value("--out: the name must end in .csv or .xlsx"));
    }
    if (const auto begun = file.begin(flags.out); !begun) return complain(begun.error());
  }
  const auto live = ask_for_directory(globals, false);
  if (!live) return complain(live.error());
  const auto question = typed_question(live->directory, flags.question);
  if (!question) return complain(question.error());
  auto history = fetch_history(globals, *live, flags.question.weeks);
  if (!history) return complain(history.error());
  if (flags.next_hour) return show_forecast(globals, *live, *question, std::move(*history));
  const auto reply = study_with_baseline(live->directory, *history, *question);
  if (!reply) return complain(reply.error());
  globals.json ? print_json(to_json(*reply)) : write_study(std::cout, *reply, flags.urgency);
  if (!reply->plan) return Exit::try_again;
  const int code = lacks_urgency(*reply, flags.urgency) ? Exit::try_again : Exit::ok;
  if (flags.out.empty()) return code;
  const auto written = write_capacity_tables(file, flags, *reply->plan);
  return written ? code : complain(written.error());
}

/// Accepts "20", "+20%" and "20 %".
std::string whole_percentage(std::string text) {
  text.erase(text.find_last_not_of("% ") + 1);
  if (text.empty() || text.find_first_not_of("+-0123456789") != std::string::npos) {
    throw CLI::ValidationError("must be a whole percentage, such as 20");
  }
  return text;
}

/// The options that --next-hour excludes.
std::vector<CLI::Option*> add_study_options(CLI::App& command, CapacityFlags& flags) {
  capacity::Question& question = flags.question;
  capacity::Scenario& scenario = question.scenario;
  CLI::Option* const out = command.add_option(
      "--out", flags.out, "also write the tables to this new .xlsx file, or one to a .csv file");
  return {
      out,
      command.add_option("--table", flags.table, "the table of a .csv file (default: hours)")
          ->check(CLI::IsMember({"hours", "nights", "urgencies"}))
          ->needs(out),
      command.add_option("--from", question.from,
                         "the first day to simulate, as 2027-01-31 or 31/01/2027 (default: today)"),
      command
          .add_option("--days", question.days,
                      "how many days to simulate (default: to the roster's last night, at most 31)")
          ->check(CLI::Range(1, capacity::Question::days_max)),
      command
          .add_option("--tolerance", question.tolerance_percent,
                      "the percentage of each urgency's exams that may be late for lack of a "
                      "reader (default: 10)")
          ->transform(whole_percentage),
      command
          .add_option("--urgency", flags.urgency,
                      "show the readers needed for this urgency's target alone")
          ->check(CLI::IsMember({"p0", "p1", "p2", "p3"})),
      command
          .add_option("--growth", scenario.growth_percent,
                      "what if the volume changes by this percentage")
          ->transform(whole_percentage),
      command.add_option("--join", scenario.join_exams_per_day,
                         "what if a hospital with this many exams a day joins"),
      command.add_option("--join-like", scenario.join_like,
                         "what if a hospital with the load of this one joins"),
      command.add_option("--close", scenario.close,
                         "what if this centre closes, and its shifts are lost")};
}

}  // namespace

void add_capacity(CLI::App& app, Globals& globals, int& code) {
  auto* command = app.add_subcommand(
      "capacity",
      "estimate the readers needed, from the federation's history\nReplays the measured arrivals "
      "and reading times through the routing rules. Shows the readers needed in each hour and the "
      "understaffed nights of the roster. Exits with 75 if there is too little history.");
  const auto flags = std::make_shared<CapacityFlags>();
  command->add_option("--weeks", flags->question.weeks, "how many weeks of history (default: 4)")
      ->check(CLI::Range(1, capacity::history_weeks_max));
  command->add_option("--zone", flags->question.zone,
                      "the time zone (default: the first calendar's, or Europe/Paris)");
  CLI::Option* const next_hour = command->add_flag(
      "--next-hour", flags->next_hour, "forecast the next hour, with and without one more reader");
  for (CLI::Option* option : add_study_options(*command, *flags)) option->excludes(next_hour);
  command->callback([&, flags] { code = run_capacity(globals, *flags); });
}

}  // namespace vigie::cli
