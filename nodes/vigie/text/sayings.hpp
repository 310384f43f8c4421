// What the desks tell people, in French: what was done, what happened, why not. Programs go by the
// names and codes of the JSON lines.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/types/command.hpp"
#include "messages/types/event.hpp"
#include "messages/types/result.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::cli {

/// "mise en attente"; the command's name where nothing better is known.
std::string said(const Command& command);
/// "annulation demandée"
std::string said(EventKind kind);
/// With what its text makes of it: "images illisibles :", where a reader declined them.
std::string said(const Event& event);
/// To `hearer`: only who may answer is invited to.
std::string said(const Event& event, Role hearer);

/// What `hearer` may type about it; empty: nothing, or said() names it.
/// @param exam Its number.
std::string typed_next(const Event& event, Role hearer, const std::string& exam);
/// An event's text: the codes that the room writes there in French, what people wrote as it is.
std::string noted(const std::string& text);
/// What its text is depends on what happened: "rappel 2", of a reminder's number.
std::string noted(const Event& event);
/// ", SANS PROTOCOLE, IMAGES INCOMPLÈTES": the flags that the catalogue marks as warnings.
std::string warnings_text(ExamFlag flags);
/// The state of an exam, or that its report was withdrawn.
/// @param wording Group::state, or Group::progress for the hospital.
std::string state_text(const replies::ExamRow& exam,
                       presentation::Group wording = presentation::Group::state);
/// The details also show that the day service has taken the exam.
std::string state_text(const replies::ExamDetail& exam);
/// Its tasks; and that an answer is awaited where its cancellation was asked for, as a task
/// "cancel_asked" of whoever gives it.
std::vector<replies::TaskRow> tasks_of(const replies::ExamRow& exam);
/// "impossible, l'examen est signé"
std::string why_not(const Answer& refusal);

/// What has become of an exam that was directed to `reader`: it is his, kept for him, or he reads
/// and was only asked.
/// @param exam Empty: nothing is known of it.
std::string directed(const replies::ExamDetail& exam, const std::string& reader);

}  // namespace vigie::cli
