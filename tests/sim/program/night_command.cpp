#include "tests/sim/program/night_command.hpp"

#include <algorithm>
#include <fstream>
#include <iostream>
#include <iterator>
#include <map>
#include <optional>

#include "tests/sim/night/figures.hpp"
#include "tests/sim/night/reference.hpp"
#include "tests/sim/night/week.hpp"

namespace vigie::night {

struct NightOptions {
  double exams_per_day = 0;  ///< 0: the table of reference
  LoadOptions load;
  StaffingRule rule;
  bool weekend = false, no_bursts = false, isolated = false;
  std::string staffing, discipline = "guard";
  std::string csv, exams, staffing_out;
  std::string alerts;  ///< a key of vital_habits
  ReferenceOptions reference;
};

namespace {

constexpr int usage = 64, no_input = 66, cannot_create = 73;

int complain(int code, const std::string& what) {
  std::cerr << "vigie-sim night: " << what << '\n';
  return code;
}

bool write(const std::string& path, const std::string& text) {
  if (path.empty()) return true;
  std::ofstream file(path, std::ios::binary);
  file << text;
  file.close();
  return static_cast<bool>(file);
}

std::optional<std::string> read(const std::string& path) {
  std::ifstream file(path, std::ios::binary);
  if (!file) return {};
  return std::string(std::istreambuf_iterator<char>(file), {});
}

int run_one(const NightOptions& o, const LoadOptions& load, const Staffing& staffing) {
  Discipline discipline{};
  if (!discipline_of(o.discipline, discipline)) {
    return complain(usage, "unknown queue order '" + o.discipline + "' (see --help)");
  }
  const auto arrivals = draw_load(load);
  const auto result = o.isolated ? run_isolated(arrivals, staffing, discipline)
                                 : run_guard(arrivals, staffing, discipline);
  if (!result) return complain(usage, result.error().what);
  Tally tally(staffing);
  tally.add(arrivals, load.days, *result);
  const Figures figures = tally.figures();
  std::cout << "seed=" << load.seed << " exams=" << arrivals.size() << " days=" << load.days
            << " order=" << o.discipline << (o.isolated ? " isolated" : "")
            << " entries=" << result->entries << " digest=" << result->digest.substr(0, 16) << '\n';
  print_table(std::cout, figures);
  std::string csv = csv_header();
  append_csv(csv, std::to_string(load.seed), figures);
  if (!write(o.csv, csv)) return complain(cannot_create, o.csv);
  if (!write(o.exams, exams_csv(arrivals, staffing, *result))) {
    return complain(cannot_create, o.exams);
  }
  return 0;
}

const std::map<std::string, VitalHabit> vital_habits{{"sign", VitalHabit::sign},
                                                     {"first-result", VitalHabit::first_result},
                                                     {"defer", VitalHabit::defer}};

int count_alerts(const NightOptions& o, const LoadOptions& load) {
  const auto counts = run_week(load, o.rule, vital_habits.at(o.alerts));
  if (!counts) return complain(usage, counts.error().what);
  counts->print(std::cout);
  return 0;
}

}  // namespace

NightCommand::NightCommand(CLI::App& app)
    : command_(app.add_subcommand(
          "night",
          "run the waiting room under a day's load, without faults; without --profile, "
          "compare the results with the reference study")),
      options_(std::make_unique<NightOptions>()) {
  NightOptions& o = *options_;
  command_->add_option("--profile", o.exams_per_day, "exams a day: 685, 1000 or any number")
      ->check(CLI::Range(1.0, 100'000.0));
  command_->add_option("--seed", o.load.seed, "seed of arrivals and reading times")
      ->capture_default_str();
  command_->add_option("--days", o.load.days, "number of days")
      ->check(CLI::Range(1, 366))
      ->capture_default_str();
  command_->add_option(
      "--staffing", o.staffing,
      "CSV: readers at each centre, hour by hour; without it they follow the load");
  command_
      ->add_option("--utilisation", o.rule.utilisation,
                   "without --staffing: target share of time that readers are busy")
      ->check(CLI::Range(0.1, 1.0))
      ->capture_default_str();
  command_->add_option("--floor", o.rule.floor, "without --staffing: minimum number of readers")
      ->check(CLI::Range(1, 47))
      ->capture_default_str();
  command_->add_option("--cap", o.rule.cap, "without --staffing: maximum number of readers")
      ->check(CLI::Range(1, 1000));
  command_
      ->add_option("--order", o.discipline,
                   "queue order: guard (the product's), fifo, strict, deadline, vital")
      ->capture_default_str();
  command_->add_flag("--isolated", o.isolated, "each centre reads its own hospitals only");
  command_->add_flag("--weekend", o.weekend, "use a weekend's load instead of a weekday's");
  command_->add_flag("--no-bursts", o.no_bursts, "no bursts of arrivals from road accidents");
  command_->add_option("--csv", o.csv, "write the results to this file");
  command_->add_option("--exams", o.exams, "write a line for each exam to this file");
  command_->add_option("--staffing-out", o.staffing_out,
                       "write the staffing to this file, in the format of --staffing");
  command_
      ->add_option("--seeds", o.reference.seeds,
                   "number of seeds for the comparison with the study")
      ->check(CLI::Range(1, 1000))
      ->capture_default_str();
  command_
      ->add_option("--alerts", o.alerts,
                   "run the whole workflow from a Monday, and count pages, alerts and calls; "
                   "the value is what the reader of a P0 does before its target")
      ->check(CLI::IsMember(vital_habits))
      ->needs("--profile")
      ->excludes("--staffing", "--order", "--isolated", "--weekend", "--csv", "--exams",
                 "--staffing-out");
}

NightCommand::~NightCommand() = default;

int NightCommand::run() const {
  const NightOptions& o = *options_;
  if (o.exams_per_day == 0) {
    const std::string csv = print_reference(std::cout, o.reference);
    return write(o.csv, csv) ? 0 : complain(cannot_create, o.csv);
  }
  LoadOptions load = o.load;
  load.exams_per_day = o.exams_per_day;
  load.day = o.weekend ? Day::weekend : Day::weekday;
  load.bursts = !o.no_bursts;
  if (!o.alerts.empty()) return count_alerts(o, load);
  Staffing staffing = o.isolated ? staffing_alone(load, o.rule, eight_centres())
                                 : staffing_for(load, o.rule, eight_centres());
  if (!o.staffing.empty()) {
    const auto text = read(o.staffing);
    if (!text) return complain(no_input, o.staffing + " cannot be read");
    auto parsed = parse_staffing(*text);
    if (!parsed) return complain(usage, o.staffing + ": " + parsed.error().what);
    staffing = std::move(*parsed);
  }
  if (!write(o.staffing_out, to_csv(staffing))) return complain(cannot_create, o.staffing_out);
  return run_one(o, load, staffing);
}

}  // namespace vigie::night
