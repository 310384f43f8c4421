#include "nodes/board/store/secret_checks.hpp"

#include <utility>

namespace vigie::board {

bool SecretChecks::enqueue(const std::string& subject, const std::string& address,
                           std::function<void()> check) {
  int all = 0, from_address = 0;
  for (const auto& [other, queue] : queues_) {
    for (const Check& waiting : queue.checks) {
      ++all;
      from_address += waiting.address == address ? 1 : 0;
    }
  }
  if (all >= waiting_max || from_address >= waiting_from_one_max) return false;
  Queue& queue = queues_[subject];
  queue.checks.push_back({address, std::move(check)});
  if (queue.checks.size() == 1) schedule(subject);
  return true;
}

void SecretChecks::schedule(const std::string& subject) {
  queues_.at(subject).timer = loop_.after(throttle_.wait(subject, now_()), [this, subject] {
    std::exchange(queues_.at(subject).checks.front().run, nullptr)();
  });
}

void SecretChecks::finish(const std::string& subject, bool has_failed) {
  if (has_failed) throttle_.failed(subject, now_());
  Queue& queue = queues_.at(subject);
  queue.checks.pop_front();
  if (!queue.checks.empty()) return schedule(subject);
  queues_.erase(subject);
}

}  // namespace vigie::board
