#include "messages/workflow/order_view.hpp"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/clinical/hazard.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

using hl7::ContextItem;
using replies::HazardStatus;
using replies::OrderView;

/// A view, with the values behind its lines until the stop has been chosen among them.
struct Arrangement : OrderView {
  Language language = Language::french;
  hl7::ContextItems changed;
  Concerns stopped = {};           ///< of the changes that have moved to `stop`
  hl7::ContextItems hazard_items;  ///< one for each of `hazards`

  std::string words(const char* french, const char* other) const {
    return language == Language::french ? french : other;
  }
};

replies::HazardRow hazard_row(const clinical::Hazard& hazard, const ContextItem& item,
                              Language language) {
  using enum clinical::Presence;
  // "Iode : choc" still needs "allergie" before it.
  const bool is_label =
      hazard.kind == clinical::HazardKind::allergy
          ? hl7::capitals(item.label).find("ALLERG") != std::string::npos
          : item.code == hl7::observation_code || clinical::kind_named(item.label) == hazard.kind;
  return {.kind = std::string(name_of(hazard.kind)),
          .status = hazard.presence() == present  ? HazardStatus::present
                    : hazard.presence() == absent ? HazardStatus::absent
                                                  : HazardStatus::unknown,
          .code = std::string(hl7::code_of(hazard.kind)),
          .label = std::string(is_label ? hl7::in_language(item.label, language) : ""),
          .text = sentence_of(statement_of(is_label ? without_label(item) : item), language),
          .notes = hazard.notes,
          .dated = item_time_text(item, language)};
}

/// The exam's name or side already says it.
bool repeats_heading(const hl7::ContextItem& item, const auto& exam) {
  if (item.code == "region") {
    return exam.region != Region::unknown && hl7::region_of_code(item.text) == exam.region;
  }
  return item.code == "side" &&
         hl7::capitals(item.text) == "COTE " + label(Group::side, name_of(exam.side));
}

void place_item(const hl7::ContextItem& item, Arrangement& view) {
  const std::string text = hl7::readable_text(item, view.language);
  if (text.empty()) return;
  if (item.code == "question") return view.question.push_back(text);
  if (item.code == hl7::changed_code) return view.changed.push_back(item);
  if (item.code == "other" || item.code == "earlier") return view.other.push_back(text);
  if (item.code == "region" && text.find_first_not_of("0123456789") == text.npos) {
    return view.other.push_back(view.words("Code de la région : ", "Region code: ") + text);
  }
  const bool is_warning =
      emphasis_of(Group::context, item.code) != Emphasis::none && item.code != "document";
  (is_warning ? view.warnings : view.items).push_back({item.code, text});
}

Arrangement arranged_payload(const auto& exam, Language language) {
  const hl7::Sealed payload = hl7::unsealed(exam.sealed);
  Arrangement view;
  view.language = language;
  std::vector<clinical::Hazard> hazards = hl7::hazards_of(payload, exam.age_class);
  std::ranges::stable_sort(hazards, std::greater{}, &clinical::Hazard::grade);
  std::set<std::size_t> shown;
  for (const clinical::Hazard& hazard : hazards) {
    view.hazard_items.push_back(hl7::item_of(hazard, payload));
    view.hazards.push_back(hazard_row(hazard, view.hazard_items.back(), language));
    if (!hazard.is_mention) shown.insert(hazard.item);
  }
  for (std::size_t i = 0; i < payload.context.size(); ++i) {
    const hl7::ContextItem& item = payload.context[i];
    if (shown.contains(i) || hl7::is_emptied(item) || repeats_heading(item, exam)) continue;
    place_item(item, view);
  }
  const std::string asked = hl7::procedure_words(payload.procedure);
  if (!asked.empty() && asked != hl7::procedure_words(exam.procedure)) {
    view.items.push_back({"procedure", asked});
  }
  if (payload.cut && !std::ranges::contains(view.warnings, "cut", &replies::OrderItem::code)) {
    view.warnings.push_back(
        {"cut", view.words("Une partie de la demande manque : appelez l'hôpital.",
                           "A part of the request is missing: phone the hospital.")});
  }
  return view;
}

