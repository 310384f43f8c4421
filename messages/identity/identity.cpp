#include "messages/identity/identity.hpp"

#include <algorithm>
#include <utility>

#include "messages/identity/fields.hpp"
#include "messages/support/text.hpp"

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

std::string stay_number(std::string_view segment, int field) {
  const std::string_view value = piece_of(segment, '|', field + 1);
  const std::string number(support::trim(value.substr(0, value.find_first_of("^~&"))));
  return number == "\"\"" ? "" : number;
}

Patient with_visit(Patient patient, const std::string& visit) {
  patient.who.visit = visit;
  for (Identity& former : patient.former_names) former.visit = visit;
  return patient;
}

}  // namespace

Stay stay_from(const Identity& who, std::string_view pid, std::string_view pv1) {
  if (who.visit.empty()) return {};
  Stay stay{stay_number(pv1, 19), stay_number(pid, 18)};
  if (stay.visit.empty() && who.visit != stay.account) stay.visit = who.visit;
  return stay;
}

Stays compare_stays(const Stay& one, const Stay& other) {
  if (!one.visit.empty() && !other.visit.empty())
    return one.visit == other.visit ? Stays::same : Stays::other_visit;
  if (one.account.empty() || other.account.empty()) return Stays::unknown;
  return one.account == other.account ? Stays::same : Stays::other_account;
}

// The table of level 11 still decides, once both patients show it numbers of the same field.
Match compare(const Patient& one, const Patient& other) {
  if (one.who.visit.empty() || other.who.visit.empty()) return compare_at_level_11(one, other);
  const auto field =
      one.stay.visit.empty() || other.stay.visit.empty() ? &Stay::account : &Stay::visit;
  const Match verdict =
      compare_at_level_11(with_visit(one, one.stay.*field), with_visit(other, other.stay.*field));
  // Some hospitals write one number in either field. That proves nothing, but must hide no hazard.
  const bool may_be_one_number =
      compare_stays(one.stay, other.stay) == Stays::unknown && one.who.visit == other.who.visit;
  if (verdict != Match::other || !may_be_one_number) return verdict;
  return std::min(compare_at_level_11(one, other), Match::possibly);
}

Match compare_for_hazards(const Patient& one, const Patient& other) {
  const Match verdict = compare(one, other);
  if (verdict != Match::other || one.hospital != other.hospital) return verdict;
  if (differ(one.who.ins, other.who.ins)) return Match::other;  // both were checked, as two people
  const bool are_namesakes = compare_names(one, other) == Names::equal &&
                             has_full_identity(one.who) && has_full_identity(other.who);
  return are_namesakes ? Match::possibly : Match::other;
}

Match compare_at_level_11(const Patient& one, const Patient& other) {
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
                     std::string_view former_names, std::string_view pv1) {
  Patient out;
  out.who = std::move(who);
  out.stay = stay_from(out.who, pid, pv1);
  out.former_names = read_former_names(former_names, out.who);
  out.numbers = patient_numbers(number_field(pid));
  // Beside PID-3, PID-2 holds another system's number.
  for (PatientNumber& one : patient_numbers(piece_of(pid, '|', 3))) {
    if (std::ranges::contains(out.numbers, one.number, &PatientNumber::number)) continue;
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
  Patient out = patient_from(std::move(who), pid, value("\nid.former="),
                             value("\nid.former_names="), value("\npv1="));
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
  if (entry.size() > entry_bytes_max || std::ranges::contains(known, entry)) return;
  if (known.size() >= former_names_max) list.erase(known[0].size(), known[1].size() + 1);
  list.append(list.empty() ? "" : "~").append(entry);
}

}  // namespace vigie::identity
