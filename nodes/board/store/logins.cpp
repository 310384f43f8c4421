#include "nodes/board/store/logins.hpp"

#include <algorithm>

namespace vigie::board {

void Logins::add(const std::string& token, const std::string& person, BootTime now) {
  all_[token] = {person, now, now, false};
}

Login* Logins::find(const std::string& token, BootTime now) {
  const auto at = all_.find(token);
  if (at == all_.end() || now - at->second.begun >= lasts_) return nullptr;
  return &at->second;
}

bool Logins::look(Login& login, BootTime now) const {
  if (login.is_locked || now - login.active < lock_after_) return false;
  login.is_locked = true;
  return true;
}

bool Logins::has(const std::string& person) const {
  return std::any_of(all_.begin(), all_.end(),
                     [&](const auto& entry) { return entry.second.person == person; });
}

void Logins::sweep(BootTime now) {
  std::erase_if(all_, [&](const auto& entry) { return now - entry.second.begun >= lasts_; });
}

Millis LoginThrottle::wait(const std::string& who, BootTime now) const {
  const auto at = all_.find(who);
  if (at == all_.end()) return {};
  const Millis pause = std::min(Millis{250} * (1ll << std::min(at->second.count, 10)), wait_max);
  return std::max(at->second.last + pause - now, Millis{0});
}

void LoginThrottle::failed(const std::string& who, BootTime now) {
  Failures& failures = all_[who];
  ++failures.count;
  failures.last = now;
}

void LoginThrottle::sweep(BootTime now) {
  std::erase_if(all_,
                [&](const auto& entry) { return now - entry.second.last >= forgotten_after; });
}

}  // namespace vigie::board
