#include "actors/core/views/exam_view.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "actors/core/delivery/report_message.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/checks.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "actors/core/room/rules/twins.hpp"
#include "actors/core/views/exam_actions.hpp"
#include "actors/core/views/readings_view.hpp"
#include "actors/core/views/studies_view.hpp"
#include "actors/core/views/waits_view.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/cda.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/types/base/utf8.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/basis.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "messages/types/node/replaced_preliminary.hpp"
#include "messages/types/node/report_timeline.hpp"

namespace vigie::views {
namespace {

/// Who reads it instead of the guard, as it was said (HandOver); empty: nobody does.
std::string day_service_of(const Exam& e) {
  const bool is_given =
      e.state == ExamState::cancelled && !e.notes.empty() &&
      e.notes.back().event == static_cast<std::uint8_t>(EventKind::exam_handed_over);
  return is_given ? e.notes.back().text : std::string();
}

/// The number under which a local room had it; empty: none did.
std::string local_number_of(const View& v, const Exam& e) {
  if (!e.local.numbers.empty()) return exam_number(v.directory, e.local.numbers.back());
  return is_local_exam(e.id) ? exam_number(v.directory, e.id) : std::string();
}

/// What the hospital has of a report that was signed in a local room, where its kind does not say.
std::optional<replies::SentAs> sent_as(const Exam& e, const Report& report) {
  const bool is_late = report.kind == ReportKind::late;
  const LocalSending sending = room::local_sending_of(e, report);
  if (sending != LocalSending::preliminary) {
    if (is_late && sending == LocalSending::final_) return replies::SentAs::final_;
    return std::nullopt;
  }
  const bool awaits_final = std::ranges::any_of(e.deliveries, [&](const Delivery& line) {
    return line.version == report.version && line.state != DeliveryState::acked;
  });
  if (is_late || e.local.room || awaits_final) return replies::SentAs::preliminary;
  return std::nullopt;
}

/// Without a basis, only of the texts that the hospital may act on: a late one has its own warning.
bool warns_of_missed_change(const Exam& e, const Report& report) {
  if (report.basis.is_set) return !message_outdated_by(report, e).empty();
  const bool counts = report.kind == ReportKind::preliminary
                          ? is_open(e)
                          : is_version(report.kind) && report.kind != ReportKind::withdrawal;
  return counts && room::replay::is_outdated(e, report);
}

bool has_outdated_report(const Exam& e) {
  const Report* report = current_report(e);
  return report && warns_of_missed_change(e, *report);
}

std::vector<replies::TaskRow> tasks_of(const View& v, const Exam& e) {
  std::vector<replies::TaskRow> tasks;
  for (const Task& t : e.tasks) {
    tasks.push_back({.task = t.kind,
                     .owner = room::task_owner(e, t.kind),
                     .due_at = v.utc(t.due),
                     .overdue = t.is_overdue,
                     .only_new_text = room::is_text_review(e, t.kind),
                     .newest_item = t.newest_item});
    if (t.kind != TaskKind::phoned_before) continue;
    tasks.back().twins = room::suspected_twins(e);
    tasks.back().only_similar = e.has_only_similar_twins;
  }
  return tasks;
}

/// By addressee; those without an unread message are left out.
replies::Pairs<Role, std::uint32_t> unread_counts(const Exam& e) {
  replies::Pairs<Role, std::uint32_t> counts;
  for (const ExamMessage& message : e.messages) {
    if (!is_unread(e, message)) continue;
    auto at = std::ranges::find(counts, message.to, &std::pair<Role, std::uint32_t>::first);
    if (at == counts.end()) at = counts.emplace(at, message.to, 0);
    ++at->second;
  }
  return counts;
}

std::vector<replies::MessageRow> messages_of(const View& v, const Exam& e) {
  std::vector<replies::MessageRow> messages;
  for (const ExamMessage& m : e.messages) {
    std::vector<replies::ReadMarkRow> read;
    for (const ReadMark& mark : m.read) {
      read.push_back({.by = v.person(mark.by), .at = v.utc(mark.at)});
    }
    messages.push_back({.message = m.id,
                        .from = v.person(m.from),
                        .role = m.role,
                        .to = m.to,
                        .at = v.utc(m.at),
                        .text = m.text,
                        .unread = is_unread(e, m),
                        .read = std::move(read)});
  }
  return messages;
}

void add_former_order(replies::ReportRow& row, const Report& text, const Exam& exam) {
  const OrderBasis& order = text.basis.order;
  const Concerns changes = outdated_by(text, exam).without(Concerns::of(Concern::other));
  row.outdated_by = list_of(changes);
  if (!order.unknown.empty()) return;  // the room did not record the values
  const std::string_view wording = hl7::piece(order.procedure, '^', 2);
  row.written_for = wording.empty() ? order.procedure : wording;
  const Side side = order.side == Side::none ? order.question_side : order.side;
  if (changes.contains(Concern::side) && side != Side::none) row.written_side = side;
}

std::vector<replies::ReportChange> dropped_passages(const Exam& exam, const Report& report) {
  std::vector<replies::ReportChange> rows;
  for (const hl7::ChangedPassage& passage : delivery::dropped_passages(exam, report)) {
    rows.push_back({passage.heading, {}, {}});
    for (const hl7::TextRun& run : passage.before)
      rows.back().before.push_back({run.text, run.is_changed});
  }
  return rows;
}

/// The hospital is told of an outdated critical finding by phone, and does not get its text.
void hide_outdated_marks(replies::ExamRow& row) {
  if (!row.critical_result) return;
  for (replies::CriticalMarkRow& mark : row.critical_result->marks) {
    if (!mark.outdated) continue;
    mark.text.clear();
    for (replies::TaskRow& task : row.tasks) {
      std::erase_if(task.say,
                    [](const auto& one) { return one.kind == replies::CallSubject::finding; });
    }
  }
}

/// T74: the hospital sees the exam under its current order, so it gets no text for another.
void hide_outdated_texts(const View& v, const Exam& e, replies::ExamDetail& exam) {
  const std::string notice =
      std::string(hl7::recall_headline) + ". " + std::string(hl7::recall_explanation);
  for (replies::ReportRow& row : exam.reports) {
    const auto text = std::ranges::find(e.reports, row.report, &Report::id);
    if (!row.misses_change || text == e.reports.end() || !text->basis.is_set) continue;
    row.text = notice;
    row.critical = row.draft = row.written_for = {};
    row.dropped_passages.clear();
  }
  hide_outdated_marks(exam);
  std::erase_if(exam.regions, [](const replies::RegionRow& row) { return row.misses_change; });
  if (is_report_suspended(e)) exam.whole_text.clear();
  for (const Exam* child : room::family_of(v.state, e)) {
    const Report* answer = child == &e ? nullptr : room::answer_of(*child);
    if (!answer || !is_outdated(*answer, e)) continue;
    for (replies::OpinionRow& row : exam.opinions) {
      if (row.exam == exam_number(v.directory, child->id)) row.text = row.critical = {};
    }
  }
}

/// The hospital has had the draft of a first version as a preliminary report (T75).
bool was_draft_sent(const Exam& e, const replies::ReportRow& row) {
  return row.kind == ReportKind::final_ &&
         std::ranges::any_of(e.countersignatures, [&](const auto& one) {
           return one.report == row.report && one.draft.kind == ReportKind::final_ &&
                  !is_outdated(one.draft, e);
         });
}

replies::ReportRow report_row(const View& v, const Exam& e, const Report& r) {
  replies::ReportRow row{.report = r.id,
                         .version = r.version,
                         .kind = r.kind,
                         .author = v.signer(r),
                         .author_id = r.author,
                         .site = v.site(r.site),
                         .at = v.utc(r.at),
                         .index = r.index,
                         .critical = r.critical,
                         .settled = r.settled && r.kind != ReportKind::preliminary,
                         .text = r.text,
                         .is_utf8 = is_utf8(r.text),
                         .misses_change = warns_of_missed_change(e, r),
                         .sent_as = sent_as(e, r),
                         .revision = r.revision};
  if (r.is_partial) row.images_read = r.basis.images.count;
  if (row.misses_change) add_former_order(row, r, e);
  if (row.sent_as) row.replaced = r.kind == ReportKind::late && is_final(e.state);
  return row;
}

/// A board prints it in the PDF, and cannot derive it from the other keys.
void add_document_ids(const View& v, const Exam& e, std::vector<replies::ReportRow>& rows) {
  if (!e.dated_from && e.former_charts.empty()) return;
  DeliveryJob job;
  job.record = e;
  job.exam_number = exam_number(v.directory, e.id);
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const Report& report = job.record.reports[i];
    job.version = report.version;
    job.feed = identity_of(v.directory, e.request.establishment, report.revision).feed;
    if (is_version(report.kind) && !job.feed.empty())
      rows[i].document_id = hl7::document_id(delivery::document_of(job, report));
  }
}

/// Its kind is `late`, which clients know as a text that the hospital does not have.
replies::ReportRow held_row(const View& v, const Exam& e, Report text) {
  const ReportKind wanted = std::exchange(text.kind, ReportKind::late);
  replies::ReportRow row = report_row(v, e, text);
  row.held = true;
  row.held_as = wanted;
  return row;
}

std::string number_or_ins(const std::string& sealed) {
  const std::string_view number = room::patient_number_in(sealed);
  return number.empty() ? hl7::ins_number(hl7::unsealed(sealed)) : std::string(number);
}

/// Empty where the ledger does not record it: in a row from below level 11, and for a notice that
/// may have gone out before the patient changed.
std::string addressed_patient(const Exam& e, const Delivery& d) {
  if (d.chart > 0 && d.chart <= e.former_charts.size())
    return number_or_ins(e.former_charts[d.chart - 1u].sealed);
  // A plain merge leaves no item in the timeline.
  const bool is_merged = !room::patient_number_in(e.request.sealed).empty() &&
                         !hl7::unsealed(e.request.sealed).former.empty();
  const bool is_amended =
      is_merged || std::ranges::any_of(e.timeline, [&](const TimelineItem& item) {
        const auto kind = static_cast<EventKind>(item.event);
        return item.index > d.issued &&
               (kind == EventKind::request_amended || kind == EventKind::procedure_changed ||
                kind == EventKind::warning_received);
      });
  const bool is_current = !d.is_notice() || !is_amended || d.state == DeliveryState::pending ||
                          (d.version == protocol_message && e.former_charts.empty());
  return d.issued && is_current ? number_or_ins(e.request.sealed) : "";
}

/// Without need_to_know, clients expect withheld keys to be absent, except `order_authority`.
template <class Reply>
void withhold_from(const Viewer& viewer, const Directory& directory, Reply& exam) {
  using Keys = replies::WithheldKeys;
  replies::withhold(exam, directory.rules.need_to_know ? Keys::emptied : Keys::omitted);
  exam.extras.keep("order_authority");
  exam.withheld = withheld_from(viewer);
}

/// Without the steps of a hand-over, and without the "delivered" of a report sent as preliminary.
std::vector<TimelineItem> shown_timeline(const Exam& e) {
  using enum EventKind;
  std::vector<TimelineItem> items;
  bool is_preliminary = false;
  for (const TimelineItem& item : e.timeline) {
    const auto kind = static_cast<EventKind>(item.event);
    if (kind == report_preliminary) is_preliminary = has(e.flags, ExamFlag::local);
    if (kind == report_validated || kind == exam_imported) is_preliminary = false;
    if (kind == exam_moved || (kind == exam_delivered && is_preliminary)) continue;
    const auto copy = kind == exam_copied
                          ? std::ranges::find(items, item.event, &TimelineItem::event)
                          : items.end();
    if (copy != items.end()) {  // each room records it, and the local room's time is the true one
      if (item.at < copy->at) *copy = item;
      continue;
    }
    items.push_back(item);
  }
  return items;
}

std::vector<std::string> new_texts_of(const Exam& e, Language language) {
  std::vector<std::string> texts;
  if (e.late_text.is_in_order)
    texts = hl7::new_texts(hl7::unsealed(e.late_text.former_payload),
                           hl7::unsealed(e.request.sealed), language);
  for (const std::string& text : room::late_typed_texts(e)) texts.push_back(text);
  return texts;
}

void add_checklist(const View& v, const Exam& e, replies::ExamDetail& row) {
  using enum EventKind;
  auto& rows = row.checklist;
  for (const auto& [name, item] : check_items) {
    if (const auto answer = static_cast<std::size_t>(e.checklist.*item))
      rows.push_back({std::string(name), std::string(check_answer_names[answer])});
  }
  if (rows.empty()) return;
  const Exam* parent = v.state.exams().find(e.parent);
  row.checklist_outdated = e.stops.count > 0;  // a local copy has no earlier timeline
  for (const TimelineItem& item : (parent ? *parent : e).timeline) {
    if (is_event(item, protocol_assigned) || is_event(item, protocol_revised))
      row.checklist_outdated = false;
    row.checklist_outdated |=
        room::is_stop(item) || is_event(item, text_received) || is_event(item, request_amended);
  }
}

replies::ExamRow row_of(const View& v, const Exam& e, Extent extent) {
  const bool waits = e.state == ExamState::ready || e.state == ExamState::offered;
  replies::ExamRow row;
  row.exam = exam_number(v.directory, e.id);
  row.id = e.id;
  row.establishment = v.establishment(e.request.establishment);
  row.placer_order = e.request.key.number;
  row.order_authority = e.request.key.authority;
  row.accession = e.request.accessions.empty() ? std::string{} : e.request.accessions.front();
  row.modality = e.request.modality;
  row.region = e.request.region;
  row.side = e.request.side;
  row.procedure = e.request.procedure;
  row.urgency = e.urgency;
  row.asked_urgency = e.request.asked;
  row.state = room::shown_state(e);
  row.origin_site = v.site(e.origin_site);
  row.reading_site = v.site(e.reading_site);
  row.reader = v.person(e.reader);
  row.epoch = e.epoch;
  row.received_at = v.utc(e.received_at);
  row.ready_at = v.utc(e.ready_at);
  row.deadline_at = v.utc(e.deadline);
  if (waits) row.wait_ms = v.now - e.ready_at;
  if (e.parent) {
    row.parent = exam_number(v.directory, e.parent);
    row.purpose = e.purpose;
  }
  row.tasks = tasks_of(v, e);
  add_follow_up(v, e, extent, row);
  row.result_index = room::result_index(v.state, e);
  row.submitted = room::is_submitted(e);
  row.flags = replies::flag_names(e.flags);
  if (is_read_during_scan(e)) row.flags.emplace_back(replies::in_progress_flag);
  if (pending_cue(e) != VitalCue::none) row.flags.emplace_back(flag_name(e.vital_cue));
  row.unread_messages = unread_counts(e);
  row.outdated_report = has_outdated_report(e);
  row.revision = e.stops.revision();
  row.unacked = list_of(e.stops.unacked);
  row.only_new_text = e.late_text.is_only_change;
  if (room::has_task(e, TaskKind::review_change)) row.unreviewed = list_of(e.stops.unreviewed);
  if (room::is_claimed_locally(e) && is_open(e)) {
    row.flags.emplace_back("claimed_locally");
    row.claimed_until = v.utc(e.reserved_until);
  }
  if (!has(e.flags, ExamFlag::local)) return row;
  row.local_exam = local_number_of(v, e);
  row.shared_exam = e.local.shared ? exam_number(v.directory, e.local.shared) : std::string();
  return row;
}

}  // namespace

