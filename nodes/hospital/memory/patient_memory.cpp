#include "nodes/hospital/memory/patient_memory.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "messages/hl7/payload/context_merge.hpp"
#include "nodes/hospital/memory/early_cancellation.hpp"
#include "nodes/hospital/memory/merges.hpp"
#include "nodes/hospital/memory/patient_records.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"

namespace vigie::hospital {
namespace {

struct ParsedRequest {
  ParsedRequest(const Request& of, ExamFlag flags)
      : request(of),
        payload(hl7::unsealed(of.sealed)),
        facts(with_time(facts_in(payload), payload.order_time)),
        is_in_doubt(has(flags, ExamFlag::other_patient)) {}
  Request request;
  hl7::Sealed payload;
  Facts facts;
  bool is_in_doubt;  ///< a regulator has yet to say whose it is
};

/// A stay gets an alias only once its patient has facts, so that a plain order writes no memo.
hl7::Sealed without_stay(hl7::Sealed patient) {
  patient.identity.visit.clear();
  return patient;
}

/// The memos and the requests, either before the plan or after it.
struct Knowledge {
  MemoSet memos;
  std::vector<ParsedRequest> requests = {};

  PatientRecords records_at(const Request& request) { return {memos, request.establishment}; }

  Facts possibly_about(const ParsedRequest& subject) {
    return records_at(subject.request).possible_hazards(subject.payload);
  }

  Facts about(const ParsedRequest& subject) {
    const Facts recorded = records_at(subject.request).history_of(subject.payload);
    Facts known;
    for (const ParsedRequest& one : requests) {
      // Reading a fact costs far more than comparing it, and most are in the record.
      Facts more = facts_beyond(facts_beyond(one.facts, recorded), known);
      if (more.empty() || one.is_in_doubt ||
          compare_patients(one.request, subject.request) != identity::Match::same)
        continue;
      // A request without a name may have inherited from another person under that number.
      if (!has_name(one.payload.identity) && has_name(subject.payload.identity) &&
          !possibly_about(subject).empty())
        continue;
      if (one.payload.by_record) more = alarming_facts(more, one.payload);  // it may have moved
      add_facts(known, std::move(more), unordered_arrival, one.payload);
    }
    known = current_facts(known);
    hl7::merge_items(known, current_facts(recorded));
    return known;
  }
};

/// A request that one of the plan's commands carries.
struct PlannedRequest {
  Request* request;
  const hl7::Order* order;
  const Exam* exam;  ///< that it changes; nullptr: it is new
  bool is_merged;    ///< into the exam's payload
  Submit* submit = nullptr;
  std::size_t position = 0;  ///< in `submit`
};

void remember_unmatched_cancellations(const OrderMatches& orders, MemoSet& memos) {
  for (std::size_t i = 0; i < orders.size(); ++i) {
    const hl7::Order& order = orders.order(i);
    const auto orders_it = [&](const OrderCandidates& other) {
      return other.order->action == hl7::Action::submit &&
             other.order->request.key.number == order.request.key.number;
    };
    const bool is_unmatched = order.action == hl7::Action::cancel && !orders.exam(i) &&
                              orders.match(i).candidates.empty();
    if (is_unmatched && std::ranges::none_of(orders.all(), orders_it))
      remember_cancellation(memos, order);
  }
}

void add_memo_steps(const MemoSet& memos, const hl7::Order& order, Plan& plan) {
  for (Remember& change : memos.changes()) plan.steps.push_back({std::move(change), &order, true});
}

class MemoryStage {
 public:
  MemoryStage(const OrderMatches& orders, const OrderLookups& lookups)
      : orders_(orders),
        around_(orders.around()),
        exams_(lookups.exams()),
        before_{MemoSet(lookups.memos())},
        after_(before_),
        changes_(around_, orders.order(0).message_id) {
    std::erase_if(exams_, [](const Exam* exam) { return exam->parent || has_left(*exam); });
    std::ranges::stable_sort(exams_, {}, &Exam::received_at);
    for (const Exam* exam : exams_) before_.requests.emplace_back(exam->request, exam->flags);
    after_.requests = before_.requests;
  }

