// The hospitals' end of a centre's MLLP door: takes reports from the delivery actor, and
// acknowledges, refuses, dawdles or keeps silent.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <tuple>

#include "actors/core/room/state/state.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/node/report_sender.hpp"
#include "tests/sim/chance.hpp"
#include "tests/sim/ground.hpp"
#include "tests/sim/watch.hpp"
#include "tests/sim/world.hpp"

namespace vigie::sim {

/// What a hospital does with a report that it is sent.
struct Reception {
  SendOutcome outcome = SendOutcome::delivered;
  Time after = 0;       ///< until it is answered
  bool silent = false;  ///< nobody at home: withdrawing it ends the wait
};

class Receivers final : public ReportSender {
 public:
  using Script = std::function<Reception(const DeliveryJob&)>;
  enum class Room { shared, local };
  /// Calls back with the node's state, after a read barrier if one is wanted; null if that failed.
  using Lookup = std::function<void(bool needs_barrier, std::function<void(const room::State*)>)>;
  Receivers(SiteId door, Room room, Chance& chance, Watch& watch, World& world, Ground& ground)
      : door_(door), room_(room), chance_(chance), watch_(watch), world_(world), ground_(ground) {}

  void send(std::shared_ptr<const DeliveryJob> job,
            std::function<void(SendOutcome, std::string)> done) override;
  void withdraw(ExamId exam, ReportVersion version, std::uint8_t recipient) override;

  Reception receive(const DeliveryJob& job);
  /// Their room is gone: no job is answered any more.
  void drop_all() { waiting_.clear(); }
  /// What a node owes at its start, or in a snapshot that it took over, must be sent, and soon
  /// (I11); but what this life's delivery actor already has in hand is not sent twice.
  void expect(const AppliedBatch& batch, BootTime now);
  void look(const room::State& state, BootTime now);
  /// From now on nobody is at home, until listen().
  void hang_up() { silent_ = true; }
  void listen() { silent_ = false; }
  /// The faults are over: everybody answers, and soon.
  void calm();
  /// Not chance but `script` says what hospitals do; empty: chance.
  void follow(Script script) { script_ = std::move(script); }
  /// Without a script, each try first checks that its message is current, as nodes/mllp does.
  void check_with(Lookup lookup) { lookup_ = std::move(lookup); }

 private:
  using Key = std::tuple<ExamId, ReportVersion, std::uint8_t>;
  struct Waiting {
    std::shared_ptr<const DeliveryJob> job;
    std::function<void(SendOutcome, std::string)> done;
    Reception reception = {};  ///< of the current try
    bool is_sent = false, is_withdrawn = false, is_unanswered = false;
    std::uint64_t timer = 0;  ///< only the latest one counts
  };
  SiteId door_;
  Room room_;
  Chance& chance_;
  Watch& watch_;
  World& world_;
  Ground& ground_;
  std::map<std::uint64_t, Waiting> waiting_;
  std::uint64_t last_ = 0;
  std::map<Key, BootTime> expected_;
  /// Sent by this life and not given back: a hospital may be silent for a minute, and an answer
  /// may wait for a leader. The value numbers the latest job, which may replace an unanswered one.
  std::map<Key, std::uint64_t> in_hand_;
  bool calm_ = false, silent_ = false;
  Script script_;
  Lookup lookup_;

  void try_after(Time pause, std::uint64_t number, Reception reception);
  /// The job's next step: transmit() or, once it is sent, answer().
  void step_after(Time pause, std::uint64_t number);
  void check_and_transmit(std::uint64_t number);
  void transmit(std::uint64_t number, Time cleared_at);
  void end_unsent(std::uint64_t number, SendOutcome outcome);
  void answer(std::uint64_t number);
};

}  // namespace vigie::sim