replies::ExamRow exam_row(const View& v, const Exam& e) { return row_of(v, e, Extent::list_row); }

replies::DeliveryRow delivery_row(const View& v, const Exam& e, const Delivery& d) {
  using enum replies::DeliveryStatus;
  const Establishment* where = v.directory.establishment(e.request.establishment);
  const bool is_pending = d.state == DeliveryState::pending;
  const auto state = d.is_refused() ? failed : is_pending ? pending : acked;
  return {.recipient = where ? feed_of(d, *where) : d.feed,
          .version = d.kind() == DeliveryKind::report ? d.version : ReportVersion{},
          .owner = v.site(d.owner),
          .state = state,
          .since = v.utc(d.since),
          .detail = state == pending ? "" : d.detail,
          .preliminary = d.version == preliminary_version,
          .kind = static_cast<replies::MessageKind>(static_cast<int>(d.kind()) + 1),
          .retrying = is_pending && d.is_refused()};
}

replies::ExamDetail exam_detail(const View& v, const Exam& e) {
  replies::ExamDetail row;
  static_cast<replies::ExamRow&>(row) = row_of(v, e, Extent::details);
  row.age_class = e.request.age_class;
  row.sealed = e.request.sealed;
  row.answers = e.answers;
  row.protocol = e.protocol;
  row.instructions = e.instructions;
  if (has(e.flags, ExamFlag::unacked_change)) {
    row.new_texts = new_texts_of(e, Language::french);
    row.new_texts_english = new_texts_of(e, Language::english);
  }
  add_checklist(v, e, row);
  row.dose = e.dose;
  row.messages = messages_of(v, e);
  row.agreement = e.agreement;
  row.callback_phone = e.request.callback_phone;
  row.reason = reason_of(e, v.directory);
  row.given_to = day_service_of(e);
  row.generation = e.generation;
  row.message_id = e.message_id;
  row.images = e.images;
  row.images_complete = e.request.images_complete;
  row.studies = e.request.studies;
  row.accessions = e.request.accessions;
  row.priors = prior_uids(e);
  add_imaging(v, e, row);
  row.protocol_version = e.protocol_version;
  row.protocol_acked = e.protocol_acked;
  row.critical = e.critical;
  row.unopened = static_cast<bool>(e.open_by);
  row.establishment_id = e.request.establishment;
  row.reserved_for = v.person(e.reserved_for);
  for (const ExamId child : e.children) row.children.push_back(exam_number(v.directory, child));
  const Exam& original = original_of(v, e);
  if (&original != &e) row.parent_messages = messages_of(v, original);
  const bool reviews = e.purpose == Purpose::supervision && is_open(e);
  if (const Exam* parent = reviews ? v.state.exams().find(e.parent) : nullptr) {
    for (const Report* text : room::texts_to_review(*parent))
      row.under_review.push_back(is_version(text->kind) ? held_row(v, *parent, *text)
                                                        : report_row(v, *parent, *text));
  }
  for (const Note& n : e.notes) {
    row.notes.push_back({.at = v.utc(n.at),
                         .event = static_cast<EventKind>(n.event),
                         .by = v.person(n.by),
                         .text = n.text});
  }
  for (const Finding& f : original.findings) row.findings.push_back(finding_row(v, f));
  for (const PossibleFinding& f : original.possible_findings) {
    row.possible_findings.push_back(finding_row(v, f.finding));
    row.possible_findings.back().caveat = f.is_same_patient ? "exam" : "patient";
  }
  row.received_stamp = e.received_at;
  row.first_image_at = v.utc(e.first_image_at);
  row.signed_at = v.utc(e.signed_at);
  if (row.state == e.state) row.delivered_at = v.utc(e.delivered_at);
  for (const Report& r : e.reports) {
    row.reports.push_back(report_row(v, e, r));
    row.reports.back().dropped_passages = dropped_passages(e, r);
  }
  add_document_ids(v, e, row.reports);
  for (std::size_t i = e.reports.size(); i-- > 0;) {
    if (is_replaced_preliminary(e.reports[i]))
      row.reports.erase(row.reports.begin() + static_cast<std::ptrdiff_t>(i));
  }
  add_readings(v, e, row);
  for (const Report& text : e.held_texts) {
    const auto is_newer = [&](const replies::ReportRow& r) { return r.index > text.index; };
    row.reports.insert(std::ranges::find_if(row.reports, is_newer), held_row(v, e, text));
  }
  for (const Delivery& d : e.deliveries)
    row.deliveries.emplace_back(delivery_row(v, e, d)).patient_id = addressed_patient(e, d);
  for (const TimelineItem& t : shown_timeline(e)) {
    row.timeline.push_back({.index = t.index,
                            .at = v.utc(t.at),
                            .event = static_cast<EventKind>(t.event),
                            .by = v.person(t.by),
                            .site = v.site(t.site)});
  }
  return row;
}

