// Whom this node's link speaks with: the other sites, by the directory or by the site's own file,
// and the keys that may connect.
#pragma once

#include <memory>
#include <vector>

#include "actors/host/host.hpp"
#include "config/settings/settings.hpp"
#include "nodes/link/link.hpp"

namespace vigie::site {

/// The sites that the site's own file names.
std::vector<link::PeerAddress> founding_peers(const settings::SiteSettings& s);

/// Where the sites that `host` speaks with are reached: the directory's word comes before the
/// site's own file, so that no running node needs another file when a site comes, or changes its
/// key: while it may have either of two it is there twice.
std::vector<link::PeerAddress> peers_of(const actors::Host& host, const settings::SiteSettings& s);

/// Adds to `peers` what the site's own file says of the same sites, unless `directory` has revoked
/// that key. A node that is catching up applies old directories first; without this it would drop
/// a peer whose key or address has changed since, and never receive the entry that changes it.
void add_configured_peers(std::vector<link::PeerAddress>& peers,
                          const std::vector<link::PeerAddress>& configured,
                          const Directory& directory);

/// The keys of `nodes` and of whoever stands in `directory`, as they are at `now`: one that has
/// ended is turned away as a revoked one is, and one that has not begun as one that nobody knows.
/// @param shell If given, each key is judged at its Shell::key_time().
std::shared_ptr<const link::AllowList> allow_list(const std::vector<link::PeerAddress>& nodes,
                                                  const Directory& directory, UtcTime now,
                                                  const actors::Shell* shell = nullptr);

}  // namespace vigie::site
