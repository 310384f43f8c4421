#include "tests/nodes/hospital/identities/oracle.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>

namespace vigie::identities {
namespace {

using Texts = std::set<std::string>;

bool overlap(const Texts& ones, const Texts& others) {
  return std::ranges::any_of(ones, [&](const std::string& one) { return others.contains(one); });
}

bool is_unknown(const Mention& patient) { return patient.family == "INCONNU"; }

std::string traits_of(const Mention& patient) {
  const Mention plain = as_in_dicom(patient);
  return plain.family + plain.given + plain.born;
}

struct Evidence {
  Texts numbers, ins, stays, traits;

  void add(const Message& message) {
    numbers.insert({message.patient.number, message.merged});
    stays.insert({message.patient.stay, message.patient.account});
    ins.insert(message.patient.ins);
    if (!is_unknown(message.patient)) traits.insert(traits_of(message.patient));
    for (Texts* texts : {&numbers, &ins, &stays, &traits}) texts->erase("");
  }
  bool shares_identifier(const Evidence& other) const {
    return overlap(numbers, other.numbers) || overlap(ins, other.ins);
  }
};

Evidence stated_by(const Message& message) {
  Evidence evidence;
  evidence.add(message);
  return evidence;
}

/// With what the first patient's other messages add, if an identifier leads to them.
Evidence known_of(const Story& story, const Message& message) {
  Evidence known = stated_by(message);
  for (std::size_t round = 0; round < story.messages.size(); ++round) {
    for (const Message& one : story.messages) {
      if (&one != story.order(other_order) && known.shares_identifier(stated_by(one)))
        known.add(one);
    }
  }
  return known;
}

/// False if a careful clerk would still ask, although the identifiers agree.
bool are_traits_explained(const Story& story) {
  const Message &order = *story.order(own_order), &fact = story.fact();
  const Mention &ordered = order.patient, &incoming = fact.patient;
  // Some hospitals give one number to all unknown patients.
  if ((is_unknown(ordered) || is_unknown(incoming)) && fact.reference == Reference::none)
    return overlap(stated_by(order).stays, stated_by(fact).stays);
  if (incoming.family.empty() || traits_of(incoming) == traits_of(ordered)) return true;
  // ADT does not state the former names and birth date: only an exam that had them ties them.
  return std::ranges::any_of(story.messages, [&](const Message& change) {
    return (change.route == Route::correction || change.route == Route::merge) &&
           &order < &change && traits_of(change.patient) == traits_of(incoming);
  });
}

Bounds for_own_exam(const Story& story) {
  using enum Outcome;
  const Message &order = *story.order(own_order), &fact = story.fact();
  const Evidence ordered = known_of(story, order), incoming = known_of(story, fact);
  const bool is_identified = ordered.shares_identifier(incoming);
  const bool names_exam = fact.order == own_order;
  const bool needs_reference = is_imaging(fact.route) && fact.route != Route::prior;
  const bool may_apply = !needs_reference || names_exam;
  if (is_identified && may_apply && are_traits_explained(story)) return {applied, applied};
  const bool shares_stay = overlap(ordered.stays, incoming.stays);
  const Outcome most = (is_identified || shares_stay || names_exam) && may_apply ? applied : asked;
  if (is_reassuring(fact.route)) return {absent, most};
  // A gateway finds priors only by the patient's number.
  const bool is_named = fact.route != Route::prior && overlap(ordered.traits, incoming.traits);
  if (is_identified || names_exam) return {asked, most};
  // Images share nothing with the order: only a third message ties them.
  if (is_named && is_imaging(fact.route) &&
      !overlap(stated_by(order).traits, stated_by(fact).traits))
    return {listed, most};
  return {is_named ? asked : absent, most};
}

Bounds for_other_exam(const Story& story) {
  using enum Outcome;
  const Message &order = *story.order(other_order), &fact = story.fact();
  if (order.patient.is_elsewhere || is_reassuring(fact.route)) return {absent, absent};
  const Evidence ordered = stated_by(order), stated = stated_by(fact),
                 incoming = known_of(story, fact);
  const bool is_numbered_apart = (!ordered.numbers.empty() && !stated.numbers.empty()) ||
                                 (!ordered.ins.empty() && !stated.ins.empty());
  // A namesake may be a duplicate record, so a hazard is shown whatever the numbers say.
  const bool counts_names = !is_numbered_apart || !is_imaging(fact.route);
  const bool is_confusable = fact.order == other_order || ordered.shares_identifier(incoming) ||
                             (counts_names && overlap(ordered.traits, incoming.traits));
  const bool may_be_duplicate =
      !is_imaging(fact.route) &&
      overlap(ordered.traits, known_of(story, *story.order(own_order)).traits);
  return {absent, is_confusable || may_be_duplicate ? asked : absent};
}

}  // namespace

Bounds expected(const Story& story, int order) {
  return order == own_order ? for_own_exam(story) : for_other_exam(story);
}

bool is_unambiguous(const Story& story) {
  if (for_own_exam(story).least != Outcome::applied) return false;
  const Message* other = story.order(other_order);
  if (!other || other->patient.is_elsewhere) return true;
  // A namesake whose order has no patient number may be the one whose record is merged away.
  if (other->patient.number.empty() &&
      std::ranges::count(story.messages, Route::merge, &Message::route) > 0 &&
      overlap(stated_by(*other).traits, known_of(story, story.fact()).traits))
    return false;
  return for_other_exam(story).most == Outcome::absent &&
         !stated_by(*other).shares_identifier(known_of(story, story.fact()));
}

}  // namespace vigie::identities
