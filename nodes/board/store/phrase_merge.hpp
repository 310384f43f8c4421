// Combines versions of a reader's phrases and templates that different boards have stored. Pure.
//
// An entry is identified by its whole content, so an edit is a deletion and an addition, and two
// concurrent edits both survive. Beside the two lists, a version has `changes`: how often each
// entry was deleted or added again. A merge takes the higher count, and drops the entries whose
// count is odd. Versions from before replication have no `changes`, and merge to their union.
#pragma once

#include <vector>

#include "messages/types/base/time.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// The version that follows `stored` (null: none) when the user saves `lists`.
Json edited_phrases(const Json& stored, const Json& lists, UtcTime now);
/// Entries keep the order of the version that was edited last; on a tie, of the earlier argument.
Json merged_phrases(std::vector<Json> versions);
/// The two lists as the user sees them. A name that is taken gets a suffix: "hsd", "hsd-2".
Json shown_phrases(const Json& stored);
/// Whether `lists` is shown_phrases() without some of its entries.
bool only_deletes_phrases(const Json& stored, const Json& lists);

}  // namespace vigie::board
