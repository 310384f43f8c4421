// Runs every query, by its row in the table of query_runner.cpp:
//
//   check access -> handler -> [query thread -> check access again -> next step]... -> audit ->
//   reply
//
// Access is checked before each step because a key or a role can be withdrawn while a query reads
// the disk. A handler therefore starts with a viewer who may ask its kind of query. It decides what
// that viewer sees of each exam and names the exams that it shows; the runner records them.
#pragma once

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"
#include "actors/host/queries/directory_query.hpp"
#include "actors/host/queries/query_call.hpp"

namespace vigie::actors {

/// The viewer, if the key may ask this query. A refusal has been recorded.
Result<Viewer> admit_query(const QueryContext& context);
/// Admits the query and runs its handler.
QueryOutcome start_query(const QueryContext& context);

class QueryRunner : Part {
 public:
  QueryRunner(Shell& shell, const NodeView& node, Archives& archives)
      : Part(shell), node_(node), background_(shell, archives) {}

  /// Replies exactly once, now or later.
  void answer(Now now, const AskedQuery& asked);

 private:
  QueryContext context_of(Now now, const AskedQuery& asked);
  void carry_out(const AskedQuery& asked, QueryOutcome outcome);

  const NodeView& node_;
  BackgroundQueries background_;
  DirectoryQuery directory_query_;
};

}  // namespace vigie::actors
