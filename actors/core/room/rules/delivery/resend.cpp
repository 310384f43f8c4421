// Sends reports and ending notices again: on request, or so that the hospital can file them.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/twins.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::room {
namespace {

/// The versions that the hospital should have, oldest first. An ending notice is version 0.
std::vector<ReportVersion> deliverable_versions(const Exam& exam) {
  std::vector<ReportVersion> versions;
  if (is_ended_unread(exam.state) && has_result_row(exam)) versions.emplace_back();
  for (const Report& report : exam.reports) {
    if (is_version(report.kind) && !exam.parent) versions.push_back(report.version);
  }
  return versions;
}

/// The first version to send again to `recipient`; nothing if that recipient is not concerned.
std::optional<ReportVersion> first_to_resend(const Exam& exam, std::uint8_t recipient,
                                             ReportVersion asked, ReportVersion newest) {
  if (asked) return asked;
  std::optional<ReportVersion> first;
  bool has_failure = false;
  for (const Delivery& delivery : exam.deliveries) {
    if (!delivery.is_refused() || delivery.is_notice()) continue;
    has_failure = true;
    if (delivery.recipient == recipient && (!first || delivery.version < *first)) {
      first = delivery.version;
    }
  }
  return has_failure ? first : newest;
}

void resend(Context& ctx, Exam& exam, const Establishment& hospital, ReportVersion asked) {
  const std::vector<ReportVersion> versions = deliverable_versions(exam);
  const Exam before = exam;
  for (std::size_t i = 0; i < hospital.recipients.size(); ++i) {
    const auto recipient = static_cast<std::uint8_t>(i);
    const auto first = first_to_resend(before, recipient, asked, versions.back());
    if (!first) continue;
    // From level 11 on, owe_delivery() replaces them, and keeps the centre that is sending them.
    std::erase_if(exam.deliveries, [&](const Delivery& delivery) {
      return delivery.recipient == recipient && delivery.version >= *first && !delivery.issued;
    });
    for (const ReportVersion version : versions) {
      if (version >= *first) owe_delivery(ctx, exam, hospital, {version, recipient});
    }
  }
}

/// The note's time is part of the new MSH-10.
void note_resend(Context& ctx, Exam& exam, const std::string& reason) {
  FedTime at = ctx.at;
  for (const Note& earlier : exam.notes) {
    const bool is_resend = earlier.event == static_cast<std::uint8_t>(EventKind::resend_asked);
    if (is_resend && levels::resends_for_filing(ctx.level())) at = std::max(at, earlier.at + 1_ms);
  }
  restart_delivery(ctx, exam);
  note(ctx, exam, EventKind::resend_asked, reason);
  exam.notes.back().at = at;
  record(ctx, exam, EventKind::resend_asked);
}

/// The newest whole text, or an earlier version that has not arrived; 0: the report is withdrawn.
ReportVersion first_to_file(const Exam& exam) {
  ReportVersion first;
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::withdrawal) {
      first = {};
    } else if (is_version(report.kind) && (!first || report.kind != ReportKind::addendum)) {
      first = report.version;
    }
  }
  for (const Delivery& delivery : exam.deliveries) {
    if (delivery.state != DeliveryState::acked && !is_in_wrong_chart(exam, delivery))
      first = std::min(first, delivery.version);
  }
  return first;
}

/// The ledger has queued the report in this entry, and nothing after it.
bool is_just_queued(const Context& ctx, const Exam& exam) {
  if (!levels::binds_texts(ctx.level())) return replay::was_resent_in(exam, ctx.index);
  if (exam.deliveries.empty()) return false;
  const Delivery& last = exam.deliveries.back();
  const auto is_recalled = [&](const Report& text) {
    return text.is_recalled && !is_outdated(text, exam);
  };
  return last.has_report() && last.issued == ctx.index && last.state == DeliveryState::pending &&
         std::ranges::none_of(exam.reports, is_recalled);
}

bool has_sent_result(const Exam& exam) {
  // A recall has removed the report's rows.
  return has_result_row(exam) || std::ranges::any_of(exam.reports, &Report::is_recalled);
}

/// T74: the former chart loses the report at once, and the new one gets it once it is confirmed.
void withdraw_from_wrong_charts(Context& ctx, Exam& exam, const Establishment& hospital) {
  if (!has_wrong_chart(exam)) return;
  if (!is_open(exam)) note(ctx, exam, EventKind::order_updated, moved_document_note);
  queue_chart_withdrawals(ctx, exam, hospital, Charts::of_other_persons);
}

}  // namespace

void restart_delivery(Context& ctx, Exam& exam) {
  exam.delivered_at = {};
  if (!is_open(exam))
    enter(ctx, exam, is_ended_unread(exam.state) ? exam.state : ExamState::validated);
}

