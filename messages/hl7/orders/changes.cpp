#include "messages/hl7/orders/changes.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <set>
#include <utility>

#include "messages/clinical/difference.hpp"
#include "messages/clinical/words.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

/// Marks what still states the side `before`, which the message `said` has changed.
void mark_former_side(Side before, const ContextItems& incoming, ContextItems& context) {
  for (ContextItem& item : context) {
    if (restates_side(item, before) && !holds_item(incoming, item))
      item.set(ItemStatus::former_side);
  }
}

/// A side from the wording does not overrule a field, unless the wording is new.
bool states_side(const Sealed& base, const Sealed& incoming) {
  const OrderVersion &known = base.version, &now = incoming.version;
  return now.side_origin != SideOrigin::none &&
         (now.side_origin >= known.side_origin ||
          (now.side != known.side && is_reworded(base.procedure, incoming.procedure)));
}

/// A side that is not repeated stays, unless the hospital orders something else.
bool takes_side(const Sealed& base, const Sealed& incoming, Concerns differences) {
  if (incoming.version.side_origin != SideOrigin::none) return states_side(base, incoming);
  const bool is_other_act =
      differences.contains(Concern::region) || differences.contains(Concern::procedure);
  return is_other_act && is_reworded(base.procedure, incoming.procedure) &&
         (base.version.side_origin != SideOrigin::field ||
          piece(base.procedure, '^', 1) != piece(incoming.procedure, '^', 1));
}

/// Another name for the same act must not lose what the next change is compared with.
bool is_less_precise(std::string_view known, std::string_view incoming) {
  const clinical::Procedure old = typed_procedure(known), now = typed_procedure(incoming);
  if (clinical::has_other_national_code(old, now)) return false;
  const auto is_kept = [&](clinical::BodyParts part) {
    return std::ranges::any_of(now.parts,
                               [&](clinical::BodyParts one) { return (one & ~part) == 0; });
  };
  const bool loses_system = !old.system.empty() && now.system != old.system;
  const bool loses_side = old.side != Side::none && now.side == Side::none;
  const bool loses_injection =
      old.injection != Injection::unknown && now.injection == Injection::unknown;
  return loses_system || loses_side || loses_injection || !std::ranges::all_of(old.parts, is_kept);
}

/// The values of the items that have the code and label of `like`, and are not among `except`.
ContextItem values_like(const ContextItem& like, const ContextItems& items,
                        const ContextItems& except) {
  const bool is_labelled = needs_label(like.code);
  ContextItems values;
  for (const ContextItem& item : items) {
    if (item.code == like.code && (!is_labelled || item.label == like.label) &&
        !holds_item(except, item))
      values.push_back(is_labelled ? without_label(item) : item);
  }
  return remark_on(Remark::list, std::move(values));
}

ContextItem as_current(ContextItem item) {
  item.clear(ItemStatus::earlier);
  return item;
}

/// Free text that a later message adds to rather than replaces, unless it sends a null.
bool is_kept(const ContextItem& old, const ContextItems& incoming) {
  return has_code_in(old, {"note", "history", "diagnosis", "instruction"}) &&
         !holds_item(incoming, {old.code, {}});
}

bool is_notable(const ContextItem& item, const Sealed& payload) {
  const auto hazard =
      is_safety(item.code) ? hazard_of(item, clinical_patient(payload)) : std::nullopt;
  return hazard && hazard->grade >= clinical::Grade::unclear;
}

class Continuations {
 public:
  explicit Continuations(const ContextItems& items) {
    for (const ContextItem& item : items) {
      texts_.emplace(item.code, stored_text(item));
      if (is_safety(item.code)) hazards_.emplace(item.code, stored_text(statement_of(item)));
    }
  }

  /// One of the items is `old`, `old` with more text, or the same measurement with another time.
  bool has_one_of(const ContextItem& old, bool may_grow) const {
    if (texts_.contains({old.code, stored_text(old)})) return true;
    const std::string start = stored_text(as_current(old));
    const auto next = may_grow ? texts_.lower_bound({old.code, start}) : texts_.end();
    if (next != texts_.end() && next->first == old.code && next->second.starts_with(start))
      return true;
    return old.notes.empty() && hazards_.contains({old.code, stored_text(statement_of(old))});
  }

