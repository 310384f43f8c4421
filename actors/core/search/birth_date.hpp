// Birth dates as people type them.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace vigie::search {

/// The days that `typed` can mean, as YYYYMMDD; none if it is not a day. It reads 1959-04-03,
/// 19590403, 03/04/1959, 3.4.59, 03041959 and 3 avril 1959, never the month before the day. A year
/// of two digits stands for both centuries.
std::vector<std::string> birth_dates_in(std::string_view typed);

}  // namespace vigie::search
