#include "nodes/pacs/qido/qido_client.hpp"

#include <curl/curl.h>

#include <map>
#include <utility>

#include "messages/types/assert.hpp"

namespace vigie::pacs {
namespace {

constexpr std::size_t body_bytes_max = 32 * 1024 * 1024;

struct Transfer {
  std::uint64_t request = 0;
  std::string body;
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
         (!has_own_ca || (set_option(curl, CURLOPT_CAINFO, access.ca_file.c_str()) &&
                          set_option(curl, CURLOPT_CAPATH, nullptr)));
}

Result<void> set_credentials(CURL* curl, const settings::PacsAccess& access) {
  if (access.secret_file.empty()) return {};
  const auto secret = settings::read_pacs_secret(access.secret_file);
  if (!secret) return secret.error();
  const bool is_set = access.user.empty()
                          ? set_option(curl, CURLOPT_HTTPAUTH, CURLAUTH_BEARER) &&
                                set_option(curl, CURLOPT_XOAUTH2_BEARER, secret->c_str())
                          : set_option(curl, CURLOPT_USERNAME, access.user.c_str()) &&
                                set_option(curl, CURLOPT_PASSWORD, secret->c_str());
  if (!is_set) return Error{Errc::bad_configuration, "libcurl refuses the credentials"};
  return {};
}

Result<std::string> outcome_of(Transfer& transfer, CURLcode code) {
  if (code == CURLE_WRITE_ERROR) return Error{Errc::too_large, "the reply is larger than 32 MiB"};
  if (code == CURLE_PEER_FAILED_VERIFICATION) {
    return Error{Errc::unreachable,
                 "the certificate is not trusted, has expired or names another host: check "
                 "`ca_file` and `url`"};
  }
  if (code != CURLE_OK) return Error{Errc::unreachable, curl_easy_strerror(code)};
  long status = 0;
  curl_easy_getinfo(transfer.handle.get(), CURLINFO_RESPONSE_CODE, &status);
  if (status == 200 || status == 204) return std::move(transfer.body);
  const std::string text = "HTTP " + std::to_string(status);
  if (status == 401 || status == 403) {
    return Error{Errc::unauthorised, text + ": the PACS refuses the password or token"};
  }
  if (status >= 500) return Error{Errc::unreachable, text + ": read the PACS's own log"};
  return Error{Errc::bad_value, text + ": check that `url` is the DICOMweb root"};
}

}  // namespace

struct QidoClient::Transfers {
  CURLM* multi = curl_multi_init();
  curl_slist* headers = curl_slist_append(nullptr, "Accept: application/dicom+json");
  std::map<CURL*, std::unique_ptr<Transfer>> running;
  std::vector<HttpReply> not_started;
};

QidoClient::QidoClient(settings::PacsAccess access) : access_(std::move(access)) {
  static const CURLcode initialised = curl_global_init(CURL_GLOBAL_DEFAULT);
  VIGIE_ASSERT(initialised == CURLE_OK);
  transfers_ = std::make_unique<Transfers>();
  VIGIE_ASSERT(transfers_->multi != nullptr && transfers_->headers != nullptr);
}

QidoClient::~QidoClient() {
  for (const auto& entry : transfers_->running) {
    curl_multi_remove_handle(transfers_->multi, entry.first);
  }
  transfers_->running.clear();
  curl_multi_cleanup(transfers_->multi);
  curl_slist_free_all(transfers_->headers);
}

void QidoClient::get(std::uint64_t request, const std::string& target) {
  auto transfer = std::make_unique<Transfer>();
  transfer->request = request;
  CURL* const curl = transfer->handle.get();
  VIGIE_ASSERT(curl != nullptr);
  const auto fail = [&](Error why) {
    transfers_->not_started.push_back({request, std::move(why)});
  };
  if (const auto set = set_credentials(curl, access_); !set) return fail(set.error());
  const bool is_started = set_transport(curl, access_) &&
                          set_option(curl, CURLOPT_URL, (access_.url + '/' + target).c_str()) &&
                          set_option(curl, CURLOPT_HTTPHEADER, transfers_->headers) &&
                          set_option(curl, CURLOPT_WRITEFUNCTION, append_to_body) &&
                          set_option(curl, CURLOPT_WRITEDATA, transfer.get()) &&
                          curl_multi_add_handle(transfers_->multi, curl) == CURLM_OK;
  if (!is_started) return fail({Errc::bad_configuration, "libcurl lacks a required option"});
  transfers_->running.emplace(curl, std::move(transfer));
}

std::vector<HttpReply> QidoClient::take_replies() {
  std::vector<HttpReply> replies = std::exchange(transfers_->not_started, {});
  int count = 0;
  curl_multi_perform(transfers_->multi, &count);
  while (const CURLMsg* message = curl_multi_info_read(transfers_->multi, &count)) {
    if (message->msg != CURLMSG_DONE) continue;
    const auto ended = transfers_->running.extract(message->easy_handle);
    replies.push_back({ended.mapped()->request, outcome_of(*ended.mapped(), message->data.result)});
    curl_multi_remove_handle(transfers_->multi, ended.key());
  }
  return replies;
}

}  // namespace vigie::pacs
