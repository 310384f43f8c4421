// Which certificates of hospitals' feeds end soon: for whoever starts or looks after a centre.
#pragma once

#include <string>
#include <vector>

#include "config/settings/feed_settings.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::settings {

struct Expiry {
  std::string words;  ///< expiry_warning()
  bool has_ended = false;
};
/// Of all that `feeds` name, each file once.
std::vector<Expiry> expiries(const std::vector<FeedSettings>& feeds, UtcTime now);

}  // namespace vigie::settings
