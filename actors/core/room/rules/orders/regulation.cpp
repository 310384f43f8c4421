// The regulator pair: claim, question, protocol, refusal (T3 to T7).
#include <algorithm>

#include "actors/core/room/rules/confinement.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/order_changes.hpp"

namespace vigie::room {
namespace {

bool is_regulating(const Session& s) {
  return s.live && (s.role == Role::regulator || s.role == Role::assistant);
}

/// The sender or the other member of their pair must have claimed the exam.
Refusal check_claim(const Attempt& ctx, ExamId id) {
  const Exam* exam = ctx.state.exams().find(id);
  if (!exam) return refuse(Errc::unknown_exam);
  if (exam->state != ExamState::in_regulation) return refuse(in_state(Errc::wrong_state, *exam));
  if (!is_one_unit(ctx.state, exam->regulator_session, ctx.session))
    return refuse(Errc::not_holder);
  return {};
}

Modality accepted_modality(const Exam& exam, const Accept& command) {
  return command.modality != Modality::unknown ? command.modality : exam.request.modality;
}

/// Images do not wait for a protocol everywhere.
void images_came_before(Context& ctx, Exam& exam) {
  if (exam.request.images_complete) return make_ready(ctx, exam);
  if (!exam.first_image_at) return;
  enter(ctx, exam, ExamState::acquiring);
  record(ctx, exam, EventKind::acquisition_started);
}

bool are_too_long(const Attempt& ctx, const std::string& instructions) {
  return instructions.size() > limits::message_bytes && levels::keeps_added_texts(ctx.level());
}

/// A hazard stays on record when the next protocol does not ask about it.
void record_checklist(const Context& ctx, Exam& exam, const Checklist& given) {
  if (!levels::keeps_protocol_details(ctx.level())) return;
  for (const auto& [name, item] : check_items) {
    if (given.*item != CheckAnswer::unasked || exam.checklist.*item != CheckAnswer::yes)
      exam.checklist.*item = given.*item;
  }
}

}  // namespace

bool is_asked(const State& state, const Exam& exam) {
  if (exam.state == ExamState::needs_info) return true;
  const bool may = is_open(exam) && exam.state >= ExamState::requested;
  const auto questions = std::count_if(exam.notes.begin(), exam.notes.end(), [](const Note& n) {
    return n.event == static_cast<std::uint8_t>(EventKind::info_requested);
  });
  return may && levels::takes_late_answers(state.scalars().level) &&
         questions > std::ssize(exam.answers);
}

bool is_one_unit(const State& state, SessionId a, SessionId b) {
  if (a == b) return true;
  const Session* one = state.sessions().find(a);
  const Session* other = state.sessions().find(b);
  return one && other && is_regulating(*one) && is_regulating(*other) && one->site &&
         !one->post.empty() && one->post == other->post && one->site == other->site;
}

void release_claim(Context& ctx, Exam& exam, const char* why) {
  exam.regulator_session = {};
  exam.claimed_until = {};
  exam.epoch = ctx.epoch();
  enter(ctx, exam, ExamState::requested);
  record(ctx, exam, EventKind::regulation_released, why).card = card_of(exam);
}

Refusal check(const Attempt& ctx, const Claim&) {
  const Exam* found = ctx.exam;
  const bool mine = found->state == ExamState::in_regulation &&
                    is_one_unit(ctx.state, found->regulator_session, ctx.session);
  if (!mine && found->state == ExamState::in_regulation) return refuse(Errc::not_holder);
  if (!mine && found->state != ExamState::requested && found->state != ExamState::needs_info) {
    return wrong_state(*found);
  }
  const Person* person = ctx.directory().person(ctx.by);
  const bool needs_one = !mine && ctx.role == Role::regulator;
  if (needs_one && !(person && person->is_qualified(Role::regulator, ctx.utc()))) {
    return refuse(Errc::unauthorised, Why::no_qualification);
  }
  return {};
}

Answer on_claim(Context& ctx, const Claim&) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  exam.claimed_until = ctx.at + ctx.rules().claim_lease;
  if (exam.state == ExamState::in_regulation) return done(exam);  // a renewal
  mark_shown(exam);
  record_regulators_revision(ctx, exam);
  drop_late_text(ctx, exam);
  exam.regulator = ctx.by;
  exam.regulator_session = ctx.proposal.session;
  enter(ctx, exam, ExamState::in_regulation);
  record(ctx, exam, EventKind::regulation_claimed);
  return done(exam);
}

