#include "nodes/mllp/frame_reader.hpp"

#include <algorithm>
#include <utility>

namespace vigie::door {
namespace {

constexpr char frame_start = '\x0B';
constexpr char frame_end = '\x1C';
constexpr std::size_t beginning_bytes_max = 4096;  // more than any MSH

}  // namespace

void FrameReader::feed(std::string_view bytes, std::vector<hospital::Frame>& frames) {
  // Piece by piece, none of which goes beyond an end: where a frame is too long, it is known which.
  while (!bytes.empty()) {
    const std::size_t end = bytes.find(frame_end);
    const bool ends = end != std::string_view::npos;
    const std::string_view piece = bytes.substr(0, ends ? end + 1 : bytes.size());
    bytes.remove_prefix(piece.size());
    if (!skipping_) take(piece, frames);
    if (!skipping_ || !ends) continue;
    frames.push_back({std::exchange(beginning_, {}), true});
    skipping_ = false;
  }
}

void FrameReader::take(std::string_view piece, std::vector<hospital::Frame>& frames) {
  note_beginning(piece);
  std::vector<std::string> finished;
  skipping_ = !reader_.feed(piece, finished);
  for (std::string& content : finished) frames.push_back({std::move(content), false});
}

void FrameReader::note_beginning(std::string_view piece) {
  if (!reader_.in_frame()) {
    beginning_.clear();
    piece.remove_prefix(std::min(piece.find(frame_start), piece.size() - 1) + 1);
  }
  beginning_ += piece.substr(0, beginning_bytes_max - beginning_.size());
}

}  // namespace vigie::door
