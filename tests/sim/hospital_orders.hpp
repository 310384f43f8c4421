// The orders of the simulated hospitals, and how they change. A patient number names its person and
// a procedure code its examination, so a checker can tell a merge from a move without the room.
//
//   PID-3   "100000120-2"   record 2 of person 100000120; record 0 is an unidentified patient's
//   OBR-4   "A2^Examen A"   code 2 for examination A
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "messages/types/protocol/command.hpp"
#include "tests/sim/chance.hpp"

namespace vigie::sim {

/// What a text depends on. No harmless change alters it.
struct Ordered {
  std::uint64_t person = 0;  ///< 0: the order was not made by describe_order()
  Side side = Side::none;
  char examination = 0;
  auto operator<=>(const Ordered&) const = default;
};
Ordered ordered_in(const Request& request);
Ordered ordered_in(std::string_view patient_number, Side side, std::string_view procedure);
std::uint64_t person_in(std::string_view payload);
std::string to_string(const Ordered& order);

/// Gives an order that has its key and hospital a side, a procedure and a patient.
/// @param patient Any number below 100,000; equal numbers of one hospital are one person.
void describe_order(Chance& chance, Request& order, std::uint64_t patient);

/// The order with another side, examination or person, or after a harmless change. Each attribute
/// has few values, so an order often changes back.
Request changed_order(Chance& chance, Request order);
/// The order after a merge, an identification, a corrected spelling or a move to another person.
Request with_changed_patient(Chance& chance, Request order);

/// For a change that keeps the exam's patient and procedure, whatever they are by then.
Request without_patient_and_procedure(Request order);

/// As an entry node proposes `wanted`. The room refuses it as stale if the exam's patient or
/// procedure has changed in between.
Amend assessed_change(const Request& wanted, const Exam& exam);

}  // namespace vigie::sim
