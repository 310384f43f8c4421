// What is remembered of the patients of one hospital. A record is a payload with an identity and a
// history of facts. It is stored under the patient's number, or under the INS while no number is
// known; each further identifier has an alias that names that number. The hazards of a patient
// without any identifier are stored under their name.
//
// A number proves little: two systems may use the same digits, and a hospital may give one number
// to all unidentified patients. A memo therefore lists records, and identities are compared.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "nodes/hospital/memory/memo_set.hpp"
#include "nodes/hospital/plan/patient_facts.hpp"

namespace vigie::hospital {

/// The patient's own number first, then further numbers and the INS. A named patient who has only
/// one of the two is also identified by the stay.
std::vector<std::string> identifiers_of(const hl7::Sealed& patient);
/// By birth date and first given name, and by birth date and family name: either may be misspelt.
/// Empty: the identity is incomplete.
std::vector<MemoKey> name_keys(EstablishmentId hospital, const hl7::Sealed& patient,
                               MemoKind kind = MemoKind::alias);
/// Of the aliases that list the numbers merged into `number`.
inline MemoKey retired_key(EstablishmentId hospital, const std::string& number) {
  return memo_key(hospital, MemoKind::alias, "retired\n" + number);
}
/// Only what identifies the patient and the stay: no address or phone number.
hl7::Sealed identity_record(const hl7::Sealed& patient);

/// Why an alias is written, which decides how long it must last.
enum class AliasUse : std::uint8_t {
  admission,  ///< or a normal value: it is spare, unless the patient has a hazard
  order,      ///< or a merge
  hazard      ///< it must not expire before the record
};

class PatientRecords {
 public:
  /// @param memos Must outlive it.
  PatientRecords(MemoSet& memos, EstablishmentId hospital) : memos_(memos), hospital_(hospital) {}

  /// The history of all the patient's records.
  Facts history_of(const hl7::Sealed& patient) const;
  /// possible_facts() of every record that is possibly the patient's.
  Facts possible_hazards(const hl7::Sealed& patient) const;
  /// The patient's Sealed::former, with the numbers that merges and the INS lead to.
  std::string other_numbers(const hl7::Sealed& patient) const;
  /// Adds what `message` says. Writes nothing for a patient who then has no facts.
  void learn(const hl7::Sealed& patient, const Facts& facts, const hl7::Order& message,
             const hl7::TimeReference& time);
  /// For messages that have only one of the identifiers, or the number without leading zeros.
  void add_aliases(const hl7::Sealed& patient, const hl7::MessageTime& time, AliasUse use);
  /// Follows an ADT message that corrects an identity, merges two patients or moves a stay.
  void follow(const hl7::Order& message, const hl7::TimeReference& time);

  /// Keeps the names of a correction, for messages that arrive later with the former ones.
  void remember_names(hl7::Sealed patient, const hl7::MessageTime& time);
  /// Lets a message without a number find the patient by former or corrected names.
  void index_other_names(const hl7::Sealed& patient, const hl7::MessageTime& time, AliasUse use);

 private:
  std::vector<hl7::Sealed> variants_of(const hl7::Sealed& patient, MemoKind kind) const;
  struct Stored {
    MemoKey key;
    hl7::Sealed record;
  };
  MemoKey key_of(const std::string& identifier, MemoKind kind = MemoKind::patient) const;
  std::vector<hl7::Sealed> identities_of(const hl7::Sealed& patient) const;
  std::vector<Stored> records_of(const hl7::Sealed& patient) const;
  void add_alias(const MemoKey& key, const hl7::Sealed& patient, const hl7::MessageTime& time,
                 AliasUse use);
  void retire(const hl7::Order& merge, hl7::Sealed& survivor);
  void copy_from_other_accounts(const hl7::Order& merge, const hl7::Sealed& survivor,
                                const hl7::TimeReference& time);
  void learn_by_name(const hl7::Sealed& patient, const Facts& facts);
  void put_records(const MemoKey& key, std::vector<hl7::Sealed> records);
  void remove(const Stored& stored);
  void store(hl7::Sealed record);

  MemoSet& memos_;
  EstablishmentId hospital_;
};

}  // namespace vigie::hospital
