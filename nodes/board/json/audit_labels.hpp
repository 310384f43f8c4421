// The texts that the auditor's screen shows for a record.
#pragma once

#include "messages/replies/audit.hpp"
#include "messages/types/base/reason.hpp"

namespace vigie::board {

/// Sets `what_text` and `outcome_text`. Each is empty if there is no such text.
void add_audit_labels(replies::AuditRecord& record, Language language);

}  // namespace vigie::board
