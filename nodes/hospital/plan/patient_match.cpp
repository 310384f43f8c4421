#include "nodes/hospital/plan/patient_match.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "nodes/hospital/payload_edits.hpp"

namespace vigie::hospital {
namespace {

std::string account_number_of(const hl7::Sealed& sealed) {
  constexpr int account_piece = 19;  // PID-18
  return std::string(hl7::piece(hl7::piece(sealed.pid, '|', account_piece), '^', 1));
}

bool is_of_named_stay(const hl7::Sealed& payload, const hl7::Order& record) {
  return std::ranges::any_of(stays_named_in(record), [&](const std::string& stay) {
    return stay == payload.identity.visit || stay == account_number_of(payload);
  });
}

Successor successor_from(const Request& request) {
  return {request.patient_key, request.age_class, identity_only(request.sealed)};
}

}  // namespace

identity::Match compare_patients(const Request& one, const Request& other) {
  const std::string order = hl7::is_under(one.key, other.key) ? one.key.number : "";
  return identity::compare(patient_of(one, order), patient_of(other, order));
}

bool is_among(const hl7::Order& order, const std::vector<hl7::PatientNumber>& numbers) {
  identity::Patient merged;
  merged.former_numbers = numbers;
  return compare_numbers(patient_of(order.request), merged) == identity::Numbers::own;
}

identity::Match match_prior(const hl7::Order& order, const Exam& exam) {
  if (order.prior.pid.empty() || exam.request.establishment != order.request.establishment)
    return identity::Match::other;
  return match_prior(order, hl7::unsealed(exam.request.sealed));
}

identity::Match match_prior(const hl7::Order& order, const hl7::Sealed& payload) {
  using identity::Match, identity::Numbers;
  const identity::Patient known = patient_of(payload), incoming = patient_of(order.request);
  if (order.prior.pid.empty() || chart_number(known).empty()) return Match::other;
  identity::Patient prior = patient_of(order.prior);
  const auto is_apart = [&](const std::string& number) {
    return !number.empty() && !known.who.ipp.empty() && number != known.who.ipp;
  };
  const Numbers numbers = compare_numbers(known, prior);
  const Numbers with_new = compare_numbers(known, incoming);
  if (is_apart(prior.who.ipp)) return Match::other;
  if (order.changes_only_ins) {  // the INS may have been another person's, who keeps it
    if (known.ins != prior.ins || known.ins.empty()) return Match::other;
    const bool conflicts =
        with_new != Numbers::own && compare_names(known, incoming) == identity::Names::conflicting;
    if (is_apart(incoming.who.ipp)) return conflicts ? Match::other : Match::possibly;
    return conflicts ? Match::possibly : Match::same;
  }
  if (numbers >= Numbers::ins) return Match::same;
  // With no kind of number in common, the stay and the names remain. An INS outlasts a merge.
  const bool keeps_ins = known.who.ipp.empty() && incoming.ins.empty() && !order.moved;
  if (numbers != Numbers::none || with_new >= Numbers::ins || keeps_ins) return Match::other;
  if (is_of_named_stay(payload, order)) return order.moved ? Match::same : Match::possibly;
  prior = identity::patient_from(incoming.who, {}, {}, {});
  prior.who.ipp.clear();
  return std::min(identity::compare(known, prior), Match::possibly);
}

Moves moves_with(const hl7::MovedStay& stay, const hl7::Sealed& payload) {
  const identity::Stay own = stay_of(payload);
  const auto compare = [](const std::vector<std::string>& incoming, std::string_view number) {
    if (incoming.empty() || number.empty()) return Moves::perhaps;
    return std::ranges::contains(incoming, number) ? Moves::yes : Moves::no;
  };
  const Moves by_account = compare(stay.accounts, own.account);
  const Moves by_visit = compare(stay.visits, own.visit);
  if (stay.is_visit && by_visit != Moves::perhaps) return by_visit;
  if (by_account == Moves::no ||
      (by_account == Moves::yes && (!stay.is_visit || stay.visits.empty()))) {
    return by_account;
  }
  // Many hospitals have one number for account and visit, and write it in either place.
  const bool has_number = by_visit == Moves::yes ||
                          compare(stay.accounts, payload.identity.visit) == Moves::yes ||
                          compare(stay.visits, payload.identity.visit) == Moves::yes;
  return has_number ? Moves::yes : Moves::perhaps;
}

std::vector<std::string> stays_named_in(const hl7::Order& record) {
  const hl7::Sealed incoming = hl7::unsealed(record.request.sealed);
  std::vector<std::string> stays = {incoming.identity.visit, account_number_of(incoming)};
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
  return is_of_named_stay(hl7::unsealed(known.sealed), record);
}

bool is_found_by_ins(const Exam& exam, const hl7::Order& order) {
  const identity::Patient known = patient_of(exam.request), incoming = patient_of(order.request);
  return known.hospital == incoming.hospital && !known.ins.empty() && known.ins == incoming.ins;
}

std::string indexed_by_ins(const std::string& sealed) {
  hl7::Sealed opened = hl7::unsealed(sealed);
  const std::string ins = hl7::ins_number(opened);
  if (ins.empty() || !opened.former.empty()) return sealed;
  opened.former = hl7::ins_index_entry(ins);
  return hl7::seal_or(std::move(opened), sealed);
}

bool had_number_of(const Exam& exam, const hl7::Order& order) {
  const Request& known = exam.request;
  // An order with only an INS lists its patient's current number there.
  if (!known.patient_key) return false;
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

hl7::Order forwarded_merge(hl7::Order message, const std::optional<Successor>& successor) {
  const std::string& prior = message.prior_patient_number;
  if (!successor || prior.empty() || prior == message.patient_number || message.moved)
    return message;
  const identity::Patient last = identity::patient_of({}, successor->record);
  if (last.who.ipp.empty() || last.who.ipp == prior) return message;  // it undoes that merge
  hl7::Sealed incoming = hl7::unsealed(hl7::corrected(message.request.sealed, successor->record));
  incoming.context = hl7::unsealed(message.request.sealed).context;
  message.request.sealed = hl7::seal_or(std::move(incoming), message.request.sealed);
  message.request.patient_key = successor->key;
  message.patient_number = last.who.ipp;
  return message;
}

bool follow_merge(const Successor& successor, Request& request) {
  const identity::Patient ordered =
      patient_of(request, successor.has_order ? request.key.number : "");
  identity::Patient merged =
      identity::patient_of(ordered.hospital, successor.record, ordered.order);
  const hl7::Identity &incoming = ordered.who, &now = merged.who;
  const std::string from = chart_number(ordered), to = chart_number(merged);
  if (from == to) return true;
  if (incoming.ipp.empty()) merged.ins = ordered.ins;
  merged.stay = successor.stay;
  merged.who.visit = merged.stay.visit.empty() ? merged.stay.account : merged.stay.visit;
  if (!incoming.ipp.empty()) merged.former_numbers = {{incoming.ipp, {}, {}}};
  const bool is_theirs = hl7::may_change_order(merged, ordered) &&
                         (successor.has_order || !is_other_sex(incoming, now));
  const auto note =
      hl7::remark_item(is_theirs ? hl7::Remark::merged_number : hl7::Remark::doubtful_merge, from,
                       to, patient_in(successor.record));
  if (is_theirs) {
    request.sealed = hl7::corrected(request.sealed, successor.record);
    request.patient_key = successor.key;
    if (successor.age_class != AgeClass::unknown) request.age_class = successor.age_class;
  }
  request.sealed = noted(request.sealed, note);
  if (!is_theirs) request.sealed = with_proposed(request.sealed, successor.record);
  request.flags = request.flags | ExamFlag::identity_provisional;
  return is_theirs;
}

bool is_other_person(const hl7::Sealed& before, const hl7::Sealed& after) {
  const identity::Names names = compare_names(before.identity, after.identity);
  if (names != identity::Names::doubtful) return names == identity::Names::conflicting;
  const std::string known = hl7::ins_number(before), now = hl7::ins_number(after);
  return has_real_name(before.identity) && !known.empty() && !now.empty() && known != now;
}

}  // namespace vigie::hospital
