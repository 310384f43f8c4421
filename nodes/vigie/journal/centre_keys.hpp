// The centres' keys as the operator's own files list them. `backup` signs with the node's key,
// `restore` checks the signer against these files, and `recover` compares them with the journal.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/settings.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/result.hpp"

namespace vigie::cli {

/// Where the package expects a node's settings.
inline constexpr const char* packaged_site_file = "/etc/vigie/site.toml";

struct CentreKey {
  std::string site;  ///< empty for a key from the command line
  PublicKey key{};
};

/// Reads an argument that is a public key, or a file that contains one.
/// @errors Errc::bad_value: neither; names `flag`. As link::read_public_key_file().
Result<PublicKey> public_key_argument(const std::string& flag, const std::string& typed);

/// The valid settings whose `data_dir` is `data`: `site.toml` beside it, or the packaged file.
std::optional<settings::SiteSettings> settings_of_data(const std::filesystem::path& data);

/// The node's own key first, then its peers'. @errors as link::read_public_key_file().
Result<std::vector<CentreKey>> keys_in(const settings::SiteSettings& site);

/// How a directory treats a centre that presents a key.
enum class KeyStanding : std::uint8_t { valid, revoked, unknown };
/// Another owner's key counts as revoked: the centre can never use it.
KeyStanding standing_of(const Directory& directory, const CentreKey& presented);

}  // namespace vigie::cli
