// What the gateway's settings say about one PACS and the hospitals that send to it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/base/time.hpp"

namespace vigie::imaging {

struct HospitalPolicy {
  std::string name;  ///< in the directory
  /// A study is this hospital's if it has one of the values of each list that is not empty.
  std::vector<std::string> issuers, institutions;
  Millis quiet = 30_s;
  Millis quiet_short = 10_s;  ///< for a p0, and after the hospital reported the exam as done
  bool counts_captures = false;
  bool reports_unrequested = true;
  std::string unrequested_from;  ///< YYYYMMDDHHMM: earlier studies are not reported; may be empty
};

struct Policy {
  Millis poll = 2_s;
  Millis sweep = 60_s;
  std::uint32_t requests_per_second = 15;
  /// AccessionNumber=A,B finds both, which is not standard. Nothing: the tracker tries it.
  std::optional<bool> has_accession_lists;
  std::vector<HospitalPolicy> hospitals;
};

}  // namespace vigie::imaging
