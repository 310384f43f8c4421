#include "nodes/pacs/qido/oauth_token.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

#include "messages/replies/untrusted_json.hpp"

namespace vigie::pacs {
namespace {

constexpr std::chrono::milliseconds token_retry{5000};

/// A number or a text, if it is safe in a header; otherwise empty.
std::string member_text(const replies::Json& object, const char* key) {
  if (!object.contains(key) || !(object[key].is_string() || object[key].is_number())) return {};
  const std::string text =
      object[key].is_string() ? object[key].get<std::string>() : object[key].dump();
  return std::ranges::all_of(text, [](char c) { return c > ' ' && c <= '~'; }) ? text : "";
}

}  // namespace

http::Options http_options(const settings::PacsAccess& access) {
  return {"vigie-pacs",
          "http,https",
          "certificate_file",
          access.certificate_file,
          access.certificate_key_file,
          access.ca_file,
          access.proxy,
          access.timeout,
          32 * 1024 * 1024};
}

Result<std::string> OauthToken::get() {
  if (!is_requesting_ && Clock::now() >= renew_at_) request();
  if (token_.empty() && failure_ && !is_requesting_) return *failure_;
  return token_;
}

bool OauthToken::discard(const std::string& token) {
  if (token != token_) return true;
  if (Clock::now() < may_discard_at_) return false;
  may_discard_at_ = Clock::now() + token_retry;
  token_.clear();
  if (!failure_) renew_at_ = {};
  return true;
}

void OauthToken::request() {
  is_requesting_ = true;
  const auto secret = settings::read_pacs_secret(access_.secret_file);
  if (!secret) return http_.fail(0, secret.error());
  http::Request post{access_.token_url, http::percent_encoded(access_.client_id),
                     http::percent_encoded(*secret), "grant_type=client_credentials"};
  if (!access_.scope.empty()) post.form += "&scope=" + http::percent_encoded(access_.scope);
  if (uses_form_)
    post.form += "&client_id=" + post.user + "&client_secret=" + std::exchange(post.secret, {});
  http_.send(0, post);
}

void OauthToken::poll() {
  if (!is_requesting_) return;
  for (const http::Reply& reply : http_.take_replies()) {
    if (reply.status == 400 || reply.status == 401) {
      uses_form_ = !uses_form_;
      if (!std::exchange(has_tried_both_, true)) return request();
    }
    is_requesting_ = has_tried_both_ = false;
    failure_.reset();
    const Result<void> taken = take(reply);
    if (taken) return;
    failure_ = Error{Errc::unauthorised, "no token from `token_url`: " + taken.error().what};
    renew_at_ =
        Clock::now() + std::max(token_retry, std::chrono::milliseconds(reply.retry_after.value));
  }
}

Result<void> OauthToken::take(const http::Reply& reply) {
  if (!reply.body) return reply.body.error();
  const replies::Json json = replies::parse_untrusted(*reply.body);
  if (reply.status != 200) {
    const std::string code = member_text(json, "error").substr(0, 32);
    return bad_value(
        "HTTP " + std::to_string(reply.status) +
        (code.empty() ? ""
                      : " (" + code + "): check `client_id`, `client_secret_file` and `scope`"));
  }
  const std::string token = member_text(json, "access_token"),
                    lifetime = member_text(json, "expires_in");
  if (token.empty()) return bad_value("the reply has no valid access_token");
  int seconds = 600;
  std::from_chars(lifetime.data(), lifetime.data() + lifetime.size(), seconds);
  token_ = token;
  renew_at_ = Clock::now() + std::chrono::milliseconds(500) * std::clamp(seconds, 1, 86'400);
  return {};
}

}  // namespace vigie::pacs
