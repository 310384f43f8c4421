// The queue through which other threads post work to the MLLP listener's thread.
#pragma once

#include <functional>
#include <mutex>
#include <vector>

namespace vigie::hospital {

/// Work for the loop's thread, from any thread. Outlives the loop: what is posted after it has
/// ended is dropped.
class Inbox {
 public:
  explicit Inbox(int wake_fd) : wake_fd_(wake_fd) {}
  void post(std::function<void()> work);
  std::vector<std::function<void()>> take();
  void close();

 private:
  std::mutex mutex_;
  std::vector<std::function<void()>> work_;
  int wake_fd_;
  bool open_ = true;
};

}  // namespace vigie::hospital
