// What the reader's console shows and asks before a report is signed. Pure: the order as the
// console knows it and a text go in, French lines come out.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/types/event.hpp"
#include "nodes/vigie/terminal/text_entry.hpp"

namespace vigie::cli {

/// The order of an exam, as a reader's console last saw it.
struct KnownOrder {
  std::string sealed;
  Modality modality = Modality::unknown;
  Side side = Side::none;
  std::string procedure;
  bool is_changed = false;        ///< after its protocol, and nobody has acknowledged that
  bool is_local = false;          ///< it is or was in a local room
  bool goes_preliminary = false;  ///< a signed report is sent as preliminary
  std::string phone = {};         ///< to call the hospital back
};
KnownOrder order_in(const ExamCard& card);
KnownOrder order_in(const replies::ExamDetail& exam);
/// The values that an acknowledgement covers are equal.
bool is_same_procedure(const KnownOrder& a, const KnownOrder& b);

/// "CÔTÉ GAUCHE"; empty for Side::none.
std::string side_banner(Side side);
/// The changes that the hospital made, and the order as it is now, on several lines.
std::string change_text(const KnownOrder& order);

/// The report as the hospital has it, addenda first; empty if there is none or it was withdrawn.
std::string current_report(const replies::ExamDetail& exam);

/// The read-back, with its refusal (RTF) and its doubts (opposite side, empty conclusion).
Review review_of(const KnownOrder& order, const std::string& text);
/// Adds what only concerns a correction, which replaces all of `current`.
void review_correction(const std::string& current, const std::string& text, Review& review);

}  // namespace vigie::cli
