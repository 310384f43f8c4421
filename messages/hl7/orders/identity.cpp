#include "messages/hl7/orders/identity.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view rpps_root = "1.2.250.1.71.4.2.1";

int number(std::string_view digits) { return support::parse_number<int>(digits).value_or(0); }

/// .8 NIR and .9 NIA; .10 (test) and .11 (demonstration) only in a training federation.
bool is_ins(std::string_view authority, FederationMode federation) {
  if (authority.substr(0, ins_root.size()) != ins_root) {
    return false;
  }
  const std::string_view kind = authority.substr(ins_root.size());
  const bool training = federation == FederationMode::training && (kind == "10" || kind == "11");
  return kind == "8" || kind == "9" || training;
}

bool is_date(std::string_view year, std::string_view month, std::string_view day) {
  const bool are_digits =
      support::all_digits(year) && support::all_digits(month) && support::all_digits(day);
  return are_digits && year.size() == 4 && year >= "1850" && year < "2200" && month.size() <= 2 &&
         number(month) >= 1 && number(month) <= 12 && day.size() <= 2 && number(day) >= 1 &&
         number(day) <= 31;
}

/// YYYYMMDD, also of what people and some systems write: 4/3/2025, 04032025, 2025-03-04.
std::string date_of(std::string_view written) {
  constexpr std::size_t parts_max = 3;
  std::string slashed(written);
  std::replace_if(slashed.begin(), slashed.end(), [](char c) { return c == '-' || c == '.'; }, '/');
  std::vector<std::string_view> parts = split(slashed, '/', parts_max);
  const bool is_joined = parts.size() == 1 && written.size() == 8;
  if (is_joined && !is_date(written.substr(0, 4), written.substr(4, 2), written.substr(6))) {
    parts = {written.substr(0, 2), written.substr(2, 2), written.substr(4)};
  }
  if (parts.size() != parts_max) {
    return std::string(written);
  }
  if (!is_date(parts[0], parts[1], parts[2])) {
    std::swap(parts[0], parts[2]);
  }
  if (!is_date(parts[0], parts[1], parts[2])) {
    std::swap(parts[1], parts[2]);  // the month first
  }
  const auto two_digits = [](std::string_view part) {
    return (part.size() == 1 ? "0" : "") + std::string(part);
  };
  return is_date(parts[0], parts[1], parts[2])
             ? std::string(parts[0]) + two_digits(parts[1]) + two_digits(parts[2])
             : std::string(written);
}

/// PID-32 repeats: VALI, PROV, VIDE, DOUT, FICT...
bool is_validated(const Group& group) {
  bool validated = false;
  for (const std::string_view status : group.message->repetitions(group.pid, 32)) {
    const std::string code = group.message->part(status, 1);
    if (code == "DOUT" || code == "FICT") {
      return false;
    }
    validated = validated || code == "VALI";
  }
  return validated;
}

std::string qualified_ins(const Group& group) {
  for (const std::string_view id : group.message->repetitions(group.pid, 3)) {
    if (is_ins(group.message->part(id, 4, 2), group.feed->federation)) {
      return group.message->part(id, 1);
    }
  }
  return {};
}

/// PID-5 by XPN-7: L is the birth name, D the one in use; without a type, the one in use.
void read_names(const Group& group, Identity& out) {
  const Message& message = *group.message;
  for (const std::string_view name : message.repetitions(group.pid, 5)) {
    const std::string type = message.part(name, 7);
    std::string& family = type == "L" ? out.birth_name : out.usual_name;
    if (family.empty()) {
      family = message.part(name, 1);
    }
    if (out.given.empty() || type == "L") {
      const std::string given = message.part(name, 2);
      out.given = given.empty() ? out.given : given;
    }
  }
}

std::string joined(const Message& message, const std::vector<std::string_view>& repetitions) {
  std::string out;
  for (const std::string_view repetition : repetitions) {
    const std::string code = message.part(repetition, 1);
    if (!code.empty()) {
      out += (out.empty() ? "" : " ") + code;
    }
  }
  return out;
}

/// How surely a CX is the hospital's own number of the patient; 0: it is none. A regional number is
/// of type PI too, so the hospital's name as authority comes first. MR is what PI is in France.
int rank_of_number(const Group& group, std::string_view id) {
  const std::string type = group.message->part(id, 5);
  const std::string authority = group.message->part(id, 4);
  const NumberKind kind = kind_of_number(type, authority, group.message->part(id, 4, 2));
  if (kind == NumberKind::national) {
    return 0;
  }
  const auto& hospitals = group.feed->establishments;
  const bool own = !authority.empty() &&
                   std::any_of(hospitals.begin(), hospitals.end(), [&](const auto& hospital) {
                     return answers_to(hospital, authority);
                   });
  return 8 * static_cast<int>(kind) + (own ? 4 : 0) + (type == "PI" ? 2 : type == "MR" ? 1 : 0);
}

