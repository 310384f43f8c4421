// The listener's MLLP framing.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/syntax/mllp.hpp"
#include "nodes/hospital/intake/feed_intake.hpp"

namespace vigie::door {

/// Splits a hospital's byte stream into messages. If a message is too long, only its beginning is
/// kept, so that it can be refused by its id and the sender's queue can move on.
/// One per connection.
class FrameReader {
 public:
  /// Takes the next bytes, in any cut, and appends each frame that ends in them.
  void feed(std::string_view bytes, std::vector<hospital::Frame>& frames);

  /// The sender owes the rest of a frame.
  bool in_frame() const { return skipping_ || reader_.in_frame(); }
  /// Of one that is too long.
  bool is_skipping() const { return skipping_; }
  const std::string& beginning() const { return beginning_; }
  std::size_t held_bytes() const { return reader_.held_bytes() + beginning_.size(); }
  /// Bytes seen outside frames so far.
  std::size_t skipped_bytes() const { return reader_.skipped_bytes(); }

 private:
  void take(std::string_view piece, std::vector<hospital::Frame>& frames);
  void note_beginning(std::string_view piece);

  hl7::MllpReader reader_;
  std::string beginning_;  ///< of the frame that is being read
  bool skipping_ = false;
};

}  // namespace vigie::door
