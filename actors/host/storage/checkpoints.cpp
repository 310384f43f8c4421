#include "actors/host/storage/checkpoints.hpp"

#include <algorithm>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t checkpoints_kept = 16;

template <class Map>
void keep_newest(Map& map) {
  while (map.size() > checkpoints_kept) map.erase(map.begin());
}

}  // namespace

void Checkpoints::keep(LogIndex index) {
  recent_digests_[index] = room_.digest();
  keep_newest(recent_digests_);
}

void Checkpoints::applied(Now now, LogIndex index) {
  if (index.value % checkpoint_interval != 0) return;
  keep(index);
  if (shell_.leads) proposals_.propose_own(now, Checkpoint{index, room_.digest()});
}

void Checkpoints::check(Now now, const LogEntry& entry, SiteId by, const Checkpoint& checkpoint) {
  if (checkpoint.index == room_.applied()) keep(checkpoint.index);
  const auto kept = recent_digests_.find(checkpoint.index);
  if (kept == recent_digests_.end()) return;  // not of a multiple, and others came between
  const Bits128 ours = kept->second;
  if (ours != checkpoint.digest) {
    metrics_.room.digest_mismatches.add();
    telemetry::log_error("digest_differs", {{"index", checkpoint.index},
                                            {"peer", by},
                                            {"ours", to_hex(ours)},
                                            {"theirs", to_hex(checkpoint.digest)}});
  }
  auto& opinions = opinions_[checkpoint.index];
  opinions[by] = checkpoint.digest;
  const bool dissent = std::any_of(opinions.begin(), opinions.end(),
                                   [&](const auto& o) { return o.second != checkpoint.digest; });
  const bool spoken = opinions.contains(settings_.self) || spoken_at_ >= checkpoint.index;
  if ((dissent || ours != checkpoint.digest) && !spoken && entry.index > shell_.held.index) {
    spoken_at_ = checkpoint.index;
    proposals_.propose_own(now, Checkpoint{checkpoint.index, ours});
  }
  stop_if_outvoted(checkpoint.index, ours);
  keep_newest(opinions_);
  checkpointed_ = entry.index;
  // On disk for whoever compares the centres from outside (tests/verify).
  DiskJob job;
  job.batch.values.emplace_back("checkpoint",
                                std::to_string(checkpoint.index.value) + " " + to_hex(ours));
  ports_.write(std::move(job));
}

void Checkpoints::stop_if_outvoted(LogIndex index, const Bits128& ours) {
  std::map<Bits128, std::size_t> votes;
  std::size_t voters = 0;
  for (const replica::Member& m : replica_.members()) {
    if (!m.voter) continue;
    ++voters;
    const auto opinion = opinions_[index].find(m.site);
    if (opinion != opinions_[index].end()) ++votes[opinion->second];
  }
  for (const auto& [digest, count] : votes) {
    if (digest == ours || count <= voters / 2) continue;
    telemetry::log_error(
        "digest_outvoted",
        {{"index", index},
         {"ours", to_hex(ours)},
         {"theirs", to_hex(digest)},
         {"advice", "a majority has another state; see ops/docs/runbook-damage.md"}});
    halting_.leave(exit_unusable_data);
  }
}

void Checkpoints::propose(Now now) {
  if (room_.applied() == checkpointed_ || proposals_.count() > 0) return;
  proposals_.propose_own(now, Checkpoint{room_.applied(), room_.digest()});
}

}  // namespace vigie::actors