Concern concern_of_change(const ContextItem& change) {
  const bool is_hazard =
      change.label == hl7::label_of_code("precaution") || clinical::kind_named(change.label);
  return is_hazard ? Concern::hazard : changed_attribute(change);
}

ContextItem noted_value(Concern attribute, std::string_view value, Language language) {
  if (value.empty() || value == "unknown") return {};
  if (attribute == Concern::side) return hl7::as_item(label(Group::side, value, language));
  if (attribute == Concern::modality) return hl7::as_item(label(Group::modality, value, language));
  return hl7::as_item(attribute == Concern::region ? label(Group::region, value, language)
                                                   : hl7::procedure_words(value));
}

/// The room's note "side: left -> right". A client may change an attribute and leave the payload.
void add_noted_change(std::string_view note, std::string_view procedure, Arrangement& view) {
  const std::size_t colon = note.find(": "), arrow = note.find(" -> ");
  if (arrow == note.npos || colon >= arrow) return;
  const auto before = note.substr(colon + 2, arrow - colon - 2), after = note.substr(arrow + 4);
  // Only the code differs, which the payload's own record shows.
  if (hl7::procedure_words(before) == hl7::procedure_words(after)) return;
  for (const auto& row : hl7::attribute_labels) {
    if (note.substr(0, colon) != name_of(row.first)) continue;
    const auto change = [&](Language language) {
      return hl7::change_item(row.second, noted_value(row.first, before, language),
                              noted_value(row.first, after, language));
    };
    const auto is_same = [&](const ContextItem& one) {
      return one == change(view.language) ||
             hl7::capitals(stored_text(one)) ==
                 hl7::capitals(stored_text(change(Language::french)));
    };
    // A later change of injection or region rewords the procedure without a note of its own.
    if (row.first != Concern::procedure || after == procedure) {
      std::erase_if(view.changed, is_same);
      view.changed.push_back(change(view.language));
    } else if (std::ranges::none_of(view.changed, is_same)) {
      view.changed.insert(view.changed.begin(), change(view.language));
    }
  }
}

/// An added hazard is given its own line, which has its notes. Records have no time, so the hazard
/// of an earlier stop is listed too, after the newer ones.
std::string stop_line(const ContextItem& change, const Arrangement& view) {
  for (std::size_t i = 0; i < view.hazards.size(); ++i) {
    const ContextItem added = hl7::change_item(hl7::label_of_code(view.hazards[i].code), {},
                                               statement_of(view.hazard_items[i]));
    if (sentence_of(change) == sentence_of(added))
      return view.words("AJOUTÉ · ", "ADDED · ") + hazard_line(view.hazards[i], view.language);
  }
  return sentence_of(change, view.language);
}