Found best_number(const Group& group, const Segment* segment, int field) {
  Found out{{}, std::string(segment->name) + "-" + std::to_string(field) + ".1"};
  int best = 0;
  for (const std::string_view id : group.message->repetitions(segment, field)) {
    std::string value = group.message->part(id, 1);
    const int rank = value.empty() ? 0 : rank_of_number(group, id);
    if (rank > best) {
      best = rank;
      out.value = std::move(value);
    }
  }
  return out;
}

/// XTN as a person dials it: XTN-12 > XTN-1 > XTN-5 to 7. Empty for what nobody can ring.
Found number_of(const Group& group, std::string_view phone) {
  const auto part = [&](int component) { return group.message->part(phone, component); };
  if (is_no_phone(part(1)) || is_no_phone(part(2)) || is_no_phone(part(3))) {
    return {};
  }
  for (const int component : {12, 1}) {
    if (std::string value = part(component); !value.empty()) {
      return {std::move(value), std::to_string(component)};
    }
  }
  if (part(7).empty()) {
    return {};
  }
  const std::string country = part(5).empty() || part(5).front() == '+' ? part(5) : "+" + part(5);
  return {support::join_filled({country, part(6), part(7)}, " "), "7"};
}

}  // namespace

Found patient_number(const Group& group, const Segment* segment, int field) {
  if (segment == nullptr) {
    return {};
  }
  const bool is_prior = segment->name == "MRG";
  return first_of({best_number(group, segment, field),
                   best_number(group, segment, is_prior ? 4 : 2),
                   best_number(group, segment, is_prior ? 2 : 4)});
}

Identity identity_of(const Group& group) {
  Identity out;
  if (group.pid != nullptr) {
    read_names(group, out);
    out.birth_date = date_of(group.text(group.pid, 7));
    out.sex = group.text(group.pid, 8);
    out.ipp = patient_number(group, group.pid, 3).value;
    out.status = joined(*group.message, group.message->repetitions(group.pid, 32));
    out.validated = is_validated(group);
    out.ins = out.validated ? qualified_ins(group) : std::string{};
  }
  out.visit = first_of({group.at(group.pv1, 19), group.at(group.pid, 18)}).value;
  return out;
}

int age_years(std::string_view birth_date, Day today) {
  const std::size_t digits =
      std::min(birth_date.find_first_not_of("0123456789"), birth_date.size());
  if (digits < 4) {
    return -1;
  }
  const int year = number(birth_date.substr(0, 4));
  const int month = digits >= 6 ? number(birth_date.substr(4, 2)) : 0;
  const int day = digits >= 8 ? number(birth_date.substr(6, 2)) : 0;
  int years = today.year - year;
  if (month > today.month || (month == today.month && day > today.day)) {
    --years;
  }
  return years < 0 || years > 130 || month > 12 || day > 31 ? -1 : years;
}

AgeClass age_class(int years) {
  if (years < 0) {
    return AgeClass::unknown;
  }
  if (years < infant_below_years) {
    return AgeClass::infant;
  }
  return years < adult_from_years ? AgeClass::child : AgeClass::adult;
}

Clinician clinician_of(const Group& group, const Segment* segment, int field) {
  Clinician out;
  out.family = group.text(segment, field, 2);
  out.given = group.text(segment, field, 3);
  const std::string id = group.text(segment, field, 1);
  const std::string type = group.text(segment, field, 13);
  const bool untyped = type.empty() && group.text(segment, field, 9, 2) == rpps_root;
  if (id.empty() || !support::all_digits(id) || !(type == "RPPS" || type == "IDNPS" || untyped)) {
    return out;
  }
  if (id.size() == 11) {
    out.rpps = id;
  } else if (id.size() == 12 && id[0] == '8') {
    out.rpps = id.substr(1);
  }
  return out;
}

Clinician requester_of(const Group& group, std::string& source) {
  const std::array<std::pair<const Segment*, int>, 3> places = {
      {{group.orc, 12}, {group.obr, 16}, {group.pv1, 7}}};
  for (const auto& [segment, field] : places) {
    if (segment != nullptr && !segment->field(field).empty()) {
      Clinician found = clinician_of(group, segment, field);
      if (found != Clinician{} || !group.text(segment, field, 1).empty()) {
        source = std::string(segment->name) + "-" + std::to_string(field);
        return found;
      }
    }
  }
  return {};
}

bool is_no_phone(std::string_view text) {
  constexpr std::string_view kinds[] = {"FX", "FAX", "TELECOP", "INTERNET", "X 400"};
  const std::string words = capitals(text);
  return std::ranges::any_of(kinds, [&](auto kind) { return words.starts_with(kind); });
}

Found callback_phone(const Group& group) {
  for (const auto& [segment, field] : {std::pair{group.orc, 14}, std::pair{group.obr, 17}}) {
    for (const std::string_view phone : group.message->repetitions(segment, field)) {
      if (Found number = number_of(group, phone)) {
        number.source =
            std::string(segment->name) + "-" + std::to_string(field) + "." + number.source;
        return number;
      }
    }
  }
  return {group.feed->callback_phone, "feed"};
}

bool empties_phone(const Group& group) { return is_null(group.orc, 14) || is_null(group.obr, 17); }

}  // namespace vigie::hl7
