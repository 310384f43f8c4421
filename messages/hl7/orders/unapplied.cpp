#include "messages/hl7/orders/unapplied.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

bool would_stop(const clinical::Hazard& hazard, const clinical::KnownHazards& known) {
  const auto added = clinical::added_by(hazard, known);
  return added && clinical::assess(*added).impact == Impact::stop;
}

/// Removes the wording of the procedure, and with `concerns` all that describes it.
/// @return What was removed, in words.
std::string take_procedure(Concerns concerns, Sealed& incoming) {
  std::vector<std::string> words = {procedure_words(std::exchange(incoming.procedure, {}))};
  incoming.obr4.clear();
  const auto goes = [&](const ContextItem& item) {
    if (concerns.empty()) return item.code == "procedure";
    return is_about_procedure(item) || restates_side(item, incoming.version.side);
  };
  for (const ContextItem& item : incoming.context) {
    if (goes(item)) words.emplace_back(stored_text(without_label(item)));
  }
  std::erase_if(incoming.context, goes);
  if (concerns.contains(Concern::modality))
    words.emplace_back(modality_in_french(incoming.version.modality));
  if (!concerns.empty()) {
    incoming.version = {};
    incoming.imaging.regions.clear();
  }
  return support::join_filled(words, ", ");
}

bool replaces_wording(const Sealed& base, const Sealed& incoming) {
  return !base.procedure.empty() && is_reworded(base.procedure, incoming.procedure);
}

void set_outdated_order_aside(const Sealed& base, const Protocol* protocol, Sealed& incoming) {
  constexpr auto of_side = Concerns::of(Concern::side);
  Concerns concerns = procedure_differences(base, incoming, protocol);
  if (concerns == of_side && base.version.side_origin == SideOrigin::none) concerns = {};
  if (concerns.contains(Concern::side)) {
    const Side side = incoming.version.side;
    note_unapplied(incoming, of_side,
                   outdated_item("Côté", side == Side::none ? "retiré" : side_in_french(side)));
  }
  if (const Concerns others = concerns.without(of_side); !others.empty()) {
    note_unapplied(incoming, others, outdated_item("Examen", take_procedure(concerns, incoming)));
  } else if (!concerns.empty() || replaces_wording(base, incoming)) {
    keep_earlier(incoming, "Examen", take_procedure(concerns, incoming));
  }
  if (is_other_phone(base.callback_phone, incoming.callback_phone))
    keep_earlier(incoming, "Téléphone", incoming.callback_phone);
  const std::string other = has_real_name(base.identity)
                                ? other_identity(base.identity, incoming.identity)
                                : std::string();
  if (!other.empty()) keep_earlier(incoming, "Patient", other);
}

/// What is read from the known payload once, for all the items of a late message.
struct BaseSummary {
  clinical::KnownHazards hazards;
  std::set<std::string> notable_codes, repeated_codes = {};
};

void set_outdated_item_aside(const Sealed& base, BaseSummary& summary, const ContextItem& item,
                             Sealed& incoming) {
  Sealed alone;
  alone.identity = base.identity;
  alone.order_time = base.order_time;
  alone.context = {item};
  const bool stops = std::ranges::any_of(hazards_of(alone), [&](const clinical::Hazard& hazard) {
    return would_stop(hazard, summary.hazards);
  });
  if (!stops && !is_worth_listing(item, base, summary.notable_codes))
    return keep_earlier(incoming, labelled(earlier_code, item));
  note_unapplied(incoming, stops ? Concerns::of(Concern::hazard) : Concerns{}, outdated_item(item));
  if (!stops || !is_safety(item.code)) return;
  // A clock is no proof that the hazard is over, so both values are shown.
  const bool is_first = summary.repeated_codes.insert(item.code).second;
  for (const ContextItem& old : base.context) {
    if (is_first && old.code == item.code && !holds_item(incoming.context, old))
      incoming.context.push_back(old);
  }
  incoming.context.push_back(item);
}

/// What was done may follow the regulator's protocol rather than the order.
Concerns explained_by(const Protocol& protocol, const Sealed& incoming) {
  const clinical::Procedure done = typed_procedure(incoming);
  Concerns out;
  if (done.injection == clinical::injection_of(protocol)) out.add(Concern::injection);
  if (done.modality == protocol.modality) out.add(Concern::modality);
  return out;
}

void set_question_aside(const Sealed& base, Sealed& incoming) {
  for (ContextItem& item : incoming.context) {
    if (item.code != "question" || !overwrites(base.context, item)) continue;
    const bool is_news = !is_emptied(item) && !holds_item(base.context, item);
    item = is_news ? labelled("other", "Question selon un avis de l'hôpital", item) : ContextItem{};
  }
  std::erase(incoming.context, ContextItem{});
}

void dispute_side(Digest sender, Side ordered, Side incoming, Sealed& out) {
  const auto words = [](Side side) {
    return std::string(side == Side::none ? "sans côté" : side_in_french(side));
  };
  note_unapplied(out, Concerns::of(Concern::side),
                 remark_item(Remark::side_dispute, words(ordered), words(incoming)), sender);
}

/// Whether the lateness of its message applies to this item.
bool is_late_item(const ContextItem& item, const Sealed& base, Lateness late) {
  const bool is_fact =
      is_safety(item.code) || has_code_in(item, {"weight", "height", observation_code});
  if (!late.order && !is_fact) return false;  // only the patient's facts are outdated
  if (is_about_side(item)) return false;      // it goes with the procedure
  if (is_history(item)) return false;         // it replaces nothing
  if (is_remark(item) && item.code != hold_code) return false;  // Vigie wrote it
  return !is_later_observation(item, base.context);  // its own date outranks the message's
}

}  // namespace

