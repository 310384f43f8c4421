#include "actors/core/delivery/report_message.hpp"

#include <algorithm>
#include <array>
#include <utility>
#include <vector>

#include "actors/core/delivery/ledger.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/cda.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"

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

hl7::ReportHistory history_of(const Exam& exam, const Report& report, const hl7::Feed& feed) {
  if (report.kind == ReportKind::withdrawal) return {};
  hl7::ReportHistory out;
  out.misses_change = misses_change(exam, report);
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

hl7::Clinician clinician(const Directory* directory, PersonId id) {
  const Person* person = directory ? directory->person(id) : nullptr;
  return person ? clinician(person->name, person->rpps) : hl7::Clinician{};
}

/// In words, with its code: "TDM crâne sans injection (CRANE v2)".
std::string protocol_text(const Directory* directory, const std::string& code) {
  const Protocol* known = directory ? directory->protocol(code) : nullptr;
  return known && !known->name.empty() ? known->name + " (" + code + ")" : code;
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

void fill_notice(const Exam& exam, const Directory* directory, hl7::ReportContent& content) {
  content.reader = clinician(directory, exam.regulator);
  switch (content.event) {
    case hl7::ReportEvent::refused:
      set_ending_reason(exam, content);
      break;
    case hl7::ReportEvent::cannot_cancel:
      content.reason = is_final(exam.state) ? "Examen déjà interprété"
                                            : "Acquisition commencée : l'examen sera interprété";
      break;
    case hl7::ReportEvent::cancelled:
      content.reason = exam.reason;
      break;
    case hl7::ReportEvent::accepted:
      content.protocol = protocol_text(directory, exam.protocol);
      if (!exam.instructions.empty()) content.protocol += "\nConsignes : " + exam.instructions;
      break;
    case hl7::ReportEvent::preliminary:
      for (const Report& r : exam.reports) {
        if (r.kind != ReportKind::preliminary) continue;
        content.text = text_of(r);
        content.critical = r.critical;
        content.reader = clinician(directory, r.author);
      }
      break;
    case hl7::ReportEvent::validated:
    case hl7::ReportEvent::corrected:
    case hl7::ReportEvent::addendum:
    case hl7::ReportEvent::withdrawn:
      break;
  }
}

std::string_view name_of(hl7::ReportEvent event) {
  constexpr std::array<std::string_view, 9> names = {"accepted",      "refused",     "cancelled",
                                                     "cannot_cancel", "preliminary", "validated",
                                                     "corrected",     "addendum",    "withdrawn"};
  return names[static_cast<std::size_t>(event)];
}

/// The document that goes with a report version: which it is, and which it takes the place of.
hl7::ReportDocument document_of(const DeliveryJob& job, const Report& report) {
  const Exam& exam = job.record;
  hl7::ReportDocument out;
  out.series = document_series(job);
  out.version = document_version(exam, report);
  const auto earlier = before(exam, report);
  const bool follows_withdrawal = !earlier.empty() &&
                                  earlier.back()->kind == ReportKind::withdrawal &&
                                  document_version(exam, *earlier.back()) == out.version - 1;
  if (!follows_withdrawal) out.replaces = out.version - 1;
  out.hospital = exam.request.establishment;
  out.modality = exam.request.modality;
  out.accessions = exam.request.accessions;
  out.region = exam.request.region;
  out.dose = exam.dose;
  out.hospital_name = job.hospital.name;
  out.hospital_finess = job.hospital.number;
  return out;
}

/// Version 0: CR if the hospital asked for the cancellation, else OC.
Result<Outgoing> ending_message(const DeliveryJob& job, const TimeScale& dates,
                                const hl7::Feed& feed, const LocalClock& clock) {
  const Exam& exam = job.record;
  const bool was_asked = exam.state == ExamState::cancelled && exam.cancel_asked_at;
  hl7::ReportContent content;
  content.event = was_asked ? hl7::ReportEvent::cancelled : hl7::ReportEvent::refused;
  content.message_id = message_id(job);
  content.exam_number = job.exam_number;
  content.sent_at = clock.at(dates.utc(exam.state_since));
  content.exam_time = exam_time(exam, dates, clock);
  content.reader = clinician(job.author, job.author_rpps);
  set_ending_reason(exam, content);
  return build(exam, std::move(content), feed);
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

bool needs_pdf(const DeliveryJob& job, const hl7::Feed& feed) {
  return feed.cda_pdf && version_of(job.record, job.version) != nullptr &&
         hl7::can_have_document(hl7::unsealed(job.record.request.sealed));
}

Result<Outgoing> report_message(const DeliveryJob& job, const hl7::Feed& feed,
                                const LocalClock& clock, std::string pdf) {
  const TimeScale& dates = job.dates;
  if (!job.version && is_ended_unread(job.record.state)) {
    return ending_message(job, dates, feed, clock);
  }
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
    content.document.images_at = clock.at(dates.utc(job.record.images_at));
    content.document.pdf = std::move(pdf);
    if (is_provisional(job.record)) make_provisional(job.record, *report, content);
  }
  return build(job.record, std::move(content), feed, history_of(job.record, *report, feed));
}

Result<Outgoing> notice_message(const Exam& exam, std::string_view exam_number,
                                hl7::ReportEvent event, UtcTime at, const TimeScale& dates,
                                const hl7::Feed& feed, const LocalClock& clock,
                                const Directory* directory) {
  hl7::ReportContent content;
  content.event = event;
  std::int64_t became = exam.state_since.value;  // the same after the clock is corrected
  hl7::ReportHistory history;
  for (const Report& report : exam.reports) {  // a second preliminary report is another message
    const bool is_it =
        event == hl7::ReportEvent::preliminary && report.kind == ReportKind::preliminary;
    if (!is_it) continue;
    became = std::max(became, report.at.value);
    history = history_of(exam, report, feed);
  }
  std::string what = std::string(name_of(event)) + "@" + std::to_string(became);
  if (event == hl7::ReportEvent::accepted && exam.protocol_version > 1) {
    what += " protocol " + std::to_string(exam.protocol_version);  // a revision keeps the state
  }
  content.message_id = message_id(exam_number, {}, feed.name, what);
  content.exam_number = exam_number;
  content.sent_at = clock.at(at);
  content.exam_time = exam_time(exam, dates, clock);
  fill_notice(exam, directory, content);
  return build(exam, std::move(content), feed, history);
}

}  // namespace vigie::delivery
