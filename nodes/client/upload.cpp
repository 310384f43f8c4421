#include "nodes/client/upload.hpp"

#include <algorithm>

namespace vigie::client {

UploadPart Upload::resume() {
  state_ = State::asking;
  sent_ = acknowledged_ = 0;
  return {id_, static_cast<std::uint32_t>(frame_.size()), 0, {}};
}

void Upload::acknowledge(std::size_t received) {
  if (state_ == State::paused) return;
  state_ = State::sending;
  acknowledged_ = std::max(acknowledged_, std::min(received, frame_.size()));
  sent_ = std::max(sent_, acknowledged_);
}

std::optional<UploadPart> Upload::next() {
  const bool has_room = sent_ - acknowledged_ < window_bytes;
  if (state_ != State::sending || sent_ == frame_.size() || !has_room) return std::nullopt;
  UploadPart part{id_, static_cast<std::uint32_t>(frame_.size()), static_cast<std::uint32_t>(sent_),
                  frame_.substr(sent_, limits::upload_part_bytes)};
  sent_ += part.bytes.size();
  return part;
}

}  // namespace vigie::client
