// Requests enter (T1, T2), change and leave before acquisition (T20).
#include <algorithm>
#include <span>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/twins.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

bool fits(const std::vector<std::string>& names, std::size_t count_max) {
  return names.size() <= count_max && std::all_of(names.begin(), names.end(), [](const auto& n) {
           return n.size() <= limits::name_bytes;
         });
}

/// What a door may say of a request; the rest is the room's to find out, or the guard's to decide.
constexpr ExamFlag of_requests = ExamFlag::modality_unknown | ExamFlag::identity_provisional |
                                 ExamFlag::bad_charset | ExamFlag::asked_stat |
                                 ExamFlag::urgency_mapped | ExamFlag::phoned |
                                 ExamFlag::instead_of_ultrasound;

constexpr ExamFlag of_requests_since_2 =
    ExamFlag::announced | ExamFlag::other_patient | ExamFlag::reused_number;

/// The entry node adds this flag by what it knows. It is no part of the hospital's order.
ExamFlag without_node_flags(ExamFlag flags) {
  return static_cast<ExamFlag>(static_cast<std::uint32_t>(flags) &
                               ~static_cast<std::uint32_t>(ExamFlag::goes_preliminary));
}

bool are_of_requests(ExamFlag flags, Level level) {
  ExamFlag known = of_requests;
  if (levels::knows_announced(level)) known = known | of_requests_since_2;
  if (levels::knows_canaries(level)) known = known | ExamFlag::canary;
  if (level >= levels::of_local_rooms) known = known | ExamFlag::goes_preliminary;
  return (flags | known) == known;
}

Errc check(const Context& ctx, const Request& r) {
  const Establishment* establishment = ctx.directory().establishment(r.establishment);
  if (!establishment) return Errc::unknown_establishment;
  if (establishment->legal_entity != r.key.legal_entity) return Errc::bad_value;
  if (r.key.number.empty() || r.key.number.size() > limits::name_bytes) return Errc::bad_value;
  if (r.key.authority.size() > limits::name_bytes) return Errc::bad_value;
  if (r.sealed.size() > limits::sealed_bytes) return Errc::too_large;
  if (!fits(r.accessions, limits::accessions_count)) return Errc::bad_value;
  if (!fits(r.studies, limits::studies_count)) return Errc::bad_value;
  if (!fits(r.priors, limits::priors_count)) return Errc::bad_value;
  if (!are_of_requests(r.flags, ctx.level())) return Errc::bad_value;
  const bool long_name = r.procedure.size() > 2 * limits::name_bytes ||
                         r.callback_phone.size() > limits::name_bytes ||
                         r.protocol.size() > limits::name_bytes;
  if (long_name) return Errc::bad_value;
  if (has(r.flags, ExamFlag::canary) && ctx.role != Role::node) return Errc::unauthorised;
  // Only whoever answers the phone says that an exam began there.
  const bool pair = ctx.role == Role::assistant || ctx.role == Role::regulator;
  if (has(r.flags, ExamFlag::phoned) && !pair) return Errc::unauthorised;
  return may_speak_for(ctx, r.establishment) ? Errc::ok : Errc::unauthorised;
}

Skill skill_for(const Request& r) {
  switch (r.region) {
    case Region::head:
    case Region::spine:
      return r.modality == Modality::mr ? Skill::neuro : Skill::general;
    case Region::unknown:
    case Region::neck:
    case Region::chest:
    case Region::abdomen_pelvis:
    case Region::limb:
    case Region::whole_body:
      break;
  }
  return Skill::general;
}

