#include "actors/host/queries/query_runner.hpp"

#include <algorithm>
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

/// messages/types/protocol/access.inc says who may ask each kind.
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
    {QueryKind::kept, answer_unforwarded},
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
    {QueryKind::fault, answer_fault, Audit::exams, ErrorText::plain},
    {QueryKind::reader, answer_reader},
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

/// The room's thread also dispatches, so a key may use a quarter of it, and half of the query
/// thread.
constexpr std::int64_t room_thread_weight = 4, query_thread_weight = 2;
constexpr std::int64_t reply_bytes_per_us = 8;
/// After this much, a round starts no further query: orders and peers' frames go first.
constexpr std::int64_t round_time_max_us = 500;

/// A quick query does not wait behind one that needs a place on the query thread.
enum Lane : std::uint8_t { quick_lane, query_thread_lane, list_lane };

Lane lane_of(const Query& query) {
  using enum QueryKind;
  const QueryKind kind = query.kind;
  // An order is looked up by its number before it is sent, and must not wait behind a long list.
  if (kind == exams && query.argument.find_first_of("0123456789") == std::string::npos)
    return list_lane;
  constexpr auto slow =
      QueryKinds::of(exams, search, audit, patient, statistics, workload, research);
  return kind <= query_kind_last && slow.contains(kind) ? query_thread_lane : quick_lane;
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
  return {.code = error.code,
          .text = form == ErrorText::json ? error_json(error.what) : error.what,
          .reason = error.reason};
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

QueryRunner::QueryRunner(Shell& shell, const NodeView& node, Archives& archives,
                         ClientFaults& faults)
    : Part(shell),
      node_(node),
      archives_(archives),
      faults_(faults),
      waiting_(waiting_limits, [this](const budget::Source& from) { return may_start(from); }) {}

void QueryRunner::answer(Now now, AskedQuery asked) {
  if (reports_to_node(asked.query.kind)) {
    return carry_out(now, asked, start_query(context_of(now, asked)));
  }
  const budget::Source source{asked.key, asked.connection, lane_of(asked.query)};
  const budget::Backlog backlog = waiting_.backlog(source);
  const Millis age = now.boot - backlog.since;
  const bool is_refused =
      backlog.count >= backlog_guaranteed && (age > backlog_age_max || waiting_.is_full(asked.key));
  // On a busy machine, a loop waits for the query thread before it has spent its budget.
  const bool is_held_up = backlog.count >= backlog_guaranteed / 2 && age > 1_s;
  if (is_refused || is_held_up) shell_.note_slowed(now, asked.key);
  if (is_refused) return send(asked, {Errc::busy});
  const std::size_t weight = 1 + asked.query.argument.size() / sizeof(Query);
  waiting_.push(now.boot, source, std::move(asked.query), weight);
  run_waiting(now);
  if (waiting_.is_slowed(now.boot, asked.key)) shell_.note_slowed(now, asked.key);
}

bool QueryRunner::may_start(const budget::Source& source) const {
  if (source.lane == quick_lane || is_disk_stalled()) return true;  // neither starts a job
  // A list holds a copy of its exams while it waits for the query thread.
  const auto is_own_list = [&](const auto& job) {
    return job->asked.key == source.key && job->asked.query.kind == QueryKind::exams;
  };
  if (source.lane == list_lane && std::ranges::any_of(jobs_, is_own_list)) return false;
  return jobs_.size() < jobs_max && jobs_of(source.key) < jobs_per_key_max;
}

std::size_t QueryRunner::jobs_of(const PublicKey& key) const {
  const auto is_own = [&](const auto& job) { return job->asked.key == key; };
  return static_cast<std::size_t>(std::ranges::count_if(jobs_, is_own));
}

void QueryRunner::run_waiting(Now now) {
  while (round_time_us_ < round_time_max_us) {
    auto next = waiting_.pop(now.boot);
    if (!next) return;
    const AskedQuery asked{next->first.connection, next->first.key, std::move(next->second)};
    const std::int64_t begun_us = ports_.thread_time_us();
    carry_out(now, asked, start_query(context_of(now, asked)));
    const std::int64_t time_us = ports_.thread_time_us() - begun_us;
    round_time_us_ += time_us;
    charge(now, asked.key, time_us * room_thread_weight);
  }
}

bool QueryRunner::is_disk_stalled() const {
  return node_.service.problem() == ServiceProblem::disk_stalled;
}

/// A job waits behind the log's syncs. Its client asks another centre instead.
void QueryRunner::refuse_stalled_jobs() {
  for (const auto& job : jobs_) {
    if (!job->is_abandoned.exchange(true)) send(job->asked, {Errc::disk_stalled});
  }
}

void QueryRunner::end_round(Now now) {
  if (is_disk_stalled()) refuse_stalled_jobs();
  run_waiting(now);
  round_time_us_ = 0;
}

void QueryRunner::charge(Now now, const PublicKey& key, std::int64_t cost_us) {
  waiting_.charge(now.boot, key, cost_us);
  if (waiting_.is_slowed(now.boot, key)) shell_.note_slowed(now, key);
}

void QueryRunner::lose(Connection connection) {
  waiting_.drop(connection);
  for (const auto& job : jobs_) {
    if (job->asked.connection == connection) job->is_abandoned = true;
  }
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
          .has_query_thread = ports_.has_query_thread(),
          .listed = &listed_,
          .faults = &faults_};
}

