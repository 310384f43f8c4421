// The consoles' French wording of commands, events, tasks and refusals, built on the shared
// catalogue of labels, and the French words that may be typed for protocol names.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/replies/exam_list.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/person.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/workflow/alerts.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::cli {

using presentation::Alert;
using presentation::Group;

/// "tête", of Group::region and "head". A name without a label is returned unchanged.
std::string in_french(Group group, std::string_view name);
/// What starts a line: a bell for every audible alert, and "!! " for an alarm.
std::string bell_for(Alert alert);

/// ", CÔTÉ GAUCHE", to append to a line about an exam; empty if `side` is.
std::string side_text(std::string_view side);

/// What `fait` takes for a task, and `differer` for a wait: "manipulateur".
std::string task_word(std::string_view name);
/// What is typed to decide a task that is not over by being called done: "garder GAP-7K2Q MOTIF ou
/// donner GAP-7K2Q A_QUI". Empty: `fait` closes it.
std::string task_decided_by(std::string_view name, const std::string& exam);
/// What `hearer` types about it: as above, the record of a call, or "fait GAP-7K2Q patient
/// COMMENTAIRE".
std::string task_typed(std::string_view name, const std::string& exam, Role hearer);
/// The task, the number to call, what to say, its owner and the command that ends it.
/// @param phone Of its hospital, for a task without its own; empty: not known.
/// @param hearer What is typed is told to who may type it.
std::string task_text(const replies::TaskRow& task, const std::string& exam,
                      const std::string& phone = {}, Role hearer = Role::duty_head);
/// To append to it: what has become of the scan that the call was to stop or change.
std::string call_context(const replies::ExamRow& exam, const replies::TaskRow& task);

/// Of a kind of report, on its own: "compte rendu final", but "rectification".
std::string report_said(std::string_view kind);
/// "RÉSULTAT CRITIQUE HSA", of its code.
std::string critical_said(std::string_view code);
/// "ENFANT" or "NOURRISSON", of the name of an age class; of an adult's nothing.
std::string child_said(std::string_view age_class);
/// The protocol's name of what was typed, accents and capitals aside: "head", of "Tête".
std::string name_typed(const std::string& typed);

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
/// What `hearer` can type about a report that was written for another order.
std::string outdated_report_commands(const std::string& exam, Role hearer);

}  // namespace vigie::cli
