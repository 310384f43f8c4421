#include "actors/core/kpi/activity.hpp"

#include <algorithm>
#include "actors/core/room/reader_sessions.hpp"

namespace vigie::kpi {
namespace {

std::int64_t minute_of(FedTime at) { return at.value / (1_min).value; }

}  // namespace

Activity activity_of(const room::State& state) {
  Activity activity;
  for (const auto& [id, slot] : state.sessions().slots()) {
    const room::Session& session = slot.record;
    if (!session.live || session.role != Role::reader) continue;
    const Exam* exam = session.exam ? state.exams().find(session.exam) : nullptr;
    ReaderCounts& readers = activity.readers[session.site];
    ++(exam                                             ? readers.busy
       : room::listed_mode(session) == ReaderMode::free ? readers.free
                                                        : readers.paused);
    if (!exam || !is_in_hand(exam->state) || exam->parent) continue;
    CurrentReads& reads = activity.reads[{exam->origin_site, session.site}];
    ++reads.count;
    reads.urgency = std::min(reads.urgency, exam->urgency);
  }
  return activity;
}

void RecentReads::add(const Step& step) {
  latest_.push_front(step);
  if (latest_.size() > latest_max) latest_.pop_back();
  if (!step.is_signed) return;
  const std::int64_t minute = minute_of(step.at);
  ++signed_by_minute_[minute][step.flow];
  signed_by_minute_.erase(signed_by_minute_.begin(),
                          signed_by_minute_.upper_bound(minute - retention_minutes));
}

std::map<Flow, std::uint32_t> RecentReads::signed_exams(FedTime now) const {
  std::map<Flow, std::uint32_t> sums;
  for (const auto& [minute, flows] : signed_by_minute_) {
    if (minute <= minute_of(now) - retention_minutes) continue;
    for (const auto& [flow, count] : flows) sums[flow] += count;
  }
  return sums;
}

}  // namespace vigie::kpi
