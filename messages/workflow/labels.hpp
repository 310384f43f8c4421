// The French and English label of every protocol name that a person reads. The consoles call
// label(); the board serves labels_json() to browsers, which have no copy of their own.
#pragma once

#include <cstdint>
#include <nlohmann/json_fwd.hpp>
#include <span>
#include <string>
#include <string_view>

#include "messages/types/base/reason.hpp"

namespace vigie::replies {
struct ExamDetail;
struct ExamRow;
struct ReportRow;
}  // namespace vigie::replies

namespace vigie::presentation {

using Json = nlohmann::ordered_json;

/// A name is unique within its group only: "chest" is a region and a skill.
enum class Group : std::uint8_t {
  state,
  progress,  ///< an exam's state, as its hospital reads it
  urgency,
  modality,
  region,
  side,
  age,
  flag,
  context,  ///< the code of an item of clinical information
  task,
  purpose,
  report,
  delivery,
  role,
  skill,
  filter,
  mode,  ///< a reader's availability
  shift,
  service,  ///< why a centre is out of service
  code,     ///< what the waiting room writes into an event's text
  study,    ///< the state of a study, or the status of one without an exam
  verdict,
  concern,  ///< what a change of an order is about
  event,
  action,  ///< this and the next two: see action_labels.cpp
  effect,
  field,
  link,   ///< what is wrong with an HL7 link
  check,  ///< the regulator's checklist, and late text
  wait,   ///< unless it is a task; this and the next two: see wait_labels.cpp
  instruction,
  receipt,
};
inline constexpr int group_count = 32;
std::string_view name_of(Group group);

enum class Emphasis : std::uint8_t {
  none,
  warning,  ///< shown first, or beside the exam's number
  safety,   ///< to be checked before contrast or a scan: allergy, pregnancy, implant...
};

struct Label {
  Group group;
  std::string_view name, french, english;
  Emphasis emphasis = Emphasis::none;
};

/// The catalogue, without the events (whose French is in messages/types/protocol/events.inc).
std::span<const Label> catalogue();
/// The part of the catalogue that words the actions.
std::span<const Label> action_labels();
/// The part that words waits and instructions.
std::span<const Label> wait_labels();
/// What a wait is called, whether it is a task or not.
std::string wait_label(std::string_view wait, Language language = Language::french);

/// A name without a label, such as one from a newer node, is returned unchanged.
std::string label(Group group, std::string_view name, Language language = Language::french);
bool has_label(Group group, std::string_view name);
Emphasis emphasis_of(Group group, std::string_view name);

/// The name under which Group::report labels a text: its kind, unless a cut has made it something
/// else for its hospital.
std::string report_standing(const replies::ExamRow& exam, const replies::ReportRow& report);
/// The newest text that the hospital received during a cut and that another report has replaced;
/// nullptr: there is none.
const replies::ReportRow* replaced_report(const replies::ExamDetail& exam);

/// {GROUP: {NAME: {"fr": ..., "en": ..., "emphasis": ...}}}, events included. "emphasis" is left
/// out where there is none.
Json labels_json();

}  // namespace vigie::presentation
