// A connection to a hospital on which the node has hung up. The listener sees the end of the stream
// and can serve another centre, but may first reject a message that it has already acknowledged.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "messages/hl7/syntax/mllp.hpp"
#include "nodes/mllp/loop.hpp"
#include "nodes/mllp/stream.hpp"

namespace vigie::door {

class HalfClosed {
 public:
  using OnFrame = std::function<void(const std::string&)>;

  /// Ends the stream's output, and reads until the hospital closes too.
  /// @param stream Not watched by `loop`. @param reader May hold the start of a frame.
  HalfClosed(Loop& loop, std::unique_ptr<Stream> stream, hl7::MllpReader reader, OnFrame on_frame);
  ~HalfClosed() { loop_.unwatch(watch_); }
  HalfClosed(const HalfClosed&) = delete;
  HalfClosed& operator=(const HalfClosed&) = delete;

  bool has_ended() const { return !stream_; }

 private:
  void read();

  Loop& loop_;
  std::unique_ptr<Stream> stream_;
  hl7::MllpReader reader_;
  OnFrame on_frame_;
  WatchId watch_ = 0;
};

}  // namespace vigie::door
