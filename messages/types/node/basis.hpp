// Whether a text still fits its exam (T73). The room, the delivery and the views share this one
// comparison. actors/core/room/rules/bases.hpp says how the room records the two sides of it.
#pragma once

#include <vector>

#include "messages/types/exam.hpp"

namespace vigie {

/// Every text that the exam stores, in a fixed order.
void for_each_text(auto& exam, auto&& visit) {
  for (auto& text : exam.reports) visit(text);
  for (auto& text : exam.held_texts) visit(text);
  for (auto& region : exam.regions) visit(region.text);
  for (auto& signature : exam.countersignatures) visit(signature.draft);
}

bool are_opposite(Side one, Side other);

/// The basis of a text that is written for the exam as it is now.
OrderBasis current_order(const Exam& exam);

/// In what the exam's order differs from `written_for`: the patient, side, modality, procedure or
/// region. Concern::set_aside says that a message has questioned the order since.
Concerns differences(const OrderBasis& written_for, const Exam& exam);

/// The differences that make a text unfit to be sent. A withdrawal has none.
Concerns outdated_by(const OrderBasis& written_for, const Exam& exam);
Concerns outdated_by(const Report& text, const Exam& exam);
inline bool is_outdated(const OrderBasis& written_for, const Exam& exam) {
  return !outdated_by(written_for, exam).empty();
}
inline bool is_outdated(const Report& text, const Exam& exam) {
  return !outdated_by(text, exam).empty();
}

/// The exam has images that the text was not written for.
bool lacks_images(const Report& text, const Exam& exam);
/// The one that covers less of the exam.
ImagesRead fewer(ImagesRead one, ImagesRead other);

/// The newest version, or else the preliminary report of an open exam; nullptr: there is none.
const Report* current_report(const Exam& exam);

/// The texts in the message for `report`: itself and, for an addendum, those that it completes.
/// @param report An element of the exam's reports.
std::vector<const Report*> texts_sent_with(const Report& report, const Exam& exam);

/// outdated_by() for all of texts_sent_with().
Concerns message_outdated_by(const Report& report, const Exam& exam);

/// The current report cannot be sent until a person confirms, corrects or withdraws it (T74).
bool is_report_suspended(const Exam& exam);

}  // namespace vigie
