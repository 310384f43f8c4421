#include "messages/hl7/orders/changes.hpp"

#include <algorithm>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <utility>
#include <vector>

#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace {

using ContextItems = std::vector<ContextItem>;

constexpr std::size_t history_bytes_max = 6 * 1024;
constexpr std::size_t history_value_bytes_max = 1024;
constexpr std::string_view earlier_mark = " (message précédent)";
constexpr std::string_view former_side_mark = " (REMPLACÉ, le côté a changé depuis)";

bool has_code_in(const ContextItem& item, std::initializer_list<std::string_view> codes) {
  return std::find(codes.begin(), codes.end(), item.code) != codes.end();
}
bool holds_item(const ContextItems& items, const ContextItem& item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}
bool is_history(const ContextItem& item) {
  return has_code_in(item, {changed_code, outdated_code});
}
bool is_about_side(const ContextItem& item) {
  return item.code == "side" || (item.code == "precaution" && item.text.starts_with(side_warning));
}
/// Vigie's own remarks, and what is not clinical.
bool is_remark(const ContextItem& item) {
  return has_code_in(item, {"identity", "begun", "performed", "cancelled", "cut", "document",
                            "viewer", hold_code});
}

struct Labelled {
  std::string_view label, value;
};
Labelled labelled(const ContextItem& item) {
  const std::string_view text = item.text;
  const std::size_t end = text.find(after_label);
  if (end == std::string_view::npos || !has_code_in(item, {"other", observation_code})) {
    return {label_of_code(item.code), text};
  }
  return {text.substr(0, end), text.substr(end + after_label.size())};
}

/// An item other than `side` that repeats the side of its order in the hospital's words.
bool restates_side(const ContextItem& item, Side side) {
  const auto [label, value] = labelled(item);
  if (item.code == observation_code) return is_side_name(label);
  const bool is_side_field =
      item.code == "other" && (label.ends_with("(OBR-15)") || label.ends_with("(OBR-45)") ||
                               label.ends_with("(OBR-46)") || label.ends_with("(OBR-47)"));
  return (is_side_field || item.code == "region") && side != Side::none &&
         side_in_wording(value) == side;
}

/// Marks what still states the side `before`, which the message `said` has changed.
void mark_former_side(Side before, const ContextItems& said, ContextItems& context) {
  for (ContextItem& item : context) {
    if (restates_side(item, before) && !holds_item(said, item) &&
        !item.text.ends_with(former_side_mark)) {
      item.text += former_side_mark;
    }
  }
}

void flag_cut(ContextItems& context) {
  if (!holds_item(context, {"cut", "…"})) context.push_back({"cut", "…"});  // seal() words it
}

void bound_history(ContextItems& context) {
  const auto is_minor = [](const ContextItem& item) {
    const std::string_view label =
        std::string_view(item.text).substr(0, item.text.find(after_label));
    const bool is_major =
        label == "Côté" || label == "Examen" || label == "Modalité" || label == "Patient";
    return is_history(item) && (!is_major || item.code == outdated_code);
  };
  std::size_t bytes = 0;
  for (const ContextItem& item : context) bytes += is_history(item) ? item.text.size() : 0;
  while (bytes > history_bytes_max) {
    auto oldest = std::find_if(context.begin(), context.end(), is_minor);
    if (oldest == context.end()) oldest = std::find_if(context.begin(), context.end(), is_history);
    bytes -= oldest->text.size();
    context.erase(oldest);
    flag_cut(context);
  }
}

std::string_view modality_in_french(Modality modality) {
  return modality == Modality::ct ? "TDM" : modality == Modality::mr ? "IRM" : name_of(modality);
}

/// Does the side of `said` replace that of `base`? A derived side goes with the procedure that it
/// was derived from; a stated one stays until the hospital says another, or orders something else.
bool takes_side(const Sealed& base, const Sealed& said, bool is_changed) {
  const OrderVersion &known = base.version, &now = said.version;
  if (now.side_origin >= known.side_origin && now.side_origin != SideOrigin::none) return true;
  if (!is_changed) return false;
  if (known.side_origin != SideOrigin::field) return true;
  if (now.side_origin != SideOrigin::none) return now.side != known.side;
  return piece(base.procedure, '^', 1) != piece(said.procedure, '^', 1);
}

/// The values of the items that have the code and label of `like`, and are not among `except`.
std::string values_like(const ContextItem& like, const ContextItems& items,
                        const ContextItems& except) {
  std::string out;
  for (const ContextItem& item : items) {
    if (item.code == like.code && labelled(item).label == labelled(like).label &&
        !holds_item(except, item)) {
      out.append(out.empty() ? "" : " ; ").append(labelled(item).value);
    }
  }
  return out;
}

