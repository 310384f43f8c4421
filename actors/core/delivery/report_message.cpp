#include "actors/core/delivery/report_message.hpp"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/delivery/ledger.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/cda.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/types/node/document_notes.hpp"
#include "messages/types/node/ledger_rows.hpp"

namespace vigie::delivery {
namespace {

hl7::ReportEvent event_of(const Report& report) {
  switch (report.kind) {
    case ReportKind::preliminary:
      return hl7::ReportEvent::preliminary;
    case ReportKind::addendum:
      return hl7::ReportEvent::addendum;
    case ReportKind::withdrawal:
      return hl7::ReportEvent::withdrawn;
    default:
      return report.version.value > 1 ? hl7::ReportEvent::corrected : hl7::ReportEvent::validated;
  }
}

/// What stood before `report`: the newest whole text that was not withdrawn, and what was added to
/// it since.
std::string text_before(const Exam& exam, const Report& report) {
  std::string text;
  for (const Report* r : before(exam, report)) {
    if (r->kind == ReportKind::final_ || r->kind == ReportKind::correction) text = text_of(*r);
    if (r->kind == ReportKind::withdrawal) text.clear();
    if (r->kind == ReportKind::addendum) text = hl7::with_addendum(text_of(*r), text);
  }
  return text;
}

/// The feed decides whether an addendum goes alone or before the whole text. A whole text that was
/// critical stays so: it replaces the flagged one in the hospital's system.
void set_texts(const Exam& exam, const Report& report, const hl7::Feed& feed,
               hl7::ReportContent& content) {
  content.text = text_of(report);
  if (report.kind == ReportKind::withdrawal) {
    content.reason = content.text;
    return;
  }
  content.critical = report.critical;
  if (report.kind != ReportKind::addendum) return;
  content.addendum = content.text;
  content.text = text_before(exam, report);
  if (content.critical.empty() && feed.addendum == FeedAddendum::whole) {
    content.critical = critical_before(exam, report);
  }
}

/// Whatever the version is, the hospital gets the whole current text with status P. It replaces no
/// document, because the hospital may have another centre's final one.
void make_provisional(const Exam& exam, const Report& report, hl7::ReportContent& content) {
  if (report.kind == ReportKind::withdrawal) content.text = "COMPTE RENDU RETIRÉ : " + content.text;
  if (report.kind == ReportKind::addendum) {
    content.text = hl7::with_addendum(std::exchange(content.addendum, {}), content.text);
    if (content.critical.empty()) content.critical = critical_before(exam, report);
  }
  content.text = std::string(provisional_headline) + ". " + std::string(provisional_explanation) +
                 "\n\n" + content.text;
  content.event = hl7::ReportEvent::preliminary;
  content.document.replaces = 0;
}

std::string change_in_words(const PreliminaryChange& change) {
  const auto quoted = [](const std::vector<hl7::TextRun>& runs) {
    std::string text = "« ";
    for (const hl7::TextRun& run : runs) text += run.text;
    return text + " »";
  };
  const auto& [heading, before, after] = change.passage;
  if (!change.is_by_reviewer)
    return "Le préliminaire indiquait, ce qui n'est pas repris tel quel : " + quoted(before);
  if (before.empty()) return "Le senior a ajouté au préliminaire : " + quoted(after);
  if (after.empty()) return "Le senior a retiré du préliminaire : " + quoted(before);
  return "Le senior a remplacé " + quoted(before) + " par " + quoted(after);
}

hl7::ReportHistory history_of(const Exam& exam, const Report& report, const hl7::Feed& feed) {
  if (report.kind == ReportKind::withdrawal) return {};
  hl7::ReportHistory out;
  if (report.is_partial) out.images_read = report.basis.images.count;
  for (const PreliminaryChange& change : preliminary_changes(exam, report))
    out.preliminary_changes.push_back(change_in_words(change));
  const bool is_appended =
      report.kind == ReportKind::addendum && feed.addendum == FeedAddendum::append;
  if (is_version(report.kind) && !is_appended)
    out.preliminary_findings = preliminary_findings(exam, report);
  return out;
}

/// "Dr Anne LE GALL": family names are in capitals. Of another form all is the family's.
hl7::Clinician clinician(std::string_view name, std::string_view rpps) {
  if (name.starts_with("Dr ")) name.remove_prefix(3);
  std::size_t begin = name.size();
  for (std::size_t end = name.size(); end > 0;) {
    const std::size_t blank = name.substr(0, end).rfind(' ');
    const std::size_t word = blank == std::string_view::npos ? 0 : blank + 1;
    if (!hl7::is_in_capitals(name.substr(word, end - word))) break;
    begin = word;
    end = word == 0 ? 0 : word - 1;
  }
  if (begin == 0 || begin == name.size()) return {std::string(rpps), std::string(name), {}};
  return {std::string(rpps), std::string(name.substr(begin)),
          std::string(name.substr(0, begin - 1))};
}

/// In words, with its code: "TDM crâne sans injection (CRANE v2)".
std::string protocol_text(const DeliveryJob& job) {
  const Exam& exam = job.record;
  return (job.protocol_name.empty() ? exam.protocol
                                    : job.protocol_name + " (" + exam.protocol + ")") +
         (exam.instructions.empty() ? "" : "\nConsignes : " + exam.instructions);
}

/// The exam's payload, with the room's order number if no written order has given it one.
Result<std::string> sealed_of(const Exam& exam) {
  const OrderKey& key = exam.request.key;
  const bool is_linked = has(exam.flags, ExamFlag::phoned) && key.authority != "phone";
  if (!exam.request.sealed.empty() && !is_linked) return exam.request.sealed;
  const auto plain = [](std::string_view text) { return hl7::escape(text, {}); };
  hl7::Sealed sealed = hl7::unsealed(exam.request.sealed);
  if (hl7::piece(sealed.orc2, '^', 1) != plain(key.number)) {
    sealed.orc2 = sealed.obr2 = plain(key.number) + "^" + plain(key.authority);
  }
  return hl7::seal(std::move(sealed));
}

Result<Outgoing> build(const Exam& exam, hl7::ReportContent content, const hl7::Feed& feed,
                       const hl7::ReportHistory& history = {}) {
  content.studies = exam.request.studies;
  content.procedure = exam.request.procedure;
  content.side = exam.request.side;
  if (!exam.request.accessions.empty()) content.accession = exam.request.accessions.front();
  const auto sealed = sealed_of(exam);
  if (!sealed) return sealed.error();
  auto bytes = hl7::build_report(*sealed, content, feed, history);
  if (!bytes) return bytes.error();
  return Outgoing{content.message_id, std::move(bytes).value()};
}

/// Why an exam ended unread, and for an ultrasound where to go instead.
void set_ending_reason(const Exam& exam, hl7::ReportContent& content) {
  const bool is_handed_over = std::ranges::any_of(exam.notes, [&](const Note& note) {
    return note.event == static_cast<std::uint8_t>(EventKind::exam_handed_over) &&
           note.text == exam.reason;
  });
  if (exam.request.modality == Modality::us && exam.state != ExamState::cancelled) {
    content.reason = "Échographie non réalisée en téléradiologie";
    content.recourse = exam.reason;
  } else if (is_handed_over) {
    content.reason = "Non interprété par la garde, remis au service de jour : " + exam.reason;
  } else {
    content.reason = exam.reason;
  }
}

struct IssuedDocument {
  const Report* report;
  std::string stamp;  ///< see hl7::ReportDocument
};
/// The CDA documents of one set, by version number. A document never changes, so a report that is
/// sent again with another patient or number has a new one.
struct DocumentSet {
  std::string series;
  std::vector<IssuedDocument> issued = {};

