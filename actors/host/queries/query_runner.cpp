#include "actors/host/queries/query_runner.hpp"

#include <exception>
#include <iterator>
#include <memory>
#include <optional>
#include <utility>

#include "actors/core/room/visibility.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/queries/node_view.hpp"
#include "messages/types/exam_number.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// Which outcomes the audit trail records. Errc::unauthorised is always among them.
enum class Audit : std::uint8_t {
  exams,       ///< those that concern an exam
  named_exam,  ///< likewise, and a refusal concerns the exam that the argument names
  all,
  all_written,  ///< all, and the reply leaves only if its line is in the trail's file
};

/// How the text of a handler's refusal reaches the client.
enum class ErrorText : std::uint8_t { none, plain, json };

/// Whether the line of a handler's refusal has the reason that the client stated. That of a search
/// does not: it may name a patient, and no name is known that could be masked.
enum class StatedReason : std::uint8_t { recorded, omitted };

struct QueryRule {
  QueryKind kind;
  QueryHandler* handler;
  Audit audit = Audit::exams;
  ErrorText error_text = ErrorText::none;
  StatedReason stated_reason = StatedReason::recorded;
  std::string_view audit_name = name_of(kind);
};

QueryOutcome refuse_unknown_query(const QueryCall& call) {
  return call.refuse({Errc::unknown_command, {}});
}

/// messages/types/access.inc says who may ask each kind.
constexpr QueryRule query_rules[] = {
    {QueryKind::none, refuse_unknown_query},
    {QueryKind::status, answer_status},
    {QueryKind::exams, answer_exams},
    {QueryKind::exam, answer_exam, Audit::named_exam},
    {QueryKind::why, answer_exam, Audit::named_exam},
    {QueryKind::readers, answer_readers},
    {QueryKind::directory, answer_directory},
    {QueryKind::roster, answer_roster},
    {QueryKind::incidents, answer_incidents},
    {QueryKind::aggregates, answer_aggregates},
    {QueryKind::kept, answer_kept},
    {QueryKind::search, answer_search, Audit::all, ErrorText::plain, StatedReason::omitted},
    {QueryKind::audit, answer_audit},
    {QueryKind::patient, answer_patient, Audit::all, ErrorText::json, StatedReason::recorded,
     "patient_find"},
    {QueryKind::accounts, answer_accounts},
    {QueryKind::record, answer_record, Audit::exams, ErrorText::json},
    {QueryKind::studies, answer_studies},
    {QueryKind::federation, answer_federation},
    {QueryKind::statistics, answer_statistics, Audit::exams, ErrorText::plain,
     StatedReason::omitted},
    // It concerns both rooms, so Rooms takes it before any host, and calls admit_query().
    {QueryKind::local, refuse_unknown_query},
    {QueryKind::workload, answer_workload, Audit::exams, ErrorText::plain, StatedReason::omitted},
    {QueryKind::research, answer_research, Audit::all_written, ErrorText::plain,
     StatedReason::recorded, "research_export"},
    {QueryKind::clock, answer_clock, Audit::exams, ErrorText::plain},
};

constexpr bool has_rule_for_each_kind() {
  for (std::size_t i = 0; i < std::size(query_rules); ++i) {
    if (query_rules[i].kind != static_cast<QueryKind>(i)) return false;
  }
  return std::size(query_rules) == static_cast<std::size_t>(query_kind_last) + 1;
}
static_assert(has_rule_for_each_kind(), "query_rules needs one row for each QueryKind, in order");

const QueryRule& rule_of(const Query& query) {
  return query_rules[query.kind <= query_kind_last ? static_cast<std::size_t>(query.kind) : 0];
}

/// The exam that a refused query named, although the reply does not admit that it exists.
std::optional<AuditedExam> refused_exam(const QueryContext& context, Errc outcome) {
  const std::string& name = context.query.argument;
  if (const Exam* open = views::find_named(context.view, name, {})) return audited(*open);
  if (outcome != Errc::unauthorised) return std::nullopt;  // the client asks the archive next
  const auto id = typed_exam_number(context.view.directory, name);
  return id ? std::optional(AuditedExam{*id}) : std::nullopt;
}

void record_query(const QueryContext& context, const Viewer& viewer, Audit audit, Access access) {
  std::optional<AuditedExam> named;
  if (audit == Audit::named_exam && access.exams.empty()) {
    named = refused_exam(context, access.outcome);
    if (named) access.exams = {&*named, 1};
  }
  const bool is_download = context.query.is_download;
  const bool is_notable =
      (is_download && access.outcome == Errc::ok) || access.outcome == Errc::unauthorised;
  if (audit < Audit::all && access.exams.empty() && !is_notable) return;
  std::string what(access.what.empty() ? rule_of(context.query).audit_name : access.what);
  if (is_download) what += "_download";
  access.what = what;
  if (!room::states_reference(access.reason)) access.reason = {};
  context.audit.record(accessor_of(viewer), access);
}

QueryAnswer refusal_of(const Query& query, const Error& error) {
  const ErrorText form = rule_of(query).error_text;
  if (form == ErrorText::none) return {error.code};
  return {error.code, form == ErrorText::json ? error_json(error.what) : error.what};
}

Errc check_access(const Result<Viewer>& viewer, const Query& query) {
  if (!viewer) return viewer.error().code;
  if (query.refused != Errc::ok) return query.refused;
  if (query.kind == QueryKind::none) return Errc::unknown_command;
  return viewer->may_ask(query.kind) ? Errc::ok : Errc::unauthorised;
}

QueryOutcome resume_query(const QueryContext& context, const QueryStep& step) {
  const auto viewer = views::viewer_of(context.view, context.query, context.key);
  if (!viewer) return refusal_of(context.query, viewer.error());
  const QueryCall call{context, *viewer};
  const Errc code = check_access(viewer, context.query);
  return code == Errc::ok ? step(call) : call.refuse({code, {}});
}