/// Moves the changes that are about `concern` to the stop: of an attribute, only the last.
bool stop_for_changes(Concern concern, Arrangement& view) {
  const bool is_list =
      Concerns::of(Concern::hazard, Concern::patient, Concern::other).contains(concern);
  for (std::size_t i = view.changed.size();
       i-- > 0 && (is_list || !view.stopped.contains(concern));) {
    if (concern_of_change(view.changed[i]) != concern) continue;
    view.stopped.add(concern);
    view.stop.push_back(stop_line(view.changed[i], view));
    view.changed.erase(view.changed.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return view.stopped.contains(concern);
}

bool stop_for_warnings(Concern concern, Arrangement& view) {
  constexpr std::pair<Concern, std::string_view> codes[] = {{Concern::set_aside, "unapplied"},
                                                            {Concern::set_aside, "outdated"},
                                                            {Concern::cancellation, "cancelled"},
                                                            {Concern::status, "status"},
                                                            {Concern::status, "stay"},
                                                            {Concern::status, "hold"},
                                                            {Concern::status, "wanted"},
                                                            {Concern::patient, "identity"}};
  return std::erase_if(view.warnings, [&](const replies::OrderItem& item) {
           if (!std::ranges::contains(codes, std::pair(concern, std::string_view(item.code))))
             return false;
           view.stop.push_back(label(Group::context, item.code, view.language) +
                               view.words(" : ", ": ") + item.text);
           return true;
         }) > 0;
}

/// For a hazard that came without a record of the change, and a side that is disputed.
bool stop_for_hazards(Concern concern, Arrangement& view) {
  const std::size_t count = view.stop.size();
  for (std::size_t i = 0; i < view.hazards.size(); ++i) {
    const ContextItem& item = view.hazard_items[i];
    if (concern == Concern::hazard && view.hazards[i].status != HazardStatus::absent) {
      view.stop.push_back(hazard_line(view.hazards[i], view.language));
    } else if (is_side_warning(item) || item.remark == hl7::Remark::side_in_text) {
      view.stop.push_back(view.hazards[i].text);
    }
  }
  return view.stop.size() > count;
}

/// Of the changes that have not moved to the stop.
std::vector<std::string> take_change_lines(Arrangement& view) {
  std::vector<std::string> lines;
  for (const ContextItem& one : std::exchange(view.changed, {}))
    lines.push_back(sentence_of(one, view.language));
  return lines;
}

/// Every concern gets a line, if only its name.
/// @param lacks_record A hazard has stopped the exam without a record among the changes.
void describe_stop(Concerns concerns, Arrangement& view, bool lacks_record = false) {
  if (concerns == Concerns{}) {  // a stop from below level 10 has none
    view.stop = take_change_lines(view);
    return;
  }
  constexpr auto in_wording = Concerns::of(Concern::modality, Concern::region, Concern::injection);
  const bool is_set_aside = concerns.contains(Concern::set_aside);
  const bool has_message = is_set_aside && stop_for_warnings(Concern::set_aside, view);
  for (const Concern concern : list_of(concerns)) {
    if (concern == Concern::hazard && lacks_record && stop_for_hazards(concern, view)) continue;
    bool is_worded = stop_for_changes(concern, view);
    is_worded |= stop_for_warnings(concern, view);
    if (in_wording.contains(concern)) is_worded |= stop_for_changes(Concern::procedure, view);
    if (!is_worded && concern == Concern::hazard) is_worded = stop_for_hazards(concern, view);
    if (concern == Concern::side) is_worded |= stop_for_hazards(concern, view);
    if (is_worded || has_message || (concern == Concern::set_aside && !view.stop.empty())) continue;
    view.stop.push_back(view.words("À vérifier : ", "To be checked: ") +
                        label(Group::concern, name_of(concern), view.language));
  }
  for (const replies::OrderItem& item : view.items) {
    if (is_set_aside && item.code == "performed")
      view.stop.push_back(view.words("Réalisé : ", "Performed: ") + item.text);
  }
}

}  // namespace

OrderView order_view(const replies::ExamDetail& exam, Language language) {
  Arrangement view = arranged_payload(exam, language);
  for (const replies::NoteRow& note : exam.notes) {
    if (note.event == EventKind::procedure_changed)
      add_noted_change(note.text, exam.procedure, view);
  }
  Concerns pending;
  for (const Concern concern : exam.unacked) {
    if (!exam.only_new_text) pending.add(concern);
  }
  for (const Concern concern : exam.unreviewed) pending.add(concern);
  const bool lacks_record =
      std::ranges::count(exam.notes, name_of(Concern::hazard), &replies::NoteRow::text) >
      std::ranges::count(view.changed, Concern::hazard, concern_of_change);
  if ((exam.has(ExamFlag::unacked_change) && !exam.only_new_text) ||
      (exam.has(TaskKind::review_change) &&
       std::ranges::none_of(exam.tasks, &replies::TaskRow::only_new_text)))
    describe_stop(pending, view, lacks_record);
  view.changes = take_change_lines(view);
  return view;
}

OrderView order_view(const ExamCard& card, Language language) {
  Arrangement view = arranged_payload(card, language);
  if (has(card.flags, ExamFlag::unacked_change)) describe_stop(card.unacked, view);
  view.changes = take_change_lines(view);
  return view;
}

std::string hazard_line(const replies::HazardRow& hazard, Language language) {
  std::string line =
      hazard.label.empty() ? label(Group::context, hazard.code, language) : hazard.label;
  line += (language == Language::french ? " : " : ": ") + hazard.text;
  for (const std::string& note : hazard.notes) line += " (" + note + ')';
  return support::join_filled({line, hazard.dated}, ", ");
}

}  // namespace vigie::presentation
