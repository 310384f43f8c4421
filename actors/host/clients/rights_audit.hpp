// What a change of the directory did to people's rights, as lines of the audit trail.
#pragma once

#include "messages/types/directory.hpp"
#include "messages/types/protocol/audit.hpp"

namespace vigie::actors {

/// Writes `right_lost` and `right_gained` with the detail "person=405 role=auditor (NAME)", and
/// `rule_changed` for the rules on access and retention.
void record_rights(AuditRecorder& trail, const Accessor& by, const Directory& before,
                   const Directory& after);

}  // namespace vigie::actors
