// A plan is made from a copy of the room that may be outdated, and the room replaces an exam's
// whole payload without reading it. Each command therefore names what it was planned from
// (Submit::seen, Amend::seen). If that has changed, the room refuses the command and the caller
// plans again, so a race cannot erase an allergy.
//
// New requests are planned first, because other orders of the message may refer to them. Hazards
// are shared last, on top of the changes that the message makes to each exam.
#include "nodes/hospital/plan/order_plan.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/core/room/levels.hpp"
#include "messages/hl7/merge/provenance.hpp"
#include "messages/hl7/merge/unapplied.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/order_matches.hpp"
#include "nodes/hospital/plan/order_requests.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"
#include "nodes/hospital/plan/unapplied_orders.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

bool is_newer_version(const hl7::Order& order, const Exam& exam, const Surroundings& around) {
  const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
  return room::levels::ignores_sealed_trailer(around.level) &&
         order.message_id != exam.message_id &&
         (!hl7::is_last_sender(order, known) ||
          hl7::is_older(known.order_time, order.time, around.time));
}

/// The message names only some of the exam's accession numbers: the others are still wanted.
bool names_a_part(const Request& said, const Request& known) {
  const auto count = std::ranges::count_if(known.accessions, [&](const std::string& accession) {
    return std::ranges::find(said.accessions, accession) != said.accessions.end();
  });
  return count > 0 && static_cast<std::size_t>(count) < known.accessions.size();
}

/// A regulator is already asked which of two patients' exams this cancellation means.
bool awaits_regulator(const hl7::Match& found) {
  if (!found.exam || !has(found.exam->flags, ExamFlag::announced) || !found.another) return false;
  return std::ranges::any_of(
      hl7::unsealed(found.exam->request.sealed).context, [](const hl7::ContextItem& item) {
        return item.code == hl7::identity_note && item.text.starts_with(hl7::cancel_note);
      });
}

/// The replaced order never arrived here. Its replacement is wanted all the same.
bool replaces_unknown_order(const OrderMatches& orders, std::size_t i) {
  const hl7::Order& order = orders.order(i);
  const auto has_number = [&](const Exam& exam) {
    return !hl7::is_over(exam.state) && hl7::has_number_of(exam.request.key, order.request.key);
  };
  return order.is_replaced && orders.around().is_sure &&
         std::ranges::none_of(orders.looked(i).exams, has_number) &&
         std::ranges::any_of(orders.all(),
                             [](const Looked& one) { return one.order->is_replacement; });
}

void assess_requests(const OrderMatches& orders, Submit& submit) {
  const Directory& directory = orders.around().directory;
  for (const Request& request : submit.requests) {
    const Exam* known = nullptr;
    for (const Looked& one : orders.all()) {
      for (const Exam& exam : one.exams) {
        if (!hl7::is_over(exam.state) && !exam.parent && exam.request.key == request.key)
          known = &exam;
      }
    }
    submit.assessments.push_back(known ? assess(*known, request, directory)
                                       : assess_new(request, directory));
  }
}

/// One function for each kind of order. Orders are named by their position in the message.
class Planner {
 public:
  explicit Planner(const OrderMatches& orders);
  std::variant<Plan, hl7::Refusal> run();

 private:
  /// Set if the whole message is refused.
  using Refused = std::optional<hl7::Refusal>;

  Refused plan_order(std::size_t i);
  bool creates_request(std::size_t i) const;
  void submit(std::size_t i, ExamFlag mark);
  Refused submit_for_client(std::size_t i);
  Refused amend(std::size_t i);
  Refused update_patient(std::size_t i);
  void share_context(std::size_t i);
  void share_hazards(std::size_t i);
  ExamRef exam_ref(std::size_t i) const;
  /// Leaves the exam as it is. @return no refusal.
  Refused leave(ExamId exam);

  Refused cancel(std::size_t i);
  void add_cancels(std::size_t i);
  bool outlives_cancel(std::size_t i, const Exam& exam);

  Refused status(std::size_t i);
  Refused acquisition(std::size_t i);
  void acquisition_started(std::size_t i);
  void acquisition_complete(std::size_t i);
  void complete_new_order(std::size_t i);
  Refused announce(std::size_t i);
  /// Merges what a notice adds to its exam, and shares its context with the order's other exams.
  void merge_notice(std::size_t i, const std::string& sealed);

