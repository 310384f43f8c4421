// The table [oidc] of board.toml: the OpenID Connect provider that serves as a second factor. The
// defaults are those of Pro Santé Connect.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "messages/types/time.hpp"

namespace vigie::settings {

class TableReader;
class TomlWriter;

struct OidcSettings {
  std::string name = "Pro Santé Connect";  ///< on the login page's button
  std::string issuer;
  std::string discovery_url;  ///< empty: the standard path below `issuer`
  std::string client_id;
  std::filesystem::path client_secret_file;
  std::string redirect_uri;  ///< the board's own page, as registered with the provider
  std::string scope = "openid scope_all";
  std::string acr = "eidas1";  ///< the assurance level that is required; empty: any
  std::string rpps_claim = "SubjectNameID";
  std::filesystem::path ca_file;  ///< empty: the system's certificate authorities
  std::string proxy;              ///< "HOST:PORT" of an HTTP proxy; empty: direct connections
  Millis timeout{10'000};
  bool operator==(const OidcSettings&) const = default;
};

/// Leaves `oidc` empty if the file has no such table.
void read_oidc(TableReader& reader, std::optional<OidcSettings>& oidc);
/// Writes a table, so it must follow the file's top-level keys.
void write_oidc(TomlWriter& out, const std::optional<OidcSettings>& oidc);

}  // namespace vigie::settings
