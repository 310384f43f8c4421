// Each action is tried as the command that its form would send, with valid stand-ins for what the
// user types. It states that the user has seen the exam as it is. No rule is stated here.
#include "actors/core/views/exam_actions.hpp"

#include <algorithm>
#include <initializer_list>
#include <utility>

#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/confinement.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/views/waits.hpp"

namespace vigie::views {
namespace {

using replies::ActionName;

constexpr const char* typed = "?";
constexpr std::uint64_t unused_id = ~std::uint64_t{0};

/// One person's actions on one exam.
struct Trial {
  Trial(const View& v, const Exam& tried, PersonId viewer, Role role)
      : exam(tried), person(v.directory.person(viewer)), ctx{v.state, viewer, role, {}} {
    if (const room::Session* session = v.state.session_of(viewer, role)) ctx.session = session->id;
    const EstablishmentId own = room::confined_to(v.directory, viewer, role);
    if (own && own != exam.request.establishment) person = nullptr;
  }

  bool may_send(const Command& command) const {
    return person && !room::levels::unknown_before(ctx.level(), command) &&
           room::may_send(ctx.state, *person, ctx.role, command);
  }
  bool passes(const auto& command, std::optional<Why> ignored = {}) const {
    if (!may_send(command)) return false;
    const room::Refusal no = room::check_command(ctx, command);
    return !no || no->reason.why == ignored;
  }
  void add(ActionName name, const auto& command) {
    if (passes(command)) actions.push_back({name});
  }
  /// The options of one action are added in a row.
  void add(ActionName name, std::string_view option, const auto& command) {
    if (passes(command)) offer(name, option);
  }
  void offer(ActionName name, std::string_view option) {
    if (actions.empty() || actions.back().name != name) actions.push_back({name});
    actions.back().options.emplace_back(option);
  }

