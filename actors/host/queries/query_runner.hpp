// Runs every query, by its row in the table of query_runner.cpp:
//
//   wait for its turn -> check access -> handler -> [query thread -> check access -> next step]...
//   -> audit -> reply
//
// Access is checked before each step because a key or a role can be withdrawn while a query reads
// the disk. A handler therefore starts with a viewer who may ask its kind of query. It decides what
// that viewer sees of each exam and names the exams that it shows; the runner records them.
//
// The query thread runs one job at a time in order of arrival, so a job should take at most about
// 100 ms: a long query takes several, and other queries are served in between.
//
// Keys take turns. A key is charged for the processor time and the size of its replies, and its
// queries wait while its budget is spent (ops/docs/client-budgets.md).
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "actors/core/budget/fair_queue.hpp"
#include "actors/host/base/shell.hpp"
#include "actors/host/queries/directory_query.hpp"
#include "actors/host/queries/listed_patients.hpp"
#include "actors/host/queries/query_call.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

/// These queries report something to the node, so they are never queued or dropped.
constexpr bool reports_to_node(QueryKind kind) {
  return kind == QueryKind::record || kind == QueryKind::fault;
}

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
  /// Of the query thread's queue. Further queries that may need it wait.
  static constexpr std::size_t jobs_max = 128;
  static constexpr std::size_t jobs_per_key_max = 4;
  /// Programs built with a released SDK send all their queries at once and do not repeat a refused
  /// one, so a long burst is accepted. A loop is told from a burst by the age of its backlog.
  static constexpr budget::Limits waiting_limits{1_s, 8192, 65'536};
  static constexpr Millis backlog_age_max = 5_s;
  /// A connection with no more than these waiting is never refused.
  static constexpr std::size_t backlog_guaranteed = 32;

  QueryRunner(Shell& shell, const NodeView& node, Archives& archives, ClientFaults& faults);

  /// Replies exactly once, now or later, unless the connection is lost. Errc::busy: too many of
  /// its queries wait.
  void answer(Now now, AskedQuery asked);
  /// Runs waiting queries for what remains of this round's time, and begins the next round.
  void end_round(Now now);
  std::optional<BootTime> next_due() const { return waiting_.next_due(); }
  void lose(Connection connection);
  /// Sends an answer, or queues work. The simulator has no query thread: Errc::unknown_command.
  void carry_out(Now now, const AskedQuery& asked, QueryOutcome outcome, bool is_first_step = true);
  const ListedPatients& listed() const { return listed_; }

 private:
  /// A query's place on the query thread.
  struct Job {
    AskedQuery asked;
    std::atomic<bool> is_abandoned = false;
    QueryWork::Next next = QueryAnswer{};
    std::int64_t time_us = 0;
  };

  QueryContext context_of(Now now, const AskedQuery& asked);
  bool may_start(const budget::Source& source) const;
  std::size_t jobs_of(const PublicKey& key) const;
  void run_waiting(Now now);
  bool is_disk_stalled() const;
  void refuse_stalled_jobs();
  void charge(Now now, const PublicKey& key, std::int64_t cost_us);
  void finish_job(Now now, const std::shared_ptr<Job>& job, bool is_first_step);
  void continue_after(Now now, Job& job);
  void send(const AskedQuery& asked, const QueryAnswer& reply);

  const NodeView& node_;
  Archives& archives_;
  ClientFaults& faults_;
  DirectoryQuery directory_query_;
  ListedPatients listed_;
  budget::FairQueue<Query> waiting_;
  std::int64_t round_time_us_ = 0;
  std::vector<std::shared_ptr<Job>> jobs_;  ///< queued or running
};

}  // namespace vigie::actors
