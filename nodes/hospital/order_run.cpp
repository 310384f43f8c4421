#include "nodes/hospital/order_run.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/patient_match.hpp"

namespace vigie::hospital {
namespace {

hl7::Refusal ultrasound_refusal(const std::string& recourse) {
  return hl7::clinical_refusal("Échographie non réalisée en téléradiologie" +
                               (recourse.empty() ? "" : " ; recours : " + recourse));
}

}  // namespace

bool is_not_now(Errc code) {
  switch (code) {
    case Errc::no_leader:
    case Errc::busy:
    case Errc::stopping:
    case Errc::timeout:
    case Errc::unreachable:
    case Errc::disk_full:
    case Errc::io_error:
    case Errc::limit_reached:
    case Errc::stale:  // its exam changes faster than it can be looked at
    // This node's own standing in the federation, never the hospital's fault.
    case Errc::unknown_key:
    case Errc::unauthorised:
    case Errc::level_too_low:
    case Errc::unknown_command:
    case Errc::quarantined:
    case Errc::apply_halted:
      return true;
    default:
      return false;
  }
}

hl7::Refusal refusal_of(Errc code) {
  using hl7::ErrorCode;
  switch (code) {
    case Errc::unknown_key_order:
    case Errc::unknown_exam:
      return {ErrorCode::unknown_key, {"ORC", 1, 2}, "Demande inconnue"};
    case Errc::unknown_establishment:
      return {ErrorCode::unknown_key, {"MSH", 1, 4}, "Établissement inconnu"};
    case Errc::other_patient:
      return {ErrorCode::unknown_key, {"PID", 1, 3}, "Numéro de demande d'un autre patient"};
    case Errc::wrong_state:
      return {ErrorCode::table_value, {"ORC", 1, 1}, "L'état de la demande ne le permet pas"};
    case Errc::acquisition_begun:
      return {ErrorCode::table_value,
              {"ORC", 1, 1},
              "Acquisition commencée : l'examen sera interprété"};
    case Errc::too_large:
      return {ErrorCode::data_type, {}, "Message trop volumineux"};
    case Errc::bad_value:
    case Errc::malformed:
      return {ErrorCode::data_type, {}, "Valeur refusée"};
    default:
      return {ErrorCode::table_value, {}, "Demande refusée : " + std::string(errc_name(code))};
  }
}

OrderRun::OrderRun(Ports ports, Context context, std::vector<hl7::Order> orders)
    : ports_(std::move(ports)), context_(std::move(context)), orders_(std::move(orders)) {
  for (hl7::Order& order : orders_) complete(order, context_.federation);
}

void OrderRun::start(std::function<void(Verdict)> done) {
  done_ = std::move(done);
  if (untellable_ultrasound()) {
    const Establishment* e =
        context_.directory->establishment(orders_.front().request.establishment);
    const AgeClass age = orders_.front().request.age_class;
    const bool child = age == AgeClass::child || age == AgeClass::infant;
    const Recourse* recourse = e ? e->recourse(child) : nullptr;
    return finish(ultrasound_refusal(recourse ? text_of(*recourse) : std::string{}));
  }
  look_up();
}

void OrderRun::look_up() {
  std::vector<ExamQuery> queries;
  looked_up_.clear();
  for (std::size_t i = 0; i < orders_.size(); ++i) {
    for (ExamQuery& query : queries_for(orders_[i], context_.federation)) {
      looked_up_.push_back({i, !query.sealed_has.empty()});
      queries.push_back(std::move(query));
    }
  }
  find(std::move(queries), &OrderRun::planned);
}

void OrderRun::find(std::vector<ExamQuery> queries, void (OrderRun::*then)(const Found&)) {
  ports_.lookup.find(std::move(queries), [self = shared_from_this(), then](Found found) {
    self->ports_.inbox->post([self, then, found = std::move(found)] { ((*self).*then)(found); });
  });
}

std::vector<const hl7::Order*> OrderRun::submits() const {
  std::vector<const hl7::Order*> out;
  for (const hl7::Order& order : orders_) {
    if (order.action == hl7::Action::submit) out.push_back(&order);
  }
  return out;
}

/// Several orders, one of which can only be refused by AE: none may be stored.
bool OrderRun::untellable_ultrasound() const {
  const auto all = submits();
  return !context_.can_tell && all.size() > 1 &&
         std::any_of(all.begin(), all.end(), [](const auto* order) { return order->ultrasound; });
}

std::vector<Looked> OrderRun::by_order(const Found& found) const {
  std::vector<Looked> looked;
  for (const hl7::Order& order : orders_) looked.push_back({&order, {}});
  for (std::size_t i = 0; i < looked_up_.size(); ++i) {
    Looked& one = looked[looked_up_[i].order];
    for (const Exam& exam : found[i]) {
      const auto add_to = [&](std::vector<Exam>& list) {
        const auto is_same = [&](const Exam& other) { return other.id == exam.id; };
        if (std::none_of(list.begin(), list.end(), is_same)) list.push_back(exam);
      };
      const bool is_searched = looked_up_[i].by_former_number;
      if (is_searched && had_number_of(exam, *one.order)) {
        add_to(one.renumbered);
        if (!hl7::is_about_patient(one.order->action)) add_to(one.exams);
      } else if (!is_searched || shares_ins(exam.request, one.order->request)) {
        add_to(one.exams);
      }
    }
  }
  for (Looked& one : looked) {
    one.successor = successor_in(one.renumbered, *one.order);
    if (!one.successor && context_.merges)
      one.successor = context_.merges->successor_of(*one.order);
  }
  return looked;
}

void OrderRun::planned(const Found& found) {
  const std::vector<Looked> looked = by_order(found);
  auto planned = plan(looked, {*context_.directory, context_.federation, ports_.lookup.level(),
                               is_sure_, is_news_, context_.unknown_status, context_.time});
  if (const auto* refusal = std::get_if<hl7::Refusal>(&planned)) {
    const bool may_come = refusal->code == hl7::ErrorCode::unknown_key && !is_sure_;
    if (!may_come) return finish(*refusal);
    // Nobody's cancel: once it is answered, this node has applied all that was known before.
    planned = Plan{{{Cancel{}, &orders_.front()}}, {}};
  }
  auto& plan = std::get<Plan>(planned);
  steps_ = std::move(plan.steps);
  exams_ = std::move(plan.unchanged);
  is_stored_ = !exams_.empty();
  step_ = 0;
  next_step();
}

void OrderRun::next_step() {
  if (step_ == steps_.size()) return look_back();
  ports_.intake.propose(std::move(steps_[step_].command),
                        [self = shared_from_this()](const Answer& answer) {
                          self->ports_.inbox->post([self, answer] { self->answered(answer); });
                        });
}

void OrderRun::answered(const Answer& answer) {
  constexpr int looks_max = 3;
  const hl7::Action action = steps_[step_].order->action;
  const bool asks = std::holds_alternative<Submit>(steps_[step_].command);
  if (asks && answer.code == Errc::stale && !std::exchange(is_news_, true)) return look_up();
  const bool is_optional = steps_[step_].is_optional;
  const bool changes = action == hl7::Action::amend || action == hl7::Action::submit ||
                       action == hl7::Action::hold || action == hl7::Action::release;
  const bool has_ended = changes && !is_optional && answer.code == Errc::wrong_state;
  const bool is_outdated =
      answer.code == Errc::other_patient || answer.code == Errc::stale || has_ended;
  if (is_outdated && ++looks_ < looks_max) return look_up();
  // This node was behind, or there is none: having applied that answer, it knows. What is half done
  // is not begun again.
  const bool is_unknown = answer.code == Errc::unknown_key_order && step_ == 0;
  if (is_unknown && !std::exchange(is_sure_, true)) return look_up();
  const bool cancels = std::holds_alternative<Cancel>(steps_[step_].command);
  if (is_not_now(answer.code)) return finish(answer.code);
  const bool kept =
      cancels && answer.code == Errc::acquisition_begun && context_.can_tell && answer.exam;
  // It was so a moment ago; or it has begun and waits for its protocol, as its next message says.
  const bool tells = cancels || action == hl7::Action::acquisition_started ||
                     action == hl7::Action::acquisition_complete;
  const bool moot = ((hl7::is_about_patient(action) || is_optional) && answer.code != Errc::ok) ||
                    (tells && answer.code == Errc::wrong_state);
  if (answer.code != Errc::ok && !kept && !moot) return finish(refusal_of(answer.code));
  if (kept) {
    not_cancelled_.push_back(answer.exam);
  } else if (cancels && !moot && !answer.duplicate) {
    cancelled_.push_back(answer.exam);
  }
  if (action == hl7::Action::submit || action == hl7::Action::amend) {
    recourse_ = recourse_ || !answer.text.empty() || steps_[step_].order->ultrasound;
  }
  all_duplicate_ = all_duplicate_ && (answer.duplicate || moot);
  is_stored_ = is_stored_ || !moot || tells;
  const auto of_answer = answer.exams.empty() ? std::vector<ExamId>{answer.exam} : answer.exams;
  for (const ExamId id : of_answer) {
    if (is_optional) break;  // the answer names the message's own exams only
    if (id && std::find(exams_.begin(), exams_.end(), id) == exams_.end()) exams_.push_back(id);
  }
  ++step_;
  next_step();
}

void OrderRun::look_back() {
  const auto all = submits();
  const bool look =
      recourse_ || !cancelled_.empty() || !not_cancelled_.empty() ||
      std::any_of(all.begin(), all.end(), [](auto* order) { return order->ultrasound; });
  if (!look) return conclude({});
  std::vector<ExamQuery> queries;
  for (const ExamId id : exams_) queries.push_back({{id, {}}, {}});
  find(std::move(queries), &OrderRun::looked_back);
}

void OrderRun::looked_back(const Found& found) {
  std::vector<Exam> exams;
  for (const auto& list : found) exams.insert(exams.end(), list.begin(), list.end());
  conclude(exams);
}

void OrderRun::conclude(const std::vector<Exam>& exams) {
  const auto among = [](const std::vector<ExamId>& ids, ExamId id) {
    return std::find(ids.begin(), ids.end(), id) != ids.end();
  };
  for (const Exam& exam : exams) {
    if (exam.state == ExamState::refused && exam.request.modality == Modality::us) {
      if (!context_.can_tell) return finish(ultrasound_refusal(exam.reason));
      notices_.push_back({exam, hl7::ReportEvent::refused});
    } else if (among(not_cancelled_, exam.id)) {
      notices_.push_back({exam, hl7::ReportEvent::cannot_cancel});
    } else if (among(cancelled_, exam.id) && context_.can_tell) {
      notices_.push_back({exam, hl7::ReportEvent::cancelled});
    }
  }
  for (const hl7::Order& order : orders_) {
    if (context_.merges) context_.merges->remember(order);
  }
  hl7::Taken taken;
  for (const ExamId id : exams_) taken.exams.push_back(number_of(id));
  taken.stored = !is_stored_      ? hl7::Stored::nothing
                 : all_duplicate_ ? hl7::Stored::duplicate
                                  : hl7::Stored::replicated;
  finish(hl7::Answer(std::move(taken)));
}

void OrderRun::finish(std::variant<hl7::Answer, Errc> answer) {
  const auto done = std::exchange(done_, nullptr);
  done({std::move(answer), std::move(notices_)});
}

std::string OrderRun::number_of(ExamId exam) const {
  return exam_number(*context_.directory, exam);
}

}  // namespace vigie::hospital
