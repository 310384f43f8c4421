#include "nodes/hospital/order_plan.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "actors/core/room/canonical.hpp"
#include "actors/core/room/context.hpp"
#include "actors/core/room/levels.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/exam_progress.hpp"
#include "nodes/hospital/order_notices.hpp"
#include "nodes/hospital/order_run.hpp"
#include "nodes/hospital/patient_match.hpp"
#include "nodes/hospital/patient_updates.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/revision.hpp"
#include "nodes/hospital/shared_context.hpp"

namespace vigie::hospital {
namespace {

using hl7::Action;
using hl7::merged;

constexpr const char* done_early = "examen réalisé avant la régulation";

/// Whom to call back stays as it is known where the message says nothing of it.
void keep_phone(Request& request, const hl7::Order& order, const Exam& exam) {
  const std::string& known = exam.request.callback_phone;
  if (!order.says_phone && !known.empty()) request.callback_phone = known;
}

/// Systems copy the order's priority into all that follows it: only more haste than was asked for
/// already is news. A regulator may have judged it since.
void keep_urgency(Request& request, const Exam& exam) {
  if (request.asked >= exam.request.asked) request.asked = Urgency::p3;
}

/// Of an exam of several studies it names some alone: the others are still wanted.
bool names_a_part(const Request& said, const Request& known) {
  const auto is_said = [&](const std::string& accession) {
    return std::find(said.accessions.begin(), said.accessions.end(), accession) !=
           said.accessions.end();
  };
  const auto count = std::count_if(known.accessions.begin(), known.accessions.end(), is_said);
  return count > 0 && static_cast<std::size_t>(count) < known.accessions.size();
}

class Planner {
 public:
  Planner(const std::vector<Looked>& orders, const Surroundings& around)
      : orders_(orders), around_(around) {
    for (const Looked& one : orders_)
      found_.push_back(hl7::match(*one.order, one.exams, around_.time));
    for (std::size_t i = 0; i < found_.size(); ++i) settle(i);
  }

  std::variant<Plan, hl7::Refusal> run() {
    for (std::size_t i = 0; i < orders_.size(); ++i) {
      if (orders_[i].order->action != Action::submit) continue;
      is_known_message(i) ? leave(found_[i].exam->id) : ask_for(i, {});
    }
    // A change of what nobody asked for asks for it: what else is said of it comes after.
    const auto asks = [&](std::size_t i) {
      const Action action = orders_[i].order->action;
      return (action == Action::amend && (!found_[i].exam || is_anew(i))) ||
             (action == Action::release && !found_[i].exam);
    };
    for (const bool first : {true, false}) {
      for (std::size_t i = 0; i < orders_.size(); ++i) {
        if (asks(i) != first) continue;
        if (auto refusal = follow(i)) return *refusal;
      }
    }
    for (std::size_t i = 0; i < orders_.size(); ++i) share_hazards(i);
    std::size_t sealed_bytes = 0;
    for (const Request& r : submit_.requests) sealed_bytes += r.sealed.size();
    if (sealed_bytes > limits::submit_sealed_bytes) return refusal_of(Errc::too_large);
    if (!submit_.requests.empty()) {
      plan_.steps.insert(plan_.steps.begin(), {std::move(submit_), orders_[asked_.front()].order});
    }
    return std::move(plan_);
  }

 private:
  bool knows_announced() const { return around_.level >= Level{2}; }
  bool keeps_times() const { return room::levels::ignores_sealed_trailer(around_.level); }

  /// Sent again after its patient's record was corrected: what it says of the patient is outdated.
  /// Or after its cancel: the room may not recognise it, as it inherited from other exams then.
  bool is_known_message(std::size_t i) const {
    const hl7::Order& order = *orders_[i].order;
    const Exam* exam = found_[i].exam;
    if (!exam || order.message_id.empty() || exam->message_id != order.message_id) return false;
    return room::is_another(exam->request.patient_key, order.request.patient_key) ||
           (exam->state == ExamState::cancelled &&
            !tells_more(exam->request.sealed, order.request.sealed));
  }

