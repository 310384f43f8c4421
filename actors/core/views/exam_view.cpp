#include "actors/core/views/exam_view.hpp"

#include <algorithm>

#include "actors/core/room/local_room.hpp"
#include "actors/core/views/studies_view.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "messages/types/utf8.hpp"

namespace vigie::views {
namespace {

Json epoch_of(const Epoch& epoch) { return {{"origin", epoch.origin}, {"index", epoch.index}}; }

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
std::string_view sent_as(const Exam& e, const Report& report) {
  const bool is_late = report.kind == ReportKind::late;
  if (!was_sent_as_preliminary(e, report)) {
    const bool was_version = has_local_event(e, report, EventKind::report_validated) ||
                             has_local_event(e, report, EventKind::report_revised);
    return is_late && was_version ? "final" : "";
  }
  const bool awaits_final = std::ranges::any_of(e.deliveries, [&](const Delivery& line) {
    return line.version == report.version && line.state != DeliveryState::acked;
  });
  return is_late || e.local.room || awaits_final ? "preliminary" : "";
}

/// Only of the texts that the hospital may act on: a late one has its own warning.
bool warns_of_missed_change(const Exam& e, const Report& report) {
  const bool counts = report.kind == ReportKind::preliminary
                          ? is_open(e)
                          : is_version(report.kind) && report.kind != ReportKind::withdrawal;
  return counts && misses_change(e, report);
}

/// The newest text that the hospital has was written without knowing a change of the order.
bool has_outdated_report(const Exam& e) {
  const Report* newest = nullptr;
  for (const Report& report : e.reports) {
    const bool is_sent = report.version.value > 0 || report.kind == ReportKind::preliminary;
    if (is_sent && (!newest || report.version >= newest->version)) newest = &report;
  }
  return newest && warns_of_missed_change(e, *newest);
}

Json tasks_of(const View& v, const Exam& e) {
  Json tasks = Json::array();
  for (const Task& t : e.tasks) {
    tasks.push_back({{"task", name_of(t.kind)},
                     {"owner", name_of(owner_of(t.kind))},
                     {"due_at", v.when(t.due)},
                     {"overdue", t.is_overdue}});
  }
  return tasks;
}

/// The question and the answer of each child exam that is still in the room.
Json opinions_of(const View& v, const Exam& parent) {
  Json opinions = Json::array();
  for (const ExamId id : parent.children) {
    const Exam* child = v.state.exams().find(id);
    if (!child) continue;
    const auto question = std::ranges::find(
        child->notes, static_cast<std::uint8_t>(EventKind::read_asked), &Note::event);
    const bool has_question = question != child->notes.end();
    const auto answer = std::ranges::find(child->reports, ReportKind::final_, &Report::kind);
    const bool has_answer = answer != child->reports.end();
    opinions.push_back({{"exam", exam_number(v.directory, id)},
                        {"purpose", name_of(child->purpose)},
                        {"state", name_of(child->state)},
                        {"question", has_question ? question->text : std::string()},
                        {"asked_by", v.person(has_question ? question->by : PersonId{})},
                        {"reader", v.person(child->reader)},
                        {"text", has_answer ? answer->text : std::string()},
                        {"at", v.when(child->signed_at)}});
  }
  return opinions;
}

/// By addressee; those without an unread message are left out.
Json unread_counts(const Exam& e) {
  Json counts = Json::object();
  for (const ExamMessage& message : e.messages) {
    const std::string to(name_of(message.to));
    if (is_unread(e, message)) counts[to] = counts.value(to, 0) + 1;
  }
  return counts;
}

Json messages_of(const View& v, const Exam& e) {
  Json messages = Json::array();
  for (const ExamMessage& m : e.messages) {
    Json read = Json::array();
    for (const ReadMark& mark : m.read) {
      read.push_back({{"by", v.person(mark.by)}, {"at", v.when(mark.at)}});
    }
    messages.push_back({{"message", std::to_string(m.id.value)},
                        {"from", v.person(m.from)},
                        {"role", name_of(m.role)},
                        {"to", name_of(m.to)},
                        {"at", v.when(m.at)},
                        {"text", m.text},
                        {"unread", is_unread(e, m)},
                        {"read", std::move(read)}});
  }
  return messages;
}

}  // namespace

Json flags_of(ExamFlag flags) {
  static constexpr std::pair<ExamFlag, const char*> names[] = {
      {ExamFlag::modality_unknown, "modality_unknown"},
      {ExamFlag::identity_provisional, "identity_provisional"},
      {ExamFlag::bad_charset, "bad_charset"},
      {ExamFlag::no_agreement, "no_agreement"},
      {ExamFlag::exceptional, "exceptional"},
      {ExamFlag::partial, "partial"},
      {ExamFlag::reused_number, "reused_number"},
      {ExamFlag::amended, "amended"},
      {ExamFlag::late_report, "late_report"},
      {ExamFlag::undelivered, "undelivered"},
      {ExamFlag::asked_stat, "asked_stat"},
      {ExamFlag::urgency_mapped, "urgency_mapped"},
      {ExamFlag::phoned, "phoned"},
      {ExamFlag::pinned, "pinned"},
      {ExamFlag::critical, "critical"},
      {ExamFlag::cancel_asked, "cancel_asked"},
      {ExamFlag::unauthorised_modality, "unauthorised_modality"},
      {ExamFlag::over_quota, "over_quota"},
      {ExamFlag::overflow, "overflow"},
      {ExamFlag::instead_of_ultrasound, "instead_of_ultrasound"},
      {ExamFlag::bypassed, "bypassed"},
      {ExamFlag::announced, "announced"},
      {ExamFlag::other_patient, "other_patient"},
      {ExamFlag::urgency_lowered, "urgency_lowered"},
      {ExamFlag::unacked_change, "unacked_change"},
      {ExamFlag::local, "local"},
      {ExamFlag::goes_preliminary, "goes_preliminary"},
      {ExamFlag::moved, "moved"},
      {ExamFlag::reader_regulated, "reader_regulated"},
      {ExamFlag::read_twice, "read_twice"}};
  Json list = Json::array();
  for (const auto& [flag, name] : names) {
    if (has(flags, flag)) list.push_back(name);
  }
  return list;
}

Json exam_row(const View& v, const Exam& e) {
  const bool waits = e.state == ExamState::ready || e.state == ExamState::offered;
  Json row = {
      {"exam", exam_number(v.directory, e.id)},
      {"id", std::to_string(e.id.value)},
      {"establishment", v.establishment(e.request.establishment)},
      {"placer_order", e.request.key.number},
      {"order_authority", e.request.key.authority},
      {"accession", e.request.accessions.empty() ? std::string{} : e.request.accessions.front()},
      {"modality", name_of(e.request.modality)},
      {"region", name_of(e.request.region)},
      {"side", name_of(e.request.side)},
      {"procedure", e.request.procedure},
      {"urgency", name_of(e.urgency)},
      {"asked_urgency", name_of(e.request.asked)},
      {"state", name_of(e.state)},
      {"origin_site", v.site(e.origin_site)},
      {"reading_site", v.site(e.reading_site)},
      {"reader", v.person(e.reader)},
      {"epoch", epoch_of(e.epoch)},
      {"received_at", v.when(e.received_at)},
      {"ready_at", v.when(e.ready_at)},
      {"deadline_at", v.when(e.deadline)},
      {"wait_ms", waits ? (v.now - e.ready_at).value : 0},
      {"parent", e.parent ? exam_number(v.directory, e.parent) : std::string()},
      {"purpose", e.parent ? name_of(e.purpose) : std::string_view()},
      {"tasks", tasks_of(v, e)},
      {"flags", flags_of(e.flags)},
      {"unread_messages", unread_counts(e)}};
  if (has_outdated_report(e)) row["outdated_report"] = true;
  if (room::is_claimed_locally(e) && is_open(e)) {
    row["flags"].push_back("claimed_locally");
    row["claimed_until"] = v.when(e.reserved_until);
  }
  if (!has(e.flags, ExamFlag::local)) return row;
  row["local_exam"] = local_number_of(v, e);
  row["shared_exam"] = e.local.shared ? exam_number(v.directory, e.local.shared) : std::string();
  return row;
}

Json delivery_row(const View& v, const Exam& e, const Delivery& d) {
  static constexpr const char* outcomes[] = {"pending", "acked", "failed"};
  const Establishment* where = v.directory.establishment(e.request.establishment);
  const bool is_known = where && d.recipient < where->recipients.size();
  return {{"recipient", is_known ? where->recipients[d.recipient] : std::string{}},
          {"version", d.version.value},
          {"owner", v.site(d.owner)},
          {"state", outcomes[static_cast<std::size_t>(d.state) % 3]},
          {"since", v.when(d.since)},
          {"detail", d.detail}};
}

Json exam_detail(const View& v, const Exam& e) {
  Json row = exam_row(v, e);
  row["age_class"] = name_of(e.request.age_class);
  row["sealed"] = e.request.sealed;
  row["answers"] = e.answers;
  row["protocol"] = e.protocol;
  row["instructions"] = e.instructions;
  row["dose"] = e.dose;
  row["messages"] = messages_of(v, e);
  row["agreement"] = e.agreement;
  row["callback_phone"] = e.request.callback_phone;
  row["reason"] = reason_of(e, v.directory);
  row["given_to"] = day_service_of(e);
  row["generation"] = e.generation;
  row["message_id"] = e.message_id;
  row["images"] = e.images;
  row["studies"] = e.request.studies;
  row["accessions"] = e.request.accessions;
  row["priors"] = prior_uids(e);
  add_imaging(v, e, row);
  row["protocol_version"] = e.protocol_version;
  row["protocol_acked"] = e.protocol_acked;
  row["critical"] = e.critical;
  row["reserved_for"] = v.person(e.reserved_for);
  Json children = Json::array();
  for (const ExamId child : e.children) children.push_back(exam_number(v.directory, child));
  row["children"] = std::move(children);
  row["opinions"] = opinions_of(v, e);
  Json notes = Json::array();
  for (const Note& n : e.notes) {
    notes.push_back({{"at", v.when(n.at)},
                     {"event", name_of(static_cast<EventKind>(n.event))},
                     {"by", v.person(n.by)},
                     {"text", n.text}});
  }
  row["notes"] = std::move(notes);
  Json findings = Json::array();
  for (const Finding& f : e.findings) findings.push_back(finding_row(v, f));
  row["findings"] = std::move(findings);
  row["received_stamp"] = std::to_string(e.received_at.value);
  row["first_image_at"] = v.when(e.first_image_at);
  row["signed_at"] = v.when(e.signed_at);
  row["delivered_at"] = v.when(e.delivered_at);
  Json reports = Json::array();
  for (const Report& r : e.reports) {
    reports.push_back({{"report", std::to_string(r.id.value)},
                       {"version", r.version.value},
                       {"kind", name_of(r.kind)},
                       {"author", v.person(r.author)},
                       {"author_id", r.author.value},
                       {"site", v.site(r.site)},
                       {"at", v.when(r.at)},
                       {"index", r.index.value},
                       {"critical", r.critical},
                       {"settled", r.settled},
                       {"text", r.text},
                       {"is_utf8", is_utf8(r.text)}});
    if (warns_of_missed_change(e, r)) reports.back()["misses_change"] = true;
    if (const std::string_view how = sent_as(e, r); !how.empty()) {
      reports.back()["sent_as"] = how;
      reports.back()["replaced"] = r.kind == ReportKind::late && is_final(e.state);
    }
  }
  row["reports"] = std::move(reports);
  Json deliveries = Json::array();
  for (const Delivery& d : e.deliveries) deliveries.push_back(delivery_row(v, e, d));
  row["deliveries"] = std::move(deliveries);
  Json timeline = Json::array();
  for (const TimelineItem& t : e.timeline) {
    timeline.push_back({{"index", t.index.value},
                        {"at", v.when(t.at)},
                        {"event", name_of(static_cast<EventKind>(t.event))},
                        {"by", v.person(t.by)},
                        {"site", v.site(t.site)}});
  }
  row["timeline"] = std::move(timeline);
  return row;
}

}  // namespace vigie::views
