// Has the order changed? Levels up to 12 answered that separately for each path.
#include <algorithm>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room::replay {

std::optional<Reason> changes_since(Level level, const Exam& exam, std::uint32_t revision) {
  if (revision == 0 || !levels::holds_outdated_text(level)) return std::nullopt;
  // After the protocol each stop has one item. If any is missing, the request counts as changed.
  std::int64_t unseen = std::int64_t{exam.stops.revision()} - revision;
  std::optional<FedTime> since;
  for (auto item = exam.timeline.rbegin(); item != exam.timeline.rend() && unseen > 0; ++item) {
    if (is_event(*item, EventKind::procedure_changed)) since = item->at;
    if (is_stop(*item) || is_event(*item, EventKind::text_received)) --unseen;
  }
  if (unseen == 0 && !since) return std::nullopt;
  std::string names, details;
  for (const Concern concern : list_of(bearing_on_report)) {
    const std::string name(name_of(concern));
    const auto newest = std::find_if(exam.notes.rbegin(), exam.notes.rend(), [&](const Note& n) {
      return n.event == static_cast<std::uint8_t>(EventKind::procedure_changed) && n.at >= since &&
             n.text.starts_with(name);
    });
    if (newest == exam.notes.rend()) continue;
    names += (names.empty() ? "" : ",") + name;
    // A session remembers its answers, so they hold no free text of an order.
    details +=
        (details.empty() ? "" : "; ") + (concern == Concern::procedure ? name : newest->text);
  }
  if (names.empty()) names = details = name_of(Concern::other);
  return Reason{Why::request_changed, {names, details}};
}

bool may_be_outdated(Level level, const Exam& exam, const Report& text) {
  if (!levels::holds_outdated_text(level) || levels::binds_texts(level)) return false;
  bool is_unseen = false;
  for (const TimelineItem& item : exam.timeline) {
    const auto kind = static_cast<EventKind>(item.event);
    const bool is_shown = kind == EventKind::read_accepted || kind == EventKind::change_acked;
    if (is_shown && item.by == text.author && item.at <= text.at) is_unseen = false;
    if (kind == EventKind::procedure_changed) is_unseen = true;
  }
  return is_unseen;
}

bool misses_change(const Exam& exam, const Report& report) {
  bool is_missed = false;
  for (const TimelineItem& item : exam.timeline) {
    // All that one import brings has the same index.
    const bool is_before =
        item.index == report.index ? item.at <= report.at : item.index < report.index;
    if (is_event(item, EventKind::procedure_changed)) is_missed = true;
    if (is_event(item, EventKind::change_acked) && is_before) is_missed = false;
  }
  return is_missed;
}

bool has_order_changed_since(const Exam& exam, const Report& text) {
  return has_event(exam, EventKind::procedure_changed, text.index);
}

bool has_news_since_submission(const Exam& exam) {
  return has_event(exam, EventKind::procedure_changed, exam.submission.since) ||
         has_event(exam, EventKind::images_added, exam.submission.since);
}

bool is_outdated_region(const State& state, const Exam& exam, const RegionText& region) {
  if (region.text.basis.is_set) return false;
  if (has_event(exam, EventKind::procedure_changed, region.text.index)) return true;
  // An imported text has the index of its import, which does not say when it was written. But its
  // signed child exam still has the request of that time.
  const Exam* child = state.exams().find(region.reading);
  if (!child || !has_event(*child, EventKind::exam_imported)) return false;
  const Report* answer = answer_of(*child);
  const bool is_as_signed =
      answer && answer->index == region.text.index && answer->at == region.text.at;
  return is_as_signed && has_event(exam, EventKind::procedure_changed) &&
         is_other_exam(state, exam, *child);
}

bool is_other_exam(const State& state, const Exam& exam, const Exam& local) {
  const Request &one = exam.request, &other = local.request;
  if (is_another(one.patient_key, other.patient_key)) return true;
  if (are_two_patients(state, one, other)) return true;
  if (one.side != other.side) return true;
  // A value that only one of them states is no difference.
  const bool names_modalities =
      one.modality != Modality::unknown && other.modality != Modality::unknown;
  if (names_modalities && one.modality != other.modality) return true;
  if (one.procedure.empty() || other.procedure.empty()) return false;
  // A copy and its original that only changed quietly have two names for one procedure.
  const bool is_copy = levels::assesses_changes(state.scalars().level) && local.local.shared;
  const bool is_amended = was_amended(exam) || was_amended(local);
  if (is_copy && !is_amended) return false;
  return one.procedure != other.procedure;
}

bool has_same_values(const Exam& exam, const Exam& local) {
  const Request &one = exam.request, &other = local.request;
  constexpr Concerns outside_payload = Concerns::of(
      Concern::side, Concern::procedure, Concern::modality, Concern::region, Concern::urgency);
  if (!exam.stops.all.without(outside_payload).empty() &&
      order_version(one) != order_version(other))
    return false;
  return one.side == other.side && one.procedure == other.procedure &&
         one.modality == other.modality && one.region == other.region;
}

}  // namespace vigie::room::replay
