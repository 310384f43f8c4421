// Directed runs in which a centre works alone and returns, with the default timers.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "tests/sim/directed.hpp"
#include "tests/sim/directed_rig.hpp"
#include "tests/sim/listener.hpp"

namespace vigie::sim {
namespace {

Options with_local_rooms(Options options) {
  options.local_room = LocalRoom::as_released;
  options.profile.snapshot_log_bytes = 8 * 1024 * 1024;
  return options;
}

/// A centre that can be cut off, the hospital that reaches only it, and users on request.
class ReturnRig final : public DirectedRig, private Target {
 public:
  explicit ReturnRig(const Options& options, Watch* watch = nullptr)
      : DirectedRig(with_local_rooms(options), watch) {
    cluster.world.join(*this);
    on_event(0, 0);
  }

  void work_alone() {
    isolate(lone.site, true);
    await("the local room", 2 * minute, [&] { return lone.rooms()->status().room != 0; });
  }
  void come_back() {
    isolate(lone.site, false);
    await("the centre to be in service", minute, [&] { return lone.host()->is_in_service(); });
  }
  /// From now on the link is down for the last 6 s of every minute.
  void flap() { flaps_since_ = now(); }

  /// A stroke, ready to be read.
  Request stroke() {
    Request request = order(1'000).requests.front();
    request.establishment = {feed_hospital};
    request.key.legal_entity = {feed_hospital};
    request.side = Side::left;
    request.protocol = "AVC v3";
    request.images_complete = true;
    return request;
  }
  /// Repeats the message every second until it is acknowledged.
  void send(const OrderKey& key, const Command& command) {
    const auto is_acknowledged = std::make_shared<bool>();
    Time repeat_at = now();
    await("an acknowledgement", minute, [&] {
      if (*is_acknowledged || now() < repeat_at) return *is_acknowledged;
      repeat_at = now() + second;
      listener_.receive(key, command, [=](bool is_ok) { *is_acknowledged |= is_ok; });
      return false;
    });
  }
  OrderKey send(const Request& request) {
    send(request.key, Submit{{request}, "M" + request.key.number});
    return request.key;
  }
  void change_side(Request request) {
    request.side = Side::right;
    send(request.key, Amend{request, "X", false, 0, {Impact::stop, Concerns::of(Concern::side)}});
  }
  Time await_change_of_side(const OrderKey& key, Time backlog = 0) {
    return await("the change of side to reach the shared room", backlog + replay_within,
                 [&] { return shared_exam(key)->request.side == Side::right; });
  }

  /// In the local room, or else at the first centre.
  Caller& log_in(std::uint32_t person, Role role, bool is_local) {
    const SiteId site = is_local ? lone.site : SiteId{1};
    Caller& user = *users_.emplace_back(std::make_unique<Caller>(
        cluster.world, cluster.network, is_local ? local_records_ : cluster.records, "user", site,
        std::vector{site}, key_of({person}), town_.fork()));
    client::SessionWish wish;
    wish.role = role;
    wish.site = site;
    wish.desk = role == Role::reader ? Desk::reader : Desk::none;
    if (is_local) user.use_local_room(lone.rooms()->status().room);
    user.open(std::move(wish), {});
    await("a login", minute, [&] { return user.is_live(); });
    return user;
  }
  Caller& reader(bool is_local) {
    const std::uint32_t offset = is_local ? (lone.site.value - 1u) * readers_per_site : 0;
    Caller& user = log_in(person_reader + offset, Role::reader, is_local);
    send_command(user, SetReader{ReaderMode::free, AcceptMode::manual});
    return user;
  }
  void send_command(Caller& user, Command command) {
    user.send(std::move(command));
    await("an answer", minute, [&] { return user.session().unanswered() == 0; });
  }
  /// @return How long the reader waited for the offer.
  Time read(Caller& reader, Time limit = minute) {
    const client::Session& session = reader.session();
    const Time waited = await("a stroke to reach an idle reader", limit,
                              [&] { return session.exam() && session.exam() != signed_; });
    signed_ = session.exam();
    send_command(reader, AcceptOffer{signed_, session.epoch()});
    std::string text = order(1'000).requests[0].sealed;
    std::ranges::transform(text, text.begin(), [](char c) {  // one word, which names no side
      return static_cast<char>((c % 2 == 0 ? 'a' : 'A') + c / 2 % 26);
    });
    send_command(reader, Sign{signed_, session.epoch(), {cluster.chance.draw() | 1}, text});
    return waited;
  }
  const Exam* shared_exam(const OrderKey& key) {
    return room::find_exam(host({1}).room().state(), {{}, key});
  }

  Centre& lone = cluster.centre(lone_site_of(cluster.options));
  bool may_replay = true;

 private:
  void on_event(std::uint32_t, std::uint64_t) override {
    if (may_replay) listener_.replay();
    const bool is_down = flaps_since_ && (now() - flaps_since_) % minute >= 54 * second;
    if (std::exchange(is_down_, is_down) != is_down) isolate(lone.site, is_down);
    cluster.world.at(now() + 250 * ms, *this, 0);
  }

  Town town_{cluster.world,
             cluster.network,
             cluster.records,
             cluster.invariants.exams(),
             cluster.invariants.local(),
             cluster.centres,
             cluster.options.sites,
             cluster.chance.fork()};
  Listener listener_{town_, lone.site};
  Records local_records_{cluster.findings};
  std::vector<std::unique_ptr<Caller>> users_;
  ExamId signed_;
  Time flaps_since_ = 0;
  bool is_down_ = false;
};

}  // namespace

Outcome stored_change(const Options& options) {
  ReturnRig rig(options);
  const Request request = rig.stroke();
  rig.send(request);
  rig.work_alone();
  rig.change_side(request);
  rig.flap();
  rig.come_back();
  return rig.finish("change_after=" + seconds_text(rig.await_change_of_side(request.key)));
}

/// The first change commits at once, but its entry returns behind 4 s of other centres' orders.
Outcome replay_behind_backlog(const Options& options) {
  ReturnRig rig(options);
  const Request requests[] = {rig.stroke(), rig.stroke()};
  for (const Request& request : requests) rig.send(request);
  rig.work_alone();
  for (const Request& request : requests) rig.change_side(request);
  rig.cluster.network.throttle(rig.lone.site, line_bits_per_second, line_delay);
  rig.come_back();
  for (int i = 0; i < 16; ++i) {
    rig.cluster.centre({1}).propose(rig.order(order_bytes), [](const Answer&) {});
  }
  rig.await_change_of_side(requests[0].key);
  const Time lag = rig.await("the centre to apply the first change", 30 * second,
                             [&] { return rig.lone.platter().stored_messages.size() < 2; });
  rig.require(lag > replay_within + second, "the backlog did not delay the centre");
  const Time took = rig.await_change_of_side(requests[1].key);
  return rig.finish("lag=" + seconds_text(lag) + " next_change_after=" + seconds_text(took));
}

/// The change reaches the leader at once, but cannot commit before the orders that precede it.
Outcome replay_to_thin_leader(const Options& options) {
  constexpr std::int64_t orders = 8, bits = orders * order_bytes * 8;
  ReturnRig rig(options);
  const Request request = rig.stroke();
  rig.send(request);
  rig.work_alone();
  rig.change_side(request);
  // A burst on a line that has just become thin can cost the leader its term, and a new leader has
  // no backlog. So the transport first adapts to the line.
  Term term;
  for (int i = 0; i < 10 && rig.is_ok() && term != rig.host({1}).replica().term(); ++i) {
    term = rig.host({1}).replica().term();
    const SiteId thin = rig.cluster.leader();
    rig.cluster.network.throttle(thin, line_bits_per_second * (options.sites - 1) / 2, 0);
    for (int n = 0; n < orders; ++n) rig.commit(thin, rig.order(order_bytes));
  }
  rig.may_replay = false;
  rig.come_back();
  if (!rig.is_ok()) return rig.finish({});
  Centre& leader = rig.cluster.centre(rig.cluster.leader());
  for (int i = 0; i < orders; ++i) leader.propose(rig.order(order_bytes), [](const Answer&) {});
  rig.may_replay = true;
  const Time took = rig.await_change_of_side(request.key, 2 * bits * second / line_bits_per_second);
  rig.require(took > replay_within, "the backlog did not delay the change");
  return rig.finish("change_after=" + seconds_text(took));
}

/// The hospital never answers, so the second preliminary report stays pending throughout.
Outcome replaced_preliminary(const Options& options) {
  int sends = 0;
  ReturnRig rig(options);
  rig.lone.follow([&](const DeliveryJob&) {
    ++sends;
    return Reception{.after = 60 * minute, .silent = true};
  });
  Caller& reader = rig.reader(false);
  const client::Session& session = reader.session();
  rig.send(rig.stroke());
  rig.await("an offer", minute, [&] { return static_cast<bool>(session.exam()); });
  rig.send_command(reader, AcceptOffer{session.exam(), session.epoch()});
  for (const int number : {1, 2}) {
    const ReportId report{rig.cluster.chance.draw() | 1};
    rig.send_command(reader,
                     Preliminary{session.exam(), session.epoch(), report, std::to_string(number)});
    rig.await("a preliminary report to be sent", 5 * second, [&] { return sends == number; });
  }
  rig.isolate(rig.lone.site, true);
  rig.pass(15 * second);  // until its connections are closed
  if (!rig.is_ok()) return rig.finish({});
  rig.force_snapshot(rig.cluster.leader());
  const std::uint64_t installs = rig.cluster.invariants.installs();
  rig.come_back();
  rig.pass(10 * second);
  rig.require(rig.cluster.invariants.installs() > installs, "the centre needed no snapshot");
  rig.require(sends == 2, "a snapshot made the centre repeat a report that it was sending");
  rig.lone.crash(second);
  rig.pass(10 * second);  // I11 demands that the new process sends it
  return rig.finish({});
}

/// The first stroke waits in the local room. The others arrive at each second around a drop.
Outcome flapping_link(const Options& options) {
  constexpr Time within = 15 * second;
  ReturnRig rig(options);
  rig.work_alone();
  Caller& reader = rig.reader(false);
  rig.send(rig.stroke());
  const Time begun = rig.now();
  rig.isolate(rig.lone.site, false);
  rig.flap();
  Time longest = rig.read(reader, within);
  for (int i = 0; i < 10 && rig.is_ok(); ++i) {
    const Time sent = begun + i * minute + (53 + i) * second;
    rig.pass(sent - rig.now());
    rig.send(rig.stroke());
    const Time to_acknowledge = rig.now() - sent;
    longest = std::max(longest, to_acknowledge + rig.read(reader, within - to_acknowledge));
  }
  rig.require(longest <= within, "a stroke took " + seconds_text(longest));
  return rig.finish("longest=" + seconds_text(longest));
}

Outcome thin_return(const Options& options) {
  NoInvariants watch;  // they read every local exam after each entry
  ReturnRig rig(options, &watch);
  rig.work_alone();
  Caller &local = rig.reader(true), &remote = rig.reader(false);
  for (int i = 0; i < 500 && rig.is_ok(); ++i) {
    rig.send(rig.stroke());
    rig.read(local);
  }
  rig.send_command(local, SetReader{ReaderMode::off, AcceptMode::manual});
  rig.send(rig.stroke());
  rig.cluster.network.throttle(rig.lone.site, line_bits_per_second, line_delay);
  rig.come_back();
  const Time offered = rig.read(remote, hand_over_within);
  const Time closed = rig.await("the local room to close", 20 * minute, [&] {
    rig.require(rig.lone.host()->is_in_service(), "the return put the centre out of service");
    return !rig.lone.local_host();
  });
  return rig.finish("offer_after=" + seconds_text(offered) +
                    " closed_after=" + seconds_text(closed));
}

/// LocalRules demands the task.
Outcome phoned_in_cut(const Options& options) {
  ReturnRig rig(options);
  rig.work_alone();
  const Request order = rig.stroke();
  rig.send_command(rig.log_in(person_assistant, Role::assistant, false), call_for(order, false));
  rig.read(rig.reader(false));
  rig.send(order);
  rig.read(rig.reader(true));
  rig.pass(10 * second);
  rig.come_back();
  rig.await("both reports to reach the hospital", 2 * minute, [&] {
    return rig.cluster.invariants.local().count_of(LocalCase::phoned_and_read_twice) > 0;
  });
  return rig.finish({});
}

/// LocalRules demands that the quarantined node does nothing in its local room.
Outcome restored_copy(const Options& options) {
  ReturnRig rig(options);
  rig.work_alone();
  rig.send(rig.stroke());
  const Platter copy = rig.lone.platter().image();
  rig.come_back();
  rig.read(rig.reader(false));
  rig.await("the local room to close", 2 * minute, [&] { return !rig.lone.platter().local; });
  rig.lone.crash(second);
  rig.cluster.invariants.rolled_back(rig.lone.site);
  rig.lone.platter() = copy;
  rig.service.mark_wiped(rig.lone.site);
  rig.pass(30 * second);
  rig.require(
      rig.lone.local_host() && rig.lone.host()->node().service.mode() == NodeMode::quarantined,
      "the copy was not quarantined");
  return rig.finish({});
}

}  // namespace vigie::sim
