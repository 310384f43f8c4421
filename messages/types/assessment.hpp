// How much a change of an order matters. The entry node decides that from the patient payload
// (messages/clinical). The room cannot read the payload, and acts on the result from level 10 on.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/set.hpp"
#include "messages/types/base/time.hpp"

namespace vigie {

enum class Side : std::uint8_t;

// The numbers of these enumerations are stable on disk and on the wire.

enum class Impact : std::uint8_t {
  unassessed,  ///< the room compares side, procedure, modality and region itself
  quiet,       ///< the data is updated, without a flag, a notice or a timeline item
  inform,      ///< the change is shown
  stop         ///< a regulator reviews it, and the technologist or reader acknowledges it
};

/// What a change is about.
enum class Concern : std::uint8_t {
  side,
  procedure,
  modality,
  region,
  injection,
  patient,
  hazard,
  cancellation,
  urgency,
  question,
  status,   ///< not done, reported elsewhere, postponed, or the patient has left
  contact,  ///< the number to call back
  other,
  set_aside  ///< the message was not applied; the other concerns say what it would have changed
};
using Concerns = Set<Concern>;

/// What the room knows of a hazard: enough to decide whether it bears on a protocol (T63).
enum class HazardTopic : std::uint8_t {
  allergy,
  renal,
  implant,
  pregnancy,
  precaution,       ///< one that the lexicon names, such as "do not inject"
  other,            ///< isolation, or a danger that is not recognised
  critical_analyte  ///< a critical value of an analyte that bears on no protocol, such as lactate
};
using HazardTopics = Set<HazardTopic>;

/// Which part of an order names a vital protocol (T68).
enum class VitalCue : std::uint8_t { none, question, procedure };

struct Assessment {
  Impact impact = Impact::unassessed;
  Concerns concerns = {};  ///< of the differences that have this impact
  /// The patient, or a number by which the hospital files the report, became known or changed.
  bool changes_filing = false;
  bool has_new_text = false;      ///< clinical text that the order did not have, whatever it says
  HazardTopics new_hazards = {};  ///< new or worse, whatever the protocol
  HazardTopics lifted_hazards = {};  ///< the order no longer has any of these
  bool sets_vital_cue = false;       ///< the order had another cue before
  VitalCue vital_cue = VitalCue::none;
  Side question_side = {};  ///< left or right, if the clinical question names only that one

  /// Keeps the higher impact, with its concerns.
  constexpr void add(const Assessment& other) {
    changes_filing = changes_filing || other.changes_filing;
    has_new_text = has_new_text || other.has_new_text;
    new_hazards = new_hazards | other.new_hazards;
    lifted_hazards = lifted_hazards | other.lifted_hazards;
    sets_vital_cue = sets_vital_cue || other.sets_vital_cue;
    if (other.sets_vital_cue) vital_cue = other.vital_cue;
    if (other.question_side != Side{}) question_side = other.question_side;
    if (other.impact > impact) {
      impact = other.impact;
      concerns = {};
    }
    if (other.impact == impact) concerns = concerns | other.concerns;
  }
  constexpr void add(Impact more, Concern concern) { add({more, Concerns::of(concern)}); }
  bool operator==(const Assessment&) const = default;
};

enum class Likeness : std::uint8_t { none, similar, same };
/// The entry node has compared a command's request or record at `position` with that exam.
struct Twin {
  std::uint16_t position = 0;
  ExamId exam;
  Likeness likeness = Likeness::none;
  bool operator==(const Twin&) const = default;
};

/// The changes with Impact::stop that an exam has had.
struct Stops {
  std::uint32_t count = 0;
  Concerns all = {};         ///< of those in this room: a local room's copy starts without any
  Concerns unacked = {};     ///< why the exam has ExamFlag::unacked_change
  Concerns unreviewed = {};  ///< what no regulator is known to have seen

  /// Shown with the exam, and repeated by a command that relies on what was shown. Never 0.
  std::uint32_t revision() const { return count + 1; }
  bool operator==(const Stops&) const = default;
};

/// The hospital's text since a regulator claimed the exam, or since the last acknowledgement (T56).
/// Empty once the exam has its images or has ended.
struct LateText {
  bool is_in_order = false;
  std::string former_payload = {};         ///< with `is_in_order`: the payload without that text
  std::vector<std::uint64_t> hashes = {};  ///< of answers and messages
  bool is_only_change = false;             ///< ExamFlag::unacked_change has no other cause
  bool is_ack_requested = false;
  FedTime refer_at = {};     ///< when the room next checks for a technologist
  bool is_referred = false;  ///< closing the task review_change acknowledges it
  bool operator==(const LateText&) const = default;
};

std::string_view name_of(Impact impact);
std::string_view name_of(Concern concern);
/// Replies show a cue as a flag, although it has no bit in ExamFlag. Empty for VitalCue::none.
std::string_view flag_name(VitalCue cue);
/// In the order of their numbers.
std::vector<Concern> list_of(Concerns concerns);

}  // namespace vigie
