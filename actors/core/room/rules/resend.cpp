// Sends reports and ending notices again: on request, or so that the hospital can file them.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "actors/core/room/context.hpp"
#include "actors/core/room/filing.hpp"
#include "actors/core/room/local_rules.hpp"
#include "actors/core/room/twins.hpp"

namespace vigie::room {
namespace {

/// The versions that the hospital should have, oldest first. An ending notice is version 0.
std::vector<ReportVersion> deliverable_versions(const Exam& exam) {
  std::vector<ReportVersion> versions;
  if (is_ended_unread(exam.state) && !exam.deliveries.empty()) versions.emplace_back();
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
    if (delivery.state != DeliveryState::failed) continue;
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
    std::erase_if(exam.deliveries, [&](const Delivery& delivery) {
      return delivery.recipient == recipient && delivery.version >= *first;
    });
    for (const ReportVersion version : versions) {
      if (version >= *first) owe_delivery(ctx, exam, hospital, recipient, version);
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
  exam.delivered_at = {};
  if (!is_open(exam))
    enter(ctx, exam, is_ended_unread(exam.state) ? exam.state : ExamState::validated);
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
    if (delivery.state != DeliveryState::acked) first = std::min(first, delivery.version);
  }
  return first;
}

/// The regulator, or the report's author, has yet to answer a change to another patient.
bool is_patient_in_doubt(const Exam& exam) {
  return exam.stops.unreviewed.contains(Concern::patient) ||
         (exam.stops.unacked.contains(Concern::patient) &&
          (is_open(exam) || has_task(exam, TaskKind::ack_change)));
}

bool is_postponement(const Note& note) {
  return note.event == static_cast<std::uint8_t>(EventKind::delivery_owed);
}

/// An open exam needs no resend, because its final report follows.
void postpone_resend(Context& ctx, Exam& exam) {
  if (is_open(exam) || std::ranges::any_of(exam.notes, is_postponement)) return;
  note(ctx, exam, EventKind::delivery_owed,
       "le compte rendu sera renvoyé sous la nouvelle identité une fois la modification vérifiée ; "
       "le retirer s'il concerne un autre patient");
}

}  // namespace

void resume_resend(Context& ctx, Exam& exam) {
  if (!is_patient_in_doubt(exam) && std::erase_if(exam.notes, is_postponement) > 0) {
    resend_for_filing(ctx, exam, is_document_filed(exam));
  }
}

bool is_document_filed(const Exam& exam) {
  const auto is_filed = [first = first_to_file(exam)](const Delivery& one) {
    return one.state == DeliveryState::acked && one.version >= first;
  };
  return is_final(exam.state) && std::ranges::any_of(exam.deliveries, is_filed) &&
         !has(exam.flags, ExamFlag::goes_preliminary) && exam.request.patient_key &&
         exam.request.age_class != AgeClass::unknown;
}

void resend_for_filing(Context& ctx, Exam& exam, bool was_filed) {
  if (!levels::resends_for_filing(ctx.level()) || exam.deliveries.empty()) return;
  remember_for_twins(ctx, exam);
  if (!lacks_filing_numbers(exam)) close_task(ctx, exam, TaskKind::order_awaited);
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  const ReportVersion first = first_to_file(exam);
  if (!hospital || hospital->recipients.empty() || (!first && !is_open(exam))) return;
  if (is_patient_in_doubt(exam)) return postpone_resend(ctx, exam);
  if (has_event(exam, EventKind::resend_asked, previous(ctx.index))) return;
  // delivery::document_version() counts these notes.
  if (was_filed) note(ctx, exam, EventKind::order_updated, "le document déjà remis est remplacé");
  note_resend(ctx, exam, "patient ou numéros de la demande mis à jour");
  is_open(exam) ? owe_preliminary(ctx, exam) : resend(ctx, exam, *hospital, first);
}

Refusal why_not_resent(const State& state, const Exam& exam, ReportVersion asked) {
  const std::vector<ReportVersion> versions = deliverable_versions(exam);
  if (versions.empty() || is_moved(exam)) return wrong_state(exam);
  if (asked && std::ranges::find(versions, asked) == versions.end()) {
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
  resend(ctx, exam, *ctx.directory().establishment(exam.request.establishment), command.version);
  return done(exam);
}

}  // namespace vigie::room