  void run(Plan& plan) {
    const std::vector<PlannedRequest> planned = requests_in(plan);
    for (std::size_t i = 0; i < orders_.size(); ++i) {
      if (hl7::is_about_patient(orders_.order(i).action)) {
        learn_from_record(orders_.candidates(i));
      } else if (orders_.exam(i)) {
        learn_from_unapplied(orders_.order(i), *orders_.exam(i));
      }
    }
    for (const PlannedRequest& one : planned) learn_from_request(one);
    for (const PlannedRequest& one : planned) {
      if (!one.is_merged) complete_request(one);
    }
    if (has_learnt_ || !after_.memos.changes().empty()) {
      for (std::size_t k = 0; k < exams_.size(); ++k) share_with(k, plan);
    }
    remember_unmatched_cancellations(orders_, after_.memos);
    for (Step& step : changes_.take().steps) {
      step.order = &orders_.order(0);
      plan.steps.push_back(std::move(step));
    }
    add_memo_steps(after_.memos, orders_.order(0), plan);
    for (const EstablishmentId hospital : after_.memos.losses())
      plan.steps.push_back({lost_history(hospital), &orders_.order(0), true});
  }

 private:
  std::size_t position_of(const Exam* exam) const {
    return static_cast<std::size_t>(std::ranges::find(exams_, exam) - exams_.begin());
  }

  const Exam* open_exam(const OrderKey& key) const {
    const auto at = std::ranges::find_if(exams_, [&](const Exam* exam) {
      return exam->request.key == key && !hl7::is_over(exam->state);
    });
    return at == exams_.end() ? nullptr : *at;
  }

  /// One Submit carries the requests of several orders.
  const hl7::Order* order_behind(const Request& request, const Step& step) const {
    for (const OrderCandidates& one : orders_.all()) {
      const Request& incoming = one.order->request;
      if (one.order->states_order && incoming.key.number == request.key.number &&
          incoming.procedure == request.procedure && incoming.side == request.side) {
        return one.order;
      }
    }
    return step.order;
  }

  std::vector<PlannedRequest> requests_in(Plan& plan) const {
    std::vector<PlannedRequest> all;
    for (Step& step : plan.steps) {
      if (auto* amend = std::get_if<Amend>(&step.command)) {
        all.push_back(
            {&amend->request, step.order, open_exam(amend->request.key), amend->seen != 0});
      }
      auto* submit = std::get_if<Submit>(&step.command);
      for (std::size_t i = 0; submit && i < submit->requests.size(); ++i) {
        Request& request = submit->requests[i];
        const Exam* exam = open_exam(request.key);
        const bool is_merged = exam && i < submit->seen.size() && submit->seen[i] == exam->id;
        all.push_back({&request, order_behind(request, step), exam, is_merged, submit, i});
      }
    }
    std::erase_if(all, [](const PlannedRequest& one) { return !hl7::unseal(one.request->sealed); });
    return all;
  }

  void learn(const ParsedRequest& subject, const Facts& facts, const hl7::Order& order) {
    has_learnt_ = has_learnt_ || !facts.empty();
    after_.records_at(subject.request).learn(subject.payload, facts, order, around_.time);
  }

  void learn_from_record(const OrderCandidates& candidates) {
    const hl7::Order message = forwarded_merge(*candidates.order, candidates.successor);
    Request request = message.request;
    if (candidates.successor && message.prior.pid.empty())
      follow_merge(*candidates.successor, request);
    remember_merge(after_.memos, *candidates.order);
    after_.records_at(request).follow(message, around_.time);
    const ParsedRequest subject(request, {});
    learn(subject, facts_in(hl7::unsealed(message.request.sealed)), message);
    if (message.action == hl7::Action::amend_identity && hl7::ins_number(subject.payload).empty())
      after_.records_at(request).remember_names(subject.payload, message.time);
    if (!hl7::ins_number(subject.payload).empty())
      after_.records_at(request).add_aliases(without_stay(subject.payload), message.time,
                                             AliasUse::admission);
  }

