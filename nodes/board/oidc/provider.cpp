#include "nodes/board/oidc/provider.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>
#include <vector>

#include "nodes/board/json/request_parameters.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/oidc/id_token.hpp"
#include "nodes/board/store/vault.hpp"
#include "nodes/http_client/http_client.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {
namespace {

using settings::OidcSettings;
using Form = std::vector<std::pair<std::string, std::string>>;

constexpr std::size_t code_bytes_max = 4096;

Error provider_fault(const std::string& what) { return {Errc::unreachable, what}; }

/// The timeout covers all requests together, from the client's creation.
struct HttpsClient {
  const OidcSettings& oidc;
  std::chrono::steady_clock::time_point begun = std::chrono::steady_clock::now();

  Result<http::Reply> send(const http::Request& request) const {
    const Millis spent{(std::chrono::steady_clock::now() - begun) / std::chrono::milliseconds(1)};
    if (spent >= oidc.timeout) return provider_fault(request.url + ": timed out");
    http::Client client({"vigie-board", "https", "client_cert", oidc.client_cert, oidc.client_key,
                         oidc.ca_file, oidc.proxy, oidc.timeout - spent, 256 * 1024});
    http::Reply reply = client.fetch(request);
    if (reply.body) return reply;
    return provider_fault(request.url + ": " + reply.body.error().what + "; " + reply.detail);
  }
};

std::string form_text(const Form& form) {
  std::string text;
  for (const auto& [name, value] : form)
    text += (text.empty() ? "" : "&") + name + '=' + http::percent_encoded(value);
  return text;
}

std::string with_query(const std::string& endpoint, const Form& query) {
  return endpoint + (endpoint.contains('?') ? '&' : '?') + form_text(query);
}

Result<Json> fetch_document(const HttpsClient& client, const std::string& url) {
  const auto reply = client.send({url});
  if (!reply) return reply.error();
  if (reply->status != 200) return provider_fault(url + ": HTTP " + std::to_string(reply->status));
  Json document = json_in(*reply->body);
  if (!document.is_object()) return provider_fault(url + ": the reply is not a JSON object");
  return document;
}

std::string discovery_url(const OidcSettings& settings) {
  if (!settings.discovery_url.empty()) return settings.discovery_url;
  const char* const separator = settings.issuer.ends_with('/') ? "" : "/";
  return settings.issuer + separator + ".well-known/openid-configuration";
}

/// RFC 7636, method S256.
std::string code_challenge(const std::string& verifier) {
  constexpr int variant = sodium_base64_VARIANT_URLSAFE_NO_PADDING;
  std::array<unsigned char, crypto_hash_sha256_BYTES> hash{};
  crypto_hash_sha256(hash.data(), reinterpret_cast<const unsigned char*>(verifier.data()),
                     verifier.size());
  std::array<char, sodium_base64_ENCODED_LEN(crypto_hash_sha256_BYTES, variant)> text{};
  return sodium_bin2base64(text.data(), text.size(), hash.data(), hash.size(), variant);
}

/// Workstations are shared, so a session that was left open at the provider must not count.
std::string authorization_url(const OidcSettings& settings, const std::string& endpoint,
                              const OidcAttempt& attempt) {
  Form query = {{"response_type", "code"},
                {"client_id", settings.client_id},
                {"redirect_uri", settings.redirect_uri},
                {"scope", settings.scope},
                {"state", attempt.state},
                {"nonce", attempt.nonce},
                {"code_challenge", code_challenge(attempt.verifier)},
                {"code_challenge_method", "S256"},
                {"prompt", "login"},
                {"max_age", "0"}};
  if (!settings.acr.empty() || is_pro_sante_connect(settings)) {  // which requires the parameter
    query.emplace_back("acr_values", settings.acr.empty() ? "eidas1" : settings.acr);
  }
  return with_query(endpoint, query);
}

/// Empty unless it is an https address. A provider may have others for mutual TLS (RFC 8705), which
/// are not for the browser: it has no certificate.
std::string endpoint_in(const Json& document, const char* name, const OidcSettings& settings) {
  const bool is_for_browser = name == std::string_view("authorization_endpoint") ||
                              name == std::string_view("end_session_endpoint");
  const auto aliases = document.find("mtls_endpoint_aliases");
  const bool has_alias = !is_for_browser && !settings.client_cert.empty() &&
                         aliases != document.end() && aliases->contains(name);
  const std::string url = string_member(has_alias ? *aliases : document, name);
  return url.starts_with("https://") ? url : "";
}

Result<OidcAttempt> begin_attempt(const OidcSettings& settings, const HttpsClient& client) {
  const std::string url = discovery_url(settings);
  const auto document = fetch_document(client, url);
  if (!document) return document.error();
  if (string_member(*document, "issuer") != settings.issuer) {
    return provider_fault(url + ": its issuer is not " + settings.issuer);
  }
  const auto endpoint = [&](const char* name) { return endpoint_in(*document, name, settings); };
  for (const char* name : {"authorization_endpoint", "token_endpoint", "jwks_uri"}) {
    if (!endpoint(name).empty()) continue;
    return provider_fault(url + ": " + name + " is not an https address");
  }
  OidcAttempt attempt;
  attempt.state = generate_token();
  attempt.nonce = generate_token();
  attempt.verifier = generate_token();
  attempt.token_endpoint = endpoint("token_endpoint");
  attempt.jwks_uri = endpoint("jwks_uri");
  attempt.userinfo_endpoint = endpoint("userinfo_endpoint");
  attempt.end_session_endpoint = endpoint("end_session_endpoint");
  attempt.uses_basic_auth =
      !settings.client_secret_file.empty() &&
      !has_value(*document, "token_endpoint_auth_methods_supported", "client_secret_post");
  attempt.begun = utc_now();
  attempt.url = authorization_url(settings, endpoint("authorization_endpoint"), attempt);
  return attempt;
}

/// Read for each login, so that a new secret needs no restart.
Result<std::string> client_secret(const OidcSettings& settings) {
  if (settings.client_secret_file.empty()) return std::string();
  std::string secret = files::read(settings.client_secret_file).value_or("");
  secret.erase(secret.find_last_not_of(" \r\n") + 1);
  if (!secret.empty()) return secret;
  return provider_fault(settings.client_secret_file.string() + ": empty or unreadable");
}

/// @return The tokens, not yet verified.
Result<Json> redeem_code(const OidcSettings& settings, const HttpsClient& client,
                         const OidcAttempt& attempt, const std::string& code) {
  const auto secret = client_secret(settings);
  if (!secret) return secret.error();
  Form form = {{"grant_type", "authorization_code"},
               {"code", code},
               {"redirect_uri", settings.redirect_uri},
               {"code_verifier", attempt.verifier}};
  http::Request post{attempt.token_endpoint};
  if (attempt.uses_basic_auth) {
    post.user = http::percent_encoded(settings.client_id);
    post.secret = http::percent_encoded(*secret);
  } else {
    form.emplace_back("client_id", settings.client_id);
    if (!secret->empty()) form.emplace_back("client_secret", *secret);
  }
  post.form = form_text(form);
  const auto reply = client.send(post);
  if (!reply) return reply.error();
  Json body = json_in(*reply->body);
  if (reply->status == 200) return body;
  // Any other error, such as invalid_client, is not the user's fault.
  const std::string error = string_member(body, "error").substr(0, 64);
  return Error{error == "invalid_grant" ? Errc::unauthorised : Errc::unreachable,
               attempt.token_endpoint + ": HTTP " + std::to_string(reply->status) + ' ' +
                   http::percent_encoded(error)};
}

/// The reply is JSON or a signed JWT, and must be about the ID token's subject.
Result<Json> fetch_user_info(const HttpsClient& client, const http::Request& request,
                             const Json& keys, const std::string& subject) {
  const auto is_visible = [](char c) { return c > ' ' && c < 0x7f; };  // it goes into a header
  if (!std::ranges::all_of(request.secret, is_visible))
    return provider_fault("access_token: malformed");
  const auto reply = client.send(request);
  if (!reply) return reply.error();
  if (reply->status != 200)
    return provider_fault(request.url + ": HTTP " + std::to_string(reply->status));
  Result<Json> claims = json_in(*reply->body);
  if (!claims->is_object()) claims = verified_claims(*reply->body, keys);
  if (!claims) return Error{Errc::unauthorised, "userinfo: " + claims.error().what};
  if (string_member(*claims, "sub") == subject) return claims;
  return Error{Errc::unauthorised, "userinfo: another subject"};
}

/// The ID token's verified claims, with those of UserInfo if the token lacks the RPPS number's.
Result<Json> identity_claims(const OidcSettings& settings, const HttpsClient& client,
                             const OidcAttempt& attempt, const Json& tokens) {
  const auto keys = fetch_document(client, attempt.jwks_uri);
  if (!keys) return keys.error();
  auto claims = verified_claims(string_member(tokens, "id_token"), *keys);
  if (!claims) return claims;
  const auto valid = check_claims(*claims, settings, {attempt.nonce, attempt.begun}, utc_now());
  if (!valid) return valid.error();
  if (claims->contains(settings.rpps_claim) || attempt.userinfo_endpoint.empty()) return claims;
  const auto info = fetch_user_info(
      client, {.url = attempt.userinfo_endpoint, .secret = string_member(tokens, "access_token")},
      *keys, string_member(*claims, "sub"));
  if (!info) return info.error();
  claims->update(*info);
  return claims;
}

Result<std::string> finish_attempt(const OidcSettings& settings, const HttpsClient& client,
                                   const OidcAttempt& attempt, const OidcResponse& response,
                                   const std::string& rpps) {
  if (attempt.state.empty() || response.state != attempt.state) {
    return Error{Errc::unauthorised, "state: the response belongs to another login"};
  }
  if (!response.issuer.empty() && response.issuer != settings.issuer) {
    return Error{Errc::unauthorised, "iss: the response is from another provider"};
  }
  if (response.code.empty() || response.code.size() > code_bytes_max) {
    return Error{Errc::unauthorised, "code: missing or too long"};
  }
  const auto tokens = redeem_code(settings, client, attempt, response.code);
  if (!tokens) return tokens.error();
  const auto claims = identity_claims(settings, client, attempt, *tokens);
  if (!claims) return claims.error();
  if (const auto found = rpps_in(*claims, settings); found != rpps) {
    return Error{
        Errc::unknown_person,
        settings.rpps_claim + (found ? ": another person's RPPS number" : ": not an RPPS number")};
  }
  if (attempt.end_session_endpoint.empty()) return std::string();
  return with_query(attempt.end_session_endpoint,
                    {{"id_token_hint", string_member(*tokens, "id_token")},
                     {"post_logout_redirect_uri", settings.redirect_uri}});
}

}  // namespace

OidcProvider::OidcProvider(OidcSettings settings, Loop& loop)
    : settings_(std::move(settings)), worker_(loop) {}

// Each client's timeout starts here, so jobs cannot pile up behind a provider that hangs.

void OidcProvider::begin(std::function<void(Result<OidcAttempt>)> done) {
  worker_.ask<Result<OidcAttempt>>(
      [this, client = HttpsClient{settings_}] { return begin_attempt(settings_, client); },
      std::move(done));
}

void OidcProvider::finish(OidcAttempt attempt, OidcResponse response, std::string rpps,
                          std::function<void(Result<std::string>)> done) {
  worker_.ask<Result<std::string>>(
      [this, client = HttpsClient{settings_}, attempt = std::move(attempt),
       response = std::move(response), rpps = std::move(rpps)] {
        return finish_attempt(settings_, client, attempt, response, rpps);
      },
      std::move(done));
}

}  // namespace vigie::board
