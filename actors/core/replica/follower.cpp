// What a follower does with what a leader sends: entries, heartbeats, snapshots.
#include <algorithm>

#include "actors/core/replica/checksum.hpp"
#include "actors/core/replica/replica.hpp"
#include "messages/types/base/assert.hpp"

namespace vigie::replica {

namespace {

bool is_well_formed(const Append& append, Term term) {
  LogIndex index = append.prev_index;
  Term before = append.prev_term;
  for (const LogEntry& entry : append.entries) {
    index = next(index);
    if (entry.index != index || entry.term < before || entry.term > term) return false;
    const bool lists_members = entry.kind == EntryKind::configuration;
    if (lists_members && !decode_members(entry.payload.bytes())) return false;
    before = entry.term;
  }
  return true;
}

}  // namespace

void Replica::heard_leader(SiteId from) {
  VIGIE_ASSERT(!is_leader());  // two leaders in one term
  if (role_ != Role::follower || leader_ != from) become_follower(hard_.term, from);
  leader_contact_ = now_;
  leader_heard_in_ = hard_.term;
  arm_election();
}

void Replica::on(SiteId from, Term term, Append& append) {
  heard_leader(from);
  if (refuse_damaged(from, append) || !is_well_formed(append, term)) return;
  const bool is_full = log_.bytes() > 2 * config_.log_bytes_max;
  if (is_full && !append.entries.empty()) return;
  const LogIndex prev = append.prev_index;
  // Below the base everything is committed, so it agrees with any leader's log.
  if (prev >= log_.base() && !log_.matches(prev, append.prev_term)) {
    const LogIndex hint = log_.last_up_to(prev, append.prev_term);
    return say(from, AppendAnswer{false, prev, hint, *log_.term(hint), commit_});
  }
  accept(from, append);
}

// The leader checks its own copy, and sends the entry again if the damage happened here.
bool Replica::refuse_damaged(SiteId from, const Append& append) {
  const auto damaged = std::ranges::find_if_not(append.entries, is_intact);
  if (damaged == append.entries.end()) return false;
  const auto before = static_cast<std::uint64_t>(damaged - append.entries.begin());
  ++damaged_appends_;
  say(from, AppendAnswer{false, {append.prev_index.value + before + 1}, {}, {}, commit_, true});
  return true;
}

void Replica::accept(SiteId from, Append& append) {
  if (installing_ && !installing_->is_finished) installing_.reset();
  const LogIndex last{append.prev_index.value + append.entries.size()};
  bool is_changed = false;
  for (LogEntry& entry : append.entries) {
    if (entry.index <= log_.base() || log_.matches(entry.index, entry.term)) continue;
    if (entry.index <= log_.last_index()) {
      VIGIE_ASSERT(entry.index > commit_);
      log_.truncate_from(entry.index);
      agreed_ = std::min(agreed_, previous(entry.index));
      writes_.truncated(entry.index);
      unwritten_ = std::min(unwritten_, entry.index);
      is_changed |= members_.truncate_from(entry.index);
    }
    is_changed |= entry.kind == EntryKind::configuration;
    note_members(entry);
    log_.append(std::move(entry));
  }
  if (is_changed) adopt_members();
  agree(last);
  heard_synced(append.synced);
  commit_to(std::max(commit_, std::min(append.commit, last)));
  count_with_leader();
  say_once_durable(from, last, AppendAnswer{true, last, {}, {}, commit_});
}

void Replica::agree(LogIndex last) {
  if (agreed_with_ != hard_.term) agreed_ = leader_synced_ = {};
  agreed_with_ = hard_.term;
  agreed_ = std::max(agreed_, last);
}

/// @return true: more of what is here is on the leader's disk, too.
bool Replica::heard_synced(LogIndex synced) {
  if (agreed_with_ != hard_.term) return false;
  const LogIndex before = std::exchange(leader_synced_, std::max(leader_synced_, synced));
  return std::min(leader_synced_, agreed_) > before;
}

// Where two are a majority, what the leader's disk and this one hold is committed: nobody need say
// so (Raft, section 5.4.2, counted here). Saves who waits at this centre a message each way.
void Replica::count_with_leader() {
  if (role_ != Role::follower || installing_ || agreed_with_ != hard_.term) return;
  const Member* leader = find_member(members(), leader_);
  const bool are_majority = quorum() == 2 && is_voter() && leader != nullptr && leader->voter;
  if (!are_majority || !is_hard_durable()) return;
  const LogIndex held = std::min({leader_synced_, agreed_, writes_.stable()});
  if (held > commit_ && log_.term(held) == hard_.term) commit_to(held);
}

// A heartbeat says what is committed without saying what it is. One that was on its way to this
// site before its start may count on what its disk lost since: only what this leader has shown to
// be the same, to this process, is committed by it.
void Replica::on(SiteId from, Term, Heartbeat& heartbeat) {
  heard_leader(from);
  const LogIndex shown = agreed_with_ == hard_.term ? agreed_ : LogIndex{};
  const LogIndex committed = std::min(heartbeat.commit, shown);
  const bool tells = heard_synced(heartbeat.synced) || committed > commit_;
  commit_to(std::max(commit_, committed));
  count_with_leader();
  const bool asks = answered_in_ != hard_.term || heartbeat.round > answered_;
  if (tells && !asks) return;  // the next one, which tells nothing new, asks whether we are there
  answered_in_ = hard_.term;
  answered_ = heartbeat.round;
  const bool holds_chunk = (installing_ && !writes_.is_idle()) || chunk_held_in_ == hard_.term;
  say_once_durable(from, {}, HeartbeatAnswer{heartbeat.round, holds_chunk});
}

void Replica::on(SiteId from, Term, SnapshotChunk& chunk) {
  heard_leader(from);
  const SnapshotMeta& meta = chunk.meta;
  if (log_.matches(meta.index, meta.term)) commit_to(meta.index);
  if (meta.index <= commit_) {  // nothing in it that is not here (Raft, figure 13, step 6)
    if (installing_ && !installing_->is_finished) installing_.reset();
    return say_once_durable(from, meta.index, AppendAnswer{true, meta.index, {}, {}, commit_});
  }
  if (installing_ && installing_->is_finished) return;
  if (!installing_ || installing_->meta != meta || installing_->term != hard_.term) {
    if (chunk.number != 0) return say(from, SnapshotAnswer{meta.index, 0});
    installing_ = Install{meta, hard_.term};
  }
  if (chunk.number != installing_->next) {
    return say(from, SnapshotAnswer{meta.index, installing_->next});
  }
  ++installing_->next;
  out_.chunks.push_back({meta, chunk.number, std::move(chunk.bytes)});
  if (installing_->next == meta.chunks()) return finish_install(from);
  say_after_write(from, SnapshotAnswer{meta.index, installing_->next});
}

void Replica::finish_install(SiteId from) {
  installing_->is_finished = true;
  snapshot_ = installing_->meta;
  out_.finish_snapshot = snapshot_;
  log_.reset(snapshot_.index, snapshot_.term);
  writes_.replaced();
  unwritten_ = next(snapshot_.index);
  handed_ = snapshot_.index;
  if (members_.truncate_from(unwritten_)) adopt_members();
  agreed_ = {};
  agree(snapshot_.index);
  commit_to(snapshot_.index);
  say_after_write(from, AppendAnswer{true, snapshot_.index, {}, {}, commit_});
}

}  // namespace vigie::replica
