// Which days a hospital's monthly service report covers, and the statistics query for them.
#pragma once

#include <string>

#include "messages/types/directory.hpp"
#include "messages/types/result.hpp"

namespace vigie::service_report {

struct Month {
  std::string hospital;  ///< its name in the directory
  int year = 0, number = 0;
  std::string zone;  ///< of the hospital's calendar; Europe/Paris if it has none
  bool has_ended = false;
  std::string query;  ///< the argument of QueryKind::statistics

  std::string text() const;  ///< "2027-01"
};

/// @param typed "2027-01"; empty: the last month that has ended at the hospital.
/// @errors bad_value: there is no such hospital or month, or the month has not begun.
Result<Month> month_of(const Directory& directory, const std::string& hospital,
                       const std::string& typed, UtcTime now);

}  // namespace vigie::service_report
