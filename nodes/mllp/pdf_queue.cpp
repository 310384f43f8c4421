#include "nodes/mllp/pdf_queue.hpp"

#include <pthread.h>

#include <algorithm>
#include <system_error>
#include <utility>

namespace vigie::door {

PdfQueue::~PdfQueue() {
  if (thread_.joinable()) thread_.join();
}

void PdfQueue::add(const std::string& feed, Task task) {
  waiting_[feed].push_back(std::move(task));
  start_next();
}

void PdfQueue::withdraw(delivery::DeliveryKey key) {
  if (running_ && running_->key == key && running_->done) {
    std::exchange(running_->done, nullptr)(std::nullopt);
  }
  for (auto feed = waiting_.begin(); feed != waiting_.end(); ++feed) {
    const auto task = std::ranges::find(feed->second, key, &Task::key);
    if (task == feed->second.end()) continue;
    const auto done = std::move(task->done);
    feed->second.erase(task);
    if (feed->second.empty()) waiting_.erase(feed);
    return done(std::nullopt);
  }
}

void PdfQueue::start_next() {
  if (running_ || waiting_.empty()) return;
  auto feed = waiting_.upper_bound(last_feed_);
  if (feed == waiting_.end()) feed = waiting_.begin();
  last_feed_ = feed->first;
  running_ = std::move(feed->second.front());
  feed->second.pop_front();
  if (feed->second.empty()) waiting_.erase(feed);
  const auto report = [this, inbox = inbox_](Result<std::string> pdf) {
    inbox->post([this, pdf = std::move(pdf)] { finish(pdf); });
  };
  try {
    thread_ = std::thread([report, render = std::move(running_->render)] {
      ::pthread_setname_np(::pthread_self(), "vigie-pdf");
      report(render());
    });
  } catch (const std::system_error& error) {
    report(Error{Errc::io_error, std::string("cannot start a thread: ") + error.what()});
  }
}

void PdfQueue::finish(const Result<std::string>& pdf) {
  if (thread_.joinable()) thread_.join();
  const auto done = std::move(running_->done);
  running_.reset();
  if (done) done(pdf);
  if (!pdf && pdf.error().code == Errc::timeout) {
    for (const auto& [feed, tasks] : std::exchange(waiting_, {})) {
      for (const Task& task : tasks) task.done(pdf);
    }
  }
  start_next();
}

}  // namespace vigie::door