/// T1: REQUESTED, and further at once where the agreement asks for no regulation.
void admit(Context& ctx, Exam& exam, const std::vector<TwinCandidate>& twins) {
  const Request& r = exam.request;
  const Agreement* agreement = set_agreement(ctx, exam);
  exam.guard_until = guard_end(ctx, r.establishment);
  enter(ctx, exam, ExamState::requested);
  record(ctx, exam, EventKind::request_submitted).card = card_of(exam);
  const Protocol* protocol = ctx.directory().protocol(r.protocol);
  if (has(exam.flags, ExamFlag::other_patient)) {
    open_task(ctx, exam, TaskKind::identity, ctx.rules().task);
  }
  const bool is_unauthorised = has(exam.flags, ExamFlag::unauthorised_modality);  // O19
  const bool is_vital = r.asked == Urgency::p0 || (protocol && protocol->vital);
  const bool may_be_done = report_twins(ctx, exam, twins) && !is_vital;
  if (may_be_done || is_unauthorised || !agreement ||
      agreement->regulation == Regulation::required || !protocol) {
    return ask_review_if_needed(ctx, exam);
  }
  if (protocol->skill != Skill::general) exam.skill = protocol->skill;
  if (protocol->vital || exam.vital_cue == VitalCue::procedure) exam.urgency = Urgency::p0;  // T68
  set_protocol(ctx, exam, *protocol);
  Event& event = record(ctx, exam, EventKind::protocol_assigned, protocol->code);
  if (levels::shows_standing_protocol(ctx.level())) event.card = card_of(exam);
  mark_protocol_pending(ctx, exam);
  // Once the scan is done, a hazard that the order itself states can no longer change it.
  if (exam.first_image_at && exam.stops.unreviewed == Concerns::of(Concern::hazard))
    mark_shown(exam);
  stop_if_unreviewed(ctx, exam);
  if (r.images_complete) return make_ready(ctx, exam);
  if (!waits_for_pacs(exam)) return;
  enter(ctx, exam, ExamState::acquiring);
  record(ctx, exam, EventKind::acquisition_started);
}

/// T2: ultrasound is refused by the machine, kept, and shown to the regulator.
void refuse_ultrasound(Context& ctx, Exam& exam) {
  exam.reason.clear();
  enter_refused(ctx, exam);
  const std::string reason = reason_of(exam, ctx.directory());
  if (levels::stores_refusal_text(ctx.level())) exam.reason = reason;
  record(ctx, exam, EventKind::request_refused_by_rule, reason).card = card_of(exam);
  owe_ending_notice(ctx, exam);
}

void begin(Context& ctx, Exam& exam, std::span<const Twin> stated = {}, std::size_t position = 0) {
  if (exam.request.modality == Modality::us) return refuse_ultrasound(ctx, exam);
  admit(ctx, exam, twins_of(ctx.state, exam, stated, position));
}

/// Some hospitals announce every examination of the house. It rings nobody and is counted nowhere:
/// a regulator takes it up (Resume), its order comes, or it goes by itself.
void keep_announced(Context& ctx, Exam& exam) {
  exam.held_from = ExamState::requested;
  enter(ctx, exam, ExamState::held);
  record(ctx, exam, EventKind::exam_held, "announced").card = card_of(exam);
  if (exam.stops.unreviewed.contains(Concern::set_aside)) {
    open_task(ctx, exam, TaskKind::review_change, ctx.rules().task);
  }
  if (has(exam.flags, ExamFlag::other_patient)) {
    open_task(ctx, exam, TaskKind::identity, ctx.rules().task);
  }
}

std::uint64_t next_sequence(Scalars& scalars, SiteId door) {
  for (DoorCounter& counter : scalars.doors) {
    if (counter.door == door) return ++counter.last;
  }
  scalars.doors.push_back({door, 1});
  return 1;
}

/// The regulator sees that its hospital asked for more.
void note_lowered(const Context& ctx, Exam& exam, Urgency asked) {
  const bool is_lowered = asked < Urgency::p1 && exam.urgency > asked;
  if (is_lowered && levels::marks_lowered_urgency(ctx.level())) {
    exam.flags = exam.flags | ExamFlag::urgency_lowered;
  }
}

void record_vital_cue(const Context& ctx, Exam& exam, const Assessment& assessment) {
  if (assessment.sets_vital_cue && levels::keeps_vital_cue(ctx.level()))
    exam.vital_cue = assessment.vital_cue;
}

