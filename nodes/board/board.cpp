#include "nodes/board/board.hpp"

#include <optional>
#include <utility>

#include "actors/core/presentation/service.hpp"
#include "actors/core/views/view.hpp"
#include "nodes/board/api_call.hpp"
#include "nodes/board/exams/allowed_actions.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "nodes/board/exams/exam_list.hpp"
#include "nodes/board/http/proxy.hpp"
#include "nodes/board/json/patient_json.hpp"
#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/openapi.hpp"
#include "nodes/board/pages.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {
namespace {

constexpr std::string_view api = "/api/v1/";
constexpr Millis directory_lasts{60'000};  ///< between two checks for a new directory
constexpr std::size_t packed_from = 16 * 1024;

/// What stands for {name} if `path` fits `pattern`; empty for a pattern without one.
std::optional<std::string> match(std::string_view pattern, std::string_view path) {
  constexpr std::string_view placeholder = "{name}";
  const std::size_t at = pattern.find(placeholder);
  if (at == std::string_view::npos) {
    return path == pattern ? std::optional(std::string()) : std::nullopt;
  }
  const std::string_view tail = pattern.substr(at + placeholder.size());
  const bool fits = path.size() > at + tail.size() && path.starts_with(pattern.substr(0, at)) &&
                    path.ends_with(tail);
  if (!fits) return std::nullopt;
  return std::string(path.substr(at, path.size() - at - tail.size()));
}

bool accepts_gzip(const WebRequest& request) {
  return request.header("accept-encoding").find("gzip") != std::string::npos;
}

WebAnswer gzip_answer(std::string json) {
  WebAnswer answer{200, "application/json", std::move(json), {}};
  answer.headers.emplace_back("Content-Encoding", "gzip");
  return answer;
}

/// Browsers write cacheable responses to disk, where patient data would outlive the login.
/// The connection is released with the response: timeouts and unanswered queries hold copies of
/// this function for much longer, and would use up the server's limit of connections.
Reply api_reply(Reply reply) {
  return [pending = std::make_shared<Reply>(std::move(reply))](WebAnswer answer) {
    answer.headers.emplace_back("Cache-Control", "no-store");
    if (const Reply send = std::exchange(*pending, nullptr)) send(std::move(answer));
  };
}

}  // namespace

struct Board::Route {
  std::string_view method, path;  ///< {name} in the path becomes Call::rest
  Handler handler;
  std::string_view does;
  std::vector<std::string_view> parameters = {};  ///< of the query
};

const std::vector<Board::Route>& Board::routes() {
  static const std::vector<Route> all = {
      {"GET", "me", &Board::get_me, "the logged-in user and their roles"},
      {"GET",
       "directory",
       &Board::get_directory,
       "centres, hospitals, people and protocols; of=screens: only what the pages use",
       {"of"}},
      {"GET", "labels", &Board::get_labels, "the French and English label of each protocol name"},
      {"GET", "openapi.json", &Board::get_openapi, "this document"},
      {"GET", "status", &Board::ask, "the centres, the waiting room by urgency, and the duty head"},
      {"GET",
       "exams",
       &Board::ask,
       "a list, most urgent first: of=open, late, left, mine, tasks, a state, an urgency, a "
       "hospital or a number",
       {"of", "sort", "page", "size", "role"}},
      {"GET", "exams/{name}", &Board::ask, "the full record of one exam", {"role"}},
      {"POST", "exams/{name}/read-back", &Board::read_back,
       "text: returns it as the hospital will read it, with warnings"},
      {"GET", "why/{name}", &Board::ask, "why an exam was routed as it was"},
      {"GET", "readers", &Board::ask, "the connected readers; of=a person's number", {"of"}},
      {"GET", "roster", &Board::ask, "the shifts of the next days; of=DAYS", {"of"}},
      {"GET", "incidents", &Board::ask, "current faults"},
      {"GET", "figures", &Board::ask, "counts and delays of an area; of=AREA", {"of"}},
      {"GET", "kept", &Board::ask,
       "your reports that a centre stores locally while it has no leader"},
      {"POST", "commands/{name}", &Board::run_command, "a command"},
      {"POST", "requests", &Board::request_exam, "requests an exam from a form", {"role"}},
      {"GET", "drafts", &Board::list_drafts, "your drafts, newest first", {"kind"}},
      {"GET", "drafts/{name}", &Board::get_draft, "one draft and its revision", {"kind"}},
      {"PUT",
       "drafts/{name}",
       &Board::put_draft,
       "stores the body as the draft, durably",
       {"kind", "revision"}},
      {"DELETE", "drafts/{name}", &Board::delete_draft, "deletes the draft", {"kind", "revision"}},
  };
  return all;
}

Board::Board(settings::BoardSettings settings, Accounts people)
    : settings_(std::move(settings)),
      accounts_(std::move(people)),
      drafts_(settings_.data / "drafts") {}

Board::~Board() = default;

WebSettings Board::web_settings() {
  WebSettings web;
  web.host = settings_.listen.host;
  web.port = settings_.listen.port;
  web.certificate = settings_.certificate.string();
  web.private_key = settings_.private_key.string();
  web.trusted_proxies = settings_.trusted_proxies;
  web.on_request = [this](const WebRequest& request, const Reply& reply) { take(request, reply); };
  web.may_open = [this](const WebRequest& request) {
    const bool is_ours = request.path == std::string(api) + "events";
    // A locked screen goes on hearing: an exam may be offered, and one in hand is held.
    return is_ours && is_same_origin(request, settings_) &&
           login_service_->login(request) != nullptr;
  };
  web.on_socket = [this](const WebRequest& request, const std::shared_ptr<WebSocket>& socket) {
    screens_->open(request, socket);
  };
  return web;
}

void Board::begin(Web& web) {
  web_ = &web;
  const auto site = [this] {
    const Site* own = names_.directory()->site_named(settings_.site);
    return own ? own->id : SiteId{};
  };
  login_service_ =
      std::make_unique<LoginService>(settings_, accounts_, web, schema_, site,
                                     [this](User& user, const std::function<void()>& then) {
                                       names_.fetch(*user.connection, then);
                                     });
  screens_ = std::make_unique<Screens>(*login_service_, names_);
  disk_ = std::make_unique<Worker>(web);
  sweeping_ = web.after(1_s, [this] { sweep(); });
}

// From a request to whoever answers it.

void Board::take(const WebRequest& request, const Reply& reply) {
  if (!request.path.starts_with("/api/")) return serve_page(request, reply);
  const Reply respond = api_reply(reply);
  if (!request.path.starts_with(api)) return serve_page(request, respond);
  try {
    handle_api_call(request, respond);
  } catch (const Json::exception& wrong) {  // a text where a number is wanted, for example
    respond(refusal(request, bad_value(wrong.what())));
  }
}

void Board::handle_api_call(const WebRequest& request, const Reply& reply) {
  const bool changes = request.method != "GET";
  if (changes && !is_same_origin(request, settings_)) {
    return reply(refusal(
        request, 403, "foreign_origin",
        "the request comes from another origin; behind a proxy, check public_url in board.toml",
        "la requête vient d'une autre adresse ; derrière un proxy, vérifiez public_url dans "
        "board.toml"));
  }
  Json body = request.body.empty() ? Json::object() : json_in(request.body);
  if (changes && !body.is_object()) {
    return reply(refusal(request, bad_value("the body is not a JSON object")));
  }
  const std::string path = request.path.substr(api.size());
  if (path != "login" && path != "enrol" && login_service_->is_for_other_person(request)) {
    return reply(refusal(
        request, 401, "other_person", "another person has logged in on this browser: log in again",
        "une autre personne s'est connectée sur ce navigateur : reconnectez-vous"));
  }
  if (handle_login_route(request, body, reply)) return;
  WebAnswer why;
  User* user = login_service_->authenticate(request, why);
  if (!user) return reply(why);
  bool is_path = false;
  for (const Route& route : routes()) {
    auto name = match(route.path, path);
    is_path = is_path || name;
    if (!name || route.method != request.method) continue;
    auto kept = std::make_shared<WebRequest>(request);
    kept->body.clear();
    return (this->*route.handler)({kept, *kept, reply, *user, std::move(body), std::move(*name)});
  }
  reply(is_path ? refusal(request, 405, "bad_method", "this path does not accept this method",
                          "ce chemin n'accepte pas cette méthode")
                : refusal(request, 404, "not_found", "no such path: see /api/v1/openapi.json",
                          "chemin inconnu : voir /api/v1/openapi.json"));
}

bool Board::handle_login_route(const WebRequest& request, const Json& body, const Reply& reply) {
  if (request.method != "POST") return false;
  const std::string path = request.path.substr(api.size());
  if (path == "login") {
    login_service_->log_in(request, body, reply);
  } else if (path == "enrol") {
    login_service_->enrol(request, body, reply);
  } else if (path == "lock") {
    login_service_->lock(request, reply);
  } else if (path == "unlock") {
    login_service_->unlock(request, body, reply);
  } else if (path == "logout") {
    login_service_->log_out(request, reply);
  } else {
    return false;
  }
  return true;
}

void Board::serve_page(const WebRequest& request, const Reply& reply) const {
  if (request.method != "GET") {
    return reply({405, "text/plain", "only GET and HEAD are allowed\n", {{"Allow", "GET, HEAD"}}});
  }
  if (login_service_->enter(request, reply)) return;
  const Page* shown = page(request.path);
  if (!shown) return reply({404, "text/plain; charset=utf-8", "no such page\n", {}});
  WebAnswer answer{200, shown->type, {}, {}};
  answer.headers = {
      {"ETag", shown->tag},
      {"Cache-Control", "no-cache"},
      {"Content-Security-Policy",
       "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src "
       "'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'"},
      {"X-Content-Type-Options", "nosniff"},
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

// Questions.

std::string Board::name_of(const User& user) const {
  const Person* person = names_.directory()->person(user.person);
  return person ? person->name : user.account;
}

void Board::get_me(const Call& call) {
  const Directory& directory = *names_.directory();
  if (!directory.version) {
    return names_.fetch(*call.user.connection, [this, call] {
      if (names_.directory()->version) return get_me(call);
      call.refuse({Errc::no_leader, ""});
    });
  }
  const Person* person = directory.person(call.user.person);
  const Establishment* hospital = person ? directory.establishment(person->establishment) : nullptr;
  Json roles = Json::array();
  for (int i = 1; person && i < role_count; ++i) {
    const auto role = static_cast<Role>(i);
    if (person->roles.contains(role)) roles.push_back(vigie::name_of(role));
  }
  call.answer({{"name", name_of(call.user)},
               {"person", std::to_string(call.user.person.value)},
               {"roles", std::move(roles)},
               {"establishment", hospital ? hospital->name : std::string()},
               {"site", settings_.site},
               {"federation", settings_.federation},
               {"lock_after_ms", settings_.lock_after.value},
               {"draft_key", browser_key(call.user.keys.secret_key)},
               {"now", views::iso_utc(utc_now())}});
}

void Board::get_directory(const Call& call) {
  const std::string of = call.request.value("of");
  if (!of.empty() && of != "screens")
    return call.refuse(bad_value("of: " + of + ": must be screens, or omitted"));
  DirectoryJson::Text& text = directory_json_.text(
      names_.directory(), of.empty() ? DirectoryForm::whole : DirectoryForm::screens);
  if (!accepts_gzip(call.request)) return call.reply({200, "application/json", text.plain, {}});
  if (text.gzip.empty()) text.gzip = packed(text.plain);
  call.reply(gzip_answer(text.gzip));
}

void Board::get_labels(const Call& call) {
  static const std::string plain = dumped(presentation::labels_json()), gzip = packed(plain);
  call.reply(accepts_gzip(call.request) ? gzip_answer(gzip)
                                        : WebAnswer{200, "application/json", plain, {}});
}

void Board::get_openapi(const Call& call) {
  std::vector<DescribedRoute> all = {
      {"POST", "login", "name, password: returns a session cookie"},
      {"POST", "enrol", "name, password: generates a key, which an administrator must confirm"},
      {"POST", "lock", "locks this login until the password is entered again"},
      {"POST", "unlock", "password"},
      {"POST", "logout", "ends this login"},
      {"GET", "events", "a WebSocket (nodes/board/README.md)", {"role", "from"}}};
  for (const Route& route : routes()) {
    if (route.handler == &Board::run_command) continue;  // described one by one, from the schema
    all.push_back({route.method, route.path, route.does, route.parameters});
  }
  call.answer(reference(all));
}

void Board::ask(const Call& call) {
  static const std::map<std::string, QueryKind, std::less<>> kinds = {
      {"status", QueryKind::status},
      {"exams", QueryKind::exams},
      {"why", QueryKind::why},
      {"readers", QueryKind::readers},
      {"roster", QueryKind::roster},
      {"incidents", QueryKind::incidents},
      {"figures", QueryKind::aggregates},
      {"kept", QueryKind::kept}};
  const std::string path = call.request.path.substr(api.size());
  QueryKind kind = kinds.at(path.substr(0, path.find('/')));
  if (kind == QueryKind::exams && !call.rest.empty()) kind = QueryKind::exam;
  const std::string argument = call.rest.empty() ? call.request.value("of") : call.rest;
  const auto request = call.kept;
  call.user.connection->ask(
      kind, argument,
      [this, kind, request, reply = call.reply,
       account = call.user.account](const QueryReply& told) {
        if (told.code != Errc::ok) return reply(refusal(*request, Error{told.code, told.json}));
        Json json = Json::parse(told.json, nullptr, false);
        if (!json.is_object())
          return reply(refusal(*request, Error{Errc::malformed, "the node's reply"}));
        WebAnswer why;
        User* user = login_service_->authenticate(*request, why);
        if (!user || user->account != account) return reply(why);
        const auto completed = complete(json, {request, *request, reply, *user, {}, {}}, kind);
        if (!completed) return reply(refusal(*request, completed.error()));
        WebAnswer answer = good(json);
        const bool is_packed = answer.body.size() >= packed_from && accepts_gzip(*request);
        reply(is_packed ? gzip_answer(packed(answer.body)) : std::move(answer));
      });
}

/// Adds the time, the user's allowed commands and alerts, and decodes the patient payload.
Result<void> Board::complete(Json& reply, const Call& call, QueryKind kind) const {
  reply["now"] = views::iso_utc(utc_now());
  const std::string wanted = call.request.value("role"), name = name_of(call.user);
  Set<Role> roles = names_.roles_of(call.user.person);
  Role role = Role::none;
  if (!wanted.empty() && role_of(wanted, role)) {
    roles = roles.contains(role) ? Set<Role>::of(role) : Set<Role>{};
  }
  const bool has_role = role != Role::none && roles.contains(role);
  if (kind == QueryKind::status) presentation::add_missing_service_keys(reply);
  if (kind == QueryKind::exams) {
    const WebRequest& request = call.request;
    const auto arranged =
        arrange_exams(reply, {request.value("sort"), request.value("page"), request.value("size")});
    if (!arranged) return arranged;
    for (Json& row : reply["exams"]) {
      row["allows"] = allowed(row, roles, name);
      if (has_role) presentation::add_alerts(row, role);
    }
  }
  if (kind != QueryKind::exam) return {};
  call.user.recent.remember(reply);
  add_french_labels(reply);
  if (has_role) annotate_exam(reply, role, *names_.directory());
  reply["allows"] = allowed(reply, roles, name);
  if (const auto sealed = reply.find("sealed"); sealed != reply.end() && sealed->is_string()) {
    *sealed = sealed_json(sealed->get_ref<const std::string&>());
  }
  return {};
}

void Board::sweep() {
  sweeping_ = web_->after(1_s, [this] { sweep(); });
  screens_->sweep();
  login_service_->sweep();
  User* user = login_service_->any_connected_user();
  const bool is_old = client::boot_now() - names_.fetched() >= directory_lasts;
  if (user && is_old) names_.fetch(*user->connection, [] {});
}

}  // namespace vigie::board
