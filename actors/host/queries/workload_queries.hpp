// QueryKind::workload: the history and the present load, for capacity planning
// (actors/core/search/workload). The reply shows no patient, so the audit trail records only
// refusals.
#pragma once

#include <memory>

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"

namespace vigie::workload {
class HistoryRun;
}  // namespace vigie::workload

namespace vigie::actors {

class WorkloadQueries : Part {
 public:
  WorkloadQueries(Shell& shell, BackgroundQueries& background)
      : Part(shell), background_(background) {}

  /// Replies exactly once, usually later.
  void answer(Now now, AskedQuery asked);

 private:
  /// False: the query has been refused.
  bool admit(Now now, const AskedQuery& asked);
  void step(AskedQuery asked, const std::shared_ptr<workload::HistoryRun>& run);

  BackgroundQueries& background_;
};

}  // namespace vigie::actors
