// The patient of a report, identified as French health record documents require. Internal.
#pragma once

#include <string>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

/// The patient as the echoed PID has them.
struct Bearer {
  std::string birth_name, usual_name, given, all_given;
  std::string birth_date, birth_place;  ///< of the place: its number in the national list
  std::string ins, ins_oid, ipp, ipp_oid;

  /// A national number goes only with all that it was verified by.
  bool is_qualified() const {
    return !ins.empty() && !birth_name.empty() && !given.empty() && birth_date.size() == 8 &&
           !birth_place.empty();
  }
};

/// Total: what the order did not say is empty.
Bearer bearer_of(const Sealed& sealed);

}  // namespace vigie::hl7
