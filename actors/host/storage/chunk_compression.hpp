// Snapshot chunks travel compressed, so that a centre on a thin link catches up sooner.
#pragma once

#include "messages/types/node/raft.hpp"

namespace vigie::actors {

/// Leaves a chunk that would not shrink as it is.
void compress_chunk(replica::SnapshotChunk& chunk);
/// @return false: it is damaged, or would exceed limits::snapshot_chunk_bytes.
[[nodiscard]] bool expand_chunk(replica::SnapshotChunk& chunk);

}  // namespace vigie::actors