  auto newest_of(const Report* report) {
    return std::ranges::find(issued.rbegin(), issued.rend(), report, &IssuedDocument::report);
  }
  /// @return The reports in force at `until`: the newest whole text and its addenda.
  std::vector<const Report*> add_signed(const Exam& exam, std::optional<FedTime> until) {
    std::vector<const Report*> in_force;
    for (const Report& report : exam.reports) {
      if (!is_version(report.kind) || (until && report.at > *until)) continue;
      const bool is_dated = exam.dated_from && report.version >= exam.dated_from;
      if (newest_of(&report) == issued.rend())
        issued.push_back({&report, is_dated ? " signed@" + std::to_string(report.at.value) : ""});
      if (report.kind != ReportKind::addendum) in_force.clear();
      if (report.kind != ReportKind::withdrawal) in_force.push_back(&report);
    }
    return in_force;
  }
  void resend(const Exam& exam, const Note& note) {
    const std::string stamp = " resent@" + std::to_string(note.at.value);
    if (note.text == moved_document_note) {
      series += stamp;
      return issued.clear();
    }
    for (const Report* report : add_signed(exam, note.at)) {
      if (note.text == reissued_document_note) {
        newest_of(report)->stamp += stamp;
      } else {
        issued.push_back({report, note.text == replaced_document_note ? stamp : ""});
      }
    }
  }
};

/// A former chart has the documents of the time when the exam left it.
DocumentSet documents_of(const DeliveryJob& job) {
  const Exam& exam = job.record;
  const std::size_t chart = row_of(job).chart;
  const bool is_former = chart > 0 && chart <= exam.former_charts.size();
  DocumentSet set{document_series(job)};
  for (const Note& note : exam.notes) {
    if (is_former && note.at >= exam.former_charts[chart - 1].until) continue;
    if (note.event == static_cast<std::uint8_t>(EventKind::order_updated)) set.resend(exam, note);
  }
  set.add_signed(exam, {});
  return set;
}

/// The version number of the document that the job's chart holds before that of `report`; 0: none.
/// A withdrawal also deletes a document of which only the acknowledgement may be missing.
int held_document(const DeliveryJob& job, DocumentSet& set, const Report& report) {
  const Delivery own = row_of(job);
  const bool withdraws = own.issued && report.kind == ReportKind::withdrawal;
  int unconfirmed = 0;
  for (auto at = set.newest_of(&report) + 1; at != set.issued.rend(); ++at) {
    const Delivery* row = find_row(job.record, at->report->version, job.recipient);
    const bool is_missing =
        !row || row->state == DeliveryState::failed ||
        (!withdraws && row->chart != own.chart && is_in_wrong_chart(job.record, *row));
    const bool is_text = at->report->kind != ReportKind::withdrawal;
    const int number = is_text ? static_cast<int>(set.issued.rend() - at) : unconfirmed;
    if (!own.issued || !is_missing || at != set.newest_of(at->report)) return number;
    if (withdraws && unconfirmed == 0) unconfirmed = number;
  }
  return unconfirmed;
}

/// A message without a report: OK, UC, or for an ending CR if the hospital asked for it, else OC.
Result<Outgoing> order_message(const DeliveryJob& job, const hl7::Feed& feed,
                               const LocalClock& clock) {
  const Exam& exam = job.record;
  hl7::ReportContent content;
  content.message_id = message_id(job);
  content.exam_number = job.exam_number;
  content.sent_at = clock.at(job.dates.utc(job.version ? row_of(job).issued_at : exam.state_since));
  content.exam_time = exam_time(exam, job.dates, clock);
  content.reader = clinician(job.author, job.author_rpps);
  if (job.version == protocol_message) {
    content.event = hl7::ReportEvent::accepted;
    content.protocol = protocol_text(job);
  } else if (job.version == not_cancelled_message) {
    content.event = hl7::ReportEvent::cannot_cancel;
    content.reason = is_final(exam.state) ? "Examen déjà interprété"
                                          : "Acquisition commencée : l'examen sera interprété";
  } else {
    const bool was_asked = exam.state == ExamState::cancelled && exam.cancel_asked_at;
    content.event = was_asked ? hl7::ReportEvent::cancelled : hl7::ReportEvent::refused;
    set_ending_reason(exam, content);
  }
  return build(exam, std::move(content), feed);
}

/// The exam's current order, with the notice that its report is suspended (T74).
Result<Outgoing> recall_notice(const DeliveryJob& job, const hl7::Feed& feed,
                               const LocalClock& clock) {
  hl7::ReportContent content;
  content.event = hl7::ReportEvent::withdrawn;
  content.is_recall = true;
  content.message_id = message_id(job);
  content.exam_number = job.exam_number;
  content.sent_at = content.signed_at = clock.at(job.dates.utc(row_of(job).issued_at));
  content.exam_time = exam_time(job.record, job.dates, clock);
  content.reader = clinician(job.author, job.author_rpps);
  return build(job.record, std::move(content), feed);
}

/// Only a room below level 13 leaves the row of an outdated text pending.
bool is_recall(const DeliveryJob& job) {
  const Report* report = report_to_send(job);
  return job.version == recall_message ||
         (report && !message_outdated_by(*report, job.record).empty());
}

}  // namespace

bool is_told_by_acknowledgement(const DeliveryJob& job, const hl7::Feed& feed) {
  const Exam& exam = job.record;
  if (job.version || feed.refusal != FeedRefusal::ae || resend_asked_at(exam)) return false;
  return exam.state == ExamState::refused ? exam.request.modality == Modality::us
                                          : exam.cancel_asked_at == exam.state_since;
}

std::string document_series(const DeliveryJob& job) {
  const std::string kind = is_provisional(job.record) ? "preliminary document" : "document";
  return message_id(job.exam_number, {}, job.feed,
                    kind + ", received@" + std::to_string(job.record.received_at.value));
}

hl7::ReportDocument document_of(const DeliveryJob& job, const Report& report) {
  const Exam& exam = job.record;
  DocumentSet set = documents_of(job);
  hl7::ReportDocument out;
  out.series = set.series;
  out.version = static_cast<int>(set.issued.rend() - set.newest_of(&report));
  out.stamp = set.newest_of(&report)->stamp;
  out.replaces = held_document(job, set, report);
  if (out.replaces > 0) out.replaced_stamp = set.issued.begin()[out.replaces - 1].stamp;
  out.hospital = exam.request.establishment;
  out.modality = exam.request.modality;
  out.accessions = exam.request.accessions;
  out.region = exam.request.region;
  out.dose = exam.dose;
  out.hospital_name = job.hospital.name;
  out.hospital_finess = job.hospital.number;
  return out;
}

bool needs_pdf(const DeliveryJob& job, const hl7::Feed& feed) {
  return feed.cda_pdf && job.version != preliminary_version && report_to_send(job) != nullptr &&
         !is_recall(job) && hl7::can_have_document(hl7::unsealed(job.record.request.sealed));
}

Result<Outgoing> report_message(const DeliveryJob& job, const hl7::Feed& feed,
                                const LocalClock& clock, std::string pdf) {
  const TimeScale& dates = job.dates;
  if (job.version == protocol_message || job.version == not_cancelled_message ||
      (!job.version && is_ended_unread(job.record.state))) {
    return order_message(job, feed, clock);
  }
  if (is_recall(job)) return recall_notice(job, feed, clock);
  const Report* report = report_to_send(job);
  if (report == nullptr) {
    return Error{Errc::not_found, "no report version " + std::to_string(job.version.value)};
  }
  hl7::ReportContent content;
  content.event = event_of(*report);
  content.message_id = message_id(job);
  content.exam_number = job.exam_number;
  content.sent_at = clock.at(dates.utc(report->at));
  content.exam_time = exam_time(job.record, dates, clock);
  content.reader = clinician(job.author, job.author_rpps);
  set_texts(job.record, *report, feed, content);
  if (is_version(report->kind)) {
    content.signed_at = content.sent_at;
    if (feed.cda) content.document = document_of(job, *report);
    for (const auto& [name, rpps] : hl7::co_authors(content.text, {job.author, job.author_rpps}))
      content.co_authors.push_back(clinician(name, rpps));
    content.document.images_at = clock.at(dates.utc(job.record.images_at));
    content.document.pdf = std::move(pdf);
    if (is_provisional(job.record)) make_provisional(job.record, *report, content);
  }
  return build(job.record, std::move(content), feed, history_of(job.record, *report, feed));
}

}  // namespace vigie::delivery
