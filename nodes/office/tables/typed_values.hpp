// The centres, hospitals and days that people type into options, read as leniently as cells.
#pragma once

#include <string>

#include "messages/types/directory.hpp"
#include "nodes/office/tables/cells/dates.hpp"

namespace vigie::tables {

// Each returns what the directory and the queries use, and an empty text for an empty one.
// @param option Begins the error, which is Errc::bad_value.

/// From its name, displayed name or three-letter code, in any case.
Result<std::string> typed_centre(const Directory& directory, const std::string& option,
                                 const std::string& typed);
/// From its code, displayed name or FINESS number.
Result<std::string> typed_hospital(const Directory& directory, const std::string& option,
                                   const std::string& typed);
/// "2027-01-04", also from "04/01/2027" or "4 janvier 2027".
Result<std::string> typed_iso_day(const std::string& option, const std::string& typed);
/// "2027-01", also from "01/2027" or "janvier 2027".
Result<std::string> typed_month(const std::string& option, const std::string& typed);

/// Its midnight. @errors Also if `typed` is empty.
Result<LocalTime> typed_day(const std::string& option, const std::string& typed);
/// @errors Also if the last day is before the first.
Result<DayRange> typed_days(const std::string& first_option, const std::string& first,
                            const std::string& last_option, const std::string& last);

}  // namespace vigie::tables
