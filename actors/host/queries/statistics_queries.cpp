#include "actors/host/queries/statistics_queries.hpp"

#include <utility>

#include "actors/core/search/statistics_run.hpp"
#include "actors/core/views/queries.hpp"

namespace vigie::actors {

Result<search::StatisticsScope> StatisticsQueries::admit(Now now, const AskedQuery& asked,
                                                         const std::string& hospital) {
  const auto viewer =
      views::viewer_of({room_.state(), directory(), shell_.now(now)}, asked.query, asked.key);
  Result<search::StatisticsScope> scope = viewer ? Error{Errc::unauthorised, {}} : viewer.error();
  if (viewer && viewer->may_ask(QueryKind::statistics)) {
    scope = search::statistics_scope(directory(), *viewer, hospital);
  }
  if (scope) return scope;
  const Error& error = scope.error();
  if (viewer && error.code == Errc::unauthorised) {
    shell_.audit.record(accessor_of(*viewer), {.what = "statistics", .outcome = error.code});
  }
  background_.refuse(asked, error.code, error.what);
  return scope;
}

void StatisticsQueries::answer(Now now, AskedQuery asked) {
  auto request = search::parse_statistics_request(asked.query.argument);
  if (!request) return background_.refuse(asked, request.error().code, request.error().what);
  const auto scope = admit(now, asked, request->hospital);
  if (!scope) return;
  const views::View view{room_.state(), directory(), shell_.now(now)};
  step(std::move(asked),
       std::make_shared<search::StatisticsRun>(view, std::move(*request), *scope));
}

void StatisticsQueries::step(AskedQuery asked, const std::shared_ptr<search::StatisticsRun>& run) {
  // Small enough for dispatching, and for searches, to go on between the steps.
  constexpr std::size_t open_per_step = 256, closed_per_step = 50'000;
  run->copy_open_exams(room_.state(), open_per_step);
  background_.run(std::move(asked), [this, run](QuerySources& sources) {
    run->count(sources.index, closed_per_step);
    return [this, run](Now now, const AskedQuery& query) {
      run->is_done() ? reply(now, query, *run) : step(query, run);
    };
  });
}

void StatisticsQueries::reply(Now now, const AskedQuery& asked, const search::StatisticsRun& run) {
  const auto scope = admit(now, asked, run.request().hospital);
  if (!scope) return;
  if (*scope != run.scope()) {
    return background_.refuse(asked, Errc::busy, "your access changed meanwhile; ask again");
  }
  const views::Json json = to_json(run.reply({room_.state(), directory(), shell_.now(now)}));
  background_.reply(asked, json.dump(-1, ' ', false, views::Json::error_handler_t::replace));
}

}  // namespace vigie::actors
