// The commands that carry a report's text, or adopt a late one (T15, T16, T16b, T19, T27). Each
// checks its sender, and leaves the text to admit_report().
#include <algorithm>
#include <utility>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

const Report* find_report(const Exam& exam, ReportId id) {
  const auto at = std::find_if(exam.reports.begin(), exam.reports.end(), [&](const Report& r) {
    return r.id == id && r.kind != ReportKind::preliminary;
  });
  return at == exam.reports.end() ? nullptr : &*at;
}

/// Below level 13, a revision under the id of a preliminary report counts as sent already.
const Report* find_revision(Level level, const Exam& exam, ReportId id) {
  if (levels::binds_texts(level)) return find_report(exam, id);
  const auto at = std::ranges::find(exam.reports, id, &Report::id);
  return at == exam.reports.end() ? nullptr : &*at;
}

/// Below level 12 the exam's reader signed last, with a text that took in the regions. By now the
/// last region has made the report final, so that text corrects it.
bool follows_joined_report(const Context& ctx, const Exam& exam, const Sign& command) {
  const RegionText* main = main_text(exam);
  if (!main || main->text.author != ctx.by || main->edited_by || ctx.written) return false;
  if (!is_final(exam.state)) return false;
  // After another exam, the text may be that patient's.
  const Session* author = ctx.state.sessions().find(ctx.proposal.session);
  if (!author || author->idle_since > main->text.at || is_reading(ctx.state, author)) return false;
  const Report& newest = exam.reports.back();
  const bool is_completed_by_region =
      newest.kind == ReportKind::final_ && newest.index > main->text.index;
  const bool is_same_assignment = is_current_epoch(exam, command.epoch) || command.epoch == Epoch{};
  return is_completed_by_region && is_same_assignment && has_space_for_text(exam);
}

/// A signed exam without space parks its late reports. A repetition of one is no news.
Refusal check_parked_already(const Attempt& ctx, const Exam& exam, const Sign& command) {
  if (!levels::binds_texts(ctx.level()) || !is_final(exam.state)) return {};
  const ParkedReport* parked = ctx.state.parked().find(command.report);
  if (!parked || parked->exam != exam.id) return {};
  if (parked->report.text != command.text || parked->report.critical != command.critical) return {};
  Answer again = done_again(exam);
  again.code = Errc::already_final;
  explain(again, Why::report_kept);
  return again;
}

Refusal check_text(const Attempt& ctx, const std::string& text) {
  if (text.size() > limits::report_bytes) return refuse(Errc::too_large);
  const bool is_rtf = levels::refuses_rich_text(ctx.level()) && text.contains("{\\rtf");
  return is_rtf ? refuse(Errc::bad_value, Why::rich_text) : Refusal{};
}

Refusal check_own_text(const Attempt& ctx, const Exam& exam, const std::string& text) {
  if (!lacks_own_text(ctx.state, exam, text)) return {};
  return refuse(Errc::bad_value, Why::own_text_needed);
}

}  // namespace

Report unbound_report(const Context& ctx, ReportId id, const Epoch& epoch,
                      const std::string& text) {
  Report report;
  report.id = id;
  report.epoch = epoch;
  report.author = ctx.by;
  report.site = ctx.proposal.door;
  report.index = ctx.index;
  report.at = ctx.written ? std::min(ctx.written, ctx.at) : ctx.at;
  report.text = text;
  report.revision = std::min(ctx.written_revision, ctx.directory().revision());
  return report;
}

std::string critical_mark(const Exam& exam) {
  std::string mark;
  for (const Report& report : exam.reports) {
    const bool leaves_mark = report.kind == ReportKind::addendum && report.critical.empty();
    if (is_version(report.kind) && !leaves_mark)
      mark = is_outdated(report, exam) ? "" : report.critical;
  }
  return mark;
}

bool has_space_for_text(const Exam& exam) {
  // Each version of a split exam repeats all its regions.
  constexpr std::size_t split_bytes_max = limits::reports_per_exam * limits::report_bytes / 2;
  std::size_t bytes = 0;
  for (const Report& report : exam.reports) bytes += report.text.size();
  return exam.reports.size() < limits::reports_per_exam &&
         (exam.regions.empty() || bytes < split_bytes_max);
}

