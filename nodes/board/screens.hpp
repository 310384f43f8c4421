// The open WebSockets. Each sends one user the events of one role, and receives the browser's
// heartbeats.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>

#include "nodes/board/directory_cache.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/login_service.hpp"

namespace vigie::board {

class Screens {
 public:
  Screens(LoginService& login_service, const DirectoryCache& names)
      : login_service_(login_service), names_(names) {}

  void open(const WebRequest& request, const std::shared_ptr<WebSocket>& web_socket);
  /// Once a second: who is silent is asked, and in the end let go.
  void sweep();

 private:
  struct Screen {
    std::shared_ptr<WebSocket> web;
    std::string account;
    Role role = Role::none;
    std::uint64_t listener = 0;
    BootTime heard;
    WebRequest request;  ///< it came with: whose cookie it was
  };
  void hear(std::uint64_t number, std::string_view text);

  LoginService& login_service_;
  const DirectoryCache& names_;
  std::map<std::uint64_t, Screen> screens_;
  std::uint64_t next_ = 1;
};

}  // namespace vigie::board
