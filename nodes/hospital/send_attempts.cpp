#include "nodes/hospital/send_attempts.hpp"

#include <algorithm>
#include <utility>

namespace vigie::hospital {

void SendAttempts::Failures::add(BootTime at) {
  if (count == 0 || at - last > listed_max) *this = {0, at, at};
  ++count;
  first = std::min(first, at);
  last = std::max(last, at);
}

SendAttempts::Ticket SendAttempts::begin(Sender sender, BootTime now) {
  const std::lock_guard lock(mutex_);
  waiting_.emplace(++last_ticket_, Waiting{std::move(sender), now});
  return last_ticket_;
}

void SendAttempts::end(Ticket ticket, Outcome outcome) {
  const std::lock_guard lock(mutex_);
  const auto ended = waiting_.extract(ticket);
  if (!ended) return;
  const auto& [sender, since] = ended.mapped();
  if (outcome == Outcome::failed) failed_[sender].add(since);
  if (outcome != Outcome::answered) return;
  failed_.erase(sender);
  failed_.erase({{}, sender.feed});  // attempts from before the feed's hospitals were known
}

std::vector<HospitalTrying> SendAttempts::list(BootTime now) const {
  const std::lock_guard lock(mutex_);
  std::map<Sender, Failures> all = failed_;
  for (const auto& [ticket, waiting] : waiting_) {
    if (now - waiting.since >= answer_max_) all[waiting.sender].add(waiting.since);
  }
  std::vector<HospitalTrying> rows;
  for (const auto& [sender, failures] : all) {
    if (now - failures.last > listed_max) continue;
    rows.push_back({sender.establishment, sender.feed, failures.count, now - failures.first,
                    now - failures.last});
  }
  return rows;
}

}  // namespace vigie::hospital
