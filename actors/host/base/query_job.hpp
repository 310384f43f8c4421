// What the room actor asks of the query thread. Queries use it through queries/query_call.hpp.
#pragma once

#include <functional>

#include "actors/host/base/federation_clock.hpp"

namespace vigie::search {
class Index;
}
namespace vigie::storage {
class Journal;
}

namespace vigie::actors {

/// What a job may read. Both hold every exam that had closed when the job was started, unless
/// Index::progress() says otherwise.
struct QuerySources {
  /// The disk thread writes to it meanwhile: call only archived(), scan_archive() and
  /// scan_archive_from().
  const storage::Journal& archive;
  search::Index& index;
};

/// Runs on the room's thread, after its job.
using QueryCompletion = std::function<void(Now)>;
/// Runs on the query thread.
using QueryJob = std::function<QueryCompletion(QuerySources&)>;

}  // namespace vigie::actors
