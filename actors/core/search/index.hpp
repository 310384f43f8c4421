// The contract of the index of closed exams. storage/search implements it with RocksDB, and derives
// all of it from the archive. Query thread only.
#pragma once

#include <cstdint>
#include <functional>

#include "actors/core/search/selection.hpp"
#include "messages/types/result.hpp"

namespace vigie::search {

/// How much of the archive the index has read, in records.
struct Progress {
  std::uint64_t indexed = 0;
  std::uint64_t archived = 0;  ///< by the room's count when the running query was started

  /// False while the index is being built: results may lack closed exams.
  bool is_complete() const { return indexed >= archived; }
};

class Index {
 public:
  virtual ~Index() = default;

  /// Visits the closed exams that match, newest first, until `visit` returns false. Never visits an
  /// erased exam or a synthetic one. Visits an exam that was reopened as it was when it last
  /// closed.
  /// @errors Errc::corrupt, Errc::io_error: the index rebuilds itself.
  virtual Result<void> find(const Selection& selection,
                            const std::function<bool(const Entry&)>& visit) = 0;
  /// Visits the closed exams with this order number, newest first, erased ones included.
  virtual Result<void> find_order(std::string_view number,
                                  const std::function<bool(ExamId, EstablishmentId)>& visit) = 0;
  virtual Progress progress() const = 0;
};

}  // namespace vigie::search
