#include "actors/host/alone/second_readings.hpp"

#include <algorithm>
#include <limits>

namespace vigie::actors {
namespace {

/// Claims on all the finished exams of a long cut would fill a thin line. In service, the shared
/// copy shows which of them need one.
bool is_claim_needed(const Exam& exam, const Host& shared) {
  if (exam.local.shared || shared.room().state().order_of(room::order_hash(exam.request.key)))
    return true;
  return is_open(exam) || (has(exam.flags, ExamFlag::goes_preliminary) && !shared.is_in_service());
}

}  // namespace

/// It does not wait for the centre to be in service, which takes a few round trips more.
bool LocalClaims::work(Now now, const room::Room& local, const Host& shared) {
  const bool has_leader = static_cast<bool>(shared.replica().leader());
  if (!has_leader) renew_at_ = {};
  if (in_flight_ > 0 || !has_leader) return false;
  const std::pair position{local.state().local_room(), local.applied()};
  const bool has_changed = std::exchange(scanned_, position) != position;
  const bool is_due = now.boot >= renew_at_;
  if (!has_changed && !is_due && now.boot < scan_at_) return false;
  scan_at_ = now.boot + 1_s;
  if (is_due) {
    sent_.clear();
    renew_at_ = now.boot + renew_after;
  }
  std::vector<room::LocalClaim> claims;
  bool has_proposed = false;
  for (room::LocalClaim& claim : room::claims_of(local.state())) {
    if (!is_claim_needed(*local.state().exams().find(claim.exam), shared)) continue;
    if (!sent_.emplace(claim.exam, claim.reader).second) continue;
    has_proposed = true;
    claims.push_back(std::move(claim));
    if (claims.size() == claims_per_entry) propose(now, std::exchange(claims, {}));
  }
  if (!claims.empty()) propose(now, claims);
  return has_proposed;
}

void LocalClaims::propose(Now now, const std::vector<room::LocalClaim>& claims) {
  ++in_flight_;
  shared_(now, room::claim_command(claims),
          [this, retry_at = now.boot + 1_s](const Answer& answer) {
            --in_flight_;
            if (answer.code != Errc::ok) renew_at_ = std::min(renew_at_, retry_at);
          });
}

bool LateReopenings::work(Now now, const room::State& shared) {
  if (now.boot < scan_at_) return false;
  scan_at_ = now.boot + 1_s;
  std::erase_if(retry_at_, [&](const auto& item) { return item.second <= now.boot; });
  std::size_t count = 0;
  for (const ExamId exam : room::exams_to_reopen(shared)) {
    if (!retry_at_.emplace(exam, now.boot + retry_after).second) continue;
    Reopen command;
    command.exam = exam;
    command.reason = "transfert d'un centre qui était isolé";
    propose_(now, std::move(command), [this, exam](const Answer& answer) {
      if (answer.code == Errc::erased) retry_at_[exam] = {std::numeric_limits<std::int64_t>::max()};
    });
    if (++count == per_second_max) break;
  }
  return count > 0;
}

}  // namespace vigie::actors
