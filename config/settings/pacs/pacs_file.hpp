// pacs.toml: the settings of vigie-pacs. config/samples/pacs.toml describes every key.
// It is a module of its own, so that nodes and the command line do not link the gateway's code.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/client_file.hpp"
#include "config/settings/values.hpp"
#include "messages/types/node/pacs_policy.hpp"
#include "messages/types/result.hpp"

namespace vigie::settings {

struct PacsAccess {
  std::string url;  ///< the DICOMweb root, without a final slash
  std::filesystem::path ca_file;
  std::string user;                   ///< empty: `secret_file` holds a bearer token
  std::filesystem::path secret_file;  ///< empty: no authentication
  Millis timeout = 10_s;
};

struct PacsSettings {
  std::string name;
  PacsAccess access;
  imaging::Policy policy;
};

struct GatewaySettings {
  ClientSettings client;
  std::optional<Endpoint> http_listen;
  std::string log_format = "text";
  std::vector<PacsSettings> servers;
};

/// @errors As load_site().
Result<GatewaySettings> load_gateway(const std::filesystem::path& path);

/// A password or token: the file's only line. @errors Errc::bad_configuration, naming the file.
Result<std::string> read_pacs_secret(const std::filesystem::path& file);

}  // namespace vigie::settings
