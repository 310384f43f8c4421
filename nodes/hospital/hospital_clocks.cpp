#include "nodes/hospital/hospital_clocks.hpp"

#include <utility>

#include "config/zones/zones.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::hospital {
namespace {

constexpr UtcTime zones_from{1'577'836'800'000};  // 2020: before any exam

delivery::LocalClock clock_of(const std::string& zone) {
  auto offsets = zones::offsets_of(zone, zones_from, zones::far_future);
  if (offsets) return delivery::LocalClock(std::move(offsets).value());
  telemetry::log_warning("zone_unknown",
                         {{"why", offsets.error().what}, {"instead", "Europe/Paris"}});
  return {};
}

}  // namespace

void Clocks::set_directory(std::shared_ptr<const Directory> directory) {
  directory_ = std::move(directory);
}

const delivery::LocalClock& Clocks::of(EstablishmentId establishment) {
  const Establishment* known = directory_ ? directory_->establishment(establishment) : nullptr;
  const Calendar* calendar = known ? directory_->calendar(known->calendar) : nullptr;
  return of_zone(calendar ? calendar->zone : std::string());
}

const delivery::LocalClock& Clocks::of(const DeliveryJob& job) {
  return job.hospital.id ? of_zone(job.hospital.zone) : of(job.record.request.establishment);
}

const delivery::LocalClock& Clocks::of_zone(const std::string& zone) {
  const auto at = zones_.find(zone);
  if (at != zones_.end()) return at->second;
  return zones_.emplace(zone, zone.empty() ? delivery::LocalClock() : clock_of(zone)).first->second;
}

}  // namespace vigie::hospital
