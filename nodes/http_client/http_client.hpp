// HTTP requests for the board and the PACS gateway (libcurl). The server's certificate and name are
// always verified. Redirects and the environment's proxy are ignored, so credentials go only where
// the settings say.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::http {

std::string percent_encoded(const std::string& text);

struct Options {
  const char* user_agent;
  const char* protocols;            ///< "https" or "http,https"
  const char* certificate_setting;  ///< its name, for error messages
  std::string certificate, key;     ///< PEM files; both or neither
  std::string ca_file;              ///< empty: the system's certificate authorities
  std::string proxy;                ///< "HOST:PORT"; empty: direct connections
  Millis timeout;
  std::size_t body_bytes_max;
};

struct Request {
  std::string url;
  std::string user = {};    ///< empty: `secret` is a bearer token
  std::string secret = {};  ///< empty: no authentication
  std::string form = {};    ///< the body of a POST; empty: a GET
  std::string accept = "*/*";
};

struct Reply {
  std::uint64_t request = 0;
  /// An error names the cause, and never the URL, which may hold a patient number.
  Result<std::string> body;
  std::string detail = {};  ///< libcurl's own description of the error
  long status = 0;
  Millis retry_after = {};    ///< at most 15 minutes
  std::string warnings = {};  ///< the values of all Warning headers
};

/// Several requests at a time, without blocking. One thread.
class Client {
 public:
  explicit Client(Options options);
  ~Client();

  void send(std::uint64_t request, const Request& what);
  /// Queues the reply to a request that cannot be sent.
  void fail(std::uint64_t request, Error why);
  /// Advances the transfers. @return Those that have ended.
  std::vector<Reply> take_replies();
  /// Sends the only request, and blocks until it has ended.
  Reply fetch(const Request& what);

 private:
  struct Transfers;
  Options options_;
  std::unique_ptr<Transfers> transfers_;
};

}  // namespace vigie::http
