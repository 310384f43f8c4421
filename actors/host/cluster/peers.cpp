#include "actors/host/cluster/peers.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {

namespace {

using replica::LogPosition;

/// Frames that were on their way when their site started again arrive within this.
constexpr Millis frames_under_way = 2_s;
/// A machine that starts anew, or two, take less.
constexpr Millis given_up_after = 600_s;

std::uint16_t generation_of(const std::vector<Member>& members, SiteId site) {
  const Member* is = replica::find_member(members, site);
  return is ? is->generation : std::uint16_t{0};
}

/// Committed entries that `site` has acknowledged to this node as the leader of the present term.
LogPosition acknowledged(const replica::Replica& replica, SiteId site) {
  if (!replica.is_leader()) return {};
  for (const replica::Progress& p : replica.peers()) {
    if (p.member.site == site && !p.is_leaving) {
      return replica.position(std::min(p.match, replica.commit()));
    }
  }
  return {};
}

/// Has a log that ends at `held` lost some of what was committed up to `kept`?
bool is_behind(const LogPosition& held, const LogPosition& kept) {
  const bool has_terms = held.term && kept.term;  // 0: its node did not say, or does not know
  return has_terms ? held < kept : held.index < kept.index;
}

/// What is left of what was known of a site whose next life begins. Whoever was not listened to may
/// go on speaking for a while: that is not the new life.
PeerMemory next_life(const PeerView& peer) {
  PeerMemory left;
  left.former = peer.forgot || peer.foreign ? peer.memory.instance : peer.memory.former;
  return left;
}

/// What was taken for the new life was never in it, and who speaks now is: those were late frames
/// of the former one, which this node had no reason to refuse.
void give_way(PeerView& peer, const codec::PeerHeader& header) {
  PeerMemory& known = peer.memory;
  const bool is_other = known.instance && header.instance != known.instance;
  const bool is_in = known.generation > 0 && header.generation == known.generation;
  if (!is_other || !is_in || peer.has_joined) return;
  known = {{}, {}, 0, {}, known.generation, known.instance};
  peer.forgot = peer.foreign = false;
}

}  // namespace

std::string_view quarantine_of(const PeerView& peer) {
  // An unknown process is a duplicate only while the known one is running too.
  constexpr Millis both_running = 3_s;
  const bool is_known_running =
      peer.level_received_at && peer.foreign_seen_at - peer.level_received_at < both_running;
  if (peer.foreign && is_known_running) return "duplicate";
  if (peer.foreign || peer.forgot) return "forgot";
  return peer.mode == NodeMode::quarantined ? "itself" : "";
}

bool is_refused(const PeerView& peer) {
  if (peer.forgot || peer.mode == NodeMode::quarantined) return true;
  return peer.foreign && (peer.is_copied || quarantine_of(peer) != "duplicate");
}

PeerView* Peers::find(SiteId site) {
  const auto at = all_.find(site);
  return at == all_.end() ? nullptr : &at->second;
}

const SiteId* Peers::next_after(SiteId site) const {
  const auto at = all_.upper_bound(site);
  return at == all_.end() ? nullptr : &at->first;
}

bool Peers::is_caught_up() const {
  if (shell_.leads) return true;
  const auto leader = all_.find(replica_.leader());
  if (leader == all_.end() || !leader->second.status) return false;
  const codec::SiteStatus& status = *leader->second.status;
  return status.leader && status.term == replica_.term() && status.commit <= room_.applied();
}

