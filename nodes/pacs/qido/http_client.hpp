// HTTP requests with the TLS settings of one PACS, several at a time, without blocking (libcurl).
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "config/settings/pacs/pacs_file.hpp"
#include "messages/types/result.hpp"

namespace vigie::pacs {

std::string percent_encoded(const std::string& text);

struct HttpRequest {
  std::string url;
  std::string user;       ///< empty: `secret` is a bearer token
  std::string secret;     ///< empty: no authentication
  std::string form = {};  ///< the body of a POST; empty: a GET for DICOM JSON
};

struct HttpReply {
  std::uint64_t request = 0;
  /// An error names the cause, and never the URL, which may hold a patient number.
  Result<std::string> body;
  long status = 0;
  Millis retry_after = {};    ///< at most 15 minutes
  std::string warnings = {};  ///< the values of all Warning headers
};

/// One thread. Redirects are not followed and no proxy is used, so credentials go only to `url`.
class HttpClient {
 public:
  explicit HttpClient(settings::PacsAccess access);
  ~HttpClient();
  HttpClient(const HttpClient&) = delete;
  HttpClient& operator=(const HttpClient&) = delete;

  void send(std::uint64_t request, const HttpRequest& what);
  /// Queues the reply to a request that cannot be sent.
  void fail(std::uint64_t request, Error why);
  /// Advances the transfers. @return Those that have ended.
  std::vector<HttpReply> take_replies();

 private:
  struct Transfers;
  settings::PacsAccess access_;
  std::unique_ptr<Transfers> transfers_;
};

}  // namespace vigie::pacs