void QueryRunner::carry_out(Now now, const AskedQuery& asked, QueryOutcome outcome,
                            bool is_first_step) {
  if (const auto* done = std::get_if<QueryAnswer>(&outcome)) {
    send(asked, *done);
    return charge(now, asked.key, std::ssize(done->text) / reply_bytes_per_us);
  }
  if (!ports_.has_query_thread()) return send(asked, {Errc::unknown_command});
  if (is_disk_stalled()) return send(asked, {Errc::disk_stalled});
  const auto job = jobs_.emplace_back(std::make_shared<Job>());
  job->asked = asked;
  archives_.write_rest();
  // A local room may close meanwhile: only its ports outlive the job.
  ports_.run_query([this, &ports = ports_, job, is_first_step,
                    work = std::get<QueryWork>(std::move(outcome))](QuerySources& sources) {
    const std::int64_t begun_us = ports.thread_time_us();
    if (!job->is_abandoned) job->next = run_query_work(work, job->asked.query.kind, sources);
    job->time_us = ports.thread_time_us() - begun_us;
    return [this, job, is_first_step](Now at) { finish_job(at, job, is_first_step); };
  });
}

/// The later steps are charged only to a key that uses all its places, so that one long export does
/// not delay its key's other queries.
void QueryRunner::finish_job(Now now, const std::shared_ptr<Job>& job, bool is_first_step) {
  const AskedQuery& asked = job->asked;
  const bool is_charged = is_first_step || jobs_of(asked.key) == jobs_per_key_max;
  std::erase(jobs_, job);
  const std::int64_t begun_us = ports_.thread_time_us();
  if (!job->is_abandoned) continue_after(now, *job);
  const std::int64_t time_us = ports_.thread_time_us() - begun_us;
  round_time_us_ += time_us;
  if (!is_charged) return;
  charge(now, asked.key, job->time_us * query_thread_weight + time_us * room_thread_weight);
}

void QueryRunner::continue_after(Now now, Job& job) {
  const AskedQuery& asked = job.asked;
  if (!shell_.good_key(asked.key)) return send(asked, {Errc::unknown_key});
  if (auto* done = std::get_if<QueryAnswer>(&job.next))
    return carry_out(now, asked, std::move(*done));
  const QueryStep& step = std::get<QueryStep>(job.next);
  carry_out(now, asked, resume_query(context_of(now, asked), step), false);
}

void QueryRunner::send(const AskedQuery& asked, const QueryAnswer& reply) {
  constexpr std::size_t piece_bytes = 48 * 1024;
  const LogIndex as_of = reply.as_of ? reply.as_of : room_.applied();
  const std::string& text = reply.text;
  std::size_t at = 0;
  do {
    std::string piece = reply.code == Errc::ok ? text.substr(at, piece_bytes) : text;
    at += piece.size();
    outbox_.to_client(asked.connection,
                      QueryReply{asked.query.query, reply.code, as_of, at == text.size(),
                                 std::move(piece), reply.reader, reply.reason});
  } while (at < text.size());
}

}  // namespace vigie::actors
