// The current logins, and the delay after wrong passwords. Pure: the time is an argument.
#pragma once

#include <map>
#include <string>

#include "messages/types/time.hpp"

namespace vigie::board {

struct Login {
  std::string person;  ///< of the account
  BootTime begun, active;
  bool is_locked = false;  ///< nothing of a patient is shown until the password is typed again
};

class Logins {
 public:
  Logins(Millis lock_after, Millis lasts) : lock_after_(lock_after), lasts_(lasts) {}

  void add(const std::string& token, const std::string& person, BootTime now);
  /// Null: nobody, or no longer.
  Login* find(const std::string& token, BootTime now);
  void drop(const std::string& token) { all_.erase(token); }
  /// Locks who has not touched their screen for long. @return Does it lock now?
  bool look(Login& login, BootTime now) const;
  bool has(const std::string& person) const;
  /// Ends those whose time is over.
  void sweep(BootTime now);

 private:
  Millis lock_after_, lasts_;
  std::map<std::string, Login> all_;  ///< by token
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
