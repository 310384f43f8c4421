// The local time of each hospital: its calendar names the time zone, and the system has the
// offsets.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "actors/core/delivery/local_clock.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/applied.hpp"

namespace vigie::hospital {

class Clocks {
 public:
  void set_directory(std::shared_ptr<const Directory> directory);
  /// Mainland France's for an establishment without a calendar, or of a zone that the system does
  /// not know.
  const delivery::LocalClock& of(EstablishmentId establishment);
  /// Of the zone in which the job's hospital was when the report was signed.
  const delivery::LocalClock& of(const DeliveryJob& job);

 private:
  const delivery::LocalClock& of_zone(const std::string& zone);

  std::shared_ptr<const Directory> directory_;
  std::map<std::string, delivery::LocalClock, std::less<>> zones_;  ///< read once
};

}  // namespace vigie::hospital
