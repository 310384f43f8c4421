// QueryKind::search: searches open and closed exams, or looks up one exam in the room and then in
// the archive. actors/core/search/request.hpp describes the argument.
//
// QueryKind::exam and why do not read the archive: programs rely on unknown_exam to learn that an
// exam has left the room.
#include <memory>
#include <utility>

#include "actors/core/search/closed_exam.hpp"
#include "actors/core/search/search_run.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/queries/query_call.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::actors {
namespace {

/// Copying these takes the room's thread well under a millisecond.
constexpr std::size_t open_exams_per_step = 256;

QueryOutcome search_reply(const QueryCall& call, const search::SearchRun& run) {
  const search::SearchReply reply = run.reply(call.view, call.viewer);
  return call.reply(
      reply.results,
      {.exams = reply.shown, .terms = reply.patient_values, .detail = run.request().criteria()});
}

/// The index is read last, so an exam that closes during the search is found in one or the other.
QueryOutcome search_step(const QueryCall& call, const std::shared_ptr<search::SearchRun>& run) {
  run->copy_open_exams(call.view.state, open_exams_per_step);
  return QueryWork{[run](QuerySources& sources) -> QueryStep {
    run->match_open_exams();
    if (run->has_copied_all()) run->match_closed_exams(sources.index);
    return [run](const QueryCall& later) {
      return run->has_copied_all() ? search_reply(later, *run) : search_step(later, run);
    };
  }};
}

/// @param kind QueryKind::exam or QueryKind::why, here and below.
QueryAnswer show_found_exam(const QueryCall& call, QueryKind kind, const Exam& exam) {
  const room::State& state = call.view.state;
  const Disclosure disclosure = room::disclosure_of(call.viewer, exam, state, call.query.reason);
  const AuditedExam concerned = audited(exam);
  Access access{.what = name_of(kind), .exams = {&concerned, 1}, .reason = call.query.reason};
  auto json = views::exam_reply(call.view, exam, kind, call.viewer, disclosure);
  if (!json) return call.refuse(json.error(), access);
  if (disclosure != Disclosure::clinical) access.detail = withheld_detail;
  (*json)["archived"] = state.exams().find(exam.id) == nullptr;
  return call.reply(*json, access);
}

QueryAnswer show_archived_exam(const QueryCall& call, QueryKind kind, const search::ExamName& name,
                               const Result<search::ClosedRecord>& found) {
  const room::State& state = call.view.state;
  const Exam* reopened = found ? state.exams().find(found->exam) : nullptr;
  if (reopened) return show_found_exam(call, kind, *reopened);
  const auto exam = found ? search::closed_exam(state, *found, call.viewer) : found.error();
  if (exam) return show_found_exam(call, kind, *exam);
  const Error& error = exam.error();
  if (error.code == Errc::corrupt || error.code == Errc::io_error) {
    telemetry::log_error("archive_unreadable", {{"code", error.code}, {"what", error.what}});
    return call.refuse(
        {error.code, "this centre cannot read the exam's archive record; ask another centre"});
  }
  const AuditedExam named{found ? found->exam : name.loose};
  return call.refuse(error, {.what = name_of(kind), .exams = {&named, 1}});
}

QueryOutcome look_up_exam(const QueryCall& call, QueryKind kind, const std::string& typed) {
  const auto name = search::exam_name(call.view.directory, typed, call.viewer.only_hospital());
  const Exam* open = views::find_named(call.view, name.typed, name.hospital);
  if (open) return show_found_exam(call, kind, *open);
  return QueryWork{[kind, name](QuerySources& sources) -> QueryStep {
    const auto read = [&](ExamId exam) -> Result<search::ClosedRecord> {
      auto record = sources.archive.archived(exam);
      if (!record) return record.error();
      if (!*record) return Error{Errc::unknown_exam, {}};
      return search::ClosedRecord{(*record)->index, exam, std::move((*record)->bytes)};
    };
    return [kind, name, found = search::find_closed(name, sources.index, read)](
               const QueryCall& later) { return show_archived_exam(later, kind, name, found); };
  }};
}

}  // namespace

QueryOutcome answer_search(const QueryCall& call) {
  auto request = search::parse_request(call.query.argument);
  if (!request) return call.refuse(request.error());
  if (request->is_lookup()) {
    return request->exam.empty() ? look_up_exam(call, QueryKind::why, request->why)
                                 : look_up_exam(call, QueryKind::exam, request->exam);
  }
  auto run =
      search::SearchRun::start(call.view, std::move(*request), call.viewer, call.query.reason);
  if (!run) return call.refuse(run.error());
  return search_step(call, std::make_shared<search::SearchRun>(std::move(*run)));
}

}  // namespace vigie::actors
