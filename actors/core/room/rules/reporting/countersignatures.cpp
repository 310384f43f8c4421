// A reviewer edits and signs the text under review, and that is the version (T60).
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

constexpr std::size_t countersignatures_max = 4;

LogIndex newest_text(const Exam& exam) {
  LogIndex newest;
  for (const Report& text : exam.reports) newest = std::max(newest, text.index);
  for (const Report* text : texts_to_review(exam)) newest = std::max(newest, text->index);
  return newest;
}

std::optional<Report> first_report_draft(const State& state, const Exam& exam) {
  // A hold, or a request for more images, has stopped the reading.
  if (exam.state == ExamState::held || stage_of(exam) < ExamState::ready) return std::nullopt;
  // A text that was forwarded after an outage is stored as a late report.
  const Report* newest = nullptr;
  for (const Report* text : texts_to_review(exam)) {
    const bool is_unusable = is_outdated(*text, exam) || lacks_own_text(state, exam, text->text);
    if (text->kind == ReportKind::late && is_unusable) continue;
    const bool is_readers = text->author == (exam.reader ? exam.reader : exam.last_reader);
    if (text->kind == ReportKind::preliminary || is_readers) newest = text;
  }
  if (!newest) return std::nullopt;
  Report draft = *newest;
  draft.kind = ReportKind::final_;
  if (!is_split(state, exam)) return draft;
  Exam copy = exam;
  const bool is_whole_report = !exam.regions.empty() && newest->kind != ReportKind::late;
  if (!is_whole_report) return with_regions(state, copy, std::move(draft));
  const RegionText* main = main_text(exam);
  if (!main || is_outdated(main->text, exam)) return std::nullopt;
  const auto region = std::ranges::find_if(exam.regions, [&](const RegionText& one) {
    return one.awaits_review && !is_outdated(one.text, exam);
  });
  const bool is_for_region =
      region != exam.regions.end() && !is_supervised(state, exam, main->text.author);
  if (is_for_region && main->text.kind == ReportKind::preliminary) return std::nullopt;
  draft.author = is_for_region ? region->text.author : main->text.author;
  return whole_report(state, exam, std::move(draft));
}

/// The text was outdated before the review was asked, so nothing tells its reviewer of the change.
bool predates_review(const Report& text, const Exam& exam, const Exam& review) {
  const Concerns changes = outdated_by(text, exam), told = review.stops.all & bearing_on_report;
  // A stop can give a new procedure another name, such as its region.
  const Concerns untold = (changes & Concerns::of(Concern::patient, Concern::side)).without(told);
  return !changes.empty() && (told.empty() || !untold.empty());
}

/// The report of a split exam as it would be with these texts, each in its author's region.
Report joined_draft(const State& state, Exam copy, const std::vector<const Report*>& texts,
                    Report basis) {
  for (const ReportKind kind : {ReportKind::correction, ReportKind::addendum}) {
    for (const Report* text : texts) {
      const auto has_it = [&](const RegionText& one) { return one.text.text.contains(text->text); };
      const bool is_included = text->version && (kind == ReportKind::correction ||
                                                 std::ranges::any_of(copy.regions, has_it));
      if (text->kind == kind && !is_included) (void)with_regions(state, copy, *text);
    }
  }
  return whole_report(state, copy, std::move(basis));
}

/// One text for all that is held: the newest correction, followed by the addenda that it lacks.
std::optional<Report> revision_draft(const State& state, const Exam& exam, const Exam& review) {
  std::vector<const Report*> texts = texts_to_review(exam);
  std::erase_if(texts, [&](const Report* text) { return predates_review(*text, exam, review); });
  if (texts.empty() || !has_space_for_text(exam)) return std::nullopt;
  const Report* first = texts.front();
  for (const Report* text : texts) {
    if (text->kind == ReportKind::correction) first = text;
  }
  const bool is_correction = first->kind == ReportKind::correction;
  if (!is_correction && is_withdrawn(exam)) return std::nullopt;
  for (const Report& sent : exam.reports) {
    if (is_correction && sent.index > first->index) texts.push_back(&sent);
  }
  if (is_correction && !exam.regions.empty()) return joined_draft(state, exam, texts, *first);
  Report draft = *first;
  draft.kind = is_correction ? ReportKind::correction : ReportKind::addendum;
  for (const Report* text : texts) {
    if (text != first && text->kind == ReportKind::addendum) append_addendum(draft, *text);
  }
  return draft;
}

/// A reviewer who took the review after the order changed would take the draft for a text about the
/// new order. They get it once they have acknowledged the change.
bool hides_change(const Exam& review, const Exam& exam, const Report& draft) {
  if (is_open(exam) && predates_review(draft, exam, review)) return true;
  if (!has(review.flags, ExamFlag::unacked_change)) return false;
  const auto is_unknown_to_reviewer = [&](const Report* text) {
    return is_outdated(*text, exam) && text->basis.order != order_shown_to(review, review.reader);
  };
  return is_open(exam) ? is_unknown_to_reviewer(&draft)
                       : std::ranges::any_of(texts_to_review(exam), is_unknown_to_reviewer);
}