Refusal check(const Attempt& ctx, const ReleaseClaim& command) {
  return check_claim(ctx, command.exam);
}

Answer on_release_claim(Context& ctx, const ReleaseClaim& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  release_claim(ctx, exam);
  return done(exam);
}

void release_claims(Context& ctx, SessionId session) {
  std::vector<ExamId> claimed;
  const auto& all = ctx.state.claimed();
  for (auto at = all.lower_bound({session, ExamId{}}); at != all.end() && at->first == session;
       ++at) {
    claimed.push_back(at->second);
  }
  if (claimed.empty()) return;
  SessionId other;  // of the pair: it goes on with what they had
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    if (id == session || !is_one_unit(ctx.state, id, session)) continue;
    // A confined assistant could hold a claim on an exam that they cannot see.
    const EstablishmentId own = confined_to(ctx.directory(), slot.record.person, slot.record.role);
    if (!own || !levels::confines_to_hospital(ctx.level())) other = id;
  }
  for (const ExamId id : claimed) {
    Exam& exam = ctx.state.edit_exam(id);
    if (other) {
      exam.regulator_session = other;
    } else {
      release_claim(ctx, exam);
    }
  }
}

Refusal check(const Attempt& ctx, const AskInfo& command) {
  if (auto no = check_claim(ctx, command.exam)) return no;
  if (command.question.empty() || command.question.size() > paragraph_bytes_max(ctx)) {
    return refuse_paragraph(ctx, Why::question_size);
  }
  if (ctx.state.exams().find(command.exam)->answers.size() >= limits::answers_count) {
    return refuse(Errc::limit_reached, Why::answers_full);
  }
  return {};
}

Answer on_ask_info(Context& ctx, const AskInfo& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  if (levels::keeps_questions(ctx.level())) {
    note(ctx, exam, EventKind::info_requested, command.question);
  }
  exam.reason = command.question;
  exam.regulator_session = {};
  exam.claimed_until = {};
  enter(ctx, exam, ExamState::needs_info);
  record(ctx, exam, EventKind::info_requested, command.question);
  instruct(ctx, exam, {InstructionKind::question, Role::requester, command.question});
  return done(exam);
}

Refusal check(const Attempt& ctx, const ProvideInfo& command) {
  const Exam* found = find_exam(ctx.state, command.exam);
  if (!found) return refuse(Errc::unknown_exam);
  if (!is_asked(ctx.state, *found)) return wrong_state(*found);
  if (!may_speak_for(ctx, found->request.establishment)) return refuse(Errc::unauthorised);
  if (command.text.empty()) return refuse(Errc::bad_value, Why::answer_empty);
  if (command.text.size() > limits::answer_bytes) return refuse(Errc::too_large, Why::answer_size);
  if (found->answers.size() >= limits::answers_count) {
    return refuse(Errc::limit_reached, Why::answers_full);
  }
  return {};
}

Answer on_provide_info(Context& ctx, const ProvideInfo& command) {
  Exam& exam = ctx.state.edit_exam(find_exam(ctx.state, command.exam)->id);
  exam.answers.push_back(command.text);
  if (exam.state == ExamState::needs_info) enter(ctx, exam, ExamState::requested);
  if (exam.held_from == ExamState::needs_info) exam.held_from = ExamState::requested;
  Event& event = record(ctx, exam, EventKind::info_provided);
  event.card = card_of(exam);
  if (levels::takes_late_answers(ctx.level())) event.session = in_hand_of(exam);
  receive_from_sender(ctx, exam, InstructionKind::question);
  add_typed_text(ctx, exam, command.text);
  return done(exam);
}

