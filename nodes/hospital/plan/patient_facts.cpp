#include "nodes/hospital/plan/patient_facts.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <set>
#include <string_view>
#include <utility>

#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

using Fact = hl7::ContextItem;

/// Replaced values stay, so that a system that repeats one does not make it current again.
constexpr std::ptrdiff_t values_per_label_max = 4;

std::pair<std::string, std::string> as_sent(Fact fact) {
  if (fact.is(hl7::ItemStatus::dated_by_message)) fact.time.clear();
  return {fact.code, stored_text(fact)};
}

bool is_same_measurement(const Fact& one, const Fact& other) {
  return is_measurement(one) && one.code == other.code && one.label == other.label;
}

struct FactReading {
  bool is_alarming = false;
  bool is_worth_keeping = false;  ///< a hazard, a doubt, or any value of renal function
  bool is_observed = false;       ///< `time` is that of the observation, not of its message
  std::string time = {};          ///< YYYYMMDD[HHMM], or empty
};

FactReading reading_of(const Fact& fact, const hl7::Sealed& patient) {
  if (hl7::is_hazard_caveat(fact)) return {.is_worth_keeping = true};
  const auto hazard = hl7::hazard_of(fact, hl7::clinical_patient(patient));
  if (!hazard || is_withdrawal(fact)) return {};
  return {hazard->grade >= clinical::Grade::possible,
          hazard->grade >= clinical::Grade::unclear || hazard->renal_percent > 0,
          !fact.time.empty() && !fact.is(hl7::ItemStatus::dated_by_message), fact.time};
}

/// A value without a time of observation may be an old one that its sender has copied.
bool replaces_value(const FactReading& incoming, const FactReading& known, Arrival arrival) {
  const std::size_t digits = std::min(incoming.time.size(), known.time.size());
  const int order = incoming.time.compare(0, digits, known.time, 0, digits);
  const bool are_both_observed = incoming.is_observed && known.is_observed;
  if (are_both_observed && order != 0) return order > 0;  // the later measurement counts
  // In doubt the alarming value counts, unless its own sender has only restated it.
  const bool raises_alarm = incoming.is_alarming && !known.is_alarming;
  const bool is_restated = arrival.is_same_sender && !incoming.is_observed;
  if (raises_alarm && !is_restated) return true;
  // A value without a time of observation may predate the alarming measurement.
  const bool lifts_alarm = known.is_alarming && !incoming.is_alarming;
  const bool is_less_certain = known.is_observed && !incoming.is_observed;
  if (lifts_alarm && is_less_certain) return false;
  if (order != 0) return order > 0;
  const bool is_overtaken = arrival.is_older && arrival.is_same_sender;
  return !is_overtaken;
}

/// The current value of a label is its last one that was not withdrawn.
void add_measurement(Facts& history, const Fact& fact, Arrival arrival,
                     const hl7::Sealed& patient) {
  const auto is_alike = [&](const Fact& old) { return is_same_measurement(old, fact); };
  const auto is_value = [&](const Fact& old) { return is_alike(old) && !is_withdrawal(old); };
  const FactReading incoming = reading_of(fact, patient);
  const auto last = std::find_if(history.rbegin(), history.rend(), is_value);
  if (last == history.rend()) {
    if (incoming.is_worth_keeping) history.push_back(fact);
  } else {
    const bool is_repeated = facts_beyond({fact}, history).empty();
    const bool replaces = replaces_value(incoming, reading_of(*last, patient), arrival);
    if (is_repeated && (as_sent(*last) == as_sent(fact) || !incoming.is_alarming || !replaces))
      return;
    history.insert(replaces ? history.end() : last.base() - 1, fact);
  }
  if (std::ranges::count_if(history, is_alike) > values_per_label_max) {
    history.erase(std::ranges::find_if(history, is_alike));
  }
}

/// The fact does more to `known` than add itself.
bool alters_facts(const Facts& known, const Fact& fact) {
  Facts merged = known;
  hl7::merge_items(merged, {fact});
  return !facts_beyond(known, merged).empty();
}

bool was_withdrawn(const Facts& history, const Fact& fact) {
  return std::ranges::any_of(
      history, [&](const Fact& old) { return is_withdrawal(old) && alters_facts({fact}, old); });
}

Facts lacked_by(const hl7::Sealed& payload, Facts facts) {
  facts = facts_beyond(std::move(facts), payload.context);
  if (facts.empty()) return facts;
  const Facts own = facts_in(payload);
  facts = facts_beyond(std::move(facts), own);
  std::erase_if(facts, [&](const Fact& fact) {
    if (is_under_other_name(fact))
      return facts_beyond({{"other", stored_text(fact)}}, payload.context).empty();
    if (alters_facts(own, fact)) return false;
    Facts merged = own;
    hl7::merge_items(merged, {fact});
    return merged.size() == own.size() || !reading_of(fact, payload).is_worth_keeping;
  });
  if (!has_hazard(facts, payload)) std::erase_if(facts, hl7::is_hazard_caveat);
  return facts;
}

}  // namespace

bool is_measurement(const Fact& fact) {
  return fact.code == "creatinine" || fact.code == "pregnancy";
}

bool is_withdrawal(const Fact& fact) { return !has_value(fact) || is_taken_back(fact); }

