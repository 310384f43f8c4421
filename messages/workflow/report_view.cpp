#include "messages/workflow/report_view.hpp"

#include <algorithm>

#include "messages/hl7/reports/report_changes.hpp"
#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

std::vector<replies::TextRun> reply_runs(const std::vector<hl7::TextRun>& runs) {
  std::vector<replies::TextRun> out;
  for (const hl7::TextRun& run : runs) out.push_back({run.text, run.is_changed});
  return out;
}

std::vector<replies::ReportChange> changes_from(const std::vector<hl7::VersionText>& earlier,
                                                const replies::ReportRow& report) {
  std::vector<replies::ReportChange> changes;
  for (const hl7::ChangedPassage& passage : hl7::changed_passages(earlier, report.text)) {
    changes.push_back({passage.heading, reply_runs(passage.before), reply_runs(passage.after)});
  }
  return changes;
}

/// "côté GAUCHE → DROIT" of the room's "side: left -> right".
std::string change_label(const std::string& change, Language language) {
  const std::size_t colon = change.find(": "), arrow = change.find(" -> ");
  const std::string concern = change.substr(0, colon);
  std::string text = label(Group::concern, concern, language);
  for (const Group group : {Group::side, Group::modality, Group::region}) {
    if (concern != name_of(group) || arrow == change.npos) continue;
    const auto value = [&](const std::string& name) {
      return has_label(group, name) ? label(group, name, language) : "?";
    };
    text += ' ' + value(change.substr(colon + 2, arrow - colon - 2)) + " → " +
            value(change.substr(arrow + 4));
  }
  return text;
}

/// In a split report, all of a region leads if it has no conclusion. Otherwise a colleague's normal
/// conclusion would seem to cover it.
void add_region_parts(std::vector<replies::ReportPart>& parts, const RegionBlock& block,
                      bool is_split) {
  const std::vector<hl7::TypedSection> sections = hl7::typed_sections_of(block.text);
  bool leads_on = is_split && !hl7::has_conclusion(sections);
  for (const hl7::TypedSection& section : sections) {
    // The sections of a final addendum stay under its date.
    leads_on |= section.is_addendum && !sections.front().is_addendum;
    parts.push_back({support::join_filled({std::string(block.heading), section.heading}, " · "),
                     section.text, section.is_conclusion || section.is_addendum || leads_on});
  }
}

}  // namespace

std::vector<replies::ReportPart> report_parts(std::string_view text) {
  std::vector<replies::ReportPart> parts;
  const std::vector<RegionBlock> blocks = region_blocks(text);
  for (const RegionBlock& block : blocks) add_region_parts(parts, block, blocks.size() > 1);
  std::stable_partition(parts.begin(), parts.end(), [](const auto& part) { return part.leads; });
  return parts;
}

std::vector<replies::ReportChange> report_changes(const replies::ExamDetail& exam,
                                                  const replies::ReportRow& report) {
  if (report.kind != ReportKind::correction) return {};
  std::vector<hl7::VersionText> earlier;
  for (ReportVersion version{1}; version < report.version; version = next(version)) {
    const auto one = std::ranges::find(exam.reports, version, &replies::ReportRow::version);
    if (one != exam.reports.end()) earlier.push_back({one->kind, one->text});
  }
  return changes_from(earlier, report);
}

std::vector<replies::ReportChange> draft_changes(const replies::ReportRow& report) {
  if (report.draft.empty()) return {};
  return changes_from({{ReportKind::final_, report.draft}}, report);
}

std::string message_name(const replies::DeliveryRow& row, Language language) {
  if (row.version)
    return label(Group::delivery, "report", language) + ' ' + std::to_string(row.version.value);
  return label(Group::delivery, name_of(row.kind), language);
}

std::string outdated_warning(const replies::ReportRow& report, Language language) {
  const auto named = [&](const char* code, const std::string& values) {
    return values.empty() ? "" : label(Group::code, code, language) + ' ' + values;
  };
  std::vector<std::string> changes;
  for (const Concern one : report.outdated_by)
    changes.push_back(label(Group::concern, name_of(one), language));
  const std::string side =
      report.written_side ? label(Group::side, name_of(*report.written_side), language) : "";
  const std::string details = support::join_filled(
      {named("written_for", support::join_filled({report.written_for, side}, ", ")),
       named("outdated_by", support::join_filled(std::move(changes), ", "))},
      " ; ");
  return label(Group::code, "misses_change", language) +
         (details.empty() ? "" : " (" + details + ')');
}

std::string unread_images_warning(std::uint32_t images_read, Language language) {
  return label(Group::code, "images_read", language) +
         (language == Language::french ? " : " : ": ") + std::to_string(images_read);
}

std::string unsent_text_reason(Reason reason, Language language) {
  if (reason.why == Why::awaits_review || reason.why == Why::reviewed_text_changed ||
      reason.why == Why::cannot_countersign || reason.why == Why::side_unconfirmed ||
      reason.why == Why::withdrawal_needs_senior)
    return text_of(reason, language);
  if (reason.why == Why::kept_preliminary)
    return text_of(reason, language) + ". " + label(Group::code, "sign_again", language);
  if (reason.why != Why::request_changed || reason.about.size() < 2) return {};
  std::vector<std::string> changes;
  for (const std::string& change : support::split(reason.about[1], ";"))
    changes.push_back(change_label(change.substr(change.starts_with(' ') ? 1 : 0), language));
  reason.about[1] = support::join(changes, ", ");
  return text_of(reason, language);
}

}  // namespace vigie::presentation
