#include "messages/workflow/labels.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "messages/replies/exam.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::presentation {
namespace {

constexpr std::array<std::string_view, group_count> group_names = {
    "state",   "progress", "urgency", "modality", "region",   "side",    "age",         "flag",
    "context", "task",     "purpose", "report",   "delivery", "role",    "skill",       "filter",
    "mode",    "shift",    "service", "code",     "study",    "verdict", "concern",     "event",
    "action",  "effect",   "field",   "link",     "check",    "wait",    "instruction", "receipt"};

/// Events whose name is not already plain English.
constexpr std::pair<EventKind, std::string_view> english_events[] = {
    {EventKind::request_refused_by_rule, "refused automatically"},
    {EventKind::exam_relaxed, "search for a reader widened"},
    {EventKind::exam_without_reader, "no reader available"},
    {EventKind::read_offered, "offered"},
    {EventKind::read_accepted, "reading started"},
    {EventKind::read_declined, "offer declined"},
    {EventKind::read_released, "returned to the queue"},
    {EventKind::lease_expired, "reservation expired"},
    {EventKind::report_preliminary, "preliminary report"},
    {EventKind::report_validated, "report signed"},
    {EventKind::report_late, "late report"},
    {EventKind::late_settled, "late report settled"},
    {EventKind::delivery_owed, "delivery pending"},
    {EventKind::delivery_acked, "delivery acknowledged"},
    {EventKind::site_unreachable, "centre unreachable"},
    {EventKind::site_reachable, "centre reachable again"},
    {EventKind::protocol_acked, "protocol acknowledged"},
    {EventKind::urgency_set, "urgency changed"},
    {EventKind::exam_held, "put on hold"},
    {EventKind::read_suspended, "set aside"},
    {EventKind::images_wanted, "more images requested"},
    {EventKind::read_taken_over, "taken over by the duty head"},
    {EventKind::exam_directed, "assigned by the duty head"},
    {EventKind::cancel_asked, "cancellation requested"},
    {EventKind::cancel_refused, "cancellation refused"},
    {EventKind::result_told, "result given by phone"},
    {EventKind::critical_acked, "critical result acknowledged"},
    {EventKind::read_asked, "another reading requested"},
    {EventKind::child_read, "opinion available"},
    {EventKind::duty_lost, "duty head unreachable"},
    {EventKind::ai_received, "AI result received"},
    {EventKind::site_set, "centre capacity changed"},
    {EventKind::shift_set, "roster changed"},
    {EventKind::exam_bypassed, "sent to the readers without a protocol"},
    {EventKind::set_aside_asked, "reader asked to take a P0"},
    {EventKind::change_acked, "change acknowledged"},
    {EventKind::message_posted, "new message"},
    {EventKind::acquisition_reported, "exam performed, images awaited"},
    {EventKind::study_linked, "images linked"},
    {EventKind::study_unlinked, "IMAGES UNLINKED"},
    {EventKind::study_gone, "IMAGES DELETED from the PACS"},
    {EventKind::study_dismissed, "images dismissed"},
    {EventKind::images_unrequested, "images without a request"},
    {EventKind::studies_changed, "list of images without a request changed"},
    {EventKind::exam_copied, "taken into the local room"},
    {EventKind::exam_moved, "being moved to the shared room"},
    {EventKind::exam_imported, "received from a local room"},
    {EventKind::exam_removed, "moved to the shared room"},
    {EventKind::read_twice, "EXAM READ TWICE"},
    {EventKind::message_refused, "HL7 message refused after the return"},
    {EventKind::order_updated, "request updated"},
    {EventKind::warning_received, "WARNING from the hospital after the protocol"},
    {EventKind::order_refused, "HL7 MESSAGE REFUSED"},
    {EventKind::refusals_changed, "list of refused messages changed"},
    {EventKind::resend_needed, "messages must be resent"},
    {EventKind::resend_confirmed, "resending confirmed"},
    {EventKind::report_opened, "report opened by the hospital"},
    {EventKind::text_received, "new information from the hospital"},
    {EventKind::report_held, "text stored, NOT SENT"},
    {EventKind::report_outdated, "REPORT SUSPENDED, the order has changed"},
    {EventKind::report_confirmed, "report confirmed for the changed order"},
    {EventKind::resend_asked, "resend requested"}};

const Label* find_label(Group group, std::string_view name) {
  const auto all = catalogue();
  const auto at = std::ranges::find_if(
      all, [&](const Label& one) { return one.group == group && one.name == name; });
  return at == all.end() ? nullptr : &*at;
}

EventKind event_named(std::string_view name) {
  for (std::size_t number = 1; number < event_kind_count; ++number) {
    const auto kind = static_cast<EventKind>(number);
    if (name_of(kind) == name && !french_of(kind).empty()) return kind;
  }
  return EventKind::none;
}

/// "task opened" of "TaskOpened".
std::string label_from_name(std::string_view name) {
  std::string words;
  for (const char c : name) {
    const bool is_capital = c >= 'A' && c <= 'Z';
    if (is_capital && !words.empty()) words += ' ';
    words += is_capital ? static_cast<char>(c - 'A' + 'a') : c;
  }
  return words;
}

std::string event_label(EventKind kind, Language language) {
  if (language == Language::french) {
    // Without the console's hint in brackets and its colon.
    const std::string_view french = french_of(kind);
    return std::string(french.substr(0, std::min(french.find(" ("), french.find(" :"))));
  }
  for (const auto& [known, english] : english_events) {
    if (known == kind) return std::string(english);
  }
  return label_from_name(name_of(kind));
}

}  // namespace

