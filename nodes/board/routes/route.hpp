// What a route handler receives, and the table of handlers. Each source in this folder serves one
// subject; a fragment in nodes/board/api describes its routes.
//
// Handlers run on the HTTP thread, and only for a valid, unlocked login. The routes that need none
// are in nodes/board/login.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "nodes/board/http/timeouts.hpp"
#include "nodes/board/json/refusal.hpp"
#include "nodes/board/login/login_service.hpp"

namespace vigie::board {

/// The parts of the board that routes use. They outlive every call.
struct Services {
  const settings::BoardSettings& settings;
  Loop& loop;
  LoginService& logins;
  DirectoryCache& names;
  const SchemaJson& schema;
  Worker& disk;  ///< for file access, in order
  Timeouts timeouts{loop};
};

/// Whether the request uses its sender's budget of queries, and not that of commands.
bool is_query(const WebRequest& request);

/// Status 200 with this JSON text, compressed if it is long.
WebAnswer text_answer(const WebRequest& request, std::string json);

/// An authenticated request. A copy can reply later.
struct Call {
  Services& board;
  std::shared_ptr<const WebRequest> kept;  ///< keeps `request` alive until the reply
  const WebRequest& request;
  Reply reply;  ///< for a GET, withholds the reply if the login has locked or ended meanwhile
  User& user;   ///< may be gone by the time that a callback runs: use the call that ask() passes
  Json body;    ///< without the fields that the API description lacks
  std::string rest;  ///< what the path has for the route's {name}

  const Directory& directory() const { return *board.names.directory(); }
  Set<Role> roles() const { return board.logins.users().roles_of(user); }
  std::string user_name() const;

  /// Replies with 200. A large reply is compressed.
  void answer(const Json& json) const;
  void answer_text(std::string json) const;
  /// A download, whose type follows from `name`: .csv, .ics or .xlsx.
  void answer_file(const std::string& name, Result<std::string> bytes) const;
  void refuse(const Error& error) const { reply(refusal(request, error)); }
  void refuse(int status, const char* code, const char* english, const char* french) const {
    reply(refusal(request, status, code, english, french));
  }
  /// One of the board's own queues is full. The text of Errc::busy would blame the node.
  void refuse_queue_full() const {
    refuse(503, "busy", "the board has too many requests of this kind: try again",
           "le tableau a trop de demandes de ce type : réessayez");
  }

  /// Wraps a callback, which then gets a current call and runs only if the login is still valid.
  /// Otherwise the request is refused.
  template <class Callback>
  auto if_logged_in(Callback then) const {
    return [call = *this, account = user.account, then = std::move(then)](auto&&... results) {
      WebAnswer why;
      User* current = call.board.logins.authenticate(call.request, why);
      if (!current || current->account != account) return call.reply(why);
      then(Call{call.board, call.kept, call.request, call.reply, *current, call.body, call.rest},
           std::forward<decltype(results)>(results)...);
    };
  }

  /// With the request's `X-Vigie-Reason`.
  Query query_for(QueryKind kind, const std::string& argument) const;
  /// Sends the query under the user's key; a query for one exam falls back to the archive, and
  /// `?room=` chooses the room. The request is refused unless the node replies with a JSON object.
  void ask(const Query& query, std::function<void(const Call&, Json& reply)> then) const;
  /// The same, but `then` gets the node's reply as it is, also a refusal.
  void ask_raw(const Query& query, std::function<void(const Call&, const QueryReply&)> then) const;
  /// Replies with the node's reply and the key `now`.
  void relay(QueryKind kind, const std::string& argument) const;
};

/// Sends one or more commands, with the callbacks of UserConnection::send().
using Sending = std::function<void(const client::Done& done, const std::function<void()>& kept)>;

/// Calls `start` at once. Without an answer after 20 seconds, the reply is 503 `on_its_way`.
void reply_when_answered(const Call& call, const Sending& start);

struct Route {
  std::string_view method;
  std::string_view path;  ///< below /api/v1/; {name} becomes Call::rest
  std::function<void(const Call&)> handle;
};

struct Routes {
  std::vector<Route> table;
  std::vector<std::function<void()>> every_second;

  void add(std::string_view method, std::string_view path,
           std::function<void(const Call&)> handle) {
    table.push_back({method, path, std::move(handle)});
  }
};

// One function for each source. A subject with state captures it in its handlers.
void add_audit_route(Routes& routes, Services& board);
void add_capacity_routes(Routes& routes, Services& board);
void add_command_routes(Routes& routes, Services& board);
void add_draft_routes(Routes& routes, Services& board);
void add_exam_routes(Routes& routes, Services& board);
void add_key_routes(Routes& routes, Services& board);
void add_overview_routes(Routes& routes, Services& board);
void add_phrase_routes(Routes& routes, Services& board);
void add_query_routes(Routes& routes, Services& board);
void add_report_routes(Routes& routes, Services& board);
void add_table_routes(Routes& routes, Services& board);

Routes all_routes(Services& board);

}  // namespace vigie::board
