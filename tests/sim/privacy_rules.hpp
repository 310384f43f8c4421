// The checks of erasure (I21) and of board accounts (I22).
#pragma once

#include <map>
#include <set>
#include <string>

#include "actors/host/host.hpp"
#include "storage/journal/journal.hpp"
#include "tests/sim/findings.hpp"

namespace vigie::sim {

class PrivacyRules {
 public:
  PrivacyRules(const World& world, Findings& findings) : world_(world), findings_(findings) {}

  /// After each batch that a node applies.
  void observe(SiteId site, const room::State& state);
  /// A board was answered `ok` at `index`.
  void stored(const StoreAccount& command, LogIndex index);
  void check_end(SiteId site, const actors::Host& host, const storage::Journal& journal);

  /// True if the federation has decided to erase the exam, so that its reports may be gone.
  bool is_forgotten(ExamId exam, const storage::Journal& journal) const;
  /// Blanks in the archives of all nodes at the end.
  std::uint64_t blanks() const { return blanks_; }

 private:
  struct Write {
    LogIndex index;
    std::string blob;
  };
  const room::Forgotten& decided_by(LogIndex index) const;
  void check_archive(SiteId site, const room::Room& room, const storage::Journal& journal,
                     LogIndex completed);
  void check_accounts(SiteId site, const room::Room& room);

  const World& world_;
  Findings& findings_;
  std::map<LogIndex, room::Forgotten> decided_{{LogIndex{}, room::Forgotten{}}};  ///< by `changed`
  Time decided_at_ = 0;
  std::set<ExamId> listed_;  ///< ever, also if the retention period has since replaced the listing
  std::map<std::pair<PublicKey, LogIndex>, Write> writes_;  ///< by key and replaced revision
  std::uint64_t blanks_ = 0;
};

}  // namespace vigie::sim
