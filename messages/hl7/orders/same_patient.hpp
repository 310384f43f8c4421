// Identifies the patient of a message or an exam, and decides whether two are the same person.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

struct Patient {
  PatientKey key;
  Identity who;
  std::vector<PatientNumber> numbers;
};
Patient patient_in(const Request& request, const Sealed& sealed);

/// Somebody whom nobody has named yet, as hospitals write it: "INCONNU X".
bool is_unnamed(const Identity& who);
inline bool has_real_name(const Identity& who) { return has_name(who) && !is_unnamed(who); }
/// Under one number, too: their given names differ by more than a slip, or a generation is between
/// them, or their days of birth differ and one of the names. Not of whom nobody has named yet.
bool are_two_people(const Identity& one, const Identity& other);
/// By their numbers where both have some, else by name and date of birth. Who is not named may be
/// anybody.
bool is_same_patient(const Patient& one, const Patient& other);
/// `given` is not the patient's first given name, but one that their PID-5 has too.
bool is_other_given(const std::string& given, const Identity& who);
bool is_same_name(const Identity& one, const Identity& other);
/// Compares two versions of one exam's identity. Unlike is_same_name(), it accepts a patient who
/// has only a given name, which is too little to match the patients of two orders.
bool is_name_unchanged(const Identity& one, const Identity& other);

std::string_view without_leading_zeros(std::string_view number);
/// They have a number in common that no two authorities have given.
bool may_share_number(const std::vector<PatientNumber>& one,
                      const std::vector<PatientNumber>& other);

/// Is `exam`, which was found by a number of the patient's record (ADT), theirs? Where the record
/// has several, or the exam is of another hospital of the house, the number may be equal to another
/// patient's: then whoever gave it counts. Where one of them leaves that out, it is theirs unless
/// name and day of birth are both another's.
bool is_of_record(const Order& record, const Exam& exam);

// The national health identifier (INS) as a way to find a patient's exams. Unlike Identity::ins,
// it need not be qualified: it is only compared, never shown.

/// The INS in PID-3, else among the patient's former numbers; empty: none. A social security number
/// is not an INS: a family shares it.
std::string ins_number(const Sealed& sealed);
/// An entry of Sealed::former by which the room finds `ins`. Its CX-1 is empty, so nothing takes or
/// shows it as a former number.
std::string ins_index_entry(std::string_view ins);

}  // namespace vigie::hl7
