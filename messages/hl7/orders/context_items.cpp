#include "messages/hl7/orders/context_items.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>

#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/order.hpp"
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
  const std::string_view label = std::string_view(item.text).substr(0, item.text.find(after_label));
  const bool is_major =
      label == "Côté" || label == "Examen" || label == "Modalité" || label == "Patient";
  if (item.code == unapplied_code || (item.code == changed_code && is_major)) return 2;
  return item.code == earlier_code ? 0 : 1;
}

}  // namespace

bool has_code_in(const ContextItem& item, std::initializer_list<std::string_view> codes) {
  return std::find(codes.begin(), codes.end(), item.code) != codes.end();
}

bool holds_item(const ContextItems& items, const ContextItem& item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}

bool is_history(const ContextItem& item) {
  return has_code_in(item, {changed_code, outdated_code, unapplied_code, earlier_code});
}

bool is_remark(const ContextItem& item) {
  return has_code_in(item, {"identity", "begun", "performed", "cancelled", "cut", "document",
                            "viewer", hold_code, status_code, stay_code});
}

bool is_about_side(const ContextItem& item) {
  return item.code == "side" || (item.code == "precaution" && item.text.starts_with(side_warning));
}

bool is_about_procedure(const ContextItem& item) {
  return has_code_in(item, {"region", "procedure"}) || is_about_side(item);
}

bool restates_side(const ContextItem& item, Side side) {
  const auto [label, value] = labelled(item);
  if (item.code == observation_code) return is_side_name(label);
  const bool is_side_field =
      item.code == "other" && (label.ends_with("(OBR-15)") || label.ends_with("(OBR-45)") ||
                               label.ends_with("(OBR-46)") || label.ends_with("(OBR-47)"));
  return (is_side_field || item.code == "region") && side != Side::none &&
         side_in_wording(value) == side;
}

bool is_dispute(const ContextItem& item) {
  return is_about_side(item) && item.text.ends_with(dispute_mark);
}

bool is_side_disputed(const Sealed& sealed) {
  return std::ranges::any_of(sealed.context,
                             [](const ContextItem& item) {
                               return item.code == "precaution" &&
                                      item.text.starts_with(side_warning);
                             }) ||
         contrary_side_in(sealed);
}

Labelled labelled(const ContextItem& item) {
  const std::string_view text = item.text;
  const std::size_t end = text.find(after_label);
  if (end == std::string_view::npos || !has_code_in(item, {"other", observation_code})) {
    return {label_of_code(item.code), text};
  }
  return {text.substr(0, end), text.substr(end + after_label.size())};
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

void record_change(Sealed& sealed, std::string_view label, std::string_view before,
                   std::string_view after) {
  const auto value = [&](std::string_view text) {
    if (text.size() > history_value_bytes_max) flag_cut(sealed.context);
    return text.empty() ? std::string("non précisé") : shortened(text, history_value_bytes_max);
  };
  const std::string text =
      std::string(label).append(after_label) + value(before) + " → " + value(after);
  sealed.context.push_back({std::string(changed_code), text});
  bound_history(sealed.context);
}

void keep_earlier(Sealed& sealed, std::string_view label, std::string_view value) {
  const ContextItem item{std::string(earlier_code),
                         std::string(label).append(after_label).append(value).append(earlier_mark)};
  if (value.size() > 2 && !holds_item(sealed.context, item)) sealed.context.push_back(item);
}

ContextItem outdated_item(std::string_view label, std::string_view value) {
  return {std::string(outdated_code), std::string(label)
                                          .append(after_label)
                                          .append(value)
                                          .append(" (message antérieur, non appliqué)")};
}

void add_unapplied(Sealed& sealed, const Unapplied& unapplied) {
  auto& all = sealed.unapplied;
  if (std::ranges::count(all, unapplied) == 0) all.push_back(unapplied);
  if (all.size() > unapplied_max) all.erase(all.begin());
}

void bound_history(ContextItems& context) {
  std::size_t bytes = 0;
  for (const ContextItem& item : context) bytes += is_history(item) ? item.text.size() : 0;
  if (bytes <= history_bytes_max) return;
  for (int rank = 0; bytes > history_bytes_max; ++rank) {
    std::erase_if(context, [&](const ContextItem& item) {
      if (bytes <= history_bytes_max || history_rank(item) != rank) return false;
      bytes -= item.text.size();
      return true;
    });
  }
  flag_cut(context);
}

}  // namespace vigie::hl7
