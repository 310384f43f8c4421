// The directory file that a node proposes at a federation's very first start.
#pragma once

#include "config/settings/settings.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/result.hpp"

namespace vigie::site {

/// Reads and checks the file that the settings name. Empty if they name none.
/// @errors Errc::not_found, Errc::bad_configuration.
Result<Directory> load_founding(const settings::SiteSettings& settings, UtcTime now);

/// Refuses a directory without an administrator's key: it could never be changed again.
Result<void> may_found(const settings::SiteSettings& settings, const Directory& founding);

}  // namespace vigie::site
