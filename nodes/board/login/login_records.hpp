// The records that let a login outlive one board's process: its ticket, its file on disk, and the
// marks by which a lock or a logout reaches every copy. ResumedLogins turns them back into logins.
#pragma once

#include <optional>
#include <string>

#include "nodes/board/login/record_folder.hpp"
#include "nodes/board/login/request_logins.hpp"
#include "nodes/board/store/tickets.hpp"

namespace vigie::board {

class LoginRecords {
 public:
  LoginRecords(LoginContext& context, Logins& logins, RequestLogins& requests,
               const std::optional<link::KeyPair>& own_key)
      : context_(context),
        logins_(logins),
        requests_(requests),
        saved_(context.settings().data / "logins", context.disk()) {
    // As a member initialiser, this gets a false -Wmaybe-uninitialized from GCC 16.
    if (own_key) tickets_.emplace(*own_key);
  }

  /// Nothing: the board has no key.
  std::optional<Tickets>& tickets() { return tickets_; }
  Ticket ticket_of(const Login& login);
  /// Sets `ticket`, if the login has one.
  void add_ticket(Json& reply, const Login& login);

  /// The time of the lock's mark; 0: none.
  UtcTime locked_at(const Login& login);
  void add_mark(const Ticket& ticket, Mark mark);

  /// The request's login as it is on disk. ResumedLogins decides whether it still holds.
  std::optional<Ticket> saved_login(const WebRequest& request) const;
  void remove_saved(const std::string& secret) { saved_.put(hash_name(secret), {}); }
  void save_logins();
  void expire_records();
  /// Delays a reply until logins and their marks are on disk and replicated, for two seconds at
  /// most.
  Reply once_stored(Reply reply);

 private:
  LoginContext& context_;
  Logins& logins_;
  RequestLogins& requests_;
  std::optional<Tickets> tickets_;
  RecordFolder saved_;  ///< by the hash of the login's secret
  BootTime expiry_due_;
};

}  // namespace vigie::board
