#include "nodes/site/preflight.hpp"

#include <netdb.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cerrno>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "config/settings/directory_check.hpp"
#include "config/settings/directory_file.hpp"
#include "config/zones/zones.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::site {
namespace {

/// Binds a socket to a port of the kernel's choice, without listening.
bool is_address_missing(const std::string& host) {
  addrinfo hints{};
  hints.ai_flags = AI_NUMERICHOST;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* address = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &hints, &address) != 0) return false;
  const int fd = ::socket(address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const bool is_missing = fd >= 0 && ::bind(fd, address->ai_addr, address->ai_addrlen) != 0 &&
                          (errno == EADDRNOTAVAIL || errno == ENODEV);
  if (fd >= 0) ::close(fd);
  ::freeaddrinfo(address);
  return is_missing;
}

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

Result<void> check_listen_addresses(const settings::SiteSettings& settings) {
  std::vector<std::pair<std::string, settings::Endpoint>> listeners = {
      {"client_listen", settings.client_listen},
      {"peer_listen", settings.peer_listen},
      {"http_listen", settings.http_listen}};
  if (settings.ready_listen) listeners.emplace_back("ready_listen", *settings.ready_listen);
  for (const settings::FeedSettings& feed : settings.feeds) {
    if (!hospital::may_listen(feed, settings.site)) continue;
    listeners.emplace_back("feed " + feed.name, feed.listen);
  }
  std::set<std::string> checked;
  for (const auto& [name, endpoint] : listeners) {
    if (!checked.insert(endpoint.host).second || !is_address_missing(endpoint.host)) continue;
    return Error{Errc::unreachable, name + ": cannot listen on " + settings::text_of(endpoint) +
                                        ": this machine does not have that address"};
  }
  return {};
}

Result<void> check_open_files(const settings::SiteSettings& settings, std::uint64_t limit) {
  constexpr std::uint64_t to_start = 64;  // the journal, ZeroMQ and HTTP
  constexpr std::uint64_t for_clients = 512;
  std::set<settings::Endpoint> listeners;
  std::uint64_t connections = 0;
  for (const settings::FeedSettings& feed : settings.feeds) {
    if (!hospital::may_listen(feed, settings.site)) continue;
    listeners.insert(feed.listen);
    connections += feed.results ? 2 : 1;
  }
  const std::uint64_t needed = to_start + listeners.size();
  const std::uint64_t advised = needed + connections + for_clients;
  const std::string advice = "raise it to at least " + std::to_string(advised) +
                             " (LimitNOFILE in the unit, or ulimit -n)";
  if (limit < needed) {
    return Error{Errc::bad_configuration,
                 "the limit of " + std::to_string(limit) + " open files is too low for " +
                     std::to_string(listeners.size()) + " hospital listeners: " + advice};
  }
  if (limit < advised) {
    telemetry::log_warning("open_files_limit_low", {{"limit", limit}, {"advice", advice}});
  }
  return {};
}

std::uint64_t open_files_limit() {
  rlimit files{};
  return ::getrlimit(RLIMIT_NOFILE, &files) == 0 ? files.rlim_cur : RLIM_INFINITY;
}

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
