#include "nodes/board/oidc/https_client.hpp"

#include <curl/curl.h>

#include <array>
#include <memory>

#include "messages/types/assert.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t reply_bytes_max = 256 * 1024;

std::size_t append_to_reply(char* bytes, std::size_t, std::size_t count, void* reply) {
  std::string& body = static_cast<HttpsReply*>(reply)->body;
  if (body.size() + count > reply_bytes_max) return 0;
  body.append(bytes, count);
  return count;
}

/// @return false: this build of libcurl cannot enforce one of the options.
bool require_tls(CURL* curl, const settings::OidcSettings& settings) {
  const auto set = [curl](CURLoption option, auto value) {
    return curl_easy_setopt(curl, option, value) == CURLE_OK;
  };
  return set(CURLOPT_PROTOCOLS_STR, "https") && set(CURLOPT_SSL_VERIFYPEER, 1L) &&
         set(CURLOPT_SSL_VERIFYHOST, 2L) &&
         set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2}) &&
         (settings.client_cert.empty() || (set(CURLOPT_SSLCERT, settings.client_cert.c_str()) &&
                                           set(CURLOPT_SSLKEY, settings.client_key.c_str()))) &&
         (settings.ca_file.empty() ||
          (set(CURLOPT_CAINFO, settings.ca_file.c_str()) && set(CURLOPT_CAPATH, nullptr)));
}

}  // namespace

std::string url_encoded(std::string_view text) {
  if (text.empty()) return {};  // libcurl takes a length of 0 for "up to the terminator"
  const std::unique_ptr<char, decltype(&curl_free)> encoded(
      curl_easy_escape(nullptr, text.data(), static_cast<int>(text.size())), curl_free);
  VIGIE_ASSERT(encoded != nullptr);
  return encoded.get();
}

std::string form_text(const Form& form) {
  std::string text;
  for (const auto& [name, value] : form) {
    text += (text.empty() ? "" : "&") + name + '=' + url_encoded(value);
  }
  return text;
}

HttpsClient::HttpsClient(const settings::OidcSettings& settings)
    : settings_(settings),
      deadline_(std::chrono::steady_clock::now() +
                std::chrono::milliseconds(settings.timeout.value)) {
  static const CURLcode initialised = curl_global_init(CURL_GLOBAL_DEFAULT);
  VIGIE_ASSERT(initialised == CURLE_OK);
}

Result<HttpsReply> HttpsClient::send(const HttpsRequest& request) const {
  const auto& [url, form, basic_auth, bearer_token] = request;
  const long left_ms =
      (deadline_ - std::chrono::steady_clock::now()) / std::chrono::milliseconds(1);
  if (left_ms <= 0) return Error{Errc::unreachable, url + ": timed out"};
  HttpsReply reply;
  std::array<char, CURL_ERROR_SIZE> cause{};
  const std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle(curl_easy_init(),
                                                                   curl_easy_cleanup);
  CURL* const curl = handle.get();
  if (!curl || !require_tls(curl, settings_)) {
    return Error{Errc::unreachable, url + ": libcurl cannot be set up for TLS"};
  }
  curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
  curl_easy_setopt(curl, CURLOPT_PROXY, settings_.proxy.c_str());
  curl_easy_setopt(curl, CURLOPT_NOPROXY, "");
  curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, left_ms);
  curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(curl, CURLOPT_QUICK_EXIT, 1L);  // does not wait for a DNS lookup that hangs
  curl_easy_setopt(curl, CURLOPT_USERAGENT, "vigie-board");
  curl_easy_setopt(curl, CURLOPT_ERRORBUFFER, cause.data());
  curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, append_to_reply);
  curl_easy_setopt(curl, CURLOPT_WRITEDATA, &reply);
  if (!form.empty()) curl_easy_setopt(curl, CURLOPT_COPYPOSTFIELDS, form_text(form).c_str());
  if (!basic_auth.empty()) curl_easy_setopt(curl, CURLOPT_USERPWD, basic_auth.c_str());
  if (!bearer_token.empty()) {
    curl_easy_setopt(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER);
    curl_easy_setopt(curl, CURLOPT_XOAUTH2_BEARER, bearer_token.c_str());
  }
  const CURLcode code = curl_easy_perform(curl);
  if (code == CURLE_WRITE_ERROR) return Error{Errc::unreachable, url + ": the reply is too long"};
  if (code != CURLE_OK) {
    return Error{Errc::unreachable,
                 url + ": " + (cause[0] ? cause.data() : curl_easy_strerror(code))};
  }
  curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &reply.status);
  return reply;
}

}  // namespace vigie::board