  const Surroundings& around_;
  const OrderMatches& orders_;
  OrderRequests requests_;
  ExamChanges changes_;
  Refused final_refusal_;
};

Planner::Planner(const OrderMatches& orders)
    : around_(orders.around()),
      orders_(orders),
      requests_(orders_),
      changes_(around_, orders.order(0).message_id) {}

std::variant<Plan, hl7::Refusal> Planner::run() {
  for (std::size_t i = 0; i < orders_.size(); ++i) {
    if (orders_.order(i).action != hl7::Action::submit) continue;
    if (around_.source == OrderSource::feed) {
      orders_.is_known_message(i) ? changes_.leave(orders_.exam(i)->id) : submit(i, {});
    } else if (Refused refusal = submit_for_client(i)) {
      return *std::move(refusal);
    }
  }
  // Other orders of the message may refer to the requests that these create.
  for (const bool creates : {true, false}) {
    for (std::size_t i = 0; i < orders_.size(); ++i) {
      if (creates_request(i) != creates) continue;
      if (Refused refusal = plan_order(i)) return *std::move(refusal);
    }
  }
  for (std::size_t i = 0; i < orders_.size(); ++i) {
    if (!room::levels::keeps_memos(around_.level)) share_hazards(i);  // else apply_memory() does
    warn_bypassed_exams(orders_, i, changes_);
  }
  const Submit& all_new = requests_.submit();
  std::size_t sealed_bytes = 0;
  for (const Request& request : all_new.requests) sealed_bytes += request.sealed.size();
  if (sealed_bytes > limits::submit_sealed_bytes) return refusal_of(Errc::too_large);
  Plan result = changes_.take();
  if (!all_new.requests.empty()) {
    result.steps.insert(result.steps.begin(), Step{all_new, &requests_.first_submitted()});
  }
  result.final_refusal = std::move(final_refusal_);
  return result;
}

/// A change or release of an unknown order counts as that order.
bool Planner::creates_request(std::size_t i) const {
  const hl7::Action action = orders_.order(i).action;
  return (action == hl7::Action::amend && (!orders_.exam(i) || orders_.is_ordered_again(i))) ||
         (action == hl7::Action::release && !orders_.exam(i));
}

Planner::Refused Planner::plan_order(std::size_t i) {
  switch (orders_.order(i).action) {
    case hl7::Action::amend_identity:
    case hl7::Action::update_context:
      return update_patient(i);
    case hl7::Action::amend:
    case hl7::Action::release:
      return amend(i);
    case hl7::Action::cancel:
      return cancel(i);
    case hl7::Action::acquisition_started:
    case hl7::Action::acquisition_complete:
      return acquisition(i);
    case hl7::Action::hold:
    case hl7::Action::status:
      return status(i);
    case hl7::Action::submit:
      if (orders_.order(i).is_complete) complete_new_order(i);
      break;
    case hl7::Action::nothing:
      break;
  }
  return {};
}

Planner::Refused Planner::leave(ExamId exam) {
  changes_.leave(exam);
  return {};
}

ExamRef Planner::exam_ref(std::size_t i) const {
  if (const Exam* exam = orders_.exam(i)) return {exam->id, exam->request.key, {}};
  return {{}, requests_.submitted(i)->key, {}};
}

/// The request is first sent unmerged, so that the room can recognise a message that it already
/// has. It is merged into its exam once the room has called it news, or if it is a newer version.
void Planner::submit(std::size_t i, ExamFlag mark) {
  const hl7::Order& order = orders_.order(i);
  Request request = requests_.new_request(i, mark);
  const Exam* exam = orders_.exam(i);
  const bool is_open = exam && !hl7::is_over(exam->state);
  if (is_open && (around_.is_news || is_newer_version(order, *exam, around_))) {
    request = changes_.merged(*exam, order, std::move(request));
    keep_phone_and_urgency(request, order, *exam);
    const bool drops_side = request.side == Side::none && exam->request.side != Side::none;
    if (!around_.is_news || drops_side || request.patient_key != order.request.patient_key ||
        !changes_.has_news(*exam, request)) {
      changes_.change(order, *exam, std::move(request));
      return changes_.restore_leading_zeros(order, *exam);
    }
  }
  if (exam && !is_open) warn_of_ended_exam(order, *exam, request);
  requests_.add_to_submit(i, std::move(request));
}

