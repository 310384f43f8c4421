// What nodes, boards and gateways have reported about themselves. Each has one memo, so every
// centre gives the same findings, and a finding outlives a restart or the loss of its centre.
// A program that has ever reported is expected to hold a session until its key is revoked.
#pragma once

#include <string>
#include <vector>

#include "actors/core/views/view.hpp"
#include "messages/replies/problems.hpp"

namespace vigie::views {

inline MemoKey health_key(SiteId node) { return {{}, MemoKind::health, {.high = node.value}}; }
inline MemoKey health_key(KeyId program) { return {{}, MemoKind::health, {.low = program.value}}; }

/// A memo's text: one line "KIND SUBJECT" for each finding that fits. A program's first line has
/// its role instead of a kind. A tab and `until` follow, where there is one.
std::string health_text(const std::vector<replies::HealthFinding>& findings);

/// With the hospitals whose centres were all removed.
std::vector<replies::HealthFinding> health_findings(const View& v, SiteId self);

}  // namespace vigie::views
