// What a query's handler is given, and what it returns. query_runner.hpp describes the whole flow.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <variant>

#include "actors/core/views/view.hpp"
#include "actors/host/base/query_job.hpp"
#include "messages/replies/reply.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/audit.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::actors {

class ClientFaults;
class DirectoryQuery;
class ListedPatients;
struct NodeView;
struct QueryCall;

/// What the client receives. QueryCall::reply() and refuse() make one and record it; one that is
/// constructed directly leaves no line in the audit trail.
struct QueryAnswer {
  Errc code = Errc::ok;
  std::string text = {};  ///< the JSON reply, or the details of a refusal
  LogIndex as_of = {};    ///< the state that it shows; 0: the present one
  std::optional<ReaderState> reader = {};
  Reason reason = {};  ///< of a refusal, so that a client can translate it
};

struct QueryWork;
using QueryOutcome = std::variant<QueryAnswer, QueryWork>;
/// Runs on the room's thread, after the access has been checked again.
using QueryStep = std::function<QueryOutcome(const QueryCall&)>;

/// Continues a query on the query thread, within the limits of QueryRunner.
struct QueryWork {
  using Next = std::variant<QueryStep, QueryAnswer>;
  /// Must own what it reads: the room and the directory change while it runs. It may return an
  /// answer instead of a step only if the access has been recorded already.
  std::function<Next(QuerySources&)> run;
};

/// Valid for one step.
struct QueryContext {
  views::View view;
  const Query& query;
  const PublicKey& key;
  AuditRecorder& audit;
  // The handlers of room_queries.cpp also work without these, on a room alone.
  const NodeView* node = nullptr;
  Now now = {};
  DirectoryQuery* directory_query = nullptr;
  bool has_query_thread = false;
  ListedPatients* listed = nullptr;
  ClientFaults* faults = nullptr;
};

/// A step of a query that `viewer` may ask. The query's row in the table decides which of these
/// calls leave a line in the audit trail, and gives `access` its default name.
struct QueryCall : QueryContext {
  Viewer viewer;

  [[nodiscard]] QueryAnswer reply(std::string json, Access access = {}) const;
  template <class Reply>
  [[nodiscard]] QueryAnswer reply(const Reply& value, Access access = {}) const {
    return reply(replies::json_text(value), access);
  }
  template <class Reply>
  [[nodiscard]] QueryAnswer reply(const Result<Reply>& result, Access access = {}) const {
    return result ? reply(*result, access) : refuse(result.error(), access);
  }
  /// @param error Its text may reach the client, so it must hold no patient data.
  [[nodiscard]] QueryAnswer refuse(const Error& error, Access access = {}) const;
  /// Refuses an auditor who asked for `hospital` and is confined to another.
  [[nodiscard]] QueryAnswer refuse_hospital(EstablishmentId hospital) const;
  /// Records as reply() does, for a reply that is formatted later.
  void record(Access access) const;
};

/// Access::detail of an exam that the viewer may only track.
inline constexpr std::string_view withheld_detail = "without patient data";

/// {"error": what}
std::string error_json(std::string_view what);

/// The first step of a query.
using QueryHandler = QueryOutcome(const QueryCall&);

QueryHandler answer_exams, answer_exam, answer_readers, answer_roster, answer_incidents;
QueryHandler answer_aggregates, answer_unforwarded, answer_accounts, answer_studies;
QueryHandler answer_status, answer_federation, answer_directory, answer_clock;
QueryHandler answer_search, answer_statistics, answer_workload, answer_research, answer_patient;
QueryHandler answer_audit, answer_record, answer_fault, answer_reader;

}  // namespace vigie::actors
