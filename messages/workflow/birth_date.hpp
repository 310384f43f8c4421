// Birth dates as people type them, in the order form and in searches.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/reason.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::presentation {

/// The days that `typed` can mean, as YYYYMMDD; none if it is not a day. It reads 1959-04-03,
/// 19590403, 03/04/1959, 3.4.59, 030459, 03041959 and 3 avril 1959, never the month before the day.
/// A year of two digits stands for both centuries.
std::vector<std::string> birth_dates_in(std::string_view typed);

struct BirthDate {
  /// As an order stores it: YYYYMMDD, YYYY, words such as "vers 1950", or nothing.
  std::string text;
  /// The patient's age; for a bare year, the age reached in the current year.
  std::optional<int> years = {};
};

/// The one reading of `typed` for a living patient. Four digits are a year, and a year of two
/// digits gives the latest day that is not in the future.
/// @errors bad_value, as "TYPED: CAUSE": no such day, in the future, or more than 130 years ago.
Result<BirthDate> read_birth_date(std::string_view typed, UtcTime now, Language language);

}  // namespace vigie::presentation
