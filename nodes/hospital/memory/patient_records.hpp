// What is remembered of the patients of one hospital. A record is a payload with an identity and a
// history of facts. It is stored under the patient's number, or under the INS while no number is
// known; each further identifier has an alias that names that number.
//
// A number proves little: two systems may use the same digits, and a hospital may give one number
// to all unidentified patients. A memo therefore lists records, and identities are compared.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "nodes/hospital/memory/memo_set.hpp"
#include "nodes/hospital/memory/patient_facts.hpp"

namespace vigie::hospital {

/// The patient's own number first, then further numbers and the INS. A named patient who has only
/// one of the two is also identified by the stay.
std::vector<std::string> identifiers_of(const hl7::Sealed& patient);
/// Of the aliases by first given name and birth date. Nothing: the identity is incomplete.
std::optional<MemoKey> namesakes_key(EstablishmentId hospital, const hl7::Identity& who);
/// Only what identifies the patient and the stay: no address or phone number.
hl7::Sealed identity_record(const hl7::Sealed& patient);
/// They share an identifier and nothing tells them apart. A patient with a placeholder name is only
/// recognised within one stay.
bool is_one_person(const hl7::Sealed& one, const hl7::Sealed& other);

class PatientRecords {
 public:
  /// @param memos Must outlive it.
  PatientRecords(MemoSet& memos, EstablishmentId hospital) : memos_(memos), hospital_(hospital) {}

  /// The history of all the patient's records.
  Facts history_of(const hl7::Sealed& patient) const;
  /// For a patient without a number or INS: the hazards of everyone with their name, given name and
  /// birth date. It may be another person, so no record is joined and no normal value is taken.
  Facts hazards_of_namesakes(const hl7::Sealed& patient) const;
  /// Adds what `message` says. Writes nothing for a patient who then has no facts.
  void learn(const hl7::Sealed& patient, const Facts& facts, const hl7::Order& message,
             const hl7::TimeReference& time);
  /// For messages that have only the INS, a further number, or the number without leading zeros.
  void add_aliases(const hl7::Sealed& patient, const hl7::MessageTime& time);
  /// Follows an ADT message that corrects an identity, merges two patients or moves a stay.
  void follow(const hl7::Order& message, const hl7::TimeReference& time);

 private:
  struct Stored {
    MemoKey key;
    hl7::Sealed record;
  };
  MemoKey key_of(const std::string& identifier, MemoKind kind = MemoKind::patient) const;
  std::vector<hl7::Sealed> identities_of(const hl7::Sealed& patient) const;
  std::vector<Stored> records_of(const hl7::Sealed& patient) const;
  void add_alias(const MemoKey& key, const hl7::Sealed& patient, const hl7::MessageTime& time);
  void remove(const Stored& stored);
  void store(hl7::Sealed record);

  MemoSet& memos_;
  EstablishmentId hospital_;
};

}  // namespace vigie::hospital
