// Whether a message is about the patient of an exam that its numbers found. The room finds exams by
// the digits of a number alone, and equal digits may be two people's numbers.
#pragma once

#include <cstdint>
#include <string>

#include "messages/hl7/orders/order.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

enum class RecordMatch : std::uint8_t {
  other,         ///< the ADT message is about somebody else
  doubtful,      ///< a regulator must decide
  context_only,  ///< the same patient, but the message cannot replace the exam's identity
  same
};
RecordMatch match_record(const hl7::Order& record, const Exam& exam);

/// Equal numbers of two payloads come from two authorities, or are numbers of two kinds.
bool numbers_conflict(const hl7::Sealed& one, const hl7::Sealed& other);

/// Both are of one hospital and have the same INS.
bool shares_ins(const Request& one, const Request& other);
/// The payload of a request that has no patient number, with its INS among the former numbers: the
/// room can search those.
std::string indexed_by_ins(const std::string& sealed);

/// Both are of one patient at one hospital, beyond doubt. An unnamed patient is only known to be
/// the same within one order: a hospital may have one number for all of them.
bool is_surely_same_patient(const Request& one, const Request& other);

}  // namespace vigie::hospital
