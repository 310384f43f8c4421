#include "actors/host/storage/archives.hpp"

#include <algorithm>

#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr Millis archive_timeout_min = 2_s, archive_timeout_max = 16_s;

}  // namespace

void Archives::take(std::vector<room::ArchivedExam> closed) {
  for (room::ArchivedExam& a : closed) closed_.push_back(std::move(a));
}

void Archives::add_to(DiskJob& job) {
  for (room::ArchivedExam& a : closed_) {
    job.batch.archive.push_back({a.index, a.exam, std::move(a.bytes)});
  }
  closed_.clear();
}

void Archives::write_rest() {
  if (closed_.empty()) return;
  DiskJob job;
  add_to(job);
  ports_.write(std::move(job));
}

bool Archives::may_step(Now now, SiteId from, const replica::Message& message) {
  const auto* chunk = std::get_if<replica::SnapshotChunk>(&message.body);
  if (!chunk || message.term < replica_.term()) return true;
  const SnapshotMeta& meta = chunk->meta;
  if (meta.index <= replica_.commit() || replica_.log().matches(meta.index, meta.term)) return true;
  if (chunk->number == 0) miss(now, from, *chunk);
  const bool last = chunk->number + 1 == meta.chunks();
  // Whose first chunk never came here, the replica does not take either.
  if (!last || !gap_ || gap_->fetch.through() < meta.index || gap_->closed) return true;
  gap_->last_chunk = {from, message};
  return false;
}

Term Archives::held_chunk_term() const {
  return gap_ && gap_->last_chunk ? gap_->last_chunk->second.term : Term{};
}

/// A snapshot is coming: what does this node's archive lack for it?
void Archives::miss(Now now, SiteId from, const replica::SnapshotChunk& first) {
  const auto wanted = room::archive_of_snapshot(first.bytes.bytes());
  VIGIE_ASSERT(wanted && wanted->index == first.meta.index &&
               "a snapshot from the leader must be readable");
  if (gap_ && gap_->fetch.through() == wanted->index) return;  // sent again
  const bool goes_on = gap_ && gap_->fetch.through() < wanted->index;
  // A new leader's snapshot may be an earlier one: the archive has all of it already, or soon.
  if (gap_ && !goes_on && gap_->fetch.is_complete()) return;
  if (gap_) {
    gap_->fetch.aim_at(*wanted);
    gap_->last_chunk.reset();
    gap_->closed = false;
  } else {
    gap_.emplace(
        Gap{{room_.applied(), room_.archive_end(), *wanted}, from, {}, archive_timeout_min, {}});
  }
  if (!goes_on && !gap_->promoting) {
    ports_.write(disk_job(DropStagedArchive{}));
  }
  gap_->peer = from;
  failpoint(Failpoint::gap_found);
  telemetry::log_info("archive_behind", {{"index", room_.applied()},
                                         {"snapshot_index", wanted->index},
                                         {"held", room_.archive_end().count},
                                         {"wanted", wanted->end.count}});
  close_gap(now);
}

/// The next step towards a complete archive.
void Archives::close_gap(Now now) {
  if (gap_->promoting || gap_->closed) return;
  if (gap_->fetch.is_complete()) {
    failpoint(Failpoint::gap_fetched);
    gap_->promoting = true;
    gap_->fetch.keep();
    return ports_.write(disk_job(PromoteArchive{}));
  }
  if (!ports_.intake_open()) return;  // the reserve is not for this; watch() tries again
  gap_->asked = now.boot;
  outbox_.to(gap_->peer, codec::peer_archive_wish_bytes).archive_wish = gap_->fetch.wish();
}

void Archives::take(Now now, SiteId from, codec::ArchiveChunk chunk) {
  if (!gap_ || gap_->promoting || gap_->closed || chunk.wish != gap_->fetch.wish()) return;
  if (from != gap_->peer && !chunk.known) return;
  gap_->peer = from;
  const auto another = [&] { gap_->asked = {}; };  // within a second
  if (!chunk.known) return another();
  auto records = gap_->fetch.take(std::move(chunk));
  if (!records) {
    metrics_.room.archives_refused.add();
    telemetry::log_error("archive_refused", {{"peer", from}, {"what", records.error().what}});
    gap_->fetch.start_over();
    ports_.write(disk_job(DropStagedArchive{}));
    return another();
  }
  if (!records->empty()) ports_.write(disk_job(StageArchive{std::move(*records)}));
  if (gap_->fetch.was_blank_refused()) {
    telemetry::log_warning("archive_blank_refused",
                           {{"peer", from}, {"index", gap_->fetch.wish().index}});
    return another();
  }
  close_gap(now);
}

