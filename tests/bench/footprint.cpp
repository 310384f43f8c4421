#include "tests/bench/footprint.hpp"

#include <algorithm>
#include <cstdio>
#include <vector>

#include "tests/bench/load.hpp"

namespace vigie::bench {
namespace {

using Json = nlohmann::ordered_json;

double seconds_since(Nanos begun) { return static_cast<double>(nanos_now() - begun) / 1e9; }

/// Progress, for whoever waits: this takes minutes.
void tell(const char* what, double figure) { std::fprintf(stderr, "%s: %.2f\n", what, figure); }

/// From now until a reader has an exam in hand.
Result<double> first_assignment(Federation& f, LoadSettings settings) {
  const Nanos begun = nanos_now();
  f.start_all();
  Load load(f, std::move(settings));
  if (!load.connect(60_s)) return Error{Errc::timeout, "clients could not attach within 60 s"};
  load.begin();
  while (load.totals().assigned == 0) {
    if (seconds_since(begun) > 120) return Error{Errc::timeout, "no assignment within 120 s"};
    pause_for(1_ms);
  }
  const double took = seconds_since(begun);
  load.drain(10_s);
  load.leave(5_s);
  return took;
}

/// Exams that nobody reads yet.
Result<void> fill(Federation& f, int count) {
  LoadSettings nobody;
  nobody.outstanding = 3;
  nobody.readers = -1;
  nobody.urgency = Urgency::p3;
  Load filler(f, nobody);
  if (!filler.connect(60_s)) return Error{Errc::timeout, "clients could not attach within 60 s"};
  if (!filler.fill(count, 2000, 600_s)) return Error{Errc::timeout, "backlog not filled"};
  filler.leave(5_s);
  return {};
}

/// Urgent exams one by one while the readers work off what waits, of which `taken` then says how
/// many.
Result<Json> urgent(Federation& f, double seconds, int& taken) {
  LoadSettings settings;
  settings.outstanding = 0;
  settings.every = 15'000'000;
  settings.readers = 9;
  settings.urgency = Urgency::p1;
  Load load(f, settings);
  if (!load.connect(60_s)) return Error{Errc::timeout, "clients could not attach within 60 s"};
  load.begin();
  pause_for(1_s);
  load.forget_samples();
  pause_for(ms_of(seconds));
  Totals totals = load.totals();
  load.drain(10_s);
  load.leave(5_s);
  taken = static_cast<int>(load.completed() - totals.submitted);
  return Json{{"p50", totals.offer.ms(0.5)},
              {"p99", totals.offer.ms(0.99)},
              {"n", totals.offer.values.size()}};
}

constexpr int often = 1000;           ///< entries between two snapshots, to see some soon
constexpr int looked_at = 3 * often;  ///< assignments: within them a snapshot begins and ends

Result<std::vector<Stored>> stored(const Federation& f) {
  std::vector<Stored> all;
  for (int n = 0; n < f.nodes(); ++n) {
    auto one = f.stored(n);
    if (!one) return one.error();
    all.push_back(*one);
  }
  return all;
}

/// Until no node has so many entries behind its last snapshot that it takes, or soon begins, one.
Result<void> wait_for_snapshots(const Federation& f) {
  for (const Nanos begun = nanos_now(); seconds_since(begun) < 60; pause_for(500_ms)) {
    const auto found = stored(f);
    if (!found) return found.error();
    const bool due = std::any_of(found->begin(), found->end(), [](const Stored& node) {
      return node.last.value - node.snapshot.value >= often;
    });
    if (!due) return {};
  }
  return Error{Errc::timeout, "snapshots were still running 60 s after the start"};
}

Result<void> wait_for_readings(Load& load, std::uint64_t count) {
  const Nanos begun = nanos_now();
  for (const std::uint64_t wanted = load.completed() + count; load.completed() < wanted;) {
    if (seconds_since(begun) > 60) return Error{Errc::timeout, "too few exams to read in 60 s"};
    pause_for(1_ms);
  }
  return {};
}

/// One reader works off what waits and signs at once, so that the room always has one assignment to
/// make: for how long it made none.
/// @param snapshots Are there any? Both is proved by what the nodes' journals hold.
Result<double> longest_pause(Federation& f, bool snapshots) {
  f.stop_all();
  f.set_snapshot_every(snapshots ? often : settings::SiteLimits{}.snapshot_every);
  f.start_all();
  if (snapshots) {
    if (auto quiet = wait_for_snapshots(f); !quiet) return quiet.error();
  }
  LoadSettings one;
  one.outstanding = 0;
  one.every = 3'600'000'000'000;
  one.readers = 1;
  Load load(f, one);
  if (!load.connect(60_s)) return Error{Errc::timeout, "clients could not attach within 60 s"};
  const auto before = stored(f);
  if (!before) return before.error();
  load.begin();
  // A warm-up, so that the longest pause excludes the start of the clients.
  if (auto started = wait_for_readings(load, 10); !started) return started.error();
  load.forget_samples();
  if (auto read = wait_for_readings(load, looked_at); !read) return read.error();
  const double pause = static_cast<double>(load.totals().longest_gap) / 1e6;
  load.leave(5_s);
  const auto after = stored(f);
  if (!after) return after.error();
  for (std::size_t n = 0; n < after->size(); ++n) {
    const Stored& then = (*before)[n];
    const bool took = (*after)[n].snapshot > (snapshots ? then.last : then.snapshot);
    if (took != snapshots) {
      return Error{Errc::wrong_state, took ? "a node took a snapshot" : "a node took no snapshot"};
    }
  }
  return pause;
}

}  // namespace

Result<Json> footprint(Federation& f, int backlog, double seconds) {
  Json row = {{"test", "footprint"}, {"nodes", f.nodes()}, {"backlog", backlog}};
  LoadSettings one;
  one.outstanding = 1;
  const auto cold = first_assignment(f, one);
  if (!cold) return cold.error();
  row["cold_start_s"] = *cold;
  tell("cold start", *cold);
  pause_for(2_s);
  row["rss_idle_mb"] = f.cost().rss_mb;
  row["private_idle_mb"] = f.private_mb();
  const double before = f.cost().cpu_s;
  pause_for(ms_of(2 * seconds));
  row["idle_cores"] = (f.cost().cpu_s - before) / (2 * seconds);

  if (auto filled = fill(f, backlog); !filled) return filled.error();
  tell("backlog filled, seconds since then", 0);
  pause_for(3_s);
  row["rss_backlog_mb"] = f.cost().rss_mb;
  row["private_backlog_mb"] = f.private_mb();
  row["disk_backlog_mb"] = f.disk_mb();
  int taken = 0;
  const auto waited = urgent(f, seconds, taken);
  if (!waited) return waited.error();
  row["urgent_ms"] = *waited;
  tell("number of urgent exams", (*waited)["n"].get<double>());

  for (int n = 0; n < f.nodes(); ++n) f.kill(n);
  const auto again = first_assignment(f, one);
  if (!again) return again.error();
  row["restart_s"] = *again;
  tell("restart", *again);

  row["snapshot_pause_ms"] = nullptr;
  row["no_snapshot_pause_ms"] = nullptr;
  for (const bool snapshots : {true, false}) {  // the last leaves the nodes with their own settings
    if (backlog < looked_at + 1000) break;      // the reader would run out of exams
    if (auto filled = fill(f, taken); !filled) return filled.error();
    const auto pause = longest_pause(f, snapshots);
    if (!pause) return pause.error();
    row[snapshots ? "snapshot_pause_ms" : "no_snapshot_pause_ms"] = *pause;
    tell(snapshots ? "longest pause with snapshots, ms" : "longest pause without snapshots, ms",
         *pause);
    taken = looked_at;
  }

  LoadSettings many;
  many.outstanding = 0;  // one exam to begin with, then only what waits
  many.every = 3'600'000'000'000;
  many.readers = 256;
  Load drainer(f, many);
  if (!drainer.connect(60_s)) return Error{Errc::timeout, "clients could not attach within 60 s"};
  drainer.begin();
  const Nanos begun = nanos_now();
  Nanos last = begun;
  for (std::uint64_t read = 0; seconds_since(last) < 3;) {  // nothing more: all is read
    pause_for(100_ms);
    if (drainer.completed() == read) continue;
    read = drainer.completed();
    last = nanos_now();
  }
  row["drained"] = drainer.completed();
  row["drained_per_s"] =
      static_cast<double>(drainer.completed()) * 1e9 / static_cast<double>(last - begun);
  drainer.leave(5_s);
  pause_for(5_s);
  row["disk_drained_mb"] = f.disk_mb();
  return row;
}

}  // namespace vigie::bench
