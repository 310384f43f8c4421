// A line of a trail as an auditor reads it, on the command line and at the board.
#pragma once

#include <string>

#include "messages/replies/audit.hpp"
#include "messages/types/directory.hpp"
#include "nodes/audit/line.hpp"

namespace vigie::audit {

/// Names are those of `directory`, which may be newer than the line.
replies::AuditRecord record_of(const Directory& directory, const std::string& centre,
                               const Line& line);

}  // namespace vigie::audit
