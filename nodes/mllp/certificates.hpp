// The certificates of hospitals' feeds, as long as the node works: read again once their files
// change, told of before they end. One thread's, which may wait for disks: never the door's own.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "config/settings/feed_settings.hpp"
#include "config/settings/named_files.hpp"
#include "messages/types/result.hpp"
#include "messages/types/time.hpp"
#include "nodes/mllp/stream.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::door {

/// Of one feed: where it is heard, and where its reports go. Null: in plain text.
struct FeedCertificates {
  std::shared_ptr<TlsContext> heard, told;
};

class Certificates {
 public:
  using Renewed = std::function<void(const std::string& feed, FeedCertificates)>;

  explicit Certificates(telemetry::DoorMetrics& metrics) : metrics_(metrics) {}

  /// For a feed that begins to work. @errors Errc::bad_configuration: which file, and why.
  Result<FeedCertificates> open(const settings::FeedSettings& feed);
  /// Reads the files of each feed again of which one has changed since it was read, or all
  /// (`is_asked`), and hands on what they hold. A feed's files count together: while one of them
  /// does not fit, all that it had stays, and the log says why. Once a day the log says which
  /// certificates end soon.
  void look(UtcTime now, bool is_asked, const Renewed& renewed);

 private:
  struct Watched {
    settings::FeedSettings feed;
    std::string state;                          ///< of its files, when they were read
    std::vector<settings::Certificate> in_use;  ///< whatever its files have become since
  };
  Result<FeedCertificates> read(Watched& watched);
  void warn(UtcTime now) const;

  telemetry::DoorMetrics& metrics_;
  std::vector<Watched> watched_;
  UtcTime warned_;
};

}  // namespace vigie::door
