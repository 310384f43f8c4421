#include "nodes/site/founding.hpp"

#include "config/settings/directory_check.hpp"
#include "config/settings/directory_file.hpp"
#include "config/zones/zones.hpp"

namespace vigie::site {
namespace {

/// A node proposes with a key of the directory, but the file may list it only with its centre.
void add_node_keys(Directory& founding) {
  if (founding.keys.empty()) return;  // such a node waits for its peers' directory
  for (const ::vigie::Site& site : founding.sites) {
    if (site.node_key == PublicKey{} || founding.key_with(site.node_key)) continue;
    founding.keys.push_back({next(founding.keys.back().id), site.node_key, {}, site.id});
  }
}

/// Otherwise a founding learner would count as a voter, and `vigie site promote` would refuse it.
void mark_learners(Directory& founding, const settings::SiteSettings& settings) {
  for (::vigie::Site& site : founding.sites) {
    bool is_learner = site.id == settings.id && !settings.voter;
    for (const settings::Peer& peer : settings.peers)
      is_learner |= peer.id == site.id && !peer.voter;
    if (is_learner) site.membership = Membership::learner;
  }
}

}  // namespace

Result<Directory> load_founding(const settings::SiteSettings& settings, UtcTime now) {
  if (settings.directory_file.empty()) return Directory{};
  auto directory = settings::load_directory(settings.directory_file);
  if (!directory) return directory.error();
  // Only a check, so that the operator sees the error. The proposal is expanded when it is made.
  Directory expanded = *directory;
  if (const auto done = zones::expand_calendars(expanded, now); !done) {
    return Error{Errc::bad_configuration,
                 settings.directory_file.string() + ": " + done.error().what};
  }
  add_node_keys(*directory);
  mark_learners(*directory, settings);
  return directory;
}

Result<void> may_found(const settings::SiteSettings& settings, const Directory& founding) {
  if (founding.keys.empty() || settings::has_administrator(founding, {})) return {};
  return Error{Errc::bad_configuration,
               settings.directory_file.string() +
                   ": no administrator has a key in it, so the federation's directory could never "
                   "be changed. Run 'vigie key new' on the administrator's machine. Then add a "
                   "[[person]] with the role administrator, and a [[key]] with the public key "
                   "that the command printed."};
}

}  // namespace vigie::site
