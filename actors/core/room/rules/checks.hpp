// The first half of each rule about an exam: a pure check, which can only read the room. The room
// runs it before the command's effect, and a node runs it to list the actions that a screen offers
// (actors/core/views/exam_actions.cpp).
#pragma once

#include <optional>

#include "actors/core/room/state/state.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::room {

/// The room and a command's sender.
struct Attempt {
  const State& state;
  PersonId by;
  Role role = Role::none;
  SessionId session;
  const Exam* exam = nullptr;  ///< that the command names, if its row in commands.inc says so

  const Directory& directory() const { return state.directory(); }
  Level level() const { return state.scalars().level; }
  UtcTime utc() const { return state.utc(); }
};

/// The reply to a command that has no effect: it is refused, or a duplicate. Empty: it may go on.
using Refusal = std::optional<Answer>;

/// Whether the person has the role, and the role may send the command.
bool may_send(const State& state, const Person& person, Role role, const Command& command);
/// Finds the exam as the command's row in commands.inc says, then calls check() if there is one.
#define COMMAND(Type, ...) Refusal check_command(Attempt ctx, const Type& command);
#include "messages/types/protocol/commands.inc"
#undef COMMAND

Refusal check(const Attempt& ctx, const Accept& command);
Refusal check(const Attempt& ctx, const AcceptOffer& command);
Refusal check(const Attempt& ctx, const AckChange& command);
Refusal check(const Attempt& ctx, const AckCritical& command);
Refusal check(const Attempt& ctx, const AckInstructions& command);
Refusal check(const Attempt& ctx, const AckProtocol& command);
Refusal check(const Attempt& ctx, const AckReport& command);
Refusal check(const Attempt& ctx, const AcquisitionComplete& command);
Refusal check(const Attempt& ctx, const AcquisitionStarted& command);
Refusal check(const Attempt& ctx, const AnswerCancel& command);
Refusal check(const Attempt& ctx, const AskInfo& command);
Refusal check(const Attempt& ctx, const AskRead& command);
Refusal check(const Attempt& ctx, const Bypass& command);
Refusal check(const Attempt& ctx, const Cancel& command);
Refusal check(const Attempt& ctx, const Claim& command);
Refusal check(const Attempt& ctx, const CloseTask& command);
Refusal check(const Attempt& ctx, const ConfirmReport& command);
Refusal check(const Attempt& ctx, const DeclineOffer& command);
Refusal check(const Attempt& ctx, const DeferWait& command);
Refusal check(const Attempt& ctx, const Direct& command);
Refusal check(const Attempt& ctx, const HandOver& command);
Refusal check(const Attempt& ctx, const Hold& command);
Refusal check(const Attempt& ctx, const ImagesProgress& command);
Refusal check(const Attempt& ctx, const LinkOrder& command);
Refusal check(const Attempt& ctx, const Pin& command);
Refusal check(const Attempt& ctx, const PostMessage& command);
Refusal check(const Attempt& ctx, const Preliminary& command);
Refusal check(const Attempt& ctx, const ProvideInfo& command);
Refusal check(const Attempt& ctx, const ReadMessages& command);
Refusal check(const Attempt& ctx, const RecordCall& command);
Refusal check(const Attempt& ctx, const RecordDose& command);
Refusal check(const Attempt& ctx, const Refuse& command);
Refusal check(const Attempt& ctx, const Release& command);
Refusal check(const Attempt& ctx, const ReleaseClaim& command);
Refusal check(const Attempt& ctx, const Reopen& command);
Refusal check(const Attempt& ctx, const ResendReport& command);
Refusal check(const Attempt& ctx, const Resume& command);
Refusal check(const Attempt& ctx, const ReviseProtocol& command);
Refusal check(const Attempt& ctx, const ReviseReport& command);
Refusal check(const Attempt& ctx, const SetUrgency& command);
Refusal check(const Attempt& ctx, const SettleLate& command);
Refusal check(const Attempt& ctx, const SettleStudy& command);
Refusal check(const Attempt& ctx, const Sign& command);
Refusal check(const Attempt& ctx, const Suspend& command);
Refusal check(const Attempt& ctx, const TakeOver& command);
Refusal check(const Attempt& ctx, const TellResult& command);
Refusal check(const Attempt& ctx, const WantImages& command);
// For an exam that has left the room.
Refusal check_closed(const Attempt& ctx, const CloseTask& command);
Refusal check_closed(const Attempt& ctx, const LinkOrder& command);
Refusal check_closed(const Attempt& ctx, const SettleLate& command);

// Checks of an exam that the command carries, from the archive or from another room.
Result<void> check_reopening(const State& state, ExamId id);
Refusal why_not_resent(const State& state, const Exam& exam, ReportVersion asked);
Refusal check_read_here(const Attempt& ctx, const Exam& exam, bool is_shared);

/// The hospital has not answered a question, whatever the exam's state is by now.
bool is_asked(const State& state, const Exam& exam);
/// The sender is a reader who has not had the exam, nor written a text for it.
bool is_uninvolved_reader(const Attempt& ctx, const Exam& exam);
/// T58: the longest deferral of the exam's waits.
std::uint32_t deferral_minutes_max(const Exam& exam);
/// R1: the sessions are the same, or regulate at the same post of a centre.
bool is_one_unit(const State& state, SessionId a, SessionId b);
/// T21: a Cancel only asks for the cancellation.
bool needs_consent_to_cancel(Role role, const Exam& exam);
/// T31: `own` can still become part of `into`.
bool may_join(const Attempt& ctx, const Exam& own, const Exam& into);

}  // namespace vigie::room
