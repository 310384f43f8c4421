// A ticket carries a login, with its user's key, to another board or across a restart. The threats
// are in ops/docs/decisions/0021-any-board-serves-any-login.md. No I/O, and no clock.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/board/store/logins.hpp"
#include "nodes/board/store/marks.hpp"

namespace vigie::board {

struct Ticket {
  link::KeyPair keys;
  std::string name;        ///< User::name
  Login login;             ///< without what only holds in one process, such as its BootTimes
  UtcTime active_at = {};  ///< 0: the login is locked
  UtcTime locked_at = {};  ///< the lock's mark, which thus also crosses a network cut

  UtcTime until() const { return login.begun_at + login.lasts; }
};

/// All logins of a browser share their two marks, which are the halves of its random id.
inline Mark logout_mark(const Login& login) { return *parse_mark(login.browser.substr(0, 16)); }
inline Mark lock_mark(const Login& login) { return *parse_mark(login.browser.substr(16)); }
/// Also true if one of its marks may have been displaced.
bool is_logged_out(const Login& login, const PublicKey& user, const Marks& marks);

/// For the board's disk. Only the login's secret, which the board does not store, decrypts it.
std::string encrypt_saved_login(const Ticket& ticket, std::string_view secret);
std::optional<Ticket> open_saved_login(std::string_view saved, std::string_view secret);
/// When the saved login expires; 0: it is damaged.
UtcTime saved_login_until(std::string_view saved);

class Tickets {
 public:
  explicit Tickets(const link::KeyPair& own) : own_(own) { trust({}); }

  /// Replaces the boards, besides this one, for which it seals and whose tickets it opens.
  void trust(std::vector<PublicKey> boards);
  std::string encrypt(const Ticket& ticket) const;
  /// Nothing: it is damaged, not from a trusted board, or not for this one.
  std::optional<Ticket> open(std::string_view text) const;
  /// The secret of the resumed login. It is the same for each renewal of the ticket, so resuming
  /// again adds no login.
  std::string secret_of(const Ticket& ticket) const;

 private:
  link::KeyPair own_;
  std::map<PublicKey, link::SecretKey> shared_;  ///< with each trusted board
};

}  // namespace vigie::board
