// The consoles' French wording, built on the shared catalogue of labels, and the French words that
// may be typed for protocol names.
#pragma once

#include <string>
#include <string_view>

#include "messages/replies/exam_list.hpp"
#include "messages/types/person.hpp"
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

/// What `fait` takes for it: "manipulateur".
std::string task_word(std::string_view name);
/// What is typed to decide a task that is not over by being called done: "garder GAP-7K2Q MOTIF ou
/// donner GAP-7K2Q A_QUI". Empty: `fait` closes it.
std::string task_decided_by(std::string_view name, const std::string& exam);
/// What is typed about it: as above, or "fait GAP-7K2Q manipulateur COMMENTAIRE".
std::string task_typed(std::string_view name, const std::string& exam);
/// "appeler le manipulateur (assistant, EN RETARD ; fait GAP-7K2Q manipulateur COMMENTAIRE)"
/// @param phone Of its hospital; empty: not known.
/// @param hearer What is typed is told to who may type it.
std::string task_text(const replies::TaskRow& task, const std::string& exam,
                      const std::string& phone = {}, Role hearer = Role::duty_head);

/// Of a kind of report, on its own: "compte rendu final", but "rectification".
std::string report_said(std::string_view kind);
/// "RÉSULTAT CRITIQUE HSA", of its code.
std::string critical_said(std::string_view code);
/// "ENFANT" or "NOURRISSON", of the name of an age class; of an adult's nothing.
std::string child_said(std::string_view age_class);
/// As people say it: "Scanner crâne", of "TDMC^Scanner crâne^L".
std::string procedure_said(std::string_view procedure);
/// The protocol's name of what was typed, accents and capitals aside: "head", of "Tête".
std::string name_typed(const std::string& typed);

}  // namespace vigie::cli