  /// Is the exam of order `i` rather that of order `k`?
  bool is_rather_of(std::size_t k, std::size_t i) const {
    if (k == i || !found_[k].exam || found_[k].exam->id != found_[i].exam->id) return false;
    const int mine = found_[i].nearness, other = found_[k].nearness;
    const hl7::Order &order = *orders_[i].order, &before = *orders_[k].order;
    const bool is_asked = order.states_order;
    const bool are_two = hl7::is_under(order.request.key, before.request.key) ||
                         hl7::are_two(order.request, before.request);
    const bool is_second = k < i && is_asked && order.action == before.action && are_two;
    return other > mine || (other == mine && is_second);
  }

  /// Two procedures under one number do not become one exam: it is that of the one it names.
  void settle(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    const bool is_news = order.request.procedure.empty() && order.action != Action::submit;
    for (std::size_t k = 0; found_[i].exam && !is_news && k < found_.size(); ++k) {
      if (is_rather_of(k, i)) beside_[i] = std::exchange(found_[i].exam, nullptr)->id;
    }
  }

  /// Older than the last word of the same system, so that no two clocks are compared.
  bool is_overtaken(const hl7::Order& order, const Exam& exam) const {
    const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
    const hl7::Sealed said = hl7::unsealed(order.request.sealed);
    return known.sending_application == said.sending_application &&
           hl7::is_older(order.time, known.order_time, around_.time);
  }

  /// A change of what its hospital cancelled, or of what has ended unread and is something else
  /// now, asks for it anew: a CT in the place of an ultrasound; or where it says more: "annulé par
  /// erreur".
  bool is_anew(std::size_t i) const {
    const hl7::Order& order = *orders_[i].order;
    const Exam* exam = found_[i].exam;
    if (!exam || !is_ended(*exam) || !order.can_be_request) return false;
    if (order.action == Action::release ||
        (is_cancelled_by_hospital(*exam) && is_overtaken(order, *exam)))
      return false;
    const bool insists =
        is_cancelled_by_hospital(*exam) || tells_more(exam->request.sealed, order.request.sealed);
    return insists || hl7::are_two(exam->request, order.request);
  }

  /// That of the exam that is meant, or that it has left behind; else one that nobody has.
  OrderKey key_for(std::size_t i) const {
    const hl7::Match& found = found_[i];
    if (found.exam && !is_ended(*found.exam)) return found.exam->request.key;
    std::vector<const Request*> others;
    for (const Exam& exam : orders_[i].exams) {
      if (!is_ended(exam)) others.push_back(&exam.request);
    }
    for (const Request& request : submit_.requests) others.push_back(&request);
    const auto is_free = [&](const OrderKey& key) {
      return std::none_of(others.begin(), others.end(),
                          [&](const Request* other) { return other->key == key; });
    };
    const hl7::Order& order = *orders_[i].order;
    if (found.exam && is_free(found.exam->request.key) &&
        hl7::has_number_of(found.exam->request.key, order.request.key)) {
      return found.exam->request.key;
    }
    const OrderKey own = found.another ? hl7::key_of_patient(order) : order.request.key;
    return is_free(own) ? own : hl7::key_beside(others, own, order.request);
  }

  /// Another exam of a patient whom the order does not name yet, and that has their name.
  const Exam* named_in(std::size_t i) const {
    const hl7::Sealed said = hl7::unsealed(orders_[i].order->request.sealed);
    if (!hl7::is_unnamed(said.identity)) return nullptr;
    const hl7::Patient patient = hl7::patient_in(orders_[i].order->request, said);
    const auto at = std::find_if(orders_[i].exams.begin(), orders_[i].exams.end(), [&](auto& exam) {
      const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
      return hl7::has_name(known.identity) && !hl7::is_unnamed(known.identity) &&
             !numbers_conflict(known, said) &&
             hl7::is_same_patient(hl7::patient_in(exam.request, known), patient);
    });
    return at == orders_[i].exams.end() ? nullptr : &*at;
  }