bool is_document_filed(const Exam& exam) {
  if (!is_final(exam.state) || has(exam.flags, ExamFlag::goes_preliminary)) return false;
  // A hospital cannot file a document without the patient's number and birth date.
  if (!exam.request.patient_key || exam.request.age_class == AgeClass::unknown) return false;
  return std::ranges::any_of(exam.deliveries,
                             [&exam, first = first_to_file(exam)](const Delivery& one) {
                               if (one.state != DeliveryState::acked || one.is_notice())
                                 return false;
                               return one.version >= first && !is_in_wrong_chart(exam, one);
                             });
}

void resend_for_filing(Context& ctx, Exam& exam, bool was_filed, const char* reason) {
  if (!levels::resends_for_filing(ctx.level()) ||
      (!has_sent_result(exam) && !has_wrong_chart(exam)))
    return;
  remember_for_twins(ctx, exam);
  if (!lacks_filing_numbers(exam)) close_task(ctx, exam, TaskKind::order_awaited);
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  const ReportVersion first = first_to_file(exam);
  if (!hospital || hospital->recipients.empty()) return;
  if (!first && !is_open(exam)) {
    if (has_wrong_chart(exam)) queue_chart_withdrawals(ctx, exam, *hospital, Charts::all);
    return;
  }
  if (is_report_suspended(exam)) return withdraw_from_wrong_charts(ctx, exam, *hospital);
  if (replay::postpones_resend(ctx, exam)) return;
  if (is_just_queued(ctx, exam) && !has_wrong_chart(exam) && !is_only_in_former_charts(exam))
    return;
  if (!levels::delivers_every_message(ctx.level())) {
    if (was_filed) note(ctx, exam, EventKind::order_updated, undated_document_note);
  } else if (!is_open(exam)) {
    const char* unfiled = has_wrong_chart(exam) ? moved_document_note : reissued_document_note;
    note(ctx, exam, EventKind::order_updated, was_filed ? replaced_document_note : unfiled);
  }
  queue_chart_withdrawals(ctx, exam, *hospital, Charts::of_other_persons);
  note_resend(ctx, exam, reason);
  is_open(exam) ? mark_preliminary_pending(ctx, exam) : resend(ctx, exam, *hospital, first);
}

Refusal why_not_resent(const State& state, const Exam& exam, ReportVersion asked) {
  const std::vector<ReportVersion> versions = deliverable_versions(exam);
  if (versions.empty() || is_moved(exam)) return wrong_state(exam);
  const auto is_refused_retraction = [](const Delivery& row) {
    return row.is_retraction() && row.is_refused();
  };
  if (is_report_suspended(exam) && std::ranges::none_of(exam.deliveries, is_refused_retraction))
    return refuse(Errc::wrong_state, Why::report_outdated);
  if (asked && !std::ranges::contains(versions, asked)) {
    return refuse(Errc::bad_value, Why::no_such_version, {std::to_string(asked.value)});
  }
  const Establishment* hospital = state.directory().establishment(exam.request.establishment);
  if (!hospital || hospital->recipients.empty()) return refuse(Errc::not_found, Why::no_recipient);
  return std::nullopt;
}

Refusal check(const Attempt& ctx, const ResendReport& command) {
  if (!is_reason(command.reason)) return refuse_reason();
  const Exam* exam = ctx.state.exams().find(command.exam);
  return exam ? why_not_resent(ctx.state, *exam, command.version) : Refusal{};
}

Answer on_resend_report(Context& ctx, const ResendReport& command) {
  if (!ctx.state.exams().find(command.exam)) {
    auto archived = read_archived(ctx, command.exam, command.record);
    if (!archived) return refuse(archived.error());
    if (const auto refusal = why_not_resent(ctx.state, *archived, command.version)) return *refusal;
    reopen_exam(ctx, std::move(*archived), command.reason);
  }
  Exam& exam = ctx.state.edit_exam(command.exam);
  note_resend(ctx, exam, command.reason);
  const Establishment& hospital = *ctx.directory().establishment(exam.request.establishment);
  for (const Delivery& row : std::vector(exam.deliveries)) {
    if ((row.is_retraction() || !row.feed.empty()) && row.is_refused())
      owe_delivery(ctx, exam, hospital, row);
  }
  if (is_report_suspended(exam)) return done(exam);
  if (is_withdrawn(exam) && is_only_in_former_charts(exam)) {
    for (FormerChart& chart : exam.former_charts)
      chart.has_report |= may_have_had_report(ctx.level(), exam, chart);
  } else {
    resend(ctx, exam, hospital, command.version);
  }
  if (is_withdrawn(exam)) queue_chart_withdrawals(ctx, exam, hospital, Charts::all);
  return done(exam);
}

void repeat_result(Context& ctx, Exam& exam) {
  const char* reason = "un message périmé a pu arriver après celui-ci";
  if (is_open(exam) || first_to_file(exam) || has_wrong_chart(exam))
    return resend_for_filing(ctx, exam, is_document_filed(exam), reason);
  if (!why_not_resent(ctx.state, exam, {})) (void)on_resend_report(ctx, {exam.id, {}, reason});
}

}  // namespace vigie::room