ExamId create(Context& ctx, const Submit& command, std::size_t i, std::uint16_t generation,
              const Assessment& stated) {
  const Request& request = command.requests[i];
  Exam exam;
  exam.id = next_exam_id(ctx);
  exam.request = request;
  exam.generation = generation;
  exam.message_id = command.message_id;
  exam.origin_site = ctx.proposal.door;
  exam.flags = request.flags;
  exam.request.flags = without_node_flags(request.flags);
  mark_if_local(ctx, exam);
  if (request.modality == Modality::unknown) exam.flags = exam.flags | ExamFlag::modality_unknown;
  if (generation > 1) exam.flags = exam.flags | ExamFlag::reused_number;
  // Ceiling of what a hospital may ask: emergency departments order everything at once.
  exam.urgency = std::max(request.asked, Urgency::p1);
  note_lowered(ctx, exam, request.asked);
  if (!levels::keeps_asked_urgency(ctx.level())) exam.request.asked = exam.urgency;
  exam.skill = skill_for(request);
  exam.images = request.images;
  exam.received_at = ctx.at;
  if (request.images_complete && is_left_to_pacs(ctx, request.establishment)) {
    exam.request.images_complete = false;
    exam.first_image_at = exam.imaging.reported_at = ctx.at;
  } else if (request.images_complete) {
    exam.first_image_at = exam.images_at = ctx.at;
  }
  const Assessment assessment = checked_assessment(ctx, exam, request, stated);
  if (assessment.impact == Impact::stop) exam.stops.unreviewed = assessment.concerns;
  record_hazards(ctx, exam, assessment);
  record_vital_cue(ctx, exam, assessment);
  record_first_order(ctx, exam, assessment);
  Exam& kept = ctx.state.insert_exam(std::move(exam));
  has(kept.flags, ExamFlag::announced) ? keep_announced(ctx, kept)
                                       : begin(ctx, kept, command.twins, i);
  // Under a standing protocol no regulator reads the order.
  if (kept.state == ExamState::protocolled && notifies_regulators(ctx, kept, assessment))
    mention(ctx, kept, EventKind::request_amended, std::string(critical_analyte_text)).card =
        card_of(kept);
  return kept.id;
}

void add_new(std::vector<std::string>& have, const std::vector<std::string>& said,
             std::size_t count_max) {
  for (const std::string& one : said) {
    const bool known = std::ranges::contains(have, one);
    if (!known && have.size() < count_max) have.push_back(one);
  }
}

/// What is often found out after the order was made.
void take_corrections(Request& known, const Request& r, bool has_looked) {
  add_new(known.studies, r.studies, limits::studies_count);
  if (r.age_class != AgeClass::unknown) known.age_class = r.age_class;
  if (has_looked) known.callback_phone = r.callback_phone;
}

/// T28. An assessed change that only repeats the asked urgency leaves a regulator's lower one.
bool raises_urgency(const Exam& exam, const Request& r, const Assessment& assessment) {
  const bool is_new = assessment.impact == Impact::unassessed || r.asked < exam.request.asked ||
                      assessment.concerns.contains(Concern::urgency);
  return is_new && std::max(r.asked, Urgency::p1) < exam.urgency && !is_final(exam.state);
}

void announce_urgency(Context& ctx, Exam& exam) {
  Event& event = record(ctx, exam, EventKind::urgency_set, std::string(name_of(exam.urgency)));
  event.card = card_of(exam);
  event.session = in_hand_of(exam);
}

