#include "actors/core/views/queries.hpp"

#include <algorithm>
#include <charconv>

#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/stored_exams.hpp"
#include "actors/core/views/why_view.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::views {
namespace {

/// What `author` has written and this node keeps, and whom to call meanwhile.
replies::KeptReports unforwarded_reports_of(const View& v, PersonId author, const Viewer& viewer) {
  replies::KeptReports reply;
  reply.as_of = v.as_of();
  const std::vector<FileReport> admitted = admitted_reports(v.state, v.kept);
  for (const FileReport& report : v.kept) {
    if (report.author != author) continue;
    replies::KeptReport& row = reply.kept.emplace_back();
    row.exam = exam_number(v.directory, exam_of(report));
    row.report = report_of(report);
    const bool is_preliminary = std::holds_alternative<Preliminary>(report.report);
    row.kind = is_preliminary ? replies::KeptKind::preliminary : replies::KeptKind::signed_;
    row.withheld = !std::ranges::contains(admitted, report);
    row.written_at = v.utc(report.written);
    const Exam* exam = v.state.exams().find(exam_of(report));
    if (!exam) continue;
    row.revises = std::holds_alternative<ReviseReport>(report.report) && exam->signed_at;
    row.follows_preliminary =
        std::ranges::contains(exam->reports, ReportKind::preliminary, &Report::kind);
    row.urgency = exam->urgency;
    row.establishment = v.establishment(exam->request.establishment);
    if (room::disclosure_of(viewer, *exam, v.state) == Disclosure::clinical) {
      row.callback_phone = exam->request.callback_phone;
    }
  }
  return reply;
}

}  // namespace

std::optional<std::uint32_t> number_in(const std::string& argument, std::uint32_t otherwise) {
  std::uint32_t number = otherwise;
  const char* end = argument.data() + argument.size();
  const auto read = std::from_chars(argument.data(), end, number);
  if (!argument.empty() && (read.ec != std::errc{} || read.ptr != end)) return std::nullopt;
  return number;
}

const Exam* find_named(const View& v, const std::string& name, EstablishmentId hospital) {
  const auto seen = [&](const Exam* exam) {
    return exam && (!hospital || exam->request.establishment == hospital) ? exam : nullptr;
  };
  if (const auto id = parse_exam_number(v.directory, name)) {
    const Exam* exam = v.state.exams().find(v.state.resolve(*id));
    if (exam) return seen(exam);  // else an order may look like one
  }
  const Exam* ordered = nullptr;  // its hospital may have used the number again
  const std::uint32_t order = room::order_number_hash(name);
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.order_hash != order || (ordered && !is_ended_unread(ordered->state))) return;
    const Exam* exam = seen(v.state.exams().find(brief.id));
    if (exam && exam->request.key.number == name) ordered = exam;
  });
  if (ordered) return ordered;
  const auto typed = typed_exam_number(v.directory, name);
  return typed ? seen(v.state.exams().find(v.state.resolve(*typed))) : nullptr;
}

Result<Json> exam_reply(const View& v, const Exam& exam, QueryKind kind, const Viewer& viewer,
                        Disclosure disclosure) {
  if (disclosure == Disclosure::hidden) return Error{Errc::unknown_exam, {}};
  if (disclosure == Disclosure::reason_required) return Error{Errc::reason_required, {}};
  if (kind != QueryKind::why) return to_json(exam_detail(v, exam, viewer, disclosure));
  const bool is_clinical = disclosure == Disclosure::clinical;
  replies::Explanation reply = why(v, exam, is_clinical);
  if (!is_clinical) reply.withheld = withheld_from(viewer);
  return to_json(reply);
}

Result<Json> one_exam(const View& v, const Query& query, const Viewer& viewer,
                      Concerned& concerned) {
  const Exam* exam = find_named(v, query.argument, viewer.only_hospital());
  std::optional<Exam> stand_in;
  if (!exam && query.kind == QueryKind::exam) {
    const auto id = typed_exam_number(v.directory, query.argument);
    if (id) stand_in = room::closed_exam_with_task(v.state, v.state.resolve(*id));
  }
  if (!exam && !stand_in) return Error{Errc::unknown_exam, {}};
  const Exam& found = exam ? *exam : *stand_in;
  const Disclosure disclosure = room::disclosure_of(viewer, found, v.state, query.reason);
  // A stand-in does not say whose exam it was. The archive does, which clients ask next.
  if (stand_in && disclosure < Disclosure::tracking) return Error{Errc::unknown_exam, {}};
  concerned.exams.push_back(exam ? audited(*exam) : AuditedExam{found.id});
  concerned.is_withheld = disclosure == Disclosure::tracking;
  return exam_reply(v, found, query.kind, viewer, disclosure);
}

Result<replies::KeptReports> kept(const View& v, const std::string& argument,
                                  const Viewer& viewer) {
  const auto author = number_in(argument, viewer.person.value);
  if (author == viewer.person.value) return unforwarded_reports_of(v, viewer.person, viewer);
  const Key* key = v.directory.key(viewer.key);
  if (!author || !key || !key->concentrator) return Error{Errc::unauthorised, {}};
  const auto named = vigie::viewer_of(v.directory, key->key, v.state.utc(v.now), PersonId{*author});
  if (!named) return named.error();
  return unforwarded_reports_of(v, PersonId{*author}, *named);
}

Result<Viewer> viewer_of(const View& v, const Query& query, const PublicKey& key) {
  const UtcTime now = v.key_time ? v.key_time : v.state.utc(v.now);
  auto viewer = vigie::viewer_of(v.directory, key, now, query.person);
  const room::Session* session =
      viewer ? v.state.session_of(viewer->person, viewer->role) : nullptr;
  if (session && session->live && session->key == viewer->key) viewer->post = session->post;
  if (viewer) viewer->acts_as = query.role;
  return viewer;
}

}  // namespace vigie::views
