// The identities under which a report went out, so that a withdrawal reaches each of them (T52).
#include <algorithm>
#include <set>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/recalls.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "messages/identity/identity.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

std::string chart_ins(std::string_view sealed) { return identity::patient_of({}, sealed).ins; }

bool has_address(const PatientKey& patient, std::string_view sealed) {
  return patient || !chart_ins(sealed).empty();
}

/// A chart is an address, so names do not count: the patient number, or else the INS.
bool is_chart_of(const FormerChart& chart, const PatientKey& patient, std::string_view sealed) {
  if (chart.patient && patient) return chart.patient == patient;
  return !chart_ins(sealed).empty() && chart_ins(sealed) == chart_ins(chart.sealed);
}
bool is_chart_of(const FormerChart& chart, const Exam& exam) {
  return is_chart_of(chart, exam.request.patient_key, exam.request.sealed);
}

/// @return Its Delivery::chart. 0: the list is full, and a person must see to this chart.
std::uint8_t add_chart(Context& ctx, Exam& exam, FormerChart chart) {
  auto& charts = exam.former_charts;
  auto at = std::ranges::find_if(
      charts, [&](const auto& known) { return is_chart_of(known, chart.patient, chart.sealed); });
  if (at == charts.end() && charts.size() == former_charts_max) {
    open_task(ctx, exam, TaskKind::wrong_chart, ctx.rules().task);
    return 0;
  }
  if (at == charts.end()) at = charts.emplace(at);
  *at = std::move(chart);
  return static_cast<std::uint8_t>(at - charts.begin() + 1);
}

/// A recall stands for the rows that it has replaced.
bool is_in_own_chart(const Delivery& row) {
  return (row.has_report() || row.kind() == DeliveryKind::recall) && row.chart == 0;
}

/// A pending report counts too: only its acknowledgement may be missing.
bool has_result_in_own_chart(const Exam& exam) {
  const UnlistedResult& unlisted = exam.unlisted_result;
  return (unlisted.is_set && !unlisted.is_in_former_chart) ||
         std::ranges::any_of(exam.deliveries, is_in_own_chart);
}

void leave_chart(Context& ctx, Exam& exam, const std::string& sealed) {
  if (!has_result_in_own_chart(exam)) return;
  const std::uint8_t chart =
      add_chart(ctx, exam,
                {exam.request.patient_key, identity_part(sealed), ctx.at,
                 !is_withdrawn(exam) || !is_delivered(exam) || exam.unlisted_result.is_set});
  for (Delivery& row : exam.deliveries) {
    if (is_in_own_chart(row)) row.chart = chart;
  }
  exam.unlisted_result.is_in_former_chart = exam.unlisted_result.is_set;
}

/// It was chosen for another patient's history, and the review sends it again. Until then the
/// hospital may carry out the protocol that a revision replaces.
void hold_protocol(Context& ctx, Exam& exam) {
  const auto held = std::erase_if(exam.deliveries, [](const Delivery& row) {
    return row.version == protocol_message && row.state != DeliveryState::acked;
  });
  if (held == 0) return;
  announce_first_rows(ctx, exam);
  close_notice_tasks(ctx, exam, DeliveryKind::protocol);
  if (exam.protocol_version > 1 && stage_of(exam) <= ExamState::acquiring)
    open_task(ctx, exam, TaskKind::call_technologist, ctx.rules().task);
}

}  // namespace

namespace {

/// For a change without a patient number: whether the exam goes to the chart that its INS names.
bool goes_to_ins_chart(const Request& request, const identity::Patient& now,
                       const std::string& former_ins, bool is_move) {
  if (now.ins.empty() || !now.who.ipp.empty()) return false;
  if (!request.patient_key) return now.ins != former_ins;
  // An order that only leaves out the patient number stays in its chart; an ADT message removes it.
  if (request.sealed.contains("\nid.by_record=")) return true;
  return is_move && now.ins != former_ins;
}

}  // namespace

