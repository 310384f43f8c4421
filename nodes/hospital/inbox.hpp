// The queue through which other threads post work to the MLLP listener's thread.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <utility>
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

/// A callback for any thread, which runs `handler` on the loop's.
template <class Value>
std::function<void(Value)> posted(std::shared_ptr<Inbox> inbox,
                                  std::function<void(const Value&)> handler) {
  return [inbox = std::move(inbox), handler = std::move(handler)](Value value) {
    inbox->post([handler, value = std::move(value)] { handler(value); });
  };
}

}  // namespace vigie::hospital
