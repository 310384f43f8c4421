// The open WebSockets. Each sends one user the events of one role, and receives the browser's
// heartbeats. The login is checked for every message: a locked one gets no patient data.
//
// Only a person's action takes a session from a screen that is in use. The board that has a session
// marks the browser in which the person was last active, and all boards share these marks. A socket
// that reconnects by itself leaves a live session with another browser, or with another key.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/board/connection/directory_cache.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/login/login_service.hpp"

namespace vigie::board {

class Screens {
 public:
  Screens(Loop& loop, LoginService& login_service, const DirectoryCache& names)
      : loop_(loop), login_service_(login_service), names_(names) {}

  void open(const WebRequest& request, const std::shared_ptr<WebSocket>& web_socket);
  /// Once a second: asks silent sockets for a heartbeat.
  void sweep();
  /// Closes the sockets of logins that have ended, and announces locks and unlocks.
  void review_logins();
  std::size_t size() const { return screens_.size(); }

 private:
  struct Screen {
    std::shared_ptr<WebSocket> web;
    std::string account;
    Role role = Role::none;
    std::uint64_t listener = 0;
    BootTime last_message_at;
    WebRequest request;      ///< it came with: whose cookie it was
    bool is_locked = false;  ///< as last announced
    Waiting timeout = {};
    Waiting key_timeout = {};  ///< see listen_if_own()
  };
  /// In place of the screen's earlier listener, if any.
  void listen(std::uint64_t number, User& user, bool takes_session);
  void listen_if_own(std::uint64_t number, User& user);
  bool is_used_elsewhere(const Login& login, Role role);
  void mark_if_in_use(std::uint64_t number);
  void displace_other_clients(const std::string& account, const std::string& client);
  void restart_timeout(std::uint64_t number);
  void log_out(std::uint64_t number);
  void close(std::uint64_t number);
  std::vector<std::uint64_t> numbers() const;
  void on_message(std::uint64_t number, std::string_view text);

  Loop& loop_;
  LoginService& login_service_;
  const DirectoryCache& names_;
  std::map<std::uint64_t, Screen> screens_;
  std::uint64_t next_ = 1;
};

}  // namespace vigie::board
