// Blocking HTTPS requests (libcurl), for a worker thread. The server's certificate and name are
// always verified, redirects are not followed, and the size of a reply is limited.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/settings/board_file.hpp"
#include "messages/types/result.hpp"

namespace vigie::board {

using Form = std::vector<std::pair<std::string, std::string>>;
std::string url_encoded(std::string_view text);
/// "a=1&b=2", for a query or a request body.
std::string form_text(const Form& form);

struct HttpsRequest {
  std::string url;
  Form form = {};               ///< empty: a GET
  std::string basic_auth = {};  ///< "USER:PASSWORD"
  std::string bearer_token = {};
};

struct HttpsReply {
  long status = 0;
  std::string body;
};

class HttpsClient {
 public:
  /// @param settings Must outlive the client. Its timeout covers all requests together, from now.
  ///   The environment's proxy is ignored.
  explicit HttpsClient(const settings::OidcSettings& settings);

  /// @errors unreachable: names the address and the cause.
  Result<HttpsReply> send(const HttpsRequest& request) const;

 private:
  const settings::OidcSettings& settings_;
  std::chrono::steady_clock::time_point deadline_;
};

}  // namespace vigie::board
