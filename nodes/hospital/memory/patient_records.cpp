#include "nodes/hospital/memory/patient_records.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <tuple>
#include <utility>

#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

using Records = std::vector<hl7::Sealed>;

/// Without those that the patient had before a merge.
std::vector<hl7::PatientNumber> own_numbers(const hl7::Sealed& patient) {
  auto numbers = hl7::patient_numbers(hl7::number_field(patient.pid));
  const std::string& ipp = patient.identity.ipp;
  if (numbers.empty() && !ipp.empty()) numbers.push_back({ipp, {}, {}});
  return numbers;
}

/// One authority has given them two numbers, and neither lists the other's. Newborn twins may have
/// one name, and both list their mother's number.
bool are_numbered_apart(const hl7::Sealed& one, const hl7::Sealed& other) {
  const auto ones = own_numbers(one), others = own_numbers(other);
  const auto a = std::ranges::find(ones, one.identity.ipp, &hl7::PatientNumber::number);
  const auto b = std::ranges::find(others, other.identity.ipp, &hl7::PatientNumber::number);
  return a != ones.end() && b != others.end() && a->authority == b->authority && a->oid == b->oid &&
         hl7::without_leading_zeros(a->number) != hl7::without_leading_zeros(b->number) &&
         !hl7::may_share_number({*a}, others) && !hl7::may_share_number({*b}, ones);
}

/// A further number may be a relative's, so it only counts together with a name. So does a number
/// whose leading zeros were dropped.
bool have_one_number(const hl7::Sealed& one, const hl7::Sealed& other) {
  const bool are_named = hl7::has_name(one.identity) && hl7::has_name(other.identity);
  if (!are_named && one.identity.ipp != other.identity.ipp) return false;
  if (are_numbered_apart(one, other)) return false;
  const auto numbers_of = [&](const hl7::Sealed& patient) {
    auto numbers = own_numbers(patient);
    if (!hl7::is_same_name(one.identity, other.identity)) return numbers;
    for (auto& id : numbers) id.number = std::string(hl7::without_leading_zeros(id.number));
    return numbers;
  };
  return hl7::may_share_number(numbers_of(one), numbers_of(other));
}

/// Links a message that has only the hospital's number to one that has only the INS.
bool share_named_stay(const hl7::Identity& one, const hl7::Identity& other) {
  return one.ipp.empty() != other.ipp.empty() && !one.visit.empty() && one.visit == other.visit &&
         hl7::has_real_name(one) && hl7::has_real_name(other) && hl7::is_same_name(one, other);
}

/// Of two identities under one number.
bool describe_one_person(const hl7::Identity& one, const hl7::Identity& other) {
  if (hl7::are_two_people(one, other)) return false;
  if (!hl7::is_unnamed(one) && !hl7::is_unnamed(other)) {
    return !hl7::has_name(one) || !hl7::has_name(other) || identities_agree(one, other);
  }
  const bool are_unnamed = hl7::is_unnamed(one) && hl7::is_unnamed(other);
  return !one.visit.empty() && one.visit == other.visit && !is_other_sex(one, other) &&
         (!are_unnamed || hl7::is_name_unchanged(one, other));
}

/// The record takes the identity that tells most; one that an ADT message has corrected stays.
void improve_identity(hl7::Sealed& record, const hl7::Sealed& patient) {
  const auto rank = [](const hl7::Sealed& one) {
    return std::tuple(!one.identity.ipp.empty(), hl7::has_real_name(one.identity),
                      static_cast<bool>(one.record_time), one.pid.size());
  };
  const hl7::Sealed said = identity_record(patient);
  // The record keeps an INS that only one of the two has.
  if (record.former.empty()) record.former = said.former;
  if (rank(said) <= rank(record)) return;
  const std::string visit = record.identity.visit;
  record.pid = said.pid;
  record.identity = said.identity;
  if (!visit.empty()) record.identity.visit = visit;
}

void add_history(Facts& history, const hl7::Sealed& record) {
  if (history.empty()) {
    history = record.context;
  } else {
    add_facts(history, current_facts(record.context), unordered_arrival, record);
  }
}

