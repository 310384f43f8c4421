// vigie-bench: measures real nodes, as ops/docs/benchmarks.md describes.
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <cmath>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <iostream>
#include <nlohmann/json.hpp>

#include "tests/bench/floor.hpp"
#include "tests/bench/footprint.hpp"
#include "tests/bench/load.hpp"
#include "tests/bench/screens.hpp"
#include "tests/bench/search.hpp"
#include "tests/bench/traffic.hpp"

namespace {

using namespace vigie;
using namespace vigie::bench;
using Json = nlohmann::ordered_json;

struct Options {
  int nodes = 3, outstanding = 64, backlog = 0, rounds = 20, exams = 365'000, screens = 1;
  std::size_t payload_bytes = LoadSettings{}.payload_bytes;
  double seconds = 5, warm_up = 1, every_ms = 15;
  std::string dir = "/var/tmp", history, directory, vigied;
  bool json = false;
};

std::filesystem::path beside(const char* program) {
  char self[4096];
  const ssize_t size = ::readlink("/proc/self/exe", self, sizeof self);
  return std::filesystem::path(std::string(self, static_cast<std::size_t>(size))).parent_path() /
         program;
}

Json quantiles(Samples& s) { return {{"p50", s.ms(0.5)}, {"p99", s.ms(0.99)}}; }

int fail(const std::string& what) {
  std::fprintf(stderr, "vigie-bench: %s\n", what.c_str());
  return 1;
}

void print(const Options& o, const Json& row) {
  if (o.json) {
    std::printf("%s\n", row.dump().c_str());
    return;
  }
  for (const auto& [key, value] : row.items()) {
    std::printf("%-18s %s\n", key.c_str(), value.dump().c_str());
  }
}

double own_cpu() {
  timespec t{};
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
  return static_cast<double>(t.tv_sec) + static_cast<double>(t.tv_nsec) / 1e9;
}

/// @return Null if the node refuses or does not reply.
Json query(const settings::ClientSettings& settings, QueryKind kind, const std::string& argument) {
  auto options = client::options_from(settings);
  if (!options) return {};
  options->silence = 60_s;
  auto client = client::Client::make(std::move(*options));
  if (!client) return {};
  std::optional<Json> found;
  (*client)->query(kind, argument, [&](const QueryReply& reply) {
    found = reply.code == Errc::ok ? Json::parse(reply.json, nullptr, false) : Json();
  });
  (*client)->poll_until([&] { return found.has_value(); }, 60_s);
  return found.value_or(Json());
}

bool is_indexed(const Federation& f, int node) {
  Json found = query(f.client(node, false), QueryKind::search, R"({"size":1,"status":"finished"})");
  return found.is_object() && found["complete"] == true && found["exams"][0]["archived"] == true;
}

/// Waits for the work that signed exams still cause: closing, indexing and compactions.
/// @return false: it did not end within two minutes.
bool catch_up(const Federation& f) {
  constexpr double idle_cpu_s = 0.01;  // per 100 ms
  pause_for(f.directory().rules.close_after);
  int indexed = 0;
  for (const Nanos end = nanos_now() + 120'000'000'000; nanos_now() < end;) {
    const double before = f.cost().cpu_s;
    pause_for(100_ms);
    if (f.cost().cpu_s - before > idle_cpu_s) continue;
    if (indexed == f.nodes()) return true;
    while (indexed < f.nodes() && is_indexed(f, indexed)) ++indexed;
  }
  return false;
}

Json wakeups_per_cycle(Cost before, const Cost& after, double cycles) {
  Json threads = {{"all", 0}};
  double all = 0;
  for (const auto& [name, count] : after.wakeups) {
    const double each = (count - before.wakeups[name]) / cycles;
    if (each >= 0.005) threads[name] = std::round(each * 100) / 100;
    all += each;
  }
  threads["all"] = std::round(all * 100) / 100;
  return threads;
}

Json measure(Federation& f, Load& load, const Options& o) {
  pause_for(ms_of(o.warm_up));
  load.forget_samples();
  const Cost first = f.cost();
  const std::uint64_t before = load.completed();
  const Nanos begun = nanos_now();
  const double driver = own_cpu();
  pause_for(ms_of(o.seconds));
  const double seconds = static_cast<double>(nanos_now() - begun) / 1e9;
  const auto cycles = static_cast<double>(load.completed() - before);
  const Cost last = f.cost();
  const double cpu_us = (last.cpu_s - first.cpu_s) * 1e6, driver_us = (own_cpu() - driver) * 1e6;
  const Nanos longest_gap = load.totals().longest_gap;
  const double private_mb = f.private_mb();
  const bool drained = load.drain(20_s);
  load.end();
  Totals t = load.totals();
  const double rss = f.cost().rss_mb;
  return {{"cycles_per_s", cycles / seconds},
          {"submit_ms", quantiles(t.submit)},
          {"offer_ms", quantiles(t.offer)},
          {"cycle_ms", quantiles(t.cycle)},
          {"longest_gap_ms", static_cast<double>(longest_gap) / 1e6},
          {"rss_mb", rss},
          {"private_mb", private_mb},
          {"cpu_us_per_cycle", cpu_us / std::max(cycles, 1.0)},
          {"driver_us_per_cycle", driver_us / std::max(cycles, 1.0)},
          {"wakeups_per_cycle", wakeups_per_cycle(first, last, std::max(cycles, 1.0))},
          {"acked", t.acked},
          {"completed", t.completed},
          {"refused", t.refused},
          {"lost", t.acked - std::min(t.acked, t.completed)},
          {"doubles", t.doubles},
          {"drained", drained}};
}

/// Leaves the nodes' side of the evidence where `folder` says: ops/verify compares it with the
/// histories.
void keep(Federation& f) {
  f.stop_all();
  f.keep();
}

/// With P3 exams, which no reader gets before a more urgent one.
bool fill_backlog(Federation& f, int count, Modality modality = Modality::ct) {
  LoadSettings nobody;
  nobody.modality = modality;
  nobody.outstanding = 3;
  nobody.readers = -1;
  nobody.urgency = Urgency::p3;
  Load filler(f, nobody);
  return filler.connect(15_s) && filler.fill(count, 2000, 600_s);
}

int dispatch(const Options& o) {
  auto f = Federation::make(o.dir, o.vigied, o.nodes, o.directory);
  if (!f) return fail(f.error().what);
  (*f)->start_all();
  if (o.backlog > 0 && !fill_backlog(**f, o.backlog)) return fail("backlog not filled");
  LoadSettings settings;
  settings.outstanding = o.outstanding;
  settings.history_dir = o.history;
  settings.payload_bytes = o.payload_bytes;
  if (o.backlog > 0) settings.urgency = Urgency::p1;
  Load load(**f, settings);
  if (!load.connect(15_s)) return fail("clients could not attach within 15 s");
  const double cpu_before_s = (*f)->cost().cpu_s;
  load.begin();
  Json row = {{"test", "dispatch"},
              {"nodes", o.nodes},
              {"outstanding", o.outstanding},
              {"backlog", o.backlog},
              {"establishments", (*f)->directory().establishments.size()}};
  row.update(measure(**f, load, o));
  const bool has_caught_up = catch_up(**f);
  const double exams = std::max(static_cast<double>(load.completed()), 1.0);
  if (has_caught_up) row["cpu_us_per_exam"] = ((*f)->cost().cpu_s - cpu_before_s) * 1e6 / exams;
  row["folder"] = o.history.empty() ? "" : (*f)->folder().string();
  print(o, row);
  if (!o.history.empty()) keep(**f);
  if (!has_caught_up) return fail("the search index did not catch up");
  return row["lost"] == 0 && row["doubles"] == 0 ? 0 : 1;
}

/// For a profiler that counts between two points at which the nodes have no work left. The
/// work must not depend on their speed, so cycles run one at a time and a step's exams close
/// together.
int steps(const Options& o) {
  auto f = Federation::make(o.dir, o.vigied, o.nodes);
  if (!f) return fail(f.error().what);
  (*f)->minimise_timers();
  (*f)->start_all();
  LoadSettings settings;
  settings.outstanding = 1;
  settings.slow_nodes = true;
  Load load(**f, settings);
  if (!load.connect(3_min)) return fail("clients could not attach within 3 minutes");
  load.limit_to(0);
  load.begin();
  for (std::uint64_t count = 0; std::cin >> count;) {
    const std::uint64_t total = load.completed() + count;
    if (!(*f)->set_close_after(1_h)) return fail("the directory could not be changed");
    load.limit_to(total);
    for (const Nanos end = nanos_now() + 600'000'000'000; load.completed() < total;
         pause_for(20_ms)) {
      if (nanos_now() > end) return fail("the cycles were not completed within 10 minutes");
    }
    pause_for(1_s);
    if (!(*f)->set_close_after(1_s)) return fail("the directory could not be changed");
    if (!catch_up(**f)) return fail("the search index did not catch up");
    std::cout << total << std::endl;
  }
  (*f)->stop_all();
  return 0;
}

int push(const Options& o) {
  auto f = Federation::make(o.dir, o.vigied, o.nodes);
  if (!f) return fail(f.error().what);
  (*f)->start_all();
  LoadSettings settings;
  settings.outstanding = 0;
  settings.every = 15'000'000;
  settings.readers = 3;
  Load load(**f, settings);
  if (!load.connect(15_s)) return fail("clients could not attach within 15 s");
  load.begin();
  Json row = {{"test", "push"}, {"nodes", o.nodes}, {"every_ms", 15}};
  row.update(measure(**f, load, o));
  print(o, row);
  return row["lost"] == 0 && row["doubles"] == 0 ? 0 : 1;
}

/// As push(), behind a backlog that no reader may read, while screens ask about it. The screens use
/// the node that takes the orders, and open during the measurement.
int screens(const Options& o) {
  auto f = Federation::make(o.dir, o.vigied, o.nodes);
  if (!f) return fail(f.error().what);
  (*f)->start_all();
  if (!fill_backlog(**f, o.backlog, Modality::mr)) return fail("backlog not filled");
  LoadSettings settings;
  settings.outstanding = 0;
  settings.every = 15'000'000;
  settings.readers = 9;
  Load load(**f, settings);
  if (!load.connect(15_s)) return fail("clients could not attach within 15 s");
  load.begin();
  pause_for(ms_of(o.warm_up));
  load.forget_samples();
  std::vector<std::unique_ptr<Screens>> all;
  for (int i = 0; i < o.screens; ++i) {
    auto opened = Screens::open(**f, 0);
    if (!opened) return fail(opened.error().what);
    all.push_back(std::move(*opened));
  }
  pause_for(ms_of(o.seconds));
  Samples queries;
  std::uint64_t refused = 0;
  for (const auto& one : all) {
    one->end();
    refused += one->refused();
    for (const Nanos latency : one->latencies().values) queries.values.push_back(latency);
  }
  const bool drained = load.drain(20_s);
  load.end();
  Samples offers = load.totals().offer;
  Json offer_ms = quantiles(offers);
  offer_ms["max"] = offers.ms(1.0);
  print(o, {{"test", "screens"},
            {"nodes", o.nodes},
            {"backlog", o.backlog},
            {"screens", o.screens},
            {"orders", offers.values.size()},
            {"offer_ms", offer_ms},
            {"queries", queries.values.size()},
            {"query_ms", quantiles(queries)},
            {"refused_queries", refused},
            {"drained", drained}});
  return drained ? 0 : 1;
}

int leader_of(const Federation& f) {
  Json status = query(f.client(0, true), QueryKind::status, "");
  if (!status.is_object()) return -1;
  const std::string leader = status["sites"][0].value("leader", "");
  for (int n = 0; n < f.nodes(); ++n) {
    if (f.name(n) == leader) return n;
  }
  return -1;
}

/// Waits for a second in which an exam is completed, so that a long outage is measured whole.
/// tests/bench/peers/failover.go does the same.
bool flows_within(const Load& load, int seconds) {
  for (int waited = 0; waited < seconds; ++waited) {
    const std::uint64_t before = load.completed();
    pause_for(1_s);
    if (load.completed() > before) return true;
  }
  return false;
}

/// kill -9 of the leader under 100 exams a second, `rounds` times: the longest gap without an
/// assignment, and what was lost.
int failover(const Options& o, int signal) {
  auto f = Federation::make(o.dir, o.vigied, 3);
  if (!f) return fail(f.error().what);
  (*f)->start_all();
  LoadSettings settings;
  settings.outstanding = 0;
  settings.every = 10'000'000;
  settings.readers = 9;
  settings.failover = true;
  settings.looks = true;
  settings.history_dir = o.history;
  Load load(**f, settings);
  if (!load.connect(15_s)) return fail("clients could not attach within 15 s");
  load.begin();
  Json gaps = Json::array();
  Samples all;
  for (int round = 0; round < o.rounds; ++round) {
    pause_for(1500_ms);
    const int leader = leader_of(**f);
    if (leader < 0) return fail("no leader found");
    load.forget_samples();
    if (signal == SIGKILL) {
      (*f)->kill(leader);
    } else {
      (*f)->signal(leader, signal);
    }
    pause_for(2_s);
    if (!flows_within(load, 60)) return fail("assignments did not resume within a minute");
    const Nanos gap = load.totals().longest_gap;
    gaps.push_back(static_cast<double>(gap) / 1e6);
    all.values.push_back(gap);
    std::fprintf(stderr, "round %d: killed %s, longest gap %.0f ms\n", round + 1,
                 (*f)->name(leader).c_str(), static_cast<double>(gap) / 1e6);
    if (signal == SIGKILL) {
      (void)(*f)->start(leader);
    } else {
      (*f)->signal(leader, SIGCONT);
    }
  }
  pause_for(1_s);
  const bool drained = load.drain(70_s);
  load.end();
  Totals t = load.totals();
  const Json row = {{"test", "failover"},
                    {"rounds", o.rounds},
                    {"gap_ms", {{"median", all.ms(0.5)}, {"max", all.ms(1.0)}}},
                    {"gaps_ms", gaps},
                    {"acked", t.acked},
                    {"completed", t.completed},
                    {"lost", t.acked - std::min(t.acked, t.completed)},
                    {"doubles", t.doubles},
                    {"drained", drained},
                    {"folder", o.history.empty() ? "" : (*f)->folder().string()}};
  print(o, row);
  if (!o.history.empty()) keep(**f);
  return row["lost"] == 0 && row["doubles"] == 0 ? 0 : 1;
}

int floor(const Options& o) {
  auto samples = measure_floor(o.dir, static_cast<Nanos>(o.every_ms * 1e6), o.seconds);
  if (!samples) return fail(samples.error().what);
  print(o, {{"test", "floor"},
            {"every_ms", o.every_ms},
            {"commits", samples->values.size()},
            {"commit_ms", quantiles(*samples)}});
  return 0;
}

int footprint(const Options& o) {
  auto f = Federation::make(o.dir, o.vigied, o.nodes);
  if (!f) return fail(f.error().what);
  const auto row = vigie::bench::footprint(**f, o.backlog, o.seconds);
  if (!row) return fail(row.error().what);
  print(o, *row);
  return 0;
}

volatile std::sig_atomic_t stop_load = 0;

int traffic(TrafficSettings settings) {
  for (const int number : {SIGTERM, SIGINT}) std::signal(number, [](int) { stop_load = 1; });
  auto traffic = Traffic::make(std::move(settings));
  if (!traffic) return fail(traffic.error().what);
  const auto ran = (*traffic)->run(stop_load);
  std::printf("%s\n", (*traffic)->totals().dump().c_str());
  return ran ? 0 : fail(ran.error().what);
}

void add_search(CLI::App& app, Options& o, int& code) {
  auto* verb = app.add_subcommand(
      "search", "latency of searches among closed exams, and the time to build their index");
  verb->add_option("--exams", o.exams, "closed exams")
      ->check(CLI::Range(1000, 10'000'000))
      ->capture_default_str();
  verb->add_option("--rounds", o.rounds, "searches of each kind")
      ->check(CLI::Range(1, 10'000))
      ->capture_default_str();
  verb->add_option("--dir", o.dir, "folder on a real disk");
  verb->add_flag("--json", o.json, "one JSON object on standard output");
  verb->callback([&] {
    const auto row = measure_search(o.dir, o.exams, o.rounds);
    if (row) return print(o, *row);
    code = fail(text_of(row.error(), Language::english));
  });
}

void add_load(CLI::App& app, TrafficSettings& t, int& code) {
  auto* verb = app.add_subcommand(
      "load",
      "steady load from one concentrator on a running federation: submits, reads and signs exams "
      "despite node failures. SIGTERM stops new exams. Prints their outcome as JSON");
  verb->add_option("--client", t.client, "the concentrator's client file")->required();
  verb->add_option("--name", t.name, "the client's name in its history")->required();
  verb->add_option("--history", t.history, "history file to append to");
  verb->add_option("--site", t.site.value, "number of the centre where its readers work")
      ->required();
  verb->add_option("--first", t.first, "its first reader among the centre's extra readers")
      ->required();
  verb->add_option("--readers", t.readers, "number of readers")->capture_default_str();
  verb->add_option("--rate", t.rate, "exams a second")
      ->check(CLI::Range(0.01, 1000.0))
      ->capture_default_str();
  verb->add_option("--seconds", t.seconds, "how long to submit new exams")->capture_default_str();
  verb->add_option("--patience", t.patience, "seconds to wait for unfinished exams afterwards")
      ->capture_default_str();
  verb->callback([&] { code = traffic(t); });
}

}  // namespace

int main(int argc, char** argv) {
  Options o;
  o.vigied = beside("vigied");
  CLI::App app{"Measures Vigie with real nodes: CURVE on, every write synced, data on a disk.",
               "vigie-bench"};
  app.require_subcommand(1);
  int code = 0;
  const auto common = [&](CLI::App* verb) {
    verb->add_option("--nodes", o.nodes, "centres, 1 to 3")->check(CLI::Range(1, 3));
    verb->add_option("--seconds", o.seconds, "seconds to measure, after a one-second warm-up");
    verb->add_option("--dir", o.dir, "folder on a real disk for the nodes' data");
    verb->add_option("--vigied", o.vigied, "the nodes' program (default: beside this one)")
        ->check(CLI::ExistingFile);
    verb->add_option("--history", o.history,
                     "folder for the clients' histories; dispatch and failover then keep the "
                     "nodes' folders too")
        ->check(CLI::ExistingDirectory);
    verb->add_flag("--json", o.json, "one JSON object on standard output");
    return verb;
  };
  auto* d = common(app.add_subcommand("dispatch",
                                      "dispatch cycles per second: request committed, "
                                      "assigned to one waiting reader, report committed"));
  d->add_option("--outstanding,-C", o.outstanding, "exams under way at a time")
      ->check(CLI::Range(1, 700));
  d->add_option("--backlog", o.backlog, "additional waiting exams that are never read");
  d->add_option("--payload-bytes", o.payload_bytes,
                "size of each request's patient payload (default 200)")
      ->check(CLI::Range(0, 4096));
  d->add_option("--directory", o.directory,
                "add the hospitals, people and agreements of this file, such as "
                "config/samples/federation-8/directory.toml");
  d->footer(
      "CPU time and wake-ups (voluntary context switches) are sums over the nodes.\n"
      "Figures per cycle cover the measured seconds. cpu_us_per_exam covers the whole run,\n"
      "until every exam is closed and in every node's search index.");
  d->callback([&] { code = dispatch(o); });
  auto* c = app.add_subcommand("steps",
                               "for ops/check instructions: reads numbers, runs that many cycles "
                               "one at a time, and prints a line once their exams are indexed");
  c->add_option("--dir", o.dir, "folder for the nodes' data");
  c->add_option("--vigied", o.vigied, "the nodes' program")->check(CLI::ExistingFile);
  c->callback([&] { code = steps(o); });
  auto* p = common(app.add_subcommand(
      "push", "latency from submission to assignment, with one exam every 15 ms"));
  p->callback([&] { code = push(o); });
  auto* s = common(app.add_subcommand(
      "screens", "the same behind a backlog, while duty screens and exam lists are open"));
  s->add_option("--backlog", o.backlog, "exams that wait")->default_str("20000");
  s->add_option("--screens", o.screens, "sets of open screens")
      ->check(CLI::Range(0, 50))
      ->capture_default_str();
  s->callback([&] {
    if (s->get_option("--backlog")->empty()) o.backlog = 20'000;
    code = screens(o);
  });
  auto* l =
      app.add_subcommand("floor",
                         "lower bound of a commit on this machine: four processes, one synced "
                         "write in each of three, without Vigie");
  l->add_option("--every-ms", o.every_ms, "interval between requests; 0: back to back")
      ->check(CLI::Range(0.0, 1000.0))
      ->capture_default_str();
  l->add_option("--seconds", o.seconds, "seconds to measure, after a one-second warm-up");
  l->add_option("--dir", o.dir, "folder on a real disk");
  l->add_flag("--json", o.json, "one JSON object on standard output");
  l->callback([&] { code = floor(o); });
  auto* w = common(app.add_subcommand(
      "footprint",
      "memory, disk, idle CPU use, cold start, restart after kill -9 of all, an urgent exam "
      "behind a backlog"));
  w->add_option("--backlog", o.backlog, "exams that wait (default 100000)")->default_str("100000");
  w->callback([&] {
    if (w->get_option("--backlog")->empty()) o.backlog = 100'000;
    code = footprint(o);
  });
  auto* k =
      common(app.add_subcommand("failover", "kill -9 of the leader under 100 exams a second"));
  k->add_option("--rounds", o.rounds, "number of kills");
  k->callback([&] { code = failover(o, SIGKILL); });
  auto* z = common(app.add_subcommand("freeze", "the same with SIGSTOP"));
  z->add_option("--rounds", o.rounds, "number of freezes");
  z->callback([&] { code = failover(o, SIGSTOP); });
  add_search(app, o, code);
  TrafficSettings load;
  add_load(app, load, code);
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 64;
  }
  return code;
}
