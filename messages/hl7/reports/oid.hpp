// Object identifiers (OIDs), by which CDA documents refer to people, places and documents.
// Internal.
#pragma once

#include <string>
#include <string_view>

namespace vigie::hl7 {

/// As the XML schemas of CDA have it: at least two arcs, none with a zero before it.
bool is_oid(std::string_view text);
/// An OID that nobody has to register (ITU-T X.667): 2.25 and a UUID, here made of `name`.
std::string oid_of(std::string_view name);

}  // namespace vigie::hl7