  const Exam& exam;
  const ExamId id = exam.id;
  const ExamRef ref{exam.id, {}};
  const std::uint32_t revision = exam.stops.revision();
  const std::uint32_t through = before_first_instruction + exam.instructions_issued;
  const Person* person;
  room::Attempt ctx;
  std::vector<replies::CheckedAction> actions;
};

void try_regulation(Trial& t) {
  using enum ActionName;
  const auto& protocols = t.ctx.directory().protocols;
  const std::string protocol = protocols.empty() ? "" : protocols.front().code;
  t.add(claim, Claim{t.id});
  t.add(release_claim, ReleaseClaim{t.id});
  t.add(ask_info, AskInfo{t.id, typed});
  t.add(provide_info, ProvideInfo{t.ref, typed});
  t.add(accept, Accept{t.id, typed, protocol, Urgency::p2, Modality::ct, {}, {}, t.revision});
  t.add(refuse, Refuse{t.id, typed, true});
  t.add(revise_protocol, ReviseProtocol{t.id, protocol, typed, {}, t.revision});
  t.add(link_order, LinkOrder{t.id, {t.exam.request.key.legal_entity, typed, typed}});
  if (t.may_send(LinkOrder{}) && room::may_join(t.ctx, t.exam, {}))
    t.actions.push_back({join_exams});
}

void try_acquisition(Trial& t) {
  using enum ActionName;
  const Request& order = t.exam.request;
  t.add(ack_protocol, AckProtocol{t.ref, t.exam.protocol_version});
  t.add(ack_change, AckChange{t.ref, order.modality, order.side, order.procedure, t.revision});
  t.add(acquisition_started, AcquisitionStarted{t.ref});
  t.add(images_progress, ImagesProgress{t.ref});
  t.add(acquisition_complete, AcquisitionComplete{t.ref, {}, {}, t.exam.images});
  t.add(acquisition_partial, AcquisitionComplete{t.ref, {}, {}, t.exam.images, true});
  t.add(record_dose, RecordDose{t.ref, typed});
  SettleStudy study;
  study.exam = t.id;
  study.reason = typed;
  study.action = StudyAction::link;
  if (t.passes(study, Why::study_unknown)) t.actions.push_back({link_study});
  study.action = StudyAction::unlink;
  t.add(unlink_study, study);
}

void try_steering(Trial& t) {
  using enum ActionName;
  const bool is_pinned = has(t.exam.flags, ExamFlag::pinned);
  t.add(room::needs_consent_to_cancel(t.ctx.role, t.exam) ? ask_cancel : cancel,
        Cancel{t.ref, typed});
  t.add(grant_cancel, AnswerCancel{t.id, true, typed});
  t.add(refuse_cancel, AnswerCancel{t.id, false, typed});
  t.add(hold, Hold{t.id, typed});
  t.add(resume, Resume{t.id});
  t.add(take_over, TakeOver{t.id, typed});
  t.add(bypass, Bypass{t.id, typed});
  t.add(is_pinned ? unpin : pin, Pin{t.id, !is_pinned, typed});
  t.add(keep, HandOver{t.ref, true, typed});
  t.add(give, HandOver{t.ref, false, typed});
  for (const Urgency urgency : {Urgency::p0, Urgency::p1, Urgency::p2, Urgency::p3})
    t.add(set_urgency, name_of(urgency), SetUrgency{t.ref, urgency, typed});
  t.add(post_message, PostMessage{t.id, {unused_id}, Role::regulator, typed});
  if (!t.exam.messages.empty()) t.add(read_messages, ReadMessages{t.id, t.exam.messages.back().id});
  t.add(other_patient, CloseTask{t.id, TaskKind::identity, typed});
  t.add(same_patient, CloseTask{t.id, TaskKind::identity, typed, t.revision, true});
  // The local room decides on this one, so the shared room's duty and level do not apply.
  const auto& info = command_info(static_cast<std::size_t>(CommandNumber::read_here));
  if (t.person && info.is_for(t.ctx.role) &&
      !room::check_read_here(t.ctx, t.exam, !t.ctx.state.local_room()))
    t.actions.push_back({read_here});
}

void try_reading(Trial& t) {
  using enum ActionName;
  const Epoch epoch = t.exam.epoch;
  t.add(accept_offer, AcceptOffer{t.id, epoch});
  t.add(decline_offer, DeclineOffer{t.id, epoch});
  t.add(want_images, WantImages{t.id, epoch, typed});
  t.add(release, Release{t.id, epoch, typed});
  t.add(suspend, Suspend{t.id, epoch});
  for (const Purpose purpose : {Purpose::opinion, Purpose::recourse, Purpose::region,
                                Purpose::supervision, Purpose::second_opinion})
    t.add(ask_read, name_of(purpose), AskRead{t.id, purpose, {}, Region::head, {}, false, typed});
}

void try_reports(Trial& t) {
  using enum ActionName;
  using room::Admission;
  t.add(preliminary, Preliminary{t.id, t.exam.epoch, {unused_id}, typed});
  Report signature;
  signature.kind = ReportKind::final_;
  signature.epoch = t.exam.epoch;
  // The room also stores a late signature, so the check alone would offer one to any reader.
  const Admission admission = room::admission_of(t.ctx, t.exam, signature);
  if (admission == Admission::sent || (admission == Admission::waits && is_in_hand(t.exam.state)))
    t.add(sign, Sign{t.id, t.exam.epoch, {unused_id}, typed});
  for (const auto kind : {ReportKind::addendum, ReportKind::correction, ReportKind::withdrawal}) {
    if (t.passes(ReviseReport{t.id, {unused_id}, kind, typed}, Why::heading_needed))
      t.offer(revise_report, name_of(kind));
  }
  for (const Report& late : t.exam.reports) {
    if (late.kind == ReportKind::late && room::admission_of(t.ctx, t.exam, late) == Admission::sent)
      t.add(adopt_late, std::to_string(late.id.value), SettleLate{t.id, late.id, true});
  }
  t.add(confirm_report, ConfirmReport{t.id, t.revision});
  t.add(tell_result, TellResult{t.id, typed, typed});
  t.add(ack_critical, AckCritical{t.ref});
  t.add(resend_report, ResendReport{t.id, {}, typed});
}

void try_follow_up(Trial& t) {
  t.add(ActionName::ack_instructions, AckInstructions{t.ref, t.through});
  t.add(ActionName::record_call, RecordCall{t.id, typed, t.through});
  if (!t.passes(DeferWait{t.id, typed, 1, typed})) return;
  for (const Wait& wait : waits_of(t.exam, t.ctx.directory().rules))
    t.add(ActionName::defer_wait, wait.name(), DeferWait{t.id, std::string(wait.name()), 1, typed});
}

void try_archived(Trial& t) {
  if (!room::check_reopening(t.ctx.state, t.id)) return;
  t.add(ActionName::reopen, Reopen{t.id, typed});
  if (!room::why_not_resent(t.ctx.state, t.exam, {}))
    t.add(ActionName::resend_report, ResendReport{t.id, {}, typed});
}

/// The result must not reveal the exam's notes, answers, messages or region.
void hide_clinical(Trial& t) {
  using enum ActionName;
  const PostMessage message{t.id, {unused_id}, Role::regulator, typed};
  std::erase_if(t.actions, [&](const replies::CheckedAction& action) {
    constexpr ActionName clinical[] = {ask_info,         post_message, read_messages, adopt_late,
                                       ack_instructions, record_call,  defer_wait};
    return std::ranges::contains(clinical, action.name) ||
           (action.name == provide_info && t.exam.state != ExamState::needs_info);
  });
  if (t.passes(message, Why::messages_full)) t.actions.push_back({post_message});
}

}  // namespace

std::optional<replies::CheckedActions> checked_actions(const View& v, const Exam& exam,
                                                       const Viewer& viewer,
                                                       Disclosure disclosure) {
  if (viewer.acts_as == Role::none) return std::nullopt;
  Trial t(v, exam, viewer.person, viewer.acts_as);
  if (v.state.exams().find(exam.id)) {
    for (const auto group :
         {try_regulation, try_acquisition, try_steering, try_reading, try_reports, try_follow_up})
      group(t);
  } else {
    try_archived(t);
  }
  for (const Task& task : exam.tasks)
    t.add(ActionName::close_task, name_of(task.kind),
          CloseTask{t.id, task.kind, typed, t.revision, false, task.newest_item});
  for (const Report& late : exam.reports) {
    if (late.kind == ReportKind::late)
      t.add(ActionName::keep_late, std::to_string(late.id.value), SettleLate{t.id, late.id, false});
  }
  if (disclosure != Disclosure::clinical) hide_clinical(t);
  return replies::CheckedActions{t.ctx.level().value, std::move(t.actions),
                                 room::deferral_minutes_max(exam)};
}

void add_duty_choices(const View& v, const Exam& exam, const Viewer& viewer,
                      replies::ExamDetail& details) {
  const Trial t(v, exam, viewer.person, Role::duty_head);
  if (!t.may_send(Direct{})) return;
  for (const Report& late : exam.reports) {
    if (late.kind == ReportKind::late && room::needs_supervision(v.state, exam, late.author, late))
      details.supervised_reports.push_back(late.id);
  }
  const auto no = room::check_command(t.ctx, Direct{t.id, {}, typed});
  if (no && no->code != Errc::unknown_person) return;
  auto& names = details.assignable_readers.emplace();
  for (const auto& [id, slot] : v.state.sessions().slots()) {
    const room::Session& session = slot.record;
    if (session.role == Role::reader && session.live &&
        t.passes(Direct{t.id, session.person, typed}))
      names.push_back(v.person(session.person));
  }
  std::ranges::sort(names);
  if (viewer.acts_as == Role::duty_head) details.checked->actions.push_back({ActionName::direct});
}

}  // namespace vigie::views
