#include "nodes/vigie/journal/centre_keys.hpp"

#include "config/settings/values.hpp"
#include "nodes/link/curve.hpp"

namespace vigie::cli {

Result<PublicKey> public_key_argument(const std::string& flag, const std::string& typed) {
  if (const auto key = settings::parse_public_key(typed)) return *key;
  auto read = link::read_public_key_file(typed);
  if (read || read.error().code != Errc::not_found) return read;
  return bad_value(flag + ' ' + typed +
                   ": expected a public key (40 characters, in single quotes) or a file that "
                   "contains one");
}

std::optional<settings::SiteSettings> settings_of_data(const std::filesystem::path& data) {
  for (const std::filesystem::path& file :
       {data.parent_path() / "site.toml", std::filesystem::path(packaged_site_file)}) {
    auto site = settings::load_site(file);
    std::error_code missing;
    if (site && std::filesystem::equivalent(site->data_dir, data, missing)) return std::move(*site);
  }
  return std::nullopt;
}

Result<std::vector<CentreKey>> keys_in(const settings::SiteSettings& site) {
  const auto own = link::read_public_key_file(site.key_file.string());
  if (!own) return own.error();
  std::vector<CentreKey> keys{{site.site, *own}};
  for (const settings::Peer& peer : site.peers) keys.push_back({peer.site, peer.key});
  return keys;
}

KeyStanding standing_of(const Directory& directory, const CentreKey& presented) {
  const Key* key = directory.key_with(presented.key);
  if (!key) return KeyStanding::unknown;
  const Site* site = directory.site_named(presented.site);
  const bool is_valid = site && key->node == site->id && !key->revoked;
  return is_valid ? KeyStanding::valid : KeyStanding::revoked;
}

}  // namespace vigie::cli
