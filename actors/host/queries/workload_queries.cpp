#include "actors/host/queries/workload_queries.hpp"

#include <utility>

#include "actors/core/search/workload/history_run.hpp"
#include "actors/core/search/workload/present.hpp"
#include "actors/core/views/queries.hpp"

namespace vigie::actors {

bool WorkloadQueries::admit(Now now, const AskedQuery& asked) {
  const auto viewer =
      views::viewer_of({room_.state(), directory(), shell_.now(now)}, asked.query, asked.key);
  if (viewer && viewer->may_ask(QueryKind::workload)) return true;
  const Errc code = viewer ? Errc::unauthorised : viewer.error().code;
  if (viewer) shell_.audit.record(accessor_of(*viewer), {.what = "workload", .outcome = code});
  background_.refuse(asked, code);
  return false;
}

void WorkloadQueries::answer(Now now, AskedQuery asked) {
  if (!admit(now, asked)) return;
  const auto days = workload::parse_days(asked.query.argument);
  if (!days) return background_.refuse(asked, days.error().code, days.error().what);
  if (*days == 0) {
    return background_.reply(asked, workload::present_json(room_.state(), shell_.now(now)));
  }
  step(std::move(asked),
       std::make_shared<workload::HistoryRun>(room_.state(), shell_.now(now), *days));
}

void WorkloadQueries::step(AskedQuery asked, const std::shared_ptr<workload::HistoryRun>& run) {
  constexpr std::size_t exams_per_step = 256;
  run->read_room(room_.state(), exams_per_step);
  background_.run(std::move(asked), [this, run](QuerySources& sources) {
    run->read_index(sources.index);
    return [this, run](Now now, const AskedQuery& query) {
      if (!run->reply()) return step(query, run);
      if (admit(now, query)) background_.reply(query, *run->reply());
    };
  });
}

}  // namespace vigie::actors
