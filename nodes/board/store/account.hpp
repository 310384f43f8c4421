// One account as the boards exchange it: a person's key encrypted with their password, and their
// second factor. Pure.
//
// Boards that cannot reach each other may both change an account. merged() combines two versions
// part by part, so a new password from one board and a new second factor from another both survive.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "messages/types/time.hpp"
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

struct Account {
  std::string name;  ///< as typed at enrolment
  SealedKey key;
  UtcTime created = {};
  std::string totp = {};  ///< the secret, encrypted with the key (seal_totp); empty: none
  Credentials editions = {};
  UsedCode used = {};
  bool uses_provider = false;  ///< a login has passed OpenID Connect
  bool operator==(const Account&) const = default;

  const PublicKey& id() const { return key.public_key; }
};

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
