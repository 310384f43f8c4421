#include "actors/host/queries/archive_queries.hpp"

#include <utility>

#include "actors/core/search/closed_exam.hpp"
#include "actors/core/search/search_run.hpp"
#include "actors/core/views/queries.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// Copying these takes the room's thread well under a millisecond.
constexpr std::size_t open_exams_per_step = 256;

views::View view_at(const Shell& shell, Now now) {
  return {shell.room.state(), shell.directory(), shell.now(now)};
}

std::string reply_text(const views::Json& json) {
  return json.dump(-1, ' ', false, views::Json::error_handler_t::replace);
}

}  // namespace

struct ArchiveQueries::Lookup {
  QueryKind kind = QueryKind::exam;
  search::ExamName name;
  Result<search::ClosedRecord> found = Error{Errc::unknown_exam, {}};
};

Result<Viewer> ArchiveQueries::admit(Now now, const AskedQuery& asked) {
  auto viewer = views::viewer_of(view_at(shell_, now), asked.query, asked.key);
  if (!viewer) {
    background_.refuse(asked, viewer.error().code);
  } else if (!viewer->may_ask(QueryKind::search)) {
    refuse(asked, *viewer, {Errc::unauthorised, {}});
    return Error{Errc::unauthorised, {}};
  }
  return viewer;
}

/// The stated reason is not recorded: nothing was shown, and no name is known that could be masked.
void ArchiveQueries::refuse(const AskedQuery& asked, const Viewer& viewer, const Error& error) {
  shell_.audit.record(accessor_of(viewer), {.what = "search", .outcome = error.code});
  background_.refuse(asked, error.code, error.what);
}

void ArchiveQueries::answer(Now now, AskedQuery asked) {
  const auto viewer = admit(now, asked);
  if (!viewer) return;
  if (asked.query.refused != Errc::ok) return refuse(asked, *viewer, {asked.query.refused, {}});
  auto request = search::parse_request(asked.query.argument);
  if (!request) return refuse(asked, *viewer, request.error());
  if (request->is_lookup()) {
    const bool is_why = request->exam.empty();
    const std::string& typed = is_why ? request->why : request->exam;
    return look_up(now, std::move(asked), *viewer,
                   {is_why ? QueryKind::why : QueryKind::exam,
                    search::exam_name(directory(), typed, viewer->only_hospital())});
  }
  auto run = search::SearchRun::start(view_at(shell_, now), std::move(*request), *viewer,
                                      asked.query.reason);
  if (!run) return refuse(asked, *viewer, run.error());
  search_on(std::move(asked), std::make_shared<search::SearchRun>(std::move(*run)));
}

/// The index is read last, so an exam that closes during the search is found in one or the other.
void ArchiveQueries::search_on(AskedQuery asked, const std::shared_ptr<search::SearchRun>& run) {
  run->copy_open_exams(room_.state(), open_exams_per_step);
  background_.run(std::move(asked), [this, run](QuerySources& sources) {
    run->match_open_exams();
    if (run->has_copied_all()) run->match_closed_exams(sources.index);
    return [this, run](Now now, const AskedQuery& query) {
      run->has_copied_all() ? reply_to_search(now, query, *run) : search_on(query, run);
    };
  });
}

void ArchiveQueries::reply_to_search(Now now, const AskedQuery& asked,
                                     const search::SearchRun& run) {
  const auto viewer = admit(now, asked);
  if (!viewer) return;
  const search::SearchReply reply = run.reply(view_at(shell_, now), *viewer);
  shell_.audit.record(accessor_of(*viewer), {.what = "search",
                                             .exams = reply.shown,
                                             .reason = asked.query.reason,
                                             .terms = reply.patient_values,
                                             .detail = run.request().criteria()});
  background_.reply(asked, json_text(reply.results));
}

void ArchiveQueries::look_up(Now now, AskedQuery asked, const Viewer& viewer, Lookup lookup) {
  const Exam* open =
      views::find_named(view_at(shell_, now), lookup.name.typed, lookup.name.hospital);
  if (open) return show(now, asked, viewer, lookup.kind, *open);
  background_.run(std::move(asked), [this, lookup](QuerySources& sources) mutable {
    const auto read = [&](ExamId exam) -> Result<search::ClosedRecord> {
      auto record = sources.archive.archived(exam);
      if (!record) return record.error();
      if (!*record) return Error{Errc::unknown_exam, {}};
      return search::ClosedRecord{(*record)->index, exam, std::move((*record)->bytes)};
    };
    lookup.found = search::find_closed(lookup.name, sources.index, read);
    return [this, lookup](Now at, const AskedQuery& query) { reply_to_lookup(at, query, lookup); };
  });
}

void ArchiveQueries::reply_to_lookup(Now now, const AskedQuery& asked, const Lookup& lookup) {
  const auto viewer = admit(now, asked);
  if (!viewer) return;
  const Exam* reopened = lookup.found ? room_.state().exams().find(lookup.found->exam) : nullptr;
  if (reopened) return show(now, asked, *viewer, lookup.kind, *reopened);
  const auto exam = lookup.found ? search::closed_exam(room_.state(), *lookup.found, *viewer)
                                 : lookup.found.error();
  if (exam) return show(now, asked, *viewer, lookup.kind, *exam);
  const Error& error = exam.error();
  if (error.code == Errc::corrupt || error.code == Errc::io_error) {
    telemetry::log_error("archive_unreadable", {{"code", error.code}, {"what", error.what}});
    return refuse(
        asked, *viewer,
        {error.code, "this centre cannot read the exam's archive record; ask another centre"});
  }
  const AuditedExam named{lookup.found ? lookup.found->exam : lookup.name.loose};
  shell_.audit.record(accessor_of(*viewer), {.what = lookup.kind == QueryKind::why ? "why" : "exam",
                                             .exams = {&named, 1},
                                             .outcome = error.code});
  background_.refuse(asked, error.code, error.what);
}

void ArchiveQueries::show(Now now, const AskedQuery& asked, const Viewer& viewer, QueryKind kind,
                          const Exam& exam) {
  const std::string& reason = asked.query.reason;
  const Disclosure disclosure = room::disclosure_of(viewer, exam, room_.state(), reason);
  auto json = views::exam_reply(view_at(shell_, now), exam, kind, viewer, disclosure);
  const AuditedExam concerned = audited(exam);
  const bool is_withheld = json && disclosure != Disclosure::clinical;
  shell_.audit.record(accessor_of(viewer), {.what = kind == QueryKind::why ? "why" : "exam",
                                            .exams = {&concerned, 1},
                                            .outcome = json ? Errc::ok : json.error().code,
                                            .reason = reason,
                                            .detail = is_withheld ? "without patient data" : ""});
  if (!json) return background_.refuse(asked, json.error().code);
  (*json)["archived"] = room_.state().exams().find(exam.id) == nullptr;
  background_.reply(asked, reply_text(*json));
}

}  // namespace vigie::actors
