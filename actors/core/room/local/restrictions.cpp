// How a local room differs from the shared one while it works (T36, T37).
#include <algorithm>

#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {
namespace {

/// Is the sender a reader who has this role only because the room is local?
bool acts_for_absent_role(const Context& ctx) {
  const Person* person = ctx.directory().person(ctx.by);
  if (!person) return false;
  if (ctx.role == Role::duty_head) return !person->roles.contains(Role::duty_head);
  return ctx.role == Role::regulator &&
         std::ranges::contains(person->qualifications, local_qualifier, &Qualification::by);
}

CommandNumber command_number(const Context& ctx) {
  return static_cast<CommandNumber>(ctx.proposal.command.index());
}

bool decides_nothing(CommandNumber number) {
  using enum CommandNumber;
  return number == attach || number == claim || number == release_claim || number == post_message ||
         number == read_messages || number == tell_result || number == record_call;
}

}  // namespace

bool founds_local_room(const State& state, const Command& command) {
  return state.directory().version == 0 && std::holds_alternative<FoundLocalRoom>(command);
}

Role qualifying_role(const State& state, const Person& person, Role role) {
  const bool stands_in =
      state.local_room() && role == Role::duty_head && !person.roles.contains(role);
  return stands_in ? Role::reader : role;
}

bool is_refused_in_local_room(const Context& ctx) {
  if (!ctx.state.local_room()) return false;
  switch (command_number(ctx)) {
    case CommandNumber::apply_directory:
    case CommandNumber::change_site:
    case CommandNumber::move_site:
    case CommandNumber::rotate_key:
    case CommandNumber::change_key:
    case CommandNumber::retire_person:
    case CommandNumber::accept_invitation:
    case CommandNumber::set_shift:
    case CommandNumber::publish_roster:
    case CommandNumber::store_account:
    case CommandNumber::forget:
    case CommandNumber::set_objection:
    case CommandNumber::skip_exam_numbers:
    case CommandNumber::import_exams:
    case CommandNumber::amend_closed:
      return true;
    default:
      return false;
  }
}

void finish_local_command(Context& ctx, Answer& answer) {
  const Exam* exam = ctx.state.exams().find(answer.exam);
  if (!exam || ctx.role == Role::node) return;
  if (answer.code == Errc::wrong_state && is_moved(*exam)) {
    answer = refuse(Errc::moved);
    answer.exam = exam->id;
  }
  if (answer.code != Errc::ok) return;
  const CommandNumber number = command_number(ctx);
  const bool is_signature = number == CommandNumber::sign || number == CommandNumber::revise_report;
  if (is_signature && has(exam->flags, ExamFlag::goes_preliminary)) {
    explain(answer, Why::sent_preliminary);
  }
  if (!answer.duplicate && !decides_nothing(number) && acts_for_absent_role(ctx)) {
    set_flag(ctx.state.edit_exam(exam->id), ExamFlag::reader_regulated, true);
  }
}

void mark_if_local(const Context& ctx, Exam& exam) {
  exam.local.room = ctx.state.local_room();
  if (!exam.local.room) return set_flag(exam, ExamFlag::goes_preliminary, false);
  set_flag(exam, ExamFlag::local, true);
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  const bool has_other_entry =
      !hospital || hospital->doors != std::vector{ctx.state.scalars().local.site};
  if (has_other_entry && !exam.parent) set_flag(exam, ExamFlag::goes_preliminary, true);
}

}  // namespace vigie::room
