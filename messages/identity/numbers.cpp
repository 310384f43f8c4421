// Reads and compares patient numbers: the rows of the identity table.
#include <initializer_list>
#include <utility>

#include "messages/identity/fields.hpp"
#include "messages/support/text.hpp"

namespace vigie::identity {
namespace {

/// OIDs are compared with OIDs, names with names. A number without a type may be of any kind but
/// that of a stay.
bool issuers_differ(const PatientNumber& one, const PatientNumber& other) {
  const auto kind = [](const PatientNumber& id) {
    return std::min(kind_of_number(id.type, {}, {}), NumberKind::local_name);
  };
  const NumberKind a = kind(one), b = kind(other);
  if (a != b && (std::min(a, b) == NumberKind::stay || differ(one.type, other.type))) return true;
  if (!one.oid.empty() && !other.oid.empty()) return one.oid != other.oid;
  return differ(support::upper_case(one.authority), support::upper_case(other.authority));
}

bool lists(const std::vector<PatientNumber>& numbers, const PatientNumber& id) {
  return std::ranges::any_of(numbers, [&](const PatientNumber& one) {
    return one.number == id.number && !issuers_differ(one, id);
  });
}

bool overlap(const std::vector<PatientNumber>& one, const std::vector<PatientNumber>& other) {
  return std::ranges::any_of(one, [&](const PatientNumber& id) { return lists(other, id); });
}

PatientNumber own_number(const Patient& patient) {
  const auto at = std::ranges::find(patient.numbers, patient.who.ipp, &PatientNumber::number);
  return at == patient.numbers.end() ? PatientNumber{patient.who.ipp, {}, {}} : *at;
}

bool has_digits(const Patient& patient, const std::string& number) {
  const auto digits = [](const PatientNumber& id) { return without_leading_zeros(id.number); };
  return without_leading_zeros(patient.who.ipp) == without_leading_zeros(number) ||
         std::ranges::contains(patient.former_numbers, without_leading_zeros(number), digits);
}

}  // namespace

Numbers compare_numbers(const Patient& one, const Patient& other) {
  const PatientNumber a = own_number(one), b = own_number(other);
  const auto agree = [](std::string_view x, std::string_view y) { return !x.empty() && x == y; };
  if (agree(a.number, b.number) && !issuers_differ(a, b)) return Numbers::own;
  // A merge has retired one of the two numbers.
  if (lists(one.former_numbers, b) || lists(other.former_numbers, a)) return Numbers::own;
  if (agree(one.ins, other.ins)) return Numbers::ins;
  // A scanner may have the INS as its patient number.
  if (agree(one.ins, b.number) || agree(other.ins, a.number)) return Numbers::ins;
  if (!a.number.empty() && !b.number.empty()) {
    // The same digits in another spelling, or a secondary number, may be a coincidence.
    if (has_digits(one, b.number) || has_digits(other, a.number)) return Numbers::weak;
    if (lists(one.numbers, b) || lists(other.numbers, a)) return Numbers::weak;
    // If one issuer has numbered them apart, a number that both list is a relative's.
    if (!issuers_differ(a, b)) return Numbers::different;
    if (overlap(one.numbers, other.numbers)) return Numbers::weak;
  }
  if (differ(one.ins, other.ins)) return Numbers::different;
  return agree(one.who.visit, other.who.visit) ? Numbers::stay : Numbers::none;
}

// A study has no PID and never an issuer, but takes its number from the scanner's worklist.
bool may_be_mistyped(const Patient& one, const Patient& other) {
  constexpr std::size_t wrong_max = 2, bytes_max = 64;
  const PatientNumber a = own_number(one), b = own_number(other);
  const auto is_bare = [](const Patient& patient, const PatientNumber& id) {
    return !patient.numbers.empty() && id.authority.empty() && id.oid.empty();
  };
  return (is_bare(one, a) || is_bare(other, b)) && !differ(one.ins, other.ins) &&
         edit_distance(without_leading_zeros(a.number).substr(0, bytes_max),
                       without_leading_zeros(b.number).substr(0, bytes_max)) <= wrong_max;
}

NumberKind kind_of_number(std::string_view type, std::string_view authority, std::string_view oid) {
  const auto is_in = [&](std::initializer_list<std::string_view> types) {
    return std::ranges::contains(types, support::upper_case(type));
  };
  if (oid.starts_with(ins_root) || authority.starts_with("ASIP-SANTE-INS")) {
    return NumberKind::national;
  }
  if (type.empty() || type == "PI" || type == "MR") return NumberKind::usual;
  if (is_in({"PI", "MR", "IPP", "NIP", "MRN", "PT"})) return NumberKind::local_name;
  if (is_in({"AN", "VN", "NDA", "IEP"})) return NumberKind::stay;
  const bool is_national = type.starts_with("INS") || type.starts_with("NN") ||
                           is_in({"NIR", "NIA", "NH", "NHS", "NI", "SS", "SSN", "NSS", "HC", "JHN",
                                  "MA", "MC", "CZ", "PPN", "DL", "TAX"});
  return is_national ? NumberKind::national : NumberKind::unusual;
}

std::string_view number_field(std::string_view pid) {
  for (const int field : {3, 2, 4}) {
    const std::string_view value = piece_of(pid, '|', field + 1);
    if (!patient_numbers(value).empty()) return value;
  }
  return piece_of(pid, '|', 4);
}

std::vector<PatientNumber> patient_numbers(std::string_view field) {
  std::vector<PatientNumber> out;
  NumberKind best = NumberKind::stay;
  for (const std::string_view id : pieces_of(field, '~')) {
    const std::string_view number = piece_of(id, '^', 1), authority = piece_of(id, '^', 4);
    const std::string_view name = piece_of(authority, '&', 1), oid = piece_of(authority, '&', 2);
    const NumberKind kind =
        std::min(kind_of_number(piece_of(id, '^', 5), name, oid), NumberKind::local_name);
    if (number.empty() || number == "\"\"" || kind < best) continue;
    if (std::exchange(best, kind) < kind) out.clear();
    out.push_back({std::string(number), std::string(name), std::string(oid),
                   std::string(piece_of(id, '^', 5))});
  }
  return out;
}

std::string_view ins_in(std::string_view pid, std::string_view former) {
  for (const std::string_view field : {piece_of(pid, '|', 4), former}) {
    for (const std::string_view id : pieces_of(field, '~')) {
      if (id.starts_with(ins_index_mark)) return id.substr(ins_index_mark.size());
      const std::string_view number = piece_of(id, '^', 1), authority = piece_of(id, '^', 4);
      const bool is_ins = piece_of(authority, '&', 2).starts_with(ins_root) ||
                          authority.starts_with("ASIP-SANTE-INS") ||
                          piece_of(id, '^', 5).starts_with("INS");
      if (is_ins && !number.empty() && number != "\"\"") return number;
    }
  }
  return {};
}

std::string_view without_leading_zeros(std::string_view number) {
  return number.substr(std::min(number.find_first_not_of('0'), number.size()));
}

}  // namespace vigie::identity
