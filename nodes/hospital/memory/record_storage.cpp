// How PatientRecords writes its memos. The room cannot read them, so each one that leads to no
// hazard is marked as spare here.
#include <algorithm>
#include <utility>

#include "actors/core/room/state/memos.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/hospital/memory/patient_records.hpp"

namespace vigie::hospital {
namespace {

bool is_harmless_record(const hl7::Sealed& record) { return !has_hazard(record.context, record); }

std::optional<std::int64_t> day_written(const hl7::Sealed& record) {
  const std::string& time = record.facts_time.sent;
  if (time.size() < 8) return std::nullopt;
  return calendar::parse_iso_day(time.substr(0, 4) + '-' + time.substr(4, 2) + '-' +
                                 time.substr(6, 2));
}

/// The memo of a number that many patients share is renewed by each of them.
bool has_outlived_retention(const hl7::Sealed& record, const hl7::Sealed& newest) {
  const auto then = day_written(record), now = day_written(newest);
  return then && now && 24_h * (*now - *then) > room::retention_of(MemoKind::patient);
}

}  // namespace

void PatientRecords::put_records(const MemoKey& key, std::vector<hl7::Sealed> records) {
  while (records.size() > limits::memo_payloads_count) {
    auto dropped = std::ranges::find_if(records, [&](const hl7::Sealed& one) {
      return is_harmless_record(one) || has_outlived_retention(one, records.back());
    });
    if (dropped == records.end()) {
      dropped = records.begin();
      memos_.note_lost_hazard(hospital_);
    }
    records.erase(dropped);
  }
  const bool is_spare = !records.empty() && std::ranges::all_of(records, is_harmless_record);
  memos_.put(key, records, is_spare ? spare_memo_text : "");
}

void PatientRecords::remove(const Stored& stored) {
  std::vector<hl7::Sealed> records = memos_.payloads(stored.key);
  std::erase(records, stored.record);
  memos_.put(stored.key, records, records.empty() ? "" : memos_.text(stored.key));
}

void PatientRecords::store(hl7::Sealed record) {
  const std::vector<std::string> identifiers = identifiers_of(record);
  if (identifiers.empty()) return;
  const AliasUse use = has_hazard(record.context, record) ? AliasUse::hazard : AliasUse::admission;
  add_aliases(record, record.facts_time, use);
  if (use == AliasUse::hazard) {
    index_other_names(record, record.facts_time, use);
    for (const MemoKey& key : name_keys(hospital_, record))
      add_alias(key, record, record.facts_time, use);
  }
  const MemoKey key = key_of(identifiers.front());
  std::vector<hl7::Sealed> records = memos_.payloads(key);
  std::erase_if(records, [&](const hl7::Sealed& old) {
    return old.identity == record.identity && old.pid == record.pid &&
           facts_beyond(old.context, record.context).empty();
  });
  records.push_back(std::move(record));
  put_records(key, std::move(records));
}

void PatientRecords::add_alias(const MemoKey& key, const hl7::Sealed& patient,
                               const hl7::MessageTime& time, AliasUse use) {
  std::vector<hl7::Sealed> aliases = memos_.payloads(key);
  const bool was_spare = aliases.empty() || memos_.text(key) == spare_memo_text;
  const bool is_spare =
      was_spare && use == AliasUse::admission && !has_hazard(history_of(patient), patient);
  hl7::Sealed alias = identity_record(patient);
  const auto is_replaced = [&](const hl7::Sealed& old) {
    return old.identity.ipp == alias.identity.ipp &&
           (!old.identity.ipp.empty() || hl7::ins_number(old) == hl7::ins_number(alias));
  };
  // A new time renews the memo: with each hazard, and otherwise at most once a day.
  std::string& written = alias.facts_time.sent;
  written = use == AliasUse::hazard ? time.sent : time.sent.substr(0, 8);
  const auto old = std::ranges::find_if(aliases, is_replaced);
  if (old != aliases.end() && old->facts_time.sent.starts_with(written))
    written = old->facts_time.sent;
  std::erase_if(aliases, is_replaced);
  aliases.push_back(std::move(alias));
  const bool drops_oldest = aliases.size() > limits::memo_payloads_count;
  if (drops_oldest && has_hazard(history_of(aliases.front()), aliases.front()))
    memos_.note_lost_hazard(hospital_);
  memos_.put(key, aliases, is_spare ? spare_memo_text : "");
}

void PatientRecords::add_aliases(const hl7::Sealed& patient, const hl7::MessageTime& time,
                                 AliasUse use) {
  const std::vector<std::string> identifiers = identifiers_of(patient);
  const bool is_padded =
      patient.identity.ipp.starts_with('0') && hl7::has_real_name(patient.identity);
  const bool has_both = !patient.identity.ipp.empty() && !hl7::ins_number(patient).empty();
  for (std::size_t i = is_padded || has_both ? 0 : 1; i < identifiers.size(); ++i) {
    add_alias(key_of(identifiers[i], MemoKind::alias), patient, time, use);
  }
}

}  // namespace vigie::hospital