bool is_author(const Exam& exam, PersonId person) {
  const auto has_read = [&](const RegionText& one) { return one.text.author == person; };
  const auto has_drafted = [&](const Countersignature& one) { return one.draft.author == person; };
  if (is_final(exam.state) && (std::ranges::any_of(exam.regions, has_read) ||
                               std::ranges::any_of(exam.countersignatures, has_drafted)))
    return true;

  return std::any_of(exam.reports.begin(), exam.reports.end(),
                     [&](const Report& r) { return is_version(r.kind) && r.author == person; });
}

Refusal check(const Attempt& ctx, const Preliminary& command) {
  const Exam& exam = *ctx.exam;
  if (auto no = check_text(ctx, command.text)) return no;
  if (!holds(ctx, exam, command.epoch) || !is_in_hand(exam.state)) {
    Answer answer = refuse(Errc::stale);
    answer.epoch = exam.epoch;
    return answer;
  }
  if (auto no = check_own_text(ctx, exam, command.text)) return no;
  return exam.reports.size() < limits::reports_per_exam ? Refusal{} : refuse(Errc::limit_reached);
}

Answer on_preliminary(Context& ctx, const Preliminary& command) {
  Report report = make_report(ctx, command, command.epoch);
  report.kind = ReportKind::preliminary;
  if (levels::marks_any_report_critical(ctx.level())) report.critical = command.critical;
  return admit_report(ctx, ctx.state.edit_exam(command.exam), std::move(report),
                      source_of(ctx, command));
}

Refusal check(const Attempt& ctx, const Sign& command) {
  if (!command.report) return refuse(Errc::bad_value, Why::report_id);
  if (auto no = check_text(ctx, command.text)) return no;
  if (command.critical.size() > limits::name_bytes)
    return refuse(Errc::bad_value, Why::critical_size);
  const Exam* exam = ctx.state.exams().find(command.exam);
  if (!exam) return {};
  const Report* known = find_report(*exam, command.report);
  if (!known) {
    if (auto no = check_parked_already(ctx, *exam, command)) return no;
    if (auto no = check_repeated_signature(ctx, *exam, command)) return no;
    return check_own_text(ctx, *exam, command.text);
  }
  Answer again = done_again(*exam);
  if (known->kind != ReportKind::late) return again;
  again.code = Errc::stale;
  if (!levels::compares_texts(ctx.level())) explain(again, Why::report_kept);
  // It was forwarded before a reading that must come first, and its author has yet to sign.
  const bool is_early =
      !known->settled && known->epoch == command.epoch && holds(ctx, *exam, command.epoch);
  const auto changes = unseen_changes(ctx.level(), *exam, *known, command.revision);
  if (is_early && changes) {
    explain(again, changes->why, changes->about);
  } else if (is_early && levels::explains_early_forwarding(ctx.level())) {
    if (auto no = check_own_text(ctx, *exam, known->text)) return no;
    again.code = Errc::wrong_state;
    explain(again, Why::filed_late);
  }
  return again;
}

Answer on_sign(Context& ctx, const Sign& command) {
  Report report = make_report(ctx, command, command.epoch);
  report.critical = command.critical;
  if (ctx.state.exams().find(command.exam)) {
    report.kind = ReportKind::final_;
    Exam& exam = ctx.state.edit_exam(command.exam);
    if (command.countersigns && levels::frees_waiting_author(ctx.level()))
      return countersign(ctx, exam, std::move(report), command);
    if (follows_joined_report(ctx, exam, command)) {
      report.kind = ReportKind::correction;
      if (report.critical.empty()) report.critical = critical_mark(exam);
    }
    if (command.seen && admission_of(ctx, exam, report) != Admission::late)
      mark_answers_read(ctx, exam, Role::reader, command.seen);
    return admit_report(ctx, exam, std::move(report), source_of(ctx, command));
  }
  if (drops_report_of_erased(ctx, command.exam)) return refuse(Errc::erased);
  park_report(ctx, command.exam, std::move(report));
  Answer answer = refuse(Errc::unknown_exam, Why::report_parked);
  answer.exam = command.exam;
  return answer;
}

