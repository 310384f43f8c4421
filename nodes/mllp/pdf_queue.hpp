// The reports that wait for their PDF. One is rendered at a time, off the listener's thread.
//
// A feed's reports keep their order, so that a correction never overtakes what it corrects. Feeds
// take turns, so that the backlog of one hospital does not delay the others.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <thread>

#include "actors/core/delivery/ledger.hpp"
#include "nodes/hospital/inbox.hpp"

namespace vigie::door {

/// On the loop's thread. The inbox must be closed before it is destroyed.
class PdfQueue {
 public:
  struct Task {
    delivery::DeliveryKey key;
    std::function<Result<std::string>()> render;  ///< runs on another thread
    /// Called once, on the loop's thread. nullopt: the task was withdrawn.
    std::function<void(std::optional<Result<std::string>>)> done;
  };

  explicit PdfQueue(std::shared_ptr<hospital::Inbox> inbox) : inbox_(std::move(inbox)) {}
  /// Waits for the rendering in progress.
  ~PdfQueue();
  PdfQueue(const PdfQueue&) = delete;
  PdfQueue& operator=(const PdfQueue&) = delete;

  /// After a timeout, the tasks that are waiting fail too: their texts must not wait for as many
  /// further timeouts.
  void add(const std::string& feed, Task task);
  void withdraw(delivery::DeliveryKey key);

 private:
  void start_next();
  void finish(const Result<std::string>& pdf);

  std::shared_ptr<hospital::Inbox> inbox_;
  std::map<std::string, std::deque<Task>> waiting_;  ///< by feed; no list is empty
  std::string last_feed_;
  std::optional<Task> running_;  ///< without `done` once it is withdrawn
  std::thread thread_;
};

}  // namespace vigie::door
