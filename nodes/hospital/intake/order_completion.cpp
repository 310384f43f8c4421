#include "nodes/hospital/intake/order_completion.hpp"

#include <algorithm>
#include <span>
#include <utility>
#include <variant>
#include <vector>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/rules/context.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/support/text.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "messages/types/protocol/batch.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/memory/patient_memory.hpp"
#include "nodes/hospital/memory/patient_records.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "nodes/hospital/plan/exam_changes.hpp"
#include "nodes/hospital/plan/patient_facts.hpp"
#include "nodes/hospital/plan/patient_updates.hpp"

namespace vigie::hospital {
namespace {

std::span<Request> requests_of(Command& command) {
  if (auto* submit = std::get_if<Submit>(&command)) return submit->requests;
  return {&std::get<Amend>(command).request, 1};
}

Surroundings client_surroundings(const room::State& state, UtcTime now) {
  return {.directory = state.directory(),
          .federation = state.directory().federation,
          .time = {{}, now},
          .source = OrderSource::client};
}

hl7::Order client_order(const Request& request, const Surroundings& around) {
  const hl7::Sealed payload = hl7::unsealed(request.sealed);
  const UtcTime now = around.time.now;
  const auto offset_minutes = static_cast<int>(calendar::legal_time_ahead(now).value / 60'000);
  hl7::Order order;
  order.request = request;
  order.patient_number = payload.identity.ipp;
  order.states_order = true;
  order.time = payload.order_time ? payload.order_time
                                  : hl7::MessageTime{{}, hl7::timestamp({now, offset_minutes})};
  return order;
}

const Exam* changed_exam(const OrderCandidates& candidates) {
  return candidates.exams.empty() || hl7::is_over(candidates.exams[0].state) ? nullptr
                                                                             : &candidates.exams[0];
}

/// The key lets later messages about the patient find the exam.
void identify_patient(const OrderCandidates& candidates, const Surroundings& around,
                      Request& request) {
  const Exam* exam = changed_exam(candidates);
  const PatientKey known = exam ? exam->request.patient_key : PatientKey{};
  if (!request.patient_key && !known) {
    request.patient_key =
        patient_key(around.federation, request.key.legal_entity, candidates.order->patient_number);
  }
  if (!candidates.successor || (exam && known != candidates.successor->key)) return;
  if (!follow_merge(*candidates.successor, request))
    request.flags = request.flags | ExamFlag::other_patient;
}

void assess_client_requests(const std::vector<OrderCandidates>& candidates,
                            const Directory& directory, Command& command) {
  std::vector<Assessment> all;
  for (const Request& request : requests_of(command)) {
    const Exam* exam = changed_exam(candidates[all.size()]);
    if (!hl7::unseal(request.sealed)) {
      all.emplace_back();
    } else {
      all.push_back(exam ? assess(*exam, request, directory) : assess_new(request, directory));
    }
  }
  if (auto* amend = std::get_if<Amend>(&command)) amend->assessment = all.front();
  if (auto* submit = std::get_if<Submit>(&command)) submit->assessments = std::move(all);
}

/// The order must fit a log entry however many exams its patient has. If it would not, the changes
/// to the oldest exams are left out, which come first.
void add_follow_up_steps(std::span<const Step> steps, Batch& follow_up) {
  std::size_t count = 0, bytes = 0;
  for (; count < std::min(steps.size(), limits::batch_steps_count - 1); ++count) {
    const auto* amend = std::get_if<Amend>(&steps[steps.size() - 1 - count].command);
    if (amend) bytes += amend->request.sealed.size();
    if (bytes > limits::entry_bytes / 2) break;
  }
  for (const Step& step : steps.last(count))
    follow_up.steps.push_back(batch_step(step.command).value());
}

/// The exam as it is once its task `identity` has closed.
std::vector<std::vector<Exam>> without_doubt(std::vector<std::vector<Exam>> found, ExamId settled) {
  for (std::vector<Exam>& exams : found) {
    for (Exam& exam : exams) {
      if (exam.id == settled) room::set_flag(exam, ExamFlag::other_patient, false);
    }
  }
  return found;
}

/// @param command A Submit or an Amend.
/// @param confirmed The exam whose identity it confirms. The caller must then use guarded_by().
/// @return its follow-up.
Batch complete_requests(const room::State& state, const room::State* shared, UtcTime now,
                        Command& command, ExamId confirmed = {}) {
  const auto is_readable = [](const Request& one) {
    return static_cast<bool>(hl7::unseal(one.sealed));
  };
  if (std::ranges::none_of(requests_of(command), is_readable)) return {};
  const Directory& directory = state.directory();
  const Surroundings around = client_surroundings(state, now);
  std::vector<hl7::Order> orders;
  for (const Request& request : requests_of(command))
    orders.push_back(client_order(request, around));
  OrderLookups lookups(orders, directory.federation, OrderSource::client);
  do {
    lookups.take_exams(without_doubt(room::look_up(state, lookups.queries()), confirmed));
  } while (lookups.take_memos(room::recall(state, lookups.keys(), shared)));
  const std::vector<OrderCandidates> candidates = lookups.by_order();
  for (std::size_t i = 0; i < candidates.size(); ++i)
    identify_patient(candidates[i], around, requests_of(command)[i]);
  if (confirmed && candidates[0].successor)  // the hospital has merged that record since
    follow_merge(*candidates[0].successor, requests_of(command)[0]);
  Plan plan{{{std::move(command), &orders.front()}}, {}};
  apply_memory(OrderMatches(candidates, around), lookups, plan);
  command = std::move(plan.steps.front().command);
  assess_client_requests(candidates, directory, command);
  if (auto* submit = std::get_if<Submit>(&command)) {
    submit->as_sent.clear();
    for (const hl7::Order& order : orders) submit->as_sent.push_back(order.request);
    if (submit->as_sent == submit->requests) submit->as_sent.clear();
  }
  Batch follow_up = lookups.guard(plan.steps.size() > 1 ? lookups.queries().size() : orders.size());
  add_follow_up_steps(std::span(plan.steps).subspan(1), follow_up);
  return follow_up;
}

Batch guarded_by(const room::State& state, const std::vector<ExamQuery>& queries, Batch follow_up) {
  follow_up.lookups.insert(follow_up.lookups.end(), queries.begin(), queries.end());
  follow_up.found = room::fingerprint(room::look_up(state, follow_up.lookups));
  return follow_up;
}

/// A link is completed as a change that gives the exam what both requests say.
Batch complete_link(const room::State& state, const room::State* shared, UtcTime now,
                    LinkOrder& link) {
  const std::vector<ExamQuery> queries = {{{link.exam, {}}, {}}, {{link.same, link.key}, {}}};
  const auto found = room::look_up(state, queries);
  const auto is_open = [](const auto& exams) { return !exams.empty() && !has_left(exams[0]); };
  Batch follow_up;
  if (std::ranges::all_of(found, is_open)) {
    const Exam& exam = found[0][0];
    Request both = found[1][0].request;
    link.sealed = both.sealed = hl7::joined(exam.request.sealed, both.sealed);
    both.key = exam.request.key;
    Command change = Amend{restated(exam, both), {}};
    follow_up = complete_requests(state, shared, now, change);
    link.sealed = std::get<Amend>(change).request.sealed;
    link.assessment = std::get<Amend>(change).assessment;
  }
  return guarded_by(state, queries, std::move(follow_up));
}

/// "Same patient" applies the proposed identity. Any other answer erases it, as another person's
/// data.
Batch complete_identity(const room::State& state, const room::State* shared, UtcTime now,
                        const CloseTask& answer) {
  if (answer.task != TaskKind::identity) return {};
  const std::vector<ExamQuery> queries = {{{answer.exam, {}}, {}}};
  const std::vector<Exam> found = room::look_up(state, queries).front();
  if (found.empty() || !has_proposed_identity(found[0].request.sealed))
    return guarded_by(state, queries, {});
  const Exam& exam = found[0];
  Command change =
      Amend{restated(exam, exam.request), {}, true, room::hash_of(exam.request.sealed).low};
  Request& request = std::get<Amend>(change).request;
  Batch follow_up;
  if (answer.same_patient) {
    request = confirmed_identity(exam, client_surroundings(state, now));
    follow_up = complete_requests(state, shared, now, change, exam.id);
  } else {
    request.sealed = with_proposed(request.sealed, {});
    std::get<Amend>(change).assessment = {Impact::quiet};
  }
  follow_up.steps.insert(follow_up.steps.begin(), batch_step(change).value());
  return guarded_by(state, queries, std::move(follow_up));
}

std::string last_question(const Exam& exam) {
  std::string question;
  for (const auto& note : exam.notes) {
    if (static_cast<EventKind>(note.event) == EventKind::info_requested) question = note.text;
  }
  return question;
}

Facts answered_facts(const Exam& exam, const std::string& question, const std::string& answer) {
  const auto patient =
      hl7::clinical_patient(hl7::unsealed(exam.request.sealed), exam.request.age_class);
  Facts facts;
  for (const clinical::Hazard& hazard : clinical::hazards_answered(question, answer, patient)) {
    if (hazard.grade < clinical::Grade::possible && hazard.renal_percent == 0) continue;
    const std::string label = hazard.is_mention ? "" : std::string(support::trim(question, " ?"));
    facts.push_back(
        hl7::with_typed_label({std::string(hl7::code_of(hazard.kind)), hazard.text, label}));
  }
  return facts;
}

/// A hazard that the hospital types outside its order becomes a change of the order.
Batch complete_text(const room::State& state, const room::State* shared, UtcTime now,
                    const Exam& exam, const std::string& question, const std::string& text) {
  hl7::Sealed incoming;
  if (hl7::unseal(exam.request.sealed)) incoming.context = answered_facts(exam, question, text);
  if (incoming.context.empty()) return {};
  Request request = restated(exam, exam.request);
  const std::uint64_t seen = room::hash_of(request.sealed).low;
  request.sealed =
      hl7::seal_or(hl7::merge(hl7::unsealed(request.sealed), std::move(incoming)), request.sealed);
  Command change = Amend{std::move(request), {}, false, seen};
  Batch follow_up = complete_requests(state, shared, now, change);
  follow_up.steps.insert(follow_up.steps.begin(), batch_step(change).value());
  return follow_up;
}

Batch complete_answer(const room::State& state, const room::State* shared, UtcTime now,
                      const ProvideInfo& answer) {
  const std::vector<ExamQuery> queries = {{answer.exam, {}}};
  const std::vector<Exam> found = room::look_up(state, queries).front();
  const Batch follow_up = found.empty() ? Batch{}
                                        : complete_text(state, shared, now, found[0],
                                                        last_question(found[0]), answer.text);
  return follow_up.steps.empty() ? guarded_by(state, queries, {}) : follow_up;
}

Batch complete_message(const room::State& state, const room::State* shared, UtcTime now,
                       const Proposal& proposal) {
  const auto& message = std::get<PostMessage>(proposal.command);
  const auto sender = state.sessions().find(proposal.session);
  if (!sender || (sender->role != Role::requester && sender->role != Role::technologist)) return {};
  const std::vector<Exam> found = room::look_up(state, {{{message.exam, {}}, {}}}).front();
  if (found.empty() || stage_of(found[0]) >= ExamState::ready) return {};
  if (sender->role == Role::technologist && support::trim(message.text).ends_with('?')) return {};
  return complete_text(state, shared, now, found[0], {}, message.text);
}

/// A memo that both rooms have gets the payloads of both.
std::vector<Memo> recall_both(const room::State& state, const room::State& other,
                              const std::vector<MemoKey>& keys) {
  std::vector<Memo> memos = room::recall(state, keys, &other);
  for (Memo& memo : memos) {
    const Memo* second = other.memos().find(memo.key);
    if (!second || second->payloads == memo.payloads) continue;
    memo.payloads.insert(memo.payloads.end(), second->payloads.begin(), second->payloads.end());
  }
  return memos;
}

std::vector<Amend> changes_from_records(const OrderLookups& lookups, const Surroundings& around) {
  MemoSet memos(lookups.memos());
  const hl7::Order untimed;
  ExamChanges changes(around, untimed.message_id);
  for (const Exam* exam : lookups.exams()) {
    if (exam->parent || hl7::is_over(exam->state)) continue;
    const hl7::Sealed payload = hl7::unsealed(exam->request.sealed);
    const PatientRecords records(memos, exam->request.establishment);
    hl7::Sealed news;
    news.context =
        facts_for(payload, alarming_facts(current_facts(records.history_of(payload)), payload),
                  records.possible_hazards(payload));
    if (!news.context.empty())
      changes.add_hazards(untimed, *exam, hl7::seal_or(std::move(news), {}));
  }
  std::vector<Amend> all;
  for (Step& step : changes.take().steps) all.push_back(std::get<Amend>(std::move(step.command)));
  return all;
}

}  // namespace

void complete_order(const room::State& state, const room::State* shared, UtcTime now,
                    Proposal& proposal) {
  if (auto* link = std::get_if<LinkOrder>(&proposal.command)) {
    proposal.follow_up = complete_link(state, shared, now, *link);
  } else if (const auto* close = std::get_if<CloseTask>(&proposal.command)) {
    proposal.follow_up = complete_identity(state, shared, now, *close);
  } else if (std::holds_alternative<PostMessage>(proposal.command)) {
    proposal.follow_up = complete_message(state, shared, now, proposal);
  } else if (const auto* answer = std::get_if<ProvideInfo>(&proposal.command)) {
    proposal.follow_up = complete_answer(state, shared, now, *answer);
  } else {
    proposal.follow_up = complete_requests(state, shared, now, proposal.command);
  }
}

std::vector<Amend> missing_facts(const room::State& state, const room::State& other,
                                 EstablishmentId hospital,
                                 const std::vector<std::string>& patients) {
  const Establishment* place = state.directory().establishment(hospital);
  if (!place) return {};
  std::vector<hl7::Order> orders;
  for (const std::string& patient : patients) {
    Request& request = orders.emplace_back().request;
    request.establishment = hospital;
    request.key.legal_entity = place->legal_entity;
    request.sealed = patient;
    orders.back().patient_number = hl7::unsealed(patient).identity.ipp;
  }
  OrderLookups lookups(orders, state.directory().federation, OrderSource::client);
  do {
    lookups.take_exams(room::look_up(state, lookups.queries()));
  } while (lookups.take_memos(recall_both(state, other, lookups.keys())));
  return changes_from_records(lookups, client_surroundings(state, state.utc()));
}

}  // namespace vigie::hospital