 private:
  std::set<std::pair<std::string, std::string>> texts_, hazards_;  ///< each with its code
};

/// Puts back, lists or keeps each item of `known` that merge_items() has taken out of `out`.
/// @return The codes of those that it has listed.
std::set<std::string> keep_replaced(const ContextItems& known, const ContextItems& incoming,
                                    Sealed& out) {
  if (out.context == known) return {};
  const ContextItems merged = out.context;
  const Continuations continuations(merged);
  const std::set<std::string> notable = notable_codes(out);
  ContextItems nulls = incoming;
  std::erase_if(nulls, [](const ContextItem& item) { return has_value(item); });
  std::set<std::string> listed;
  std::set<std::string> labels;
  for (const ContextItem& old : known) {
    const bool is_merged = has_code_in(old, {"allergy", "implant", "precaution", "side"});
    if (is_merged || (is_remark(old) && old.code != "performed")) continue;
    if (continuations.has_one_of(old, out.cut || is_kept(old, nulls))) continue;
    // A series of blood tests would push the order's own history out.
    if (old.is(ItemStatus::routine) && old.field == result_field && old.notes.empty()) continue;
    const ContextItem earlier = labelled(earlier_code, old);
    if (is_kept(old, nulls)) {
      out.context.emplace_back(old).set(ItemStatus::earlier);
    } else if (!is_worth_listing(old, out, notable)) {
      keep_earlier(out, earlier);
    } else if (labels.insert(earlier.label).second) {
      const ContextItem now = values_like(old, merged, known);
      record_change(out, change_item(earlier.label, values_like(old, known, merged),
                                     now.quoted.empty() ? as_item("retiré") : now));
      listed.insert(old.code);
    }
  }
  return listed;
}

void list_new_hazards(const Sealed& base, const std::set<std::string>& listed, Sealed& out) {
  const auto is_known = [&](const ContextItem& item) { return holds_item(base.context, item); };
  if (std::ranges::all_of(out.context, is_known)) return;
  const clinical::KnownHazards known(hazards_of(base));
  ContextItems changes;
  for (const clinical::Hazard& hazard : hazards_of(out)) {
    const std::string code(hl7::code_of(hazard.kind));
    const auto added = clinical::added_by(hazard, known);
    if (!added || clinical::assess(*added).impact != Impact::stop) continue;
    if (listed.contains(code) || is_side_hazard(hazard)) continue;
    constexpr std::size_t text_bytes_max = 200;  // its own item has the rest
    const ContextItem value = statement_of(item_of(hazard, out));
    changes.push_back(
        change_item(label_of_code(code), {},
                    shortened_item(value.remark == Remark::pregnant ? as_item(hazard.text) : value,
                                   text_bytes_max)));
  }
  for (ContextItem& change : changes) record_change(out, std::move(change));
}

void list_procedure(const Sealed& base, const Sealed& incoming, Concerns differences, Sealed& out) {
  const bool is_other = !differences.without(Concerns::of(Concern::side)).empty();
  std::string before = procedure_words(base.procedure), after = procedure_words(out.procedure);
  const bool has_same_words = capitals(before) == capitals(after);
  if (base.procedure != out.procedure && is_other) {
    if (has_same_words) {
      before += " (" + std::string(piece(base.procedure, '^', 1)) + ")";
      after += " (" + std::string(piece(out.procedure, '^', 1)) + ")";
    }
    record_change(out, "Examen", before, after);
  } else if (differences.contains(Concern::region)) {
    const ContextItem region{"region", {}};
    record_change(out, change_item("Région", values_like(region, base.context, {}),
                                   values_like(region, incoming.context, {})));
  } else if (!has_same_words) {
    keep_earlier(out, "Examen", before);
  }
}

