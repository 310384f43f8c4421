#include "nodes/board/store/token_checks.hpp"

#include <utility>

namespace vigie::board {

bool TokenChecks::has_room(const Check& check) const {
  int alike = 0, from_address = 0;
  for (const auto& [token, other] : running_) {
    if (other.is_repeated != check.is_repeated) continue;
    ++alike;
    from_address += other.address == check.address ? 1 : 0;
  }
  return alike < (check.is_repeated ? repeated_max : running_max) &&
         from_address < running_from_one_max;
}

bool TokenChecks::join(const std::string& token, const std::string& address, BootTime now,
                       Done done) {
  const auto refused = refused_at_.find(token);
  const Check check{address, refused != refused_at_.end()};
  const bool is_due = !check.is_repeated || now - refused->second >= refusal_lasts;
  const bool may_wait = running_.contains(token) ? !check.is_repeated : is_due && has_room(check);
  if (!may_wait) {
    done(Error{check.is_repeated ? Errc::unauthorised : Errc::busy, ""});
    return false;
  }
  const auto [entry, is_new] = running_.emplace(token, check);
  entry->second.waiting.push_back(std::move(done));
  return is_new;
}

void TokenChecks::finish(const std::string& token, const Result<void>& outcome, BootTime now) {
  std::erase_if(refused_at_, [&](const auto& entry) {
    return entry.first == token || now - entry.second >= refusal_remembered;
  });
  if (!outcome && outcome.error().code == Errc::unauthorised) refused_at_[token] = now;
  const auto check = running_.extract(token);
  for (const Done& done : check.mapped().waiting) done(outcome);
}

}  // namespace vigie::board
