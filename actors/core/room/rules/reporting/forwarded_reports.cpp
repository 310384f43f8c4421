// What a door kept of its readers while nobody led. It is done as if its author did it now, by
// whatever session they have; what cannot be done that way any more is kept beside the exam.
// Nothing of it is refused: the door forgets it once it is in here.
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"

namespace vigie::room {
namespace {

/// The text that is filed, as a report of no effect yet.
Report late_report(const Context& ctx, const FileReport& command) {
  return std::visit(
      [&](const auto& c) {
        Epoch epoch;
        if constexpr (requires { c.epoch; }) epoch = c.epoch;
        Report report = make_report(ctx, c, epoch);
        if (levels::marks_any_report_critical(ctx.level())) report.critical = c.critical;
        return report;
      },
      command.report);
}

/// Its author has said more since: a preliminary text that is replaced.
bool is_replaced(const Exam* exam, const FileReport& command) {
  return exam && std::holds_alternative<Preliminary>(command.report) &&
         std::any_of(exam->reports.begin(), exam->reports.end(), [&](const Report& r) {
           return r.author == command.author && r.at >= command.written;
         });
}

/// A signed text that waits as a preliminary one can still be replaced: that is not there.
bool is_there(const State& state, const Exam* exam, const FileReport& command) {
  const ReportId report = std::visit([](const auto& c) { return c.report; }, command.report);
  const bool may_be_replaced = std::holds_alternative<Preliminary>(command.report);
  const auto is = [&](const Report& r) {
    return r.id == report && (may_be_replaced || r.kind != ReportKind::preliminary);
  };
  if (exam && may_be_replaced && std::ranges::any_of(exam->regions, is, &RegionText::text))
    return true;
  return state.parked().find(report) ||
         (exam && std::any_of(exam->reports.begin(), exam->reports.end(), is));
}

/// The text was written for an earlier revision of the request, and is stored without being sent.
bool was_held(Level level, const Exam* exam, const FileReport& command, const Report& text) {
  // A child exam has no revisions, so the held text with that id is a signature.
  const bool revises_child =
      exam && exam->parent && std::holds_alternative<ReviseReport>(command.report);
  if (revises_child && levels::tracks_answers(level)) return false;
  const auto revision = std::visit([](const auto& c) { return c.revision; }, command.report);
  return exam && std::ranges::any_of(exam->held_texts, [&](const Report& held) {
           return held.id == text.id && held.text == text.text &&
                  held.basis.order == text.basis.order &&
                  unseen_changes(level, *exam, held, revision);
         });
}

/// What its author has signed since says more; his preliminary text stays for who looks back.
void keep_overtaken(Context& ctx, ExamId id, Report report) {
  const Exam* found = ctx.state.exams().find(id);
  const bool is_known =
      std::any_of(found->reports.begin(), found->reports.end(), [&](const Report& r) {
        return r.id == report.id || (r.kind == ReportKind::preliminary &&
                                     r.author == report.author && r.at >= report.at);
      });
  if (is_known || found->reports.size() >= limits::reports_per_exam) return;
  report.kind = ReportKind::preliminary;
  ctx.state.edit_exam(id).reports.push_back(std::move(report));
}

}  // namespace

Answer on_file_report(Context& ctx, const FileReport& command) {
  const Report late = late_report(ctx, command);
  if (!late.id || !command.author) return refuse(Errc::bad_value, Why::report_author);
  const ExamId id = std::visit([](const auto& c) { return c.exam; }, command.report);
  const Session* session = ctx.state.session_of(command.author, Role::reader);
  Proposal own;
  own.key = ctx.proposal.key;
  own.door = ctx.proposal.door;
  if (session) own.session = session->id;
  Context theirs{ctx.state, ctx.index, ctx.at, own, command.author, Role::reader, ctx.out};
  theirs.door = ctx.door;
  theirs.written = command.written;
  theirs.written_revision = command.revision;
  theirs.written_images = command.images;
  const Report written = late_report(theirs, command);  // with its author's basis
  const auto is_done = [&] {
    const Exam* exam = ctx.state.exams().find(id);
    return is_there(ctx.state, exam, command) || is_replaced(exam, command) ||
           was_held(ctx.level(), exam, command, written);
  };
  Answer answer;
  if (!is_done()) {
    answer = std::visit([&](const auto& c) { return obey(theirs, c); }, command.report);
  }
  const bool is_overtaken = is_replaced(ctx.state.exams().find(id), command);
  if (is_overtaken && levels::stores_superseded_preliminary(ctx.level())) {
    keep_overtaken(ctx, id, late_report(theirs, command));
  }
  const bool awaits_senior =
      answer.reason.why == Why::awaits_review || answer.reason.why == Why::withdrawal_needs_senior;
  if (!is_done() && !awaits_senior) {
    const Exam* exam = ctx.state.exams().find(id);
    Report stored = late_report(theirs, command);
    if (drops_report_of_erased(ctx, id)) {
      answer = refuse(Errc::erased);
    } else if (!exam) {
      park_report(theirs, id, std::move(stored));
    } else {
      const auto source = [&](const auto& c) { return source_of(theirs, c); };
      answer = admit_as_late(theirs, ctx.state.edit_exam(id), std::move(stored),
                             std::visit(source, command.report));
    }
  }
  // That reply may be lost, so an addendum or correction becomes its author's task.
  if (std::holds_alternative<ReviseReport>(command.report) &&
      was_held(ctx.level(), ctx.state.exams().find(id), command, written)) {
    Report& held = *std::ranges::find(ctx.state.edit_exam(id).held_texts, late.id, &Report::id);
    if (held.settled) held.index = ctx.index;  // a review that began meanwhile did not show it
    held.settled = false;
  }
  ctx.to_give.insert(ctx.to_give.end(), theirs.to_give.begin(), theirs.to_give.end());
  answer.text = answer.code == Errc::ok ? "" : std::string(errc_name(answer.code));
  answer.code = Errc::ok;
  answer.reason = {};
  answer.exam = id;
  return answer;
}

}  // namespace vigie::room