Refusal check(const Attempt& ctx, const Accept& command) {
  if (auto no = check_claim(ctx, command.exam)) return no;
  const Protocol* protocol = ctx.directory().protocol(command.protocol);
  if (!protocol) return refuse(Errc::unknown_protocol, Why::protocol, {command.protocol});
  if (command.relevance.empty() || command.relevance.size() > limits::name_bytes) {
    return refuse(Errc::bad_value, Why::relevance_missing);
  }
  if (are_too_long(ctx, command.instructions))
    return refuse(Errc::too_large, Why::instructions_size);
  const Exam& before = *ctx.state.exams().find(command.exam);
  if (auto no = check_revision(ctx, before, command.revision, RevisionUse::protocol)) return no;
  const Modality modality = accepted_modality(before, command);
  if (modality == Modality::us) return refuse(Errc::modality_excluded);
  if (modality == Modality::unknown) return refuse(Errc::bad_value, Why::modality_missing);
  return {};
}

Answer on_accept(Context& ctx, const Accept& command) {
  const Protocol* protocol = ctx.directory().protocol(command.protocol);
  Exam& exam = ctx.state.edit_exam(command.exam);
  const Modality modality = accepted_modality(exam, command);
  const bool changed = exam.request.modality != modality;
  exam.request.modality = modality;
  set_flag(exam, ExamFlag::modality_unknown, false);
  if (command.region != Region::unknown) exam.request.region = command.region;
  if (changed || !exam.group) set_agreement(ctx, exam);
  // Without an agreement he may all the same, with the reason that he gave.
  set_flag(exam, ExamFlag::exceptional, !exam.group);
  exam.skill = protocol->skill;
  exam.urgency = protocol->vital ? Urgency::p0 : command.urgency;
  set_flag(exam, ExamFlag::urgency_lowered, false);
  // The regulator knew of a scan that was reported before the claim.
  const auto scan = std::ranges::find(exam.tasks, TaskKind::unapproved_scan, &Task::kind);
  if (scan != exam.tasks.end() && scan->since <= exam.state_since)
    close_task(ctx, exam, scan->kind);
  exam.reason = command.relevance;
  exam.regulator = ctx.by;
  exam.regulator_session = {};
  exam.claimed_until = {};
  if (levels::keeps_added_texts(ctx.level())) exam.instructions = command.instructions;
  set_protocol(ctx, exam, *protocol);
  record_checklist(ctx, exam, command.checklist);
  record(ctx, exam, EventKind::protocol_assigned, protocol->code).card = card_of(exam);
  mark_protocol_pending(ctx, exam);
  instruct_first_protocol(ctx, exam);
  close_task(ctx, exam, TaskKind::urgency_asked);
  if (command.revision != 0) mark_shown(exam);
  record_regulators_revision(ctx, exam);
  stop_if_unreviewed(ctx, exam);
  update_text_ack(ctx, exam);
  images_came_before(ctx, exam);
  return done(exam);
}

void set_protocol(Context& ctx, Exam& exam, const Protocol& protocol) {
  const bool takes_region =
      exam.request.region == Region::unknown && levels::takes_protocols_region(ctx.level());
  if (takes_region) exam.request.region = protocol.region;
  exam.protocol = protocol.code;
  ++exam.protocol_version;
  // Where nobody acknowledges protocols, nobody waits for it.
  const Establishment* e = ctx.directory().establishment(exam.request.establishment);
  if (!e || !e->protocol_ack) exam.protocol_acked = exam.protocol_version;
  if (!awaits_more_images(exam)) enter(ctx, exam, ExamState::protocolled);
}