/// @param has_looked Who changes it has looked at the exam: what is empty is meant so.
/// @param is_side_final A request without a side removes the exam's side.
void amend_request(Context& ctx, Exam& exam, const Request& r, const Assessment& stated,
                   bool has_looked = false, bool is_side_final = false) {
  const Assessment assessment = checked_assessment(ctx, exam, r, stated);
  OrderChange change(ctx, exam);
  record_hazards(ctx, exam, assessment);
  record_vital_cue(ctx, exam, assessment);
  const bool applies_newest = levels::applies_newest_order(ctx.level());
  const bool before_protocol = stage_of(exam) < ExamState::protocolled;
  const Urgency asked = std::max(r.asked, Urgency::p1);
  const bool was_filed = is_document_filed(exam);
  const bool changes_filing = stated.changes_filing ||
                              (exam.request.accessions.empty() && !r.accessions.empty()) ||
                              (r.patient_key && r.patient_key != exam.request.patient_key);
  const bool is_raised = raises_urgency(exam, r, assessment);
  if (is_raised) change_urgency(ctx, exam, asked);
  exam.request.asked =
      std::min(exam.request.asked, levels::keeps_asked_urgency(ctx.level()) ? r.asked : asked);
  if (before_protocol) note_lowered(ctx, exam, r.asked);
  if (has(r.flags, ExamFlag::asked_stat)) exam.flags = exam.flags | ExamFlag::asked_stat;
  add_new(exam.request.accessions, r.accessions, limits::accessions_count);
  add_new(exam.request.priors, r.priors, limits::priors_count);
  if (before_protocol) {
    if (r.modality != Modality::unknown && r.modality != exam.request.modality) {
      exam.request.modality = r.modality;
      set_flag(exam, ExamFlag::modality_unknown, false);
      set_agreement(ctx, exam);
    }
    if (r.region != Region::unknown) exam.request.region = r.region;
    if (!r.procedure.empty()) exam.request.procedure = r.procedure;
    if (applies_newest && (r.side != Side::none || is_side_final)) exam.request.side = r.side;
  } else if (assessment.impact != Impact::quiet) {
    exam.flags = exam.flags | ExamFlag::amended;
  }
  if (!r.callback_phone.empty()) exam.request.callback_phone = r.callback_phone;
  if (levels::amends_studies_and_age(ctx.level())) take_corrections(exam.request, r, has_looked);
  const std::string former_payload = exam.request.sealed;
  if (!r.sealed.empty()) exam.request.sealed = r.sealed;  // identity reaches the reader at once
  change_chart(ctx, exam, r.patient_key, assessment, former_payload);
  // Nothing is acquired yet, so the order is refused as if it had named an ultrasound at first.
  const bool is_ultrasound_now = applies_newest && r.modality == Modality::us &&
                                 stage_of(exam) == ExamState::protocolled && !exam.first_image_at;
  if (is_ultrasound_now) {
    exam.request.modality = Modality::us;
  } else if (applies_newest && !before_protocol) {
    apply_late_change(ctx, exam, r, is_side_final, assessment);
  } else if (assessment.impact == Impact::stop) {
    stop_exam(ctx, exam, assessment.concerns);
  }
  change.record(assessment);
  announce_change(ctx, exam, assessment);
  if (applies_newest) update_children(ctx, exam, assessment);
  if (changes_filing) resend_for_filing(ctx, exam, was_filed);
  const bool is_announced = has(exam.flags, ExamFlag::announced);
  if (is_announced) return;
  if (is_raised && assessment.impact != Impact::unassessed) announce_urgency(ctx, exam);
  if (is_ultrasound_now || (before_protocol && exam.request.modality == Modality::us))
    refuse_ultrasound(ctx, exam);
}

/// Its hospital asks for what it had only told of.
void want(Context& ctx, Exam& exam, const Request& r) {
  if (ctx.role != Role::regulator && ctx.role != Role::assistant) written_order_arrived(ctx, exam);
  const bool was_told = has(exam.flags, ExamFlag::announced);
  if (was_told && !has(r.flags, ExamFlag::announced)) take_announced(ctx, exam);
}

std::uint64_t message_hash(const std::string& message_id) { return hash_of(message_id).low; }

/// Of request `i` as its sender wrote it.
Bits128 content_hash(const Context& ctx, const Submit& command, std::size_t i) {
  const bool is_completed =
      levels::keeps_memos(ctx.level()) && command.as_sent.size() == command.requests.size();
  const Request& request = is_completed ? command.as_sent[i] : command.requests[i];
  const std::size_t content_bytes = without_trailer(request.sealed).size();
  const bool is_all_content =
      content_bytes == request.sealed.size() && request.flags == without_node_flags(request.flags);
  if (is_all_content || !levels::ignores_payload_trailer(ctx.level())) {
    return hash_canonical(request);
  }
  Request content = request;
  content.sealed.resize(content_bytes);
  content.flags = without_node_flags(request.flags);
  return hash_canonical(content);
}

/// True for a message that repeats the order at a later time and changes nothing else.
bool only_moves_time(const Context& ctx, const Amend& command, const Request& known) {
  const Request& r = command.request;
  const bool has_effect =
      command.assessment.impact > Impact::quiet || command.assessment.changes_filing;
  if (has_effect && levels::assesses_changes(ctx.level())) return false;
  return levels::ignores_payload_trailer(ctx.level()) && command.identity && command.seen &&
         !has(r.flags, ExamFlag::other_patient) &&
         without_trailer(r.sealed) == without_trailer(known.sealed) &&
         r.patient_key == known.patient_key && r.side == known.side &&
         r.procedure == known.procedure && r.modality == known.modality &&
         r.age_class == known.age_class;
}