replies::Withheld withheld_from(const Viewer& viewer) {
  return viewer.has_caseload ? replies::Withheld::reason_required : replies::Withheld::role;
}

replies::ExamRow exam_row(const View& v, const Exam& e, const Viewer& viewer,
                          Disclosure disclosure) {
  replies::ExamRow row = exam_row(v, e);
  row.question_open = room::is_asked(v.state, e);
  if (viewer.only_hospital()) hide_outdated_marks(row);
  if (disclosure != Disclosure::clinical) withhold_from(viewer, v.directory, row);
  return row;
}

replies::ExamDetail exam_detail(const View& v, const Exam& e, const Viewer& viewer,
                                Disclosure disclosure) {
  replies::ExamDetail exam = exam_detail(v, e);
  if (viewer.only_hospital()) {  // the hospital must not act on a text that was not sent
    std::erase_if(exam.reports, [](const replies::ReportRow& report) { return report.held; });
    exam.under_review.clear();
    exam.countersign.reset();
    for (replies::ReportRow& report : exam.reports) {
      if (!was_draft_sent(e, report)) report.draft.clear();
    }
    hide_outdated_texts(v, e, exam);
  }
  if (disclosure != Disclosure::clinical) {
    const auto critical = exam.critical_result;
    withhold_from(viewer, v.directory, exam);
    if (critical && v.directory.rules.need_to_know)
      exam.critical_result.emplace().settled = critical->settled;
    exam.unopened = e.open_by && v.directory.rules.need_to_know;
    for (replies::DeliveryRow& delivery : exam.deliveries) {
      delivery.detail = std::string(delivery_code(delivery.detail));
    }
  }
  exam.checked = checked_actions(v, e, viewer, disclosure);
  if (disclosure == Disclosure::clinical) add_duty_choices(v, e, viewer, exam);
  return exam;
}

}  // namespace vigie::views
