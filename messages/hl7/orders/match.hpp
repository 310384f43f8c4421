// Finds the exam to which an order message refers. The number is not enough: hospitals reuse
// numbers, a filler number may equal another order's placer number, and one order may have several
// procedures. The patient is compared first, then the procedure.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// Code of the context item that names two patients of one order number.
inline constexpr std::string_view identity_note = "identity";

struct Match {
  const Exam* exam = nullptr;      ///< the patient's own; nullptr: there is none, or none is meant
  const Exam* another = nullptr;   ///< has the number, and is another patient's
  int nearness = 0;                ///< how surely the order means `exam`; 0: by its number alone
  std::vector<const Exam*> parts;  ///< what else it means: it names no procedure, or not one alone
  /// Without `exam`: the patient's exams under that number, among which it does not decide.
  std::vector<const Exam*> candidates = {};
};

/// The one of `exams` that `order` means.
/// @param exams What its numbers and its patient's may mean. Of what has left the room, which is
/// known by its key alone, only what was looked for under that key.
Match match(const Order& order, const std::vector<Exam>& exams, const TimeReference& time = {});

/// Its message says nothing of a patient: only the number tells.
bool lacks_patient_identity(const Order& order);

/// Refused, cancelled or closed.
bool is_over(ExamState state);
/// A message may change the order whose number it has, unless it describes another person.
bool may_change_order(const identity::Patient& known, const identity::Patient& incoming);

/// merged() of two exams that turned out to be one patient's, without the note that tells them
/// apart.
std::string joined(const std::string& known, const std::string& newer);

/// "AUBIN Léa, 19400101", for people; empty when nothing is known.
std::string name_and_birth(const Identity& identity);

}  // namespace vigie::hl7
