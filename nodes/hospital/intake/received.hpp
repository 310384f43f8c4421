// An HL7 message that was understood, and how it is run against one waiting room.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "nodes/hospital/intake/order_run.hpp"
#include "nodes/hospital/live_feed.hpp"

namespace vigie::hospital {

/// Either `orders` or `results` is empty.
struct Received {
  LiveFeed* feed = nullptr;
  OrderRun::Context context;
  std::string control_id;
  std::vector<hl7::Order> orders;
  std::vector<NoteFinding> results;
};

/// @param done Called once, on the listener's thread, unless that thread ends before.
void run_in(const OrderRun::Ports& room, Received message, std::function<void(Verdict)> done);

/// Chooses the room for a message when there may be two (nodes/hospital/alone).
class Router {
 public:
  virtual ~Router() = default;
  /// False in normal service, when each message goes straight to the shared room.
  virtual bool is_needed() const = 0;
  /// @param content The message as received. @param done As in run_in().
  virtual void run(Received message, std::string content, std::function<void(Verdict)> done) = 0;
};

/// nullptr unless the message was accepted.
inline const hl7::Taken* taken_in(const Verdict& verdict) {
  return std::get_if<hl7::Taken>(std::get_if<hl7::Answer>(&verdict.answer));
}
/// nullptr unless the message was refused for good.
inline const hl7::Refusal* refusal_in(const Verdict& verdict) {
  return std::get_if<hl7::Refusal>(std::get_if<hl7::Answer>(&verdict.answer));
}

}  // namespace vigie::hospital
