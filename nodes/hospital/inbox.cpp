#include "nodes/hospital/inbox.hpp"

#include <sys/eventfd.h>

#include <utility>

#include "messages/types/base/assert.hpp"

namespace vigie::hospital {

void Inbox::post(std::function<void()> work) {
  const std::lock_guard lock(mutex_);
  if (!open_) return;
  work_.push_back(std::move(work));
  if (work_.size() == 1) VIGIE_ASSERT(::eventfd_write(wake_fd_, 1) == 0);
}

std::vector<std::function<void()>> Inbox::take() {
  const std::lock_guard lock(mutex_);
  eventfd_t count = 0;
  ::eventfd_read(wake_fd_, &count);
  return std::exchange(work_, {});
}

void Inbox::close() {
  std::vector<std::function<void()>> dropped;
  const std::lock_guard lock(mutex_);
  open_ = false;
  std::swap(dropped, work_);
}

}  // namespace vigie::hospital
