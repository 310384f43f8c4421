// pacs.toml: the settings of vigie-pacs. config/samples/pacs.toml describes every key.
// It is a module of its own, so that nodes and the command line do not link the gateway's code.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/client_file.hpp"
#include "config/settings/values.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/pacs_policy.hpp"

namespace vigie::settings {

/// A PACS that is searched by C-FIND.
struct DicomPeer {
  Endpoint address;
  bool has_tls = true;
  std::string called_ae = {}, calling_ae = "VIGIE";
};

struct PacsAccess {
  std::string url;  ///< the DICOMweb root, without a final slash; empty with `dicom`
  std::filesystem::path ca_file;
  std::string user;                   ///< empty: `secret_file` holds a bearer token
  std::filesystem::path secret_file;  ///< empty: no authentication
  Millis timeout = 10_s;
  std::filesystem::path certificate_file = {}, certificate_key_file = {};  ///< PEM; both or neither
  /// OAuth client credentials, unless `token_url` is empty. `secret_file` holds the client's
  /// secret.
  std::string token_url = {}, client_id = {}, scope = {};
  std::optional<DicomPeer> dicom = {};
  std::string proxy = {};  ///< "HOST:PORT" of an HTTP proxy; empty: direct connections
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