Refusal check(const Attempt& ctx, const ReviseProtocol& command) {
  const bool is_for_more_images = levels::revises_for_more_images(ctx.level()) &&
                                  awaits_more_images(*ctx.exam) && !ctx.exam->parent;
  if (ctx.exam->state != ExamState::protocolled && !is_for_more_images) {
    return wrong_state(*ctx.exam);
  }
  const Protocol* protocol = ctx.directory().protocol(command.protocol);
  if (!protocol) return refuse(Errc::unknown_protocol, Why::protocol, {command.protocol});
  if (are_too_long(ctx, command.instructions))
    return refuse(Errc::too_large, Why::instructions_size);
  return check_revision(ctx, *ctx.exam, command.revision, RevisionUse::protocol);
}

Answer on_revise_protocol(Context& ctx, const ReviseProtocol& command) {
  const Protocol* protocol = ctx.directory().protocol(command.protocol);
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  const Protocol* before = ctx.directory().protocol(exam.protocol);
  const Exposure exposure_before = exposure_of(ctx, exam);
  const bool is_protocols = before && exam.request.region == before->region;
  if (is_protocols && protocol->region != Region::unknown && levels::revises_region(ctx.level())) {
    exam.request.region = protocol->region;
  }
  exam.skill = protocol->skill;
  if (protocol->vital && exam.urgency != Urgency::p0) {
    if (awaits_more_images(exam)) change_urgency(ctx, exam, Urgency::p0);
    exam.urgency = Urgency::p0;
    if (levels::notifies_urgency_changes(ctx.level())) {
      record(ctx, exam, EventKind::urgency_set, "p0").card = card_of(exam);
    }
  }
  close_task(ctx, exam, TaskKind::call_technologist);
  close_task(ctx, exam, TaskKind::review_change);
  ack_referred_text(ctx, exam, command.revision);
  note(ctx, exam, EventKind::protocol_revised, command.reason);
  const std::string instructions_before = exam.instructions;
  if (levels::keeps_added_texts(ctx.level())) exam.instructions = command.instructions;
  set_protocol(ctx, exam, *protocol);
  record_checklist(ctx, exam, command.checklist);
  update_text_ack(ctx, exam);
  record(ctx, exam, EventKind::protocol_revised, protocol->code).card = card_of(exam);
  mark_protocol_pending(ctx, exam);
  instruct_revised_protocol(ctx, exam, before, instructions_before);
  announce_unacked(ctx, exam);
  reassess_for_protocol(ctx, exam, exposure_before, command.checklist);
  return done(exam);
}

Refusal check(const Attempt& ctx, const AckProtocol& command) {
  const Exam* found = ctx.exam;
  if (levels::refuses_unsafe(ctx.level()) && is_ended_unread(found->state))
    return wrong_state(*found);
  if (command.version == 0 || command.version > found->protocol_version) {
    return refuse(Errc::bad_value, Why::protocol_version);
  }
  const bool is_receipt = command.version == found->protocol_version &&
                          would_receive(ctx, *found, InstructionKind::protocol);
  if (command.version <= found->protocol_acked && !is_receipt) {
    return done_again(*found);
  }
  return {};
}

Answer on_ack_protocol(Context& ctx, const AckProtocol& command) {
  Exam& exam = ctx.state.edit_exam(ctx.exam->id);
  exam.protocol_acked = command.version;
  record(ctx, exam, EventKind::protocol_acked, std::to_string(command.version));
  if (exam.protocol_acked == exam.protocol_version) {
    receive_from_sender(ctx, exam, InstructionKind::protocol);
    close_task(ctx, exam, TaskKind::call_technologist);
  }
  return done(exam);
}

Refusal check(const Attempt& ctx, const Refuse& command) {
  if (auto no = check_claim(ctx, command.exam)) return no;
  if (!is_reason(command.reason)) return refuse_reason();
  if (!command.called_back) return refuse(Errc::bad_value, Why::call_back_first);
  return {};
}

Answer on_refuse(Context& ctx, const Refuse& command) {
  Exam& exam = ctx.state.edit_exam(command.exam);
  exam.reason = command.reason;
  enter_refused(ctx, exam);
  record(ctx, exam, EventKind::exam_refused, command.reason);
  owe_ending_notice(ctx, exam);
  return done(exam);
}

}  // namespace vigie::room
