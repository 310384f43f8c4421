// Maps an AI engine's ORU^R01 to commands, by the table of its feed (ops/docs/ai-engines.md).
//
// MSH-10 plays no part: some engines reuse the accession number for every message about a study.
// The waiting room recognises a repeated result by its content.
#pragma once

#include <vector>

#include "messages/hl7/syntax/feed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::hl7 {

/// One command for each distinct result, the positive ones first, since an exam keeps a limited
/// number. A code, value or status that the table does not cover gives Verdict::unknown.
/// @param feed Has an `engine`. @return At least one command.
Checked<std::vector<NoteFinding>> map_engine_result(const Message& message, const Feed& feed);

}  // namespace vigie::hl7
