#include "nodes/hospital/intake/client_orders.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>
#include <variant>

#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/exam.hpp"
#include "messages/replies/exam_list.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/plan/order_plan.hpp"
#include "nodes/hospital/refusals.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::hospital {
namespace {

/// Copies the request's side, modality and region into its payload, where revised() compares them.
Request with_codes_in_payload(Request request) {
  auto payload = hl7::unseal(request.sealed);
  if (!payload) return request;
  hl7::OrderVersion& version = payload->version;
  const hl7::OrderVersion before = version;
  if (request.modality != Modality::unknown) version.modality = request.modality;
  if (request.region != Region::unknown) version.region = request.region;
  if (request.side != Side::none && request.side != version.side) {
    version.side = request.side;
    version.side_origin = hl7::SideOrigin::field;
  }
  if (version == before) return request;
  request.sealed = hl7::seal_or(std::move(*payload), request.sealed);
  return request;
}

/// The hospitals of one legal entity share their order numbers.
bool is_open_exam_of(const replies::ExamRow& row, const OrderKey& key, const Directory& directory) {
  const Establishment* hospital = directory.establishment_named(row.establishment);
  return hospital && !hl7::is_over(row.state) &&
         key == OrderKey{hospital->legal_entity, row.order_authority, row.placer_order};
}

/// As much of the exam as plan() and a duplicate's answer need. Empty if the reply is not about
/// the open exam of `key`, or hides the patient.
std::vector<Exam> open_exam_in(const std::string& json, const OrderKey& key,
                               const Directory& directory) {
  const auto detail = replies::parse<replies::ExamDetail>(json);
  if (!detail || !is_open_exam_of(*detail, key, directory)) return {};
  if (detail->withheld || detail->extras.lacks("sealed")) return {};
  Exam exam;
  exam.id = detail->id;
  for (const ExamFlag flag : {ExamFlag::announced, ExamFlag::asked_stat}) {
    if (detail->has(flag)) exam.flags = exam.flags | flag;
  }
  if (!detail->timeline.empty()) exam.timeline.emplace_back().index = detail->timeline[0].index;
  Request& request = exam.request;
  request.key = key;
  request.sealed = detail->sealed;
  request.side = detail->side;
  request.modality = detail->modality;
  request.region = detail->region;
  request.procedure = detail->procedure;
  request.callback_phone = detail->callback_phone;
  request.accessions = detail->accessions;
  request.studies = detail->studies;
  request.priors = detail->priors;
  request.age_class = detail->age_class;
  request.asked = detail->asked_urgency;
  request.patient_key = patient_key(directory.federation, key.legal_entity,
                                    hl7::unsealed(request.sealed).identity.ipp);
  return {exam};
}

Answer duplicate_of(const Exam& exam) {
  Answer answer;
  answer.exam = exam.id;
  if (!exam.timeline.empty()) answer.index = exam.timeline.front().index;
  answer.duplicate = true;
  return answer;
}

Answer failed(const ClientPorts& ports, const Request& request) {
  return refuse(
      report_failed_order(ports, {.hospital = request.establishment, .order = request.key.number}));
}

bool carries_order(const Step& step, const hl7::Order& order) {
  const auto* submit = std::get_if<Submit>(&step.command);
  if (!submit) return step.order == &order;
  return std::ranges::contains(submit->requests, order.request.key, &Request::key);
}

class ClientRun : public std::enable_shared_from_this<ClientRun> {
 public:
  ClientRun(ClientPorts ports, std::vector<hl7::Order> orders,
            std::shared_ptr<const Directory> directory, UtcTime now, OrdersDone done)
      : ports_(std::move(ports)),
        orders_(std::move(orders)),
        directory_(std::move(directory)),
        now_(now),
        done_(std::move(done)) {}

  void begin_round() {
    if (++round_ > rounds_max) {
      return finish(
          refuse(Error{Errc::busy,
                       "the order number is in use, and its exam could not be read to merge "
                       "this change; the exam is unchanged, send the order again"}));
    }
    pending_.clear();
    for (const hl7::Order& order : orders_) {
      if (!answers_.contains(&order)) pending_.push_back({&order, {}});
    }
    look_up(0);
  }

 private:
  static constexpr int rounds_max = 4;
  using OnReply = void (ClientRun::*)(std::size_t, const std::string&);

  const OrderKey& key(std::size_t i) const { return pending_[i].order->request.key; }

  void ask(std::size_t i, QueryKind kind, const std::string& argument, OnReply on_reply) {
    ports_.ask(kind, argument, [self = shared_from_this(), i, on_reply](const QueryReply& reply) {
      reply.code == Errc::ok ? ((*self).*on_reply)(i, reply.json) : self->look_up(i + 1);
    });
  }

  void look_up(std::size_t i) {
    if (i == pending_.size()) return make_plan();
    ask(i, QueryKind::exam, key(i).number, &ClientRun::on_any_exam);
  }

  /// An order number finds any hospital's exam. If that is another order, the list of all exams
  /// with the number names the right one.
  void on_any_exam(std::size_t i, const std::string& json) {
    if (!takes_exam(i, json)) return fail();
    if (!pending_[i].exams.empty()) return look_up(i + 1);
    ask(i, QueryKind::exams, key(i).number, &ClientRun::on_list);
  }

