// A signed text that waits for a review, a region or a mandatory opinion (T60).
//
// Its author is free meanwhile. The exam stays PRELIMINARY and keeps its reader and epoch, so its
// events still reach the author, who can sign it again at any time.
#include <algorithm>
#include <utility>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/region_headings.hpp"

namespace vigie::room {
namespace {

bool awaits_colleague(const Context& ctx, const Exam& exam) {
  return levels::frees_waiting_author(ctx.level()) && exam.state == ExamState::preliminary &&
         has_open_mandatory(ctx.state, exam);
}

void free_author(Context& ctx, Exam& exam, LogIndex signed_at) {
  take_from_reader(ctx, exam);
  exam.submission = {signed_at};
  ctx.state.edit_session(exam.reader_session).submitted = exam.id;
  next_for(ctx, exam.reader_session);
}

/// An author who has had no other exam since gets it back at once, and any other gets an offer.
void return_to_author(Context& ctx, Exam& exam) {
  const Session* session = ctx.state.sessions().find(exam.reader_session);
  const bool is_waiting = session && session->live && session->submitted == exam.id;
  if (is_waiting) {
    Session& author = ctx.state.edit_session(session->id);
    author.exam = std::exchange(author.submitted, {});
    exam.submission = {};
    enter(ctx, exam, ExamState::preliminary);
    ctx.state.reindex(author);
  } else {
    leave_hand(ctx, exam);
    return_to_waiting(ctx, exam);
    const bool is_on_duty = session && session->live && session->mode == ReaderMode::free;
    // A reservation would replace the claim of a centre that has read the exam alone.
    const bool may_reserve = exam.urgency != Urgency::p0 && !is_claimed_locally(exam);
    if (is_on_duty && may_reserve) reserve(ctx, exam, session->person);
  }
  record(ctx, exam, EventKind::report_returned).session = session ? session->id : SessionId{};
}

bool must_sign_again(const Exam& exam) {
  if (exam.submission.author_step == AuthorStep::sign_again) return true;
  // Only regions complete a report without its author.
  const RegionText* main = main_text(exam);
  if (!main || main->text.kind == ReportKind::preliminary) return true;
  // The text was written for another request, or for fewer images.
  if (!main->text.basis.is_set) return replay::has_news_since_submission(exam);
  return !differences(main->text.basis.order, exam).empty() || lacks_images(main->text, exam);
}

bool is_submitted_text_outdated(const Exam& exam) {
  const RegionText* main = main_text(exam);
  const Report* text = main ? &main->text : preliminary_of(exam);
  return is_submitted(exam) && text && is_outdated(*text, exam);
}

bool repeats(const Attempt& ctx, const Sign& command, const Report& text) {
  return text.author == ctx.by && text.critical == command.critical &&
         without_blank_ends(text.text) == without_blank_ends(command.text);
}

Answer refusal_for(const Exam& exam, Errc code, Why why) {
  Answer answer = done(exam);
  answer.code = code;
  explain(answer, why);
  return answer;
}

Answer reply_to_countersigned(const Exam& exam, const Countersignature& signature) {
  const auto version = std::ranges::find(exam.reports, signature.report, &Report::id);
  const bool is_unchanged = version != exam.reports.end() && version->text == signature.draft.text;
  return is_unchanged ? done_again(exam)
                      : refusal_for(exam, Errc::already_final, Why::countersigned);
}

}  // namespace

void submit_report(Context& ctx, Exam& exam) {
  if (!awaits_colleague(ctx, exam)) return;
  if (is_submitted(exam)) {
    exam.submission = {ctx.index};
  } else if (accepts_at_once(ctx.state, exam)) {
    exam.submission.author_step = AuthorStep::ask_for_exam;
  } else {
    free_author(ctx, exam, ctx.index);
  }
}

void submit_on_request(Context& ctx, const Session& reader) {
  const Exam* exam = ctx.state.exams().find(reader.exam);
  if (!exam || exam->submission.author_step != AuthorStep::ask_for_exam) return;
  if (!awaits_colleague(ctx, *exam)) return;
  const RegionText* main = main_text(*exam);
  free_author(ctx, ctx.state.edit_exam(exam->id), main ? main->text.index : ctx.index);
}

bool accepts_at_once(const State& state, const Exam& exam) {
  const Session* reader = state.sessions().find(exam.reader_session);
  return reader && reader->exam == exam.id && reader->accept == AcceptMode::automatic;
}

void advance_submission(Context& ctx, Exam& exam) {
  if (is_submitted_text_outdated(exam)) return return_to_author(ctx, exam);
  if (exam.submission == Submission{} || has_open_mandatory(ctx.state, exam)) return;
  if (!is_submitted(exam)) {
    exam.submission = {};  // its reader still has it
    return;
  }
  if (must_sign_again(exam)) return return_to_author(ctx, exam);
  const RegionText& main = *main_text(exam);
  Report report = main.text;
  if (main.edited_by) report.author = main.edited_by;
  if (needs_supervision(ctx.state, exam, report.author, report)) {
    if (!require_reading(ctx, exam, Purpose::supervision)) return_to_author(ctx, exam);
    return;
  }
  // A centre may have forwarded the same signature again, and an id names only one report.
  std::erase_if(exam.reports, [&](const Report& one) {
    return one.kind == ReportKind::late && one.id == report.id &&
           without_blank_ends(one.text) == report.text;
  });
  clear_late_flag(exam);
  report.index = ctx.index;
  report.at = ctx.at;
  for (const ExamId id : exam.children) {
    const Exam* child = ctx.state.exams().find(id);
    if (main.edited_by && child && child->is_answer_unread &&
        is_countersignature(exam, *answer_of(*child)))
      ctx.state.edit_exam(id).is_answer_unread = false;
  }
  validate(ctx, exam, whole_report(ctx.state, exam, std::move(report)));
}

void require_author(Context& ctx, const Exam& child) {
  const Exam* parent = child.is_mandatory ? ctx.state.exams().find(child.parent) : nullptr;
  if (!parent || parent->submission == Submission{}) return;
  // A reader who has not been freed yet must sign again first.
  ctx.state.edit_exam(parent->id).submission.author_step =
      is_submitted(*parent) ? AuthorStep::sign_again : AuthorStep::none;
}

Refusal check_repeated_signature(const Attempt& ctx, const Exam& exam, const Sign& command) {
  const RegionText* main = main_text(exam);
  if (is_submitted(exam)) {
    // Its author has another exam by now. The usual reply would make the program wait for this one.
    const Session* session = ctx.state.sessions().find(ctx.session);
    const bool has_moved_on = session && session->submitted != exam.id;
    const Report* waiting = main ? &main->text : preliminary_of(exam);
    if (has_moved_on && waiting && repeats(ctx, command, *waiting))
      return refusal_for(exam, Errc::not_holder, Why::kept_preliminary);
  }
  if (is_final(exam.state) && main && repeats(ctx, command, main->text)) return done_again(exam);
  for (const Countersignature& one : exam.countersignatures) {
    if (one.draft.kind != ReportKind::final_) continue;
    Report own = one.draft;
    if (main) own.text = words_under(other_regions_title, one.draft.text);
    if (command.critical.empty()) own.critical.clear();
    if (!repeats(ctx, command, own)) continue;
    if (is_final(exam.state)) return reply_to_countersigned(exam, one);
    // The reviewer's text waits for another reading, and the draft must not replace it.
    if (is_submitted(exam)) return refusal_for(exam, Errc::not_holder, Why::countersigned);
  }
  return {};
}

Refusal check_repeated_signature(const Attempt& ctx, const Exam& exam,
                                 const ReviseReport& command) {
  if (exam.countersignatures.empty()) return {};
  const Countersignature& last = exam.countersignatures.back();
  const bool is_repeat = last.draft.author == ctx.by && last.draft.kind == command.kind &&
                         last.draft.text == command.text;
  const bool adds_mark = !command.critical.empty() && command.critical != last.draft.critical;
  if (!is_repeat || adds_mark || exam.reports.back().id != last.report) return {};
  return reply_to_countersigned(exam, last);
}

}  // namespace vigie::room
