// What the desks tell people, in French: what was done, what happened, why not. Programs go by the
// names and codes of the JSON lines.
#pragma once

#include <nlohmann/json.hpp>
#include <string>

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
/// How an exam stands, also where its state does not say all: its report was withdrawn, its day
/// service has it.
/// @param exam As QueryKind::exam or exams has it; so below.
/// @param wording Group::state, or Group::progress for the hospital.
std::string state_text(const nlohmann::ordered_json& exam,
                       presentation::Group wording = presentation::Group::state);
/// One of the names in its `flags`.
bool has_flag(const nlohmann::ordered_json& exam, std::string_view name);
bool has_task(const nlohmann::ordered_json& exam, TaskKind task);
/// Its tasks; and that an answer is awaited where its cancellation was asked for, as a task
/// "cancel_asked" of whoever gives it.
nlohmann::ordered_json tasks_of(const nlohmann::ordered_json& exam);
/// "impossible, l'examen est signé"
std::string why_not(const Answer& refusal);

/// What has become of an exam that was directed to `reader`: it is his, kept for him, or he reads
/// and was only asked.
/// @param exam As QueryKind::exam has it; empty: nothing is known of it.
std::string directed(const nlohmann::ordered_json& exam, const std::string& reader);

}  // namespace vigie::cli
