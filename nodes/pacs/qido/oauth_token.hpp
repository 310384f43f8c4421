// An access token from OAuth 2.0 client credentials (RFC 6749 4.4). It is renewed after half its
// lifetime, so a short failure of the token server interrupts no search.
#pragma once

#include <chrono>
#include <optional>
#include <string>

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/http_client/http_client.hpp"

namespace vigie::pacs {

/// For both searches and tokens.
http::Options http_options(const settings::PacsAccess& access);

class OauthToken {
 public:
  explicit OauthToken(const settings::PacsAccess& access)
      : access_(access), http_(http_options(access)) {}

  /// Empty while it is being fetched. @errors Errc::unauthorised: the last attempt failed, and why.
  Result<std::string> get();
  /// Advances the request for a token.
  void poll();
  /// The PACS has refused `token`. @return Whether get() will have another one.
  bool discard(const std::string& token);

 private:
  using Clock = std::chrono::steady_clock;
  void request();
  Result<void> take(const http::Reply& reply);

  settings::PacsAccess access_;
  http::Client http_;
  std::string token_;
  std::optional<Error> failure_;
  Clock::time_point renew_at_, may_discard_at_;
  bool is_requesting_ = false;
  bool uses_form_ = false;  ///< for the credentials; some servers refuse basic authentication
  bool has_tried_both_ = false;
};

}  // namespace vigie::pacs