void change_chart(Context& ctx, Exam& exam, const PatientKey& patient, const Assessment& change,
                  const std::string& former_payload) {
  if (!levels::delivers_every_message(ctx.level())) {
    if (patient) ctx.state.set_patient(exam.id, patient);
    return;
  }
  const Request& request = exam.request;
  const bool is_move = change.impact == Impact::stop && change.concerns.contains(Concern::patient);
  if (patient && patient == request.patient_key) return;
  const identity::Patient now = identity::patient_of({}, request.sealed);
  const std::string ins = chart_ins(former_payload);
  if (!patient && !goes_to_ins_chart(request, now, ins, is_move)) return;
  if (request.patient_key || (!ins.empty() && ins != now.ins))
    leave_chart(ctx, exam, former_payload);
  // Its reader's centre may be cut off, and send a text to this chart (T74).
  if (is_move && !exam.decisions.empty())
    remember_chart(ctx, exam, request.patient_key, former_payload);
  ctx.state.set_patient(exam.id, patient);
  for (FormerChart& chart : exam.former_charts)
    chart.is_other_person = (chart.is_other_person || is_move) && !is_chart_of(chart, exam);
  if (is_open(exam)) is_move ? hold_protocol(ctx, exam) : mark_protocol_pending(ctx, exam);
}

void remember_chart(Context& ctx, Exam& exam, const PatientKey& patient,
                    const std::string& sealed) {
  const auto is_known = [&](const FormerChart& one) { return is_chart_of(one, patient, sealed); };
  if (!levels::binds_texts(ctx.level()) || !has_address(patient, sealed) ||
      exam.former_charts.size() == former_charts_max ||
      std::ranges::any_of(exam.former_charts, is_known))
    return;
  exam.former_charts.push_back({patient, identity_part(sealed), ctx.at, false, true});
}

bool may_have_had_report(Level level, const Exam& exam, const FormerChart& chart) {
  const auto is_addressed = [&](const Delivery& row) { return chart_of(exam, row) == &chart; };
  return !levels::binds_texts(level) || std::ranges::any_of(exam.deliveries, is_addressed);
}

bool mark_wrong_charts(Exam& exam, const PatientKey& patient) {
  // After a merge, the key in a basis is no longer that of the chart.
  const bool is_named = std::ranges::any_of(exam.former_charts, [&](const FormerChart& chart) {
    return chart.is_other_person && chart.patient == patient;
  });
  for (FormerChart& chart : exam.former_charts)
    chart.has_report |= chart.is_other_person && (!is_named || chart.patient == patient);
  return has_wrong_chart(exam);
}

void announce_first_rows(Context& ctx, const Exam& exam) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  for (const Delivery& next : exam.deliveries) {
    if (hospital && &next == first_pending(exam, next.recipient))
      mention(ctx, exam, EventKind::delivery_owed, feed_of(next, *hospital)).site = next.owner;
  }
}

bool has_wrong_chart(const Exam& exam) {
  return std::ranges::any_of(exam.former_charts, [](const FormerChart& chart) {
    return chart.has_report && chart.is_other_person;
  });
}

bool is_only_in_former_charts(const Exam& exam) {
  return !exam.former_charts.empty() && !has_result_in_own_chart(exam);
}

void queue_chart_withdrawals(Context& ctx, Exam& exam, const Establishment& hospital,
                             Charts which) {
  std::set<std::uint8_t> addressed;  // not every feed takes preliminary reports
  for (const Delivery& old : exam.deliveries) {
    if (old.has_report() || old.kind() == DeliveryKind::recall) addressed.insert(old.recipient);
  }
  // A cut-off centre has sent it without the ledger.
  const bool is_unrecorded =
      has(exam.flags, ExamFlag::local) || (addressed.empty() && levels::binds_texts(ctx.level()));
  Delivery row;
  for (FormerChart& chart : exam.former_charts) {
    row.version = chart_withdrawal_message(++row.chart);
    if (!chart.has_report || (which != Charts::all && !chart.is_other_person)) continue;
    chart.has_report = false;
    // The exam has returned to this chart, which gets the signed withdrawal.
    if (is_chart_of(chart, exam) && !is_only_in_former_charts(exam)) continue;
    restart_delivery(ctx, exam);
    for (row.recipient = 0; row.recipient < hospital.recipients.size(); ++row.recipient) {
      if (!is_open(exam) || is_unrecorded || addressed.contains(row.recipient))
        owe_delivery(ctx, exam, hospital, row);
    }
    // Only now: the centre that may be sending them also sends the withdrawal.
    std::erase_if(exam.deliveries, [&](const Delivery& old) {
      return old.has_report() && old.chart == row.chart && old.state != DeliveryState::acked;
    });
  }
}