  /// A request of the order's own patient; `mark`: what else a regulator must know of it.
  Request request_of(std::size_t i, ExamFlag mark) const {
    const hl7::Order& order = *orders_[i].order;
    const hl7::Match& found = found_[i];
    Request request = order.request;
    request.key = key_for(i);
    if (found.another && hl7::is_under(request.key, hl7::key_of_patient(order))) {
      request.sealed = noted(request.sealed, both(order, *found.another));
      request.flags = request.flags | ExamFlag::identity_provisional;
      if (knows_announced()) request.flags = request.flags | mark | ExamFlag::reused_number;
    }
    if (!found.exam && orders_[i].successor) {
      const bool is_sure = follow_merge(*orders_[i].successor, request);
      if (!is_sure && knows_announced()) request.flags = request.flags | ExamFlag::other_patient;
    } else if (const Exam* named = found.exam ? nullptr : named_in(i)) {
      request.sealed = of_patient(named->request.sealed, request.sealed);
    }
    if (found.exam && found.exam->request.patient_key &&
        found.exam->request.patient_key != order.request.patient_key) {
      request.patient_key = found.exam->request.patient_key;
      // Who names the exam's number beside their own knows more than its order did.
      const bool is_older =
          key_in_record(order, *found.exam, around_.federation) != found.exam->request.patient_key;
      if (order.request.patient_key && is_older) {
        request.sealed = of_patient(found.exam->request.sealed, request.sealed);
      }
    }
    if (!request.patient_key) request.sealed = indexed_by_ins(request.sealed);
    return request;
  }

  /// Both patients, where the regulator reads what the hospital says.
  hl7::ContextItem both(const hl7::Order& order, const Exam& another) const {
    const std::string what(order.action == Action::cancel ? hl7::cancel_note : "ici ");
    return {std::string(hl7::identity_note),
            what + patient_in(order.request.sealed) + " ; " +
                exam_number(around_.directory, another.id) +
                " a le même numéro : " + patient_in(another.request.sealed)};
  }

  /// With the context of the order that it replaces or revives, and the patient's known hazards.
  Request new_request(std::size_t i, ExamFlag mark) const {
    const hl7::Order& order = *orders_[i].order;
    Request request = request_of(i, mark);
    request.sealed = without_nulls(request.sealed);
    if (!keeps_times()) request.sealed = without_times(request.sealed);
    for (std::size_t k = 0; k < orders_.size(); ++k) {
      const bool is_replaced = order.is_replacement && orders_[k].order->is_replaced;
      const bool is_revived = k == i && order.action == Action::amend;
      if (found_[k].exam && (is_replaced || is_revived)) {
        request.sealed = with_context_of(found_[k].exam->request.sealed, request.sealed,
                                         is_replaced ? "(demande remplacée)" : "(demande annulée)");
      }
    }
    // The room recognises the order of a closed exam only by its unchanged content.
    if (const Exam* own = found_[i].exam; !own || own->state != ExamState::closed) {
      request.sealed = with_known_hazards(request.sealed, orders_[i], own, orders_);
    }
    return request;
  }

  bool is_newer_version(const hl7::Order& order, const Exam& exam) const {
    return keeps_times() && order.message_id != exam.message_id &&
           hl7::is_older(hl7::unsealed(exam.request.sealed).order_time, order.time, around_.time);
  }

  /// As it came: the room knows a message that it had before. Only what it says is news, or what is
  /// a newer version of the order, is laid over what is known of the exam.
  void ask_for(std::size_t i, ExamFlag mark) {
    const hl7::Order& order = *orders_[i].order;
    submit_.message_id = order.message_id;
    Request request = new_request(i, mark);
    const Exam* exam = found_[i].exam;
    const bool is_open = exam && !hl7::is_over(exam->state);
    if (is_open && (around_.is_news || is_newer_version(order, *exam))) {
      request = over(*exam, order, std::move(request));
      keep_phone(request, order, *exam);
      keep_urgency(request, *exam);
      const bool drops_side = request.side == Side::none && exam->request.side != Side::none;
      if (!around_.is_news || drops_side || !has_news(*exam, request)) {
        return change(order, *exam, std::move(request));
      }
    }
    submit_.seen.push_back(around_.is_news ? seen(i, request.key) : ExamId{});
    submit_.requests.push_back(std::move(request));
    asked_.push_back(i);
  }

