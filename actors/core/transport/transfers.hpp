// The two ends of one lane. The sender cuts each transfer into pieces and keeps it until the
// receiver has confirmed all of it. After a loss it continues from the first missing byte.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>

#include "messages/types/node/transport.hpp"

namespace vigie::transport {

class TransferSender {
 public:
  void push(std::string transfer);
  /// Abandons all transfers.
  void clear();

  bool is_empty() const { return transfers_.empty(); }
  /// Of all transfers that are not wholly confirmed.
  std::size_t held_bytes() const { return held_bytes_; }
  std::size_t unsent_bytes() const { return unsent_bytes_; }

  /// The size of the piece that take() would return.
  std::size_t next_size(std::size_t bytes_max) const;
  /// The next piece. Requires unsent_bytes() > 0.
  /// @param sent The window's count of sent bytes, including this piece.
  Piece take(Lane lane, std::size_t bytes_max, std::uint64_t sent);
  /// The receiver expects `position` next, having seen the window's count `seen`.
  /// @return true: more was confirmed than before.
  bool confirm(Position position, std::uint64_t seen);
  /// Sends everything that is not confirmed again.
  void rewind();

 private:
  struct InFlight {
    std::uint64_t sent;
    Position end;
  };
  const std::string& transfer(std::uint32_t number) const { return transfers_[number - oldest_]; }
  std::uint32_t end() const { return oldest_ + static_cast<std::uint32_t>(transfers_.size()); }

  std::deque<std::string> transfers_;
  std::uint32_t oldest_ = 0;  ///< the number of transfers_.front()
  Position confirmed_;
  Position due_;  ///< everything before it has arrived or is lost
  Position cursor_;
  std::deque<InFlight> in_flight_;
  std::size_t held_bytes_ = 0;
  std::size_t unsent_bytes_ = 0;
};

class TransferReceiver {
 public:
  /// Pieces that leave a gap or repeat known bytes are ignored.
  /// @return the transfer that `piece` completes, at most once.
  std::optional<std::string> take(const Piece& piece);
  Position position() const { return {transfer_, static_cast<std::uint32_t>(partial_.size())}; }
  bool has_partial() const { return !partial_.empty(); }
  /// Frees a transfer that its sender has abandoned.
  void drop_partial() { std::string().swap(partial_); }

 private:
  std::uint32_t transfer_ = 0;
  std::string partial_;
};

}  // namespace vigie::transport
