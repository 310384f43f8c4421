// Level 9 commands for the audit trail, erasure and board accounts. See command.hpp.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/protocol/memo.hpp"

namespace vigie {

/// The head of a node's audit trail. It changes no state: each node that applies it writes it into
/// its own trail.
struct WitnessAudit {
  SiteId site;  ///< the proposing node's
  std::uint64_t sequence = 0;
  std::array<std::uint8_t, 32> hash{};  ///< BLAKE2b-256
  std::uint64_t trail = 0;              ///< random; a node that lost its files starts a new trail
  bool operator==(const WitnessAudit&) const = default;
};

/// Erases closed exams, all or none. A node sets the first two members, an auditor the others.
struct Forget {
  LogIndex through;             ///< every archive record up to this index
  std::uint32_t keep_days = 0;  ///< the Rules::keep_closed from which `through` was computed
  std::vector<ExamId> exams = {};
  EstablishmentId hospital = {};  ///< all of its exams
  LogIndex as_of = {};            ///< when the auditor listed `exams`; 0: not checked
  std::string reason = {};
  std::vector<Bits128> unmatched = {};  ///< the keys of studies and AI results that have no exam
  std::vector<MemoKey> memos = {};
  /// The hospital of all `exams`, or 0. The entry node sets it: only the archive can tell.
  EstablishmentId listed_under = {};
  bool operator==(const Forget&) const = default;
};

/// Records or withdraws a patient's objection to research use. Exports leave that patient out.
struct SetObjection {
  PatientKey patient;                 ///< search::objection_key(); never 0
  bool objects = true;                ///< false: withdraws it
  std::string reason = {};            ///< the reference of the request, for the audit trail
  EstablishmentId listed_under = {};  ///< the patient's hospital, or 0; set by the entry node
  bool operator==(const SetObjection&) const = default;
};

/// Stores a board account, so that every centre's board has it. The room does not read the blob.
struct StoreAccount {
  PublicKey key{};    ///< the person's
  LogIndex revision;  ///< of the stored account that this replaces; 0: there is none
  std::string blob;   ///< 1 to limits::account_bytes
  bool operator==(const StoreAccount&) const = default;
};

}  // namespace vigie
