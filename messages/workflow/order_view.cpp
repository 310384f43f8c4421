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
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {
namespace {

using replies::HazardStatus;
using replies::OrderView;

/// "Côté" of "Côté : gauche → droit"; empty if there is none.
std::string_view leading_label(std::string_view text) {
  const std::size_t end = text.find(hl7::after_label);
  return text.substr(0, end == text.npos ? 0 : end);
}

replies::HazardRow hazard_row(const clinical::Hazard& hazard) {
  using enum clinical::Presence;
  const std::string& text = hazard.text;
  std::string own(leading_label(text));
  // "Iode : choc" still needs "allergie" before it.
  const bool is_label = hazard.kind == clinical::HazardKind::allergy
                            ? hl7::capitals(own).find("ALLERG") != std::string::npos
                            : clinical::kind_named(own) == hazard.kind;
  return {.kind = std::string(name_of(hazard.kind)),
          .status = hazard.presence() == present  ? HazardStatus::present
                    : hazard.presence() == absent ? HazardStatus::absent
                                                  : HazardStatus::unknown,
          .code = std::string(hl7::code_of(hazard.kind)),
          .label = is_label ? own : "",
          .text = is_label ? text.substr(own.size() + hl7::after_label.size()) : text,
          .notes = hazard.notes,
          .dated = hazard.time};
}

/// The exam's name or side already says it.
bool repeats_heading(const hl7::ContextItem& item, const auto& exam) {
  if (item.code == "region") {
    return exam.region != Region::unknown && hl7::region_of_code(item.text) == exam.region;
  }
  return item.code == "side" &&
         hl7::capitals(item.text) == "COTE " + label(Group::side, name_of(exam.side));
}

void place_item(const hl7::ContextItem& item, OrderView& view) {
  const std::string text = hl7::readable_text(item);
  if (text.empty()) return;
  if (item.code == "question") return view.question.push_back(text);
  if (item.code == hl7::changed_code) return view.changes.push_back(text);
  if (item.code == "other" || item.code == "earlier") return view.other.push_back(text);
  if (item.code == "region" && text.find_first_not_of("0123456789") == text.npos) {
    return view.other.push_back("Code de la région : " + text);
  }
  const bool is_warning =
      emphasis_of(Group::context, item.code) != Emphasis::none && item.code != "document";
  (is_warning ? view.warnings : view.items).push_back({item.code, text});
}

OrderView arranged_payload(const auto& exam) {
  const hl7::Sealed payload = hl7::unsealed(exam.sealed);
  OrderView view;
  std::vector<clinical::Hazard> hazards = hl7::hazards_of(payload, exam.age_class);
  std::ranges::stable_sort(hazards, std::greater{}, &clinical::Hazard::grade);
  std::set<std::size_t> shown;
  for (const clinical::Hazard& hazard : hazards) {
    view.hazards.push_back(hazard_row(hazard));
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
  if (payload.cut && std::ranges::count(view.warnings, "cut", &replies::OrderItem::code) == 0) {
    view.warnings.push_back({"cut", "Une partie de la demande manque : appelez l'hôpital."});
  }
  return view;
}

/// The labels under which a payload records the changes of an attribute.
constexpr std::pair<Concern, std::string_view> attribute_labels[] = {
    {Concern::side, "Côté"},           {Concern::procedure, "Examen"},
    {Concern::modality, "Modalité"},   {Concern::region, "Région"},
    {Concern::injection, "Injection"}, {Concern::patient, "Patient"},
    {Concern::question, "Question"},   {Concern::urgency, "Urgence"},
    {Concern::patient, "Sexe"}};

Concern concern_of_change(std::string_view change) {
  const std::string_view subject = leading_label(change);
  for (const auto& [concern, known] : attribute_labels) {
    if (subject == known) return concern;
  }
  const bool is_hazard =
      subject == hl7::label_of_code("precaution") || clinical::kind_named(subject);
  return is_hazard ? Concern::hazard : Concern::other;
}

std::string noted_value(Concern attribute, std::string_view value) {
  if (value.empty() || value == "unknown") return "non précisé";
  if (attribute == Concern::side) return label(Group::side, value);
  if (attribute == Concern::modality) return label(Group::modality, value);
  return attribute == Concern::region ? label(Group::region, value) : hl7::procedure_words(value);
}

/// The room's note "side: left -> right". A client may change an attribute and leave the payload.
void add_noted_change(std::string_view note, std::string_view procedure,
                      std::vector<std::string>& changes) {
  const std::size_t colon = note.find(": "), arrow = note.find(" -> ");
  if (arrow == note.npos || colon >= arrow) return;
  for (const auto& [attribute, subject] : attribute_labels) {
    if (note.substr(0, colon) != name_of(attribute)) continue;
    const std::string line = std::string(subject) + " : " +
                             noted_value(attribute, note.substr(colon + 2, arrow - colon - 2)) +
                             " → " + noted_value(attribute, note.substr(arrow + 4));
    const auto is_same = [&](const auto& one) { return hl7::capitals(one) == hl7::capitals(line); };
    // A later change of injection or region rewords the procedure without a note of its own.
    if (attribute != Concern::procedure || note.substr(arrow + 4) == procedure) {
      std::erase_if(changes, is_same);
      changes.push_back(line);
    } else if (std::ranges::none_of(changes, is_same)) {
      changes.insert(changes.begin(), line);
    }
  }
}

/// Moves the changes that are about `concern` to the stop: of an attribute, only the last.
bool stop_for_changes(Concern concern, OrderView& view) {
  const auto is_about = [&](const std::string& line) { return concern_of_change(line) == concern; };
  const bool is_list =
      Concerns::of(Concern::hazard, Concern::patient, Concern::other).contains(concern);
  for (std::size_t i = view.changes.size(); i-- > 0;) {
    if (!is_list && std::ranges::any_of(view.stop, is_about)) break;
    if (!is_about(view.changes[i])) continue;
    view.stop.push_back(view.changes[i]);
    view.changes.erase(view.changes.begin() + static_cast<std::ptrdiff_t>(i));
  }
  return std::ranges::any_of(view.stop, is_about);
}

bool stop_for_warnings(Concern concern, OrderView& view) {
  constexpr std::pair<Concern, std::string_view> codes[] = {{Concern::set_aside, "unapplied"},
                                                            {Concern::set_aside, "outdated"},
                                                            {Concern::cancellation, "cancelled"},
                                                            {Concern::status, "status"},
                                                            {Concern::status, "stay"},
                                                            {Concern::status, "hold"},
                                                            {Concern::status, "wanted"},
                                                            {Concern::patient, "identity"}};
  return std::erase_if(view.warnings, [&](const replies::OrderItem& item) {
           if (std::ranges::count(codes, std::pair(concern, std::string_view(item.code))) == 0)
             return false;
           view.stop.push_back(label(Group::context, item.code) + " : " + item.text);
           return true;
         }) > 0;
}

/// For a hazard that came without a record of the change, and a side that is disputed.
bool stop_for_hazards(std::string_view start, OrderView& view) {
  const std::size_t count = view.stop.size();
  for (const replies::HazardRow& hazard : view.hazards) {
    if (hazard.status == HazardStatus::absent || !hazard.text.starts_with(start)) continue;
    view.stop.push_back(start.empty() ? hazard_line(hazard) : hazard.text);
  }
  return view.stop.size() > count;
}

/// "Allergie : non précisé → iode" becomes that hazard's own line, which has its notes. Records
/// have no time, so the hazard of an earlier stop is listed too, after the newer ones.
void word_new_hazards(OrderView& view) {
  for (const replies::HazardRow& hazard : view.hazards) {
    const std::string ending =
        " : non précisé → " + support::join_filled({hazard.label, hazard.text}, hl7::after_label);
    for (std::string& line : view.stop) {
      if (line == std::string(hl7::label_of_code(hazard.code)) + ending)
        line = "AJOUTÉ · " + hazard_line(hazard);
    }
  }
}

/// Every concern gets a line, if only its name.
/// @param lacks_record A hazard has stopped the exam without a record among the changes.
void word_stop(Concerns concerns, OrderView& view, bool lacks_record = false) {
  if (concerns == Concerns{}) {  // below level 10, the room does not say why
    view.stop = std::exchange(view.changes, {});
    return;
  }
  constexpr auto in_wording = Concerns::of(Concern::modality, Concern::region, Concern::injection);
  const bool is_set_aside = concerns.contains(Concern::set_aside);
  const bool has_message = is_set_aside && stop_for_warnings(Concern::set_aside, view);
  for (const Concern concern : list_of(concerns)) {
    if (concern == Concern::hazard && lacks_record && stop_for_hazards({}, view)) continue;
    bool is_worded = stop_for_changes(concern, view);
    is_worded |= stop_for_warnings(concern, view);
    if (in_wording.contains(concern)) is_worded |= stop_for_changes(Concern::procedure, view);
    if (!is_worded && concern == Concern::hazard) is_worded = stop_for_hazards({}, view);
    if (concern == Concern::side) is_worded |= stop_for_hazards(hl7::side_warning, view);
    if (is_worded || has_message || (concern == Concern::set_aside && !view.stop.empty())) continue;
    view.stop.push_back("À vérifier : " + label(Group::concern, name_of(concern)));
  }
  for (const replies::OrderItem& item : view.items) {
    if (is_set_aside && item.code == "performed") view.stop.push_back("Réalisé : " + item.text);
  }
  word_new_hazards(view);
}

}  // namespace

OrderView order_view(const replies::ExamDetail& exam) {
  OrderView view = arranged_payload(exam);
  for (const replies::NoteRow& note : exam.notes) {
    if (note.event == EventKind::procedure_changed)
      add_noted_change(note.text, exam.procedure, view.changes);
  }
  Concerns pending;
  for (const Concern concern : exam.unacked) pending.add(concern);
  for (const Concern concern : exam.unreviewed) pending.add(concern);
  const bool lacks_record =
      std::ranges::count(exam.notes, name_of(Concern::hazard), &replies::NoteRow::text) >
      std::ranges::count(view.changes, Concern::hazard, concern_of_change);
  if (exam.has(ExamFlag::unacked_change) || exam.has(TaskKind::review_change))
    word_stop(pending, view, lacks_record);
  return view;
}

OrderView order_view(const ExamCard& card) {
  OrderView view = arranged_payload(card);
  if (has(card.flags, ExamFlag::unacked_change)) word_stop(card.unacked, view);
  return view;
}

std::string hazard_line(const replies::HazardRow& hazard) {
  std::string line = hazard.label.empty() ? label(Group::context, hazard.code) : hazard.label;
  line += " : " + hazard.text;
  for (const std::string& note : hazard.notes) line += " (" + note + ')';
  return support::join_filled({line, hazard.dated}, ", ");
}

}  // namespace vigie::presentation
