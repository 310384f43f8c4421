#include "tests/sim/directed.hpp"

#include <algorithm>
#include <string>

#include "tests/sim/command_storm.hpp"
#include "tests/sim/directed_rig.hpp"
#include "tests/sim/town.hpp"
#include "tests/sim/wrong_clocks.hpp"

namespace vigie::sim {
namespace {

// Catching up over a thin line.

constexpr int missed_orders = 400;

enum class Source { log, snapshot, archive };

/// Payload as a share of the line. With nine centres and the heartbeats of the wan profile, traffic
/// that is not payload occupies about a quarter of the line.
std::int64_t payload_percent_min(const Options& options) {
  return options.sites == 9 && options.profile.name == "wan" ? 60 : 70;
}

std::uint64_t log_bytes_after(const actors::Host& host, LogIndex index) {
  const replica::Log& log = host.replica().log();
  std::uint64_t bytes = 0;
  for (LogIndex i = next(std::max(index, log.base())); i <= log.last_index(); i = next(i)) {
    bytes += log.at(i).payload.size();
  }
  return bytes;
}

std::uint64_t archive_bytes(Centre& centre) {
  std::uint64_t bytes = 0;
  const auto scanned =
      centre.process()->journal().scan_archive({}, [&](const storage::ArchiveRecord& record) {
        bytes += record.bytes.size();
        return true;
      });
  return scanned ? bytes : 0;
}

/// Waits until `site` has applied `index`, for which it must receive `bytes` of payload. All else
/// on the line counts against its use: headers, pings, heartbeats, repeated data and idle time.
Outcome measure_transfer(DirectedRig& rig, SiteId site, LogIndex index, std::uint64_t bytes,
                         Time begun) {
  const Time at_full_rate = static_cast<Time>(bytes) * 8 * second / line_bits_per_second;
  rig.service.allow_for_catch_up(2 * at_full_rate);
  rig.await("the centre on the thin line to catch up", 2 * at_full_rate,
            [&] { return rig.host(site).room().applied() >= index; });
  if (!rig.is_ok()) return rig.finish({});
  const Time caught_up = rig.now();
  const std::int64_t percent = 100 * at_full_rate / (caught_up - begun);
  rig.require(percent >= payload_percent_min(rig.cluster.options),
              "the payload was only " + std::to_string(percent) + " % of the line's capacity");
  rig.await("the centre to return to service", 2 * rig.service.bound(), [&] {
    return rig.service.committed_at(site) >= caught_up && rig.host(site).is_in_service();
  });
  return rig.finish("bytes=" + std::to_string(bytes) +
                    " catch_up=" + std::to_string((caught_up - begun) / second) +
                    "s payload=" + std::to_string(percent) + "%");
}

Outcome catch_up(Options options, Source source) {
  if (source == Source::log) options.profile.snapshot_log_bytes = 32 * 1024 * 1024;
  options.profile.close_after = 5_s;
  DirectedRig rig(options);
  if (!rig.is_ok()) return rig.finish({});
  const SiteId leader = rig.cluster.leader(), site = rig.follower();
  rig.isolate(site, true);
  rig.pass(10 * second);  // until its connections are closed
  for (int i = 0; i < missed_orders; ++i) {
    const ExamId exam = rig.commit(leader, rig.order(order_bytes)).exam;
    if (source == Source::archive) rig.commit(leader, Cancel{{exam, {}}, "transferred"});
  }
  if (source == Source::archive) {
    rig.await("the exams to close", 5 * minute,
              [&] { return rig.host(leader).room().state().exams().size() == 0; });
  }
  if (source != Source::log) rig.force_snapshot(leader);
  if (!rig.is_ok()) return rig.finish({});

  const actors::Host& sender = rig.host(leader);
  const SnapshotMeta snapshot = sender.replica().snapshot();
  const LogIndex held = rig.host(site).replica().last_index();
  const std::uint64_t bytes = snapshot.bytes + archive_bytes(rig.cluster.centre(leader)) +
                              log_bytes_after(sender, std::max(held, snapshot.index));
  rig.require((source == Source::log) == (held >= sender.replica().log().base()),
              "the run does not test the intended kind of catch-up");
  rig.cluster.network.throttle(site, line_bits_per_second, line_delay);
  rig.isolate(site, false);
  return measure_transfer(rig, site, sender.replica().last_index(), bytes, rig.now());
}

/// The centre is up to date when a directory of 1,000 hospitals and 10,000 people is applied.
Outcome large_directory(Options options) {
  options.profile.snapshot_log_bytes = 32 * 1024 * 1024;
  DirectedRig rig(options);
  if (!rig.is_ok()) return rig.finish({});
  const SiteId leader = rig.cluster.leader(), site = rig.follower();
  rig.cluster.network.throttle(site, line_bits_per_second, line_delay);
  rig.pass(10 * second);
  Directory directory = rig.host(leader).directory();
  ++directory.version;
  enlarge(directory, 1'000, 10'000);
  const Time begun = rig.now();
  const LogIndex index = rig.commit(leader, ApplyDirectory{std::move(directory)}).index;
  if (!rig.is_ok()) return rig.finish({});
  const std::uint64_t bytes = log_bytes_after(rig.host(leader), previous(index));
  return measure_transfer(rig, site, index, bytes, begun);
}

// Broken links, slow disks, lost data. The liveness check does most of the judging.

enum class Break { both_ways, to_leader, from_leader };

Outcome broken_link(const Options& options, Break how) {
  DirectedRig rig(options);
  if (!rig.is_ok()) return rig.finish({});
  const SiteId leader = rig.cluster.leader(), site = rig.follower();
  Network& network = rig.cluster.network;
  if (how != Break::from_leader) network.block(site, leader, true);
  if (how != Break::to_leader) network.block(leader, site, true);
  rig.pass(3 * rig.service.bound());
  rig.require(rig.service.counts().relayed > 0, "no commit needed a relay");
  const Time begun = rig.now();
  rig.commit(site, rig.order(order_bytes));
  return rig.finish("order_took=" + std::to_string((rig.now() - begun) / ms) + "ms");
}

/// A firewall drops all incoming connections of one centre. Its outgoing ones still work.
Outcome blocked_port(const Options& options) {
  DirectedRig rig(options);
  const SiteId site = rig.follower();
  for (std::uint16_t i = 1; i <= options.sites; ++i) {
    if (i != site.value) rig.cluster.network.block({i}, site, true);
  }
  rig.pass(2 * rig.service.bound());
  rig.require(rig.service.counts().outages == 1, "the outage was not checked");
  return rig.finish({});
}

Outcome slow_disks(const Options& options) {
  DirectedRig rig(options);
  if (!rig.is_ok()) return rig.finish({});
  for (std::uint16_t i = 1; i <= options.sites; ++i) {
    rig.cluster.centre({i}).platter().write_time = 5 * second;
  }
  rig.cluster.centre(rig.cluster.leader()).crash(-1);
  const Time took = rig.await("a leader at 5 s per write", 60 * second,
                              [&] { return static_cast<bool>(rig.cluster.leader()); });
  rig.pass(2 * rig.service.bound());
  rig.require(rig.service.counts().slow_disks > 0, "nothing committed on the slow disks");
  return rig.finish("leader_after=" + seconds_text(took));
}

enum class Victim { follower, leader };

/// The last centre opens its local room without a confirmation, but must not on this disk.
Outcome hung_disk(Options options, Victim victim) {
  options.local_room = LocalRoom::as_released;
  DirectedRig rig(options);
  if (!rig.is_ok()) return rig.finish({});
  const SiteId site = victim == Victim::leader ? rig.cluster.leader() : rig.follower();
  Centre& centre = rig.cluster.centre(site);
  centre.platter().is_hung = true;
  rig.commit(site, rig.order(order_bytes));
  const Time left = rig.await("the centre to leave service", 20 * second, [&] {
    return rig.host(site).node().service.problem() == actors::ServiceProblem::disk_stalled;
  });
  rig.pass(3 * minute);
  centre.platter().is_hung = false;
  const Time returned = rig.await("the centre to return to service", 30 * second, [&] {
    rig.require(!centre.platter().local, "a local room was opened on the stalled disk");
    return rig.host(site).is_in_service();
  });
  return rig.finish("left_after=" + seconds_text(left) + " back_after=" + seconds_text(returned));
}

/// Wiped centres elect each other in terms that were used before, so the invariants do not apply.
Outcome wiped_majority(const Options& options) {
  NoInvariants watch;
  DirectedRig rig(options, &watch);
  rig.commit({1}, rig.order(order_bytes));
  rig.pass(5 * second);
  const int wiped = voters_of(options.sites) / 2 + 1;
  for (std::uint16_t i = 1; i <= wiped; ++i) rig.cluster.centre({i}).lose_data();
  for (std::uint16_t i = 1; i <= wiped; ++i) {
    rig.cluster.centre({i}).start();
    rig.service.mark_wiped({i});
  }
  rig.pass(3 * rig.service.bound());
  rig.require(rig.service.counts().outages >= static_cast<std::uint64_t>(options.sites),
              "the outage was not checked at every centre");
  return rig.finish({});
}

/// The faults of a random run can end while a machine reboots, and the quorum may then need it.
Outcome shortened_reboot(const Options& options) {
  DirectedRig rig(options);
  if (!rig.is_ok()) return rig.finish({});
  const SiteId leader = rig.cluster.leader();
  int spare_voters = voters_of(options.sites) / 2;
  for (std::uint16_t i = 1; spare_voters > 0; ++i) {
    if (i == leader.value) continue;
    rig.isolate({i}, true);
    --spare_voters;
  }
  rig.cluster.centre(leader).reboot(2 * minute);
  rig.pass(2 * second);
  rig.cluster.centre(leader).start();
  const Time took = rig.await("a leader after the reboot", 10 * second,
                              [&] { return static_cast<bool>(rig.cluster.leader()); });
  return rig.finish("leader_after=" + seconds_text(took));
}

Outcome command_storm(const Options& options) {
  Cluster cluster(options);  // for its trace and findings: it does not run
  Outcome out;
  out.storm = run_command_storm(cluster.world, cluster.findings, options, 200);
  for (std::size_t i = 0; i < out.storm.size(); ++i) {
    const std::string name(safety_case_names[i]);
    out.measured += (i == 0 ? "" : " ") + name + "=" + std::to_string(out.storm[i]);
    if (out.storm[i] == 0 && !cluster.findings.any())
      cluster.findings.add("floor", "never: " + name);
  }
  out.seed = options.seed;
  out.hash = cluster.world.hash();
  out.violations = cluster.findings.all();
  return out;
}

}  // namespace

const std::vector<DirectedRun>& directed_runs() {
  static const std::vector<std::string_view> wide = {"wan", "overseas"};
  static const std::vector<std::string_view> all = {"lan", "wan", "overseas"};
  static const std::vector<DirectedRun> runs = {
      {"catch_up_log", wide, [](const Options& o) { return catch_up(o, Source::log); }},
      {"catch_up_snapshot", wide, [](const Options& o) { return catch_up(o, Source::snapshot); }},
      {"catch_up_archive", wide, [](const Options& o) { return catch_up(o, Source::archive); }},
      {"large_directory", wide, [](const Options& o) { return large_directory(o); }},
      {"broken_both_ways", all, [](const Options& o) { return broken_link(o, Break::both_ways); }},
      {"broken_to_leader", all, [](const Options& o) { return broken_link(o, Break::to_leader); }},
      {"broken_from_leader", all,
       [](const Options& o) { return broken_link(o, Break::from_leader); }},
      {"blocked_port", all, blocked_port},
      {"slow_disks", all, slow_disks},
      {"hung_follower", all, [](const Options& o) { return hung_disk(o, Victim::follower); }},
      {"hung_leader", all, [](const Options& o) { return hung_disk(o, Victim::leader); }},
      {"wiped_majority", all, wiped_majority},
      {"shortened_reboot", {"lan", "wan"}, shortened_reboot},
      {"stored_change", all, stored_change},
      {"replay_behind_backlog", wide, replay_behind_backlog},
      {"replay_to_thin_leader", wide, replay_to_thin_leader},
      {"replaced_preliminary", all, replaced_preliminary},
      {"flapping_link", all, flapping_link},
      {"thin_return", wide, thin_return},
      {"phoned_in_cut", all, phoned_in_cut},
      {"restored_copy", all, restored_copy},
      {"cold_start_clocks", wide, cold_start_clocks},
      {"corrected_clocks", wide, corrected_clocks},
      {"clock_alone", wide, clock_alone},
      {"command_storm", {"lan"}, command_storm},
  };
  return runs;
}

}  // namespace vigie::sim
