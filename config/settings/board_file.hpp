// board.toml: where a centre's web board listens, how browsers reach it, and the nodes that it
// uses.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/client_file.hpp"
#include "config/settings/values.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::settings {

/// The table [oidc] of board.toml: the OpenID Connect provider that serves as a second factor. The
/// defaults are those of Pro Santé Connect.
struct OidcSettings {
  std::string name = "Pro Santé Connect";  ///< on the login page's button
  std::string issuer;
  std::string discovery_url;  ///< empty: the standard path below `issuer`
  std::string client_id;
  std::filesystem::path client_secret_file;  ///< empty: the certificate alone authenticates
  std::string redirect_uri;  ///< the board's own page, as registered with the provider
  std::string scope = "openid scope_all";
  std::string acr = "eidas1";  ///< the lowest assurance level that is accepted; empty: any
  std::string rpps_claim = "SubjectNameID";
  std::filesystem::path ca_file;  ///< empty: the system's certificate authorities
  std::string proxy;              ///< "HOST:PORT" of an HTTP proxy; empty: direct connections
  Millis timeout{10'000};
  std::filesystem::path client_cert, client_key;  ///< PEM, for mutual TLS; both or neither
  bool operator==(const OidcSettings&) const = default;
};

struct OtherBoard {
  std::string site;
  std::string url;  ///< its origin, as browsers write it
  bool operator==(const OtherBoard&) const = default;
};

struct BoardSettings {
  std::string federation;
  std::string site;  ///< the centre at whose posts its readers sit
  Endpoint listen;
  std::filesystem::path certificate,
      private_key;                 ///< PEM; both empty: plain HTTP, on loopback only
  std::filesystem::path data;      ///< folder of people's sealed keys and drafts
  std::filesystem::path key_file;  ///< the board's own key; empty: accounts are not replicated
  Millis lock_after{30 * 60'000};  ///< without a key or a click
  Millis login_lasts{14 * 3'600'000};
  /// The origin under which a TLS-terminating proxy serves the board, as browsers write it:
  /// "https://garde.example.org". Empty: browsers connect directly.
  std::string public_url;
  std::vector<Network> trusted_proxies;  ///< whose X-Forwarded-For header is believed
  std::string log_format = "text";       ///< text, json
  std::vector<Centre> centres;           ///< in failover order, its own first
  std::optional<OidcSettings> oidc;
  /// Where pages move when this board fails, and whose pages may call it. Needs key_file.
  std::vector<OtherBoard> other_boards;
  bool operator==(const BoardSettings&) const = default;
};

/// @errors As load_site().
Result<BoardSettings> load_board(const std::filesystem::path& path);
/// The text of such a file, for load_board() to read back.
std::string write_board(const BoardSettings& settings);

}  // namespace vigie::settings
