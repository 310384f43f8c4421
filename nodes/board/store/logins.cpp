#include "nodes/board/store/logins.hpp"

#include <algorithm>
#include <utility>

namespace vigie::board {

Login& Logins::add(const std::string& token, Login login, BootTime now) {
  login.begun = login.active = now;
  login.lock_after = lock_after_;
  login.lasts = lasts_;
  ended_.erase(token);
  return all_[token] = std::move(login);
}

Login& Logins::merge(const std::string& token, Login copy, UtcTime locked_at, BootTime now) {
  ended_.erase(token);
  Login& merged = all_.try_emplace(token, copy).first->second;
  std::vector<Login*> group;
  for (auto& [key, one] : all_) {
    if (one.browser != copy.browser || one.person != copy.person || one.is_pending) continue;
    group.push_back(&one);
    copy.active = std::max(copy.active, one.active);
    copy.unlocked_at = std::max(copy.unlocked_at, one.unlocked_at);
  }
  for (Login* one : group) {
    if (one->unlocked_at != copy.unlocked_at) one->saved_active.reset();
    one->active = copy.active;
    one->unlocked_at = copy.unlocked_at;
    one->is_locked = one->kind == LoginKind::password &&
                     (locked_at >= one->unlocked_at || now - one->active >= one->lock_after);
  }
  return merged;
}

bool Logins::has_expired(const Login& login, BootTime now) const {
  if (login.kind == LoginKind::token) return now - login.active >= lasts_;
  return now - login.begun >= (login.is_pending ? pending_lasts : login.lasts);
}

Login* Logins::find(const std::string& token, BootTime now) {
  const auto at = all_.find(token);
  return at == all_.end() || has_expired(at->second, now) ? nullptr : &at->second;
}

Login* Logins::with_id(const std::string& id, BootTime now) {
  for (auto& [token, login] : all_) {
    if (login.id == id && !has_expired(login, now)) return &login;
  }
  return nullptr;
}

bool Logins::lock_if_idle(Login& login, BootTime now) {
  if (login.kind != LoginKind::password || login.is_pending) return false;
  if (login.is_locked || now - login.active < login.lock_after) return false;
  // A browser may send its cookie with some requests, and the secret of a resume with others.
  const auto is_copy = [&](const Login& one) { return login.has_ticket() && one.id == login.id; };
  for_each([&](const Login& one) {
    if (is_copy(one)) login.active = std::max(login.active, one.active);
  });
  if (now - login.active < login.lock_after) return false;
  for_each([&](Login& one) { one.is_locked = one.is_locked || is_copy(one); });
  login.is_locked = true;
  return true;
}

bool Logins::has(const std::string& person) const {
  return std::any_of(all_.begin(), all_.end(),
                     [&](const auto& entry) { return entry.second.person == person; });
}

void Logins::for_each(const std::function<void(Login&)>& visit) {
  for (auto& [token, login] : all_) visit(login);
}

std::vector<Login> Logins::end(const Choice& choice, const std::string& cause) {
  std::vector<Login> ended;
  for (auto at = all_.begin(); at != all_.end();) {
    if (!choice(at->second)) {
      ++at;
      continue;
    }
    note_end(at->first, cause, at->second.begun);
    ended.push_back(std::move(at->second));
    at = all_.erase(at);
  }
  return ended;
}

std::string Logins::cause_of_end(const std::string& token) const {
  const auto at = ended_.find(token);
  return at == ended_.end() ? std::string() : at->second.cause;
}

std::vector<Login> Logins::sweep(BootTime now) {
  std::erase_if(ended_, [&](const auto& entry) { return now - entry.second.begun >= lasts_; });
  return end([&](const Login& login) { return has_expired(login, now); }, "expired");
}

Millis LoginThrottle::wait(const std::string& who, BootTime now) const {
  const auto at = all_.find(who);
  if (at == all_.end()) return {};
  const Millis pause = std::min(Millis{250} * (1 << std::min(at->second.count, 10)), wait_max);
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