// A record's facts_time and sending_application are those of its newest message. Its order_time is
// that of the newest statement of a hazard, and its provenance that of the last withdrawal.

Arrival arrival_of(const hl7::Order& message, const hl7::Sealed& record,
                   const hl7::TimeReference& time) {
  const auto precedes = [&](const hl7::MessageTime& other) {
    return hl7::is_older(message.time, other, time);
  };
  const hl7::Digest sender = hl7::sender_of(message);
  const auto& withdrawn = record.provenance.senders;
  return {std::to_string(sender) == record.sending_application, precedes(record.facts_time),
          precedes(record.order_time),
          !withdrawn.empty() && withdrawn[0].name == sender && precedes(withdrawn[0].facts_time)};
}

void note_arrival(const hl7::Order& message, const Facts& said, Arrival arrival,
                  hl7::Sealed& record) {
  const hl7::Digest sender = hl7::sender_of(message);
  for (const hl7::ContextItem& fact : said) {
    if (is_withdrawal(fact)) {
      record.provenance.senders = {{.name = sender, .facts_time = message.time}};
    } else if (!is_measurement(fact) && !arrival.precedes_statement) {
      record.order_time = message.time;
    }
  }
  if (arrival.is_older) return;
  record.facts_time = message.time;
  record.sending_application = std::to_string(sender);
}

/// Of the records under its former number, those that an ADT message gives to `patient`.
Records records_meant_by(const hl7::Order& message, const hl7::Sealed& patient, Records records) {
  const hl7::Identity& now = patient.identity;
  const bool is_merge = !message.prior_patient_number.empty();
  std::erase_if(records, [&](const hl7::Sealed& record) {
    if (message.patient_number.empty()) return false;
    return !hl7::may_share_number(own_numbers(record), message.numbers) ||
           numbers_conflict(record, patient);
  });
  Records meant = records;
  std::erase_if(meant, [&](const hl7::Sealed& record) {
    if (!message.moved) return !describe_one_person(record.identity, now);
    const std::string& visit = record.identity.visit;
    return visit.empty() || (std::ranges::count(message.moved->visits, visit) == 0 &&
                             std::ranges::count(message.moved->accounts, visit) == 0);
  });
  if (!meant.empty() || message.moved || records.size() != 1) return meant;
  const hl7::Identity& known = records.front().identity;
  const bool is_other = hl7::is_unnamed(known)
                            ? is_other_sex(known, now) || is_other_stay(known, now)
                            : !is_merge && is_other_stay(known, now);
  return is_other || !(is_merge || hl7::has_real_name(now)) ? Records() : records;
}

}  // namespace

std::vector<std::string> identifiers_of(const hl7::Sealed& patient) {
  constexpr std::size_t numbers_max = 4;
  std::vector<std::string> all;
  if (!patient.identity.ipp.empty()) all.push_back(patient.identity.ipp);
  for (const hl7::PatientNumber& one : own_numbers(patient)) {
    if (all.size() < numbers_max && std::ranges::count(all, one.number) == 0)
      all.push_back(one.number);
  }
  if (const std::string ins = hl7::ins_number(patient); !ins.empty()) all.push_back("INS\n" + ins);
  const hl7::Identity& who = patient.identity;
  const bool lacks_one = who.ipp.empty() != hl7::ins_number(patient).empty();
  if (lacks_one && !who.visit.empty() && hl7::has_real_name(who))
    all.push_back("stay\n" + who.visit);
  return all;
}

std::optional<MemoKey> namesakes_key(EstablishmentId hospital, const hl7::Identity& who) {
  if (who.given.empty() || who.birth_date.size() < 8 || !hl7::has_real_name(who))
    return std::nullopt;
  const std::string given = hl7::capitals(who.given);
  return memo_key(hospital, MemoKind::alias,
                  "name\n" + who.birth_date.substr(0, 8) + given.substr(0, given.find(' ')));
}

