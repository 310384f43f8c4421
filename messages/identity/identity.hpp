// Decides whether two records are about one patient. The rule is the table in
// ops/docs/patient-identity.md. It is part of apply() from level 11, so a change of verdict needs a
// new level.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/ids.hpp"

namespace vigie::identity {

/// As displayed: HL7 escapes are resolved.
struct Identity {
  std::string birth_name, usual_name, given;  ///< PID-5 by XPN-7: L, D
  std::string birth_date;                     ///< PID-7 as sent
  std::string sex;                            ///< PID-8
  std::string ipp, ins;                       ///< `ins` only when qualified (PID-32 VALI)
  std::string status;                         ///< PID-32, as sent
  std::string visit;                          ///< PV1-19, else PID-18: see Stay
  bool validated = false;
  std::vector<std::string> other_given = {};  ///< not stored: see other_given_names()
  bool operator==(const Identity&) const = default;
};

/// What a CX is by its type (CX-5) and authority (CX-4), the surest patient number last.
enum class NumberKind : std::uint8_t { national, stay, unusual, local_name, usual };

struct PatientNumber {
  std::string number;
  std::string authority, oid;  ///< its issuer, by name and as an OID; each may be empty
  std::string type = {};
};

/// Either number may be unknown.
struct Stay {
  std::string visit, account;  ///< PV1-19, PID-18
  bool operator==(const Stay&) const = default;
};
/// Empty if Identity::visit is. A number that neither segment has counts as a visit number.
Stay stay_from(const Identity& who, std::string_view pid, std::string_view pv1);

enum class Stays : std::uint8_t {
  other_visit,
  other_account,  ///< and one has no visit number
  unknown,        ///< they have no number of the same field
  same
};
Stays compare_stays(const Stay& one, const Stay& other);
inline bool is_other_stay(const Stay& one, const Stay& other) {
  return compare_stays(one, other) < Stays::unknown;
}

struct Patient {
  EstablishmentId hospital;
  Identity who;
  std::vector<Identity> former_names;
  std::vector<PatientNumber> numbers, former_numbers;
  std::string ins;    ///< qualified or not
  std::string order;  ///< an order number, accession number or study UID; empty: unknown
  Stay stay = {};
};
/// @param payload Of an exam, memo, study or AI result.
Patient patient_of(EstablishmentId hospital, std::string_view payload, std::string_view order = {});
/// From the members of an opened payload (hl7::Sealed).
Patient patient_from(Identity who, std::string_view pid, std::string_view former,
                     std::string_view former_names, std::string_view pv1 = {});

enum class Match : std::uint8_t { other, possibly, same };
/// Symmetric, and never `same` on names alone.
Match compare(const Patient& one, const Patient& other);
/// The verdict of level 11, which compares Identity::visit whichever field it came from.
Match compare_at_level_11(const Patient& one, const Patient& other);
/// As compare(), but records that a hospital has numbered apart are `possibly` one patient's if
/// their names and birth dates are equal. Not part of apply().
Match compare_for_hazards(const Patient& one, const Patient& other);

// The two axes of the table. A message that corrects an identity is addressed by its numbers, and
// its names say how large the correction is.

enum class Numbers : std::uint8_t {
  different,
  none,  ///< they have no number of the same kind
  weak,  ///< a further number, or equal digits with another issuer or without leading zeros
  stay,  ///< one has no patient number, and the visit number is equal
  ins,
  own  ///< the patient number of one is, or was, that of the other
};
Numbers compare_numbers(const Patient& one, const Patient& other);

enum class Names : std::uint8_t {
  conflicting,  ///< another given name or generation, or another birth date and family name
  doubtful,     ///< another birth date
  unconfirmed,  ///< a placeholder, or another family name without a birth date
  absent,       ///< no name and no birth date, or a placeholder within one stay
  same_birth,   ///< with no name, or another family name or sex
  similar,      ///< misspelt, truncated or swapped
  equal
};
Names compare_names(const Identity& one, const Identity& other);
/// Also tries the former names of each.
Names compare_names(const Patient& one, const Patient& other);

// Reading names.

bool has_name(const Identity& who);
/// A placeholder, such as "INCONNU X".
bool is_unnamed(const Identity& who);
inline bool has_real_name(const Identity& who) { return has_name(who) && !is_unnamed(who); }
inline bool is_other_sex(const Identity& one, const Identity& other) {
  return (one.sex == "M" && other.sex == "F") || (one.sex == "F" && other.sex == "M");
}
/// Of two versions of one identity: names and birth date differ at most in how they are written.
bool is_name_unchanged(const Identity& one, const Identity& other);
/// The further given names in a raw PID, such as the one in daily use.
std::vector<std::string> other_given_names(std::string_view pid, std::string_view given);
/// `given` is one of those, and not the first given name.
bool is_other_given(const std::string& given, const Identity& who);
/// Adds `before` to a list of former names, unless it equals `now`. Keeps the first and the last 3.
void add_former_name(std::string& list, const Identity& before, const Identity& now);

// Reading numbers, from raw fields with the usual separators.

inline constexpr std::string_view ins_root = "1.2.250.1.213.1.4.";
/// Starts an entry of the former numbers that only lets the room find an INS. Its CX-1 is empty.
inline constexpr std::string_view ins_index_mark = "^INS ";
NumberKind kind_of_number(std::string_view type, std::string_view authority, std::string_view oid);
/// The field that holds the patient's number: PID-3, else PID-2, else PID-4.
std::string_view number_field(std::string_view pid);
/// Those of type PI, MR, IPP and the like, or of none; failing that, any but a national one.
std::vector<PatientNumber> patient_numbers(std::string_view field);
/// From PID-3, else from the former numbers. Never a social security number: a family shares that.
std::string_view ins_in(std::string_view pid, std::string_view former);
std::string_view without_leading_zeros(std::string_view number);

}  // namespace vigie::identity