QueryWork::Next run_query_work(const QueryWork& work, QueryKind kind, QuerySources& sources) {
  try {
    return work.run(sources);
  } catch (const std::exception&) {  // its text may quote a patient's data
    telemetry::log_error("query_failed", {{"kind", static_cast<unsigned>(kind)}});
    return QueryAnswer{Errc::io_error};
  }
}

}  // namespace

std::string error_json(std::string_view what) {
  return replies::json_text(replies::Json{{"error", what}});
}

void QueryCall::record(Access access) const {
  access.reason = query.reason;
  record_query(*this, viewer, rule_of(query).audit, access);
}

QueryAnswer QueryCall::reply(std::string json, Access access) const {
  record(access);
  if (rule_of(query).audit == Audit::all_written) {
    audit.flush();
    if (audit.is_failing()) {
      return {Errc::io_error, "this centre cannot write its audit trail, so it exports nothing"};
    }
  }
  return {Errc::ok, std::move(json)};
}

QueryAnswer QueryCall::refuse(const Error& error, Access access) const {
  const QueryRule& rule = rule_of(query);
  access.outcome = error.code;
  if (rule.stated_reason == StatedReason::recorded) access.reason = query.reason;
  record_query(*this, viewer, rule.audit, access);
  return refusal_of(query, error);
}

QueryAnswer QueryCall::refuse_hospital(EstablishmentId hospital) const {
  const AuditedExam asked{{}, hospital};
  return refuse({Errc::unauthorised, "you audit only " + view.establishment(viewer.hospital)},
                {.exams = {&asked, 1}});
}

Result<Viewer> admit_query(const QueryContext& context) {
  const Query& query = context.query;
  auto viewer = views::viewer_of(context.view, query, context.key);
  const Errc code = check_access(viewer, query);
  if (code == Errc::ok) return viewer;
  // A concentrator that named a person of another centre is recorded as itself.
  if (!viewer) viewer = views::viewer_of(context.view, Query{}, context.key);
  const bool names_exam = rule_of(query).audit == Audit::named_exam;
  record_query(context, viewer ? *viewer : Viewer{}, names_exam ? Audit::named_exam : Audit::exams,
               {.what = name_of(query.kind), .outcome = code, .reason = query.reason});
  return Error{code, {}};
}

QueryOutcome start_query(const QueryContext& context) {
  auto viewer = admit_query(context);
  if (!viewer) return QueryAnswer{viewer.error().code};
  return rule_of(context.query).handler({context, std::move(*viewer)});
}

void QueryRunner::answer(Now now, const AskedQuery& asked) {
  carry_out(asked, start_query(context_of(now, asked)));
}

QueryContext QueryRunner::context_of(Now now, const AskedQuery& asked) {
  views::View view = node_.room_view(now);
  if (QueryKinds::of(QueryKind::status, QueryKind::directory, QueryKind::clock)
          .contains(asked.query.kind)) {
    view.key_time = shell_.key_time(directory().key_with(asked.key), shell_.utc(now));
  }
  return {.view = std::move(view),
          .query = asked.query,
          .key = asked.key,
          .audit = shell_.audit,
          .node = &node_,
          .now = now,
          .directory_query = &directory_query_,
          .can_use_query_thread = can_queue(asked.connection),
          .listed = &listed_};
}

bool QueryRunner::can_queue(Connection connection) const {
  const auto own = jobs_of_.find(connection);
  const bool has_too_many = own != jobs_of_.end() && own->second >= jobs_per_connection_max;
  return ports_.has_query_thread() && jobs_ < jobs_max && !has_too_many;
}

void QueryRunner::carry_out(const AskedQuery& asked, QueryOutcome outcome) {
  if (const auto* done = std::get_if<QueryAnswer>(&outcome)) return send(asked, *done);
  if (!ports_.has_query_thread()) return send(asked, {Errc::unknown_command});
  if (!can_queue(asked.connection)) return send(asked, {Errc::busy});
  ++jobs_;
  ++jobs_of_[asked.connection];
  archives_.write_rest();
  ports_.run_query([this, asked,
                    work = std::get<QueryWork>(std::move(outcome))](QuerySources& sources) {
    // Shared, so that a long reply is not copied on its way between the threads.
    auto next = std::make_shared<QueryWork::Next>(run_query_work(work, asked.query.kind, sources));
    return [this, asked, next](Now now) { finish_job(now, asked, *next); };
  });
}

void QueryRunner::finish_job(Now now, const AskedQuery& asked, const QueryWork::Next& next) {
  --jobs_;
  if (--jobs_of_[asked.connection] == 0) jobs_of_.erase(asked.connection);
  if (!shell_.good_key(asked.key)) return send(asked, {Errc::unknown_key});
  if (const auto* done = std::get_if<QueryAnswer>(&next)) return send(asked, *done);
  carry_out(asked, resume_query(context_of(now, asked), std::get<QueryStep>(next)));
}

void QueryRunner::send(const AskedQuery& asked, const QueryAnswer& reply) {
  constexpr std::size_t piece_bytes = 48 * 1024;
  const LogIndex as_of = reply.as_of ? reply.as_of : room_.applied();
  const std::string& text = reply.text;
  std::size_t at = 0;
  do {
    std::string piece = reply.code == Errc::ok ? text.substr(at, piece_bytes) : text;
    at += piece.size();
    outbox_.tell(asked.connection, QueryReply{asked.query.query, reply.code, as_of,
                                              at == text.size(), std::move(piece)});
  } while (at < text.size());
}

}  // namespace vigie::actors
