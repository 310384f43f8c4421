// An exam that began on the phone gets its order (T31, F15): one exam, whatever came first. And two
// requests that turn out to be one.
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/order_changes.hpp"

namespace vigie::room {
namespace {

template <class Names>
void add_all(Names& have, const Names& more, std::size_t count_max) {
  for (const auto& name : more) {
    const bool known = std::ranges::contains(have, name);
    if (!known && have.size() < count_max) have.push_back(name);
  }
}

/// What the order says that was not said on the phone.
void take_request(Context& ctx, Exam& exam, const Request& order, bool was_phoned,
                  const Assessment& assessment) {
  OrderChange change(ctx, exam);
  Request& r = exam.request;
  const bool stays = was_phoned && levels::keeps_caller_notes(ctx.level());
  const bool is_said = !r.procedure.empty() && r.procedure != order.procedure;
  if (stays && is_said) note(ctx, exam, EventKind::order_linked, r.procedure);
  add_all(r.accessions, order.accessions, limits::accessions_count);
  add_all(r.studies, order.studies, limits::studies_count);
  const std::string former_payload = r.sealed;
  const Side side_before = r.side;
  if (!order.sealed.empty()) r.sealed = order.sealed;
  const bool applies_newest = levels::applies_newest_order(ctx.level());
  if (applies_newest && stage_of(exam) >= ExamState::protocolled) {
    // A caller's words always differ from the order's code: only side and modality are compared.
    Request compared = order;
    compared.region = Region::unknown;
    if (was_phoned && !order.procedure.empty()) r.procedure = order.procedure;
    apply_late_change(ctx, exam, compared, false, assessment);
  } else if (assessment.impact == Impact::stop) {
    stop_exam(ctx, exam, assessment.concerns);
  }
  if (applies_newest && order.side != Side::none) r.side = order.side;
  if (!order.procedure.empty()) r.procedure = order.procedure;
  const bool has_caller = stays && !r.callback_phone.empty();
  if (!order.callback_phone.empty() && !has_caller) r.callback_phone = order.callback_phone;
  if (r.region == Region::unknown) r.region = order.region;
  if (r.age_class == AgeClass::unknown) r.age_class = order.age_class;
  record_hazards(ctx, exam, assessment);
  change_chart(ctx, exam, order.patient_key, assessment, former_payload);
  // A caller's words always differ from the order's code.
  const bool is_call_unassessed = was_phoned && assessment.impact == Impact::unassessed;
  change.record(is_call_unassessed && r.side == side_before ? Assessment{Impact::quiet}
                                                            : assessment);
  add_order_text(ctx, exam, former_payload, assessment);
}

/// And how much it hurries, what it is compared with, what its images are.
void take_urgency(Context& ctx, Exam& exam, const Exam& order) {
  Request& r = exam.request;
  add_all(r.priors, order.request.priors, limits::priors_count);
  r.asked = std::min(r.asked, order.request.asked);
  exam.vital_cue = std::max(exam.vital_cue, order.vital_cue);
  if (order.urgency < exam.urgency && !is_final(exam.state)) {
    change_urgency(ctx, exam, order.urgency);
  }
  if (has(order.flags, ExamFlag::asked_stat)) exam.flags = exam.flags | ExamFlag::asked_stat;
  if (r.modality == Modality::unknown && order.request.modality != Modality::unknown) {
    r.modality = order.request.modality;
    set_flag(exam, ExamFlag::modality_unknown, false);
  }
}

Exam& edit_or_reopen(Context& ctx, const Exam& found) {
  if (found.state != ExamState::closed) return ctx.state.edit_exam(found.id);
  return reopen_exam(ctx, found, "demande écrite reçue");
}

/// From now on, the hospital's messages under `key` are about `exam`.
void take_order_key(Context& ctx, Exam& exam, const OrderKey& key) {
  OrderRecord order;
  order.key = order_hash(key);
  order.exam = exam.id;
  order.index = ctx.index;
  if (const OrderRecord* known = ctx.state.order_of(order.key)) {
    order.generation = static_cast<std::uint16_t>(known->generation + 1);
    order.message_hash = known->message_hash;
    order.content = known->content;
    ctx.state.erase_order(known->exam);
  }
  ctx.state.erase_order(exam.id);
  ctx.state.insert_order(order);
  exam.request.key = key;
  if (is_open(exam)) mark_protocol_pending(ctx, exam);
  // The shared room may know this order. What was signed has gone out already.
  if (exam.local.room && is_open(exam)) set_flag(exam, ExamFlag::goes_preliminary, true);
}

Answer announce_link(Context& ctx, Exam& exam, const std::string& number,
                     const Assessment& assessment) {
  Event& event = record(ctx, exam, EventKind::order_linked, number);
  event.card = card_of(exam);
  event.session = in_hand_of(exam);
  if (levels::applies_newest_order(ctx.level())) update_children(ctx, exam, assessment);
  return done(exam);
}

/// Two numbers, or one that two patients seemed to have: a person says that it is one request.
Refusal check_join(const Attempt& ctx, const Exam& found, const LinkOrder& command) {
  const ExamId same = command.same;
  const Exam* own = ctx.state.exams().find(same);
  if (!own || same == found.id) return refuse(Errc::unknown_exam);
  if (own->request.key.legal_entity != found.request.key.legal_entity) {
    return refuse(Errc::bad_value, Why::same_entity);
  }
  if (is_ended_unread(found.state)) return wrong_state(found);
  if (!may_join(ctx, *own, found)) return wrong_state(*own);
  const bool becomes_ultrasound =
      found.request.modality == Modality::unknown && own->request.modality == Modality::us;
  if (becomes_ultrasound && levels::refuses_joined_ultrasound(ctx.level()))
    return refuse(Errc::modality_excluded);
  return {};
}

Answer join(Context& ctx, const Exam& found, const LinkOrder& command) {
  const Exam* own = ctx.state.exams().find(command.same);
  Exam& exam = edit_or_reopen(ctx, found);
  const bool was_filed = is_document_filed(exam);
  // A form without a number takes its written order as a call does.
  if (levels::finds_twins(ctx.level()) && is_entered_by_hand(exam) && !is_entered_by_hand(*own))
    set_flag(exam, ExamFlag::phoned, true);
  const bool is_written_order = levels::awaits_written_order(ctx.level()) &&
                                has(exam.flags, ExamFlag::phoned) &&
                                !has(own->flags, ExamFlag::phoned);
  const Request order = own->request;
  const bool is_wanted = !has(own->flags, ExamFlag::announced);
  const bool changes_chart = levels::delivers_every_message(ctx.level()) && order.patient_key &&
                             order.patient_key != exam.request.patient_key;
  const Assessment assessment = checked_assessment(ctx, exam, order, command.assessment);
  take_request(ctx, exam, order, has(exam.flags, ExamFlag::phoned), assessment);
  take_urgency(ctx, exam, *own);
  if (!command.sealed.empty()) exam.request.sealed = command.sealed;
  cancel_exam(ctx, ctx.state.edit_exam(command.same), std::string(joined_reason));
  if (is_wanted && has(exam.flags, ExamFlag::announced)) take_announced(ctx, exam);
  if (is_written_order) {
    take_order_key(ctx, exam, order.key);
    written_order_arrived(ctx, exam);
  }
  if (is_written_order || changes_chart || command.assessment.changes_filing)
    resend_for_filing(ctx, exam, was_filed);
  return announce_link(ctx, exam, order.key.number, assessment);
}

}  // namespace

/// The order's own exam can be joined before its protocol. If `into` was phoned and is reported,
/// or `own` is suspected of repeating it, also until it has images; if both, until it is read.
bool may_join(const Attempt& ctx, const Exam& own, const Exam& into) {
  const ExamState stage = stage_of(own);
  const bool is_awaited =
      levels::awaits_written_order(ctx.level()) && is_entered_by_hand(into) && is_final(into.state);
  const bool is_suspected = is_entered_by_hand(into) && (has_task(own, TaskKind::phoned_before) ||
                                                         has_task(into, TaskKind::phoned_before));
  const ExamState last = is_awaited && is_suspected   ? ExamState::offered
                         : is_awaited || is_suspected ? ExamState::protocolled
                                                      : ExamState::needs_info;
  return !own.parent && stage <= last;
}

Refusal check(const Attempt& ctx, const LinkOrder& command) {
  const Exam* found = ctx.exam;
  if (command.same && levels::knows_announced(ctx.level())) return check_join(ctx, *found, command);
  const OrderKey& key = command.key;
  const bool fits = !key.number.empty() && key.number.size() <= limits::name_bytes &&
                    key.authority.size() <= limits::name_bytes &&
                    key.legal_entity == found->request.key.legal_entity;
  if (!fits) return refuse(Errc::bad_value, Why::order_entity);
  const OrderRecord* known = ctx.state.order_of(order_hash(key));
  const bool awaits_order = levels::awaits_written_order(ctx.level());
  const bool has_lost_key =
      awaits_order && known && known->exam != found->id && is_final(found->state);
  if (found->request.key == key && !has_lost_key) return done_again(*found);
  if (is_ended_unread(found->state)) return wrong_state(*found);
  const bool began_on_the_phone = has(found->flags, ExamFlag::phoned);
  if (!began_on_the_phone) return refuse(Errc::wrong_state, Why::has_its_order);
  const Exam* own = known ? ctx.state.exams().find(known->exam) : nullptr;
  if (known && !(own && may_join(ctx, *own, *found))) {
    return refuse(Errc::wrong_state, Why::order_is_exam);
  }
  const bool is_others = own && levels::links_one_patient(ctx.level()) &&
                         is_another(own->request.patient_key, found->request.patient_key) &&
                         are_two_patients(ctx.state, own->request, found->request);
  if (is_others) return refuse(Errc::other_patient, Why::order, {key.number});
  return {};
}

Answer on_link_order(Context& ctx, const LinkOrder& command) {
  if (command.same && levels::knows_announced(ctx.level())) return join(ctx, *ctx.exam, command);
  const OrderKey& key = command.key;
  const OrderRecord* known = ctx.state.order_of(order_hash(key));
  const Exam* own = known ? ctx.state.exams().find(known->exam) : nullptr;
  const bool awaits_order = levels::awaits_written_order(ctx.level());
  Exam& exam = edit_or_reopen(ctx, *ctx.exam);
  const bool was_filed = is_document_filed(exam);
  take_order_key(ctx, exam, key);
  if (!awaits_order) set_flag(exam, ExamFlag::phoned, false);
  const Assessment assessment =
      checked_assessment(ctx, exam, (own ? *own : exam).request, command.assessment);
  if (own) {
    take_request(ctx, exam, own->request, true, assessment);
    exam.vital_cue = std::max(exam.vital_cue, own->vital_cue);
    if (awaits_order && !command.sealed.empty()) exam.request.sealed = command.sealed;
    cancel_exam(ctx, ctx.state.edit_exam(own->id), std::string(joined_reason));
    written_order_arrived(ctx, exam);
  }
  resend_for_filing(ctx, exam, was_filed);
  return announce_link(ctx, exam, key.number, assessment);
}

Refusal check_closed(const Attempt& ctx, const LinkOrder&) {
  return levels::awaits_written_order(ctx.level()) ? Refusal{} : refuse(Errc::unknown_exam);
}

Answer obey_without_exam(Context& ctx, const LinkOrder& command) {
  const auto closed = read_archived(ctx, command.exam, command.record);
  if (!closed) return refuse(closed.error());
  if (!is_entered_by_hand(*closed)) return refuse(Errc::wrong_state, Why::has_its_order);
  ctx.exam = &*closed;
  const Refusal no = check(ctx, command);
  Answer answer = no ? *no : on_link_order(ctx, command);
  ctx.exam = nullptr;
  return answer;
}

}  // namespace vigie::room
