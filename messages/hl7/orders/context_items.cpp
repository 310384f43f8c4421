#include "messages/hl7/orders/context_items.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t history_bytes_max = 6 * 1024;
constexpr std::size_t history_value_bytes_max = 1024;
constexpr std::size_t unapplied_max = 16;

void flag_cut(ContextItems& context) {
  if (!holds_item(context, {"cut", "…"})) context.push_back({"cut", "…"});  // seal() words it
}

/// The lowest is dropped first.
int history_rank(const ContextItem& item) {
  if (!is_history(item)) return 3;
  constexpr auto major =
      Concerns::of(Concern::side, Concern::procedure, Concern::modality, Concern::patient);
  if (item.code == unapplied_code || major.contains(changed_attribute(item))) return 2;
  return item.code == earlier_code ? 0 : 1;
}

}  // namespace

bool has_code_in(const ContextItem& item, std::initializer_list<std::string_view> codes) {
  return std::ranges::contains(codes, item.code);
}

bool holds_item(const ContextItems& items, const ContextItem& item) {
  return std::ranges::contains(items, item);
}

bool is_history(const ContextItem& item) {
  return has_code_in(item, {changed_code, outdated_code, unapplied_code, earlier_code});
}

bool is_remark(const ContextItem& item) {
  return has_code_in(item, {"identity", "begun", "performed", "cancelled", "cut", "document",
                            "viewer", "incomplete", hold_code, status_code, stay_code});
}

bool is_about_side(const ContextItem& item) { return item.code == "side" || is_side_warning(item); }

bool is_about_procedure(const ContextItem& item) {
  return has_code_in(item, {"region", "procedure"}) || is_about_side(item);
}

bool restates_side(const ContextItem& item, Side side) {
  if (item.code == observation_code) return is_side_name(item.label);
  const bool is_side_field =
      item.code == "other" && is_one_of(item.field, "OBR-15 OBR-45 OBR-46 OBR-47");
  return (is_side_field || item.code == "region") && side != Side::none &&
         side_in_wording(item.text) == side;
}

bool is_dispute(const ContextItem& item) { return item.remark == Remark::side_dispute; }

bool is_side_disputed(const Sealed& sealed) {
  return std::ranges::any_of(sealed.context, is_side_warning) || contrary_side_in(sealed);
}

Concern changed_attribute(const ContextItem& item) {
  for (const auto& [concern, label] : attribute_labels) {
    if (item.code == changed_code && item.label == label) return concern;
  }
  return Concern::other;
}

ContextItem labelled(std::string_view code, std::string_view label, ContextItem value) {
  ContextItem out = is_emptied(value) ? ContextItem{} : remark_item(Remark::quote, value);
  out.code = code;
  out.label = label;
  return out;
}

ContextItem labelled(std::string_view code, const ContextItem& item) {
  if (!needs_label(item.code) || item.label.empty())
    return labelled(code, label_of_code(item.code), item);
  ContextItem out = labelled(code, item.label, without_label(item));
  out.field = item.field;
  if (item.is(ItemStatus::named_by_field)) out.set(ItemStatus::named_by_field);
  if (item.is(ItemStatus::under_other_name)) out.set(ItemStatus::under_other_name);
  return out;
}

const ContextItem& unquoted(const ContextItem& item) {
  const bool is_quote = item.remark == Remark::quote || item.remark == Remark::outdated;
  return is_quote && !item.quoted.empty() ? unquoted(item.quoted[0]) : item;
}

ContextItem under_name(std::string_view code, const std::string& name, const ContextItem& fact) {
  ContextItem out = labelled(code, label_of_code(fact.code), fact);
  out.label.append(under_name_mark).append(name);
  out.set(ItemStatus::under_other_name);
  return out;
}

ContextItem shortened_item(ContextItem item, std::size_t bytes_max) {
  const std::string text = stored_text(item);
  return text.size() > bytes_max ? ContextItem{item.code, shortened(text, bytes_max)} : item;
}

std::string_view label_of_code(std::string_view code) {
  constexpr std::pair<std::string_view, std::string_view> labels[] = {
      {"question", "Question"},
      {"urgency", "Urgence"},
      {"instruction", "Consigne"},
      {"region", "Région"},
      {"side", "Côté"},
      {"procedure", "Examen"},
      {"history", "Antécédents"},
      {"diagnosis", "Diagnostic"},
      {"pregnancy", "Grossesse"},
      {"creatinine", "Créatinine"},
      {"weight", "Poids"},
      {"height", "Taille"},
      {"product", "Produit"},
      {"device", "Appareil"},
      {"note", "Note"},
      {"wanted", "Souhaité pour"},
      {"allergy", "Allergie"},
      {"implant", "Implant"},
      {"precaution", "Précaution"},
      {hold_code, "Mise en attente"}};
  for (const auto& [known, label] : labels) {
    if (known == code) return label;
  }
  return "Information";
}

std::string_view modality_in_french(Modality modality) {
  return modality == Modality::ct ? "TDM" : modality == Modality::mr ? "IRM" : name_of(modality);
}

ContextItem change_item(std::string_view label, ContextItem before, ContextItem after) {
  ContextItem out = remark_item(Remark::change, before, after);
  out.label = label;
  for (ContextItem& value : out.quoted) {
    if (stored_text(value).empty()) value = as_item("non précisé");
  }
  return out;
}

void record_change(Sealed& sealed, ContextItem change) {
  for (ContextItem& value : change.quoted) {
    if (stored_text(value).size() > history_value_bytes_max) flag_cut(sealed.context);
    value = shortened_item(std::move(value), history_value_bytes_max);
  }
  sealed.context.push_back(std::move(change));
  bound_history(sealed.context);
}

void record_change(Sealed& sealed, std::string_view label, std::string_view before,
                   std::string_view after) {
  record_change(sealed, change_item(label, as_item(before), as_item(after)));
}

void keep_earlier(Sealed& sealed, ContextItem labelled) {
  if (stored_text(without_label(labelled)).size() <= 2) return;
  labelled.code = earlier_code;
  labelled.set(ItemStatus::earlier);
  if (!holds_item(sealed.context, labelled)) sealed.context.push_back(std::move(labelled));
}

void keep_earlier(Sealed& sealed, std::string_view label, std::string_view value) {
  keep_earlier(sealed, {{}, std::string(value), std::string(label)});
}

ContextItem outdated_item(const ContextItem& item) {
  ContextItem out = labelled(outdated_code, item);
  out.remark = Remark::outdated;
  out.quoted.resize(1);
  return out;
}

ContextItem outdated_item(std::string_view label, std::string_view value) {
  return outdated_item({"other", std::string(value), std::string(label)});
}

void add_unapplied(Sealed& sealed, const Unapplied& unapplied) {
  auto& all = sealed.unapplied;
  if (!std::ranges::contains(all, unapplied)) all.push_back(unapplied);
  if (all.size() > unapplied_max) all.erase(all.begin());
}

void bound_history(ContextItems& context) {
  std::size_t bytes = 0;
  for (const ContextItem& item : context) bytes += is_history(item) ? stored_text(item).size() : 0;
  if (bytes <= history_bytes_max) return;
  for (int rank = 0; bytes > history_bytes_max; ++rank) {
    std::erase_if(context, [&](const ContextItem& item) {
      if (bytes <= history_bytes_max || history_rank(item) != rank) return false;
      bytes -= stored_text(item).size();
      return true;
    });
  }
  flag_cut(context);
}

}  // namespace vigie::hl7
