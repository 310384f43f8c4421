// The local time of each hospital: its calendar names the time zone, and the system has the
// offsets.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "actors/core/delivery/local_clock.hpp"
#include "messages/types/directory.hpp"

namespace vigie::hospital {

class Clocks {
 public:
  void set_directory(std::shared_ptr<const Directory> directory);
  /// Mainland France's for an establishment without a calendar, or of a zone that the system does
  /// not know.
  const delivery::LocalClock& of(EstablishmentId establishment);

 private:
  std::shared_ptr<const Directory> directory_;
  std::map<std::string, delivery::LocalClock, std::less<>> zones_;  ///< read once
};

}  // namespace vigie::hospital
