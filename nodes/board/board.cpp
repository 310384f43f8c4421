#include "nodes/board/board.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <utility>

#include "actors/core/presentation/service.hpp"
#include "actors/core/views/view.hpp"
#include "messages/types/access.hpp"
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
#include "nodes/board/search_route.hpp"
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

/// The connection is released with the response: timeouts and unanswered queries hold copies of
/// this function for much longer, and would use up the server's limit of connections.
Reply api_reply(Reply reply) {
  return [pending = std::make_shared<Reply>(std::move(reply))](WebAnswer answer) {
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
      {"GET", "exams/{name}", &Board::ask, "the full record of one exam", {"role", "reason"}},
      {"POST",
       "exams/{name}/read-back",
       &Board::read_back,
       "text: returns it as the hospital will read it, with warnings",
       {"reason"}},
      {"GET", "why/{name}", &Board::ask, "why an exam was routed as it was", {"reason"}},
      {"POST", "search", &Board::search,
       "finds open and closed exams by name, patient_number, birth_date, accession, order, "
       "hospital, reader, priors_of, from, until; also page, size, reason"},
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

Board::Board(settings::BoardSettings settings, Accounts people,
             std::optional<link::KeyPair> own_key)
    : settings_(std::move(settings)),
      accounts_(std::move(people)),
      own_key_(own_key),
      drafts_(settings_.data / "drafts") {}

Board::~Board() = default;

WebSettings Board::web_settings() {
  WebSettings web;
  web.host = settings_.listen.host;
  web.port = settings_.listen.port;
  web.certificate = settings_.certificate.string();
  web.private_key = settings_.private_key.string();
  web.trusted_proxies = settings_.trusted_proxies;
  web.is_https = is_https(settings_);
  web.on_request = [this](const WebRequest& request, const Reply& reply) { take(request, reply); };
  web.may_open = [this](const WebRequest& request) {
    const bool is_ours = request.path == std::string(api) + "events";
    // A locked screen goes on hearing: an exam may be offered, and one in hand is held.
    return is_ours && is_same_origin(request, settings_) &&
           (bearer_token(request) || login_service_->login(request));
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
  provider_login_ = std::make_unique<ProviderLogin>(settings_, web, *login_service_, names_);
  open_routes_ = login_routes(*login_service_);
  open_routes_.push_back({"oidc/begin", "for a pending login: returns the provider's url",
                          std::bind_front(&ProviderLogin::begin, provider_login_.get())});
  open_routes_.push_back({"oidc/finish", "code, state, iss: completes the pending login",
                          std::bind_front(&ProviderLogin::finish, provider_login_.get())});
  screens_ = std::make_unique<Screens>(*login_service_, names_);
  login_service_->on_change = [this] { screens_->review_logins(); };
  disk_ = std::make_unique<Worker>(web);
  sweeping_ = web.after(1_s, [this] { sweep(); });
}

// From a request to whoever answers it.

void Board::take(const WebRequest& request, const Reply& reply) {
  if (!request.path.starts_with("/api/")) return serve_page(request, reply);
  const Reply respond = api_reply(reply);
  if (!request.path.starts_with(api)) return serve_page(request, respond);
  const auto handle = [this, respond](const WebRequest& admitted) {
    try {
      handle_api_call(admitted, respond);
    } catch (const Json::exception& wrong) {  // a text where a number is wanted, for example
      respond(refusal(admitted, bad_value(wrong.what())));
    }
  };
  if (!bearer_token(request)) return handle(request);
  login_service_->admit(request, respond, [handle, request] { handle(request); });
}

void Board::open_socket(const WebRequest& request, const std::shared_ptr<WebSocket>& socket) {
  const auto refuse = [socket](const WebAnswer& answer) {
    Json message = Json::parse(answer.body);
    message["op"] = "logged_out";
    socket->send(dumped(message));
    socket->close();
  };
  login_service_->admit(request, refuse,
                        [this, request, socket] { screens_->open(request, socket); });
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
  if (!ignores_login(path) && login_service_->is_for_other_person(request)) {
    return reply(refusal(
        request, 401, "other_person", "another person has logged in on this browser: log in again",
        "une autre personne s'est connectée sur ce navigateur : reconnectez-vous"));
  }
  const auto open = std::ranges::find(open_routes_, path, &OpenRoute::path);
  if (open == open_routes_.end() || request.method != "POST") {
    return dispatch(request, std::move(body), reply);
  }
  if (!bearer_token(request)) return open->handle(request, body, reply);
  reply(refusal(request, 403, "unauthorised", "this route is for people, and refuses a token",
                "ce chemin est réservé aux personnes et refuse un jeton"));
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
  bool is_path = false;
  for (const Route& route : routes()) {
    auto name = match(route.path, path);
    is_path = is_path || name;
    if (!name || route.method != request.method) continue;
    auto kept = std::make_shared<WebRequest>(request);
    kept->body.clear();
    const Reply guarded = request.method == "GET" ? while_logged_in(kept, reply) : reply;
    return (this->*route.handler)({kept, *kept, guarded, *user, std::move(body), std::move(*name)});
  }
  reply(is_path ? refusal(request, 405, "bad_method", "this path does not accept this method",
                          "ce chemin n'accepte pas cette méthode")
                : refusal(request, 404, "not_found", "no such path: see /api/v1/openapi.json",
                          "chemin inconnu : voir /api/v1/openapi.json"));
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
  return person ? person->name : user.name;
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
    if (roles_of(call.user).contains(role)) roles.push_back(vigie::name_of(role));
  }
  Json me = {{"name", name_of(call.user)},
             {"person", std::to_string(call.user.person.value)},
             {"roles", std::move(roles)},
             {"establishment", hospital ? hospital->name : std::string()},
             {"site", settings_.site},
             {"federation", settings_.federation},
             {"lock_after_ms", settings_.lock_after.value},
             {"draft_key", browser_key(call.user.keys.secret_key)},
             {"now", views::iso_utc(utc_now())}};
  add_login_state(me, call);
  call.answer(me);
}

void Board::add_login_state(Json& me, const Call& call) const {
  const Login* login = login_service_->login(call.request);
  const KnownAccount* known = login ? login_service_->account_of(*login) : nullptr;
  const SyncState& state = login_service_->sync().state();
  const bool is_french = language_of(call.request) == Language::french;
  me["has_account"] = known != nullptr;
  me["second_factor"] = {{"required", login_service_->requires_second_factor()},
                         {"totp", known && !known->account.totp.empty()},
                         {"oidc", known && known->account.uses_provider}};
  me["accounts"] = {{"state", state.name}, {"text", is_french ? state.french : state.english}};
}

void Board::get_directory(const Call& call) {
  const Directory& directory = *names_.directory();
  const Person* person = directory.person(call.user.person);
  const Viewer viewer =
      person ? viewer_of(directory, *person, roles_of(call.user), utc_now()) : Viewer{};
  if (directory.version && !viewer.may_ask(QueryKind::directory)) {
    return call.refuse({Errc::unauthorised, {}});  // as the node would
  }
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
  std::vector<DescribedRoute> all;
  for (const OpenRoute& route : open_routes_) all.push_back({"POST", route.path, route.does});
  all.push_back({"GET", "events", "a WebSocket (nodes/board/README.md)", {"role", "from"}});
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
  Query query{0, kind, argument, {}};
  query.reason = call.request.value("reason");
  ask_with_archive(
      *call.user.connection, query,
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
  Set<Role> roles = roles_of(call.user);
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
  expire_drafts();
  UserConnection* connection = login_service_->any_connection();
  const bool is_old = client::boot_now() - names_.fetched() >= directory_lasts;
  if (connection && is_old) names_.fetch(*connection, [] {});
}

}  // namespace vigie::board
