// Splits a frame that holds a large directory into parts, and sends them under a window, so that
// heartbeats and lease renewals still get through on a slow link (decision 6). Pure.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "messages/types/base/limits.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::client {

class Upload {
 public:
  /// At most this many bytes are unacknowledged.
  static constexpr std::size_t window_bytes = 8 * limits::upload_part_bytes;

  /// Begins paused. @param id Chosen at random.
  Upload(std::uint64_t id, std::string frame) : id_(id), frame_(std::move(frame)) {}

  std::uint64_t id() const { return id_; }
  /// Starts or resumes. @return The part to send, which asks the node how much it holds.
  UploadPart resume();
  /// Sends nothing more until resume(): the connection is lost, or the node refused a part.
  void pause() { state_ = State::paused; }
  bool is_paused() const { return state_ == State::paused; }
  /// @param received From an UploadAck without an error.
  void acknowledge(std::size_t received);
  /// The next part, if the window has room for it.
  std::optional<UploadPart> next();

 private:
  enum class State { paused, asking, sending };

  std::uint64_t id_;
  std::string frame_;
  State state_ = State::paused;
  std::size_t sent_ = 0, acknowledged_ = 0;
};

}  // namespace vigie::client
