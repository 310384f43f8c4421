// The least that a commit on three machines' disks can cost here: what a measured commit is judged
// by.
#pragma once

#include <filesystem>

#include "messages/types/base/result.hpp"
#include "tests/bench/load.hpp"

namespace vigie::bench {

/// Commits of 300 bytes, one after the other, by four processes that talk over loopback TCP and do
/// nothing else: the client sends to a leader, which sends to two followers and writes; each write
/// is synced, into a file that has its blocks. The leader answers when its own is and one
/// follower's.
/// @param folder On the disk that is meant; the files are gone at the end.
/// @param every From one request to the next; 0: at once.
/// @return How long each took for the client, but for those of the first second.
/// @errors io_error: a file or a socket failed.
Result<Samples> measure_floor(const std::filesystem::path& folder, Nanos every, double seconds);

}  // namespace vigie::bench
