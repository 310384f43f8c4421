#include "nodes/hospital/plan/exam_changes.hpp"

#include <algorithm>

#include "actors/core/room/canonical.hpp"
#include "actors/core/room/levels.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/node/sealed_marks.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/exam_progress.hpp"
#include "nodes/hospital/plan/order_notices.hpp"
#include "nodes/hospital/revision.hpp"

namespace vigie::hospital {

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

}  // namespace vigie::hospital
