// Counts, for each hospital, the messages that this node could not accept. The node's status shows
// them, so that staff at a cut-off centre know which hospitals to phone.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <string>
#include <vector>

#include "messages/types/node/hospital_trying.hpp"
#include "messages/types/time.hpp"

namespace vigie::hospital {

/// Any thread.
class SendAttempts {
 public:
  struct Sender {
    std::string establishment, feed;
    auto operator<=>(const Sender&) const = default;
  };
  enum class Outcome {
    answered,    ///< the waiting room decided: the hospital is no longer listed
    irrelevant,  ///< it concerned no exam, which proves nothing about this node
    failed
  };
  using Ticket = std::uint64_t;
  /// A hospital that has been silent this long has turned to another centre, or to the phone.
  static constexpr Millis listed_max = 10_min;

  /// @param answer_max A message that waits this long counts as failed: its connection is reset.
  explicit SendAttempts(Millis answer_max) : answer_max_(answer_max) {}

  Ticket begin(Sender sender, BootTime now);
  void end(Ticket ticket, Outcome outcome);
  /// By establishment, then feed.
  std::vector<HospitalTrying> list(BootTime now) const;

 private:
  struct Failures {
    std::uint32_t count = 0;
    BootTime first, last;
    void add(BootTime at);
  };
  struct Waiting {
    Sender sender;
    BootTime since;
  };

  Millis answer_max_;
  mutable std::mutex mutex_;
  Ticket last_ticket_ = 0;
  std::map<Ticket, Waiting> waiting_;
  std::map<Sender, Failures> failed_;  ///< at most one entry for each hospital of each feed
};

}  // namespace vigie::hospital
