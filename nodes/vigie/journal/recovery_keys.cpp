#include "nodes/vigie/journal/recovery_keys.hpp"

#include "nodes/link/curve.hpp"
#include "nodes/vigie/journal/single_node_recovery.hpp"

namespace vigie::cli {
namespace {

constexpr const char* changed_keys_page = "ops/docs/runbook-backup.md#if-a-key-has-changed";

std::string quoted_key(const PublicKey& key) { return "'" + link::to_z85(key) + "'"; }

Error revoked_node_key(const std::string& source, const CentreKey& own) {
  return {Errc::bad_configuration,
          "nothing was changed: the key in " + source + ", " + quoted_key(own.key) +
              ", is revoked or is not " + own.site +
              "'s, so the other centres would refuse this node.\n  Put the centre's current key in "
              "its key_file, or a new one (vigie key new), and run this again.\n  See " +
              changed_keys_page};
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
