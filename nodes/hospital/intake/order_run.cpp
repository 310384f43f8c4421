#include "nodes/hospital/intake/order_run.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "messages/types/assert.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

constexpr int conflicts_max = 3;

std::vector<hl7::Order> completed(std::vector<hl7::Order> orders, std::string_view federation) {
  for (hl7::Order& order : orders) complete(order, federation);
  return orders;
}

bool is_new_order(const hl7::Order& order) { return order.action == hl7::Action::submit; }
bool is_new_ultrasound(const hl7::Order& order) { return is_new_order(order) && order.ultrasound; }

std::string recourse_for(const Request& request, const Directory& directory) {
  const Establishment* hospital = directory.establishment(request.establishment);
  const bool is_child =
      request.age_class == AgeClass::child || request.age_class == AgeClass::infant;
  const Recourse* recourse = hospital ? hospital->recourse(is_child) : nullptr;
  return recourse ? text_of(*recourse) : std::string{};
}

/// The refusal means that the exam has changed or ended since the lookup.
bool is_conflict(const Step& step, Errc code) {
  const hl7::Action action = step.order->action;
  const bool changes_order = action == hl7::Action::amend || action == hl7::Action::submit ||
                             action == hl7::Action::hold || action == hl7::Action::release;
  return code == Errc::other_patient || code == Errc::stale ||
         (code == Errc::wrong_state && changes_order && !step.is_optional);
}

}  // namespace

OrderRun::OrderRun(Ports ports, Context context, std::vector<hl7::Order> orders)
    : ports_(std::move(ports)),
      context_(std::move(context)),
      orders_(completed(std::move(orders), context_.federation)),
      queries_(orders_, context_.federation),
      outcome_(context_.can_tell) {}

template <class Value>
std::function<void(Value)> OrderRun::await(State state, void (OrderRun::*handler)(const Value&)) {
  state_ = state;
  return [self = shared_from_this(), state, handler](Value value) {
    self->ports_.inbox->post([self, state, handler, value = std::move(value)] {
      VIGIE_ASSERT(self->state_ == state);
      ((*self).*handler)(value);
    });
  };
}

void OrderRun::start(std::function<void(Verdict)> done) {
  VIGIE_ASSERT(state_ == State::idle);
  done_ = std::move(done);
  if (std::ranges::any_of(orders_, is_new_ultrasound)) {
    // A feed without notices learns of the refusal only by AE, which says that nothing was stored.
    if (!context_.can_tell && std::ranges::count_if(orders_, is_new_order) > 1) {
      return refuse(ultrasound_refusal(recourse_for(orders_.front().request, *context_.directory)));
    }
    outcome_.expect_refusal();
  }
  look_up();
}

void OrderRun::look_up() {
  ports_.lookup.find(queries_.all(), await(State::looking_up, &OrderRun::on_found));
}

void OrderRun::on_found(const Found& found) {
  const std::vector<Looked> looked = queries_.by_order(found, context_.merges);
  const bool is_sure = replica_ == Replica::caught_up;
  auto planned =
      plan(looked, {*context_.directory, context_.federation, ports_.lookup.level(), is_sure,
                    new_orders_ == NewOrders::differ, context_.unknown_status, context_.time});
  if (auto* refusal = std::get_if<hl7::Refusal>(&planned)) {
    const bool may_exist = refusal->code == hl7::ErrorCode::unknown_key && !is_sure;
    return may_exist ? catch_up() : refuse(std::move(*refusal));
  }
  plan_ = std::get<Plan>(std::move(planned));
  step_ = 0;
  outcome_.begin(std::move(plan_.unchanged));
  propose_next();
}

void OrderRun::catch_up() {
  ports_.lookup.catch_up(await(State::catching_up, &OrderRun::on_caught_up));
}

void OrderRun::on_caught_up(const Errc& code) {
  if (code != Errc::ok) return finish({code, {}});
  replica_ = Replica::caught_up;
  look_up();
}

void OrderRun::propose_next() {
  if (step_ < plan_.steps.size()) {
    return ports_.intake.propose(plan_.steps[step_].command,
                                 await(State::proposing, &OrderRun::on_answer));
  }
  if (plan_.final_refusal) return refuse(*plan_.final_refusal);
  read_back();
}

void OrderRun::on_answer(const Answer& answer) {
  const Step& step = plan_.steps[step_];
  if (is_plan_outdated(step, answer.code)) return look_up();
  if (is_not_now(answer.code)) return finish({answer.code, {}});
  if (!outcome_.add(step, answer)) return refuse(refusal_of(answer.code));
  ++step_;
  propose_next();
}

/// Also records what the refusal has taught. Each reason applies a bounded number of times.
bool OrderRun::is_plan_outdated(const Step& step, Errc code) {
  const bool is_submit = std::holds_alternative<Submit>(step.command);
  if (is_submit && code == Errc::stale && new_orders_ == NewOrders::may_be_repeats) {
    new_orders_ = NewOrders::differ;
    return true;
  }
  if (is_conflict(step, code)) return ++conflicts_ < conflicts_max;
  // The node has applied this answer, so it has caught up. A plan that is half done is not
  // restarted.
  if (code == Errc::unknown_key_order && step_ == 0 && replica_ == Replica::may_lag) {
    replica_ = Replica::caught_up;
    return true;
  }
  return false;
}

void OrderRun::read_back() {
  if (!outcome_.needs_records()) return on_read_back({});
  std::vector<ExamQuery> queries;
  for (const ExamId id : outcome_.exams()) queries.push_back({{id, {}}, {}});
  ports_.lookup.find(std::move(queries), await(State::reading_back, &OrderRun::on_read_back));
}

void OrderRun::on_read_back(const Found& found) {
  std::vector<Exam> records;
  for (const auto& list : found) records.insert(records.end(), list.begin(), list.end());
  Verdict verdict = outcome_.verdict(records, *context_.directory);
  const bool is_taken = std::holds_alternative<hl7::Taken>(std::get<hl7::Answer>(verdict.answer));
  if (is_taken && context_.merges) {
    for (const hl7::Order& order : orders_) context_.merges->remember(order);
  }
  finish(std::move(verdict));
}

void OrderRun::finish(Verdict verdict) {
  state_ = State::done;
  std::exchange(done_, nullptr)(std::move(verdict));
}

}  // namespace vigie::hospital
