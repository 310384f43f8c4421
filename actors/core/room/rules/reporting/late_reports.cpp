#include "actors/core/room/rules/late_reports.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

bool is_unsettled_late(const Report& report) {
  return report.kind == ReportKind::late && !report.settled;
}

bool is_signed_by_another(const Exam& exam, PersonId author) {
  return std::ranges::any_of(exam.reports, [&](const Report& report) {
    return is_version(report.kind) && report.kind != ReportKind::withdrawal &&
           report.author != author;
  });
}

/// An exam in the room has some when it holds limits::reports_per_exam reports already.
std::vector<const Report*> unsettled_parked(const State& state, ExamId exam) {
  std::vector<const Report*> reports;
  for (const auto& [id, slot] : state.parked().slots()) {
    if (slot.record.exam == exam && !slot.record.report.settled) {
      reports.push_back(&slot.record.report);
    }
  }
  return reports;
}

std::vector<const Report*> disputed_reports(const State& state, const Exam& exam) {
  if (!is_final(exam.state)) return {};
  std::vector<const Report*> reports = unsettled_parked(state, exam.id);
  for (const Report& report : exam.reports) {
    if (is_unsettled_late(report)) reports.push_back(&report);
  }
  std::erase_if(reports,
                [&](const Report* one) { return !is_signed_by_another(exam, one->author); });
  return reports;
}

/// The report was forwarded, or its exam has been in a local room. Its kind records that, for
/// exams_to_reopen(). Cost: linear in the import records.
bool may_follow_cut(const Context& ctx, ExamId exam) {
  if (ctx.state.local_room() || !levels::notifies_second_reading(ctx.level())) return false;
  if (ctx.written) return true;
  for (const auto& [local, slot] : ctx.state.imports().slots()) {
    if (slot.record.exam == exam) return true;
  }
  return false;
}

void announce_closed(Context& ctx, ExamId exam, EventKind kind, std::string_view text) {
  Event& event = announce(ctx, kind, std::string(text));
  event.exam = exam;
  event.state = ExamState::closed;
}

Answer settle_parked(Context& ctx, ExamId exam, const std::vector<const Report*>& reports) {
  for (const Report* report : reports) ctx.state.edit_parked(report->id).report.settled = true;
  announce_closed(ctx, exam, EventKind::late_settled, "kept mine");
  if (unsettled_parked(ctx.state, exam).empty()) {
    announce_closed(ctx, exam, EventKind::task_closed, name_of(TaskKind::settle_late));
  }
  Answer answer;
  answer.exam = exam;
  return answer;
}

void add_to_stand_in(const State& state, const ParkedReport& parked, Exam& exam) {
  exam.id = parked.exam;
  exam.state = ExamState::closed;
  exam.flags = ExamFlag::late_report;
  exam.reports.emplace_back(parked.report).kind = ReportKind::late;
  const FedTime since = std::ranges::min(exam.reports, {}, &Report::at).at;
  const FedTime due = since + state.directory().rules.task;
  exam.tasks = {{TaskKind::settle_late, due <= state.scalars().at, since, due}};
  if (exam.reports.size() > 1 && levels::assumes_nothing_seen(state.scalars().level))
    exam.tasks.front().newest_item = std::ranges::max(exam.reports, {}, &Report::index).index;
}

}  // namespace

bool has_disputed_report(const State& state, const Exam& exam) {
  return !disputed_reports(state, exam).empty();
}

void update_late_report_task(Context& ctx, const Exam& found) {
  const std::vector<const Report*> disputed = disputed_reports(ctx.state, found);
  const bool is_needed = !disputed.empty();
  if (std::ranges::contains(disputed, ctx.index, &Report::index))
    add_task_item(ctx, ctx.state.edit_exam(found.id), TaskKind::settle_late);
  if (is_needed == has_task(found, TaskKind::settle_late)) return;
  Exam& exam = ctx.state.edit_exam(found.id);
  if (is_needed) {
    open_task(ctx, exam, TaskKind::settle_late, ctx.rules().task);
  } else {
    close_task(ctx, exam, TaskKind::settle_late);
  }
}

void settle_disputed_reports(Context& ctx, Exam& exam) {
  for (Report& report : exam.reports) {
    if (is_unsettled_late(report) && is_signed_by_another(exam, report.author)) {
      report.settled = true;
    }
  }
  for (const Report* report : unsettled_parked(ctx.state, exam.id)) {
    if (is_signed_by_another(exam, report->author)) {
      ctx.state.edit_parked(report->id).report.settled = true;
    }
  }
  record(ctx, exam, EventKind::late_settled, "kept mine");
  clear_late_flag(exam);
}