  /// What the room has under the number of what is asked for.
  ExamId seen(std::size_t i, const OrderKey& key) const {
    for (const Exam& exam : orders_[i].exams) {
      const bool is_wanted = exam.state != ExamState::refused && exam.state != ExamState::cancelled;
      if (is_wanted && exam.request.key == key) return exam.id;
    }
    return {};
  }

  /// What the same message asks for, and `order` means; nullptr: nothing.
  const Request* asked(const hl7::Order& order) const {
    std::vector<Exam> exams(submit_.requests.size());
    for (std::size_t k = 0; k < exams.size(); ++k) {
      exams[k].state = ExamState::requested;
      exams[k].request = submit_.requests[k];
    }
    const Exam* meant = hl7::match(order, exams).exam;
    const bool is_other = meant && hl7::are_two(meant->request, order.request);
    return meant && !is_other ? &submit_.requests[static_cast<std::size_t>(meant - exams.data())]
                              : nullptr;
  }

  std::optional<hl7::Refusal> follow(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    switch (order.action) {
      case Action::amend_identity:
      case Action::update_context:
        if (order.action == Action::amend_identity && !order.request.patient_key &&
            orders_[i].exams.empty()) {  // its INS found nothing
          return hl7::Refusal{
              hl7::ErrorCode::required_field, {"PID", 1, 3}, "Identifiant patient (IPP) absent"};
        }
        return update_patient(orders_[i]), std::nullopt;
      case Action::amend:
      case Action::release:
        return amend(i);
      case Action::hold:
        if (!found_[i].exam) return asked(order) ? std::nullopt : announce(i);
        if (hl7::is_over(found_[i].exam->state)) return leave(found_[i].exam->id), std::nullopt;
        return repeat(i, order.request.sealed), share(i), std::nullopt;
      case Action::cancel:
        return cancel(i);
      case Action::acquisition_started:
      case Action::acquisition_complete:
        return tell(i);
      case Action::status:
        if (!found_[i].exam && !asked(order)) return announce(i);
        if (found_[i].exam) follow_status(i, *found_[i].exam);
        return {};
      case Action::submit:
      case Action::nothing:
        break;
    }
    return {};
  }

  /// It is as the message says.
  void leave(ExamId exam) {
    const auto& all = plan_.unchanged;
    if (std::find(all.begin(), all.end(), exam) == all.end()) plan_.unchanged.push_back(exam);
  }

  void add(const hl7::Order& order, Command command, bool is_optional = false) {
    plan_.steps.push_back({std::move(command), &order, is_optional});
  }

  /// As it will be once what is planned already is done.
  const Request& request_in(const Exam& exam) const {
    const auto at = changed_.find(exam.id);
    return at == changed_.end() ? exam.request : at->second;
  }
  const std::string& sealed_of(const Exam& exam) const { return request_in(exam).sealed; }

  /// `said` laid over the exam. Who orders what was only told of is who is answered.
  Request over(const Exam& exam, const hl7::Order& order, Request said) const {
    Request known = request_in(exam);
    const hl7::Lateness late = lateness_of(order, known, around_.time);
    if (has(exam.flags, ExamFlag::announced) && !has(said.flags, ExamFlag::announced)) {
      known.sealed = without_sender(known.sealed);
    }
    if (!order.states_order) said.sealed = with_question_aside(known.sealed, said.sealed);
    return revised(known, std::move(said), late);
  }

  /// Does `request` say something that the exam's record has not, or ask for what another message
  /// only told of?
  bool has_news(const Exam& exam, const Request& request) const {
    const bool asks = has(exam.flags, ExamFlag::announced) &&
                      !has(request.flags, ExamFlag::announced) &&
                      exam.message_id != orders_.front().order->message_id;
    const bool urges =
        has(request.flags, ExamFlag::asked_stat) && !has(exam.flags, ExamFlag::asked_stat);
    const Request& known = request_in(exam);
    return asks || urges || without_trailer(request.sealed) != without_trailer(known.sealed) ||
           tells_more(known, request);
  }

