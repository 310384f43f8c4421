#include "nodes/http_client/http_client.hpp"

#include <curl/curl.h>
#include <fmt/core.h>

#include <algorithm>
#include <map>
#include <utility>

#include "messages/types/base/assert.hpp"

namespace vigie::http {
namespace {

struct Transfer {
  std::uint64_t request;
  const Options& options;
  std::string body = {};
  char error[CURL_ERROR_SIZE] = {};
  std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers{nullptr, curl_slist_free_all};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle{curl_easy_init(), curl_easy_cleanup};

  template <class Value>
  bool set(CURLoption option, Value value) {
    return curl_easy_setopt(handle.get(), option, value) == CURLE_OK;
  }
  bool set(CURLoption option, const std::string& text) { return set(option, text.c_str()); }
  bool set_transport();
  bool set_request(const Request& what);
};

std::size_t append_to_body(char* bytes, std::size_t, std::size_t count, void* to) {
  Transfer& transfer = *static_cast<Transfer*>(to);
  if (transfer.body.size() + count > transfer.options.body_bytes_max) return 0;
  transfer.body.append(bytes, count);
  return count;
}

bool Transfer::set_transport() {
  return set(CURLOPT_PROTOCOLS_STR, options.protocols) && set(CURLOPT_PROXY, options.proxy) &&
         set(CURLOPT_NOPROXY, "") && set(CURLOPT_NOSIGNAL, 1L) &&
         set(CURLOPT_QUICK_EXIT, 1L) &&  // does not wait for a DNS lookup that hangs
         set(CURLOPT_TIMEOUT_MS, long{options.timeout.value}) &&
         set(CURLOPT_USERAGENT, options.user_agent) && set(CURLOPT_SSL_VERIFYPEER, 1L) &&
         set(CURLOPT_SSL_VERIFYHOST, 2L) &&
         set(CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2}) &&
         (options.certificate.empty() ||
          (set(CURLOPT_SSLCERT, options.certificate) && set(CURLOPT_SSLKEY, options.key) &&
           set(CURLOPT_KEYPASSWD, ""))) &&
         (options.ca_file.empty() ||
          (set(CURLOPT_CAINFO, options.ca_file) && set(CURLOPT_CAPATH, nullptr)));
}

bool Transfer::set_request(const Request& what) {
  headers.reset(curl_slist_append(nullptr, ("Accept: " + what.accept).c_str()));
  return set(CURLOPT_URL, what.url) && set(CURLOPT_HTTPHEADER, headers.get()) &&
         set(CURLOPT_ERRORBUFFER, error) && set(CURLOPT_WRITEFUNCTION, append_to_body) &&
         set(CURLOPT_WRITEDATA, this) &&
         (what.form.empty() || set(CURLOPT_COPYPOSTFIELDS, what.form)) &&
         (what.secret.empty() ||
          (what.user.empty()
               ? set(CURLOPT_HTTPAUTH, CURLAUTH_BEARER) && set(CURLOPT_XOAUTH2_BEARER, what.secret)
               : set(CURLOPT_USERNAME, what.user) && set(CURLOPT_PASSWORD, what.secret)));
}

std::string why_unreachable(const Transfer& transfer, CURLcode code) {
  if (transfer.options.proxy.empty()) return curl_easy_strerror(code);
  if (code == CURLE_COULDNT_CONNECT) return "cannot connect to `proxy`";
  long status = 0;
  curl_easy_getinfo(transfer.handle.get(), CURLINFO_HTTP_CONNECTCODE, &status);
  if (status < 300) return fmt::format("through `proxy`: {}", curl_easy_strerror(code));
  return fmt::format("`proxy` answers HTTP {}: it must {}", status,
                     status == 407 ? "admit this machine without a login"
                                   : "allow CONNECT to the server's port, and reach it");
}

Result<std::string> body_of(Transfer& transfer, CURLcode code) {
  if (code == CURLE_OK) return std::move(transfer.body);
  const Options& options = transfer.options;
  if (code == CURLE_WRITE_ERROR) {
    return Error{Errc::too_large,
                 fmt::format("the reply is too long: over {} KiB", options.body_bytes_max / 1024)};
  }
  if (code == CURLE_PEER_FAILED_VERIFICATION) {
    return Error{Errc::unreachable,
                 "the certificate is not trusted, has expired or names another host: check "
                 "`ca_file` and the URL"};
  }
  if (code == CURLE_SSL_CERTPROBLEM) {
    return Error{
        Errc::bad_configuration,
        fmt::format("`{}` and its key must be a matching pair of PEM files, without a passphrase",
                    options.certificate_setting)};
  }
  const std::string detail = transfer.error;
  const auto at = detail.find(" alert ");
  if (at == std::string::npos) return Error{Errc::unreachable, why_unreachable(transfer, code)};
  return Error{Errc::unauthorised, fmt::format("the server ends TLS with{}: check `{}`",
                                               detail.substr(at, detail.find(',', at) - at),
                                               options.certificate_setting)};
}

Reply reply_of(Transfer& transfer, CURLcode code) {
  Reply reply{transfer.request, body_of(transfer, code), transfer.error};
  curl_off_t seconds = 0;  // libcurl also reads a date
  curl_easy_getinfo(transfer.handle.get(), CURLINFO_RESPONSE_CODE, &reply.status);
  curl_easy_getinfo(transfer.handle.get(), CURLINFO_RETRY_AFTER, &seconds);
  reply.retry_after = 1_s * std::clamp<curl_off_t>(seconds, 0, 900);
  curl_header* warning = nullptr;
  for (std::size_t i = 0; curl_easy_header(transfer.handle.get(), "Warning", i, CURLH_HEADER, -1,
                                           &warning) == CURLHE_OK;
       ++i) {
    reply.warnings += warning->value;
  }
  return reply;
}

}  // namespace

