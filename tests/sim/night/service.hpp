// Weeks of a service whose true parameters are known, to validate nodes/office/capacity against.
//
// It shares neither the arrival process nor the readers' behaviour with that module. Arrivals come
// from load.hpp, with a nightly burst, and a level that changes from day to day. Readers accept by
// hand and differ in speed. Images take time to arrive.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

#include "actors/core/room/room.hpp"
#include "tests/sim/night/load.hpp"

namespace vigie::night {

struct ServiceOptions {
  std::uint64_t seed = 1;
  double exams_per_day = 1000;
  double utilisation = 0.75;  ///< the roster keeps a reader busy for this share of an average hour
  UtcTime first_midnight;     ///< of the local time, which is assumed not to change
  int days = 35;              ///< with exams
  int roster_days = 35;
  int shift_hours = 2;                ///< a divisor of 24
  Urgency most_urgent = Urgency::p0;  ///< more urgent exams are lowered to it
  int thin_night = -1;  ///< in the night that begins on this day, half the shifts are missing
};

class Service {
 public:
  /// Sees each entry that the room has accepted.
  using Log = std::function<void(FedTime, const Proposal&)>;

  /// Adds its readers and their roster to the directory of `room`, which needs a node's key.
  Service(room::Room& room, const ServiceOptions& options, Log log = {});
  ~Service();

  /// Applies everything that happens before `until`.
  void run(UtcTime until);
  /// Logs every reader out.
  void end();
  /// Those that have left the room, and those in it.
  std::vector<Exam> exams() const;

 private:
  class Driver;
  std::unique_ptr<Driver> driver_;
};

}  // namespace vigie::night
