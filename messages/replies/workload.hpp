// The replies to QueryKind::workload. Times are in seconds, and ops/docs/capacity.md lists the
// columns. A node sets every value; they are optional so that a client can refuse a partial reply.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "messages/replies/reply.hpp"

namespace vigie::replies {

using IntegerRow = std::vector<Nullable<std::int64_t>>;
using IntegerRows = std::vector<IntegerRow>;

struct WorkloadHistory {
  std::optional<std::int64_t> now;
  std::optional<std::int64_t> from;
  bool complete = false;  ///< False if closed exams may be missing.
  std::optional<IntegerRows> exams;
  std::optional<IntegerRows> mix;
  std::optional<IntegerRows> readers;
};

struct PresentWorkload {
  std::optional<std::int64_t> now;
  std::optional<std::int64_t> waiting_count;  ///< May exceed the rows of `waiting`.
  std::optional<IntegerRows> waiting;
  std::optional<IntegerRows> readers;
};

}  // namespace vigie::replies