/// Who is spoken with: all members, by the log or by what is applied, whom the leader still has to
/// tell that it is none any more, and who was ordered in. A snapshot may show a room in which a
/// site that rejoins is no member: if that site leads now, nobody but it will say so.
///
/// A node that catches up passes through old configurations, which may predate the leader. Until
/// it has caught up, it also keeps its leader and the sites of its own file that are not removed.
void Peers::follow(Now now) {
  members_since_ = replica_.members_since();
  std::set<SiteId> wanted;
  const auto want = [&](const std::vector<Member>& members) {
    for (const Member& m : members) wanted.insert(m.site);
  };
  const std::vector<Member>& applied = room_.state().scalars().members;
  want(replica_.members());
  want(applied.empty() ? settings_.raft.members : applied);
  for (const replica::Progress& p : replica_.peers()) wanted.insert(p.member.site);
  for (const Site& site : room_.directory().sites) {
    const bool ordered_in =
        site.membership == Membership::learner || site.membership == Membership::voter;
    if (ordered_in && !settings_.local_room) wanted.insert(site.id);
  }
  has_caught_up_ = has_caught_up_ || is_caught_up();
  if (!has_caught_up_) {
    for (const Member& m : settings_.raft.members) {
      const Site* site = room_.directory().site(m.site);
      if (!site || site->membership != Membership::removed) wanted.insert(m.site);
    }
    if (replica_.leader()) wanted.insert(replica_.leader());
  }
  wanted.erase(settings_.self);
  bool changed = false;
  for (auto peer = all_.begin(); peer != all_.end();) {
    const bool goes = !wanted.contains(peer->first);
    changed |= goes;
    if (goes) gone_[peer->first] = next_life(peer->second);
    peer = goes ? all_.erase(peer) : std::next(peer);
  }
  for (SiteId site : wanted) {
    const auto [peer, is_new] = all_.try_emplace(site);
    if (!is_new) continue;
    peer->second.last_contact = now.boot;
    if (const auto was = gone_.extract(site)) peer->second.memory = was.mapped();
    changed = true;
  }
  if (changed) ports_.members_changed();
}

void Peers::send_raft(std::vector<replica::Message>& messages) {
  for (replica::Message& m : messages) {
    const PeerView* peer = find(m.to);
    // It would read again what it lost, and after its next start nobody could tell.
    // After its rejoin it may lead, and then needs this node's answers.
    if (peer && peer->forgot && (replica_.is_leader() || !peer->rejoin_seen_at)) continue;
    codec::PeerFrame& frame = outbox_.to(m.to, codec::peer_bytes(m));
    frame.raft.push_back(std::move(m));
  }
  messages.clear();
}

void Peers::excuse_all(Now now) {
  for (auto& [site, peer] : all_) peer.last_contact = std::max(peer.last_contact, now.boot);
}

/// Another process than the one that is remembered: a copy of a data folder, or a second node.
Errc Peers::two_speak(Now now, PeerView& peer, const codec::PeerHeader& header) {
  const bool is_first = !std::exchange(peer.foreign, true);
  if (is_first) {
    replica_.came_back(header.site, {});  // who acknowledged may be the one that is gone
    peer.logged_as = {};
  }
  const bool do_both_run = !is_first && peer.level_received_at > peer.foreign_seen_at;
  peer.is_copied = header.instance == peer.memory.instance;
  peer.foreign_seen_at = now.boot;
  const std::string_view why = quarantine_of(peer);
  if ((why == "forgot" || do_both_run) && std::exchange(peer.logged_as, why) != why) {
    telemetry::log_error(why == "forgot" ? "peer_forgot" : "duplicate_site",
                         {{"peer", header.site},
                          {"instance", to_hex(header.instance)},
                          {"advice", "see ops/docs/runbook-rejoin.md"}});
  }
  return Errc::duplicate_site;
}

/// A site that was taken in anew, as a learner, begins another life.
void Peers::begin_life(Now now, PeerView& peer, std::uint16_t generation) {
  if (generation <= peer.memory.generation) return;
  peer.before = peer.memory.instance;
  peer.life_began = now.boot;
  peer.rejoin_seen_at = {};
  peer.memory = next_life(peer);
  peer.memory.generation = generation;
  peer.forgot = peer.foreign = peer.has_joined = false;
  peer.status.reset();
  peer.displaced.reset();
  memory_due_ = true;
}