  void on_list(std::size_t i, const std::string& json) {
    const auto list = replies::parse<replies::ExamList>(json).value_or(replies::ExamList());
    for (const replies::ExamRow& row : list.exams) {
      if (is_open_exam_of(row, key(i), *directory_)) {
        return ask(i, QueryKind::exam, row.exam, &ClientRun::on_exam);
      }
    }
    look_up(i + 1);
  }

  void on_exam(std::size_t i, const std::string& json) {
    takes_exam(i, json) ? look_up(i + 1) : fail();
  }

  bool takes_exam(std::size_t i, const std::string& json) {
    return telemetry::completes(
        "form_lookup", [&] { pending_[i].exams = open_exam_in(json, key(i), *directory_); });
  }

  void make_plan() {
    const Surroundings around{.directory = *directory_,
                              .federation = directory_->federation,
                              .is_news = round_ > 1,
                              .time = {{}, now_},
                              .source = OrderSource::client};
    std::variant<Plan, hl7::Refusal> planned;
    if (!telemetry::completes("form_planning", [&] { planned = plan(pending_, around); }))
      return fail();
    if (const auto* refusal = std::get_if<hl7::Refusal>(&planned)) {
      return finish(refuse(refusal->code == hl7::ErrorCode::unknown_key
                               ? error_of(Errc::other_patient, Why::order, {refusal->received})
                               : Error{Errc::too_large, refusal->text}));
    }
    plan_ = std::get<Plan>(std::move(planned));
    for (const OrderCandidates& one : pending_) {
      if (!one.exams.empty() && std::ranges::contains(plan_.unchanged, one.exams[0].id)) {
        answers_[one.order] = duplicate_of(one.exams[0]);
      }
    }
    send(0);
  }

  void send(std::size_t step) {
    if (step == plan_.steps.size()) return finish({});
    ports_.send(plan_.steps[step].command, [self = shared_from_this(), step](const Answer& answer) {
      self->on_answer(step, answer);
    });
  }

  bool is_plan_outdated(const Step& step, const Answer& answer) const {
    if (answer.code == Errc::stale) return true;
    if (std::holds_alternative<Amend>(step.command)) {  // its exam has ended since
      return answer.code == Errc::unknown_key_order || answer.code == Errc::wrong_state;
    }
    // The room compares with the first version of an order, which this one may be changing back to.
    const auto is_unseen = [](const OrderCandidates& one) { return one.exams.empty(); };
    return answer.duplicate && round_ == 1 && std::ranges::any_of(pending_, is_unseen);
  }

  void on_answer(std::size_t step, const Answer& answer) {
    const Step& sent = plan_.steps[step];
    if (is_plan_outdated(sent, answer)) return begin_round();
    if (answer.code != Errc::ok) return finish(answer);
    std::size_t position = 0;
    for (const OrderCandidates& one : pending_) {
      if (!carries_order(sent, *one.order)) continue;
      Answer& own = answers_[one.order] = answer;
      if (position < answer.exams.size()) own.exam = answer.exams[position++];
      own.exams.clear();
      if (std::holds_alternative<Amend>(sent.command) && own.text.empty()) own.text = "amended";
    }
    send(step + 1);
  }

  void fail() {
    for (const OrderCandidates& one : pending_)
      answers_[one.order] = failed(ports_, one.order->request);
    finish({});
  }

  void finish(const Answer& for_unanswered) {
    std::vector<Answer> all;
    for (const hl7::Order& order : orders_) {
      all.push_back(answers_.contains(&order) ? answers_.at(&order) : for_unanswered);
    }
    done_(all);
  }

  ClientPorts ports_;
  const std::vector<hl7::Order> orders_;
  std::shared_ptr<const Directory> directory_;
  UtcTime now_;
  OrdersDone done_;
  std::map<const hl7::Order*, Answer> answers_;
  int round_ = 0;
  std::vector<OrderCandidates> pending_;  ///< the orders that had no answer when this round began
  Plan plan_;
};

std::vector<hl7::Order> orders_in(const Submit& submit) {
  std::vector<hl7::Order> orders;
  for (const Request& request : submit.requests) {
    hl7::Order& order = orders.emplace_back();
    order.request = with_codes_in_payload(request);
    order.message_id = submit.message_id;
    order.time = hl7::unsealed(order.request.sealed).order_time;
    order.states_order = true;
  }
  return orders;
}

}  // namespace

Error report_failed_order(const ClientPorts& ports, const replies::FaultReport& order) {
  ports.ask(QueryKind::fault, replies::json_text(order), [](const QueryReply&) {});
  return bad_value(internal_error().text);
}

void send_orders(ClientPorts ports, const Submit& submit,
                 std::shared_ptr<const Directory> directory, UtcTime now, OrdersDone done) {
  std::vector<hl7::Order> orders;
  if (!telemetry::completes("form_reading", [&] { orders = orders_in(submit); })) {
    std::vector<Answer> answers;
    answers.reserve(submit.requests.size());
    for (const Request& request : submit.requests) answers.push_back(failed(ports, request));
    return done(answers);
  }
  std::make_shared<ClientRun>(std::move(ports), std::move(orders), std::move(directory), now,
                              std::move(done))
      ->begin_round();
}

}  // namespace vigie::hospital
