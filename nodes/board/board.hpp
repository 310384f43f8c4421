// Takes each HTTP request to its page, route or WebSocket, after checking its origin, its login and
// its fields. nodes/board/api/README.md describes the API.
//
// All handlers run on the HTTP thread. Password hashing and disk writes run on worker threads,
// which post their results back to it.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/board_file.hpp"
#include "nodes/board/connection/directory_cache.hpp"
#include "nodes/board/health.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/http/worker.hpp"
#include "nodes/board/json/api_description.hpp"
#include "nodes/board/login/login_routes.hpp"
#include "nodes/board/login/login_service.hpp"
#include "nodes/board/login/provider_login.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/board/screens.hpp"
#include "nodes/board/store/accounts.hpp"

namespace vigie::board {

class Board {
 public:
  /// @param own_key From the settings' key_file, if there is one.
  Board(settings::BoardSettings settings, Accounts people, std::optional<link::KeyPair> own_key);
  ~Board();
  Board(const Board&) = delete;
  Board& operator=(const Board&) = delete;

  /// What it serves; for Web::make().
  WebSettings web_settings();
  /// Before web.run(). `web` stays the caller's, and ends after this.
  void begin(Web& web);
  LoginService& login_service() { return *login_service_; }
  Health& health() { return *health_; }

 private:
  /// Null: the request has no valid login.
  User* user_of(const WebRequest& request);
  bool has_page_left(const WebRequest& request) const;
  void admit(const WebRequest& request, const Reply& refuse, const ReadBody& read_body);
  std::optional<WebAnswer> access_refusal(const WebRequest& request);
  const OpenRoute* open_route(const WebRequest& request) const;
  void take(const WebRequest& request, const Reply& reply);
  void handle_api_call(const WebRequest& request, const Reply& reply);
  void dispatch(const WebRequest& request, Json body, const Reply& reply);
  Reply while_logged_in(std::shared_ptr<const WebRequest> request, Reply reply);
  void open_socket(const WebRequest& request, const std::shared_ptr<WebSocket>& socket);
  void serve_page(const WebRequest& request, const Reply& reply) const;
  void serve_description(const WebRequest& request, const Reply& reply);
  void sweep();

  settings::BoardSettings settings_;
  Accounts accounts_;
  std::optional<link::KeyPair> own_key_;
  ApiDescription description_;
  std::string description_gzip_;
  SchemaJson schema_;
  DirectoryCache names_{schema_};
  std::unique_ptr<LoginService> login_service_;
  std::unique_ptr<ProviderLogin> provider_login_;
  std::vector<OpenRoute> open_routes_;
  std::unique_ptr<Services> services_;
  Routes routes_;
  std::unique_ptr<Worker> disk_;  ///< ends before routes_, whose state its jobs use
  std::unique_ptr<Screens> screens_;
  std::unique_ptr<Health> health_;
  Web* web_ = nullptr;
  Waiting sweeping_;
};

}  // namespace vigie::board
