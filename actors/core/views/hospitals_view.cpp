#include "actors/core/views/hospitals_view.hpp"

#include "messages/types/protocol/access.hpp"

namespace vigie::views {

std::vector<replies::HospitalAttempts> hospitals_trying(
    const View& v, const std::vector<HospitalTrying>& hospitals, const PublicKey& by) {
  const auto viewer = vigie::viewer_of(v.directory, by, v.state.utc(v.now));
  std::vector<replies::HospitalAttempts> rows;
  if (!viewer) return rows;
  const EstablishmentId own = viewer->only_hospital();
  for (const HospitalTrying& hospital : hospitals) {
    if (own && hospital.establishment != v.establishment(own)) continue;
    rows.push_back({.establishment = hospital.establishment,
                    .feed = hospital.feed,
                    .attempts = hospital.attempts,
                    .first_ms = hospital.since_first,
                    .last_ms = hospital.since_last});
  }
  return rows;
}

}  // namespace vigie::views