  void propose(const hl7::Order& order, const Exam& exam, Request request, bool identity,
               bool is_optional = false) {
    const std::uint64_t seen = room::hash_of(sealed_of(exam)).low;  // for the room to compare
    if (!request.sealed.empty()) changed_[exam.id] = request;
    add(order, Amend{std::move(request), order.message_id, identity, seen}, is_optional);
  }

  void change(const hl7::Order& order, const Exam& exam, Request request, bool identity = false) {
    keep_phone(request, order, exam);
    keep_urgency(request, exam);
    if (!has_news(exam, request)) return move_time(order, exam, request.sealed), leave(exam.id);
    follow_hold(order, exam, hl7::is_on_hold(hl7::unsealed(request.sealed)));
    propose(order, exam, std::move(request), identity);
  }

  /// A message that says nothing new still outdates those before it. The room stores only its time.
  void move_time(const hl7::Order& order, const Exam& exam, const std::string& sealed) {
    const hl7::Sealed known = hl7::unsealed(sealed_of(exam)), now = hl7::unsealed(sealed);
    const bool has_moved = known.order_time != now.order_time ||
                           known.record_time != now.record_time ||
                           known.facts_time != now.facts_time;
    if (!has_moved || !keeps_times()) return;
    Request request = restated(exam, request_in(exam));
    request.sealed = sealed;
    propose(order, exam, std::move(request), true, true);
  }

  /// Before the change that notes it, so that a message that is sent again finishes both. The room
  /// pauses no exam that has begun, and resumes none that a person has paused.
  void follow_hold(const hl7::Order& order, const Exam& exam, bool is_held) {
    const bool was_held = hl7::is_on_hold(hl7::unsealed(sealed_of(exam)));
    if (is_held == was_held || !room::levels::lets_hospital_hold(around_.level)) return;
    if (is_held && exam.state != ExamState::held && !has_begun(exam)) {
      const std::string why = order.reason.empty() ? "" : " : " + order.reason;
      add(order,
          Hold{exam.id,
               std::string(hl7::truncate(std::string(hl7::held_text) + why, limits::name_bytes))},
          true);
    } else if (!is_held && exam.state == ExamState::held && resumed_.insert(exam.id).second) {
      add(order, Resume{exam.id}, true);
    }
  }

  void update_patient(const Looked& looked) {
    const hl7::Order& order = *looked.order;
    for (const auto* list : {&looked.exams, &looked.renumbered}) {
      for (Exam exam : *list) {
        const auto is_same = [&](const Exam& other) { return other.id == exam.id; };
        const bool is_current = list == &looked.exams;
        if (hl7::is_over(exam.state) || exam.parent) continue;
        if (!is_current && std::any_of(looked.exams.begin(), looked.exams.end(), is_same)) continue;
        exam.request = request_in(exam);
        auto request = is_current ? patient_update(order, exam, looked.exams, around_)
                                  : context_update(order, exam, around_);
        const bool concerns =
            request && (order.action == Action::amend_identity || has_news(exam, *request));
        if (concerns) change(order, exam, *std::move(request), true);
      }
    }
  }

  /// Lays `sealed` over an exam of which it is not the order.
  void add_context(const hl7::Order& order, const Exam& exam, const std::string& sealed) {
    if (hl7::is_over(exam.state)) return;
    Request request = restated(exam, request_in(exam));
    request.sealed = sealed;
    request = over(exam, order, std::move(request));
    if (has_news(exam, request)) change(order, exam, std::move(request));
  }

  /// A message that fits several procedures of its order brings its context to each.
  void share(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    for (const Exam* part : found_[i].parts)
      add_context(order, *part, context_only(order.request.sealed));
  }