namespace {

/// The local exam has left this exam's chart, and its withdrawal may not have arrived.
bool has_left_report_in_chart(const Exam& local, const Exam& exam) {
  return std::ranges::any_of(local.former_charts, [&](const FormerChart& chart) {
    const auto is_unsent_withdrawal = [&](const Delivery& row) {
      return row.is_retraction() && row.state != DeliveryState::acked &&
             chart_of(local, row) == &chart;
    };
    return is_chart_of(chart, exam) &&
           ((chart.has_report && chart.is_other_person) ||
            std::ranges::any_of(local.deliveries, is_unsent_withdrawal));
  });
}

/// The local exam's own chart may have a report that no recall or withdrawal has followed.
bool has_standing_report(const Exam& local) {
  const auto is_received_recall = [](const Delivery& row) {
    return !row.chart && row.kind() == DeliveryKind::recall && row.state == DeliveryState::acked;
  };
  const auto is_report = [](const Delivery& row) { return !row.chart && row.has_report(); };
  if (is_withdrawn(local) && is_delivered(local)) return false;
  if (is_report_suspended(local) && std::ranges::any_of(local.deliveries, is_received_recall))
    return false;
  return std::ranges::any_of(local.deliveries, is_report);
}

}  // namespace

void join_sent_result(Context& ctx, Exam& exam, const Exam& local) {
  if (has_left_report_in_chart(local, exam) && !is_ended_unread(exam.state))
    repeat_recall(ctx, exam);
  const bool was_sent = has_standing_report(local);
  if (!was_sent && !local.unlisted_result.is_set) return;
  OrderBasis order = current_order(local);
  const bool is_other_person = differences(order, exam).contains(Concern::patient);
  FormerChart chart{local.request.patient_key, identity_part(local.request.sealed), ctx.at, true,
                    is_other_person};
  if (has_address(chart.patient, chart.sealed) && !is_chart_of(chart, exam)) {
    add_chart(ctx, exam, std::move(chart));
    if (is_other_person) return;
  }
  order.patient = current_order(exam).patient;
  if (is_other_person || (was_sent && is_report_suspended(local)))
    order.unknown.add(Concern::other);
  note_unlisted_result(ctx, exam, order);
}

void join_charts(Context& ctx, Exam& exam, const Exam& local) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  for (FormerChart chart : local.former_charts) {
    chart.has_report |= !is_delivered(local);  // its withdrawal may not have arrived
    if (!chart.has_report || is_chart_of(chart, exam)) continue;
    for (const FormerChart& known : exam.former_charts)
      chart.is_other_person |=
          is_chart_of(known, chart.patient, chart.sealed) && known.is_other_person;
    add_chart(ctx, exam, std::move(chart));
    if (hospital && is_withdrawn(exam)) queue_chart_withdrawals(ctx, exam, *hospital, Charts::all);
  }
  // Either room may have the right patient, so a person decides about the local room's chart.
  const bool has_other_patient = (exam.stops.all | local.stops.all).contains(Concern::patient) &&
                                 (is_another(exam.request.patient_key, local.request.patient_key) ||
                                  are_two_patients(ctx.state, exam.request, local.request));
  if (levels::delivers_every_message(ctx.level()) && has_other_patient &&
      std::ranges::any_of(local.deliveries, is_in_own_chart)) {
    open_other_chart_conflict(ctx, exam);
  }
}

void open_other_chart_conflict(Context& ctx, Exam& exam) {
  open_conflict(ctx, exam,
                "compte rendu envoyé en autonomie sous une autre identité : "
                "si elle est fausse, le faire retirer de ce dossier par l'hôpital");
}

}  // namespace vigie::room
