// Reassembles the large directories that administrators upload in parts (decision 6). An upload
// belongs to a key, not to a connection, so a client that reconnects continues where it stopped.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "messages/types/protocol/wire.hpp"

namespace vigie::actors {

class Uploads {
 public:
  static constexpr std::size_t count_max = 4;
  /// An upload that receives no part for this long is dropped.
  static constexpr Millis idle_max = 5_min;

  struct Outcome {
    UploadAck ack;
    std::optional<ClientRequest> request;  ///< the frame is complete: handle this
  };
  /// @param key The sender's, in `directory`; nullptr if it is not valid.
  Outcome take(BootTime now, const Directory& directory, const Key* key, const UploadPart& part);
  void expire(BootTime now);

 private:
  struct Buffer {
    std::uint32_t size = 0;
    std::string bytes;
    BootTime active_at;
  };
  /// The upload that `part` belongs to or starts; nullptr if there is none, or no room for it.
  Buffer* buffer_for(BootTime now, KeyId key, const UploadPart& part);

  std::map<std::pair<KeyId, std::uint64_t>, Buffer> buffers_;
};

}  // namespace vigie::actors