/// It could not apply this node's entries.
Errc Peers::refuse_older(PeerView& peer, const codec::PeerHeader& header) {
  if (std::exchange(peer.older_boot, header.boot) == header.boot) return Errc::level_too_low;
  telemetry::log_error(
      "peer_too_old",
      {{"peer", header.site},
       {"level", header.level},
       {"advice",
        "install this release on that centre; from a release before 0.4.0, the service stops until "
        "a majority of the voters has it: see ops/docs/runbook-upgrade.md"}});
  return Errc::level_too_low;
}

/// It is refused for good: nobody knows whom it voted for.
Errc Peers::refuse_for_good(PeerView& peer, const codec::PeerHeader& header) {
  telemetry::log_error("peer_forgot", {{"peer", header.site},
                                       {"held", header.held.index},
                                       {"held_term", header.held.term},
                                       {"kept", peer.memory.kept.index},
                                       {"kept_term", peer.memory.kept.term},
                                       {"advice", "see ops/docs/runbook-rejoin.md"}});
  peer.memory.former = header.instance;
  peer.forgot = true;
  keep_memories();
  return Errc::quarantined;
}

/// A clone's start looks like a restart, until the earlier process is heard again. That process
/// has forgotten nothing, provided that the clone has promised nothing in its name.
void Peers::reinstate(Now now, PeerView& peer, const codec::PeerHeader& header) {
  if (!peer.displaced || header.run != peer.displaced->run) return;
  if (now.boot - peer.boot_seen_at <= frames_under_way) return;
  peer.displaced->kept = peer.memory.kept;
  peer.memory = *std::exchange(peer.displaced, std::nullopt);
  peer.clone_run = std::exchange(peer.newest_run, 0);
  peer.forgot = false;
  telemetry::log_warning("peer_reinstated", {{"peer", header.site}});
  keep_memories();
}

/// A process that has received nothing can neither have voted nor acknowledged an entry.
void Peers::note_reception(PeerView& peer, const codec::PeerFrame& frame) {
  if (!peer.displaced || frame.header.run == peer.displaced->run) return;
  const auto is_pre_vote = [](const replica::Message& message) {
    const auto* request = std::get_if<replica::VoteRequest>(&message.body);
    return request && request->pre;
  };
  const bool is_receiving =
      frame.status && (frame.status->hears_you || !frame.status->reaches.empty());
  const bool is_opaque = frame.relayed || frame.piece;
  if (is_receiving || is_opaque || !std::ranges::all_of(frame.raft, is_pre_vote))
    peer.displaced.reset();
}

