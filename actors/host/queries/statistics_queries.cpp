// QueryKind::statistics and QueryKind::workload count open and closed exams, and show none.
// actors/core/search describes their arguments.
#include <memory>
#include <utility>

#include "actors/core/search/statistics_run.hpp"
#include "actors/core/search/workload/history_run.hpp"
#include "actors/host/queries/query_call.hpp"

namespace vigie::actors {
namespace {

// Small enough for dispatching, and for searches, to go on between the steps.
constexpr std::size_t open_counted_per_step = 256, closed_counted_per_step = 50'000;

QueryAnswer statistics_reply(const QueryCall& call, const search::StatisticsRun& run) {
  const auto scope =
      search::statistics_scope(call.view.directory, call.viewer, run.request().hospital);
  if (!scope) return call.refuse(scope.error());
  if (*scope != run.scope()) {
    return call.refuse({Errc::busy, "your access changed meanwhile; ask again"});
  }
  return call.reply(run.reply(call.view));
}

QueryOutcome statistics_step(const QueryCall& call,
                             const std::shared_ptr<search::StatisticsRun>& run) {
  if (run->is_done()) return statistics_reply(call, *run);
  run->copy_open_exams(call.view.state, open_counted_per_step);
  return QueryWork{[run](QuerySources& sources) -> QueryStep {
    run->count(sources.index, closed_counted_per_step);
    return [run](const QueryCall& later) { return statistics_step(later, run); };
  }};
}

QueryOutcome workload_step(const QueryCall& call,
                           const std::shared_ptr<workload::HistoryRun>& run) {
  if (run->reply()) return call.reply(*run->reply());
  run->read_room(call.view.state, open_counted_per_step);
  return QueryWork{[run](QuerySources& sources) -> QueryStep {
    run->read_index(sources.index);
    return [run](const QueryCall& later) { return workload_step(later, run); };
  }};
}

}  // namespace

QueryOutcome answer_statistics(const QueryCall& call) {
  auto request = search::parse_statistics_request(call.query.argument);
  if (!request) return call.refuse(request.error());
  const auto scope = search::statistics_scope(call.view.directory, call.viewer, request->hospital);
  if (!scope) return call.refuse(scope.error());
  return statistics_step(
      call, std::make_shared<search::StatisticsRun>(call.view, std::move(*request), *scope));
}

QueryOutcome answer_workload(const QueryCall& call) {
  const views::View& view = call.view;
  const auto days = workload::parse_days(call.query.argument);
  if (!days) return call.refuse(days.error());
  if (*days == 0) return call.reply(workload::present_json(view.state, view.now));
  return workload_step(call, std::make_shared<workload::HistoryRun>(view.state, view.now, *days));
}

}  // namespace vigie::actors
