#include "nodes/board/login/request_logins.hpp"

#include <algorithm>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "nodes/board/http/proxy.hpp"
#include "nodes/board/store/vault.hpp"

namespace vigie::board {
namespace {

/// Another port is another board, and browsers send it both cookies.
std::string cookie_prefix(const settings::BoardSettings& settings) {
  return "vigie-" + std::to_string(settings.listen.port) + '=';
}

}  // namespace

std::optional<std::string> bearer_token(const WebRequest& request) {
  constexpr std::string_view scheme = "Bearer";
  const std::string header = request.header("authorization");
  if (!hl7::same_text(header.substr(0, header.find(' ')), scheme)) return std::nullopt;
  return header.substr(std::min(header.find_first_not_of(' ', scheme.size()), header.size()));
}

bool ignores_login(std::string_view path) {
  return path == "login" || path == "enrol" || path == "reset" || path == "resume";
}

WebAnswer busy_refusal(const WebRequest& request) {
  return refusal(request, 503, "busy", "too many logins at once: try again",
                 "trop de connexions simultanées : réessayez");
}

WebAnswer log_in_refusal(const WebRequest& request, const std::string& cause) {
  Json more = Json::object();
  if (!cause.empty()) more["why"] = cause;
  return refusal(request, 401, "log_in", "log in first: POST /api/v1/login",
                 "connectez-vous d'abord", more);
}

void RequestLogins::send_secret(WebAnswer& answer, const WebRequest& request,
                                const std::string& secret) const {
  const bool is_own_page = is_same_origin(request, context_.settings());
  const bool uses_header = !is_own_page || request.headers.contains("x-vigie-login");
  if (uses_header && !secret.empty() && !answer.body.empty()) {
    Json body = Json::parse(answer.body);
    body["login"] = secret;
    answer.body = dumped(body);
  }
  if (!is_own_page) return;
  // Without Max-Age, the browser drops the cookie when it closes.
  answer.headers.emplace_back("Set-Cookie", cookie_prefix(context_.settings()) + secret +
                                                "; Path=/; HttpOnly; SameSite=Strict" +
                                                (secret.empty() ? "; Max-Age=0" : "") +
                                                (is_https(context_.settings()) ? "; Secure" : ""));
}

std::string RequestLogins::token_in(const WebRequest& request) const {
  const auto token = bearer_token(request);
  return token ? "bearer " + hash_name(*token) : cookie_key(secret_in(request));
}

std::string RequestLogins::secret_in(const WebRequest& request) const {
  if (context_.has_key() && !is_allowed_origin(request, context_.settings())) return {};
  if (std::string secret = request.header("x-vigie-login"); !secret.empty()) return secret;
  for (const std::string& offer : support::split(request.header("sec-websocket-protocol"), ",; ")) {
    if (offer.starts_with("login.")) return offer.substr(offer.find('.') + 1);
  }
  if (is_other_board(request, context_.settings())) return {};
  const std::string all = request.header("cookie");
  const std::string name = cookie_prefix(context_.settings());
  for (std::size_t at = 0; at < all.size();) {
    const std::size_t end = std::min(all.find(';', at), all.size());
    if (all.compare(at, name.size(), name) == 0) {
      return all.substr(at + name.size(), end - at - name.size());
    }
    at = all.find_first_not_of("; ", end);
  }
  return {};
}

Login* RequestLogins::any_login(const WebRequest& request) {
  const BootTime now = client::boot_now();
  Login* found = logins_.find(token_in(request), now);
  if (found && found->kind == LoginKind::token) found->active = now;
  return found;
}

Login* RequestLogins::login(const WebRequest& request) {
  Login* found = any_login(request);
  return found && !found->is_pending ? found : nullptr;
}

std::string RequestLogins::cause_of_end(const WebRequest& request) const {
  return logins_.cause_of_end(token_in(request));
}

bool RequestLogins::is_for_other_person(const WebRequest& request) {
  const Login* mine = any_login(request);
  const User* user = mine ? context_.user_of(*mine) : nullptr;
  if (!user) return false;
  const auto differs = [person = std::to_string(user->person.value)](const std::string& named) {
    return !named.empty() && named != person;
  };
  return differs(request.header("x-vigie-person")) || differs(request.value("as"));
}

}  // namespace vigie::board