struct Known {
  enum class What { fresh, same, changed, new_generation } what = What::fresh;
  const OrderRecord* order = nullptr;
};

Known look_up(const Context& ctx, const Bits128& key, const std::string& message_id,
              const Bits128& content) {
  const OrderRecord* order = ctx.state.order_of(key);
  if (!order) return {};
  const bool same_content = order->content == content;
  const bool same_message = !message_id.empty() && order->message_hash == message_hash(message_id);
  const Exam* exam = ctx.state.exams().find(order->exam);
  const bool unread = exam
                          ? exam->state == ExamState::cancelled || exam->state == ExamState::refused
                          : order->unread;
  // An unread order that is sent anew is wanted again; its own message come late is not.
  if (same_content && (same_message || !unread)) return {Known::What::same, order};
  return {!exam || unread ? Known::What::new_generation : Known::What::changed, order};
}

/// Where to go with an ultrasound; empty for anything else.
std::string recourse_of(const Context& ctx, ExamId id) {
  const Exam* exam = ctx.state.exams().find(id);
  if (!exam || exam->request.modality != Modality::us) return {};
  return levels::stores_refusal_text(ctx.level()) ? exam->reason
                                                  : reason_of(*exam, ctx.directory());
}

Answer submit_one(Context& ctx, const Submit& command, std::size_t i) {
  const Request& r = command.requests[i];
  const Assessment assessment =
      i < command.assessments.size() ? command.assessments[i] : Assessment{};
  const Bits128 key = order_hash(r.key);
  const Bits128 content = content_hash(ctx, command, i);
  const Known known = look_up(ctx, key, command.message_id, content);
  Answer answer;
  if (known.what == Known::What::same) {
    answer.exam = known.order->exam;
    answer.index = known.order->index;
    answer.duplicate = true;
    answer.text = recourse_of(ctx, answer.exam);
    return answer;
  }
  if (known.what == Known::What::changed) {
    Exam& exam = ctx.state.edit_exam(known.order->exam);
    const std::string former_payload = exam.request.sealed;
    amend_request(ctx, exam, r, assessment);
    add_order_text(ctx, exam, former_payload, assessment);
    want(ctx, exam, r);
    OrderRecord& order = ctx.state.edit_order(exam.id);
    order.message_hash = message_hash(command.message_id);
    order.content = content;
    answer.exam = exam.id;
    const std::string recourse = recourse_of(ctx, exam.id);
    answer.text = recourse.empty() ? "amended" : recourse;
    return answer;
  }
  OrderRecord order;
  order.key = key;
  order.generation = static_cast<std::uint16_t>(known.order ? known.order->generation + 1 : 1);
  order.index = ctx.index;
  order.message_hash = message_hash(command.message_id);
  order.content = content;
  order.exam = create(ctx, command, i, order.generation, assessment);
  answer.exam = order.exam;
  answer.text = recourse_of(ctx, order.exam);
  if (known.order) release_order(ctx, *known.order, has(r.flags, ExamFlag::announced));
  ctx.state.insert_order(order);
  return answer;
}

/// Is it the open order of another hospital of the sender's legal entity, whose numbers they share?
bool is_of_another(const Context& ctx, const OrderKey& key) {
  const Person* person = ctx.directory().person(ctx.by);
  if (!person || !person->establishment) return false;
  const Exam* open = find_exam(ctx.state, {{}, key});
  return open && open->request.establishment != person->establishment;
}

/// Would it change whose exam an order is: that of one in the room, or in the same message?
bool changes_patient(const Context& ctx, const std::vector<Request>& requests, const Request& r) {
  if (!levels::checks_order_patient(ctx.level())) return false;
  const auto differs = [&](const Request& other) {
    return other.key == r.key && is_another(other.patient_key, r.patient_key);
  };
  const Exam* open = find_exam(ctx.state, {{}, r.key});
  const bool is_wanted =
      open && open->state != ExamState::cancelled && open->state != ExamState::refused;
  return (is_wanted && differs(open->request)) ||
         std::any_of(requests.begin(), requests.end(), differs);
}