std::string_view without_earlier_mark(std::string_view text) {
  return text.ends_with(earlier_mark) ? text.substr(0, text.size() - earlier_mark.size()) : text;
}

/// Free text that a later message adds to rather than replaces, unless it sends a null.
bool is_kept(const ContextItem& old, const ContextItems& said) {
  return has_code_in(old, {"note", "history", "diagnosis", "instruction"}) &&
         !holds_item(said, {old.code, {}});
}

/// Puts back or records each item of `known` that merge_items() has taken out of `out`.
void trace_replaced(const ContextItems& known, const ContextItems& said, bool was_cut,
                    Sealed& out) {
  const ContextItems merged = out.context;
  ContextItems recorded;
  for (const ContextItem& old : known) {
    const bool is_merged = has_code_in(old, {"allergy", "implant", "precaution", "side"});
    if (is_merged || is_remark(old) || is_history(old) || holds_item(merged, old)) continue;
    const std::string text(without_earlier_mark(old.text));
    const bool is_continued =
        std::any_of(merged.begin(), merged.end(), [&](const ContextItem& now) {
          return now.code == old.code && now.text.starts_with(text) &&
                 (was_cut || is_kept(old, said));
        });
    if (is_continued) continue;
    if (is_kept(old, said)) {
      out.context.push_back({old.code, text + std::string(earlier_mark)});
      continue;
    }
    const ContextItem group{old.code, std::string(labelled(old).label)};
    if (holds_item(recorded, group)) continue;
    recorded.push_back(group);
    const std::string now = values_like(old, merged, known);
    record_change(out, group.text, values_like(old, known, merged), now.empty() ? "retiré" : now);
  }
}

void merge_version(const Sealed& base, const Sealed& said, bool has_side, Sealed& out) {
  const OrderVersion &known = base.version, &now = said.version;
  if (is_other_procedure(base.procedure, out.procedure) && !base.procedure.empty()) {
    const std::string before = procedure_words(base.procedure),
                      after = procedure_words(out.procedure);
    const bool by_code = capitals(before) == capitals(after);
    const auto coded = [](const std::string& words, std::string_view procedure) {
      return words + " (" + std::string(piece(procedure, '^', 1)) + ")";
    };
    record_change(out, "Examen", by_code ? coded(before, base.procedure) : before,
                  by_code ? coded(after, out.procedure) : after);
  }
  if (now.modality != Modality::unknown) out.version.modality = now.modality;
  if (known.modality != Modality::unknown && known.modality != out.version.modality) {
    record_change(out, "Modalité", modality_in_french(known.modality),
                  modality_in_french(now.modality));
  }
  if (now.region != Region::unknown) out.version.region = now.region;
  if (!has_side) return;
  out.version.side = now.side;
  out.version.side_origin = now.side_origin;
  if (known.side == now.side) return;
  mark_former_side(known.side, said.context, out.context);
  record_change(out, "Côté", side_in_french(known.side), side_in_french(now.side));
}

/// Would `item` do more to `known` than add itself?
bool overwrites(const ContextItems& known, const ContextItem& item) {
  ContextItems alike;
  std::copy_if(known.begin(), known.end(), std::back_inserter(alike),
               [&](const ContextItem& old) { return old.code == item.code; });
  const std::size_t count = alike.size();
  merge_items(alike, {item});
  return alike.size() != count + 1;
}

ContextItems outdated_attributes(const Sealed& base, Sealed& said) {
  ContextItems out;
  const OrderVersion known = base.version, late = std::exchange(said.version, {});
  const bool is_other =
      !base.procedure.empty() && is_other_procedure(base.procedure, said.procedure);
  if (is_other) out.push_back(outdated_item("Examen", procedure_words(said.procedure)));
  if (known.modality == Modality::unknown && !is_other) {
    said.version.modality = late.modality;
  } else if (late.modality != Modality::unknown && late.modality != known.modality) {
    out.push_back(outdated_item("Modalité", modality_in_french(late.modality)));
  }
  if (known.side_origin == SideOrigin::none && !is_other) {
    said.version.side = late.side;
    said.version.side_origin = late.side_origin;
  } else if (late.side != Side::none && late.side != known.side) {
    out.push_back(outdated_item("Côté", side_in_french(late.side)));
  }
  if (said.version.side_origin == SideOrigin::none) std::erase_if(said.context, is_about_side);
  const std::string other =
      has_real_name(base.identity) ? other_identity(base.identity, said.identity) : std::string();
  if (!other.empty()) out.push_back(outdated_item("Patient", other));
  return out;
}

}  // namespace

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

bool is_side_disputed(const Sealed& sealed) {
  return std::ranges::any_of(sealed.context, [](const ContextItem& item) {
    return item.code == "precaution" && item.text.starts_with(side_warning);
  });
}

