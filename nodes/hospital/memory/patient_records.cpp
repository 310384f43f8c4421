#include "nodes/hospital/memory/patient_records.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <set>
#include <tuple>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/provenance.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

using Records = std::vector<hl7::Sealed>;

identity::Match compare_records(const hl7::Sealed& one, const hl7::Sealed& other) {
  return identity::compare(patient_of(one), patient_of(other));
}

bool are_two_stays(const hl7::Sealed& one, const hl7::Sealed& other) {
  return is_other_stay(stay_of(one), stay_of(other));
}

/// The record takes the identity that tells most; one that an ADT message has corrected stays.
void improve_identity(hl7::Sealed& record, const hl7::Sealed& patient) {
  const auto rank = [](const hl7::Sealed& one) {
    return std::tuple(!one.identity.ipp.empty(), hl7::has_real_name(one.identity),
                      static_cast<bool>(one.record_time),
                      hl7::piece(one.pid, '|', 4).size() + hl7::piece(one.pid, '|', 6).size());
  };
  const hl7::Sealed incoming = identity_record(patient);
  // The record keeps an INS that only one of the two has.
  if (record.former.empty()) record.former = incoming.former;
  // A record that was found under a former name takes the corrected one.
  const bool is_corrected = incoming.former_names.size() > record.former_names.size();
  if (is_corrected) record.former_names = incoming.former_names;
  if (rank(incoming) <= rank(record) &&
      (!is_corrected || incoming.identity.ipp != record.identity.ipp))
    return;
  add_former_name(record.former_names, record.identity, incoming.identity);
  const identity::Stay stay = stay_of(record.identity.visit.empty() ? incoming : record);
  record.pid = incoming.pid;
  record.identity = incoming.identity;
  set_stay(record, stay);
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

void note_arrival(const hl7::Order& message, const Facts& incoming, Arrival arrival,
                  hl7::Sealed& record) {
  const hl7::Digest sender = hl7::sender_of(message);
  for (const hl7::ContextItem& fact : incoming) {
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

/// For the only record with the message's number, when their identities differ.
bool corrects_record(const hl7::Sealed& patient, const hl7::Sealed& record, bool is_merge) {
  const hl7::Identity &now = patient.identity, &known = record.identity;
  if (!is_merge && !hl7::has_real_name(now)) return false;  // a placeholder corrects nothing
  // Hospitals reuse the numbers of unnamed patients.
  if (hl7::is_unnamed(known)) return !is_other_sex(known, now) && !are_two_stays(record, patient);
  if (is_merge) return true;  // the hospital states that they are one person
  if (!are_two_stays(record, patient)) return true;
  return compare_names(known, now) == identity::Names::similar;
}

/// Of the records under its former number, those that an ADT message gives to `patient`.
Records records_meant_by(const hl7::Order& message, const hl7::Sealed& patient, Records records) {
  const bool is_merge = !message.prior.pid.empty();
  identity::Patient incoming = patient_of(patient);
  incoming.former_numbers = message.numbers;
  std::erase_if(records, [&](const hl7::Sealed& record) {
    if (match_prior(message, record) == identity::Match::same) return false;
    return (is_merge || !message.patient_number.empty()) &&
           compare_numbers(patient_of(record), incoming) != identity::Numbers::own;
  });
  Records meant = records;
  std::erase_if(meant, [&](const hl7::Sealed& record) {
    if (!message.moved)
      return identity::compare(patient_of(record), incoming) != identity::Match::same;
    return moves_with(*message.moved, record) != Moves::yes;
  });
  if (!meant.empty() || message.moved || records.size() != 1) return meant;
  return corrects_record(patient, records.front(), is_merge) ? records : Records();
}

}  // namespace

std::vector<std::string> identifiers_of(const hl7::Sealed& patient) {
  constexpr std::size_t numbers_max = 4;
  std::vector<std::string> all;
  if (!patient.identity.ipp.empty()) all.push_back(patient.identity.ipp);
  for (const hl7::PatientNumber& one : hl7::patient_numbers(hl7::number_field(patient.pid))) {
    if (all.size() < numbers_max && !std::ranges::contains(all, one.number))
      all.push_back(one.number);
  }
  if (const std::string ins = hl7::ins_number(patient); !ins.empty()) all.push_back("INS\n" + ins);
  const hl7::Identity& who = patient.identity;
  const bool lacks_one = who.ipp.empty() != hl7::ins_number(patient).empty();
  if (!lacks_one || who.visit.empty() || !hl7::has_real_name(who)) return all;
  all.push_back("stay\n" + who.visit);
  const std::string account = stay_of(patient).account;
  if (!account.empty() && account != who.visit) all.push_back("stay\n" + account);
  return all;
}

std::vector<MemoKey> name_keys(EstablishmentId hospital, const hl7::Sealed& patient,
                               MemoKind kind) {
  std::vector<hl7::Identity> names = patient_of(patient).former_names;
  names.push_back(patient.identity);
  std::vector<MemoKey> keys;
  for (const hl7::Identity& who : names) {
    if (who.birth_date.size() < 8 || !hl7::has_real_name(who)) continue;
    for (const auto& name : {who.given, who.birth_name.empty() ? who.usual_name : who.birth_name}) {
      const std::string word(hl7::piece(hl7::capitals(name), ' ', 1));
      if (name.empty()) continue;
      keys.push_back(memo_key(hospital, kind, "name\n" + who.birth_date.substr(0, 8) + word));
    }
  }
  return keys;
}

hl7::Sealed identity_record(const hl7::Sealed& patient) {
  std::string numbers(hl7::number_field(patient.pid));
  const std::string_view listed = hl7::piece(patient.pid, '|', 4);
  if (!listed.empty() && listed != numbers)
    numbers.append(numbers.empty() ? "" : "~").append(listed);
  hl7::Sealed record;
  record.pid = fmt::format("PID|||{}||{}", numbers, hl7::piece(patient.pid, '|', 6));
  record.identity = patient.identity;
  set_stay(record, stay_of(patient));
  record.former_names = patient.former_names;
  const std::string ins = hl7::ins_number(patient);
  if (!ins.empty()) record.former = hl7::ins_index_entry(ins);
  return record;
}

MemoKey PatientRecords::key_of(const std::string& identifier, MemoKind kind) const {
  return memo_key(hospital_, kind, identifier);
}

/// `patient` and their aliases.
Records PatientRecords::identities_of(const hl7::Sealed& patient) const {
  Records all = {identity_record(patient)};
  for (const std::string& identifier : identifiers_of(patient)) {
    for (hl7::Sealed& alias : memos_.payloads(key_of(identifier, MemoKind::alias))) {
      if (compare_records(alias, patient) == identity::Match::same) all.push_back(std::move(alias));
    }
  }
  return all;
}

std::vector<PatientRecords::Stored> PatientRecords::records_of(const hl7::Sealed& patient) const {
  std::vector<Stored> found;
  std::set<MemoKey> visited;
  for (hl7::Sealed& identity : identities_of(patient)) {
    if (identity.identity.visit.empty()) set_stay(identity, stay_of(patient));
    for (const std::string& identifier : identifiers_of(identity)) {
      const MemoKey key = key_of(identifier);
      const bool is_again = !visited.insert(key).second;
      if (is_again && !hl7::has_real_name(identity.identity)) continue;
      for (hl7::Sealed& record : memos_.payloads(key)) {
        if (is_again && std::ranges::contains(found, record, &Stored::record)) continue;
        if (compare_records(record, identity) == identity::Match::same)
          found.push_back({key, std::move(record)});
      }
    }
  }
  for (const Stored& one : found) {  // a bare number that two people have names neither
    const auto is_another = [&](const Stored& other) {
      const auto names = compare_names(one.record.identity, other.record.identity);
      return names == identity::Names::conflicting ||
             (names == identity::Names::similar &&
              compare_records(one.record, other.record) != identity::Match::same);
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

std::string PatientRecords::other_numbers(const hl7::Sealed& patient) const {
  constexpr std::size_t numbers_max = 8;
  Records all =
      patient.identity.ipp.empty() ? identities_of(patient) : Records{identity_record(patient)};
  hl7::Sealed found;
  found.former = patient.former;
  for (std::size_t i = 0; i < std::min(all.size(), numbers_max); ++i) {
    const hl7::Sealed one = all[i];
    for (hl7::Sealed& retired : memos_.payloads(retired_key(hospital_, one.identity.ipp))) {
      const auto numbers = compare_numbers(patient_of(retired), patient_of(one));
      retired.former.clear();
      if (numbers == identity::Numbers::own) all.push_back(std::move(retired));
    }
    if (one.identity.ipp != patient.identity.ipp &&
        !std::ranges::contains(hl7::patient_numbers(found), one.identity.ipp,
                               &hl7::PatientNumber::number))
      found.former = hl7::former_numbers({&found, &one}, patient.pid);
  }
  return found.former;
}

/// The survivor gets the merged record's number, and its INS unless it has another.
void PatientRecords::retire(const hl7::Order& merge, hl7::Sealed& survivor) {
  const MemoKey key = retired_key(hospital_, merge.patient_number);
  Records retired = memos_.payloads(key);
  retired.emplace_back(merge.prior).former = hl7::number_field(survivor.pid);
  memos_.put(key, retired);
  for (const hl7::Sealed& alias : identities_of(merge.prior)) {
    if (survivor.former.empty()) survivor.former = alias.former;
    if (alias.former.empty() || alias.former != survivor.former) continue;
    const MemoKey by_ins = key_of("INS\n" + hl7::ins_number(alias), MemoKind::alias);
    remove({by_ins, alias});
    add_aliases(survivor, merge.time, AliasUse::order);
  }
}

/// Those under the patient's number that may be the same person before or after a correction.
Records PatientRecords::variants_of(const hl7::Sealed& patient, MemoKind kind) const {
  Records all = memos_.payloads(key_of(patient.identity.ipp, kind));
  std::erase_if(all, [&](const hl7::Sealed& one) {
    const auto names = compare_names(one.identity, patient.identity);
    return names == identity::Names::conflicting || names == identity::Names::equal ||
           compare_records(one, patient) == identity::Match::other;
  });
  return all;
}

void PatientRecords::remember_names(hl7::Sealed patient, const hl7::MessageTime& time) {
  if (patient.identity.ipp.empty() || !hl7::has_real_name(patient.identity)) return;
  for (const hl7::Sealed& old : variants_of(patient, MemoKind::alias)) patient.former = old.former;
  const MemoKey key = key_of(patient.identity.ipp, MemoKind::alias);
  if (memos_.payloads(key).size() == variants_of(patient, MemoKind::alias).size())
    add_alias(key, patient, time, AliasUse::admission);
}

void PatientRecords::index_other_names(const hl7::Sealed& patient, const hl7::MessageTime& time,
                                       AliasUse use) {
  Records all = variants_of(patient, MemoKind::alias);
  if (!patient.former_names.empty() && !identifiers_of(patient).empty()) all.push_back(patient);
  for (const hl7::Sealed& one : all) {
    for (const MemoKey& key : name_keys(hospital_, one)) add_alias(key, one, time, use);
  }
}

Facts PatientRecords::possible_hazards(const hl7::Sealed& patient) const {
  hl7::Sealed known = identity_record(patient);
  for (const hl7::Sealed& alias : identities_of(patient)) improve_identity(known, alias);
  std::vector<MemoKey> keys = name_keys(hospital_, known);
  for (const std::string& identifier : identifiers_of(known)) keys.push_back(key_of(identifier));
  const std::vector<Stored> own = records_of(patient);
  const Records variants = variants_of(known, MemoKind::alias);
  for (const hl7::Sealed& one : variants) {
    std::ranges::copy(name_keys(hospital_, one), std::back_inserter(keys));
    for (const std::string& identifier : identifiers_of(one)) keys.push_back(key_of(identifier));
  }
  known.former = other_numbers(known);
  for (const auto& one : hl7::patient_numbers(known.former)) keys.push_back(key_of(one.number));
  Facts all;
  for (const MemoKey& key : keys) {
    for (const MemoKind kind : {MemoKind::alias, MemoKind::patient}) {
      for (const hl7::Sealed& other : memos_.payloads({hospital_, kind, key.subject})) {
        identity::Match match = compare_for_hazards(patient_of(other), patient_of(known));
        for (const hl7::Sealed& one : variants) {
          if (match == identity::Match::other && other.identity.ipp.empty())
            match = std::min(compare_records(other, one), identity::Match::possibly);
        }
        // One that is the same only through an alias may be missing from the patient's records.
        if (match == identity::Match::other || std::ranges::contains(own, other, &Stored::record))
          continue;
        // Of the unidentified patients under one number, a merge is about the one in its stay.
        const Records merge = memos_.payloads(key_of(other.identity.ipp, MemoKind::merge));
        if (hl7::is_unnamed(other.identity) && other.identity.ipp != known.identity.ipp &&
            !merge.empty() && are_two_stays(merge[0], other))
          continue;
        Facts theirs = kind == MemoKind::alias ? history_of(other) : other.context;
        if (!identifiers_of(other).empty()) theirs = current_facts(theirs);
        for (const hl7::Sealed& one : variants_of(other, MemoKind::patient)) {
          if (known.identity.ipp.empty())
            std::ranges::copy(facts_beyond(current_facts(one.context), theirs),
                              std::back_inserter(theirs));
        }
        const Facts sure = history_of(patient);
        theirs = facts_beyond(theirs, match == identity::Match::same ? sure : current_facts(sure));
        std::ranges::copy(facts_beyond(possible_facts(theirs, other, patient_of(known)), all),
                          std::back_inserter(all));
      }
    }
  }
  return all;
}

/// Such a record may describe several people, so nothing in it is replaced or withdrawn.
void PatientRecords::learn_by_name(const hl7::Sealed& patient, const Facts& facts) {
  if (!has_hazard(facts, patient)) return;
  for (const MemoKey& key : name_keys(hospital_, patient, MemoKind::patient)) {
    Records records = memos_.payloads(key);
    const auto known = std::ranges::find(records, patient.identity, &hl7::Sealed::identity);
    Facts& all =
        (known == records.end() ? records.emplace_back(identity_record(patient)) : *known).context;
    std::ranges::copy(facts_beyond(alarming_facts(facts, patient), all), std::back_inserter(all));
    put_records(key, std::move(records));
  }
}

void PatientRecords::learn(const hl7::Sealed& patient, const Facts& facts,
                           const hl7::Order& message, const hl7::TimeReference& time) {
  if (identifiers_of(patient).empty())
    return learn_by_name(patient, with_time(facts, message.time));
  const std::vector<Stored> found = records_of(patient);
  hl7::Sealed record = found.empty() ? identity_record(patient) : found.front().record;
  for (const hl7::Sealed& identity : identities_of(patient)) improve_identity(record, identity);
  const Facts before = record.context = history_of(patient);
  const Facts incoming = with_time(facts, message.time);
  const Arrival arrival = arrival_of(message, record, time);
  add_facts(record.context, incoming, arrival, record);
  const bool has_news = record.context != before;
  const bool has_facts = has_news || facts_beyond(incoming, before).size() < incoming.size();
  const bool has_moved =
      found.size() > 1 ||
      (!found.empty() &&
       (record.identity.ipp != found.front().record.identity.ipp ||
        hl7::has_real_name(record.identity) != hl7::has_real_name(found.front().record.identity) ||
        hl7::ins_number(record) != hl7::ins_number(found.front().record)));
  if (!has_facts && !has_moved) return;
  if (has_facts) note_arrival(message, incoming, arrival, record);
  // The facts of several stays do not move with one of them.
  if (has_news && are_two_stays(record, patient)) set_stay(record, {});
  // Also for a later stay.
  add_aliases(patient, message.time,
              has_hazard(record.context, record) ? AliasUse::hazard : AliasUse::admission);
  for (const Stored& stored : found) remove(stored);
  store(std::move(record));
}

/// A merge may give the survivor's account, or the number may be shared by unidentified patients.
/// Their records therefore stay, and the survivor gets their hazards with a caveat.
void PatientRecords::copy_from_other_accounts(const hl7::Order& merge, const hl7::Sealed& survivor,
                                              const hl7::TimeReference& time) {
  for (const hl7::Sealed& record : memos_.payloads(key_of(merge.prior_patient_number))) {
    if (match_prior(merge, record) == identity::Match::same &&
        compare_stays(stay_of(record), stay_of(survivor)) == identity::Stays::other_account)
      learn(survivor, moved_facts(current_facts(record.context), record), merge, time);
  }
}

void PatientRecords::follow(const hl7::Order& message, const hl7::TimeReference& time) {
  hl7::Sealed patient = identity_record(hl7::unsealed(message.request.sealed));
  const std::vector<std::string> identifiers = identifiers_of(patient);
  if (message.action != hl7::Action::amend_identity || identifiers.empty()) return;
  const std::string& prior = message.prior_patient_number;
  const bool renumbers = !message.prior.pid.empty();
  if (!prior.empty() && !message.changes_only_ins && !message.moved &&
      !message.patient_number.empty())
    retire(message, patient);
  // A record that only its name links to MRG stays, and its hazards are copied with a caveat.
  for (const MemoKey& key : name_keys(hospital_, patient)) {
    for (const hl7::Sealed& alias : memos_.payloads(key)) {
      if (match_prior(message, alias) == identity::Match::possibly)
        learn(patient, moved_facts(current_facts(history_of(alias)), alias), message, time);
    }
  }
  std::set<std::string> subjects;
  if (!renumbers || message.changes_only_ins) subjects = {identifiers.front()};
  for (const hl7::Sealed& one : identities_of(message.prior))
    std::ranges::copy(identifiers_of(one), std::inserter(subjects, subjects.end()));
  std::vector<Stored> meant;
  for (const std::string& subject : subjects) {
    for (auto& record : records_meant_by(message, patient, memos_.payloads(key_of(subject))))
      meant.push_back({key_of(subject), std::move(record)});
    if (!message.changes_only_ins) continue;
    const MemoKey key = key_of(subject, MemoKind::alias);
    for (const hl7::Sealed& alias : memos_.payloads(key)) {
      if (match_prior(message, alias) == identity::Match::same) remove({key, alias});
    }
  }
  if (meant.empty() && !prior.empty() && !message.moved)
    copy_from_other_accounts(message, patient, time);
  for (const auto& [key, before] : meant) {
    hl7::Sealed record = before;
    const bool renames = hl7::has_real_name(patient.identity) &&
                         !identity::is_name_unchanged(record.identity, patient.identity) &&
                         !hl7::is_older(message.time, record.record_time, time);
    if (!renumbers && !renames) continue;
    remove({key, record});
    // Its normal values may be the first patient's, and must not replace the second one's.
    if (message.moved && hl7::has_real_name(record.identity))
      record.context = moved_facts(record.context, record);
    add_former_name(record.former_names, record.identity, patient.identity);
    if (message.moved) record.former_names.clear();
    record.identity = patient.identity;
    record.pid = patient.pid;
    set_stay(record, stay_of(before));
    record.former = patient.former;
    if (message.changes_only_ins) take_numbers(message, before, record);
    record.record_time = message.time;
    store(std::move(record));
  }
}

}  // namespace vigie::hospital
