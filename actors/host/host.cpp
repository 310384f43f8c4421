#include "actors/host/host.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "actors/host/storage/chunk_compression.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

template <class... Handlers>
struct Overloaded : Handlers... {
  using Handlers::operator()...;
};
template <class... Handlers>
Overloaded(Handlers...) -> Overloaded<Handlers...>;

void send_snapshot_chunk(const SnapshotChunkRead& read, Snapshots& snapshots, Peers& peers) {
  const auto& [wish, bytes] = read;
  snapshots.was_read_for(wish.to);
  if (!bytes) return;
  replica::SnapshotChunk chunk{wish.meta, wish.number, *bytes};
  compress_chunk(chunk);
  std::vector<replica::Message> one;
  one.push_back({wish.to, wish.term, std::move(chunk)});
  peers.send_raft(one);
}

}  // namespace

Host::Host(HostSettings settings, replica::Start start, room::Room room, std::uint64_t seed,
           Now now, Ports& ports, telemetry::NodeMetrics& metrics, AuditRecorder& audit)
    : shell_(std::move(settings), start, std::move(room), seed, now, ports, metrics, audit),
      event_counts_(metrics.room),
      halting_(shell_),
      peers_(shell_),
      proposals_(
          shell_, halting_,
          [this](Pending& pending, const Answer& answer) { serving_.answered(pending, answer); }),
      service_(shell_, peers_, halting_, proposals_, local(), now),
      checkpoints_(shell_, halting_, proposals_),
      leases_(shell_, proposals_),
      presence_(shell_, local()),
      subscriptions_(shell_),
      reads_(shell_, peers_, [this](Now at, Wish wish) { serving_.resume(at, std::move(wish)); }),
      leadership_transfer_(shell_, peers_, halting_),
      orders_(shell_, peers_, leadership_transfer_),
      archives_(shell_, peers_),
      scrubbing_(shell_, peers_, archives_, now),
      snapshots_(shell_, archives_),
      store_and_forward_(shell_, proposals_, local()),
      reopening_(shell_, archives_, proposals_),
      leadership_(shell_, halting_, peers_, service_, proposals_, leases_, orders_, timekeeping_),
      batches_(shell_, halting_),
      canary_(shell_, local()) {
  measures_.begin(shell_.room.state());
  leases_.note_unknown(now);
  housekeeping_at_ = now.boot;
  check_members();
  peers_.follow(now);
  peers_.recall();
  if (is_quarantined()) {
    telemetry::log_error("quarantined", {{"why", shell_.settings.quarantine},
                                         {"advice", "see ops/docs/runbook-rejoin.md"}});
  } else {
    shell_.learn_own_key();
    ports.publish(batches_.fresh());
  }
  ports.directory_changed(std::make_shared<const Directory>(directory()));
}

Local Host::local() {
  return [this](Now at, Command command, std::function<void(const Answer&)> done) {
    on_local(at, std::move(command), std::move(done));
  };
}

void Host::on_disk_done(Now now, DiskDone done) {
  if (done.write_no != 0) {
    failpoint(Failpoint::write_confirmed);
    shell_.syncs.done(now.boot, done.write_no);
    shell_.replica.persisted(now.boot, done.write_no);
    while (!after_write_.empty() && after_write_.front().write_no <= done.write_no) {
      peers_.send_raft(after_write_.front().messages);
      after_write_.pop_front();
    }
  }
  if (done.stored_reports_write_no) store_and_forward_.written(done.stored_reports_write_no);
  const Overloaded handlers{
      [](std::monostate) {},
      [&](SnapshotInstalled& result) { install(now, result.meta); },
      [&](OwnSnapshotFinished& result) { snapshots_.finished(now, result.meta); },
      [&](OwnSnapshotUnreadable& result) { snapshots_.discarded(now, result.why); },
      [&](FinishOwnSnapshot&) { snapshots_.unsettled(now); },
      [&](SnapshotChunkRead& result) { send_snapshot_chunk(result, snapshots_, peers_); },
      [&](ArchivePromoted& result) { archives_.promoted(now, result.more); },
      [&](ArchiveRead& result) {
        if (result.to) return archives_.give(result.to, std::move(result.chunk));
        reopening_.read(now, result.chunk);
      },
      [&](ArchiveCheck& result) { archives_.checked(result); },
      [&](ArchiveRepair& result) { scrubbing_.repaired(now, result); },
      [&](Scrubbed& result) { scrubbing_.scrubbed(now, std::move(result)); },
      [&](ErasureJob& result) { erasure_.stepped(now, std::move(result)); },
      [&](ExpiryScan& result) { expiry_.scanned(now, std::move(result)); }};
  std::visit(handlers, done.then);
}

