// QueryKind::statistics: counts open and closed exams on the query thread.
// actors/core/search/statistics_request.hpp describes the argument. The reply shows no exam, so the
// audit trail records only refusals.
#pragma once

#include <memory>

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"

namespace vigie::search {
class StatisticsRun;
struct StatisticsScope;
}  // namespace vigie::search

namespace vigie::actors {

class StatisticsQueries : Part {
 public:
  StatisticsQueries(Shell& shell, BackgroundQueries& background)
      : Part(shell), background_(background) {}

  /// Replies exactly once, usually later.
  void answer(Now now, AskedQuery asked);

 private:
  /// @errors The query has been refused.
  Result<search::StatisticsScope> admit(Now now, const AskedQuery& asked,
                                        const std::string& hospital);
  void step(AskedQuery asked, const std::shared_ptr<search::StatisticsRun>& run);
  void reply(Now now, const AskedQuery& asked, const search::StatisticsRun& run);

  BackgroundQueries& background_;
};

}  // namespace vigie::actors
