// The memos that were looked up for one message, and the changes that its plan makes to them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/protocol/memo.hpp"

namespace vigie::hospital {

/// Numbers that differ only by leading zeros share a key: the payloads tell patients apart.
MemoKey memo_key(EstablishmentId hospital, MemoKind kind, std::string_view number);

class MemoSet {
 public:
  explicit MemoSet(const std::vector<Memo>& found);

  /// Both are empty if there is no such memo.
  std::vector<hl7::Sealed> payloads(const MemoKey& key) const;
  std::string text(const MemoKey& key) const;

  /// Of too many payloads, the last are kept.
  void put(const MemoKey& key, const std::vector<hl7::Sealed>& payloads, std::string text = {});
  /// One for each memo that differs from what was found.
  std::vector<Remember> changes() const;

  void note_lost_hazard(EstablishmentId hospital) { losses_.insert(hospital); }
  const std::set<EstablishmentId>& losses() const { return losses_; }
  bool is_history_incomplete(EstablishmentId hospital) const {
    return found_.contains(lost_history_key(hospital));
  }

 private:
  std::map<MemoKey, Remember> found_, current_;
  std::set<EstablishmentId> losses_;
};

}  // namespace vigie::hospital