std::string_view name_of(Group group) { return group_names[static_cast<std::size_t>(group)]; }

std::string label(Group group, std::string_view name, Language language) {
  if (group == Group::event) {
    const EventKind kind = event_named(name);
    return kind == EventKind::none ? std::string(name) : event_label(kind, language);
  }
  const Label* known = find_label(group, name);
  if (!known) return std::string(name);
  return std::string(language == Language::french ? known->french : known->english);
}

bool has_label(Group group, std::string_view name) {
  return group == Group::event ? event_named(name) != EventKind::none
                               : find_label(group, name) != nullptr;
}

Emphasis emphasis_of(Group group, std::string_view name) {
  const Label* known = find_label(group, name);
  return known ? known->emphasis : Emphasis::none;
}

std::string report_standing(const replies::ExamRow& exam, const replies::ReportRow& report) {
  const std::string kind = report.extras.name("kind", report.kind);
  if (report.held_as == ReportKind::addendum) return "held_addendum";
  if (report.held) return report.held_as == ReportKind::correction ? "held_correction" : "held";
  if (report.kind == ReportKind::late) {
    // A node also sends a stored report as preliminary, and the room does not learn of that.
    if (!report.sent_as) return exam.has(ExamFlag::read_twice) ? "late_unsure" : kind;
    return (report.replaced.value_or(false) ? "replaced_" : "late_") +
           report.extras.name("sent_as", *report.sent_as);
  }
  if (!report.version || report.kind == ReportKind::withdrawal) return kind;
  if (exam.has(ExamFlag::goes_preliminary)) return "sent_preliminary";
  const bool is_pending =
      report.kind == ReportKind::final_ && report.sent_as == replies::SentAs::preliminary;
  return is_pending ? "final_pending" : kind;
}

const replies::ReportRow* replaced_report(const replies::ExamDetail& exam) {
  const replies::ReportRow* newest = nullptr;
  for (const replies::ReportRow& report : exam.reports) {
    if (report.replaced.value_or(false)) newest = &report;
  }
  return newest;
}

Json labels_json() {
  Json all = Json::object();
  const auto add = [&](Group group, std::string_view name) {
    Json entry = {{"fr", label(group, name)}, {"en", label(group, name, Language::english)}};
    const Emphasis emphasis = emphasis_of(group, name);
    if (emphasis == Emphasis::warning) entry["emphasis"] = "warning";
    if (emphasis == Emphasis::safety) entry["emphasis"] = "safety";
    all[std::string(name_of(group))][std::string(name)] = std::move(entry);
  };
  for (const Label& one : catalogue()) add(one.group, one.name);
  for (std::size_t number = 1; number < event_kind_count; ++number) {
    const auto kind = static_cast<EventKind>(number);
    if (!french_of(kind).empty()) add(Group::event, name_of(kind));
  }
  return all;
}

}  // namespace vigie::presentation
