#include "nodes/hospital/plan/exam_changes.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/canonical.hpp"
#include "actors/core/room/levels.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/order_plan.hpp"

namespace vigie::hospital {
namespace {

bool contains_item(const std::vector<hl7::ContextItem>& items, const hl7::ContextItem& item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}

/// `said` with any question that would replace one of `known` shown beside it instead.
std::string with_question_aside(const std::string& known, const std::string& said) {
  std::vector<hl7::ContextItem> questions = hl7::unsealed(known).context;
  std::erase_if(questions, [](const hl7::ContextItem& item) { return item.code != "question"; });
  auto opened = hl7::unseal(said);
  if (questions.empty() || !opened) return said;
  for (hl7::ContextItem& item : std::exchange(opened->context, {})) {
    if (item.code == "question") {
      if (hl7::is_emptied(item) || contains_item(questions, item)) continue;
      std::vector<hl7::ContextItem> after = questions;
      hl7::merge_items(after, {item});
      const bool only_adds = std::all_of(questions.begin(), questions.end(), [&](const auto& old) {
        return contains_item(after, old);
      });
      if (!only_adds) item = {"other", "Question selon un avis de l'hôpital : " + item.text};
    }
    opened->context.push_back(std::move(item));
  }
  return hl7::seal_or(*std::move(opened), said);
}

}  // namespace

void keep_phone_and_urgency(Request& request, const hl7::Order& order, const Exam& exam) {
  const std::string& known = exam.request.callback_phone;
  if (!order.says_phone && !known.empty()) request.callback_phone = known;
  if (request.asked >= exam.request.asked) request.asked = Urgency::p3;
}

void ExamChanges::add(const hl7::Order& order, Command command, bool is_optional) {
  plan_.steps.push_back({std::move(command), &order, is_optional});
}

void ExamChanges::leave(ExamId exam) {
  if (std::ranges::find(plan_.unchanged, exam) == plan_.unchanged.end()) {
    plan_.unchanged.push_back(exam);
  }
}

const Request& ExamChanges::request_in(const Exam& exam) const {
  const auto at = changed_.find(exam.id);
  return at == changed_.end() ? exam.request : at->second;
}

Request ExamChanges::merged(const Exam& exam, const hl7::Order& order, Request said) const {
  Request known = request_in(exam);
  const hl7::Lateness late = lateness_of(order, known, around_.time);
  // Reports go to the system that orders the exam, not to the one that announced it.
  if (has(exam.flags, ExamFlag::announced) && !has(said.flags, ExamFlag::announced)) {
    known.sealed = without_sender(known.sealed);
  }
  if (!order.states_order) said.sealed = with_question_aside(known.sealed, said.sealed);
  return revised(known, std::move(said), late);
}

bool ExamChanges::has_news(const Exam& exam, const Request& request) const {
  const bool orders_it = has(exam.flags, ExamFlag::announced) &&
                         !has(request.flags, ExamFlag::announced) && exam.message_id != message_id_;
  const bool urges =
      has(request.flags, ExamFlag::asked_stat) && !has(exam.flags, ExamFlag::asked_stat);
  const Request& known = request_in(exam);
  return orders_it || urges || without_trailer(request.sealed) != without_trailer(known.sealed) ||
         tells_more(known, request);
}

void ExamChanges::amend(const hl7::Order& order, const Exam& exam, Request request,
                        bool is_identity, bool is_optional) {
  const std::uint64_t seen = room::hash_of(request_in(exam).sealed).low;
  if (!request.sealed.empty()) changed_[exam.id] = request;
  add(order, Amend{std::move(request), order.message_id, is_identity, seen}, is_optional);
}

void ExamChanges::change(const hl7::Order& order, const Exam& exam, Request request,
                         bool is_identity) {
  keep_phone_and_urgency(request, order, exam);
  if (!has_news(exam, request)) {
    move_time(order, exam, request.sealed);
    return leave(exam.id);
  }
  follow_hold(order, exam, hl7::is_on_hold(hl7::unsealed(request.sealed)));
  amend(order, exam, std::move(request), is_identity, false);
}

Request ExamChanges::with_payload(const Exam& exam, const hl7::Order& order,
                                  const std::string& sealed) const {
  Request request = restated(exam, request_in(exam));
  request.sealed = sealed;
  return merged(exam, order, std::move(request));
}

void ExamChanges::add_context(const hl7::Order& order, const Exam& exam,
                              const std::string& sealed) {
  if (hl7::is_over(exam.state)) return;
  Request request = with_payload(exam, order, sealed);
  if (has_news(exam, request)) change(order, exam, std::move(request));
}

void ExamChanges::add_hazards(const hl7::Order& order, const Exam& exam,
                              const std::string& hazards) {
  Request request = with_payload(exam, order, hazards);
  if (has_news(exam, request)) amend(order, exam, std::move(request), false, true);
}

void ExamChanges::move_time(const hl7::Order& order, const Exam& exam, const std::string& sealed) {
  const hl7::Sealed known = hl7::unsealed(request_in(exam).sealed), now = hl7::unsealed(sealed);
  const bool has_moved = known.order_time != now.order_time ||
                         known.record_time != now.record_time ||
                         known.facts_time != now.facts_time || known.imaging != now.imaging;
  if (!has_moved || !room::levels::ignores_sealed_trailer(around_.level)) return;
  Request request = restated(exam, request_in(exam));
  request.sealed = sealed;
  amend(order, exam, std::move(request), true, true);
}

/// Both commands are optional: the room pauses no exam that has begun, and resumes none that a
/// person has paused.
void ExamChanges::follow_hold(const hl7::Order& order, const Exam& exam, bool is_held) {
  const bool was_held = hl7::is_on_hold(hl7::unsealed(request_in(exam).sealed));
  if (is_held == was_held || !room::levels::lets_hospital_hold(around_.level)) return;
  if (is_held && exam.state != ExamState::held && !has_begun(exam)) {
    const std::string reason =
        std::string(hl7::held_text) + (order.reason.empty() ? "" : " : " + order.reason);
    add(order, Hold{exam.id, std::string(hl7::truncate(reason, limits::name_bytes))}, true);
  } else if (!is_held && exam.state == ExamState::held && resumed_.insert(exam.id).second) {
    add(order, Resume{exam.id}, true);
  }
}

bool contradicts_order(const hl7::Order& notice, const Request& known, const Request& said) {
  if (hl7::are_two(known, said)) return true;
  const Request after = revised(known, said, {});
  // A status may fill in what the order left open.
  if (notice.action != hl7::Action::hold && notice.action != hl7::Action::release) {
    return known.side != Side::none && after.side != known.side;
  }
  return after.side != known.side ||
         (!known.procedure.empty() && after.procedure != known.procedure);
}

const Exam* exam_without_side(const hl7::Order& cancel, const std::vector<Exam>& exams) {
  const Request& said = cancel.request;
  if (said.side != Side::left && said.side != Side::right) return nullptr;
  const hl7::Patient patient = hl7::patient_in(said, hl7::unsealed(said.sealed));
  for (const Exam& exam : exams) {
    const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
    const auto is_filler = [&](const std::string& field) {
      return cancel.keyed_by_filler && hl7::piece(field, '^', 1) == cancel.filler.number;
    };
    const bool has_number = exam.request.key.number == said.key.number || is_filler(known.orc3) ||
                            is_filler(known.obr3);
    if (has_number && exam.request.establishment == said.establishment &&
        contains_item(known.context, remaining_side_item(said.side)) &&
        hl7::is_same_patient(hl7::patient_in(exam.request, known), patient)) {
      return &exam;
    }
  }
  return nullptr;
}

}  // namespace vigie::hospital
