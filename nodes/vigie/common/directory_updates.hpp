// Keeps a console's directory equal to the federation's, so that it knows the people and hospitals
// that were added after the file beside its client file was written. It never blocks.
#pragma once

#include "nodes/client/directory_parts.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

class DirectoryUpdates {
 public:
  /// Asks the node if that is due, and later replaces `place.directory`. After a failure the
  /// directory stays as it is until the next attempt. A place without one gets none.
  void poll(client::Client& client, Place& place);
  /// The next poll() asks, or the first after the download that is under way.
  void expire() { due_ = {}; }
  bool is_downloading() const { return is_downloading_; }

 private:
  void ask(client::Client& client, Place& place);
  /// @return Whether more parts are needed.
  bool take(const QueryReply& reply, Place& place);

  client::DirectoryParts parts_;
  std::string content_;  ///< of the last whole download
  BootTime due_;
  bool is_downloading_ = false;
};

}  // namespace vigie::cli