  /// An exam that is over, or is being cancelled, takes no facts. They still hold for its patient.
  void learn_from_unapplied(const hl7::Order& order, const Exam& exam) {
    if (!hl7::is_over(exam.state) && order.action != hl7::Action::cancel) return;
    const ParsedRequest incoming(order.request, {}), known(exam.request, {});
    learn(has_left(exam) ? incoming : known, facts_beyond(incoming.facts, known.facts), order);
  }

  /// Only what the plan changes in an exam is news: a hospital repeats its order in every message.
  void learn_from_request(const PlannedRequest& planned) {
    if (is_repeat(planned)) return;
    const hl7::Order& order = *planned.order;
    const ParsedRequest now(
        *planned.request,
        planned.request->flags | (planned.exam ? planned.exam->flags : ExamFlag::none));
    const ParsedRequest* old = planned.exam ? &after_.requests[position_of(planned.exam)] : nullptr;
    const bool is_renamed = old && old->payload.identity != now.payload.identity;
    has_learnt_ = has_learnt_ || is_renamed;
    if (!old || is_renamed)
      after_.records_at(now.request).index_other_names(now.payload, order.time, AliasUse::order);
    if (!old || (is_renamed && identifiers_of(now.payload).empty()) ||
        identifiers_of(without_stay(old->payload)) != identifiers_of(without_stay(now.payload)) ||
        hl7::has_real_name(old->payload.identity) != hl7::has_real_name(now.payload.identity)) {
      has_learnt_ = has_learnt_ || old != nullptr;
      after_.records_at(now.request)
          .add_aliases(without_stay(now.payload), order.time, AliasUse::order);
      // An exam that goes to another person may have inherited the first one's normal values.
      const bool is_moved = old && ((order.moved && hl7::has_real_name(old->payload.identity)) ||
                                    compare_names(old->payload.identity, now.payload.identity) ==
                                        identity::Names::conflicting);
      learn(now, is_moved ? moved_facts(now.facts, now.payload) : now.facts, order);
    } else if (!hl7::is_about_patient(order.action)) {
      Facts news = facts_beyond(facts_in(now.payload), old->facts);
      for (const hl7::ContextItem& item : hl7::unsealed(order.request.sealed).context) {
        if (hl7::is_safety(item.code) && hl7::is_emptied(item)) news.push_back(item);
      }
      learn(now, news, order);
    }
    if (planned.is_merged && old) {
      after_.requests[position_of(planned.exam)] = now;
    } else {
      after_.requests.push_back(now);
    }
  }

  /// The room will answer that it has this order, or that it must be merged first.
  static bool is_repeat(const PlannedRequest& planned) {
    return planned.exam && planned.submit && !planned.submit->seen.empty() && !planned.is_merged;
  }

  /// The room finds an exam's studies and AI results by the numbers in its payload.
  std::string other_numbers(const ParsedRequest& one) {
    if (one.is_in_doubt) return one.payload.former;
    return after_.records_at(one.request).other_numbers(one.payload);
  }

  void warn_of_lost_history(const ParsedRequest& subject, Facts& added) const {
    if (!after_.memos.is_history_incomplete(subject.request.establishment)) return;
    const hl7::ContextItem warning = hl7::remark_item(hl7::Remark::history_incomplete);
    if (!std::ranges::contains(subject.payload.context, warning)) added.push_back(warning);
  }

  void complete_request(const PlannedRequest& planned) {
    ParsedRequest own(*planned.request, {});
    std::string sealed = planned.request->sealed;
    Facts inherited = facts_beyond(
        facts_for(own.payload, after_.about(own), after_.possibly_about(own)), own.payload.context);
    warn_of_lost_history(own, inherited);
    const std::string former = std::exchange(own.payload.former, other_numbers(own));
    if (!inherited.empty() || former != own.payload.former) {
      own.payload.context.insert(own.payload.context.begin(), inherited.begin(), inherited.end());
      hl7::sort_by_importance(own.payload.context);
      sealed = hl7::seal_or(own.payload, sealed);
    }
    if (planned.submit && !planned.exam) meet_cancellation(planned, sealed);
    if (sealed != planned.request->sealed) replace_payload(planned, std::move(sealed));
    if (planned.exam && !is_repeat(planned)) {
      after_.requests[position_of(planned.exam)] = {*planned.request, planned.exam->flags};
    }
  }