void Archives::promoted(Now now, bool more) {
  if (!gap_ || !gap_->promoting) return;
  if (more) {
    return ports_.write(disk_job(PromoteArchive{}));
  }
  gap_->promoting = false;
  if (!gap_->fetch.is_complete()) return close_gap(now);  // aimed further meanwhile
  gap_->closed = true;
  failpoint(Failpoint::gap_closed);
  telemetry::log_info("archive_complete", {{"index", gap_->fetch.through()}});
  if (!gap_->last_chunk) return;
  auto [from, message] = std::move(*gap_->last_chunk);
  gap_->last_chunk.reset();
  replica_.step(now.boot, from, std::move(message));
}

void Archives::watch(Now now) {
  if (!gap_ || gap_->promoting) return;            // word from the disk must find who asked for it
  if (room_.applied() >= gap_->fetch.through()) {  // the log brought it all
    gap_.reset();
    return;
  }
  if (gap_->closed || !is_overdue(now)) return;
  const SiteId next = next_source(now);
  if (!next) return;
  const bool is_slow = gap_->asked && can_answer(now, gap_->peer);
  if (is_slow && ports_.intake_open())
    gap_->timeout = std::min(gap_->timeout * 2, archive_timeout_max);
  gap_->peer = next;
  close_gap(now);
}

/// The answer may wait behind snapshot chunks, so any piece from that peer is progress. Half an
/// answer is worth waiting out a short outage for.
bool Archives::is_overdue(Now now) const {
  if (!gap_->asked) return true;
  const transport::Channel& channel = shell_.links.channel(gap_->peer);
  const bool is_begun = channel.is_receiving(transport::Lane::archive);
  const Millis timeout = is_begun ? archive_timeout_max : gap_->timeout;
  const BootTime progress = std::max(gap_->asked, channel.received_at());
  return now.boot - progress >= timeout + channel.window().round_trip();
}

/// A peer counts as silent until this node has applied its rejoin, which may be in the very
/// snapshot that waits for the archive.
bool Archives::can_answer(Now now, SiteId site) const {
  const auto peer = peers_.all().find(site);
  if (peer == peers_.all().end()) return false;
  const BootTime seen = peer->second.rejoin_seen_at;
  return !peers_.is_silent(now, peer->second) ||
         (seen && now.boot - seen < settings_.site_unreachable);
}

/// The next peer in turn that is heard; 0: none is.
SiteId Archives::next_source(Now now) const {
  SiteId first;
  for (const auto& [site, peer] : peers_.all()) {
    if (!can_answer(now, site)) continue;
    if (site > gap_->peer) return site;
    if (!first) first = site;
  }
  return first;
}

void Archives::installed(LogIndex index) {
  if (gap_ && gap_->fetch.through() <= index) gap_.reset();
}

void Archives::serve(SiteId to, const codec::ArchiveWish& wish) {
  if (room_.applied() < wish.through) return give(to, {wish, false, false, {}});
  Served& last = served_[to];
  const bool is_on_its_way =
      last.is_reading || shell_.links.channel(to).holds(transport::Lane::archive);
  if (is_on_its_way && last.wish == wish) return;
  last = {wish, true};
  DiskJob job;
  add_to(job);
  job.then = ReadArchive{to, wish};
  ports_.write(std::move(job));
}

void Archives::give(SiteId to, codec::ArchiveChunk chunk) {
  served_[to].is_reading = false;
  codec::PeerFrame& frame = outbox_.to(to, codec::peer_bytes(chunk));
  frame.archive_chunk = std::move(chunk);
}

void Archives::check() {
  const bool wanted = !replica_.is_voter() && !check_ && !gap_ && replica_.leader();
  if (!wanted || room_.applied() < replica_.commit() || !replica_.commit()) return;
  check_.emplace();
  check_->through = room_.applied();
  check_->wanted = room_.archive_end();
  check_->forgotten = std::make_shared<const room::Forgotten>(room_.state().forgotten());
  DiskJob job;
  add_to(job);
  job.then = *check_;
  ports_.write(std::move(job));
}

void Archives::checked(const ArchiveCheck& check) {
  check_ = check;
  if (!check.over) {
    // An erasure may have begun since the last slice.
    check_->forgotten = std::make_shared<const room::Forgotten>(room_.state().forgotten());
    return ports_.write(disk_job(*check_));
  }
  if (check.is_right()) {
    telemetry::log_info("archive_checked",
                        {{"index", check.through}, {"exams", check.found.count}});
  } else {
    telemetry::log_error("archive_wrong", {{"index", check.through},
                                           {"found", check.found.count},
                                           {"wanted", check.wanted.count},
                                           {"advice", "see ops/docs/runbook-rejoin.md"}});
  }
}

}  // namespace vigie::actors