void merge_version(const Sealed& base, const Sealed& incoming, bool has_side, Sealed& out) {
  const OrderVersion& known = base.version;
  OrderVersion now = incoming.version;
  if (now.modality == Modality::unknown && out.procedure != base.procedure) {
    const Modality worded = typed_procedure(out.procedure).modality;
    if (worded != typed_procedure(base.procedure).modality) now.modality = worded;
  }
  if (now.modality != Modality::unknown) out.version.modality = now.modality;
  if (clinical::are_different(known.modality, now.modality)) {
    record_change(out, "Modalité", modality_in_french(known.modality),
                  modality_in_french(now.modality));
  }
  if (now.region != Region::unknown) out.version.region = now.region;
  if (!has_side) return;
  out.version.side = now.side;
  out.version.side_origin = now.side_origin;
  if (known.side == now.side) return;
  std::erase_if(out.context, is_dispute);
  std::erase_if(out.unapplied, [](const Unapplied& one) { return one.concern == Concern::side; });
  mark_former_side(known.side, incoming.context, out.context);
  if (known.side == Side::none && now.side == facts_of(base).question_side) return;
  record_change(out, "Côté", side_in_french(known.side), side_in_french(now.side));
}

void merge_context(const Sealed& base, const ContextItems& incoming, bool has_side, Sealed& out) {
  ContextItems known = base.context, items = incoming;
  std::erase_if(known, [&](const ContextItem& item) {
    return (has_side && is_about_side(item) && !is_dispute(item)) ||
           (item.code == "procedure" && out.procedure != base.procedure);
  });
  std::erase_if(items, is_history);
  out.context = known;
  merge_items(out.context, items);
  list_new_hazards(base, keep_replaced(known, items, out), out);
  for (const ContextItem& item : incoming) {
    if (is_history(item) && !holds_item(out.context, item)) out.context.push_back(item);
  }
}

/// Whether `incoming` has a trait that `kept` lacks. An omitted trait adds nothing.
bool adds_to_identity(const Identity& kept, const Identity& incoming) {
  const auto is_family = [&](const std::string& name) {
    const std::string plain = capitals(name);
    return plain.empty() || plain == capitals(kept.birth_name) ||
           plain == capitals(kept.usual_name);
  };
  const auto is_known = [&](std::string Identity::* part) {
    return capitals(kept.*part).starts_with(capitals(incoming.*part));
  };
  if (!is_family(incoming.birth_name) || !is_family(incoming.usual_name)) return true;
  // A sender may use another of the patient's given names.
  if (!is_known(&Identity::given) && !is_other_given(incoming.given, kept)) return true;
  if (!is_known(&Identity::sex) || !is_known(&Identity::status)) return true;
  return !kept.birth_date.starts_with(incoming.birth_date.substr(0, 8));  // without the time of day
}

}  // namespace

std::string other_identity(const Identity& kept, const Identity& incoming) {
  if (!adds_to_identity(kept, incoming) || is_unnamed(incoming)) return {};
  std::string out = name_and_birth(incoming);
  const auto add = [&](std::string_view label, const std::string& value) {
    if (!value.empty()) out.append(out.empty() ? "" : ", ").append(label).append(value);
  };
  add("nom d'usage ", incoming.birth_name.empty() ? std::string() : incoming.usual_name);
  add("sexe ", incoming.sex);
  add("statut ", incoming.status);
  return out;
}

std::string phone_digits(std::string_view phone) {
  constexpr std::size_t national_digits = 9;
  std::string digits = capitals(phone);
  std::erase(digits, ' ');
  const bool is_number = support::all_digits(digits);
  return is_number && digits.size() > national_digits
             ? digits.substr(digits.size() - national_digits)
             : digits;
}

bool is_other_phone(std::string_view known, std::string_view incoming) {
  return !known.empty() && !incoming.empty() && phone_digits(known) != phone_digits(incoming);
}

std::string procedure_words(std::string_view procedure) {
  const std::string_view words = procedure_text(procedure);
  return std::string(words.empty() ? piece(procedure, '^', 1) : words);
}

bool is_reworded(std::string_view known, std::string_view incoming) {
  const std::string_view code = piece(incoming, '^', 1), words = procedure_text(incoming);
  return (!code.empty() && code != piece(known, '^', 1)) ||
         (!words.empty() && capitals(words) != capitals(procedure_text(known)));
}

