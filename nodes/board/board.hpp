// The board's routes: pages, queries, commands, drafts and events. nodes/board/README.md describes
// the API.
//
// All handlers run on the HTTP thread. Password hashing and disk writes run on worker threads,
// which post their results back to it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "config/settings/board_file.hpp"
#include "nodes/board/directory_cache.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/http/worker.hpp"
#include "nodes/board/json/directory_json.hpp"
#include "nodes/board/login_routes.hpp"
#include "nodes/board/login_service.hpp"
#include "nodes/board/provider_login.hpp"
#include "nodes/board/screens.hpp"
#include "nodes/board/store/accounts.hpp"
#include "nodes/board/store/drafts.hpp"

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

 private:
  struct Call;  ///< a request, and who asks
  struct Route;
  using Handler = void (Board::*)(const Call&);
  static const std::vector<Route>& routes();

  void take(const WebRequest& request, const Reply& reply);
  void handle_api_call(const WebRequest& request, const Reply& reply);
  void dispatch(const WebRequest& request, Json body, const Reply& reply);
  Reply while_logged_in(std::shared_ptr<const WebRequest> request, Reply reply);
  void open_socket(const WebRequest& request, const std::shared_ptr<WebSocket>& socket);
  void serve_page(const WebRequest& request, const Reply& reply) const;

  void get_me(const Call& call);
  void get_directory(const Call& call);
  void get_labels(const Call& call);
  void get_openapi(const Call& call);
  void ask(const Call& call);
  void run_command(const Call& call);
  void request_exam(const Call& call);
  void search(const Call& call);
  void read_back(const Call& call);
  void list_drafts(const Call& call);
  void get_draft(const Call& call);
  void put_draft(const Call& call);
  void delete_draft(const Call& call);

  void send(const Call& call, Role role, Command command);
  /// Sends something, with the callbacks of UserConnection::send().
  using Sending = std::function<void(const client::Done& done, const std::function<void()>& kept)>;
  void reply_when_answered(const Call& call, const Sending& start);
  /// The role in which the asker says `command`. @errors unauthorised.
  Result<Role> role_for(const Call& call, std::string_view command) const;
  std::string name_of(const User& user) const;
  Set<Role> roles_of(const User& user) const { return login_service_->roles_of(user); }
  void add_login_state(Json& me, const Call& call) const;
  Result<void> complete(Json& reply, const Call& call, QueryKind kind) const;

  void sweep();
  void expire_drafts();

  settings::BoardSettings settings_;
  Accounts accounts_;
  std::optional<link::KeyPair> own_key_;
  Drafts drafts_;  ///< used on the thread of disk_ only
  SchemaJson schema_;
  DirectoryCache names_{schema_};
  DirectoryJson directory_json_{schema_};
  std::unique_ptr<LoginService> login_service_;
  std::unique_ptr<ProviderLogin> provider_login_;
  std::vector<OpenRoute> open_routes_;
  std::unique_ptr<Worker> disk_;
  std::unique_ptr<Screens> screens_;
  std::map<std::uint64_t, Waiting> answers_;  ///< to commands, as long as somebody waits
  std::uint64_t next_answer_ = 1;
  Web* web_ = nullptr;
  Waiting sweeping_;
  BootTime drafts_expired_;
};

}  // namespace vigie::board