Refusal check(const Attempt& ctx, const ReviseReport& command) {
  const Exam& exam = *ctx.exam;
  if (!command.report || command.kind < ReportKind::addendum || command.text.empty())
    return refuse(Errc::bad_value, Why::report_parts);
  if (auto no = check_text(ctx, command.text)) return no;
  const Report* known = find_revision(ctx.level(), exam, command.report);
  if (known) {
    Answer again = done_again(exam);
    if (known->kind == ReportKind::late && levels::reports_late_revisions(ctx.level())) {
      again.code = Errc::stale;
      explain(again, Why::report_kept);
    }
    return again;
  }
  const RegionText* region = ctx.role == Role::reader ? signed_region_of(exam, ctx.by) : nullptr;
  if (region && is_open(exam) && command.kind == ReportKind::addendum) {
    const bool fits = region->text.text.size() + command.text.size() <= limits::report_bytes;
    return fits ? Refusal{} : refuse(Errc::too_large);
  }
  if (!is_final(exam.state) || exam.parent) return wrong_state(exam);
  // A withdrawal would also remove the other doctors' findings.
  if (region && command.kind == ReportKind::withdrawal && exam.reader != ctx.by)
    return refuse(Errc::not_holder);
  const bool is_head = ctx.role == Role::duty_head;
  if (is_head && command.kind != ReportKind::withdrawal) return refuse(Errc::unauthorised);
  if (!is_head && !is_author(exam, ctx.by)) return refuse(Errc::not_holder);
  if (levels::refuses_unsafe(ctx.level()) && is_withdrawn(exam) &&
      command.kind != ReportKind::correction)
    return refuse(Errc::wrong_state, Why::report_withdrawn);
  if (auto no = check_repeated_signature(ctx, exam, command)) return no;
  if (command.kind == ReportKind::correction && has_replaced_region(exam, ctx.by, command.text))
    return refuse(Errc::stale, Why::reviewed_text_changed);
  if (command.kind == ReportKind::correction && needs_region_heading(exam, ctx.by, command.text))
    return refuse(Errc::bad_value, Why::heading_needed);
  const auto waiting = std::ranges::count_if(exam.held_texts, [&](const Report& held) {
    return !held.settled && (held.text != command.text || held.kind != command.kind ||
                             held.critical != command.critical);
  });
  if (std::cmp_greater_equal(waiting, held_texts_max) && command.kind != ReportKind::withdrawal)
    return refuse(Errc::limit_reached);
  // One withdrawal may exceed the bound, so that a wrong report does not have to stand.
  const bool withdraws =
      command.kind == ReportKind::withdrawal && exam.reports.size() <= limits::reports_per_exam;
  if (withdraws && levels::continues_when_full(ctx.level())) return {};
  return has_space_for_text(exam) ? Refusal{} : refuse(Errc::limit_reached);
}

Answer on_revise_report(Context& ctx, const ReviseReport& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  Report report = make_report(ctx, command, exam.epoch);
  report.kind = command.kind;
  if (levels::marks_any_report_critical(ctx.level()) && command.kind != ReportKind::withdrawal) {
    report.critical = command.critical;
  }
  const bool keeps_mark = command.kind == ReportKind::correction && !command.drops_critical &&
                          levels::keeps_critical_mark(ctx.level());
  if (keeps_mark && report.critical.empty()) report.critical = critical_mark(exam);
  if (is_open(exam)) return add_to_region(ctx, exam, std::move(report), source_of(ctx, command));
  mark_answers_read(ctx, exam, ctx.role, command.seen);
  return admit_report(ctx, exam, std::move(report), source_of(ctx, command));
}

Refusal check(const Attempt& ctx, const SettleLate& command) {
  const Exam* found = ctx.exam;
  const Report* late = find_report(*found, command.report);
  const ParkedReport* parked = late ? nullptr : parked_report_of(ctx, command);
  if (parked) late = &parked->report;
  if (!late || (!parked && late->kind != ReportKind::late) || (parked && command.adopt)) {
    return refuse(Errc::bad_value, Why::no_late_report);
  }
  if (late->settled) return done_again(*found);
  if (found->reader != ctx.by && ctx.role != Role::duty_head) return refuse(Errc::not_holder);
  if (!command.adopt) return {};
  if (is_final(found->state)) return refuse(Errc::already_final);
  if (unseen_changes(ctx.level(), *found, *late) ||
      replay::may_be_outdated(ctx.level(), *found, *late))
    return refuse(Errc::stale, Why::changed_again);
  if (!is_in_hand(found->state)) return wrong_state(*found);
  return check_own_text(ctx, *found, late->text);
}

Answer on_settle_late(Context& ctx, const SettleLate& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  const Report* late = find_report(exam, command.report);
  if (command.adopt) return admit_report(ctx, exam, *late);
  (late ? *late_report_slot(ctx, exam, *late) : ctx.state.edit_parked(command.report).report)
      .settled = true;
  record(ctx, exam, EventKind::late_settled, "kept mine");
  clear_late_flag(exam);
  return done(exam);
}

}  // namespace vigie::room
