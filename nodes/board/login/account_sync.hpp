// Writes changed accounts and marks to the board's disk, and exchanges them with the waiting room
// over the board's own connection. Without that connection, or without a quorum, a change applies
// at this board at once and reaches the others later.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include "nodes/board/connection/user_connection.hpp"
#include "nodes/board/http/worker.hpp"
#include "nodes/board/login/record_folder.hpp"
#include "nodes/board/store/account_replica.hpp"

namespace vigie::board {

struct SyncState {
  const char* name;  ///< "replicated", "no_key", "key_refused" or "no_node"
  const char* english;
  const char* french;
};

class AccountSync {
 public:
  struct Saved {
    Result<void> on_disk;
    bool is_replicated = false;
  };

  /// @param connection Under the board's own key; null: it has none.
  AccountSync(Accounts& accounts, Loop& loop, Worker& disk, UserConnection* connection,
              const std::filesystem::path& marks_folder);

  /// Fetches the other boards' changes. `then` runs afterwards, within a second in any case.
  void refresh(std::function<void()> then);
  /// Changes the account in memory at once. `then` runs when it is on disk and, if the node has a
  /// leader, in the waiting room, for which it waits five seconds.
  void save(const KnownAccount& known, std::function<void(const Saved&)> then = {});
  /// @return false, without calling `then`: the waiting room cannot take a command now.
  bool accept(const AcceptInvitation& command, const std::function<void(Errc)>& then);
  /// Once a second.
  void sweep();

  /// Call save_marks() after a change.
  Marks& marks() { return replica_.marks(); }
  void save_marks();
  /// Whether marks are on their way to the disk, or login marks to a room that has a leader.
  bool is_saving_marks();
  bool is_synced() const { return replica_.is_synced(); }
  const std::vector<PublicKey>& board_keys() const { return replica_.board_keys(); }

  /// Asks for the other boards' changes, unless a query is under way or no node answers.
  void query();
  std::uint64_t queries_sent() const { return queries_; }
  /// The number of the last query that read the room's copy to its end; 0: none.
  std::uint64_t queries_read() const { return queries_read_; }
  bool is_refused() const { return is_refused_; }

  const SyncState& state() const;
  bool requires_second_factor() const { return replica_.requires_second_factor(); }
  /// The board's own connection. Null: it is down, or has not read the room's copy yet.
  UserConnection* phrases_connection() const {
    return is_up() && !is_refused_ && is_synced() ? connection_ : nullptr;
  }
  /// Accounts, marks or board keys may have changed.
  std::function<void()> on_change;

 private:
  struct Refreshing {
    std::uint64_t query = 0;  ///< the first that was sent after the request
    std::function<void()> then;
    Waiting timer;
  };
  struct Saving {
    PublicKey key{};
    std::function<void(const Saved&)> then;
    std::optional<Result<void>> on_disk;
    Waiting timer;  ///< null: it no longer waits for the room
  };
  bool is_up() const { return connection_ && connection_->is_up(); }
  bool has_leader() const {
    return is_up() && !is_refused_ && connection_->client()->news().has_leader;
  }
  std::optional<StoreAccount> next_marks(MarkKind kind);
  bool has_node_changed();
  void take_reply(const QueryReply& reply);
  void end_refresh(std::uint64_t number);
  void send_next();
  void write_files(std::uint64_t saving);
  void settle();
  void log_state();

  Accounts& accounts_;
  Loop& loop_;
  Worker& disk_;
  UserConnection* connection_;
  AccountReplica replica_{accounts_};
  RecordFolder mark_files_;
  std::string node_;  ///< which process replica_ has read from
  std::map<std::uint64_t, Refreshing> refreshing_;
  std::map<std::uint64_t, Saving> saving_;
  std::uint64_t next_number_ = 1, queries_ = 0, queries_read_ = 0;
  bool is_querying_ = false, is_sending_ = false, is_refused_ = false, has_disk_failed_ = false;
  const SyncState* logged_ = nullptr;
  BootTime started_ = client::boot_now();
};

}  // namespace vigie::board