  /// Allergies, implants and precautions are the patient's, whichever order brings them.
  void share_hazards(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    const std::string hazards = patient_hazards(order.request.sealed);
    if (hazards.empty() || hl7::is_about_patient(order.action)) return;
    for (const Exam* exam : other_open_exams(orders_[i], found_[i].exam)) {
      const auto is_asked = [&](const Request& request) {
        return request.key == exam->request.key;
      };
      if (std::any_of(submit_.requests.begin(), submit_.requests.end(), is_asked)) continue;
      Request request = restated(*exam, request_in(*exam));
      request.sealed = hazards;
      request = over(*exam, order, std::move(request));
      if (has_news(*exam, request)) propose(order, *exam, std::move(request), false, true);
    }
  }

  std::optional<hl7::Refusal> amend(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    const Exam* exam = found_[i].exam;
    if (is_anew(i)) return ask_for(i, {}), std::nullopt;
    if (exam && is_ended(*exam)) return leave(exam->id), std::nullopt;
    if (exam && has_left(*exam) && knows_announced()) return announce(i);
    if (exam && exam->state == ExamState::closed) return refusal_of(Errc::wrong_state);
    const Request* same_message = exam ? nullptr : asked(order);
    if (!exam && !same_message) {
      if (!order.can_be_request || !around_.is_sure) return refusal_of(Errc::unknown_key_order);
      ask_for(i, ExamFlag::other_patient);
      return {};
    }
    if (exam && order.action == Action::release && !has(exam->flags, ExamFlag::announced)) {
      return repeat(i, order.request.sealed), share(i), std::nullopt;
    }
    Request request = request_of(i, {});
    if (same_message) request.key = same_message->key;
    if (exam) {
      change(order, *exam, over(*exam, order, std::move(request)));
      share(i);
    } else {
      add(order, Amend{revised(*same_message, std::move(request), {}), order.message_id, false, 0});
    }
    return {};
  }

  /// What its hospital says of an exam that nobody asked for, where a regulator may take it up.
  std::optional<Submit> announcement(std::size_t i) const {
    const bool is_cancel = orders_[i].order->action == Action::cancel;
    if (!is_cancel && !orders_[i].order->can_be_request) return {};
    if (around_.unknown_status == settings::FeedUnknownStatus::refuse) return {};
    const bool is_request = around_.unknown_status == settings::FeedUnknownStatus::request &&
                            !found_[i].exam && !is_cancel;
    if (!is_request && !knows_announced()) return {};
    Request request = new_request(i, ExamFlag::other_patient);
    request.images_complete = orders_[i].order->action == Action::acquisition_complete;
    if (!is_request) request.flags = request.flags | ExamFlag::announced;
    const ExamId there = seen(i, request.key);
    return Submit{{std::move(request)}, orders_[i].order->message_id, {there}};
  }

  std::optional<hl7::Refusal> announce(std::size_t i) {
    if (found_[i].another && hl7::names_nobody(*orders_[i].order)) {
      return hl7::Refusal{hl7::ErrorCode::required_field,
                          {"PID", 1, 3},
                          "Plusieurs patients ont ce numéro de demande : dire lequel"};
    }
    auto list = around_.is_sure ? announcement(i) : std::nullopt;
    const auto beside = beside_.find(i);
    if (!list && around_.is_sure && beside != beside_.end()) {  // a further one, of no own request
      return leave(beside->second), std::nullopt;
    }
    if (!list) return refusal_of(Errc::unknown_key_order);
    add(*orders_[i].order, std::move(*list));
    return {};
  }

  ExamRef named(std::size_t i) const {
    const hl7::Order& order = *orders_[i].order;
    if (const Exam* exam = found_[i].exam) return {exam->id, exam->request.key, {}};
    return {{}, asked(order)->key, {}};
  }

  /// A regulator is asked already: is this the exam that is to end, or the other patient's?
  bool is_cancel_to_judge(std::size_t i) const {
    const Exam* exam = found_[i].exam;
    if (!exam || !has(exam->flags, ExamFlag::announced) || !found_[i].another) return false;
    const auto sealed = hl7::unseal(exam->request.sealed);
    return sealed &&
           std::any_of(sealed->context.begin(), sealed->context.end(), [](const auto& item) {
             return item.code == hl7::identity_note && item.text.starts_with(hl7::cancel_note);
           });
  }

