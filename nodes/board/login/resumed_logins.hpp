// Resumes a login from another board's ticket, or from this board's disk after a restart. It first
// checks with the federation that the login has not ended meanwhile.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "nodes/board/login/login_lifecycle.hpp"

namespace vigie::board {

class ResumedLogins {
 public:
  ResumedLogins(LoginContext& context, Logins& logins, RequestLogins& requests,
                LoginRecords& records, LoginLifecycle& lifecycle)
      : context_(context),
        logins_(logins),
        requests_(requests),
        records_(records),
        lifecycle_(lifecycle) {}

  void resume(const WebRequest& request, const std::string& ticket, const Reply& reply);
  /// Restores the request's login if it is only on disk. Calls `then`, with or without a login; or
  /// `refuse`, if the board cannot check it yet.
  void restore(const WebRequest& request, const Reply& refuse, const std::function<void()>& then);
  std::uint64_t resume_count() const { return resume_count_; }

 private:
  /// Gets a valid ticket, or the cause of the login's end, or neither if the board cannot tell.
  using OnVerdict = std::function<void(const Ticket*, const std::string& cause)>;

  std::string cause_against_ticket(const Ticket& ticket);
  User& open_user(const Ticket& ticket);
  /// Reads the marks and board keys afresh, opens the ticket, and has a node accept the user's key.
  void check_ticket(const std::function<std::optional<Ticket>()>& open, const OnVerdict& then);
  Login& adopt(const Ticket& ticket, const std::string& secret, const WebRequest& request,
               std::string_view method);
  WebAnswer finish_resume(const WebRequest& request, const Ticket& ticket);
  bool is_board_key_refused() const;

  LoginContext& context_;
  Logins& logins_;
  RequestLogins& requests_;
  LoginRecords& records_;
  LoginLifecycle& lifecycle_;
  BootTime refusal_record_due_;
  std::uint64_t resume_count_ = 0;
};

}  // namespace vigie::board
