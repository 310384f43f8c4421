// One account as the boards exchange it: a person's key encrypted with their password, and their
// second factor. Pure.
//
// Boards that cannot reach each other may both change an account. merged() combines two versions
// part by part, so a new password from one board and a new second factor from another both survive.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/time.hpp"
#include "nodes/board/json/schema_json.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {

inline constexpr std::size_t account_name_bytes = 128;

/// Orders the changes of one part of an account. The time only decides between concurrent changes.
struct Edition {
  std::int64_t number = 0;
  UtcTime at;
  auto operator<=>(const Edition&) const = default;
  Edition next(UtcTime now) const { return {number + 1, now}; }
};

/// The editions of the secrets that a login has proved. The login ends when either changes.
struct Credentials {
  Edition password, totp;
  bool operator==(const Credentials&) const = default;
};

/// The newest one-time code that was accepted.
struct UsedCode {
  std::int64_t step = 0;
  std::string claim;  ///< random: distinguishes two logins that present the same code at once
  bool operator==(const UsedCode&) const = default;
};

/// Each replaces the second factor for one login.
struct RecoveryCodes {
  Edition edition;
  std::set<std::string> unused = {};  ///< of recovery_code_hash()
  std::string claim = {};             ///< of the last use, as in UsedCode
  bool operator==(const RecoveryCodes&) const = default;
};

/// The wrong authenticator codes since the last login. Only a client that has the password adds
/// one.
struct WrongCodes {
  static constexpr std::int64_t count_to_lock = 5;

  std::int64_t round = 0;  ///< how often the count was cleared
  std::int64_t count = 0;
  UtcTime last = {};
  auto operator<=>(const WrongCodes&) const = default;

  /// How much longer authenticator codes are refused. The first lock lasts five minutes, and each
  /// further wrong code doubles it, up to a day.
  Millis lock_left(UtcTime now) const;
  void add(UtcTime now) { *this = {round, count + 1, now}; }
  void clear() { *this = {round + 1}; }
};

struct Account {
  std::string name;  ///< as typed at enrolment
  EncryptedKey key;
  UtcTime created = {};
  std::string totp = {};  ///< the secret, encrypted with the key (encrypt_totp); empty: none
  Credentials editions = {};
  UsedCode used = {};
  bool uses_provider = false;  ///< a login has passed OpenID Connect
  RecoveryCodes recovery = {};
  WrongCodes wrong_codes = {};
  bool operator==(const Account&) const = default;

  const PublicKey& id() const { return key.public_key; }
  bool has_second_factor() const { return !totp.empty() || uses_provider; }
  /// Also after a reset, when the next login must set up a new one.
  bool needs_second_factor() const { return !totp.empty() || editions.totp.number > 0; }
};

/// Keeps the key and the password, and so the drafts and phrases.
void reset_second_factor(Account& account, UtcTime now);
/// Replaces the recovery codes. @return The new ones, which the account does not reveal.
std::vector<std::string> renew_recovery_codes(Account& account, UtcTime now);
/// Ignores case, spaces and hyphens. Empty: `typed` does not have the length of a recovery code.
std::string recovery_code_hash(const Account& account, std::string_view typed);

/// Not empty, at most account_name_bytes, and without control characters.
bool is_account_name(std::string_view name);
/// Equal for spellings that differ in case, accents, spaces, punctuation or a title such as "Dr".
std::string canonical_name(std::string_view name);

/// Includes every member that the first release's account files have, under the same key.
Json account_json(const Account& account);
/// Nothing: `json` is not an account, or its password would cost too much to check.
std::optional<Account> account_from(const Json& json);

/// The newer edition of each part. Ties go to `replicated`, the waiting room's version, so that all
/// boards converge and the first use of a code wins.
Account merged(const Account& replicated, const Account& local);

}  // namespace vigie::board
