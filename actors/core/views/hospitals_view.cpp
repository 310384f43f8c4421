#include "actors/core/views/hospitals_view.hpp"

#include "actors/core/room/visibility.hpp"

namespace vigie::views {

Json hospitals_trying(const View& v, const std::vector<HospitalTrying>& hospitals,
                      const PublicKey& by) {
  const EstablishmentId own = room::hospital_of(v.directory, by);
  Json rows = Json::array();
  for (const HospitalTrying& hospital : hospitals) {
    if (own && hospital.establishment != v.establishment(own)) continue;
    rows.push_back({{"establishment", hospital.establishment},
                    {"feed", hospital.feed},
                    {"attempts", hospital.attempts},
                    {"first_ms", hospital.since_first.value},
                    {"last_ms", hospital.since_last.value}});
  }
  return rows;
}

}  // namespace vigie::views