/// A client's order is merged at once, because a user may be changing it back to its first version,
/// which the room would take for a duplicate.
Planner::Refused Planner::submit_for_client(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  Request request = order.request;
  if (const Exam* exam = orders_.exam(i)) {
    const Request& known = exam->request;
    if (hl7::are_two_people(hl7::unsealed(known.sealed).identity,
                            hl7::unsealed(request.sealed).identity)) {
      hl7::Refusal refusal = refusal_of(Errc::other_patient);
      refusal.received = request.key.number;
      return refusal;
    }
    Request merged = changes_.merged(*exam, order, request);
    if (merged.callback_phone.empty()) merged.callback_phone = known.callback_phone;
    if (changes_.has_news(*exam, merged)) {
      changes_.amend(order, *exam, std::move(merged));
      return {};
    }
    if (around_.is_news) return leave(exam->id);
    // The node that replied may lag and the exam be cancelled by now, so the room decides.
    if (without_trailer(request.sealed) != without_trailer(known.sealed))
      request = std::move(merged);
  }
  requests_.add_to_submit(i, std::move(request));
  return {};
}

Planner::Refused Planner::amend(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (orders_.is_ordered_again(i)) {
    submit(i, {});
  } else if (!exam) {
    if (const Request* in_message = requests_.submitted(i)) {
      Request request = requests_.request_of(i, {});
      request.key = in_message->key;
      changes_.add(order, Amend{revised(*in_message, std::move(request), {}), order.message_id});
      return {};
    }
    if (!order.can_be_request || !around_.is_sure) return refusal_of(Errc::unknown_key_order);
    submit(i, ExamFlag::other_patient);
  } else if (is_ended(*exam)) {
    changes_.leave(exam->id);
  } else if (has_left(*exam) && room::levels::knows_announced(around_.level)) {
    return announce(i);
  } else if (exam->state == ExamState::closed) {
    return refusal_of(Errc::wrong_state);
  } else if (order.action == hl7::Action::release && !has(exam->flags, ExamFlag::announced)) {
    merge_notice(i, order.request.sealed);
  } else {
    changes_.change(order, *exam, changes_.merged(*exam, order, requests_.request_of(i, {})));
    share_context(i);
  }
  return {};
}

Planner::Refused Planner::update_patient(std::size_t i) {
  const Looked& looked = orders_.looked(i);
  const hl7::Order& order = *looked.order;
  const bool is_identity = order.action == hl7::Action::amend_identity;
  if (is_identity && !order.request.patient_key && looked.exams.empty() &&
      !room::levels::keeps_memos(around_.level)) {  // its INS found nothing
    return hl7::Refusal{
        hl7::ErrorCode::required_field, {"PID", 1, 3}, "Identifiant patient (IPP) absent"};
  }
  for (const auto* list : {&looked.exams, &looked.renumbered}) {
    const bool is_current = list == &looked.exams;
    for (Exam exam : *list) {
      if (hl7::is_over(exam.state) || exam.parent) continue;
      if (!is_current && std::ranges::count(looked.exams, exam.id, &Exam::id) > 0) continue;
      if (changes_.is_repeated(exam, order)) {
        changes_.leave(exam.id);
        continue;
      }
      exam.request = changes_.request_in(exam);
      const hl7::Order record = record_for(exam, order);
      auto request = is_current ? patient_update(record, exam, looked.exams, around_)
                                : context_update(record, exam, around_);
      if (request && (is_identity || changes_.has_news(exam, *request))) {
        const hl7::Sealed said = hl7::unsealed(order.request.sealed);
        changes_.change(order, exam, changes_.recorded(exam, order, said, *std::move(request)),
                        true);
      }
    }
  }
  return {};
}

/// A message that fits several procedures of its order brings its context to each.
void Planner::share_context(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add_context(order, *part, context_only(order.request.sealed));
  }
}

/// Allergies, implants and precautions are the patient's, whichever order brings them.
void Planner::share_hazards(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const std::string hazards = patient_hazards(order.request.sealed);
  if (hazards.empty() || hl7::is_about_patient(order.action)) return;
  for (const Exam* exam : other_open_exams(orders_.looked(i), orders_.exam(i))) {
    const auto& submitted = requests_.submit().requests;
    if (std::ranges::count(submitted, exam->request.key, &Request::key) > 0) continue;
    changes_.add_hazards(order, *exam, hazards);
  }
}

// Cancellations.

