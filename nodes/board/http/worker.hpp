// A thread that runs slow jobs (password hashing, disk access) in order, off the event loop.
#pragma once

#include <condition_variable>
#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <thread>
#include <utility>

#include "nodes/board/http/loop.hpp"

namespace vigie::board {

class Worker {
 public:
  explicit Worker(Loop& loop) : loop_(loop), thread_([this] { run(); }) {}
  /// What was asked for is done first, and nobody told.
  ~Worker() {
    {
      const std::lock_guard lock(mutex_);
      is_over_ = true;
    }
    wake_.notify_one();
    thread_.join();
  }
  Worker(const Worker&) = delete;
  Worker& operator=(const Worker&) = delete;

  /// `work` on its thread, `done` with what came of it on the loop's.
  template <class T>
  void ask(std::function<T()> work, std::function<void(T)> done) {
    add([this, work = std::move(work), done = std::move(done)]() mutable {
      const auto came = std::make_shared<T>(work());
      // Moved, because it may own a connection, which only the loop's thread may destroy.
      loop_.post([done = std::move(done), came] { done(std::move(*came)); });
    });
  }
  std::size_t waiting() const {
    const std::lock_guard lock(mutex_);
    return queue_.size();
  }

 private:
  void add(std::function<void()> work) {
    {
      const std::lock_guard lock(mutex_);
      queue_.push_back(std::move(work));
    }
    wake_.notify_one();
  }
  void run() {
    std::unique_lock lock(mutex_);
    while (true) {
      wake_.wait(lock, [this] { return is_over_ || !queue_.empty(); });
      if (queue_.empty()) return;
      const auto work = std::move(queue_.front());
      queue_.pop_front();
      lock.unlock();
      work();
      lock.lock();
    }
  }

  Loop& loop_;
  mutable std::mutex mutex_;
  std::condition_variable wake_;
  std::deque<std::function<void()>> queue_;
  bool is_over_ = false;
  std::thread thread_;
};

}  // namespace vigie::board