/// A reopened exam may have lost its order number to a later one. Its payload still identifies it.
const Exam* amended_exam(const Context& ctx, const Amend& command) {
  const Exam* found = find_exam(ctx.state, {{}, command.request.key});
  const auto is_seen = [&](const Exam* exam) {
    return exam && exam->request.key == command.request.key && !exam->parent &&
           hash_of(exam->request.sealed).low == command.seen;
  };
  if (!command.seen || !levels::delivers_every_message(ctx.level()) || is_seen(found)) return found;
  const std::uint32_t hash = order_number_hash(command.request.key.number);
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    const Exam* exam = brief.order_hash == hash ? ctx.state.exams().find(brief.id) : nullptr;
    if (is_seen(exam) && is_final(exam->state)) found = exam;
  });
  return found;
}

void apply_amend(Context& ctx, Exam& exam, const Amend& command) {
  const bool doubts_identity = has(command.request.flags, ExamFlag::other_patient) &&
                               levels::doubts_identity_on_change(ctx.level());
  if (doubts_identity) set_flag(exam, ExamFlag::other_patient, true);
  const std::string former_payload = exam.request.sealed;
  amend_request(ctx, exam, command.request, command.assessment, command.seen != 0,
                command.seen != 0 && !command.identity);
  add_order_text(ctx, exam, former_payload, command.assessment);
  if (doubts_identity && !is_ended_unread(exam.state)) {
    open_task(ctx, exam, TaskKind::identity, ctx.rules().task);
  }
}

Answer refuse_begun(const Exam& exam) {
  Answer no = refuse(in_state(Errc::acquisition_begun, exam));
  if (is_open(exam) && !exam.parent) no.reason = {Why::cancel_asked};
  no.exam = exam.id;
  return no;
}

}  // namespace

ExamId next_exam_id(Context& ctx) {
  Scalars& scalars = ctx.state.edit_scalars();
  ++scalars.submitted;
  if (const SiteId site = scalars.local.site) {
    return make_exam_id(site, local_sequence_bit | ++raise_local_sequence(ctx.state, site, 0).last);
  }
  return make_exam_id(ctx.proposal.door, next_sequence(scalars, ctx.proposal.door));
}

void apply_changed_order(Context& ctx, Exam& exam, const Request& newer,
                         const Assessment& assessment) {
  amend_request(ctx, exam, newer, assessment, true, true);
}

void take_announced(Context& ctx, Exam& exam) {
  take_back(ctx, exam);
  set_flag(exam, ExamFlag::announced, false);
  exam.received_at = ctx.at;
  begin(ctx, exam);
}

Answer on_submit(Context& ctx, const Submit& command) {
  if (command.requests.empty() || command.requests.size() > limits::orders_per_message) {
    return refuse(Errc::bad_value, Why::orders_count);
  }
  if (command.message_id.size() > limits::name_bytes)
    return refuse(Errc::bad_value, Why::message_id);
  for (const Request& r : command.requests) {  // all or none
    if (const Errc code = check(ctx, r); code != Errc::ok)
      return refuse(code, Why::order, {r.key.number});
    if (is_of_another(ctx, r.key)) return refuse(Errc::unauthorised, Why::order, {r.key.number});
    if (changes_patient(ctx, command.requests, r))
      return refuse(Errc::other_patient, Why::order, {r.key.number});
  }
  const bool is_alone = command.requests.size() == 1;
  if (is_alone && has(command.requests.front().flags, ExamFlag::canary)) return {};
  const bool has_looked = !command.seen.empty() && levels::rechecks_order_lookup(ctx.level());
  for (std::size_t i = 0; has_looked && i < command.requests.size(); ++i) {
    const Request& r = command.requests[i];
    const ExamId seen = i < command.seen.size() ? command.seen[i] : ExamId{};
    const Known known =
        look_up(ctx, order_hash(r.key), command.message_id, content_hash(ctx, command, i));
    const bool came_since = known.what == Known::What::changed && known.order->exam != seen;
    if (came_since) return refuse(Errc::stale, Why::order, {r.key.number});
  }
  Answer first;
  std::vector<ExamId> all;
  bool all_known = true;
  for (std::size_t i = 0; i < command.requests.size(); ++i) {
    Answer one = submit_one(ctx, command, i);
    all.push_back(one.exam);
    all_known = all_known && one.duplicate;
    if (all.size() == 1) first = std::move(one);
  }
  if (!all_known) {  // something of it is new, and was done here
    first.duplicate = false;
    first.index = {};
  }
  if (all.size() > 1) first.exams = std::move(all);
  return first;
}

