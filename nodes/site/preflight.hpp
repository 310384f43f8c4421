// What a node needs from its machine. It is checked before the journal is opened, so a node that
// waits for a VPN can retry cheaply, and does not join the federation only to leave it again.
#pragma once

#include <cstdint>

#include "config/settings/settings.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"

namespace vigie::site {

/// @errors Errc::unreachable, with the setting and its address: the machine does not have that
/// address, at least not yet. Any other problem with an address is reported by its listener.
Result<void> check_listen_addresses(const settings::SiteSettings& settings);

/// Logs a warning if `limit` open files are too few for connections to and from every hospital.
/// @errors Errc::bad_configuration: they are too few even for the listeners.
Result<void> check_open_files(const settings::SiteSettings& settings, std::uint64_t limit);

/// This process's soft limit.
std::uint64_t open_files_limit();

/// Reads and checks the directory file that a node proposes at a federation's very first start.
/// Empty if the settings name none.
/// @errors Errc::not_found, Errc::bad_configuration.
Result<Directory> load_founding(const settings::SiteSettings& settings, UtcTime now);

/// Refuses a directory without an administrator's key: it could never be changed again.
Result<void> may_found(const settings::SiteSettings& settings, const Directory& founding);

}  // namespace vigie::site
