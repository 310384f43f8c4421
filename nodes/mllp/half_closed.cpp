#include "nodes/mllp/half_closed.hpp"

#include <sys/epoll.h>

#include <cstdint>
#include <utility>
#include <vector>

namespace vigie::door {

HalfClosed::HalfClosed(Loop& loop, std::unique_ptr<Stream> stream, hl7::MllpReader reader,
                       OnFrame on_frame)
    : loop_(loop),
      stream_(std::move(stream)),
      reader_(std::move(reader)),
      on_frame_(std::move(on_frame)) {
  stream_->end_output();
  watch_ = loop_.watch(stream_->fd(), EPOLLIN, [this](std::uint32_t) { read(); });
}

void HalfClosed::read() {
  std::string bytes;
  const bool is_up = stream_->read(bytes);
  std::vector<std::string> frames;
  const bool is_sound = static_cast<bool>(reader_.feed(bytes, frames));
  for (const std::string& frame : frames) on_frame_(frame);
  if (is_up && is_sound) return;
  loop_.unwatch(std::exchange(watch_, 0));
  stream_.reset();
}

}  // namespace vigie::door