  void replace_payload(const PlannedRequest& planned, std::string sealed) const {
    Submit* submit = planned.submit;
    if (submit && submit->as_sent.empty()) submit->as_sent = submit->requests;
    planned.request->sealed = std::move(sealed);
    if (!submit) return;
    submit->assessments.resize(submit->requests.size());
    submit->assessments[planned.position].add(assess_new(*planned.request, around_.directory));
  }

  void meet_cancellation(const PlannedRequest& planned, std::string& sealed) {
    if (has(planned.request->flags, ExamFlag::announced)) return;
    const std::string text = "annulation reçue avant la demande";
    const auto effect = early_cancellation_of(before_.memos, *planned.order, around_.time);
    if (effect == EarlyCancellation::certain) {
      changes_.add(*planned.order, Cancel{{{}, planned.request->key}, text}, true);
    } else if (effect == EarlyCancellation::doubtful) {
      sealed =
          set_aside(sealed, Concern::cancellation, hl7::remark_item(hl7::Remark::early_cancel));
    }
  }

  void share_with(std::size_t k, const Plan& plan) {
    const ParsedRequest& now = after_.requests[k];
    const auto cancels_it = [&](const Step& step) {
      return std::holds_alternative<Cancel>(step.command) && exam_of(step.command) == exams_[k]->id;
    };
    if (hl7::is_over(exams_[k]->state) || std::ranges::any_of(plan.steps, cancels_it)) return;
    const ParsedRequest& old = before_.requests[k];
    // No lookup finds an unidentified patient by the stay, so the exam may lack what already
    // fitted.
    const bool is_newly_named =
        !has_real_name(old.payload.identity) && has_real_name(now.payload.identity);
    const auto beyond = [&](Facts facts, Facts known) {
      if (is_newly_named) return facts;
      std::erase_if(known, hl7::is_hazard_caveat);  // it may also apply to a new hazard
      return facts_beyond(std::move(facts), known);
    };
    Facts sure = beyond(after_.about(now), before_.about(old));
    if (now.is_in_doubt) sure = alarming_facts(sure, now.payload);
    hl7::Sealed news;
    news.context = facts_for(now.payload, sure,
                             beyond(after_.possibly_about(now), before_.possibly_about(old)));
    // An exam has inherited its patient's hazards on arrival, but not those of a new identity.
    if (now.request.patient_key != old.request.patient_key) warn_of_lost_history(now, news.context);
    news.former = other_numbers(now);
    if (news.context.empty() && news.former == now.payload.former) return;
    Exam exam = *exams_[k];
    exam.request = now.request;
    changes_.add_hazards(untimed_, exam, hl7::seal_or(std::move(news), {}));
  }

  const OrderMatches& orders_;
  const Surroundings& around_;
  std::vector<const Exam*> exams_;  ///< their requests come first in both lists of requests
  Knowledge before_, after_;
  ExamChanges changes_;
  /// Shared facts are merged without a time or a sender: the record has already put them in order.
  const hl7::Order untimed_ = {};
  bool has_learnt_ = false;
};

}  // namespace

void apply_memory(const OrderMatches& orders, const OrderLookups& lookups, Plan& plan) {
  MemoryStage(orders, lookups).run(plan);
}

std::variant<Plan, hl7::Refusal> plan_with_memory(const OrderLookups& lookups,
                                                  const Surroundings& around) {
  const std::vector<OrderCandidates> candidates = lookups.by_order();
  auto planned = plan(candidates, around);
  const OrderMatches orders(candidates, around);
  const auto* refusal = std::get_if<hl7::Refusal>(&planned);
  if (!refusal) {
    apply_memory(orders, lookups, std::get<Plan>(planned));
  } else if (refusal->code == hl7::ErrorCode::unknown_key && around.is_sure) {
    MemoSet memos(lookups.memos());
    remember_unmatched_cancellations(orders, memos);
    Plan remembering{{}, {}, *refusal};
    add_memo_steps(memos, orders.order(0), remembering);
    return remembering;
  }
  return planned;
}

}  // namespace vigie::hospital
