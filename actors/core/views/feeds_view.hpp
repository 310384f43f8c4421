// The state of each feed through which a hospital receives reports, as the waiting room knows it.
// It holds no patient data.
#pragma once

#include <string_view>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/incidents.hpp"

namespace vigie::views {

/// The argument with which the query `incidents` also replies with `feeds`.
inline constexpr std::string_view feeds_argument = "feeds";

/// One row for each hospital and recipient, those in trouble first; at most
/// limits::hand_over_count. The counts cover the exams that are still in the waiting room.
std::vector<replies::FeedRow> feed_rows(const View& v);

/// One row for each hospital, feed, direction and cause; at most limits::hand_over_count.
/// @param ahead Lengthens the notice for a hospital's certificate.
std::vector<replies::LinkIncident> link_incidents(const View& v, Millis ahead = {});

}  // namespace vigie::views