Answer on_amend(Context& ctx, const Amend& command) {
  const Exam* found = amended_exam(ctx, command);
  if (!found) return refuse(Errc::unknown_key_order, Why::order, {command.request.key.number});
  if (const Errc code = check(ctx, command.request); code != Errc::ok) return refuse(code);
  if (found->state == ExamState::cancelled || found->state == ExamState::refused) {
    return wrong_state(*found);
  }
  if (is_of_another(ctx, command.request.key)) return refuse(Errc::unauthorised);
  if (!command.identity && changes_patient(ctx, {}, command.request)) {
    return refuse(Errc::other_patient, Why::order, {command.request.key.number});
  }
  const bool is_outdated = command.seen && levels::checks_order_patient(ctx.level()) &&
                           command.seen != hash_of(found->request.sealed).low;
  if (is_outdated) return refuse(Errc::stale, Why::order, {command.request.key.number});
  Exam& exam = ctx.state.edit_exam(found->id);
  if (only_moves_time(ctx, command, exam.request)) {
    exam.request.sealed = command.request.sealed;
    return done_again(exam);
  }
  apply_amend(ctx, exam, command);
  if (!command.identity) want(ctx, exam, command.request);
  Answer answer = done(exam);
  answer.text = recourse_of(ctx, exam.id);
  return answer;
}

Answer on_amend_closed(Context& ctx, const AmendClosed& command) {
  Amend change = command.change;
  if (const Errc code = check(ctx, change.request); code != Errc::ok) return refuse(code);
  if (const auto back = reopen_for_patient(ctx, command); !back) return refuse(back.error());
  Exam& exam = ctx.state.edit_exam(command.exam);
  change.request.patient_key = stored_patient_key(ctx.state, change.request.patient_key);
  apply_amend(ctx, exam, change);
  delivered_if_complete(ctx, exam);
  return done(exam);
}

bool needs_consent_to_cancel(Role role, const Exam& exam) {
  const bool steers = role == Role::regulator || role == Role::duty_head;
  return has_begun(exam) && !(exam.parent && steers && is_open(exam));
}

Refusal check(const Attempt& ctx, const Cancel& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (!found) return refuse(Errc::unknown_key_order, Why::order, {command.exam.key.number});
  if (found->state == ExamState::cancelled) {
    return done_again(*found);
  }
  if (!may_speak_for(ctx, found->request.establishment)) return refuse(Errc::unauthorised);
  if (found->state == ExamState::refused) return refuse(Errc::wrong_state, Why::state, {"REFUSED"});
  if (!needs_consent_to_cancel(ctx.role, *found)) return {};
  const bool is_new =
      is_open(*found) && !found->parent &&
      !(levels::refuses_unsafe(ctx.level()) && has(found->flags, ExamFlag::cancel_asked));
  if (!is_new) return refuse_begun(*found);
  return {};
}

Answer on_cancel(Context& ctx, const Cancel& command) {
  Exam& exam = ctx.state.edit_exam(find_exam(ctx.state, command.exam)->id);
  const std::string reason = command.reason.substr(0, limits::name_bytes);
  if (needs_consent_to_cancel(ctx.role, exam)) {
    ask_cancel(ctx, exam, reason);
    return refuse_begun(exam);
  }
  const bool steers = ctx.role == Role::regulator || ctx.role == Role::duty_head;
  if (!steers && levels::delivers_ending_notice(ctx.level())) exam.cancel_asked_at = ctx.at;
  if (!steers) stop_phoned_exams(ctx, exam);
  if (steers) instruct_cancellation(ctx, exam, reason);
  cancel_exam(ctx, exam, reason);
  return done(exam);
}

}  // namespace vigie::room