std::string percent_encoded(const std::string& text) {
  const std::unique_ptr<char, decltype(&curl_free)> encoded(
      curl_easy_escape(nullptr, text.c_str(), static_cast<int>(text.size())), curl_free);
  VIGIE_ASSERT(encoded != nullptr);
  return encoded.get();
}

struct Client::Transfers {
  CURLM* multi = curl_multi_init();
  std::map<CURL*, std::unique_ptr<Transfer>> running;
  std::vector<Reply> not_started;
};

Client::Client(Options options) : options_(std::move(options)) {
  static const CURLcode initialised = curl_global_init(CURL_GLOBAL_DEFAULT);
  VIGIE_ASSERT(initialised == CURLE_OK);
  transfers_ = std::make_unique<Transfers>();
  VIGIE_ASSERT(transfers_->multi != nullptr);
}

Client::~Client() {
  for (const auto& entry : transfers_->running) {
    curl_multi_remove_handle(transfers_->multi, entry.first);
  }
  transfers_->running.clear();
  curl_multi_cleanup(transfers_->multi);
}

void Client::fail(std::uint64_t request, Error why) {
  transfers_->not_started.push_back({request, std::move(why)});
}

void Client::send(std::uint64_t request, const Request& what) {
  auto transfer = std::make_unique<Transfer>(Transfer{request, options_});
  CURL* const curl = transfer->handle.get();
  VIGIE_ASSERT(curl != nullptr);
  if (!transfer->set_transport() || !transfer->set_request(what) ||
      curl_multi_add_handle(transfers_->multi, curl) != CURLM_OK)
    return fail(request, {Errc::bad_configuration, "libcurl lacks a required option"});
  transfers_->running.emplace(curl, std::move(transfer));
}

std::vector<Reply> Client::take_replies() {
  std::vector<Reply> replies = std::exchange(transfers_->not_started, {});
  int count = 0;
  curl_multi_perform(transfers_->multi, &count);
  while (const CURLMsg* message = curl_multi_info_read(transfers_->multi, &count)) {
    if (message->msg != CURLMSG_DONE) continue;
    const auto ended = transfers_->running.extract(message->easy_handle);
    replies.push_back(reply_of(*ended.mapped(), message->data.result));
    curl_multi_remove_handle(transfers_->multi, ended.key());
  }
  return replies;
}

Reply Client::fetch(const Request& what) {
  send(0, what);
  while (true) {  // libcurl enforces the timeout
    if (auto replies = take_replies(); !replies.empty()) return std::move(replies.front());
    curl_multi_poll(transfers_->multi, nullptr, 0, 1000, nullptr);
  }
}

}  // namespace vigie::http