void note_unapplied(Sealed& sealed, Concerns concerns, const ContextItem& item, Digest sender) {
  if (!holds_item(sealed.context, item)) sealed.context.push_back(item);
  for (const Concern concern : list_of(concerns))
    add_unapplied(sealed, {concern, digest_of(stored_text(item)), sender});
}

void set_outdated_aside(const Sealed& base, Lateness late, const Protocol* protocol,
                        Sealed& incoming) {
  if (!late.order && !late.facts) return;
  if (late.order) set_outdated_order_aside(base, protocol, incoming);
  BaseSummary summary{clinical::KnownHazards(hazards_of(base)), notable_codes(base)};
  for (ContextItem& item : std::exchange(incoming.context, {})) {
    const bool is_late = is_late_item(item, base, late);
    ContextItem earlier = item;
    earlier.set(ItemStatus::earlier);
    const bool is_known = holds_item(base.context, item) || holds_item(base.context, earlier);
    if (!is_late || (!is_known && !overwrites(base.context, item))) {
      incoming.context.push_back(std::move(item));
    } else if (!is_known && !is_emptied(item)) {
      set_outdated_item_aside(base, summary, item, incoming);
    }
  }
}

void set_contradiction_aside(const Order& order, const Sealed& base, const Protocol* protocol,
                             Sealed& incoming) {
  constexpr auto of_side = Concerns::of(Concern::side);
  const bool is_echo = echoes_procedure(order, base, incoming);
  if (order.states_order && !is_echo) return;
  if (!order.states_order) {
    keep_known_wording(base, incoming);
    set_question_aside(base, incoming);
    if (incoming.version.side == Side::none) incoming.version.side_origin = SideOrigin::none;
  }
  Concerns concerns = procedure_differences(base, incoming, protocol);
  if (base.version.side == Side::none && (!is_echo || order.action == Action::submit))
    concerns = concerns.without(of_side);
  if (concerns.empty() && (order.states_order || !replaces_wording(base, incoming))) return;
  Concerns others = concerns.without(of_side);
  if (protocol && !is_echo) others = others.without(explained_by(*protocol, incoming));
  const Side side = incoming.version.side;
  const std::string words = take_procedure(concerns, incoming), label(other_wording_label);
  if (concerns.contains(Concern::side))
    dispute_side(sender_of(order), base.version.side, side, incoming);
  if (!others.empty())
    note_unapplied(incoming, others, {std::string(unapplied_code), words, label});
  if (order.action == Action::acquisition_complete) {
    incoming.context.push_back({"performed", words});
  } else if (others.empty()) {
    incoming.context.push_back({"other", words, label});
  }
}

void note_undone_side(const Order& order, const Sealed& incoming, Sealed& merged) {
  if (order.action != Action::submit || incoming.version.side != merged.version.side) return;
  if (const Side side = overruled_side(order, merged); side != Side::none) {
    dispute_side(sender_of(order), merged.version.side, side, merged);
  }
}

void note_earlier_notice(const Sealed& notice, Sealed& merged) {
  const Concerns concerns = procedure_differences(merged, notice, nullptr);
  if (concerns.contains(Concern::side)) {
    dispute_side(provenance_of(notice).senders.front().name, merged.version.side,
                 notice.version.side, merged);
  }
  if (const Concerns others = concerns.without(Concerns::of(Concern::side)); !others.empty()) {
    note_unapplied(merged, others,
                   {std::string(unapplied_code), procedure_words(notice.procedure),
                    std::string(other_wording_label)});
  }
  sort_by_importance(merged.context);
}

void settle_side(const Order& order, const Sealed& incoming, Sealed& merged) {
  if (!order.states_order || incoming.version.side == Side::none ||
      incoming.version.side != merged.version.side)
    return;
  const Digest sender = sender_of(order);
  const auto settled =
      std::erase_if(merged.unapplied, [&](const Unapplied& one) { return one.sender == sender; });
  if (settled > 0 && std::ranges::none_of(merged.unapplied, &Unapplied::sender))
    std::erase_if(merged.context, is_dispute);
}

void note_cut_text(const Sealed& incoming, Sealed& sealed) {
  std::size_t bytes = 0;
  for (const ContextItem& item : sealed.context) bytes += stored_text(item).size();
  if ((bytes < limits::sealed_bytes / 8 && !sealed.cut) ||
      std::ranges::any_of(incoming.unapplied, is_cut_text))
    return;
  const Sealed kept = unsealed(seal_or(sealed, {}));
  if (!kept.cut || new_texts(kept, incoming).empty()) return;
  add_unapplied(sealed,
                {Concern::question, digest_of(support::join(new_texts({}, incoming), "\n"))});
}

void note_cut_hazards(Sealed& sealed) {
  constexpr std::size_t notes_max = 4;
  // The notes take room themselves, so the trial leaves it free.
  Sealed trial = sealed;
  trial.former.append(notes_max * 2 * limits::name_bytes, ' ');
  const std::string bytes = seal_or(std::move(trial), {});
  if (bytes.size() < limits::sealed_bytes / 2) return;
  const clinical::KnownHazards kept(hazards_of(unsealed(bytes)));
  std::size_t count = 0;
  for (const clinical::Hazard& hazard : hazards_of(sealed)) {
    if (!would_stop(hazard, kept) || ++count > notes_max) continue;
    note_unapplied(sealed, Concerns::of(Concern::hazard),
                   remark_item(Remark::cut_hazard, shortened(hazard.text, limits::name_bytes)));
  }
  sort_by_importance(sealed.context);
}

}  // namespace vigie::hl7