/// Before anything is called late: whoever could not be heard is not to blame (design D8).
void Host::notice_stall(Now now) {
  const Millis late = now.boot - expected_deadline_;
  if (!expected_deadline_ || late <= 1_s) return;
  expected_deadline_ = now.boot;
  shell_.metrics.stall_seconds.observe(static_cast<double>(late.value) / 1000);
  leases_.stalled(now, late);
  peers_.excuse_all(now);
  shell_.links.excuse(now.boot);
  service_.excuse(now);
  if (shell_.leads && late > 6_s) leadership_.restart_offers(now);
}

void Host::on_time(Now now) {
  notice_stall(now);
  if (!is_quarantined()) shell_.replica.tick(now.boot);
  if (now.boot >= housekeeping_at_) housekeep(now);
}

BootTime Host::next_deadline(Now now) const {
  BootTime next = housekeeping_at_;
  for (const auto due : {queries_.next_due(), subscriptions_.next_due()}) {
    if (due) next = std::min(next, std::max(*due, now.boot));
  }
  if (is_quarantined()) return next;
  next = std::min(next, shell_.replica.next_deadline());
  if (const auto lost = presence_.next_deadline(now)) next = std::min(next, *lost);
  if (const BootTime slice = snapshots_.next_step()) next = std::min(next, slice);
  if (const auto piece = shell_.links.next_deadline(now.boot)) next = std::min(next, *piece);
  if (!shell_.leads) return next;
  if (const auto lease = leases_.next_deadline()) next = std::min(next, *lease);
  if (const BootTime tick = leadership_.next_tick(now)) next = std::min(next, tick);
  return next;
}

bool Host::pump(Now now) {
  notice_stall(now);
  leadership_.work(now);
  level_raising_.work(now);
  presence_.report_lost_readers(now);
  peer_input_.report_links(now);
  reads_.ask_leader(now);
  if (!were_links_noted_in_service_ && is_in_service()) note_links(now);
  proposals_.send(now);
  while (!is_quarantined() && shell_.replica.has_output()) {
    replica::Output output = shell_.replica.take_output();
    leave_if_damaged();
    carry_out(now, output);
    leadership_.work(now);
    level_raising_.work(now);
    proposals_.send(now);
  }
  leave_if_damaged();
  if (peers_.is_outdated()) {
    peers_.follow(now);
    orders_.order(now);
  }
  const bool more = snapshots_.step(now);
  if (service_.update(now)) peers_.send_status(now, node_.own_status());
  const bool is_time_outdated = shell_.clock.is_guess() || !is_within(utc(now) - shell_.keys_at);
  if (is_time_outdated && is_in_service()) follow_time(now);
  presence_.watch_service(now, service_.is_cut_off(), service_.served_at());
  shell_.outbox.flush_peers(now.boot, shell_.ports);
  peer_input_.report_links(now);
  subscriptions_.work(now);
  queries_.end_round(now);
  shell_.outbox.flush_clients(shell_.ports);
  shell_.ports.await_write(!after_write_.empty() || shell_.replica.awaits_own_disk());
  expected_deadline_ = next_deadline(now);
  return more || (!is_quarantined() && shell_.replica.has_output());
}

/// The journal has the entry intact or not at all, so a restart repairs it. Exiting also makes the
/// other voters elect a new leader at once.
void Host::leave_if_damaged() {
  const LogIndex index = shell_.replica.damaged();
  if (!index) return;
  telemetry::log_error("entry_damaged", {{"index", index}, {"advice", checksum_advice}});
  halting_.leave(exit_begin_anew);
}

void Host::carry_out(Now now, replica::Output& output) {
  peers_.send_raft(output.messages);
  if (output.has_write()) {
    DiskJob job;
    job.write_no = output.write_no;
    job.batch.hard = output.hard;
    if (const FedTime newest = newest_stamp(output.entries)) shell_.clock.heard(newest, now);
    if (!output.entries.empty()) {  // what a voter has seen committed, it must not forget (D16)
      const LogIndex commit = shell_.replica.commit();
      job.batch.values.emplace_back("commit", std::to_string(commit.value));
      if (std::string mark = shell_.clock.mark(now); !mark.empty()) {
        job.batch.values.emplace_back(clock_value, std::move(mark));
      }
      peers_.add_to(job.batch);
    }
    job.batch.entries = std::move(output.entries);
    archives_.add_to(job);
    if (!output.chunks.empty() || output.finish_snapshot) {
      snapshots_.receive(output.chunks, output.finish_snapshot.has_value());
      job.then = ReceiveSnapshot{std::move(output.chunks), output.finish_snapshot};
    }
    shell_.syncs.posted(now.boot, job.write_no);
    shell_.ports.write(std::move(job));
    failpoint(Failpoint::write_posted);
  }
  if (!output.messages_after_write.empty()) {
    after_write_.push_back({output.write_no, std::move(output.messages_after_write)});
  }
  for (const replica::SendSnapshotChunk& wish : output.send_chunks) snapshots_.read(wish);
  if (!output.committed.empty()) apply(now, output.committed);
  for (const replica::ReadState& state : output.reads) reads_.send_read_index(now, state);
}

