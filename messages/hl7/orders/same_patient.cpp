#include "messages/hl7/orders/same_patient.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

std::string joined(std::string text) {
  std::erase(text, ' ');
  return text;
}

/// Married names, and what one system writes as birth name and another as the usual one.
bool shares_name(const Identity& one, const Identity& other) {
  const auto is = [](const std::string& a, const std::string& b) {
    return !a.empty() && joined(capitals(a)) == joined(capitals(b));
  };
  return is(one.birth_name, other.birth_name) || is(one.birth_name, other.usual_name) ||
         is(one.usual_name, other.birth_name) || is(one.usual_name, other.usual_name);
}

bool may_be_one(const std::string& one, const std::string& other) {
  return one.empty() || other.empty() || capitals(one) == capitals(other);
}
bool is_same_birthday(const Identity& one, const Identity& other) {
  return may_be_one(one.birth_date.substr(0, 8), other.birth_date.substr(0, 8));
}

constexpr std::size_t names_max = 8;

/// "JP", "J P" and "J PIERRE" may all be "JEAN PIERRE": each word of the one is one of the other,
/// or its initial.
bool is_part_of(std::string_view some, std::string_view all) {
  const auto words = split(all, ' ', names_max);
  std::string initials;
  for (const std::string_view word : words) initials += word.substr(0, 1);
  if (initials.size() > 1 && some == initials) return true;
  const auto said = split(some, ' ', names_max);
  return std::all_of(said.begin(), said.end(), [&](std::string_view one) {
    return std::any_of(words.begin(), words.end(), [&](std::string_view other) {
      return one == other || (one.size() == 1 && other.starts_with(one));
    });
  });
}

/// How many letters to change, to add or to leave out.
std::size_t distance(std::string_view one, std::string_view other) {
  std::vector<std::size_t> row(other.size() + 1);
  for (std::size_t i = 0; i < row.size(); ++i) row[i] = i;
  for (const char letter : one) {
    std::size_t diagonal = std::exchange(row[0], row[0] + 1);
    for (std::size_t i = 1; i < row.size(); ++i) {
      const std::size_t changed = diagonal + (other[i - 1] == letter ? 0 : 1);
      diagonal = std::exchange(row[i], std::min({changed, row[i] + 1, row[i - 1] + 1}));
    }
  }
  return row.back();
}

bool may_be_given(const std::string& one, const std::string& other) {
  const std::string a = capitals(one), b = capitals(other);
  return a.empty() || b.empty() || joined(a) == joined(b) || is_part_of(a, b) || is_part_of(b, a);
}

bool shares_given(const Identity& one, const Identity& other) {
  return may_be_given(one.given, other.given) ||
         (shares_name(one, other) &&
          (is_other_given(one.given, other) || is_other_given(other.given, one)));
}

/// "Mohamed" and "Mohammed", of one family and day of birth.
bool is_misspelt(const Identity& one, const Identity& other) {
  constexpr std::size_t letters_min = 5, wrong_max = 2;
  const std::string a = joined(capitals(one.given)), b = joined(capitals(other.given));
  return std::min(a.size(), b.size()) >= letters_min && a[0] == b[0] &&
         distance(a, b) <= wrong_max && shares_name(one, other) && !one.birth_date.empty() &&
         is_same_birthday(one, other);
}

/// Family and given name changed places.
bool is_swapped(const Identity& one, const Identity& other) {
  const auto family = [](const Identity& who) {
    return capitals(who.birth_name.empty() ? who.usual_name : who.birth_name);
  };
  return !family(one).empty() && family(one) == capitals(other.given) &&
         family(other) == capitals(one.given);
}

/// Mother and child: no slip of the pen.
bool are_generations(const Identity& one, const Identity& other) {
  constexpr int years_min = 12;
  const auto year = [](const Identity& who) {
    if (who.birth_date.size() < 4) return 0;
    return support::parse_number<int>(who.birth_date.substr(0, 4)).value_or(0);
  };
  const int a = year(one), b = year(other);
  return a > 0 && b > 0 && std::max(a, b) - std::min(a, b) >= years_min;
}

/// Have two patients a number in common? `perhaps`: who gave it is left out, or written otherwise.
enum class Shared : std::uint8_t { no, perhaps, surely };

/// Of two equal numbers. OIDs are compared with OIDs, names with names.
Shared compare_givers(const PatientNumber& one, const PatientNumber& other) {
  for (const auto part : {&PatientNumber::oid, &PatientNumber::authority}) {
    if (!(one.*part).empty() && !(other.*part).empty()) {
      return same_text(one.*part, other.*part) ? Shared::surely : Shared::no;
    }
  }
  const auto names_none = [](const PatientNumber& n) {
    return n.oid.empty() && n.authority.empty();
  };
  return names_none(one) && names_none(other) ? Shared::surely : Shared::perhaps;
}

Shared share_number(const std::vector<PatientNumber>& one,
                    const std::vector<PatientNumber>& other) {
  Shared best = Shared::no;
  for (const PatientNumber& a : one) {
    for (const PatientNumber& b : other) {
      if (a.number == b.number) best = std::max(best, compare_givers(a, b));
    }
  }
  return best;
}

constexpr std::string_view ins_index_mark = "^INS ";

