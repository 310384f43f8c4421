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

inline identity::Patient patient_of(const Request& request, std::string_view order = {}) {
  return identity::patient_of(request.establishment, request.sealed, order);
}
/// identity::compare(), with their order number if they share it.
identity::Match compare_patients(const Request& one, const Request& other);

/// Whether it is of the patient that MRG names.
identity::Match match_prior(const hl7::Order& order, const hl7::Sealed& payload);
identity::Match match_prior(const hl7::Order& order, const Exam& exam);
/// The patient number, or else the INS.
inline const std::string& chart_number(const identity::Patient& one) {
  return one.who.ipp.empty() ? one.ins : one.who.ipp;
}

enum class Moves : std::uint8_t { yes, no, perhaps };
/// Whether an exam or a record belongs to the stay that moves.
Moves moves_with(const hl7::MovedStay& stay, const hl7::Sealed& payload);
/// The visit and account numbers that an ADT message is about.
std::vector<std::string> stays_named_in(const hl7::Order& record);
/// The exam has no patient number, and belongs to one of those stays.
bool is_known_by_stay(const Exam& exam, const hl7::Order& record);

/// The room searches the whole text of payloads: this checks that it was the INS that matched.
bool is_found_by_ins(const Exam& exam, const hl7::Order& order);
/// The payload of a request that has no patient number, with its INS among the former numbers: the
/// room can search those.
std::string indexed_by_ins(const std::string& sealed);

// Orders that still come under a patient number that the hospital has merged into another.
// A merge is known from the exams that it renumbered, and from its memo (memory/merges.hpp).

/// The patient whose number has replaced that of an order.
struct Successor {
  PatientKey key;
  AgeClass age_class = AgeClass::unknown;
  std::string record;        ///< sealed: the identity alone
  bool has_order = false;    ///< an exam of theirs has the order's number already
  identity::Stay stay = {};  ///< that the merge named, if any
};

/// The order's own patient number is among `numbers`, and no other authority has given it.
bool is_among(const hl7::Order& order, const std::vector<hl7::PatientNumber>& numbers);
/// The patient of `exam` had the order's patient number before, and has another now.
bool had_number_of(const Exam& exam, const hl7::Order& order);
/// @param renumbered Exams of which had_number_of() holds. nullopt: there is none.
std::optional<Successor> successor_in(const std::vector<Exam>& renumbered, const hl7::Order& order);

/// A merge into a number that is already merged goes on to the successor. Other messages stay.
hl7::Order forwarded_merge(hl7::Order message, const std::optional<Successor>& successor);
/// Gives a new request to the successor, with a note. Where the order describes somebody else (the
/// hospital may use one number for all unknown patients), it only adds the note.
/// @return false: a regulator must decide whose exam it is.
bool follow_merge(const Successor& successor, Request& request);

/// Whether replacing the identity `before` by `after` is more than a correction: the names
/// conflict, or a namesake has another birth date and another INS. Matching still counts the
/// namesake as possibly the patient, so that no hazard or cancellation is dropped.
bool is_other_person(const hl7::Sealed& before, const hl7::Sealed& after);

}  // namespace vigie::hospital