/// Is this who was heard before, and has it kept what it said it would keep (design D16)?
Errc Peers::recognise(Now now, PeerView& peer, const codec::PeerHeader& header) {
  PeerMemory& known = peer.memory;
  begin_life(now, peer, generation_of(room_.state().scalars().members, header.site));
  if (header.generation > known.generation && header.mode != NodeMode::quarantined) {
    peer.rejoin_seen_at = now.boot;
    return Errc::superseded;  // what this node knows of it: see on_log_frame()
  }
  reinstate(now, peer, header);
  // If the reinstated process falls silent, the supposed clone becomes the known one.
  const bool is_clone =
      peer.clone_run != 0 && header.run == peer.clone_run && header.run != known.run;
  if (is_clone && now.boot - peer.level_received_at < foreign_shown)
    return two_speak(now, peer, header);
  if (known.former && header.instance == known.former) {
    const bool is_replaced = known.instance && known.instance != known.former;
    peer.forgot |= !is_replaced;
    // A copy from before a rejoin must learn that it is refused, so that it freezes its local room.
    if (is_replaced && now.boot - peer.level_received_at > frames_under_way)
      two_speak(now, peer, header);
    return Errc::quarantined;
  }
  // Left over from the life before, or of one who is in this life and does not know it yet: that
  // one will say it again.
  const bool may_be_late = peer.before && header.instance == peer.before &&
                           header.generation < known.generation &&
                           now.boot - peer.life_began <= frames_under_way;
  if (may_be_late && !known.instance) return Errc::stale;
  give_way(peer, header);
  const bool is_known = static_cast<bool>(known.instance);
  const bool is_other = is_known && header.instance != known.instance;
  if (is_other) return two_speak(now, peer, header);
  const bool is_another = known.run != 0 && header.run != 0 && header.run != known.run;
  if (is_known && header.boot < known.boot) {  // left over from before its restart, or a copy
    const bool is_late = is_another && now.boot - peer.boot_seen_at > frames_under_way;
    return is_late && peer.boot_seen_at ? two_speak(now, peer, header) : Errc::stale;
  }
  if (header.boot == known.boot && is_another) {
    return two_speak(now, peer, header);
  }
  const bool is_start = !is_known || header.boot > known.boot;
  if (is_start && is_known) known.kept = std::max(known.kept, acknowledged(replica_, header.site));
  if (is_start && is_another && std::exchange(peer.newest_run, header.run) != header.run) {
    if (!peer.displaced) peer.displaced = known;
    peer.boot_seen_at = now.boot;
  }
  if (is_start) replica_.came_back(header.site, header.held.index);
  if (is_start && is_behind(header.held, known.kept)) return refuse_for_good(peer, header);
  peer.has_joined |= header.generation == known.generation;
  // One that is quarantined promises nothing: it is not who is to be held to its promises.
  if (is_start && header.mode != NodeMode::quarantined) {
    if (!is_known) peer.status.reset();
    known = {header.instance, header.boot, header.run, known.kept, known.generation, known.former};
    peer.boot_seen_at = now.boot;
    peer.forgot = false;
    memory_due_ = true;
  }
  return Errc::ok;
}

void Peers::watch_leader(Now now) {
  if (replica_.leader() || !led_at_) led_at_ = now.boot;
}

/// A survivor went on alone (`vigie recover`): the peer is of its generation, or this node is. The
/// newer one counts, except where this node has had a leader: then its majority was never lost, and
/// one centre of it that was given up by mistake must not end the others, one restart after the
/// other.
Errc Peers::meet(Now now, PeerView& peer, const codec::PeerHeader& header, Generation theirs) {
  const std::string generation = to_text(theirs), ours = to_text(settings_.generation);
  const std::initializer_list<telemetry::Field> about = {
      {"peer", header.site},
      {"theirs", generation},
      {"ours", ours},
      {"advice", "see ops/docs/runbook-backup.md"}};
  const bool is_newer = number_of(theirs) > number_of(settings_.generation);
  const bool is_new_here = room_.directory().version == 0 && !replica_.commit();
  const bool is_lost = led_at_ && now.boot - led_at_ >= given_up_after;
  if (!is_newer || settings_.is_quarantined() || !(is_new_here || is_lost)) {
    const bool is_told = std::exchange(peer.stranger, header.instance) == header.instance;
    if (!is_told) telemetry::log_warning("peer_of_another_generation", about);
    return Errc::wrong_federation;
  }
  DiskJob job;
  if (is_new_here) {
    telemetry::log_info("generation_joined", about);
    job.batch.generation = shell_.settings.generation = theirs;
  } else {
    telemetry::log_error("superseded", about);
    job.batch.values.emplace_back(superseded_value, std::to_string(theirs.value));
    shell_.settings.quarantine = "the federation was recovered without this centre";
    superseded_at_ = now.boot;
  }
  ports_.write(std::move(job));
  return is_new_here ? Errc::ok : Errc::wrong_federation;
}

