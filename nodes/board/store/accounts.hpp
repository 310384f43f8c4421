// The accounts that this board knows, in memory, with one file each in its folder `people`.
//
// An account is identified by its public key. A name may have several: the confirmed one,
// candidates that await an administrator, and revoked ones. The password selects among them, so
// enrolling under another person's name takes nothing from that person.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "nodes/board/store/account.hpp"

namespace vigie::board {

/// In the order in which a login tries accounts.
enum class KeyState : std::uint8_t {
  confirmed,  ///< the directory has the key
  candidate,
  refused,  ///< a node has turned the key away: it has expired or is revoked
  revoked,  ///< according to the directory; permanent
};

/// An account, and what this board has learnt about it. Only `account` is replicated.
struct KnownAccount {
  Account account;
  KeyState state = KeyState::candidate;
  std::string enrolled_from = {};  ///< a candidate's client address; empty: from another board
  PersonId person = {};            ///< 0: unknown
  KeyId key_id = {};
  std::string person_name = {};  ///< in the directory; empty: unknown
  bool operator==(const KnownAccount&) const = default;

  /// A candidate that was not confirmed in time.
  bool has_lapsed(UtcTime now) const;
  /// False if the key was confirmed for a person with a different name.
  bool is_owner_of(std::string_view name) const;
};

class Accounts {
 public:
  static constexpr std::size_t own_candidates_max = 100;

  /// Makes the folder and reads it. A damaged file is logged and skipped. @errors io_error.
  static Result<Accounts> open(const std::filesystem::path& folder);

  /// Null: unknown. Valid until the next put() or admit_candidate().
  const KnownAccount* find(const PublicKey& key) const;
  /// Those enrolled under `name` or confirmed for a person of that name, in any spelling, without
  /// lapsed candidates. Ordered by state, then newest first.
  std::vector<KnownAccount> named(std::string_view name, UtcTime now) const;
  std::vector<PublicKey> keys() const;

  /// Adds or replaces. A new candidate displaces lapsed ones, and the oldest of other boards beyond
  /// limits::account_candidates_count.
  void put(const KnownAccount& known, UtcTime now);
  /// Makes room for a candidate from `address`. When own_candidates_max are waiting, the address
  /// with the most loses its oldest, so one client cannot keep the others from enrolling.
  /// @return false: `address` is the one with the most.
  bool admit_candidate(const std::string& address, UtcTime now);

  /// The file operations for the changes since the last call. Any thread may run them, in order.
  struct Writes {
    std::map<std::filesystem::path, std::optional<std::string>> files;  ///< nothing: remove it
    std::vector<PublicKey> keys;
    /// @errors io_error: the first; the other files are still tried.
    Result<void> run() const;
  };
  bool has_writes() const { return !changed_.empty() || !removed_.empty(); }
  Writes take_writes();
  /// After a failure: take_writes() returns these accounts again.
  void retry(const Writes& writes);

 private:
  struct Entry {
    KnownAccount known;
    std::filesystem::path file;
    std::string typed_name, directory_name;  ///< canonical
  };
  explicit Accounts(std::filesystem::path folder) : folder_(std::move(folder)) {}
  Entry& store(const KnownAccount& known);
  void remove(PublicKey key);
  void prune_candidates(UtcTime now);

  std::filesystem::path folder_;
  std::map<PublicKey, Entry> entries_;
  std::set<PublicKey> changed_;
  std::vector<std::filesystem::path> removed_;
};

}  // namespace vigie::board
