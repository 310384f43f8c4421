// The contract of the index of closed exams. nodes/search implements it, and derives all of it from
// the archive. Query thread only.
//
// The index never shows an erased exam or a synthetic one. It shows an exam that was reopened as it
// was when it last closed. After a scan has failed, it rebuilds itself.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "actors/core/kpi/outcome.hpp"
#include "actors/core/search/selection.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::search {

/// How much of the archive the index has read, in records.
struct Progress {
  std::uint64_t indexed = 0;
  std::uint64_t archived = 0;  ///< by the room's count when the running query was started

  /// False while the index is being built: results may lack closed exams.
  bool is_complete() const { return indexed >= archived; }
};

/// In a scan, no row was received this much later than a row that came before it.
inline constexpr Millis scan_disorder_max = 24_h;

class Index {
 public:
  virtual ~Index() = default;

  /// Visits the rows that match, by default the newest day first, until `visit` returns false.
  virtual Result<void> scan(const Selection& selection,
                            const std::function<bool(const Row&)>& visit) = 0;
  /// Of an exam that a scan has just visited. Cost: reads its archive record.
  /// @errors erased: since that scan; others if the archive cannot be read.
  virtual Result<Entry> entry(ExamId exam) = 0;
  /// Visits the closed exams with this order number, newest first, erased ones included.
  virtual Result<void> find_order(std::string_view number,
                                  const std::function<bool(ExamId, EstablishmentId)>& visit) = 0;
  /// Visits the outcomes of the exams received at or after `from` whose position is less than
  /// `below`, newest first, until `visit` returns false.
  virtual Result<void> scan_outcomes(FedTime from, Position below,
                                     const std::function<bool(const kpi::Outcome&)>& visit) = 0;
  /// Visits the hospital's erased exams that were received in [from, until), in any order. An index
  /// without erasures need not override it.
  virtual Result<void> scan_erased(EstablishmentId /*hospital*/, FedTime /*from*/,
                                   FedTime /*until*/,
                                   const std::function<void(const Position&)>& /*visit*/) {
    return {};
  }
  virtual Progress progress() const = 0;
};

}  // namespace vigie::search
