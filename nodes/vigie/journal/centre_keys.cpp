#include "nodes/vigie/journal/centre_keys.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "nodes/link/curve.hpp"
#include "nodes/vigie/journal/single_node_recovery.hpp"

namespace vigie::cli {
namespace {

constexpr const char* changed_keys_page = "ops/docs/runbook-backup.md#if-a-key-has-changed";

std::string quoted_key(const PublicKey& key) { return "'" + link::to_z85(key) + "'"; }

Error revoked_node_key(const std::string& source, const CentreKey& own) {
  return {Errc::bad_configuration,
          fmt::format("nothing was changed: the key in {}, {}, is revoked or is not {}'s, so the "
                      "other centres would refuse this node.\n  Put the centre's current key in "
                      "its key_file, or a new one (vigie key new), and run this again.\n  See {}",
                      source, quoted_key(own.key), own.site, changed_keys_page)};
}

void check_peer_key(const Directory& directory, const CentreKey& peer, RecoveryKeys& out) {
  const Site* site = directory.site_named(peer.site);
  if (!site || site->membership == Membership::removed) return;
  const KeyStanding standing = standing_of(directory, peer);
  if (standing == KeyStanding::valid) return;
  out.warnings.push_back(
      "site.toml lists " + quoted_key(peer.key) + " for " + peer.site + ", which the journal " +
      (standing == KeyStanding::revoked ? "has revoked" : "does not know") + ". " + peer.site +
      " cannot rejoin with that key as it is; see " + changed_keys_page);
}

}  // namespace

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

Result<SignerVerdict> check_signer(const std::optional<PublicKey>& signer,
                                   const SignerPolicy& policy) {
  const auto unverified = [&](const std::string& why) -> Result<SignerVerdict> {
    if (policy.is_required) return Error{Errc::unauthorised, why + ". Nothing was restored"};
    return SignerVerdict{false, why};
  };
  if (!signer) {
    return unverified(
        "the backup is not signed, so anyone who knows the backup public key could have made it");
  }
  const std::string key = quoted_key(*signer);
  if (policy.trusted.empty()) {
    return unverified("the backup is signed by " + key +
                      ", but that key was not checked: pass --for, --signer or -C");
  }
  const auto known = std::ranges::find(policy.trusted, *signer, &CentreKey::key);
  if (known == policy.trusted.end()) {
    return Error{Errc::unauthorised,
                 "the backup is signed by an unknown key, " + key + ", which is not in " +
                     policy.source +
                     ". Nothing was restored. If your own records show that a centre had this key, "
                     "pass it with --signer. Otherwise the file is not your backup"};
  }
  const std::string who = known->site.empty() ? key : known->site;
  return SignerVerdict{true, "Signed by " + who + " (key from " + policy.source + ")."};
}

Result<RecoveryKeys> check_recovery_keys(const Directory& directory, const std::string& site,
                                         const LocalKeys& local) {
  RecoveryKeys out{local.wanted, {}};
  for (const CentreKey& listed : local.listed) {
    if (listed.site != site) check_peer_key(directory, listed, out);
  }
  if (local.listed.empty() && !local.wanted) {
    out.warnings.emplace_back(
        "the node's key was not checked, because no valid site.toml was found. Pass --for");
    return out;
  }
  const CentreKey own{site, local.wanted ? *local.wanted : local.listed.front().key};
  const KeyStanding standing = standing_of(directory, own);
  if (standing == KeyStanding::revoked) {
    return revoked_node_key(local.wanted ? "--node-key" : local.key_file, own);
  }
  if (!local.listed.empty() && local.listed.front().key != own.key) {
    out.warnings.push_back(local.key_file +
                           " does not contain the key of --node-key. Replace it before you start "
                           "the node");
  }
  if (local.wanted || standing == KeyStanding::valid) return out;
  const std::string unknown = "the journal does not know the key in " + local.key_file;
  if (other_centres(directory, site).empty()) {  // an only centre cannot rejoin
    out.warnings.push_back(unknown +
                           ". Once the node runs, register it: vigie key rotate 'public = \"" +
                           link::to_z85(own.key) + "\"' --of " + site);
    return out;
  }
  out.new_key = own.key;
  out.warnings.push_back(unknown + ". It will replace " + site + "'s earlier keys");
  return out;
}

}  // namespace vigie::cli
