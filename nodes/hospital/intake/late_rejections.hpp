// Records a hospital's rejection of a message that this node is not sending: it was acknowledged
// before, another node sent it, or the rejection came on the order connection. Runs on the
// listener's thread.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "messages/hl7/syntax/ack.hpp"
#include "messages/types/directory.hpp"
#include "nodes/hospital/intake/order_run.hpp"

namespace vigie::hospital {

struct LateRejection {
  hl7::AckReading ack;
  EstablishmentId hospital;  ///< 0: unknown
  std::string feed;
  std::shared_ptr<const Directory> directory;
};

class LateRejections {
 public:
  /// Gets Errc::ok once the rejection is committed or known to be outdated.
  using Done = std::function<void(Errc)>;

  explicit LateRejections(OrderRun::Ports shared) : shared_(std::move(shared)) {}
  void set_local_room(OrderRun::Ports local) { local_.emplace(std::move(local)); }

  void add(const LateRejection& rejection, const Done& done);
  /// Repeats what could not be recorded, as a hospital rarely sends an acknowledgement twice. Call
  /// about once a second.
  void retry();

 private:
  void record(const LateRejection& rejection, const Done& done);
  void record_in_shared_room(const LateRejection& rejection, const Done& done);

  OrderRun::Ports shared_;
  std::optional<OrderRun::Ports> local_;
  std::map<std::string, LateRejection> unrecorded_;  ///< by MSA-2
};

}  // namespace vigie::hospital