Planner::Refused Planner::cancel(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (exam && (exam->state == ExamState::refused || awaits_regulator(orders_.match(i)))) {
    return leave(exam->id);
  }
  const Exam* halved = exam_without_side(order, orders_.looked(i).exams);
  if (halved && (!exam || exam == halved)) return leave(halved->id);
  if (!exam && !requests_.submitted(i)) {
    if (orders_.match(i).another) return announce(i);
    if (replaces_unknown_order(orders_, i)) return {};
    return refusal_of(Errc::unknown_key_order);
  }
  if (exam && !hl7::is_over(exam->state) && outlives_cancel(i, *exam)) return leave(exam->id);
  if (exam && names_a_part(order.request, exam->request)) {
    return hl7::Refusal{hl7::ErrorCode::table_value,
                        {"OBR", 1, 18},
                        "La demande a d'autres numéros d'examen : les annuler tous, ou aucun"};
  }
  add_cancels(i);
  return {};
}

/// The cancellation is older than the order's last version, or ends only one of its two sides. The
/// exam goes on, and shows it.
bool Planner::outlives_cancel(std::size_t i, const Exam& exam) {
  const hl7::Order& order = orders_.order(i);
  const Side side = order.request.side;
  if (orders_.is_overtaken(i, exam)) {
    hl7::Sealed said = hl7::unsealed(context_only(order.request.sealed));
    hl7::note_unapplied(
        said, Concerns::of(Concern::cancellation),
        hl7::outdated_item("Annulation", order.reason.empty() ? "sans motif" : order.reason));
    changes_.add_context(order, exam, hl7::seal_or(std::move(said), {}));
    return true;
  }
  const bool is_one_side = side == Side::left || side == Side::right;
  if (!is_one_side || changes_.request_in(exam).side != Side::both) return false;
  hl7::Order change = order;
  change.states_order = true;
  change.request = restated(exam, changes_.request_in(exam));
  change.request.sealed = one_side_left(order.request.sealed, side);
  changes_.change(order, exam, changes_.merged(exam, change, change.request));
  return true;
}

/// A cancellation that names no procedure ends every exam of its order number.
void Planner::add_cancels(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const hl7::Match& found = orders_.match(i);
  const Exam* exam = found.exam;
  // A regulator has yet to say whether the order's first exam is this patient's. It may end, too.
  const bool is_identity_open = exam && !is_ended(*exam) && found.another &&
                                !has(exam->flags, ExamFlag::announced) &&
                                has(exam->flags, ExamFlag::other_patient);
  const bool is_active = exam && !hl7::is_over(exam->state);
  const bool goes_on = is_active && has_begun(*exam);
  if (goes_on) {
    const std::string& said = order.request.sealed;
    merge_notice(i, is_identity_open ? noted(said, requests_.two_patients_note(i)) : said);
    if (is_final(exam->state)) {
      changes_.set_aside(order, *exam, Concerns::of(Concern::cancellation),
                         "annulation reçue après le compte rendu");
    }
  } else if (is_active && order.time) {
    hl7::Sealed time;
    time.order_time = order.time;
    changes_.move_time(order, *exam,
                       changes_.with_payload(*exam, order, hl7::seal_or(time, {})).sealed);
  }
  changes_.add(order, Cancel{exam_ref(i), order.reason});
  for (const Exam* part : found.parts) {
    changes_.add(order, Cancel{{part->id, part->request.key, {}}, order.reason});
  }
  if (!is_identity_open || goes_on) return;
  if (auto question = requests_.announcement(i)) changes_.add(order, std::move(*question));
}

// Notices about an order's progress (on hold, scheduled, started, complete).

/// A notice about an order that the room does not have.
Planner::Refused Planner::announce(std::size_t i) {
  if (orders_.match(i).another && hl7::names_nobody(orders_.order(i))) {
    return hl7::Refusal{hl7::ErrorCode::required_field,
                        {"PID", 1, 3},
                        "Plusieurs patients ont ce numéro de demande : dire lequel"};
  }
  if (!around_.is_sure) return refusal_of(Errc::unknown_key_order);
  if (auto listed = requests_.announcement(i)) {
    if (const Exam* exam = orders_.exam(i))
      warn_of_ended_exam(orders_.order(i), *exam, listed->requests.front());
    changes_.add(orders_.order(i), std::move(*listed));
    return {};
  }
  if (const ExamId sibling = orders_.sibling(i)) return leave(sibling);
  return refusal_of(Errc::unknown_key_order);
}

