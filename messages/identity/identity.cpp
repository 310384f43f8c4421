#include "messages/identity/identity.hpp"

#include <algorithm>
#include <utility>

#include "messages/identity/fields.hpp"

namespace vigie::identity {
namespace {

constexpr std::size_t former_names_max = 4;
constexpr std::string Identity::* former_name_parts[] = {
    &Identity::birth_name, &Identity::usual_name, &Identity::given,
    &Identity::birth_date, &Identity::sex,        &Identity::status};

std::vector<Identity> read_former_names(std::string_view list, const Identity& now) {
  std::vector<Identity> all;
  for (const std::string_view entry : pieces_of(list, '~', former_names_max)) {
    Identity& who = all.emplace_back();
    int position = 0;
    for (const auto member : former_name_parts) who.*member = piece_of(entry, '^', ++position);
    who.visit = now.visit;
    if (who.birth_date.empty() && has_real_name(who)) who.birth_date = now.birth_date;
  }
  return all;
}

/// A hospital may give one number to all its unidentified patients.
bool is_another_unidentified(const Identity& one, const Identity& other) {
  if (!one.visit.empty() && !other.visit.empty())
    return one.visit != other.visit && (is_unnamed(one) || is_unnamed(other));
  return is_other_sex(one, other) && is_unnamed(one) && is_unnamed(other);
}

}  // namespace

Match compare(const Patient& one, const Patient& other) {
  const Numbers numbers = compare_numbers(one, other);
  if (one.hospital != other.hospital) return Match::other;
  const bool has_births = one.who.birth_date.size() >= 8 && other.who.birth_date.size() >= 8;
  if (numbers == Numbers::different) {
    const bool is_slip =
        has_births && may_be_mistyped(one, other) && compare_names(one, other) == Names::equal;
    return is_slip ? Match::possibly : Match::other;
  }
  const Names names = compare_names(one, other);
  const bool has_order = !one.order.empty() && one.order == other.order;
  const auto same_if = [](bool is_sure) { return is_sure ? Match::same : Match::possibly; };
  if (names == Names::conflicting) return numbers > Numbers::weak ? Match::possibly : Match::other;
  if (names < Names::absent && !has_order && is_another_unidentified(one.who, other.who))
    return Match::other;
  if (numbers == Numbers::none) {
    if (has_order) return same_if(names == Names::equal);
    return names >= Names::similar && has_births ? Match::possibly : Match::other;
  }
  if (differ(one.ins, other.ins)) return same_if(names == Names::equal);
  if (names == Names::similar && !has_order && may_be_twins(one.who, other.who))
    return Match::possibly;
  if (numbers >= Numbers::ins)
    return same_if(names >= (has_order ? Names::unconfirmed : Names::absent));
  // Newborn twins have similar given names, and their mother's number and stay.
  if (names == Names::similar) return same_if(shares_given(one.who, other.who));
  return same_if(names >= (numbers == Numbers::stay ? Names::absent : Names::same_birth));
}

Patient patient_from(Identity who, std::string_view pid, std::string_view former,
                     std::string_view former_names) {
  Patient out;
  out.who = std::move(who);
  out.former_names = read_former_names(former_names, out.who);
  out.numbers = patient_numbers(number_field(pid));
  // Beside PID-3, PID-2 holds another system's number.
  for (PatientNumber& one : patient_numbers(piece_of(pid, '|', 3))) {
    if (std::ranges::count(out.numbers, one.number, &PatientNumber::number) > 0) continue;
    if (one.authority.empty() && one.oid.empty()) one.authority = "PID-2";
    out.numbers.push_back(std::move(one));
  }
  out.former_numbers = patient_numbers(former);
  out.ins = ins_in(pid, former);
  return out;
}

Patient patient_of(EstablishmentId hospital, std::string_view payload, std::string_view order) {
  const auto value = [&](std::string_view mark) {
    const std::size_t at = payload.find(mark);
    return std::string(at == payload.npos ? ""
                                          : piece_of(payload.substr(at + mark.size()), '\n', 1));
  };
  const std::string pid = value("\npid=");
  Identity who{value("\nid.birth_name="), value("\nid.usual_name="), value("\nid.given="),
               value("\nid.birth_date="), value("\nid.sex="),        value("\nid.ipp="),
               value("\nid.ins="),        value("\nid.status="),     value("\nid.visit=")};
  who.other_given = other_given_names(pid, who.given);
  Patient out =
      patient_from(std::move(who), pid, value("\nid.former="), value("\nid.former_names="));
  out.hospital = hospital;
  out.order = order;
  return out;
}

void add_former_name(std::string& list, const Identity& before, const Identity& now) {
  constexpr std::size_t entry_bytes_max = 160;
  if (!has_name(before) && (before.birth_date.empty() || before.birth_date == now.birth_date))
    return;
  if (before == now || is_name_unchanged(before, now)) return;
  std::string entry;
  for (const auto member : former_name_parts) {
    for (const char c : before.*member) entry += c == '^' || c == '~' ? ' ' : c;
    entry += '^';
  }
  const auto known = pieces_of(list, '~');
  if (entry.size() > entry_bytes_max || std::ranges::count(known, entry) > 0) return;
  if (known.size() >= former_names_max) list.erase(known[0].size(), known[1].size() + 1);
  list.append(list.empty() ? "" : "~").append(entry);
}

}  // namespace vigie::identity
