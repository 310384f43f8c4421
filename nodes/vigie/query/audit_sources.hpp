// Finds the audit trail of every centre: at its node, or in a folder that was copied from it.
#pragma once

#include <string>
#include <vector>

#include "nodes/audit/verification.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

struct AuditSources {
  std::string federation;
  Directory directory;
  /// One for each centre that was not removed, and for each folder. The source of a centre that
  /// does not answer returns the reason as its error.
  std::vector<audit::Source> trails;
};

/// @param folders "CENTRE=FOLDER": read instead of that centre's node.
/// @errors unreachable: no centre answers. bad_value: an unknown centre. Otherwise as open_place().
Result<AuditSources> open_audit_sources(const Globals& globals,
                                        const std::vector<std::string>& folders);

}  // namespace vigie::cli
