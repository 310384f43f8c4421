// The roles and states in which each action can occur at all. This is not a rule, and limits no
// action that a node has checked. It serves where there is no such reply: the API's key `allows`,
// and a console's help and hints.
#include <algorithm>
#include <set>

#include "messages/types/person_label.hpp"
#include "messages/workflow/actions.hpp"
#include "messages/workflow/alerts.hpp"
#include "messages/workflow/risks.hpp"

namespace vigie::presentation {
namespace {

using States = Set<ExamState, std::uint32_t>;
constexpr std::uint32_t in(auto... states) { return States::of(states...).bits; }

struct Permission {
  Set<Role> roles;
  std::uint32_t states = 0;
};

struct Outline {
  replies::ActionName name;
  std::vector<Permission> permissions;
  bool (*occasion)(const Situation&) = nullptr;  ///< such as the request that the action answers
};

template <auto flag_or_task>
bool marked(const Situation& s) {
  return s.exam.has(flag_or_task);
}
bool is_original(const Situation& s) { return s.exam.parent.empty(); }
bool has_unread(const Situation& s) { return unread_count(s.exam, s.role) > 0; }
bool has_question(const Situation& s) {
  return s.exam.state == ExamState::needs_info || s.exam.question_open ||
         s.checked(replies::ActionName::provide_info) || (s.details && open_question(*s.details));
}
bool has_identity_to_confirm(const Situation& s) {
  return s.exam.has(TaskKind::identity) && s.checked(replies::ActionName::same_patient);
}
bool has_change_to_ack(const Situation& s) {
  const bool is_readers = s.exam.state == ExamState::held && s.exam.ready_at;
  return s.exam.has(ExamFlag::unacked_change) && !is_readers;
}

bool has_pending_instruction(const Situation& s) {
  return std::ranges::contains(s.exam.to_hospital, replies::InstructionReceipt::pending,
                               &replies::InstructionRow::receipt);
}

bool has_text_to_confirm(const Situation& s) {
  return s.checked(replies::ActionName::confirm_report) != nullptr;
}

bool has_wait(const Situation& s) { return !s.exam.waits.empty(); }

/// Before the final report, only the author of a signed region can revise (T59).
bool has_text_to_revise(const Situation& s) {
  return is_final(s.exam.state) || s.checked(replies::ActionName::revise_report);
}

std::vector<Outline> outlines() {
  using A = replies::ActionName;
  using enum ExamState;
  constexpr Role requester = Role::requester, technologist = Role::technologist,
                 regulator = Role::regulator, assistant = Role::assistant, reader = Role::reader,
                 head = Role::duty_head;
  constexpr auto correspondents = by(requester, technologist, regulator, assistant, reader, head);

  constexpr auto before_protocol = in(requested, in_regulation, needs_info);
  constexpr auto before_images = before_protocol | in(protocolled, acquiring);
  constexpr auto before_reading = before_images | in(ready, offered, held);
  constexpr auto in_hand = in(reading, preliminary);
  constexpr auto being_read = in_hand | in(suspended);
  constexpr auto open = before_reading | being_read;
  constexpr auto reported = in(validated, delivered);
  constexpr auto after_protocol = (open | reported) & ~before_protocol;
  constexpr auto in_room = open | reported | in(refused, cancelled);
  const std::vector<Permission> answers_cancel = {
      {by(regulator), before_reading}, {by(reader), being_read}, {by(head), open}};

  return {
      {A::cancel, {{by(requester, regulator, head), open | in(cancelled)}}},
      {A::ask_cancel, {{by(requester, regulator, head), open}}},
      {A::provide_info, {{by(requester, technologist, assistant), open}}, has_question},
      {A::ack_critical,
       {{by(requester, technologist, assistant, regulator), in_room}},
       marked<ExamFlag::critical>},
      {A::hold, {{by(regulator), before_reading}, {by(head), open}}},
      {A::resume, {{by(regulator, head), in(held)}, {by(reader), in(suspended)}}},
      {A::set_urgency, {{by(requester, technologist, regulator, head), open}}},
      {A::revise_protocol, {{by(regulator), in(protocolled)}}},
      {A::post_message, {{correspondents, in_room}}},
      {A::read_messages, {{correspondents, in_room}}, has_unread},
      {A::link_study, {{by(regulator, head), open | reported}}, is_original},
      {A::unlink_study, {{by(regulator, head), in_room}}},
      {A::acquisition_complete, {{by(technologist, regulator), open | reported}}},
      {A::link_order, {{by(assistant, regulator), open | reported}}, marked<ExamFlag::phoned>},
      {A::join_exams, {{by(assistant, regulator), open}}},
      {A::same_patient, {{by(regulator, head), in_room}}, has_identity_to_confirm},
      {A::other_patient, {{by(regulator, head), in_room}}, marked<TaskKind::identity>},
      {A::grant_cancel, answers_cancel, marked<ExamFlag::cancel_asked>},
      {A::refuse_cancel, answers_cancel, marked<ExamFlag::cancel_asked>},
      {A::take_over, {{by(head), in(offered) | being_read}}},
      {A::direct, {{by(head), in(protocolled, acquiring, ready, offered)}}},
      {A::bypass, {{by(head), before_images}}},
      {A::reopen, {{by(head), in(closed)}}},
      {A::resend_report,
       {{by(Role::support, head, Role::administrator), reported | in(closed, refused, cancelled)}},
       is_original},
      {A::pin, {{by(head), open}}},
      {A::unpin, {{by(head), open}}},
      {A::keep, {{by(regulator, head), open}}},
      {A::give, {{by(requester, regulator, head), before_reading}}},
      {A::tell_result, {{by(regulator, reader, head), in_room}}},
      {A::close_task,
       {{by(assistant, regulator, Role::support, reader), in_room},
        {by(head), in_room | in(closed)}}},
      {A::ask_read,
       {{by(regulator, head), in(ready, offered) | in_hand | reported},
        {by(reader), in_hand | reported},
        {by(requester), reported}}},
      {A::revise_report, {{by(reader), open | reported}, {by(head), reported}}, has_text_to_revise},
      {A::confirm_report, {{by(reader, regulator, head), open | reported}}, has_text_to_confirm},
      {A::claim, {{by(regulator, assistant), before_protocol}}},
      {A::release_claim, {{by(regulator, assistant), in(in_regulation)}}},
      {A::ask_info, {{by(regulator, assistant), in(in_regulation)}}},
      {A::accept, {{by(regulator), in(in_regulation)}}},
      {A::refuse, {{by(regulator), in(in_regulation)}}},
      {A::ack_protocol, {{by(technologist, assistant), after_protocol}}},
      {A::ack_change,
       {{by(technologist, assistant), before_images | in(held)},
        {by(reader), being_read | reported}},
       has_change_to_ack},
      {A::acquisition_started, {{by(technologist, assistant), after_protocol}}},
      {A::images_progress, {{by(technologist), open | reported}}},
      {A::acquisition_partial, {{by(regulator), in(protocolled, acquiring)}}},
      {A::record_dose, {{by(technologist, regulator), open | reported}}},
      {A::accept_offer, {{by(reader), in(offered) | in_hand}}},
      {A::decline_offer, {{by(reader), in(offered)}}},
      {A::want_images, {{by(reader), in_hand}}},
      {A::release, {{by(reader), in_hand}}},
      {A::suspend, {{by(reader), in_hand}}},
      {A::preliminary, {{by(reader), in_hand}}},
      {A::sign, {{by(reader), in(ready, offered) | being_read}}},
      {A::adopt_late, {{by(reader, head), in_hand}}},
      {A::keep_late, {{by(reader), in_room}, {by(head), in_room | in(closed)}}},
      {A::read_here, {{correspondents, open}}},
      {A::ack_instructions, {{by(requester, technologist), in_room}}, has_pending_instruction},
      {A::record_call,
       {{by(regulator, assistant, reader, head), in_room}},
       has_pending_instruction},
      {A::defer_wait, {{by(regulator, assistant, reader, head), in_room}}, has_wait},
  };
}

const Outline& outline_of(replies::ActionName action) {
  static const std::vector<Outline> all = outlines();
  return *std::ranges::find(all, action, &Outline::name);
}

/// The user reads the exam, or has written a version of its report, its draft or a region.
bool is_users_exam(const Situation& s) {
  if (s.exam.reader == s.user) return true;
  if (!s.details || !is_final(s.exam.state)) return false;
  const auto is_users = [&](const auto& text) {
    const Person* signer = s.directory.person(text.author_id);  // may have been renamed since
    return (signer ? person_label(s.directory, *signer) : text.author) == s.user;
  };
  return std::ranges::any_of(s.details->regions, is_users) ||
         std::ranges::any_of(s.details->reports, [&](const replies::ReportRow& report) {
           return is_version(report.kind) && (is_users(report) || report.drafted_by == s.user);
         });
}

bool fits_outline(replies::ActionName action, const Situation& s) {
  const auto occasion = outline_of(action).occasion;
  return permits(action, s.role, s.exam.state) && (!occasion || occasion(s));
}

}  // namespace

bool permits(replies::ActionName action, Role role, std::optional<ExamState> state) {
  return std::ranges::any_of(outline_of(action).permissions, [&](const Permission& one) {
    return one.roles.contains(role) && (!state || States{one.states}.contains(*state));
  });
}

std::vector<std::string> allowed_commands(Situation s, Set<Role> roles) {
  using enum replies::ActionName;
  constexpr replies::ActionName unlisted[] = {
      unlink_study, join_exams, other_patient, reopen,        close_task,
      adopt_late,   keep_late,  read_here,     record_dose,   ack_instructions,
      record_call,  defer_wait, same_patient,  confirm_report};
  std::set<CommandNumber> commands;
  for (int number = 1; number < role_count; ++number) {
    s.role = static_cast<Role>(number);
    if (!roles.contains(s.role) || (s.role == Role::reader && !is_users_exam(s))) continue;
    for (const ActionDefinition& row : action_table()) {
      if (!std::ranges::contains(unlisted, row.name) && fits_outline(row.name, s))
        commands.insert(row.command);
    }
  }
  if (s.checked(revise_report)) commands.insert(CommandNumber::revise_report);
  std::vector<std::string> names;
  for (const CommandNumber command : commands) names.push_back(command_name(command));
  if (!s.exam.tasks.empty()) names.push_back(command_name(CommandNumber::close_task));
  return names;
}

}  // namespace vigie::presentation
