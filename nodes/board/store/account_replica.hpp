// Keeps a board's Accounts and the waiting room's copy equal. It decides what to ask and what to
// send; AccountSync owns the connection. Pure: the time is an argument.
//
// Nothing records what is still to be sent. An account is sent whenever it differs from the room's
// copy, which also covers a board's restart, a room restored from a backup, and accounts that are
// older than replication.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "messages/replies/accounts.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/board/store/accounts.hpp"
#include "nodes/board/store/marks.hpp"

namespace vigie::board {

class AccountReplica {
 public:
  explicit AccountReplica(Accounts& accounts) : accounts_(accounts) {}

  /// Forgets the room's copy, because another node answers from now on.
  void restart();
  /// The argument of the next `accounts` query.
  std::string query() const;
  /// Merges the reply into the accounts. @return Whether the room has more. @errors malformed.
  Result<bool> take_reply(const std::string& reply, UtcTime now);
  /// Whether the room's copy was read to its end since restart().
  bool is_synced() const { return is_synced_; }
  /// The directory's rule, as last read.
  bool requires_second_factor() const { return requires_second_factor_; }
  Marks& marks() { return marks_; }
  /// The valid keys of boards, as last read.
  const std::vector<PublicKey>& board_keys() const { return board_keys_; }

  /// Call after a local change of that account.
  void reconcile(const PublicKey& key, UtcTime now);
  /// Whether the room has the account exactly as this board has it.
  bool is_replicated(const PublicKey& key) const;
  /// The next account to send. Report its answer before asking for another.
  /// @param urgent Sent first if it differs: a user is waiting for it.
  std::optional<StoreAccount> next_command(const std::set<PublicKey>& urgent, UtcTime now) const;
  /// After `stale`, query before the next command.
  void take_answer(const StoreAccount& command, Errc code, LogIndex index, UtcTime now);

 private:
  struct Copy {
    LogIndex revision;
    std::optional<Account> account;  ///< nothing: unreadable, and therefore left alone
  };
  struct DirectoryKey {
    KeyId id;
    PersonId person;
    std::string name;
    bool is_revoked = false;
  };
  struct Unsent {
    int refusals = 0;
    UtcTime refused_at;
  };
  void take_keys(const std::vector<replies::AccountKey>& rows, UtcTime now);
  bool must_send(const PublicKey& key, UtcTime now) const;

  Accounts& accounts_;
  Marks marks_;
  std::vector<PublicKey> board_keys_;
  std::map<PublicKey, Copy> copies_;
  std::map<PublicKey, DirectoryKey> keys_;
  std::map<PublicKey, Unsent> unsent_;
  LogIndex cursor_;
  std::uint32_t directory_version_ = 0;
  std::string keys_digest_;
  bool is_synced_ = false, requires_second_factor_ = false;
};

}  // namespace vigie::board
