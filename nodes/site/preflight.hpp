// What a node needs from its machine. It is checked before the journal is opened, so a node that
// waits for a VPN can retry cheaply, and does not join the federation only to leave it again.
#pragma once

#include <cstdint>

#include "config/settings/settings.hpp"
#include "messages/types/result.hpp"

namespace vigie::site {

/// @errors Errc::unreachable, with the setting and its address: the machine does not have that
/// address, at least not yet. Any other problem with an address is reported by its listener.
Result<void> check_listen_addresses(const settings::SiteSettings& settings);

/// Logs a warning if `limit` open files are too few for connections to and from every hospital.
/// @errors Errc::bad_configuration: they are too few even for the listeners.
Result<void> check_open_files(const settings::SiteSettings& settings, std::uint64_t limit);

/// This process's soft limit.
std::uint64_t open_files_limit();

}  // namespace vigie::site
