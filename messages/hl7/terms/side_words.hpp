// The side that a French or English text names: the wording of an order, or a report.
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// Of the name of a procedure or of a part of the body: "TDM du rocher gauche", "RX GENOU D+G",
/// "both knees". A position ("décubitus latéral gauche") or a muscle ("grand droit") is no side,
/// and a single letter is one only beside a paired part of the body. Both sides need a bilateral
/// expression: "genou gauche, cheville droite" has no side.
Side side_in_wording(std::string_view text);

/// The side, if `text` is a side's code or word and nothing more; else Side::none.
Side side_alone(std::string_view text);

struct WordedSide {
  Side side = Side::none;
  Side doubted = Side::none;  ///< what the text may mean, where it is too unclear to give a side
};
/// side_in_wording(), with what it left in doubt.
WordedSide worded_side(std::string_view text);

/// Left and right together are both; none adds nothing.
constexpr Side united(Side one, Side other) {
  return one == Side::none || one == other ? other : other == Side::none ? one : Side::both;
}

/// "gauche", "droit", "bilatéral"; empty for none.
std::string_view side_in_french(Side side);

/// By French and English words and radiologists' abbreviations ("gche", "Dt", "genou G", "LID").
/// Side::both: it names each, or says "bilatéral". "Muscle grand droit", "vitamine D" and "10 G/L"
/// name no side.
Side sides_in_report(std::string_view text);

struct SideWord {
  Side side = Side::none;
  std::size_t begin = 0, end = 0;  ///< in the text, in bytes
};
/// Each word that sides_in_report() counts.
std::vector<SideWord> side_words_in(std::string_view text);

}  // namespace vigie::hl7
