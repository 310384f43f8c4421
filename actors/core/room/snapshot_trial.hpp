// Loads a snapshot while it is being written, as a restart would, and discards the room. The disk
// thread replaces the stored snapshot only by one that has loaded, so a value that the writer
// accepts and the reader refuses cannot keep a node from starting.
//
// Exams, orders and memos are dropped as soon as they are decoded and counted in the digest. A
// trial therefore needs little memory, and frees no large room in one pause.
#pragma once

#include <memory>
#include <string_view>

#include "actors/core/room/room.hpp"

namespace vigie::room {

class SnapshotTrial {
 public:
  SnapshotTrial() { loader_->is_trial_ = true; }

  void feed(std::string_view chunk) {
    if (result_) result_ = loader_->feed(chunk);
  }
  /// After the last chunk; may be repeated. @errors Errc::corrupt: names the part that did not
  /// load.
  const Result<void>& finish() {
    if (loader_ && result_) {
      if (const auto room = loader_->finish(); !room) result_ = room.error();
    }
    loader_.reset();
    return result_;
  }

 private:
  std::unique_ptr<SnapshotLoader> loader_ = std::make_unique<SnapshotLoader>();
  Result<void> result_;
};

}  // namespace vigie::room
