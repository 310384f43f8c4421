// What a row of lexicon.txt can mean.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/clinical/hazard.hpp"
#include "messages/clinical/procedure.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::clinical {

// clang-format off
/// The phrases of one list compete, and the longest wins. "term" holds all rows that have a Sense.
inline constexpr std::string_view list_names[] = {
    // Hazards.
    "term", "spelling", "other test", "pending", "end of negation", "history adjective", "relative",
    "not the patient", "beside relative", "describes a person", "past date", "past pregnancy",
    "current pregnancy",
    // Laboratory results.
    "analyte", "analyte qualifier", "related analyte", "analyte value", "laboratory remark", "laboratory caveat",
    "routine document", "title",
    // Thresholds.
    "limit of creatinine", "limit of creatinine in women", "limit of low creatinine",
    "limit of high creatinine", "limit of filtration", "limit of high filtration",
    "limit of severity", "limit of negative hCG", "limit of positive hCG",
    "limit of youngest pregnancy", "limit of oldest pregnancy", "limit of unitless creatinine",
    // Procedures and sides.
    "modality", "modality field", "modality name", "part", "vascular", "contrast", "side",
    "short side", "side acronym", "paired part", "no side", "position", "before a letter",
    "after a letter", "after a count", "before a side", "after a side",
    "pathway", "pathway technique", "pathway follow-up", "pathway elective", "pathway work-up",
    "pathway acute",
    // Corrections of a side, and reports.
    "correction instead", "correction denied", "correction explicit", "correction hint",
    "correction past", "report indication heading", "report technique heading",
    "report findings heading", "report conclusion heading", "report lesion", "report sign",
    "report harmless", "report incidental", "report broad denial", "report blood flow",
    "report abnormal flow", "report old", "report treated", "report bruise", "report superficial",
    "report addition", "report chronic cause", "report acute", "report qualifier", "report normal",
    "report nothing found", "report advice", "report comparison", "report negation",
    "report list item", "report list end", "report negative answer", "report seen",
    "report new clause", "report same clause", "report consequence", "report filler"};
// clang-format on

struct ListName {
  /// A literal that names no list does not compile.
  consteval ListName(const char* name) {  // NOLINT: implicit by design
    while (list_names[index] != name) ++index;
  }
  /// An unknown name gives an index past the last.
  explicit ListName(std::string_view name)
      : index(std::ranges::find(list_names, name) - list_names) {}
  ListName() = default;
  bool is_limit() const { return list_names[index].starts_with("limit"); }
  std::size_t index = 0;
};

enum class Sense : std::uint8_t {
  // About one kind of hazard.
  hazard,    ///< names it in any text: "pacemaker"
  topic,     ///< names it in a label or in its own field: "valve"
  hint,      ///< suggests it: "fœtus"
  subject,   ///< counts only where the hazard is named: "latex"
  reaction,  ///< "urticaire"
  measure,   ///< "créatinine"
  denial,    ///< "NKDA"
  // Answers and qualifiers.
  yes,
  no,
  without,   ///< denies what follows: "pas de"
  negative,  ///< denies what precedes: "exclue"
  nothing,   ///< "RAS"
  blank,     ///< "non renseigné"
  doubt,
  normal,
  abnormal,
  high,
  low,
  cleared,  ///< reverses a question: "compatible"
  ended,    ///< "retiré"
  severe,
  care,  ///< a nursing precaution, which does not bear on a protocol: "malentendant"
  // Measurements.
  number,
  unit,
  above,
  below,
  // Grammar.
  either,
  also,
  except,
  ask,
  colon,
  pause,
  stop,
  filler,  ///< changes nothing, even inside a denial
  detail,  ///< known not to name a hazard
  other,
};

enum class Contrast : std::uint8_t { optional, denied, stated, without, with, agent, implied };

namespace body {
constexpr BodyParts brain = 1 << 0, face = 1 << 1, ear = 1 << 2, neck = 1 << 3, chest = 1 << 4,
                    breast = 1 << 5, abdomen = 1 << 6, pelvis = 1 << 7, cervical = 1 << 8,
                    dorsal = 1 << 9, lumbar = 1 << 10, shoulder = 1 << 11, arm = 1 << 12,
                    elbow = 1 << 13, forearm = 1 << 14, wrist = 1 << 15, hand = 1 << 16,
                    hip = 1 << 17, thigh = 1 << 18, knee = 1 << 19, leg = 1 << 20, ankle = 1 << 21,
                    foot = 1 << 22;
constexpr BodyParts head = brain | face | ear, belly = abdomen | pelvis,
                    spine = cervical | dorsal | lumbar,
                    upper_limb = shoulder | arm | elbow | forearm | wrist | hand,
                    lower_limb = hip | thigh | knee | leg | ankle | foot,
                    limb = upper_limb | lower_limb,
                    all = head | neck | chest | breast | belly | spine | limb;
}  // namespace body

/// The texts of tokens. "#" is any number, and a final "*" any ending.
using Phrase = std::vector<std::string>;

struct LexiconRow {
  int line = 0;
  std::string meaning, threshold, example, reading;  ///< as written
  std::vector<Phrase> phrases;
  ListName list;
  std::string name;        ///< what follows the colon of the meaning
  std::int64_t value = 0;  ///< of the threshold, in thousandths
  // Each of the rest belongs to one kind of list.
  Sense sense = Sense::other;
  HazardKind kind = HazardKind::precaution;
  bool is_severe = false, is_ambiguous = false;
  int under_years = 0;  ///< 0: any age
  Modality modality = Modality::unknown;
  Side side = Side::none;
  Contrast contrast = Contrast::optional;
  std::vector<BodyParts> parts;
};

/// A row without phrases or example. @errors bad_value: what is wrong with either cell.
Result<LexiconRow> row_meaning(std::string_view meaning, std::string_view threshold);

}  // namespace vigie::clinical