ContextItem outdated_item(std::string_view label, std::string_view value) {
  return {std::string(outdated_code), std::string(label)
                                          .append(after_label)
                                          .append(value)
                                          .append(" (message antérieur, non appliqué)")};
}

std::string other_identity(const Identity& kept, const Identity& said) {
  const auto is_family = [&](const std::string& name) {
    const std::string plain = capitals(name);
    return plain.empty() || plain == capitals(kept.birth_name) ||
           plain == capitals(kept.usual_name);
  };
  const auto is_known = [&](std::string Identity::*part) {
    return capitals(kept.*part).starts_with(capitals(said.*part));
  };
  const bool is_kept = is_family(said.birth_name) && is_family(said.usual_name) &&
                       is_known(&Identity::given) && is_known(&Identity::sex) &&
                       is_known(&Identity::status) &&
                       kept.birth_date.starts_with(said.birth_date.substr(0, 8));
  if (is_kept || is_unnamed(said)) return {};
  std::string out = name_and_birth(said);
  const auto add = [&](std::string_view label, const std::string& value) {
    if (!value.empty()) out.append(out.empty() ? "" : ", ").append(label).append(value);
  };
  add("nom d'usage ", said.birth_name.empty() ? std::string() : said.usual_name);
  add("sexe ", said.sex);
  add("statut ", said.status);
  return out;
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
      {"allergy", "Allergie"},
      {"implant", "Implant"},
      {"precaution", "Précaution"},
      {hold_code, "Mise en attente"}};
  for (const auto& [known, label] : labels) {
    if (known == code) return label;
  }
  return "Information";
}

std::string procedure_words(std::string_view procedure) {
  const std::string_view words = procedure_text(procedure);
  return std::string(words.empty() ? piece(procedure, '^', 1) : words);
}

bool is_other_procedure(std::string_view known, std::string_view said) {
  const std::string_view code = piece(said, '^', 1), words = procedure_text(said);
  return (!code.empty() && code != piece(known, '^', 1)) ||
         (!words.empty() && capitals(words) != capitals(procedure_text(known)));
}

void set_outdated_aside(const Sealed& base, Lateness late, Sealed& said) {
  if (!late.order && !late.facts) return;
  const Side late_side = said.version.side;
  const bool has_former_side =
      late.order && base.version.side_origin != SideOrigin::none && late_side != base.version.side;
  ContextItems out = late.order ? outdated_attributes(base, said) : ContextItems{};
  for (ContextItem& item : said.context) {
    const bool is_fact =
        is_safety(item.code) || has_code_in(item, {"weight", "height", observation_code});
    const bool is_late = (late.order || is_fact) && !is_about_side(item) && !is_history(item) &&
                         (!is_remark(item) || item.code == hold_code);
    const bool is_known =
        holds_item(base.context, item) ||
        holds_item(base.context, {item.code, item.text + std::string(earlier_mark)});
    const bool is_former_side = has_former_side && restates_side(item, late_side);
    if (!is_late || (!is_known && !is_former_side && !overwrites(base.context, item))) {
      out.push_back(std::move(item));
    } else if (!is_known && !is_emptied(item)) {
      out.push_back(outdated_item(labelled(item).label, labelled(item).value));
    }
  }
  said.context = std::move(out);
}

void merge_clinical(const Sealed& base, const Sealed& said, Sealed& out) {
  const bool is_changed = is_other_procedure(base.procedure, said.procedure);
  if (!is_changed) out.procedure = base.procedure;
  if (is_changed && said.obr4.empty()) out.obr4.clear();
  const bool has_side = takes_side(base, said, is_changed);
  ContextItems known = base.context, items, history;
  std::erase_if(known, [&](const ContextItem& item) {
    return (has_side && is_about_side(item)) || (is_changed && item.code == "procedure");
  });
  for (const ContextItem& item : said.context) {
    // A side that is not taken is not shown; a warning from a message that has no side of its own
    // is.
    const bool is_overruled =
        !has_side && is_about_side(item) && said.version.side_origin != SideOrigin::none;
    const bool is_moot = item.text == released_text && !is_on_hold(base);
    if (!is_overruled && !is_moot) (is_history(item) ? history : items).push_back(item);
  }
  out.context = known;
  merge_items(out.context, items);
  trace_replaced(known, items, base.cut, out);
  for (const ContextItem& item : history) {
    if (!holds_item(base.context, item)) out.context.push_back(item);
  }
  merge_version(base, said, has_side, out);
  bound_history(out.context);
  sort_by_importance(out.context);
  if (std::is_permutation(out.context.begin(), out.context.end(), base.context.begin(),
                          base.context.end())) {
    out.context = base.context;
  }
}

}  // namespace vigie::hl7