Facts facts_in(const hl7::Sealed& payload) {
  Facts facts;
  for (const Fact& item : payload.context) {
    if (hl7::is_hazard_caveat(item) || (hl7::is_safety(item.code) && !is_side_warning(item)))
      facts.push_back(item);
  }
  for (const clinical::Hazard& hazard : hl7::hazards_of(payload)) {
    if (!hazard.is_mention || hazard.presence() != clinical::Presence::present) continue;
    if (hl7::is_side_hazard(hazard)) continue;
    if (payload.context[hazard.item].is(hl7::ItemStatus::under_other_name)) continue;
    Fact fact{std::string(hl7::code_of(hazard.kind)), hazard.text};
    if (is_measurement(fact)) fact.label = "Mention";  // it replaces no measured value
    facts.push_back(with_typed_label(std::move(fact)));
  }
  return facts;
}

Facts with_time(Facts facts, const hl7::MessageTime& time) {
  for (Fact& fact : facts) {
    if (!is_measurement(fact) || is_withdrawal(fact) || !fact.time.empty()) continue;
    fact.time = hl7::item_time(time.sent.empty() ? time.event : time.sent);
    fact.set(hl7::ItemStatus::dated_by_message);
  }
  return facts;
}

Facts facts_beyond(Facts facts, const Facts& known) {
  if (facts.empty()) return facts;
  std::set<std::pair<std::string, std::string>> sent;
  for (const Fact& old : known) sent.insert(as_sent(old));
  std::erase_if(facts, [&](const Fact& fact) { return sent.contains(as_sent(fact)); });
  return facts;
}

void add_facts(Facts& history, Facts incoming, Arrival arrival, const hl7::Sealed& patient) {
  // Of one message's facts the alarming ones come last, and so prevail.
  std::stable_partition(incoming.begin(), incoming.end(),
                        [&](const Fact& fact) { return !reading_of(fact, patient).is_alarming; });
  for (const Fact& fact : incoming) {
    if (is_withdrawal(fact)) {
      const bool is_late = arrival.precedes_statement || (arrival.is_older && is_measurement(fact));
      if (!is_late || !alters_facts(history, fact)) hl7::merge_items(history, {fact});
    } else if (arrival.precedes_withdrawal && was_withdrawn(history, fact)) {
      continue;
    } else if (is_measurement(fact)) {
      add_measurement(history, fact, arrival, patient);
    } else if (reading_of(fact, patient).is_worth_keeping) {
      hl7::merge_items(history, {fact});
    }
  }
}

Facts current_facts(const Facts& history) {
  Facts current;
  for (const Fact& fact : history) {
    std::erase_if(current, [&](const Fact& old) {
      return is_same_measurement(old, fact) && !is_withdrawal(old) && !is_withdrawal(fact);
    });
    current.push_back(fact);
  }
  return current;
}

Facts alarming_facts(Facts facts, const hl7::Sealed& patient) {
  std::erase_if(facts, [&](const Fact& fact) {
    if (hl7::is_hazard_caveat(fact)) return false;
    const auto hazard = hl7::hazard_of(fact, hl7::clinical_patient(patient));
    return !hazard || is_withdrawal(fact) || hazard->grade < clinical::Grade::unclear;
  });
  return facts;
}

bool has_hazard(const Facts& facts, const hl7::Sealed& patient) {
  return !std::ranges::all_of(alarming_facts(facts, patient), hl7::is_hazard_caveat);
}

Facts moved_facts(const Facts& facts, const hl7::Sealed& patient) {
  Facts hazards = alarming_facts(facts, patient);
  if (!hazards.empty()) hl7::merge_items(hazards, {hl7::remark_item(hl7::Remark::hazards_moved)});
  return hazards;
}

Facts possible_facts(const Facts& facts, const hl7::Sealed& source,
                     const identity::Patient& patient) {
  Facts hazards = alarming_facts(facts, source);
  const identity::Numbers numbers = compare_numbers(patient_of(source), patient);
  const bool is_bare = numbers == identity::Numbers::weak && !has_name(source.identity);
  if (is_bare || compare_names(patient_of(source), patient) == identity::Names::conflicting) {
    const std::string name =
        is_bare ? "l'IPP " + source.identity.ipp : hl7::name_and_birth(source.identity);
    std::erase_if(hazards, hl7::is_hazard_caveat);
    for (Fact& fact : hazards) fact = hl7::under_name(hl7::unapplied_code, name, fact);
  } else if (!hazards.empty()) {
    hazards.push_back(hl7::remark_item(
        numbers == identity::Numbers::different ? hl7::Remark::hazards_by_near_number
        : numbers == identity::Numbers::none    ? hl7::Remark::hazards_by_name
                                                : hl7::Remark::hazards_by_number));
  }
  return hazards;
}

bool is_under_other_name(const Fact& item) {
  return item.code == hl7::unapplied_code && item.is(hl7::ItemStatus::under_other_name);
}

Facts facts_for(const hl7::Sealed& payload, Facts facts, Facts possible) {
  facts = lacked_by(payload, std::move(facts));
  possible = lacked_by(payload, facts_beyond(std::move(possible), facts));
  facts.insert(facts.end(), possible.begin(), possible.end());
  if (!possible.empty() || std::ranges::any_of(facts, hl7::is_hazard_caveat))
    std::ranges::copy_if(alarming_facts(payload.context, payload), std::back_inserter(facts),
                         is_measurement);
  return facts;
}

}  // namespace vigie::hospital
