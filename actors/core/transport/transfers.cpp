#include "actors/core/transport/transfers.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/base/assert.hpp"

namespace vigie::transport {

void TransferSender::push(std::string transfer) {
  VIGIE_ASSERT(!transfer.empty() && transfer.size() <= transfer_bytes_max);
  held_bytes_ += transfer.size();
  unsent_bytes_ += transfer.size();
  transfers_.push_back(std::move(transfer));
}

void TransferSender::clear() {
  oldest_ = end();
  transfers_.clear();
  held_bytes_ = 0;
  confirmed_ = {oldest_, 0};
  rewind();
}

std::size_t TransferSender::next_size(std::size_t bytes_max) const {
  return std::min(bytes_max, transfer(cursor_.transfer).size() - cursor_.offset);
}

Piece TransferSender::take(Lane lane, std::size_t bytes_max, std::uint64_t sent) {
  const std::string& whole = transfer(cursor_.transfer);
  Piece piece{lane, cursor_, static_cast<std::uint32_t>(whole.size()), oldest_,
              whole.substr(cursor_.offset, bytes_max)};
  cursor_.offset += static_cast<std::uint32_t>(piece.bytes.size());
  if (cursor_.offset == whole.size()) cursor_ = {cursor_.transfer + 1, 0};
  unsent_bytes_ -= piece.bytes.size();
  in_flight_.push_back({sent, cursor_});
  return piece;
}

bool TransferSender::confirm(Position position, std::uint64_t seen) {
  position = std::max(position, Position{oldest_, 0});
  const bool exists = position.transfer < end()
                          ? position.offset < transfer(position.transfer).size()
                          : position == Position{end(), 0};
  if (!exists) return false;
  for (; !in_flight_.empty() && in_flight_.front().sent <= seen; in_flight_.pop_front()) {
    due_ = std::max(due_, in_flight_.front().end);
  }
  for (; oldest_ < position.transfer; ++oldest_) {
    held_bytes_ -= transfers_.front().size();
    transfers_.pop_front();
  }
  const bool is_progress = position > confirmed_;
  confirmed_ = position;
  if (position < due_ || position > cursor_) rewind();
  return is_progress;
}

void TransferSender::rewind() {
  in_flight_.clear();
  due_ = cursor_ = confirmed_;
  unsent_bytes_ = held_bytes_ - confirmed_.offset;
}

std::optional<std::string> TransferReceiver::take(const Piece& piece) {
  if (piece.oldest > transfer_) {
    transfer_ = piece.oldest;
    drop_partial();
  }
  const std::size_t end = piece.at.offset + piece.bytes.size();
  const bool extends =
      piece.at.transfer == transfer_ && piece.at.offset <= partial_.size() && end > partial_.size();
  if (!extends || end > piece.size || piece.size > transfer_bytes_max) return std::nullopt;
  partial_.append(piece.bytes, partial_.size() - piece.at.offset);
  if (end < piece.size) return std::nullopt;
  ++transfer_;
  return std::exchange(partial_, {});
}

}  // namespace vigie::transport
