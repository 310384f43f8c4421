// vigie capacity: staffing advice from the federation's own history (ops/docs/capacity.md).
#include <fmt/core.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <thread>
#include <vector>

#include "nodes/office/capacity/study.hpp"
#include "nodes/office/sheets/table.hpp"
#include "nodes/office/tables/typed_values.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/data/capacity/capacity_text.hpp"
#include "nodes/vigie/data/document.hpp"
#include "nodes/vigie/data/subcommands.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace {

struct CapacityFlags {
  capacity::Question question;
  bool next_hour = false;
  std::string urgency, out, table = "hours";
  Language language = Language::english;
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
                  capacity::History history, Language language) {
  const auto text = ask_workload(globals, *live.client, capacity::present_argument());
  const auto present = text ? capacity::parse_present(*text) : text.error();
  if (!present) return complain(present.error());
  auto clock = capacity::LocalClock::make(live.directory, question.zone, present->now);
  if (!clock) return complain(clock.error());
  const capacity::Model model(live.directory, std::move(history), std::move(*clock));
  const auto forecast = capacity::forecast_of(live.directory, model, *present, effort_of_command());
  if (!forecast) return complain(forecast.error());
  const replies::CapacityForecast reply = capacity::forecast_reply(*forecast);
  globals.json ? print_json(to_json(reply))
               : print_document(forecast_document(reply, language), language);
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
                                   const replies::CapacityStudy& study) {
  const auto table = [&](const std::string& name) {
    return plan_table(*study.plan, name, flags.language);
  };
  if (sheets::format_of(flags.out) == sheets::Format::csv) {
    file.out() << sheets::write_csv(table(flags.table), sheets::CsvStyle::french);
    return file.commit();
  }
  const std::string urgency = lacks_urgency(study, flags.urgency) ? "" : flags.urgency;
  const auto workbook = sheets::write_xlsx({study_document(study, urgency, flags.language),
                                            table("hours"), table("nights"), table("urgencies")});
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
  if (flags.next_hour)
    return show_forecast(globals, *live, *question, std::move(*history), flags.language);
  const auto reply = study_with_baseline(live->directory, *history, *question);
  if (!reply) return complain(reply.error());
  globals.json
      ? print_json(to_json(*reply))
      : print_document(study_document(*reply, flags.urgency, flags.language), flags.language);
  if (!reply->plan) return Exit::try_again;
  const int code = lacks_urgency(*reply, flags.urgency) ? Exit::try_again : Exit::ok;
  if (flags.out.empty()) return code;
  const auto written = write_capacity_tables(file, flags, *reply);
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
  auto* flags = set_handler(*command, globals, code, run_capacity);
  command->add_option("--weeks", flags->question.weeks, "how many weeks of history (default: 4)")
      ->check(CLI::Range(1, capacity::history_weeks_max));
  command->add_option("--zone", flags->question.zone,
                      "the time zone (default: the first calendar's, or Europe/Paris)");
  add_language_option(*command, flags->language, "language of the text and the tables");
  CLI::Option* const next_hour = command->add_flag(
      "--next-hour", flags->next_hour, "forecast the next hour, with and without one more reader");
  for (CLI::Option* option : add_study_options(*command, *flags)) option->excludes(next_hour);
}

}  // namespace vigie::cli
