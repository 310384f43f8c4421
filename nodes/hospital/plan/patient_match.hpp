// Whether a message is about the patient of an exam that its numbers found. The room finds exams by
// the digits of a number alone, and equal digits may be two people's numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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
/// In the label of an item from a doubtful message, which may be about somebody else.
inline constexpr std::string_view under_name_mark = " au nom de ";

/// Equal numbers of two payloads come from two authorities, or are numbers of two kinds.
bool numbers_conflict(const hl7::Sealed& one, const hl7::Sealed& other);

/// The identities say by themselves that they are one person's.
bool identities_agree(const hl7::Identity& one, const hl7::Identity& other);
/// Both state it, and it differs.
bool is_other_sex(const hl7::Identity& one, const hl7::Identity& other);
bool is_other_stay(const hl7::Identity& one, const hl7::Identity& other);

/// The visit and account numbers that an ADT message is about.
std::vector<std::string> stays_named_in(const hl7::Order& record);
/// The exam has no patient number, and belongs to one of those stays.
bool is_known_by_stay(const Exam& exam, const hl7::Order& record);

/// Both are of one hospital and have the same INS.
bool shares_ins(const Request& one, const Request& other);
/// The payload of a request that has no patient number, with its INS among the former numbers: the
/// room can search those.
std::string indexed_by_ins(const std::string& sealed);

/// Both are of one patient at one hospital, beyond doubt. An unnamed patient is only known to be
/// the same within one order: a hospital may have one number for all of them.
bool is_surely_same_patient(const Request& one, const Request& other);

// Orders that still come under a patient number that the hospital has merged into another.
// A merge is known from the exams that it renumbered, and from its memo (memory/merges.hpp).

/// The patient whose number has replaced that of an order.
struct Successor {
  PatientKey key;
  AgeClass age_class = AgeClass::unknown;
  std::string record;      ///< sealed: the identity alone
  bool has_order = false;  ///< an exam of theirs has the order's number already
  std::string visit = {};  ///< the stay that the merge named, if any
};

/// The order's own patient number is among `numbers`, and no other authority has given it.
bool is_among(const hl7::Order& order, const std::vector<hl7::PatientNumber>& numbers);
/// The patient of `exam` had the order's patient number before, and has another now.
bool had_number_of(const Exam& exam, const hl7::Order& order);
/// @param renumbered Exams of which had_number_of() holds. nullopt: there is none.
std::optional<Successor> successor_in(const std::vector<Exam>& renumbered, const hl7::Order& order);

/// Gives a new request to the successor, with a note. Where the order describes somebody else (the
/// hospital may use one number for all unknown patients), it only adds the note.
/// @return false: a regulator must decide whose exam it is.
bool follow_merge(const Successor& successor, Request& request);

}  // namespace vigie::hospital
