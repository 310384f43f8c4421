#include "nodes/board/board.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "nodes/board/http/gzip.hpp"
#include "nodes/board/http/proxy.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/pages.hpp"
#include "ops/telemetry/log.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::board {
namespace {

constexpr std::string_view api = "/api/v1/";
constexpr std::size_t page_body_bytes = 16 * 1024;  ///< read and ignored
constexpr Millis directory_lasts{60'000};           ///< between two checks for a new directory

/// The connection is released with the response: timeouts and unanswered queries hold copies of
/// this function for much longer, and would use up the server's limit of connections.
Reply api_reply(Reply reply) {
  return [pending = std::make_shared<Reply>(std::move(reply))](WebAnswer answer) {
    if (const Reply send = std::exchange(*pending, nullptr)) send(std::move(answer));
  };
}

bool is_api_call(const WebRequest& request) {
  return request.path.starts_with(api) && request.path.substr(api.size()) != "openapi.json";
}

WebAnswer bad_method(const WebRequest& request) {
  return refusal(request, 405, "bad_method", "this path does not accept this method",
                 "ce chemin n'accepte pas cette méthode");
}

WebAnswer busy_answer(const WebRequest& request) {
  WebAnswer answer = refusal(request, 503, "busy",
                             "you have too many requests in progress at this board: try again",
                             "vous avez trop de requêtes en cours sur ce tableau : réessayez");
  answer.headers.emplace_back("Retry-After", "1");
  return answer;
}

void log_slowed(const Sender& sender, std::string_view limit, std::size_t count) {
  telemetry::log_warning("sender_slowed", {{"person", sender.person},
                                           {"key", sender.key},
                                           {"address", sender.address},
                                           {"limit", limit},
                                           {"count", count}});
}

}  // namespace

Board::Board(settings::BoardSettings settings, Accounts people,
             std::optional<link::KeyPair> own_key)
    : settings_(std::move(settings)),
      accounts_(std::move(people)),
      own_key_(own_key),
      description_(page("/openapi.json")->body, telemetry::version()) {
  if (!own_key_) settings_.other_boards.clear();
}

Board::~Board() = default;

User* Board::user_of(const WebRequest& request) {
  const Login* login = login_service_->requests.login(request);
  return login ? login_service_->user_of(*login) : nullptr;
}

/// A board that was frozen finds requests from pages that have moved meanwhile. A socket or a
/// command would open a session, and so supersede the one at the page's new board.
bool Board::has_page_left(const WebRequest& request) const {
  return !settings_.other_boards.empty() && request.headers.contains("origin") &&
         request.is_abandoned();
}

WebSettings Board::web_settings() {
  WebSettings web;
  web.host = settings_.listen.host;
  web.port = settings_.listen.port;
  web.certificate = settings_.certificate.string();
  web.private_key = settings_.private_key.string();
  web.trusted_proxies = settings_.trusted_proxies;
  web.is_https = is_https(settings_);
  web.sender_of = [this](const WebRequest& request) {
    const User* user = user_of(request);
    return user ? Sender{request.from, user->person, user->key_id} : Sender{request.from};
  };
  web.headers_for = [this](const WebRequest& request) {
    return cross_origin_headers(request, settings_);
  };
  web.is_query = is_query;
  web.busy_answer = [this](const WebRequest& request) {
    if (User* user = user_of(request)) user->connection->report_slowed();
    return busy_answer(request);
  };
  web.on_slowed = log_slowed;
  web.on_header = std::bind_front(&Board::admit, this);
  web.on_request = [this](const WebRequest& request, const Reply& reply) { take(request, reply); };
  web.may_open = [this](const WebRequest& request) {
    const bool is_ours = request.path == std::string(api) + "events";
    // A locked screen goes on hearing: an exam may be offered, and one in hand is held.
    return is_ours && is_allowed_origin(request, settings_) && !has_page_left(request) &&
           (bearer_token(request) || login_service_->requests.login(request) ||
            login_service_->records.saved_login(request));
  };
  web.on_socket = [this](const WebRequest& request, const std::shared_ptr<WebSocket>& socket) {
    open_socket(request, socket);
  };
  return web;
}

void Board::begin(Web& web) {
  web_ = &web;
  login_service_ =
      std::make_unique<LoginService>(settings_, accounts_, own_key_, web, schema_, names_);
  provider_login_ =
      std::make_unique<ProviderLogin>(settings_, web, login_service_->second_factor, names_);
  open_routes_ = login_routes(*login_service_);
  open_routes_.push_back(
      {"oidc/begin", std::bind_front(&ProviderLogin::begin, provider_login_.get())});
  open_routes_.push_back(
      {"oidc/finish", std::bind_front(&ProviderLogin::finish, provider_login_.get())});
  screens_ = std::make_unique<Screens>(web, *login_service_, names_);
  health_ = std::make_unique<Health>(*login_service_);
  login_service_->lifecycle.on_change = [this] { screens_->review_logins(); };
  disk_ = std::make_unique<Worker>(web);
  services_.reset(new Services{settings_, web, *login_service_, names_, schema_, *disk_});
  routes_ = all_routes(*services_);
  for (const Route& route : routes_.table) {
    if (description_.describes(route.method, route.path)) continue;
    telemetry::log_error("route_not_described", {{"path", std::string(route.path)}});
  }
  sweeping_ = web.after(1_s, [this] { sweep(); });
}

// From a request to whoever answers it.

void Board::admit(const WebRequest& request, const Reply& refuse, const ReadBody& read_body) {
  const bool is_preflight = request.method == "OPTIONS" && is_other_board(request, settings_);
  if (is_preflight) return refuse({200, "text/plain", "", {}});
  if (!is_api_call(request)) return read_body(page_body_bytes);
  login_service_->admit(request, refuse, [this, request, refuse, read_body] {
    if (const auto refused = access_refusal(request)) return refuse(*refused);
    read_body(description_.body_bytes_max(request.method, request.path.substr(api.size())));
  });
}

const OpenRoute* Board::open_route(const WebRequest& request) const {
  const auto open =
      std::ranges::find(open_routes_, request.path.substr(api.size()), &OpenRoute::path);
  return open == open_routes_.end() || request.method != "POST" ? nullptr : &*open;
}

std::optional<WebAnswer> Board::access_refusal(const WebRequest& request) {
  if (request.method != "GET" && !is_allowed_origin(request, settings_)) {
    return refusal(
        request, 403, "foreign_origin",
        "the request comes from another origin; behind a proxy, check public_url in board.toml",
        "la requête vient d'une autre adresse ; derrière un proxy, vérifiez public_url dans "
        "board.toml");
  }
  const std::string path = request.path.substr(api.size());
  if (!ignores_login(path) && login_service_->requests.is_for_other_person(request)) {
    return refusal(request, 401, "other_person",
                   "another person has logged in on this browser: log in again",
                   "une autre personne s'est connectée sur ce navigateur : reconnectez-vous");
  }
  if (open_route(request) && bearer_token(request)) {
    return refusal(request, 403, "unauthorised", "this route is for people, and refuses a token",
                   "ce chemin est réservé aux personnes et refuse un jeton");
  }
  WebAnswer why;
  if (open_route(request) || login_service_->authenticate(request, why)) return std::nullopt;
  return why;
}

void Board::take(const WebRequest& request, const Reply& reply) {
  if (!request.path.starts_with(api)) return serve_page(request, reply);
  if (!is_api_call(request)) return serve_description(request, reply);
  const Reply respond = api_reply(reply);
  try {
    handle_api_call(request, respond);
  } catch (const Json::exception& wrong) {  // a text where a number is wanted, for example
    respond(refusal(request, bad_value(wrong.what())));
  }
}

void Board::open_socket(const WebRequest& request, const std::shared_ptr<WebSocket>& socket) {
  const auto refuse = [socket,
                       is_token = bearer_token(request).has_value()](const WebAnswer& answer) {
    Json message = Json::parse(answer.body);
    message["op"] = "logged_out";
    if (answer.status != 503 || is_token) socket->send(dumped(message));
    socket->close();
  };
  // While the login is being checked, the client can send its first heartbeat, or leave.
  const auto heartbeat = std::make_shared<std::optional<std::string>>("");
  socket->on_text = [heartbeat](std::string_view text) { *heartbeat = text; };
  socket->on_close = [heartbeat] { heartbeat->reset(); };
  login_service_->admit(request, refuse, [this, request, socket, heartbeat] {
    if (!*heartbeat) return;
    screens_->open(request, socket);
    socket->on_text(std::string(**heartbeat));
  });
}

void Board::handle_api_call(const WebRequest& request, const Reply& reply) {
  Json body = request.body.empty() ? Json::object() : json_in(request.body);
  if (request.method != "GET" && !body.is_object()) {
    return reply(refusal(request, bad_value("the body is not a JSON object, or has more than 32 "
                                            "levels or 256 keys in one object")));
  }
  const OpenRoute* open = open_route(request);
  if (!open) return dispatch(request, std::move(body), reply);
  const std::string path = request.path.substr(api.size());
  const auto warnings = description_.check(request, path, body);
  if (!warnings) return reply(field_refusal(request, warnings.error()));
  open->handle(request, body, login_service_->records.once_stored(with_warnings(reply, *warnings)));
}

/// A reply that was still on its way when the login locked or ended is withheld.
Reply Board::while_logged_in(std::shared_ptr<const WebRequest> request, Reply reply) {
  return [this, request = std::move(request), reply = std::move(reply)](WebAnswer answer) {
    WebAnswer why;
    reply(login_service_->authenticate(*request, why) ? std::move(answer) : std::move(why));
  };
}

void Board::dispatch(const WebRequest& request, Json body, const Reply& reply) {
  const std::string path = request.path.substr(api.size());
  WebAnswer why;
  User* user = login_service_->authenticate(request, why);
  if (!user) return reply(why);
  const bool opens_session = path.starts_with("commands/") || path.starts_with("requests");
  if (opens_session && has_page_left(request)) return reply(busy_answer(request));
  const bool is_demonstration =
      path == "demonstration" && login_service_->users().has_login_links();
  if (const Page* state = is_demonstration ? page("/demonstration.json") : nullptr) {
    // ops/story/failure.py follows the log.
    if (request.method == "POST") telemetry::log_info("failure_asked", {});
    return reply({200, "application/json", std::string(state->body), {}});
  }
  bool is_path = false;
  for (const Route& route : routes_.table) {
    auto name = match_path(route.path, path);
    is_path = is_path || name;
    if (!name || route.method != request.method) continue;
    const auto warnings = description_.check(request, path, body);
    if (!warnings) return reply(field_refusal(request, warnings.error()));
    auto kept = std::make_shared<WebRequest>(request);
    kept->body.clear();
    const bool is_in_body =
        !warnings->empty() && description_.has_warnings_member(route.method, path);
    if (is_in_body) kept->headers.erase("accept-encoding");
    Reply respond = with_warnings(reply, *warnings, is_in_body);
    if (request.method == "GET") respond = while_logged_in(kept, std::move(respond));
    return route.handle(
        {*services_, kept, *kept, respond, *user, std::move(body), std::move(*name)});
  }
  reply(is_path ? bad_method(request)
                : refusal(request, 404, "not_found", "no such path: see /api/v1/openapi.json",
                          "chemin inconnu : voir /api/v1/openapi.json"));
}

void Board::serve_description(const WebRequest& request, const Reply& reply) {
  if (request.method != "GET") return reply(bad_method(request));
  reply(json_answer(request, description_.text(), description_gzip_));
}

void Board::serve_page(const WebRequest& request, const Reply& reply) const {
  if (request.method != "GET") {
    return reply({405, "text/plain", "only GET and HEAD are allowed\n", {{"Allow", "GET, HEAD"}}});
  }
  if (auto health = health_->answer(request, screens_->size())) return reply(std::move(*health));
  if (login_service_->links.enter(request, reply)) return;
  const Page* shown = page(request.path);
  if (!shown) return reply({404, "text/plain; charset=utf-8", "no such page\n", {}});
  WebAnswer answer{200, shown->type, {}, {}};
  answer.headers = {{"ETag", shown->tag},
                    {"Cache-Control", "no-cache"},
                    {"Content-Security-Policy", content_security_policy(settings_)},
                    {"Referrer-Policy", "no-referrer"},
                    {"Vary", "Accept-Encoding"}};
  if (request.header("if-none-match") == shown->tag) {
    answer.status = 304;
    return reply(std::move(answer));
  }
  const bool is_packed = accepts_gzip(request);
  if (is_packed) answer.headers.emplace_back("Content-Encoding", "gzip");
  answer.body = is_packed ? shown->packed : std::string(shown->body);
  reply(std::move(answer));
}

void Board::sweep() {
  sweeping_ = web_->after(1_s, [this] { sweep(); });
  screens_->sweep();
  login_service_->sweep();
  health_->report();
  for (const auto& work : routes_.every_second) work();
  UserConnection* connection = login_service_->any_connection();
  const bool is_old = client::boot_now() - names_.fetched() >= directory_lasts;
  if (connection && is_old) names_.fetch(*connection, [] {});
}

}  // namespace vigie::board
