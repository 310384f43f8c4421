// Patient merges, for the messages that still come under the former number. The memo of that number
// names the next one, and the memo of the surviving number has the patient's current identity.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "nodes/hospital/memory/memo_set.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {

/// If MRG has only a patient number or only an INS, adds the other from its alias.
/// @return true: `message` has changed, which happens at most once.
bool complete_prior(const MemoSet& memos, hl7::Order& message);
/// Ignores a message that neither merges patients nor corrects the identity of a merged one.
void remember_merge(MemoSet& memos, const hl7::Order& message);
std::optional<Successor> successor_of(const MemoSet& memos, const hl7::Order& order,
                                      std::string_view federation);

/// Below level 10 the room has no memos, so a listener keeps those of the last merges in its
/// memory. On the listener's thread.
class MergedPatients {
 public:
  /// Adds the memos that `found` lacks.
  void recall(const std::vector<MemoKey>& keys, std::vector<Memo>& found) const;
  void remember(const std::vector<hl7::Order>& message, const std::vector<Memo>& found);

 private:
  static constexpr std::size_t memos_max = 8192;
  std::deque<Memo> memos_;  ///< the oldest first
};

}  // namespace vigie::hospital
