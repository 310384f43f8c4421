#include "tests/sim/wrong_clocks.hpp"

#include <cstdint>
#include <string>
#include <vector>

#include "tests/sim/directed_rig.hpp"
#include "tests/sim/town.hpp"

namespace vigie::sim {
namespace {

constexpr Millis wrong_by[] = {24_h * 400, 2_h, 2_h * -1, 24_h * -400};

struct ClockRig : DirectedRig {
  using DirectedRig::DirectedRig;

  UtcTime true_time() const { return Machine(0, 1).utc(now()); }
  actors::Now clocks(SiteId site) { return cluster.centre(site).clocks(); }
  const room::State& state(SiteId site) { return host(site).room().state(); }
  replies::ClockStatus status(SiteId site) {
    return host(site).node().timekeeping.status(clocks(site));
  }
  void set_clock(SiteId site, Millis error) {
    Machine& machine = cluster.centre(site).machine();
    machine.jump(error - machine.wall_error());
  }
  void set_clocks(Millis error) {
    for (std::uint16_t i = 1; i <= cluster.options.sites; ++i) set_clock({i}, error);
  }
  /// All machines are off for two minutes; those after the first `early` for two more.
  void cold_start(int early) {
    for (std::uint16_t i = 1; i <= cluster.options.sites; ++i) {
      cluster.centre({i}).reboot((i <= early ? 2 : 4) * minute);
    }
    pass(2 * minute + 30 * second);
  }
  /// Boot clocks drift by up to 5 %.
  void require_date(UtcTime date, UtcTime expected, const std::string& what) {
    require(actors::is_within(date - expected, 20_s),
            what + " is off by " + std::to_string((date - expected).value) + " ms");
  }
  void require_received(ExamId id, UtcTime expected, const std::string& what) {
    if (!is_ok()) return;
    const Exam* exam = state({1}).exams().find(id);
    require(exam != nullptr, what + " is missing");
    if (exam) require_date(state({1}).utc(exam->received_at), expected, what);
  }
  void require_time(Millis error) {
    const ExamId exam = commit({1}, order(8)).exam;
    require_received(exam, true_time() + error, "a new order");
  }
  /// As the administrator does once the alert has fired.
  void correct() {
    pass(5 * second);
    if (!is_ok()) return;
    require(status({1}).wrong, "a wrong time raises no alert");
    const FedTime before = host({1}).fed_now(clocks({1}));
    commit({1}, host({1}).node().timekeeping.correction(clocks({1}), {}));
    require(actors::is_within(state({1}).scalars().at - before, 5_s), "the deadlines' time jumped");
    require(!status({1}).wrong, "the alert outlasts the correction");
  }
};

}  // namespace

Outcome cold_start_clocks(const Options& options) {
  ClockRig rig(options);
  const int majority = voters_of(options.sites) / 2 + 1;
  for (const Millis error : wrong_by) {
    for (const bool is_bare_majority : {false, true}) {
      if (!rig.is_ok()) break;
      rig.set_clocks({});
      rig.set_clock({static_cast<std::uint16_t>(rig.cluster.chance.between(1, majority))}, error);
      rig.cold_start(is_bare_majority ? majority : options.sites);
      rig.require_time({});
      if (!rig.is_ok()) break;
      rig.require(rig.status({1}).unconfirmed == is_bare_majority, "the alert is wrong");
      if (is_bare_majority) rig.pass(2 * minute);
      rig.require(!rig.status({1}).unconfirmed && !rig.status({1}).wrong, "a needless alert");
    }
  }
  return rig.finish({});
}

Outcome corrected_clocks(const Options& options) {
  ClockRig rig(options);
  const ExamId before = rig.commit({1}, rig.order(8)).exam;
  const UtcTime before_at = rig.true_time();
  rig.set_clocks(24_h * 400);
  rig.cold_start(options.sites);
  const ExamId during = rig.commit({1}, rig.order(8)).exam;
  const UtcTime during_at = rig.true_time();
  for (const Millis error : {0_ms, 24_h * 30, 0_ms}) {
    rig.set_clocks(error);
    rig.correct();
    rig.require_time(error);
    rig.require_received(before, before_at, "the order before the jump");
    rig.require_received(during, during_at, "the order after the jump");
  }
  rig.set_clocks(2_h);
  rig.cold_start(options.sites);
  rig.set_clocks({});
  rig.correct();
  rig.require_received(during, during_at, "the order before the second jump");
  const ExamId between = rig.commit({1}, rig.order(8)).exam;
  const UtcTime between_at = rig.true_time();
  for (const Millis error : {2_h, 0_ms}) {
    rig.set_clocks(error);
    rig.correct();
    rig.require_received(between, between_at, "the order between two opposite corrections");
  }
  for (const Millis error : {30_s, 0_ms}) {
    rig.set_clocks(error);
    rig.pass(5 * minute);
    rig.require_time(error);
  }
  return rig.finish({});
}

Outcome clock_alone(const Options& options) {
  Options alone = options;
  alone.local_room = LocalRoom::as_released;
  ClockRig rig(alone);
  if (!rig.is_ok()) return rig.finish({});
  Directory directory = rig.host({1}).directory();
  ++directory.version;
  for (Site& one : directory.sites) one.works_alone = WorksAlone::automatic;
  rig.commit({1}, ApplyDirectory{directory});
  Centre& centre = rig.cluster.centre({3});
  std::vector<std::pair<ExamId, UtcTime>> orders;
  const auto order_locally = [&] {
    rig.await("the local room", 3 * minute,
              [&] { return centre.rooms() && centre.rooms()->status().state == LocalState::open; });
    rig.pass(5 * second);
    centre.propose_locally(rig.order(8), [&](const Answer& answer) {
      orders.emplace_back(answer.exam, rig.true_time());
    });
    rig.pass(5 * second);
  };
  for (const Millis error : wrong_by) {
    rig.pass(5 * second);
    rig.isolate(centre.site, true);
    if (rig.cluster.chance.below(2) == 0) order_locally();
    rig.set_clock(centre.site, error);
    centre.reboot(2 * minute);
    rig.pass(2 * minute);
    order_locally();
    centre.crash(second);
    order_locally();
    rig.isolate(centre.site, false);
    rig.await("the return", 5 * minute, [&] { return centre.local_host() == nullptr; });
  }
  rig.require(orders.size() >= 2 * std::size(wrong_by), "a local order was not answered");
  for (const auto& [exam, at] : orders) rig.require_received(exam, at, "an imported order");
  return rig.finish({});
}

}  // namespace vigie::sim