/// The reviewer was shown these texts, and their own replaces them.
void settle_reviewed_texts(Exam& exam, const Exam& review, const Report& draft) {
  if (is_final(exam.state)) {
    // The draft of an unsplit exam has only one author's correction.
    for (Report& held : exam.held_texts) {
      const bool is_in_no_draft =
          held.kind == ReportKind::withdrawal || predates_review(held, exam, review);
      if (is_in_no_draft) continue;
      held.settled |= held.kind != ReportKind::correction || held.author == draft.author ||
                      !exam.regions.empty();
    }
    std::erase_if(exam.held_texts, [&](const Report& held) { return held.text == draft.text; });
    return;
  }
  for (Report& text : exam.reports)
    text.settled |= text.kind == ReportKind::late && text.author == draft.author;
  clear_late_flag(exam);
}

void sign_first_report(Context& ctx, Exam& exam, const Exam& review, Report report) {
  if (has(exam.flags, ExamFlag::unacked_change) && !has(review.flags, ExamFlag::unacked_change)) {
    record(ctx, exam, EventKind::change_acked);
    clear_unacked(exam);
  }
  const auto is_awaited = [&](const Exam* child) {
    return child->is_mandatory && child->purpose != Purpose::supervision;
  };
  if (std::ranges::any_of(open_children(ctx.state, exam), is_awaited))
    return send_preliminary(ctx, exam, std::move(report));
  if (accepts_at_once(ctx.state, exam))
    ctx.state.edit_session(exam.reader_session).accept = AcceptMode::manual;
  validate(ctx, exam, std::move(report));
  review_results(ctx, exam);
}

void sign_for_author(Context& ctx, Exam& exam, const Exam& review, Report text,
                     const Report& draft) {
  text.kind = draft.kind;
  text.basis.handed_over = draft.basis.handed_over;
  note_shown(ctx, exam, text.author);
  settle_reviewed_texts(exam, review, draft);
  if (exam.countersignatures.size() >= countersignatures_max)
    exam.countersignatures.erase(exam.countersignatures.begin());
  exam.countersignatures.push_back({text.id, draft});
  raise_mark(ctx, exam, text, MarkedText::sent);
  Report report = with_regions(ctx.state, exam, std::move(text), draft.author);
  // The hospital was alerted to the author's finding, and must learn that it does not stand.
  if (!draft.critical.empty() && report.critical.empty() && !exam.critical.empty())
    await_critical_ack(ctx, exam);
  if (is_final(exam.state)) return add_version(ctx, exam, std::move(report));
  sign_first_report(ctx, exam, review, std::move(report));
}

}  // namespace

std::optional<Report> draft_to_countersign(const State& state, const Exam& review) {
  if (review.purpose != Purpose::supervision || !is_open(review)) return std::nullopt;
  const Exam* exam = state.exams().find(review.parent);
  if (!exam || !levels::frees_waiting_author(state.scalars().level)) return std::nullopt;
  auto draft = is_open(*exam)          ? first_report_draft(state, *exam)
               : is_final(exam->state) ? revision_draft(state, *exam, review)
                                       : std::nullopt;
  if (!draft || hides_change(review, *exam, *draft)) return std::nullopt;
  draft->index = newest_text(*exam);
  return draft;
}

Answer countersign(Context& ctx, Exam& review, Report text, const Sign& command) {
  const auto draft = draft_to_countersign(ctx.state, review);
  const TextSource source = source_of(ctx, command);
  const bool is_admitted = admission_of(ctx, review, text, source) == Admission::sent;
  if (is_admitted && draft && draft->index == command.countersigns) {
    Exam& exam = ctx.state.edit_exam(review.parent);
    mark_answers_read(ctx, exam, Role::reader, command.seen);
    sign_for_author(ctx, exam, review, text, *draft);
  } else if (is_admitted && !ctx.written) {
    // A forwarded text becomes an ordinary review instead, because its author gets no reply.
    raise_mark(ctx, review, text);
    return draft ? hold_unsent(ctx, review, std::move(text), Errc::stale,
                               {Why::reviewed_text_changed})
                 : hold_unsent(ctx, review, std::move(text), Errc::wrong_state,
                               {Why::cannot_countersign});
  }
  return admit_report(ctx, review, std::move(text), source);
}

bool is_countersignature(const Exam& parent, const Report& answer) {
  return std::ranges::contains(parent.countersignatures, answer.id, &Countersignature::report);
}

}  // namespace vigie::room