Errc Peers::admit(Now now, PeerView& peer, const codec::PeerHeader& header) {
  const std::uint64_t differs = header.federation ^ federation_hash_;
  if (differs >> 32 != 0) return Errc::wrong_federation;
  const Generation theirs{static_cast<std::uint32_t>(differs)};
  if (theirs != settings_.generation) {
    if (const Errc code = meet(now, peer, header, theirs); code != Errc::ok) return code;
  }
  if (header.version != protocol_version) return Errc::wrong_version;
  if (header.level < std::max(room_.level(), level_min)) return refuse_older(peer, header);
  if (const Errc code = recognise(now, peer, header); code != Errc::ok) return code;
  if (peer.foreign && now.boot - peer.foreign_seen_at >= foreign_shown) {
    peer.foreign = false;
    telemetry::log_info("duplicate_site_gone", {{"peer", header.site}});
  }
  peer.level = header.level;
  peer.level_received_at = now.boot;
  peer.mode = header.mode;
  // Two runs of one folder cannot be told apart by what they hold: neither votes (F18).
  if (peer.foreign && peer.is_copied) return Errc::duplicate_site;
  // Whoever works at the door of a quarantined one is as cut off as if it were silent.
  if (header.mode != NodeMode::quarantined) peer.last_contact = now.boot;
  return Errc::ok;
}

void Peers::take_status(Now now, PeerView& peer, codec::SiteStatus status) {
  if (status.utc) peer.clock_ahead = status.utc - now.utc;
  peer.status = std::move(status);
  peer.status_at = now.boot;
  peer.status_elapsed = now.elapsed();
}

void Peers::send_status(Now now, const codec::SiteStatus& status) {
  for (const auto& [site, peer] : all_) send_status(now, site, status);
}

void Peers::send_status(Now now, SiteId site, codec::SiteStatus status) {
  const transport::Routes& routes = shell_.links.routes();
  status.utc = now.utc;
  if (!shell_.clock.is_guess()) status.counted = shell_.now(now);
  status.refuses_you = is_refused(all_.at(site));
  status.hears_you = routes.is_receiving(now.boot, site);
  if (!settings_.is_quarantined()) status.reaches = routes.reached(now.boot);
  outbox_.to(site, codec::peer_status_bytes).status = std::move(status);
}

bool Peers::refuse_us(Now now) const {
  std::size_t refusing = 0, heard = 0;
  for (const auto& [site, peer] : all_) {
    if (!peer.status || is_silent(now, peer)) continue;
    ++heard;
    if (!peer.status->refuses_you) continue;
    if (site == replica_.leader()) return true;  // by which everything goes
    ++refusing;
  }
  return 2 * refusing > heard;
}

std::map<SiteId, PeerMemory> Peers::memories() const {
  std::map<SiteId, PeerMemory> all;
  for (const auto& [site, peer] : all_) all[site] = peer.memory;
  all.insert(gone_.begin(), gone_.end());
  return all;
}

void Peers::recall() {
  for (const auto& [site, memory] : memories_from(settings_.peers_mark)) {
    const auto peer = all_.find(site);
    (peer != all_.end() ? peer->second.memory : gone_[site]) = memory;
  }
}

void Peers::remember() {
  const bool has_new_start = memory_due_;
  for (auto& [site, peer] : all_) {
    if (!peer.memory.instance || !quarantine_of(peer).empty()) continue;
    const LogPosition told = peer.status ? peer.status->kept : LogPosition{};
    const LogPosition kept = std::max(told, acknowledged(replica_, site));
    if (kept <= peer.memory.kept) continue;
    peer.memory.kept = kept;
    memory_due_ = true;
  }
  if (has_new_start) keep_memories();
}

void Peers::keep_memories() {
  if (settings_.is_quarantined()) return;
  memory_due_ = true;
  DiskJob job;
  add_to(job.batch);
  ports_.write(std::move(job));
}

void Peers::add_to(storage::WriteBatch& batch) {
  if (!memory_due_) return;
  batch.values.emplace_back(peers_value, to_text(memories()));
  memory_due_ = false;
}

Level Peers::common_level(Now now) const {
  constexpr Millis away_after = 60_s;
  Level common = level_max;
  for (const auto& [site, peer] : all_) {
    const bool is_away = peer.level_received_at && now.boot - peer.level_received_at >= away_after;
    if (!is_away) common = std::min(common, peer.level);
  }
  return common;
}

}  // namespace vigie::actors