hl7::Sealed identity_record(const hl7::Sealed& patient) {
  std::string numbers(hl7::number_field(patient.pid));
  const std::string_view listed = hl7::piece(patient.pid, '|', 4);
  if (!listed.empty() && listed != numbers)
    numbers.append(numbers.empty() ? "" : "~").append(listed);
  hl7::Sealed record;
  record.pid = fmt::format("PID|||{}||{}", numbers, hl7::piece(patient.pid, '|', 6));
  record.identity = patient.identity;
  const std::string ins = hl7::ins_number(patient);
  if (!ins.empty()) record.former = hl7::ins_index_entry(ins);
  return record;
}

bool is_one_person(const hl7::Sealed& one, const hl7::Sealed& other) {
  const std::string ins = hl7::ins_number(one), other_ins = hl7::ins_number(other);
  if (!ins.empty() && !other_ins.empty()) {
    if (ins == other_ins) return !hl7::are_two_people(one.identity, other.identity);
    if (!hl7::is_same_name(one.identity, other.identity)) return false;
  }
  // Two systems of a hospital may name the authority of one number differently.
  const hl7::Identity &a = one.identity, &b = other.identity;
  const bool is_same_in_full = !a.ipp.empty() && a.ipp == b.ipp && hl7::has_real_name(a) &&
                               hl7::has_real_name(b) && !a.birth_date.empty() &&
                               !b.birth_date.empty() && hl7::is_same_name(a, b);
  if (is_same_in_full || share_named_stay(a, b)) return true;
  return have_one_number(one, other) && !numbers_conflict(one, other) && describe_one_person(a, b);
}

MemoKey PatientRecords::key_of(const std::string& identifier, MemoKind kind) const {
  return memo_key(hospital_, kind, identifier);
}

/// `patient` and their aliases.
Records PatientRecords::identities_of(const hl7::Sealed& patient) const {
  Records all = {identity_record(patient)};
  for (const std::string& identifier : identifiers_of(patient)) {
    for (hl7::Sealed& alias : memos_.payloads(key_of(identifier, MemoKind::alias))) {
      if (is_one_person(alias, patient)) all.push_back(std::move(alias));
    }
  }
  return all;
}

std::vector<PatientRecords::Stored> PatientRecords::records_of(const hl7::Sealed& patient) const {
  std::vector<Stored> found;
  std::set<MemoKey> visited;
  for (const hl7::Sealed& identity : identities_of(patient)) {
    for (const std::string& identifier : identifiers_of(identity)) {
      const MemoKey key = key_of(identifier);
      if (!visited.insert(key).second) continue;
      for (hl7::Sealed& record : memos_.payloads(key)) {
        if (is_one_person(record, identity)) found.push_back({key, std::move(record)});
      }
    }
  }
  for (const Stored& one : found) {  // a bare number that two people have names neither
    const auto is_another = [&](const Stored& other) {
      return hl7::are_two_people(one.record.identity, other.record.identity);
    };
    if (!hl7::has_name(patient.identity) && std::ranges::any_of(found, is_another)) return {};
  }
  return found;
}

Facts PatientRecords::history_of(const hl7::Sealed& patient) const {
  Facts history;
  for (const Stored& stored : records_of(patient)) add_history(history, stored.record);
  return history;
}

Facts PatientRecords::hazards_of_namesakes(const hl7::Sealed& patient) const {
  const hl7::Identity& who = patient.identity;
  const auto key = identifiers_of(patient).empty() ? namesakes_key(hospital_, who) : std::nullopt;
  Facts all;
  for (const hl7::Sealed& alias : key ? memos_.payloads(*key) : Records()) {
    if (!hl7::is_same_name(alias.identity, who) || is_other_sex(alias.identity, who)) continue;
    add_facts(all, alarming_facts(current_facts(history_of(alias)), alias), unordered_arrival,
              alias);
  }
  return current_facts(all);
}

void PatientRecords::remove(const Stored& stored) {
  Records records = memos_.payloads(stored.key);
  std::erase(records, stored.record);
  memos_.put(stored.key, records);
}

