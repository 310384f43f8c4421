#include "nodes/hospital/plan/order_matches.hpp"

#include <utility>

#include "actors/core/room/context.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/exam_progress.hpp"

namespace vigie::hospital {

OrderMatches::OrderMatches(const std::vector<Looked>& orders, const Surroundings& around)
    : orders_(orders), around_(around) {
  for (const Looked& one : orders_) {
    matches_.push_back(hl7::match(*one.order, one.exams, around_.time));
  }
  // Two procedures under one number do not become one exam: it stays with the one that it names.
  for (std::size_t i = 0; i < size(); ++i) {
    if (order(i).request.procedure.empty() && order(i).action != hl7::Action::submit) continue;
    for (std::size_t other = 0; exam(i) && other < size(); ++other) {
      if (has_better_claim(other, i)) siblings_[i] = std::exchange(matches_[i].exam, nullptr)->id;
    }
  }
}

bool OrderMatches::has_better_claim(std::size_t other, std::size_t i) const {
  if (other == i || !exam(other) || exam(other)->id != exam(i)->id) return false;
  const int own = match(i).nearness, theirs = match(other).nearness;
  const hl7::Order &later = order(i), &before = order(other);
  const bool are_two = hl7::is_under(later.request.key, before.request.key) ||
                       hl7::are_two(later.request, before.request);
  const bool is_second =
      other < i && later.states_order && later.action == before.action && are_two;
  return theirs > own || (theirs == own && is_second);
}

ExamId OrderMatches::sibling(std::size_t i) const {
  const auto at = siblings_.find(i);
  return at == siblings_.end() ? ExamId{} : at->second;
}

bool OrderMatches::is_known_message(std::size_t i) const {
  const hl7::Order& sent = order(i);
  const Exam* known = exam(i);
  if (!known || sent.message_id.empty() || known->message_id != sent.message_id) return false;
  return room::is_another(known->request.patient_key, sent.request.patient_key) ||
         (known->state == ExamState::cancelled &&
          !tells_more(known->request.sealed, sent.request.sealed));
}

bool OrderMatches::is_overtaken(std::size_t i, const Exam& known) const {
  const hl7::Sealed stored = hl7::unsealed(known.request.sealed);
  const hl7::Sealed said = hl7::unsealed(order(i).request.sealed);
  return stored.sending_application == said.sending_application &&
         hl7::is_older(order(i).time, stored.order_time, around_.time);
}

bool OrderMatches::is_ordered_again(std::size_t i) const {
  const hl7::Order& sent = order(i);
  const Exam* known = exam(i);
  if (!known || !is_ended(*known) || !sent.can_be_request) return false;
  const bool was_cancelled = is_cancelled_by_hospital(*known);
  if (sent.action == hl7::Action::release || (was_cancelled && is_overtaken(i, *known))) {
    return false;
  }
  return was_cancelled || tells_more(known->request.sealed, sent.request.sealed) ||
         hl7::are_two(known->request, sent.request);
}

}  // namespace vigie::hospital
