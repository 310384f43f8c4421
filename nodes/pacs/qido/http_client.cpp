#include "nodes/pacs/qido/http_client.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <map>
#include <utility>

#include "messages/types/assert.hpp"

namespace vigie::pacs {
namespace {

constexpr std::size_t body_bytes_max = 32 * 1024 * 1024;

struct Transfer {
  std::uint64_t request = 0;
  std::string body;
  char error[CURL_ERROR_SIZE] = {};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> handle{curl_easy_init(), curl_easy_cleanup};
};

std::size_t append_to_body(char* bytes, std::size_t, std::size_t count, void* transfer) {
  std::string& body = static_cast<Transfer*>(transfer)->body;
  if (body.size() + count > body_bytes_max) return 0;
  body.append(bytes, count);
  return count;
}

template <class Value>
bool set_option(CURL* curl, CURLoption option, Value value) {
  return curl_easy_setopt(curl, option, value) == CURLE_OK;
}

bool set_transport(CURL* curl, const settings::PacsAccess& access) {
  const bool has_own_ca = !access.ca_file.empty();
  return set_option(curl, CURLOPT_PROTOCOLS_STR, "http,https") &&
         set_option(curl, CURLOPT_PROXY, "") && set_option(curl, CURLOPT_NOSIGNAL, 1L) &&
         set_option(curl, CURLOPT_QUICK_EXIT, 1L) &&  // does not wait for a DNS lookup that hangs
         set_option(curl, CURLOPT_TIMEOUT_MS, long{access.timeout.value}) &&
         set_option(curl, CURLOPT_USERAGENT, "vigie-pacs") &&
         set_option(curl, CURLOPT_SSL_VERIFYPEER, 1L) &&
         set_option(curl, CURLOPT_SSL_VERIFYHOST, 2L) &&
         set_option(curl, CURLOPT_SSLVERSION, long{CURL_SSLVERSION_TLSv1_2}) &&
         (access.certificate_file.empty() ||
          (set_option(curl, CURLOPT_SSLCERT, access.certificate_file.c_str()) &&
           set_option(curl, CURLOPT_SSLKEY, access.certificate_key_file.c_str()) &&
           set_option(curl, CURLOPT_KEYPASSWD, ""))) &&
         (!has_own_ca || (set_option(curl, CURLOPT_CAINFO, access.ca_file.c_str()) &&
                          set_option(curl, CURLOPT_CAPATH, nullptr)));
}

bool set_credentials(CURL* curl, const HttpRequest& request) {
  if (request.secret.empty()) return true;
  return request.user.empty() ? set_option(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER) &&
                                    set_option(curl, CURLOPT_XOAUTH2_BEARER, request.secret.c_str())
                              : set_option(curl, CURLOPT_USERNAME, request.user.c_str()) &&
                                    set_option(curl, CURLOPT_PASSWORD, request.secret.c_str());
}

Result<std::string> body_of(Transfer& transfer, CURLcode code) {
  if (code == CURLE_WRITE_ERROR) return Error{Errc::too_large, "the reply is larger than 32 MiB"};
  if (code == CURLE_PEER_FAILED_VERIFICATION) {
    return Error{Errc::unreachable,
                 "the certificate is not trusted, has expired or names another host: check "
                 "`ca_file` and `url`"};
  }
  if (code == CURLE_SSL_CERTPROBLEM) {
    return Error{Errc::bad_configuration,
                 "`certificate_file` and its key must be a matching pair of PEM files, without a "
                 "passphrase"};
  }
  const std::string detail = transfer.error;
  if (const auto at = detail.find(" alert "); code != CURLE_OK && at != std::string::npos) {
    return Error{Errc::unauthorised, "the server ends TLS with" +
                                         detail.substr(at, detail.find(',', at) - at) +
                                         ": check `certificate_file`"};
  }
  if (code != CURLE_OK) return Error{Errc::unreachable, curl_easy_strerror(code)};
  return std::move(transfer.body);
}

HttpReply reply_of(Transfer& transfer, CURLcode code) {
  HttpReply reply{transfer.request, body_of(transfer, code)};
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

struct HttpClient::Transfers {
  CURLM* multi = curl_multi_init();
  curl_slist* headers = curl_slist_append(nullptr, "Accept: application/dicom+json");
  std::map<CURL*, std::unique_ptr<Transfer>> running;
  std::vector<HttpReply> not_started;
};

HttpClient::HttpClient(settings::PacsAccess access) : access_(std::move(access)) {
  static const CURLcode initialised = curl_global_init(CURL_GLOBAL_DEFAULT);
  VIGIE_ASSERT(initialised == CURLE_OK);
  transfers_ = std::make_unique<Transfers>();
  VIGIE_ASSERT(transfers_->multi != nullptr && transfers_->headers != nullptr);
}

HttpClient::~HttpClient() {
  for (const auto& entry : transfers_->running) {
    curl_multi_remove_handle(transfers_->multi, entry.first);
  }
  transfers_->running.clear();
  curl_multi_cleanup(transfers_->multi);
  curl_slist_free_all(transfers_->headers);
}

void HttpClient::fail(std::uint64_t request, Error why) {
  transfers_->not_started.push_back({request, std::move(why)});
}

void HttpClient::send(std::uint64_t request, const HttpRequest& what) {
  auto transfer = std::make_unique<Transfer>();
  transfer->request = request;
  CURL* const curl = transfer->handle.get();
  VIGIE_ASSERT(curl != nullptr);
  const bool is_started =
      set_transport(curl, access_) && set_credentials(curl, what) &&
      set_option(curl, CURLOPT_URL, what.url.c_str()) &&
      (what.form.empty() ? set_option(curl, CURLOPT_HTTPHEADER, transfers_->headers)
                         : set_option(curl, CURLOPT_COPYPOSTFIELDS, what.form.c_str())) &&
      set_option(curl, CURLOPT_ERRORBUFFER, transfer->error) &&
      set_option(curl, CURLOPT_WRITEFUNCTION, append_to_body) &&
      set_option(curl, CURLOPT_WRITEDATA, transfer.get()) &&
      curl_multi_add_handle(transfers_->multi, curl) == CURLM_OK;
  if (!is_started)
    return fail(request, {Errc::bad_configuration, "libcurl lacks a required option"});
  transfers_->running.emplace(curl, std::move(transfer));
}

std::vector<HttpReply> HttpClient::take_replies() {
  std::vector<HttpReply> replies = std::exchange(transfers_->not_started, {});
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

}  // namespace vigie::pacs