std::string_view ins_among(std::string_view numbers) {
  constexpr std::size_t numbers_max = 64;
  for (const std::string_view id : split(numbers, '~', numbers_max)) {
    if (id.starts_with(ins_index_mark)) return id.substr(ins_index_mark.size());
    const std::string_view number = piece(id, '^', 1), authority = piece(id, '^', 4);
    const bool is_national = piece(authority, '&', 2).starts_with(ins_root) ||
                             authority.starts_with("ASIP-SANTE-INS") ||
                             piece(id, '^', 5).starts_with("INS");
    if (is_national && !number.empty() && number != "\"\"") return number;
  }
  return {};
}

}  // namespace

std::string_view without_leading_zeros(std::string_view number) {
  return number.substr(std::min(number.find_first_not_of('0'), number.size()));
}

Patient patient_in(const Request& request, const Sealed& sealed) {
  return {request.patient_key, sealed.identity, patient_numbers(sealed)};
}

bool is_other_given(const std::string& given, const Identity& who) {
  return !may_be_given(given, who.given) &&
         std::ranges::any_of(who.other_given, [&](const std::string& names) {
           return is_part_of(capitals(given), capitals(names));
         });
}

bool is_same_name(const Identity& one, const Identity& other) {
  return shares_name(one, other) && shares_given(one, other) && is_same_birthday(one, other);
}

bool is_name_unchanged(const Identity& one, const Identity& other) {
  const auto has_only_given = [](const Identity& who) {
    return who.birth_name.empty() && who.usual_name.empty() && !who.given.empty();
  };
  if (!has_only_given(one) || !has_only_given(other)) return is_same_name(one, other);
  return may_be_given(one.given, other.given) && is_same_birthday(one, other);
}

bool is_unnamed(const Identity& who) {
  constexpr std::string_view words[] = {"INCONNU", "INCONNUE",   "UNKNOWN", "ANONYME",  "IDENTITE",
                                        "SANS",    "PROVISOIRE", "TRAUMA",  "VICTIME",  "PATIENT",
                                        "HOMME",   "FEMME",      "URGENCE", "URGENCES", "DOE",
                                        "X",       "XX",         "XXX",     "NN"};
  constexpr std::string_view statuses[] = {"FICT"};  // PID-32; most who are named are PROV
  const auto has_one = [](const std::string& text, const auto& known) {
    const auto said = split(text, ' ', names_max);
    return std::find_first_of(said.begin(), said.end(), std::begin(known), std::end(known)) !=
           said.end();
  };
  return has_one(capitals(who.birth_name), words) || has_one(capitals(who.usual_name), words) ||
         has_one(capitals(who.given), words) || has_one(who.status, statuses);
}

bool are_two_people(const Identity& one, const Identity& other) {
  if (!has_real_name(one) || !has_real_name(other)) return false;
  if (are_generations(one, other)) return true;
  if (is_swapped(one, other) || is_misspelt(one, other)) return false;
  const bool is_whole = capitals(one.given) == capitals(other.given);
  return !shares_given(one, other) ||
         (!is_same_birthday(one, other) && (!is_whole || !shares_name(one, other)));
}

bool is_same_patient(const Patient& one, const Patient& other) {
  if (are_two_people(one.who, other.who)) return false;
  const bool are_numbered = one.key && other.key;
  if (are_numbered && one.key == other.key) return true;
  if (share_number(one.numbers, other.numbers) == Shared::surely) return true;
  if (!one.who.ipp.empty() && !other.who.ipp.empty()) {
    const bool may_be_padded =
        is_same_name(one.who, other.who) || !has_name(one.who) || !has_name(other.who);
    return one.who.ipp == other.who.ipp ||
           (may_be_padded &&
            without_leading_zeros(one.who.ipp) == without_leading_zeros(other.who.ipp));
  }
  if (!has_name(one.who) || !has_name(other.who)) return !are_numbered;
  return is_same_name(one.who, other.who);
}

bool may_share_number(const std::vector<PatientNumber>& one,
                      const std::vector<PatientNumber>& other) {
  return share_number(one, other) != Shared::no;
}

bool is_of_record(const Order& record, const Exam& exam) {
  const Patient patient = patient_in(record.request, unsealed(record.request.sealed));
  const Patient known = patient_in(exam.request, unsealed(exam.request.sealed));
  const bool is_there = exam.request.establishment == record.request.establishment;
  const bool has_several = patient.numbers.size() > 1 || record.numbers.size() > 2;
  if (!has_several && (is_there || is_same_name(known.who, patient.who))) return true;
  const Shared shared =
      known.numbers.empty() ? Shared::perhaps : share_number(known.numbers, record.numbers);
  // A mother's number beside her child's own. Under their own, the record may name them anew.
  const bool is_beside =
      known.who.ipp != patient.who.ipp && known.who.ipp != record.prior_patient_number;
  if (is_beside && are_two_people(known.who, patient.who)) return false;
  const bool may_be_theirs =
      shares_name(known.who, patient.who) || is_same_birthday(known.who, patient.who);
  return shared == Shared::surely || (shared == Shared::perhaps && may_be_theirs);
}

std::string ins_number(const Sealed& sealed) {
  const std::string_view current = ins_among(piece(sealed.pid, '|', 4));
  return std::string(current.empty() ? ins_among(sealed.former) : current);
}

std::string ins_index_entry(std::string_view ins) {
  return std::string(ins_index_mark).append(ins);
}

}  // namespace vigie::hl7
