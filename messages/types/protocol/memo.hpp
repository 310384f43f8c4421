// Memos (level 10): what the room remembers for a while apart from its exams, such as an allergy
// that arrived before its order. The room stores, bounds and expires them without reading them.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie {

/// Numbers are stored.
enum class MemoKind : std::uint8_t {
  none,
  patient,       ///< hazards and last creatinine, by patient number or INS
  alias,         ///< the patient number that goes with an INS
  merge,         ///< the patient into whom a number was merged
  cancellation,  ///< it arrived before its order
  phoned_exam,   ///< it closed without a written order
  refused_order,
  closed_exam,       ///< it closed during or after a cut
  unlinked_studies,  ///< of a closed exam, until it is reopened
  health,            ///< what a node, board or gateway last reported about itself; level 11
  lost_history       ///< a hazard of this hospital was dropped before its time; level 12
};

struct MemoKey {
  EstablishmentId hospital;
  MemoKind kind = MemoKind::none;
  Bits128 subject;  ///< a hash of the patient's or the order's number
  auto operator<=>(const MemoKey&) const = default;
};

/// The text of a patient's record or alias that leads to no hazard, and may be evicted silently.
inline constexpr char spare_memo_text[] = "spare";

struct Memo {
  MemoKey key;
  /// Patient data, in the format of Request::sealed. Several patients may share one number.
  std::vector<std::string> payloads = {};
  std::string text = {};   ///< without patient data
  ExamId exam = {};        ///< erasing this exam erases the memo; 0: none
  LogIndex revision = {};  ///< the entry that last wrote it; 0: there is no such memo
  FedTime at = {};         ///< of that entry
  bool operator==(const Memo&) const = default;
};

/// The revision of a memo from which an entry node has planned; 0: it found none.
struct SeenMemo {
  MemoKey key;
  LogIndex revision;
  bool operator==(const SeenMemo&) const = default;
};

/// Stores or replaces a memo. Without payloads and text, it erases the memo.
struct Remember {
  MemoKey key;
  std::vector<std::string> payloads = {};  ///< at most limits::memo_payloads_count
  std::string text = {};                   ///< at most limits::message_bytes
  bool operator==(const Remember&) const = default;
};

constexpr MemoKey lost_history_key(EstablishmentId hospital) {
  return {hospital, MemoKind::lost_history, {}};
}
inline Remember lost_history(EstablishmentId hospital) {
  return {lost_history_key(hospital), {}, "lost"};
}

}  // namespace vigie