Concerns procedure_differences(const Sealed& base, const Sealed& incoming,
                               const Protocol* protocol) {
  clinical::Facts known, now;
  known.procedure = typed_procedure(base);
  now.procedure = typed_procedure(incoming);
  if (!states_side(base, incoming)) now.procedure.side = known.procedure.side;
  const Assessment assessment = clinical::assess(clinical::compare(known, now, protocol));
  return assessment.impact == Impact::stop ? assessment.concerns : Concerns{};
}

bool asks_more(const ContextItems& known, const ContextItems& incoming) {
  const auto questions = [](const ContextItems& items) {
    clinical::Facts facts;
    for (const ContextItem& item : items) {
      if (item.code == "question" && !is_emptied(item))
        facts.questions.push_back(stored_text(item));
    }
    return facts;
  };
  return !clinical::compare(questions(known), questions(incoming)).empty();
}

std::set<std::string> notable_codes(const Sealed& payload) {
  std::set<std::string> codes;
  for (const ContextItem& item : payload.context) {
    if (!codes.contains(item.code) && is_notable(item, payload)) codes.insert(item.code);
  }
  return codes;
}

bool is_worth_listing(const ContextItem& item, const Sealed& current,
                      const std::set<std::string>& notable) {
  if (item.code == observation_code)
    return !item.is(ItemStatus::routine) && !is_imaging_dose(item.label + item.text) &&
           !is_side_name(item.label);
  if (!is_safety(item.code)) {
    return has_code_in(
        item, {"question", "note", "history", "diagnosis", "instruction", "wanted", hold_code});
  }
  return notable.contains(item.code) || is_notable(item, current);
}

void keep_known_wording(const Sealed& base, Sealed& incoming) {
  if (!holds_item(incoming.context, {"question", {}}) &&
      !asks_more(base.context, incoming.context)) {
    std::erase_if(incoming.context,
                  [](const ContextItem& item) { return item.code == "question"; });
  }
  // Signs count: "hCG +" is not "hCG -".
  const auto key_of = [](const ContextItem& item) {
    const std::string text = stored_text(as_current(item));
    std::string key = item.code;
    for (const clinical::Token& token : clinical::tokens_of(text)) {
      const bool is_plain = token.is_word() || token.is_number();
      key += ' ' + (is_plain ? token.text : text.substr(token.begin, token.end - token.begin));
    }
    return key;
  };
  std::map<std::string, const ContextItem*> known;
  for (ContextItem& item : incoming.context) {
    if (is_emptied(item) || holds_item(base.context, item)) continue;
    if (known.empty()) {
      for (const ContextItem& old : base.context) known.emplace(key_of(old), &old);
    }
    if (const auto at = known.find(key_of(item)); at != known.end()) item = as_current(*at->second);
  }
}

void merge_clinical(const Sealed& base, const Sealed& incoming, const Protocol* protocol,
                    Sealed& out) {
  const Concerns differences = procedure_differences(base, incoming, protocol);
  const bool has_side = takes_side(base, incoming, differences);
  ContextItems items = incoming.context;
  // A side that is not taken is not shown; a warning from a message without a side of its own is.
  std::erase_if(items, [&](const ContextItem& item) {
    return (!has_side && is_about_side(item) && incoming.version.side_origin != SideOrigin::none) ||
           (item.remark == Remark::released && !is_on_hold(base));
  });
  if (!is_reworded(base.procedure, incoming.procedure)) {
    out.procedure = base.procedure;
  } else if (differences.empty() && is_less_precise(base.procedure, incoming.procedure)) {
    out.procedure = base.procedure;
    items.push_back(
        {"other", procedure_words(incoming.procedure), std::string(other_wording_label)});
  } else if (incoming.obr4.empty()) {
    out.obr4.clear();
  }
  if (differences.contains(Concern::region) || differences.contains(Concern::procedure))
    out.imaging.regions.clear();
  merge_context(base, items, has_side, out);
  list_procedure(base, incoming, differences, out);
  merge_version(base, incoming, has_side, out);
  for (const Unapplied& one : incoming.unapplied) add_unapplied(out, one);
  bound_history(out.context);
  sort_by_importance(out.context);
  if (std::ranges::is_permutation(out.context, base.context)) out.context = base.context;
}

}  // namespace vigie::hl7
