// The current logins, and the delay after wrong passwords. Pure: the time is an argument.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/base/time.hpp"
#include "nodes/board/store/account.hpp"

namespace vigie::board {

/// Only a login by password ever locks: the others have no password to unlock with.
enum class LoginKind : std::uint8_t { password, link, token };

struct Login {
  std::string person;  ///< User::account
  BootTime begun, active;
  bool is_locked = false;   ///< nothing of a patient is shown until the password is typed again
  bool is_pending = false;  ///< the second factor is missing, so the login gives no access yet
  LoginKind kind = LoginKind::password;
  /// Names the login and its resumed copies. Their secrets derive from it, so it is never stored in
  /// clear, unlike `browser`.
  std::string id = {};
  /// Shared by the logins of one person that replaced each other's cookie. An older one still
  /// serves the sockets of other tabs, so they lock, unlock and log out together.
  std::string browser = {};
  std::string address = {}, post = {};
  Credentials credentials = {};
  std::string new_totp = {};             ///< a secret that awaits its first code
  std::string provider_logout_url = {};  ///< ends the session at the identity provider
  bool used_recovery_code = false;
  Millis lock_after = {}, lasts = {};  ///< of the board where it began, so that all boards agree
  std::string secret = {};             ///< the cookie's value
  UtcTime begun_at = {};
  /// When the password was last entered: a lock's mark counts unless it is earlier. 0: no login of
  /// this browser has a ticket.
  UtcTime unlocked_at = {};
  std::optional<BootTime> saved_active = {};  ///< as on disk; nothing: the file must be written

  bool has_ticket() const { return unlocked_at && !is_pending; }
};

class Logins {
 public:
  static constexpr Millis pending_lasts{10 * 60'000};
  using Choice = std::function<bool(const Login&)>;

  Logins(Millis lock_after, Millis lasts) : lock_after_(lock_after), lasts_(lasts) {}

  Login& add(const std::string& token, Login login, BootTime now);
  /// Adds a resumed login unless `token` names it already. Its browser's logins then share their
  /// latest activity and unlock, which decide whether they are locked.
  /// @param locked_at The lock's mark.
  Login& merge(const std::string& token, Login copy, UtcTime locked_at, BootTime now);
  /// Null: nobody, or no longer.
  Login* find(const std::string& token, BootTime now);
  Login* with_id(const std::string& id, BootTime now);
  /// Locks who has not touched their screen for long. @return Does it lock now?
  bool lock_if_idle(Login& login, BootTime now);
  std::size_t size() const { return all_.size(); }
  bool has(const std::string& person) const;
  void for_each(const std::function<void(Login&)>& visit);

  /// @return The logins that have ended.
  std::vector<Login> end(const Choice& choice, const std::string& cause);
  void note_end(const std::string& token, const std::string& cause, BootTime begun) {
    ended_[token] = {cause, begun};
  }
  /// The cause that end() was given for this token; empty: unknown.
  std::string cause_of_end(const std::string& token) const;
  /// Ends and returns those whose time is over.
  std::vector<Login> sweep(BootTime now);

 private:
  struct Ended {
    std::string cause;
    BootTime begun;
  };
  bool has_expired(const Login& login, BootTime now) const;

  Millis lock_after_, lasts_;
  std::map<std::string, Login> all_;    ///< by token
  std::map<std::string, Ended> ended_;  ///< by token, for as long as its cookie lasts
};

/// Each wrong password doubles the wait before the next is looked at, up to a quarter of a minute.
/// Nobody is ever locked out, and who guesses elsewhere slows nobody here.
class LoginThrottle {
 public:
  static constexpr Millis wait_max{15'000};
  static constexpr Millis forgotten_after{15 * 60'000};

  /// @param who Name and address.
  Millis wait(const std::string& who, BootTime now) const;
  void failed(const std::string& who, BootTime now);
  void succeeded(const std::string& who) { all_.erase(who); }
  void sweep(BootTime now);

 private:
  struct Failures {
    int count = 0;
    BootTime last;
  };
  std::map<std::string, Failures> all_;
};

}  // namespace vigie::board
