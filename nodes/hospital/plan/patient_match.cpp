#include "nodes/hospital/plan/patient_match.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "nodes/hospital/payload_edits.hpp"

namespace vigie::hospital {
namespace {

using PatientNumbers = std::vector<hl7::PatientNumber>;

bool have_equal_digits(const PatientNumbers& one, const PatientNumbers& other) {
  return std::find_first_of(one.begin(), one.end(), other.begin(), other.end(),
                            [](const auto& a, const auto& b) { return a.number == b.number; }) !=
         one.end();
}

bool authorities_differ(const PatientNumbers& one, const PatientNumbers& other) {
  return have_equal_digits(one, other) && !hl7::may_share_number(one, other);
}

/// CX-5 of the number by which the patient is known.
std::string_view type_of_number(const hl7::Sealed& sealed) {
  constexpr std::size_t numbers_max = 64;
  std::string_view best;
  auto best_kind = hl7::NumberKind::national;
  for (const std::string_view id : hl7::split(hl7::number_field(sealed.pid), '~', numbers_max)) {
    const std::string_view type = hl7::piece(id, '^', 5);
    const hl7::NumberKind kind = hl7::kind_of_number(type, {}, {});
    if (hl7::piece(id, '^', 1) != sealed.identity.ipp || kind <= best_kind) continue;
    best = type;
    best_kind = kind;
  }
  return best;
}

/// A number without a type may be of any kind but that of a stay.
bool kinds_differ(const hl7::Sealed& one, const hl7::Sealed& other) {
  const std::string_view a = type_of_number(one), b = type_of_number(other);
  const auto kind = [](std::string_view type) {
    return std::min(hl7::kind_of_number(type, {}, {}), hl7::NumberKind::local_name);
  };
  const bool has_stay = kind(a) == hl7::NumberKind::stay || kind(b) == hl7::NumberKind::stay;
  return kind(a) != kind(b) && (has_stay || (!a.empty() && !b.empty()));
}

std::string account_number_of(const hl7::Sealed& sealed) {
  constexpr int account_piece = 19;  // PID-18
  return std::string(hl7::piece(hl7::piece(sealed.pid, '|', account_piece), '^', 1));
}

Successor successor_from(const Request& request) {
  return {request.patient_key, request.age_class, identity_only(request.sealed)};
}

}  // namespace

bool identities_agree(const hl7::Identity& one, const hl7::Identity& other) {
  const bool has_same_birth = !one.birth_date.empty() && one.birth_date == other.birth_date;
  return hl7::has_real_name(one) && hl7::has_real_name(other) &&
         (has_same_birth || hl7::is_same_name(one, other));
}

bool is_among(const hl7::Order& order, const std::vector<hl7::PatientNumber>& numbers) {
  auto own = hl7::patient_numbers(hl7::unsealed(order.request.sealed));
  std::erase_if(own, [&](const auto& one) { return one.number != order.patient_number; });
  return hl7::may_share_number(own, numbers);
}

bool is_other_sex(const hl7::Identity& one, const hl7::Identity& other) {
  return (one.sex == "M" && other.sex == "F") || (one.sex == "F" && other.sex == "M");
}

bool is_other_stay(const hl7::Identity& one, const hl7::Identity& other) {
  return !one.visit.empty() && !other.visit.empty() && one.visit != other.visit;
}

std::vector<std::string> stays_named_in(const hl7::Order& record) {
  const hl7::Sealed said = hl7::unsealed(record.request.sealed);
  std::vector<std::string> stays = {said.identity.visit, account_number_of(said)};
  if (record.moved) {
    stays = record.moved->visits;
    stays.insert(stays.end(), record.moved->accounts.begin(), record.moved->accounts.end());
  }
  std::erase(stays, "");
  stays.erase(std::unique(stays.begin(), stays.end()), stays.end());
  return stays;
}

bool is_known_by_stay(const Exam& exam, const hl7::Order& record) {
  const Request& known = exam.request;
  if (known.patient_key || known.establishment != record.request.establishment ||
      !hl7::is_about_patient(record.action))
    return false;
  const hl7::Sealed payload = hl7::unsealed(known.sealed);
  return std::ranges::any_of(stays_named_in(record), [&](const std::string& stay) {
    return stay == payload.identity.visit || stay == account_number_of(payload);
  });
}

RecordMatch match_record(const hl7::Order& record, const Exam& exam) {
  const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
  const hl7::Sealed said = hl7::unsealed(record.request.sealed);
  const PatientNumbers numbers = hl7::patient_numbers(known);
  const bool are_two = hl7::are_two_people(known.identity, said.identity);
  const bool has_ins = shares_ins(exam.request, record.request);
  if (!has_ins && is_known_by_stay(exam, record)) {
    if (record.moved) return RecordMatch::same;
    return are_two ? RecordMatch::doubtful : RecordMatch::context_only;
  }
  if (has_ins && !have_equal_digits(numbers, record.numbers)) {
    if (are_two) return RecordMatch::doubtful;
    const bool drops_number = record.patient_number.empty() && !known.identity.ipp.empty();
    return drops_number || record.moved ? RecordMatch::context_only : RecordMatch::same;
  }
  if (!hl7::is_of_record(record, exam)) return RecordMatch::other;
  // The type of the number in MRG is not known: a merge may name whoever was unnamed under it.
  const bool compares_kinds = known.identity.ipp == said.identity.ipp || are_two;
  const bool conflicts =
      authorities_differ(numbers, record.numbers) || (compares_kinds && kinds_differ(known, said));
  if (!conflicts) return RecordMatch::same;
  if (are_two) return RecordMatch::other;
  return has_ins || identities_agree(known.identity, said.identity) ? RecordMatch::same
                                                                    : RecordMatch::doubtful;
}

bool numbers_conflict(const hl7::Sealed& one, const hl7::Sealed& other) {
  return authorities_differ(hl7::patient_numbers(one), hl7::patient_numbers(other)) ||
         (one.identity.ipp == other.identity.ipp && kinds_differ(one, other));
}

bool shares_ins(const Request& one, const Request& other) {
  if (one.establishment != other.establishment) return false;
  const std::string ins = hl7::ins_number(hl7::unsealed(one.sealed));
  return !ins.empty() && ins == hl7::ins_number(hl7::unsealed(other.sealed));
}

std::string indexed_by_ins(const std::string& sealed) {
  hl7::Sealed opened = hl7::unsealed(sealed);
  const std::string ins = hl7::ins_number(opened);
  if (ins.empty() || !opened.former.empty()) return sealed;
  opened.former = hl7::ins_index_entry(ins);
  return hl7::seal_or(std::move(opened), sealed);
}

bool is_surely_same_patient(const Request& one, const Request& other) {
  if (one.establishment != other.establishment) return false;
  const hl7::Sealed a = hl7::unsealed(one.sealed), b = hl7::unsealed(other.sealed);
  if (!hl7::is_same_patient(hl7::patient_in(one, a), hl7::patient_in(other, b))) return false;
  if (numbers_conflict(a, b)) return false;
  if (hl7::is_under(one.key, other.key)) return true;
  const bool has_number = hl7::may_share_number(hl7::patient_numbers(a), hl7::patient_numbers(b)) ||
                          shares_ins(one, other);
  return has_number && identities_agree(a.identity, b.identity);
}

bool had_number_of(const Exam& exam, const hl7::Order& order) {
  const Request& known = exam.request;
  return !exam.parent && known.establishment == order.request.establishment &&
         known.patient_key != order.request.patient_key &&
         is_among(order, hl7::patient_numbers(hl7::unsealed(known.sealed).former));
}

std::optional<Successor> successor_in(const std::vector<Exam>& renumbered,
                                      const hl7::Order& order) {
  if (renumbered.empty()) return std::nullopt;
  const Exam& newest =
      *std::max_element(renumbered.begin(), renumbered.end(),
                        [](const Exam& a, const Exam& b) { return a.received_at < b.received_at; });
  Successor out = successor_from(newest.request);
  out.has_order = std::any_of(renumbered.begin(), renumbered.end(), [&](const Exam& exam) {
    return hl7::has_number_of(exam.request.key, order.request.key);
  });
  return out;
}

bool follow_merge(const Successor& successor, Request& request) {
  const hl7::Identity said = hl7::unsealed(request.sealed).identity;
  hl7::Identity now = hl7::unsealed(successor.record).identity;
  now.visit = successor.visit;
  if (said.ipp == now.ipp) return true;
  const bool differs =
      is_other_sex(said, now) || (hl7::is_unnamed(said) && is_other_stay(said, now));
  const bool is_theirs = !hl7::are_two_people(said, now) && (successor.has_order || !differs);
  const std::string note =
      "demandé sous le numéro " + said.ipp + ", que l'hôpital a fusionné avec " + now.ipp + " (" +
      patient_in(successor.record) + ")" + (is_theirs ? "" : " : est-ce le même patient ?");
  if (is_theirs) {
    request.sealed = hl7::corrected(request.sealed, successor.record);
    request.patient_key = successor.key;
    if (successor.age_class != AgeClass::unknown) request.age_class = successor.age_class;
  }
  request.sealed = noted(request.sealed, {std::string(hl7::identity_note), note});
  request.flags = request.flags | ExamFlag::identity_provisional;
  return is_theirs;
}

}  // namespace vigie::hospital
