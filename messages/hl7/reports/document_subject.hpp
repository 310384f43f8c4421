// How a CDA document identifies its patient, and the object identifiers (OIDs) by which it refers
// to people, places and documents. Internal.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

/// As the XML schemas of CDA have it: at least two arcs, none with a zero before it.
bool is_oid(std::string_view text);
/// An OID that nobody has to register (ITU-T X.667): 2.25 and a UUID, here made of `name`.
std::string oid_of(std::string_view name);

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
