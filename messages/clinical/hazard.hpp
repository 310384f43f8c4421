// Hazards as values, read from the French or English wording of a hospital. Pure functions.
//
// A text counts as absent only if every word of it is understood. Nothing here is stored, so the
// vocabulary can grow without a new level.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace vigie::clinical {

/// `precaution` is any other danger that a hospital reports.
enum class HazardKind : std::uint8_t { allergy, implant, pregnancy, renal, isolation, precaution };
enum class Presence : std::uint8_t { absent, unknown, present };
std::string_view name_of(HazardKind kind);
std::string_view name_of(Presence presence);

/// Refines Presence, from the least to the most alarming.
enum class Grade : std::uint8_t {
  absent,
  unanswered,  ///< unknown: "non renseigné", or withdrawn by the hospital
  unclear,     ///< unknown, but nothing suggests a danger: a creatinine of 80 without a unit
  possible,    ///< unknown: a doubt, or wording that is not understood
  present,
  severe,  ///< present: anaphylaxis, an implant that rules out MRI, dialysis
};

std::string_view name_of(Grade grade);

struct Hazard {
  HazardKind kind = HazardKind::precaution;
  Grade grade = Grade::possible;
  std::string text;  ///< as the hospital wrote it, without notes and time
  std::vector<std::string> notes;
  std::string time;  ///< "le 14/03/2026 à 21:05", "transmis le 14/03/2026", or empty
  /// What is not denied, by a name that synonyms share ("iodine"), or as a word in capitals.
  std::set<std::string> subjects;
  int renal_percent = 0;     ///< of the worst measurement: 100 is the limit, more is worse; 0: none
  bool is_mention = false;   ///< found in a text on another subject, such as the question
  std::size_t item = 0;      ///< index of its source in the payload's context
  std::set<int> rules = {};  ///< the lexicon's lines whose thresholds or context decided the grade

  Presence presence() const {
    if (grade == Grade::absent) return Presence::absent;
    return grade >= Grade::present ? Presence::present : Presence::unknown;
  }
};

/// What the limit of creatinine and the mention of a pregnancy depend on.
struct Patient {
  int age_years = -1;                       ///< -1: unknown, taken as an adult
  bool is_female = false, is_male = false;  ///< neither: unknown
};

/// The hazard that a label or a short text is about, whatever it says of it.
std::optional<HazardKind> kind_named(std::string_view label);

/// Reads a field that is meant for this hazard: "iode", "Pacemaker : Non", "71 µmol/L".
Hazard read_hazard(HazardKind kind, std::string_view text, std::vector<std::string> notes = {},
                   Patient patient = {});

/// Every mention of a hazard in a free text, even a harmless one. Each has its part of the text.
std::vector<Hazard> all_mentions(std::string_view text, Patient patient);
/// Those that are affirmed or suspected, and the measures whose value cannot be read.
std::vector<Hazard> hazards_mentioned(std::string_view text, Patient patient = {});

/// One hazard for each kind that the question asks about, and those that the answer mentions.
std::vector<Hazard> hazards_answered(std::string_view question, std::string_view answer,
                                     Patient patient = {});

}  // namespace vigie::clinical