void clear_late_flag(Exam& exam) {
  if (std::ranges::none_of(exam.reports, is_unsettled_late)) {
    set_flag(exam, ExamFlag::late_report, false);
  }
}

std::vector<Report>::iterator late_report_slot(const Context& ctx, Exam& exam, const Report& late) {
  return levels::reviews_each_text(ctx.level())
             ? std::ranges::find(exam.reports, late)
             : std::ranges::find(exam.reports, late.id, &Report::id);
}

ReportId second_id(const Report& text) { return {hash_canonical(text.id, text.text).low | 1}; }

ReportId id_to_store(const Context& ctx, const Exam* exam, const Report& text) {
  if (!levels::compares_words(ctx.level()) || text.kind == ReportKind::preliminary) return text.id;
  const auto is_other_text = [&](const Report& known) {
    return known.id == text.id && known.kind != ReportKind::preliminary && !has_words(known, text);
  };
  const ParkedReport* parked = ctx.state.parked().find(text.id);
  const bool is_taken = (parked && is_other_text(parked->report)) ||
                        (exam && std::ranges::any_of(exam->reports, is_other_text));
  return is_taken ? second_id(text) : text.id;
}

bool has_signed_text(const Exam& exam, ReportId id) {
  return std::ranges::any_of(exam.reports, [&](const Report& known) {
    return known.id == id && known.kind != ReportKind::preliminary;
  });
}

void park_report(Context& ctx, ExamId exam, Report report) {
  if (ctx.state.parked().find(report.id)) return;
  const ReportId id = report.id;
  if (report.kind == ReportKind::none && may_follow_cut(ctx, exam)) report.kind = ReportKind::late;
  ctx.state.insert_parked({id, exam, std::move(report)});
  if (levels::opens_late_report_task(ctx.level())) {
    announce_closed(ctx, exam, EventKind::task_opened, name_of(TaskKind::settle_late));
  }
}

const ParkedReport* parked_report_of(const Attempt& ctx, const SettleLate& command) {
  if (!levels::opens_late_report_task(ctx.level())) return nullptr;
  const ParkedReport* parked = ctx.state.parked().find(command.report);
  return parked && parked->exam == command.exam ? parked : nullptr;
}

Refusal check_closed(const Attempt& ctx, const SettleLate& command) {
  const ParkedReport* parked = parked_report_of(ctx, command);
  if (!parked) return refuse(Errc::unknown_exam);
  if (ctx.role != Role::duty_head) return refuse(Errc::not_holder);
  if (command.adopt) return refuse(Errc::already_final);
  if (!parked->report.settled) return {};
  Answer again;
  again.exam = command.exam;
  again.duplicate = true;
  return again;
}

Answer obey_without_exam(Context& ctx, const SettleLate& command) {
  return settle_parked(ctx, command.exam, {&parked_report_of(ctx, command)->report});
}

Refusal check_closed(const Attempt& ctx, const CloseTask& command) {
  if (command.task != TaskKind::settle_late) return refuse(Errc::unknown_exam);
  const auto closed = closed_exam_with_task(ctx.state, command.exam);
  if (!closed) return refuse(Errc::unknown_exam);
  if (!is_reason(command.reason)) return refuse_reason();
  if (ctx.role != Role::duty_head) return refuse(Errc::unauthorised);
  return check_items_seen(closed->tasks.front(), command.seen);
}

Answer obey_without_exam(Context& ctx, const CloseTask& command) {
  return settle_parked(ctx, command.exam, unsettled_parked(ctx.state, command.exam));
}

std::optional<Exam> closed_exam_with_task(const State& state, ExamId exam) {
  for (Exam& closed : closed_exams_with_task(state)) {
    if (closed.id == exam) return std::move(closed);
  }
  return std::nullopt;
}

std::vector<Exam> closed_exams_with_task(const State& state) {
  if (!levels::opens_late_report_task(state.scalars().level)) return {};
  std::map<ExamId, Exam> by_id;
  for (const auto& [id, slot] : state.parked().slots()) {
    const ParkedReport& parked = slot.record;
    if (parked.report.settled || state.exams().find(parked.exam)) continue;
    add_to_stand_in(state, parked, by_id[parked.exam]);
  }
  std::vector<Exam> exams;
  for (auto& [id, exam] : by_id) exams.push_back(std::move(exam));
  return exams;
}

}  // namespace vigie::room
