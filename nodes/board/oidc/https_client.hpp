// Blocking HTTPS requests (libcurl), for a worker thread. The server's certificate and name are
// always verified, redirects are not followed, and the size of a reply is limited.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/types/result.hpp"
#include "messages/types/time.hpp"

namespace vigie::board {

using Form = std::vector<std::pair<std::string, std::string>>;
std::string url_encoded(std::string_view text);
/// "a=1&b=2", for a query or a request body.
std::string form_text(const Form& form);

struct HttpsReply {
  long status = 0;
  std::string body;
};

class HttpsClient {
 public:
  /// @param ca_file Empty: the system's certificate authorities.
  /// @param proxy "HOST:PORT"; empty: none, whatever the environment says.
  /// @param timeout For all of this client's requests together, counted from now.
  HttpsClient(std::string ca_file, std::string proxy, Millis timeout);

  /// @errors unreachable: names the address and the cause.
  Result<HttpsReply> get(const std::string& url) const { return post(url, {}, ""); }
  /// @param form Empty: sends a GET. @param basic_auth "USER:PASSWORD", or empty.
  Result<HttpsReply> post(const std::string& url, const Form& form,
                          const std::string& basic_auth) const;

 private:
  std::string ca_file_, proxy_;
  std::chrono::steady_clock::time_point deadline_;
};

}  // namespace vigie::board
