// The TLS certificates of the hospitals' feeds. They are reloaded when their files change, and the
// log warns before they expire. This reads the disk, so it never runs on the listener's thread.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "config/settings/feed_settings.hpp"
#include "config/settings/named_files.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"
#include "nodes/mllp/stream.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::door {

/// For a feed's listener, and for its connection to the results address. Null: plain text.
struct FeedCertificates {
  std::shared_ptr<TlsContext> heard, told;
};

class Certificates {
 public:
  using Renewed = std::function<void(const std::string& feed, FeedCertificates)>;

  explicit Certificates(telemetry::DoorMetrics& metrics) : metrics_(metrics) {}

  /// Feeds with the same files share their TLS contexts, which are slow to build.
  /// @errors Errc::bad_configuration: which file, and why.
  Result<FeedCertificates> open(const settings::FeedSettings& feed);
  /// Reloads the feeds whose files have changed, or all feeds if `is_asked`. If one of a feed's
  /// files is unusable, the feed keeps all its previous ones and the log says why. Once a day it
  /// logs the certificates that expire soon.
  void reload_changed(UtcTime now, bool is_asked, const Renewed& renewed);

 private:
  /// The five file names, and whether each direction is encrypted.
  using Use = std::tuple<std::vector<std::filesystem::path>, bool, bool>;
  struct Loaded {
    settings::Certificate certificate;
    telemetry::Labelled<telemetry::Gauge>* expiry = nullptr;
  };
  struct Watched {
    settings::FeedSettings feed;  ///< the first of `feeds`
    std::vector<std::string> feeds = {};
    std::string state = {};  ///< of the files, when they were read
    FeedCertificates contexts = {};
    std::vector<Loaded> in_use = {};
  };
  Result<void> read(Watched& watched);
  static void set_gauges(const Watched& watched, const std::string& feed);
  void warn(UtcTime now) const;

  telemetry::DoorMetrics& metrics_;
  std::map<Use, Watched> watched_;
  UtcTime warned_;
};

}  // namespace vigie::door
