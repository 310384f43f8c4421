// The argument of QueryKind::statistics, and whose exams its sender may count.
//
//   {"from": "2026-03-01", "to": "2026-03-31", "hospital": "ch-gap",
//    "offsets": [{"from": 0, "minutes": 60}, {"from": 1774746000000, "minutes": 120}]}
//
// `from` and `to` are local days, both included. `offsets` describes the time zone, because a core
// has no zone database: from each UTC millisecond on, local time is that many minutes ahead.
// Without it the days are UTC. `hospital` is optional. With it, `"service": true` adds the
// figures of the monthly service report.
#pragma once

#include <string>
#include <string_view>

#include "actors/core/kpi/statistics.hpp"
#include "messages/types/access.hpp"

namespace vigie::search {

struct StatisticsRequest {
  std::string from, to;  ///< as given
  kpi::Period period;
  std::string hospital;  ///< its name in the directory; empty: all that the sender may count
  bool wants_service = false;
};

/// @errors bad_value: names the member and what is allowed.
Result<StatisticsRequest> parse_statistics_request(std::string_view json);

struct StatisticsScope {
  EstablishmentId hospital;  ///< 0: not limited to one
  AreaId area;               ///< 0: not limited to one
  bool masks_small_counts = false;
  bool operator==(const StatisticsScope&) const = default;
};

/// A viewer who may not list exams (an agency) gets their area, with small counts masked. A viewer
/// who sees one hospital gets that hospital. Any other can track every exam, and so gets them all.
/// @errors unauthorised: the viewer may not choose that hospital. bad_value: there is no such one.
Result<StatisticsScope> statistics_scope(const Directory& directory, const Viewer& viewer,
                                         const std::string& hospital);

}  // namespace vigie::search
