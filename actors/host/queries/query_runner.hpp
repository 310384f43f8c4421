// Runs every query, by its row in the table of query_runner.cpp:
//
//   check access -> handler -> [query thread -> check access -> next step]... -> audit -> reply
//
// Access is checked before each step because a key or a role can be withdrawn while a query reads
// the disk. A handler therefore starts with a viewer who may ask its kind of query. It decides what
// that viewer sees of each exam and names the exams that it shows; the runner records them.
//
// The query thread runs one job at a time in order of arrival, so a job should take at most about
// 100 ms: a long query takes several, and other queries are served in between.
#pragma once

#include <cstddef>
#include <map>

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/directory_query.hpp"
#include "actors/host/queries/listed_patients.hpp"
#include "actors/host/queries/query_call.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

/// A client's query, and where its reply goes.
struct AskedQuery {
  Connection connection = 0;
  PublicKey key{};
  Query query;
};

/// The viewer, if the key may ask this query. A refusal has been recorded.
Result<Viewer> admit_query(const QueryContext& context);
/// Admits the query and runs its handler.
QueryOutcome start_query(const QueryContext& context);

class QueryRunner : Part {
 public:
  /// Of the query thread's queue. Beyond them, a query is refused with Errc::busy.
  static constexpr std::size_t jobs_max = 128;
  static constexpr std::size_t jobs_per_connection_max = 32;

  QueryRunner(Shell& shell, const NodeView& node, Archives& archives)
      : Part(shell), node_(node), archives_(archives) {}

  /// Replies exactly once, now or later.
  void answer(Now now, const AskedQuery& asked);
  /// Sends an answer, or queues work. The simulator has no query thread: Errc::unknown_command.
  void carry_out(const AskedQuery& asked, QueryOutcome outcome);
  const ListedPatients& listed() const { return listed_; }

 private:
  QueryContext context_of(Now now, const AskedQuery& asked);
  bool can_queue(Connection connection) const;
  void finish_job(Now now, const AskedQuery& asked, const QueryWork::Next& next);
  void send(const AskedQuery& asked, const QueryAnswer& reply);

  const NodeView& node_;
  Archives& archives_;
  DirectoryQuery directory_query_;
  ListedPatients listed_;
  std::size_t jobs_ = 0;  ///< queued or running
  std::map<Connection, std::size_t> jobs_of_;
};

}  // namespace vigie::actors
