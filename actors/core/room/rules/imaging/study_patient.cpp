// Compares the patient of a study or an AI result with that of an exam. Both are payloads of
// `key=value` lines (messages/hl7/payload/sealed.hpp). This is part of apply(), so it cannot share
// the HL7 code, which may change between releases.
#include "actors/core/room/replay/below_level_12.hpp"
#include "actors/core/room/rules/imaging.hpp"

namespace vigie::room {
namespace {

/// The piece of `text` at that position, from 0.
std::string_view piece_at(std::string_view text, char separator, std::size_t position) {
  for (; position > 0; --position) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) return {};
    text.remove_prefix(at + 1);
  }
  return text.substr(0, text.find(separator));
}

/// @param line_start "\nkey=".
std::string_view payload_value(std::string_view sealed, std::string_view line_start) {
  const std::size_t at = sealed.find(line_start);
  if (at == std::string_view::npos) return {};
  return piece_at(sealed.substr(at + line_start.size()), '\n', 0);
}

/// @param field Repetitions of an HL7 CX. Visit and account numbers are not the patient's.
bool field_lists(std::string_view field, std::string_view number) {
  while (!field.empty()) {
    const std::string_view id = piece_at(field, '~', 0), type = piece_at(id, '^', 4);
    if (piece_at(id, '^', 0) == number && type != "VN" && type != "AN") return true;
    field.remove_prefix(std::min(field.size(), id.size() + 1));
  }
  return false;
}

identity::Match compare_in(const State& state, const identity::Patient& one,
                           const identity::Patient& other) {
  return levels::compares_like_stays(state.scalars().level)
             ? identity::compare(one, other)
             : identity::compare_at_level_11(one, other);
}

}  // namespace

std::string_view patient_number_in(std::string_view sealed) {
  return payload_value(sealed, "\nid.ipp=");
}

std::string_view birth_date_in(std::string_view sealed) {
  return payload_value(sealed, "\nid.birth_date=").substr(0, 8);
}

bool lists_patient_number(std::string_view sealed, std::string_view number) {
  return !number.empty() &&
         (patient_number_in(sealed) == number ||
          field_lists(piece_at(payload_value(sealed, "\npid="), '|', 3), number) ||
          field_lists(payload_value(sealed, "\nid.former="), number));
}

identity::Match match_of(const State& state, std::string_view exam_payload, std::string_view sealed,
                         bool shares_order) {
  if (!levels::compares_identities(state.scalars().level))
    return replay::is_patient_of(exam_payload, sealed) ? identity::Match::same
                                                       : identity::Match::other;
  const std::string_view order = shares_order ? "shared" : "";
  return compare_in(state, identity::patient_of({}, exam_payload, order),
                    identity::patient_of({}, sealed, order));
}

identity::Match match_of_prior(const State& state, const Exam& exam, std::string_view sealed) {
  using enum identity::Match;
  const identity::Match match = match_of(state, exam.request.sealed, sealed);
  if (lacks_hospital(state, sealed)) return match == same ? possibly : other;
  if (levels::compares_identities(state.scalars().level)) return match;
  return replay::is_same_birth_date(exam.request.sealed, sealed) ? match : other;
}

bool keeps_patient_of(const State& state, const Exam& exam, const Study& linked) {
  return lists_patient_number(exam.request.sealed, patient_number_in(linked.sealed)) ||
         match_of(state, exam.request.sealed, linked.sealed, true) == identity::Match::same;
}

bool lacks_hospital(const State& state, std::string_view sealed) {
  return levels::compares_identities(state.scalars().level) &&
         sealed.ends_with(unknown_hospital_line);
}

bool are_two_patients(const State& state, const Request& one, const Request& other) {
  const bool has_other_key = is_another(one.patient_key, other.patient_key);
  if (!levels::compares_identities(state.scalars().level)) return has_other_key;
  const auto a = identity::patient_of({}, one.sealed, "shared"),
             b = identity::patient_of({}, other.sealed, "shared");
  const identity::Match match = compare_in(state, a, b);
  if (has_other_key) return match != identity::Match::same || a.who.ipp == b.who.ipp;
  return match == identity::Match::other && identity::has_real_name(a.who) &&
         identity::has_real_name(b.who);
}

}  // namespace vigie::room
