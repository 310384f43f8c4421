// The links of a demonstration, which log a person in without an account.
#pragma once

#include <map>
#include <string>

#include "nodes/board/login/resumed_logins.hpp"

namespace vigie::board {

class LoginLinks {
 public:
  LoginLinks(LoginContext& context, RequestLogins& requests, LoginRecords& records,
             LoginLifecycle& lifecycle, ResumedLogins& resumed)
      : context_(context),
        requests_(requests),
        records_(records),
        lifecycle_(lifecycle),
        resumed_(resumed) {}

  /// Demonstrations only: whoever opens the returned path is that person, without a password.
  std::string make_login_link(const std::string& name, const link::KeyPair& keys,
                              const std::string& post);
  /// @return false: no such path.
  bool enter(const WebRequest& request, const Reply& reply);

 private:
  LoginContext& context_;
  RequestLogins& requests_;
  LoginRecords& records_;
  LoginLifecycle& lifecycle_;
  ResumedLogins& resumed_;
  std::map<std::string, Login> login_links_;  ///< by path
};

}  // namespace vigie::board