  /// The order that is replaced never came here; its replacement is wanted all the same.
  bool is_replacing_unknown(std::size_t i) const {
    const hl7::Order& order = *orders_[i].order;
    const auto has_number = [&](const Exam& exam) {
      return !hl7::is_over(exam.state) && hl7::has_number_of(exam.request.key, order.request.key);
    };
    return order.is_replaced && around_.is_sure &&
           std::none_of(orders_[i].exams.begin(), orders_[i].exams.end(), has_number) &&
           std::any_of(orders_.begin(), orders_.end(),
                       [](const Looked& one) { return one.order->is_replacement; });
  }

  /// The cancel is older than the order's last version, or ends only one of its two sides: the exam
  /// goes on, and shows it.
  bool outlives_cancel(std::size_t i, const Exam& exam) {
    const hl7::Order& order = *orders_[i].order;
    const Side side = order.request.side;
    if (is_overtaken(order, exam)) {
      const auto note =
          hl7::outdated_item("Annulation", order.reason.empty() ? "sans motif" : order.reason);
      add_context(order, exam, noted(context_only(order.request.sealed), note));
    } else if (request_in(exam).side == Side::both && (side == Side::left || side == Side::right)) {
      add_context(order, exam, one_side_left(order.request.sealed, side));
    } else {
      return false;
    }
    return leave(exam.id), true;
  }

  /// A cancel that names no procedure ends all that its number asked for.
  std::optional<hl7::Refusal> cancel(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    const Exam* exam = found_[i].exam;
    const bool is_moot = exam && (exam->state == ExamState::refused || is_cancel_to_judge(i));
    if (is_moot) return leave(exam->id), std::nullopt;
    const Exam* halved = exam_without_side(order, orders_[i].exams);
    if (halved && (!exam || exam == halved)) return leave(halved->id), std::nullopt;
    const bool is_known = exam || asked(order);
    if (!is_known && found_[i].another) return announce(i);
    if (!is_known && is_replacing_unknown(i)) return {};
    if (!is_known) return refusal_of(Errc::unknown_key_order);
    if (exam && !hl7::is_over(exam->state) && outlives_cancel(i, *exam)) return {};
    if (exam && names_a_part(order.request, exam->request)) {
      return hl7::Refusal{hl7::ErrorCode::table_value,
                          {"OBR", 1, 18},
                          "La demande a d'autres numéros d'examen : les annuler tous, ou aucun"};
    }
    // The regulator was to say whether the order's first exam is this patient's: it may end, too.
    const bool is_open = exam && !is_ended(*exam) && found_[i].another &&
                         !has(exam->flags, ExamFlag::announced) &&
                         has(exam->flags, ExamFlag::other_patient);
    const bool goes_on = exam && !hl7::is_over(exam->state) && has_begun(*exam);
    if (goes_on) {
      const std::string said = context_only(order.request.sealed);
      add_context(order, *exam, is_open ? noted(said, both(order, *found_[i].another)) : said);
    } else if (exam && !hl7::is_over(exam->state) && order.time) {
      move_time(order, *exam, with_order_time(sealed_of(*exam), order.time));
    }
    add(order, Cancel{named(i), order.reason});
    for (const Exam* part : found_[i].parts) {
      add(order, Cancel{{part->id, part->request.key, {}}, order.reason});
    }
    if (auto asks = is_open && !goes_on ? announcement(i) : std::nullopt)
      add(order, std::move(*asks));
    return {};
  }

  /// What was done in spite of its cancel waits for somebody's word: it may be read by nobody. Its
  /// message says too little to be a request.
  Submit done_anyway(std::size_t i, const Exam& exam) const {
    const hl7::Order& order = *orders_[i].order;
    Request request = exam.request;
    request.key = key_for(i);
    request.sealed = merged(exam.request.sealed, order.request.sealed);
    request.flags = request.flags | ExamFlag::announced;
    request.images_complete = true;
    const ExamId there = seen(i, request.key);
    return Submit{{std::move(request)}, order.message_id, {there}};
  }