void PatientRecords::store(hl7::Sealed record) {
  const std::vector<std::string> identifiers = identifiers_of(record);
  if (identifiers.empty()) return;
  add_aliases(record, record.facts_time);
  const auto by_name = namesakes_key(hospital_, record.identity);
  if (by_name && !alarming_facts(record.context, record).empty())
    add_alias(*by_name, record, record.facts_time);
  const MemoKey key = key_of(identifiers.front());
  Records records = memos_.payloads(key);
  std::erase_if(records, [&](const hl7::Sealed& old) {
    return old.identity == record.identity && old.pid == record.pid &&
           facts_beyond(old.context, record.context).empty();
  });
  records.push_back(std::move(record));
  memos_.put(key, records);
}

void PatientRecords::add_alias(const MemoKey& key, const hl7::Sealed& patient,
                               const hl7::MessageTime& time) {
  hl7::Sealed alias = identity_record(patient);
  alias.facts_time.sent = time.sent.substr(0, 8);  // renews the memo at most once a day
  Records aliases = memos_.payloads(key);
  std::erase_if(aliases, [&](const hl7::Sealed& old) {
    return old.identity.ipp == alias.identity.ipp &&
           (!old.identity.ipp.empty() || hl7::ins_number(old) == hl7::ins_number(alias));
  });
  aliases.push_back(std::move(alias));
  memos_.put(key, aliases);
}

void PatientRecords::add_aliases(const hl7::Sealed& patient, const hl7::MessageTime& time) {
  const std::vector<std::string> identifiers = identifiers_of(patient);
  const bool is_padded =
      patient.identity.ipp.starts_with('0') && hl7::has_real_name(patient.identity);
  for (std::size_t i = is_padded ? 0 : 1; i < identifiers.size(); ++i) {
    add_alias(key_of(identifiers[i], MemoKind::alias), patient, time);
  }
}

void PatientRecords::learn(const hl7::Sealed& patient, const Facts& facts,
                           const hl7::Order& message, const hl7::TimeReference& time) {
  const std::vector<Stored> found = records_of(patient);
  hl7::Sealed record = found.empty() ? identity_record(patient) : found.front().record;
  for (const hl7::Sealed& identity : identities_of(patient)) improve_identity(record, identity);
  const Facts before = record.context = history_of(patient);
  const Facts said = with_time(facts, message.time);
  const Arrival arrival = arrival_of(message, record, time);
  add_facts(record.context, said, arrival, record);
  const bool has_news = record.context != before;
  const bool has_facts = has_news || facts_beyond(said, before).size() < said.size();
  const bool has_moved =
      found.size() > 1 ||
      (!found.empty() && (record.identity.ipp != found.front().record.identity.ipp ||
                          hl7::ins_number(record) != hl7::ins_number(found.front().record)));
  if (!has_facts && !has_moved) return;
  if (has_facts) note_arrival(message, said, arrival, record);
  // The facts of several stays do not move with one of them.
  if (has_news && is_other_stay(record.identity, patient.identity)) record.identity.visit.clear();
  add_aliases(patient, message.time);  // also for a later stay
  for (const Stored& stored : found) remove(stored);
  store(std::move(record));
}

void PatientRecords::follow(const hl7::Order& message, const hl7::TimeReference& time) {
  const hl7::Sealed patient = identity_record(hl7::unsealed(message.request.sealed));
  const std::vector<std::string> identifiers = identifiers_of(patient);
  if (message.action != hl7::Action::amend_identity || identifiers.empty()) return;
  const std::string& prior = message.prior_patient_number;
  const bool renumbers = !prior.empty() && prior != message.patient_number;
  const MemoKey key = key_of(renumbers ? prior : identifiers.front());
  for (hl7::Sealed record : records_meant_by(message, patient, memos_.payloads(key))) {
    const bool renames = hl7::has_real_name(patient.identity) &&
                         !hl7::is_name_unchanged(record.identity, patient.identity) &&
                         !hl7::is_older(message.time, record.record_time, time);
    if (!renumbers && !renames) continue;
    remove({key, record});
    // Its normal values may be the first patient's, and must not replace the second one's.
    if (message.moved && hl7::has_real_name(record.identity))
      record.context = alarming_facts(record.context, record);
    const std::string visit = std::exchange(record.identity, patient.identity).visit;
    record.identity.visit = visit;
    record.pid = patient.pid;
    record.former = patient.former;
    record.record_time = message.time;
    store(std::move(record));
  }
}

}  // namespace vigie::hospital
