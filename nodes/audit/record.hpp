// A line of a trail as an auditor reads it, on the command line and at the board.
#pragma once

#include <string>

#include "messages/replies/audit.hpp"
#include "messages/types/directory.hpp"
#include "nodes/audit/line.hpp"

namespace vigie::audit {

/// @param directory Only for a line without names, which gets the oldest that are known.
replies::AuditRecord record_of(const Directory& directory, const std::string& centre,
                               const Line& line);

/// Also by a former name, since the trail outlasts a hospital. 0: there is none.
EstablishmentId hospital_named(const Directory& directory, const std::string& name);

}  // namespace vigie::audit