  /// Begun or done.
  std::optional<hl7::Refusal> tell(std::size_t i) {
    const hl7::Order& order = *orders_[i].order;
    const Exam* exam = found_[i].exam;
    const bool is_done_anyway = exam && order.action == Action::acquisition_complete &&
                                is_cancelled_by_hospital(*exam) && knows_announced();
    if (is_done_anyway && order.can_be_request) return announce(i);
    if (is_done_anyway) return add(order, done_anyway(i, *exam)), std::nullopt;
    const bool is_moot = exam && (has_left(*exam) || is_ended(*exam));
    if (is_moot) return leave(exam->id), std::nullopt;
    if (!exam && !asked(order)) {
      const auto refusal = announce(i);
      const bool is_alone = orders_.size() == 1 || found_[i].another;
      if (!refusal || is_alone || !around_.is_sure) return refusal;
      return add(order, Cancel{}), std::nullopt;  // nobody's: refused at its turn, after the others
    }
    if (exam) follow_hold(order, *exam, false);
    if (order.action == Action::acquisition_complete) {
      const bool is_other = exam && hl7::are_two(exam->request, order.request);
      const std::string sealed = exam && is_early(*exam)
                                     ? noted(order.request.sealed, {"begun", done_early})
                                     : order.request.sealed;
      if (is_other || (exam && tells_more(sealed_of(*exam), sealed))) repeat(i, sealed);
      share(i);
      const Request& r = order.request;
      add(order, AcquisitionComplete{named(i), r.accessions, r.studies, 0, false});
      for (const Exam* part : found_[i].parts) {
        add(order, AcquisitionComplete{{part->id, part->request.key, {}}, {}, {}, 0, false});
      }
    } else if (exam && is_unregulated(*exam)) {
      repeat(i, noted(order.request.sealed, {"begun", "examen commencé avant la régulation"}));
      share(i);
    } else {
      if (exam) follow_status(i, *exam, false);
      add(order, AcquisitionStarted{named(i)});
      for (const Exam* part : found_[i].parts) {
        add(order, AcquisitionStarted{{part->id, part->request.key, {}}});
      }
    }
    return {};
  }

  /// The numbers that an examination gets once it is planned, which its report must name, and
  /// whatever else a status brings.
  void follow_status(std::size_t i, const Exam& exam, bool is_all = true) {
    const std::string& sealed = orders_[i].order->request.sealed;
    if (!hl7::is_over(exam.state) && tells_more(sealed_of(exam), sealed)) {
      repeat(i, sealed);
    } else if (is_all) {
      leave(exam.id);
    }
    share(i);
  }

  /// What a message about a known exam tells of it besides.
  void repeat(std::size_t i, const std::string& sealed) {
    const hl7::Order& order = *orders_[i].order;
    const Exam& exam = *found_[i].exam;
    if (hl7::is_over(exam.state)) return;  // another may have its number by now
    Request request = request_of(i, {});
    const bool is_other =
        !order.states_order && contradicts_order(order, request_in(exam), request);
    request.sealed = is_other ? without_procedure(sealed, request_in(exam).side) : sealed;
    // News of what was only told of do not ask for it.
    if (has(exam.flags, ExamFlag::announced)) request.flags = request.flags | ExamFlag::announced;
    change(order, exam, over(exam, order, std::move(request)));
  }

  const std::vector<Looked>& orders_;
  const Surroundings& around_;
  std::vector<hl7::Match> found_;         ///< for each order
  std::map<ExamId, Request> changed_;     ///< what is planned to be said of them
  std::map<std::size_t, ExamId> beside_;  ///< by order: another procedure's exam of its number
  std::set<ExamId> resumed_;
  Submit submit_;
  std::vector<std::size_t> asked_;  ///< the order of each request of `submit_`
  Plan plan_;
};

}  // namespace

std::variant<Plan, hl7::Refusal> plan(const std::vector<Looked>& orders,
                                      const Surroundings& around) {
  return Planner{orders, around}.run();
}

}  // namespace vigie::hospital