Planner::Refused Planner::status(std::size_t i) {
  const Exam* exam = orders_.exam(i);
  if (!exam) return requests_.submitted(i) ? std::nullopt : announce(i);
  if (hl7::is_over(exam->state)) return leave(exam->id);
  merge_notice(i, orders_.order(i).request.sealed);
  return {};
}

Planner::Refused Planner::acquisition(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  const bool is_complete = order.action == hl7::Action::acquisition_complete;
  if (exam && is_complete && was_not_to_be_done(*exam) &&
      room::levels::knows_announced(around_.level)) {
    if (order.can_be_request) return announce(i);
    Submit listed = requests_.performed_anyway(i, *exam);
    warn_of_ended_exam(order, *exam, listed.requests.front());
    changes_.add(order, std::move(listed));
    return {};
  }
  if (exam && (has_left(*exam) || is_ended(*exam))) return leave(exam->id);
  if (!exam && !requests_.submitted(i)) {
    Refused refusal = announce(i);
    const bool is_alone = orders_.size() == 1 || orders_.match(i).another;
    if (!refusal || is_alone || !around_.is_sure) return refusal;
    final_refusal_ = std::move(refusal);  // the message's other exams must not wait for this one
    return {};
  }
  if (exam) changes_.follow_hold(order, *exam, false);
  is_complete ? acquisition_complete(i) : acquisition_started(i);
  return {};
}

void Planner::acquisition_started(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Exam* exam = orders_.exam(i);
  if (exam && is_unregulated(*exam)) {
    return merge_notice(
        i, noted(order.request.sealed, {"begun", "examen commencé avant la régulation"}));
  }
  if (exam) merge_notice(i, order.request.sealed);
  changes_.add(order, AcquisitionStarted{exam_ref(i)});
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add(order, AcquisitionStarted{{part->id, part->request.key, {}}});
  }
}

void Planner::acquisition_complete(std::size_t i) {
  const hl7::Order& order = orders_.order(i);
  const Request& said = order.request;
  if (const Exam* exam = orders_.exam(i)) {
    const std::string sealed =
        is_early(*exam) ? noted(said.sealed, {"begun", "examen réalisé avant la régulation"})
                        : said.sealed;
    merge_notice(i, sealed);
  }
  changes_.add(order, AcquisitionComplete{exam_ref(i), said.accessions, said.studies, 0, false});
  for (const Exam* part : orders_.match(i).parts) {
    changes_.add(order, AcquisitionComplete{{part->id, part->request.key, {}}, {}, {}, 0, false});
  }
}

void Planner::complete_new_order(std::size_t i) {
  const Exam* exam = orders_.exam(i);
  const Request* request =
      exam && !hl7::is_over(exam->state) ? &exam->request : requests_.submitted(i);
  if (!request || around_.source != OrderSource::feed) return;
  changes_.add(orders_.order(i), AcquisitionComplete{{{}, request->key, {}}, {}, {}, 0, false},
               true);
}

void Planner::merge_notice(std::size_t i, const std::string& sealed) {
  const hl7::Order& order = orders_.order(i);
  const Exam& exam = *orders_.exam(i);
  if (hl7::is_over(exam.state)) return;  // another exam may have its number by now
  Request request = requests_.request_of(i, {});
  const bool covers_both = order.request.side == Side::both && !orders_.match(i).parts.empty();
  request.sealed = covers_both ? context_only(sealed) : sealed;
  if (order.request.patient_key && request.patient_key != order.request.patient_key) {
    request.sealed = of_patient(exam.request.sealed, request.sealed);
  }
  // A further notice about an announced exam does not order it.
  if (has(exam.flags, ExamFlag::announced)) request.flags = request.flags | ExamFlag::announced;
  changes_.change(order, exam, changes_.merged(exam, order, std::move(request)));
  share_context(i);
}

}  // namespace

std::variant<Plan, hl7::Refusal> plan(const std::vector<Looked>& orders,
                                      const Surroundings& around) {
  const OrderMatches matches(orders, around);
  auto planned = Planner(matches).run();
  if (auto* refusal = std::get_if<hl7::Refusal>(&planned))
    return plan_refusal(matches, std::move(*refusal));
  for (Step& step : std::get<Plan>(planned).steps) {
    if (auto* submit = std::get_if<Submit>(&step.command)) assess_requests(matches, *submit);
  }
  return planned;
}

}  // namespace vigie::hospital