Errc Host::why_idle() const {
  if (halting_.is_halted()) return Errc::apply_halted;
  return service_.is_cut_off() ? Errc::no_leader : Errc::ok;
}

/// Updates the time. Keys begin and end although nobody changes the directory, also when a clock is
/// put back.
void Host::follow_time(Now now) {
  const UtcTime majority_before = shell_.majority_time;
  timekeeping_.work(now, is_in_service());
  const UtcTime before = std::exchange(shell_.keys_at, shell_.utc(now));
  subscriptions_.check_qualifications();
  const auto has_turn = [&](UtcTime a, UtcTime b) {
    const UtcTime turn = directory().next_key_turn(std::min(a, b));
    return turn && turn <= std::max(a, b);
  };
  if (!has_turn(before, shell_.keys_at) && !has_turn(majority_before, shell_.majority_time)) return;
  shell_.ports.keys_turned();
  subscriptions_.end_blind();
  presence_.turn_keys(service_.mode());
}

/// Once a second.
void Host::housekeep(Now now) {
  housekeeping_at_ = now.boot + 1_s;
  follow_time(now);
  shell_.links.tick(now.boot);
  proposals_.resend(now, false);
  store_and_forward_.keep(now, why_idle() != Errc::ok);
  store_and_forward_.file(now);
  proposals_.expire(now, why_idle());
  reads_.expire(now);
  uploads_.expire(now.boot);
  for (const EstablishmentId id : shell_.ports.backlogged_hospitals()) {
    const Establishment* hospital = shell_.directory().establishment(id);
    if (hospital && !std::ranges::contains(shell_.slowed.hospitals(), id))
      telemetry::log_warning("hospital_slowed", {{"establishment", hospital->name}});
    shell_.slowed.add(now.boot, id);
  }
  shell_.slowed.expire(now.boot);
  service_.housekeep(now);
  service_.update(now);  // the status goes out below in any case
  peers_.watch_leader(now);
  if (peers_.is_superseded(now)) halting_.leave(exit_begin_anew);
  service_.log_majority(now);
  if (!settings().local_room) canary_.work(now);
  auditing_.witness(now);
  archives_.watch(now);
  leadership_transfer_.yield(now);
  leases_.tidy(now);
  leadership_.housekeep(now);
  orders_.order(now);
  if (shell_.leads) checkpoints_.propose(now);
  archives_.write_rest();
  peers_.follow(now);
  leadership_.log_missing_founders(now);
  peers_.remember();
  archives_.check();
  if (!settings().local_room) expiry_.work(now);  // its exams close in the shared room
  erasure_.work(now);
  scrubbing_.work(now, !archives_.is_complete() || snapshots_.is_busy());
  shell_.ports.second_passed();
  health_.work(now, is_in_service());
  note_links(now);
  peers_.send_status(now, node_.own_status());
}

void Host::note_links(Now now) {
  shell_.has_served |= is_in_service();
  were_links_noted_in_service_ = is_in_service();
  NoteLinks note = shell_.ports.link_changes(room().state(), fed_now(now), is_in_service());
  if (note.links.empty() || !is_in_service() || std::exchange(is_noting_links_, true)) return;
  note.links.resize(std::min(note.links.size(), noted_links_max));
  on_local(now, std::move(note), [this](const Answer&) { is_noting_links_ = false; });
}

void Host::show_local_room(const LocalRoomView& view) {
  const LocalRoomView before = std::exchange(shell_.local_room, view);
  if (before.status != view.status) presence_.send_news();
  if (settings().local_room && before.may_deliver != view.may_deliver)
    shell_.ports.publish(batches_.fresh());
}

void Host::store_commit_index() {
  if (is_quarantined() || room().applied() != replica().commit()) return;
  DiskJob job;
  job.batch.values.emplace_back("commit", std::to_string(replica().commit().value));
  shell_.ports.write(std::move(job));
}

void Host::stop() {
  Answer stopping;
  stopping.code = Errc::stopping;
  proposals_.answer_all(stopping);
  reads_.end();
  if (!settings().local_room)
    presence_.announce_shutdown();  // else clients would try other centres
  archives_.write_rest();
  shell_.outbox.flush_clients(shell_.ports);
}

}  // namespace vigie::actors
