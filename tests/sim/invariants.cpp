#include "tests/sim/invariants.hpp"

#include <xxhash.h>

#include <algorithm>

#include "actors/core/room/invariants.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::sim {
namespace {

constexpr Time archived_within = 10 * second;

}  // namespace

Invariants::Invariants(World& world, Findings& findings, Records& records, int sites)
    : world_(world),
      findings_(findings),
      records_(records),
      nodes_(static_cast<std::size_t>(sites + 2)),
      exams_(findings, records),
      guard_(findings, exams_.board()),
      privacy_(world, findings),
      local_(findings, records),
      safety_(findings) {
  for (std::uint16_t i = 1; i <= sites; ++i) members_.push_back({{i}, i <= voters_of(sites), 0, 0});
}

Invariants::Mark Invariants::mark_of(const LogEntry& entry) {
  const std::string& bytes = entry.payload.bytes();
  return {entry.term,
          XXH3_64bits_withSeed(bytes.data(), bytes.size(), static_cast<std::uint64_t>(entry.kind))};
}

// Disks.

/// I4, I6: what was synced and committed is there after any crash; so is a vote.
void Invariants::started(SiteId site, const replica::Start& found) {
  Node& node = nodes_[site.value];
  node.leads = false;
  if (node.damaged) return;
  const LogIndex last = found.entries.empty() ? found.snapshot.index : found.entries.back().index;
  const LogIndex must{std::min<std::uint64_t>(node.last().value, log_.size())};
  if (last < must) {
    findings_.add("I6",
                  "synced and committed up to " + std::to_string(must.value) +
                      ", found after a crash: up to " + std::to_string(last.value),
                  must, {}, site);
  }
  const HardState& was = node.hard;
  const bool kept = found.hard.term > was.term ||
                    (found.hard.term == was.term && (!was.vote || found.hard.vote == was.vote));
  if (!kept) {
    findings_.add("I4", "a synced vote of term " + std::to_string(was.term.value) + " is gone", {},
                  {}, site);
  }
  node.hard = found.hard;
  if (found.hard.vote) votes_[{found.hard.term, found.hard.vote}].insert(site);
  node.base = found.snapshot.index;
  node.durable.clear();
  for (const LogEntry& entry : found.entries) {
    if (entry.index.value != node.last().value + 1) continue;
    node.durable.push_back(mark_of(entry));
    const bool known = entry.index.value <= log_.size() && entry.index <= found.commit_seen;
    if (known && log_[entry.index.value - 1] != node.durable.back()) {
      findings_.add("I1", "a committed entry changed across a restart", entry.index, {}, site);
    }
  }
}

void Invariants::data_lost(SiteId site) {
  nodes_[site.value] = {};
  records_.disk_lost(site);
}

void Invariants::rolled_back(SiteId site) {
  nodes_.at(site.value).damaged = true;
  records_.disk_lost(site);
}

void Invariants::synced(SiteId site, const WriteMark& write) {
  Node& node = nodes_[site.value];
  if (node.damaged) return;
  if (write.hard) node.hard = *write.hard;
  if (write.hard && write.hard->vote) votes_[{write.hard->term, write.hard->vote}].insert(site);
  if (votes_.size() > 1000) votes_.erase(votes_.begin());
  installs_ += write.installed.has_value();
  if (write.installed && write.installed->index > node.base) {
    const std::uint64_t drop = write.installed->index.value - node.base.value;
    const auto size = static_cast<std::uint64_t>(node.durable.size());
    node.durable.erase(node.durable.begin(),
                       node.durable.begin() + static_cast<std::ptrdiff_t>(std::min(drop, size)));
    node.base = write.installed->index;
  }
  for (const LogEntry& entry : write.entries) {
    if (entry.index <= node.base) continue;
    const std::uint64_t position = entry.index.value - node.base.value - 1;
    if (position < node.durable.size()) node.durable.resize(position);
    if (position == node.durable.size()) node.durable.push_back(mark_of(entry));
  }
}

// The log.

void Invariants::commit(SiteId site, const actors::Host& host, const LogEntry& entry) {
  log_.push_back(mark_of(entry));
  committed_in_.push_back(host.replica().term());
  if (entry.kind == EntryKind::configuration) {
    if (auto members = replica::decode_members(entry.payload.bytes())) members_ = *members;
  }
  check_majority(entry.index, site, host);
  const auto payload = entry.kind == EntryKind::command
                           ? codec::split_entry_payload(entry.payload.bytes())
                           : Result<codec::EntryPayload>(Error{Errc::not_found, {}});
  if (!payload) return records_.committed(entry.index, {}, nullptr);
  const auto proposal = codec::decode_proposal(payload->proposal);
  if (proposal) {
    ++commands_.at(proposal->command.index());
    if (const auto* expire = std::get_if<ExpireSession>(&proposal->command)) {
      exams_.expiry(entry.index, *expire);
    }
    if (const auto* attach = std::get_if<Attach>(&proposal->command)) {
      exams_.login(entry.index, *attach);
    }
  }
  records_.committed(entry.index, payload->at, proposal ? &*proposal : nullptr);
}

bool Invariants::has(const Node& node, LogIndex index) const {
  if (index <= node.base) return true;
  return index <= node.last() &&
         node.durable[index.value - node.base.value - 1] == log_[index.value - 1];
}

/// I6: at the moment that an entry is first applied, it is on the disks of a majority: of who votes
/// by the log up to there, or by what the node that applies it has behind that.
void Invariants::check_majority(LogIndex index, SiteId site, const actors::Host& host) {
  std::string found;
  const std::vector<Member>* const lists[] = {&members_, &host.replica().members()};
  for (const std::vector<Member>* members : lists) {
    std::size_t have = 0;
    for (const Member& m : *members) have += m.voter && has(nodes_[m.site.value], index);
    const std::size_t all = replica::voters(*members);
    if (2 * have > all) return;
    found = std::to_string(have) + " of " + std::to_string(all);
  }
  findings_.add("I6", "applied while on " + found + " disks", index, {}, site);
}

/// I4: a leader has the votes of a majority, each on the disk of who gave it and forgot nothing.
void Invariants::check_votes(SiteId site, const replica::Replica& replica) {
  const auto& given = votes_[{replica.term(), site}];
  std::string found;
  const std::vector<Member>* const lists[] = {&members_, &replica.members()};
  for (const std::vector<Member>* members : lists) {
    std::size_t votes = 0;
    for (const Member& m : *members) votes += m.voter && given.contains(m.site);
    const std::size_t all = replica::voters(*members);
    if (2 * votes > all) return;
    found = std::to_string(votes) + " of " + std::to_string(all);
  }
  findings_.add(
      "I4", "leads term " + std::to_string(replica.term().value) + " by " + found + " synced votes",
      {}, {}, site);
}

void Invariants::applied(SiteId site, const actors::Host& host, const AppliedBatch& batch) {
  const LogIndex before{log_.size()};
  const replica::Log& log = host.replica().log();
  for (LogIndex i = next(batch.from); i <= batch.to; i = next(i)) {
    if (i <= log.base()) continue;
    const LogEntry& entry = log.at(i);
    if (i.value == log_.size() + 1) {
      commit(site, host, entry);
    } else if (i.value > log_.size()) {
      findings_.add("I1", "applied beyond what was committed anywhere", i, {}, site);
    } else if (log_[i.value - 1] != mark_of(entry)) {
      findings_.add("I1", "this node applied a different entry from the others", i, {}, site);
    }
  }
  check_digest(site, host, batch.to);
  std::vector<const Event*> fresh;
  for (const Event& event : batch.events) {
    if (event.index <= before) continue;
    fresh.push_back(&event);
    world_.note(name_of(event.kind), event.exam.value, event.by.value);
    if (event.kind == EventKind::exam_closed) closed_at_[event.exam] = world_.now();
    const bool is_ended = event.state == ExamState::cancelled || event.state == ExamState::refused;
    if (is_ended) ended_.insert(event.exam);
    guard_.take(event, host.room().directory());
    exams_.take(event);
  }
  const bool ahead = host.room().applied().value == log_.size();
  std::erase_if(ended_, [&](ExamId exam) {
    const bool gone = ahead && !host.room().state().exams().find(exam);
    if (gone) closed_at_[exam] = world_.now();
    return gone;
  });
  if (ahead && log_.size() > before.value) local_.observe_shared(host.room().state(), fresh);
  guard_.look(site, host.room().state());
  privacy_.observe(site, host.room().state());
  safety_.follow_shared(host);
  check_room(site, host);
}

/// I5: equal index, equal digest.
void Invariants::check_digest(SiteId site, const actors::Host& host, LogIndex at) {
  if (host.room().applied() != at) return;
  const Bits128 digest = host.room().digest();
  const auto [known, fresh] = digests_.try_emplace(at, digest);
  if (!fresh && known->second != digest) {
    findings_.add("I5", "the state differs from the other nodes' at this index", at, {}, site);
  }
  world_.note("applied", (std::uint64_t{site.value} << 48) | at.value, digest.low);
  if (digests_.size() > 20'000) digests_.erase(digests_.begin());
}

/// I8, I19: what can be said of a room without looking through it.
void Invariants::check_room(SiteId site, const actors::Host& host) {
  const room::State& state = host.room().state();
  const room::Scalars& count = state.scalars();
  if (state.exams().size() + count.archived != count.submitted + count.reopened) {
    findings_.add("I8", "submitted + reopened - archived - open is not 0", host.room().applied(),
                  {}, site);
  }
  const bool bounded = state.sessions().size() <= limits::sessions_count &&
                       state.orders().size() <= limits::closed_keys_count &&
                       host.unreplicated() <= 65'536;
  if (!bounded) {
    findings_.add("I19", "a table is over its bound", host.room().applied(), {}, site);
  }
}

// Leaders and promises.

void Invariants::acted(SiteId site, const actors::Host& host) {
  local_.observe_node(site, host.node().service.mode() == NodeMode::quarantined);
  const replica::Replica& replica = host.replica();
  Node& node = nodes_[site.value];
  const bool leads = replica.is_leader();
  if (leads && node.led != replica.term()) begin_term(site, replica);
  const bool settled = replica.is_settled_leader();
  if (settled && !had_leader_) {
    had_leader_ = true;
    if (led_last_ > 0) gaps_.push_back(world_.now() - led_last_);
  }
  node.leads = leads;
}

void Invariants::ended(SiteId site) {
  Node& node = nodes_[site.value];
  if (node.leads && had_leader_) {
    had_leader_ = false;
    led_last_ = world_.now();
  }
  node.leads = false;
  local_.ended(site);
  sent_locally_.erase(site);
}

void Invariants::begin_term(SiteId site, const replica::Replica& replica) {
  Node& node = nodes_[site.value];
  const Term term = replica.term();
  node.led = term;
  ++failovers_;
  world_.note("leads", site.value, term.value);
  const auto [at, fresh] = leaders_.try_emplace(term, site);
  if (!fresh && at->second != site) {  // I3
    findings_.add("I3", "two leaders of term " + std::to_string(term.value), {}, {}, site);
  }
  if (node.hard != HardState{term, site}) {  // I4
    findings_.add("I4", "leads term " + std::to_string(term.value) + " without a synced vote", {},
                  {}, site);
  }
  check_votes(site, replica);
  // I2: what was committed before its term. One who was paused may have won its votes long ago.
  LogIndex last{log_.size()};
  while (last && committed_in_[last.value - 1] >= term) last = previous(last);
  if (!last || last <= replica.log().base()) return;
  if (replica.log().term(last) != log_[last.value - 1].term) {
    findings_.add("I2", "a leader lacks a committed entry", last, {}, site);
  }
}

void Invariants::peer_frame(SiteId from, SiteId to, const codec::PeerFrame& frame,
                            const Promise& promise) {
  if (frame.relayed && frame.relayed->origin == from) {  // on the first hop, `promise` is its own
    const auto inner = codec::decode_peer(frame.relayed->frame);
    if (inner) peer_frame(from, frame.relayed->destination, *inner, promise);
  }
  for (const replica::Message& m : frame.raft) {
    if (const auto* vote = std::get_if<replica::VoteAnswer>(&m.body)) {
      const bool kept = promise.term > m.term || (promise.term == m.term && promise.vote == to);
      if (vote->granted && !vote->pre && !kept) {
        findings_.add(
            "I4",
            "a vote in term " + std::to_string(m.term.value) + " was sent before it was synced", {},
            {}, from);
      }
    } else if (const auto* ack = std::get_if<replica::AppendAnswer>(&m.body)) {
      // A newer leader may have overwritten those entries in the same group commit. Its voters are
      // a majority that never acknowledged them, so they cannot commit in the older term; I6 checks
      // that. A newer term alone is no excuse: the node may only have voted in it.
      const bool is_superseded = promise.written_in > m.term;
      if (ack->ok && ack->index > promise.last && !is_superseded) {
        findings_.add("I4", "acknowledged with " + std::to_string(promise.last.value) + " synced",
                      ack->index, {}, from);
      }
    }
  }
}

void Invariants::second_passed(SiteId site, const actors::Host& host, BootTime) {
  if (host.replica().absurd_messages() == 0) return;
  findings_.add("I3", "a peer sent a message that no correct node sends", host.room().applied(), {},
                site);
}

void Invariants::not_sent(SiteId door, ExamId exam) {
  findings_.add("I11", "a report was pending when its node started, and was not sent", {}, exam,
                door);
}

void Invariants::arrived(const DeliveryJob& job, Time cleared_at) {
  if (job.record.local.room) {
    sent_locally_[door_of(job.exam)].push_back(job);
    // A local room may be restored from a copy. The command storm follows its ledger.
    return safety_.ledger().stop_following(job.exam);
  }
  safety_.ledger().arrived(job, cleared_at, world_.now());
  safety_.bases().arrived(job, cleared_at, world_.now());
}

void Invariants::acted_locally(SiteId site, const actors::Host& host) {
  local_.observe_local(site, host.room());
  safety_.follow_local(site, host);
  for (const DeliveryJob& job : std::exchange(sent_locally_[site], {}))
    safety_.bases().arrived(job, world_.now(), world_.now());
}

void Invariants::delivered(SiteId door, const DeliveryJob& job) {
  if (delivery_kind(job.version) >= DeliveryKind::protocol) return;
  delivered_.emplace(job.exam, job.version, job.recipient);
  local_.delivered(job);
  const bool is_signed =
      std::any_of(job.record.reports.begin(), job.record.reports.end(), [&](const Report& r) {
        return job.version == preliminary_version ? r.kind == ReportKind::preliminary
                                                  : r.version == job.version;
      });
  const bool owed = job.version ? is_signed : is_ended_unread(job.record.state);
  if (!owed) {
    findings_.add("I11", "a hospital was sent an unsigned report", job.index, job.exam, door);
  }
}

// The end.

/// In the archive (with `report`, if there is one), or on its way there: what was closed a moment
/// ago may still be written.
bool Invariants::is_archived(ExamId exam, const storage::Journal& journal, ReportId report) const {
  const auto closed = closed_at_.find(exam);
  if (closed != closed_at_.end() && world_.now() - closed->second < archived_within) return true;
  const auto archived = journal.archived(exam);
  if (!archived || !*archived) return false;
  std::string name;
  for (int i = 0; i < 8; ++i) name += static_cast<char>(report.value >> (8 * i));
  return !report || (*archived)->bytes.find(name) != std::string::npos;
}

void Invariants::check_end(SiteId site, const actors::Host& host, const storage::Journal& journal) {
  for (const std::string& what : room::violations(host.room())) {
    findings_.add(what.substr(0, what.find(' ')), what, host.room().applied(), {}, site);
  }
  const LogIndex last = std::min(journal.last_index(), host.room().applied());
  for (LogIndex i{last.value / 64 * 64}; i >= journal.first_index() && i; i.value -= 64) {
    const auto chain = journal.chain(i);  // I18
    if (!chain) continue;
    const auto [known, fresh] = chains_.try_emplace(i, *chain);
    if (!fresh && known->second != *chain) {
      findings_.add("I18", "the hash chain differs from the other nodes'", i, {}, site);
    }
    if (i.value < 64) break;
  }
  check_reports(site, host, journal);
  privacy_.check_end(site, host, journal);
}

/// I11, I8: what somebody was told is kept, is there; and hospitals have what they are owed.
void Invariants::check_reports(SiteId site, const actors::Host& host,
                               const storage::Journal& journal) {
  const room::State& state = host.room().state();
  const auto is_just_closed = [&](ExamId exam) {  // then its record may not be written yet
    const room::OrderRecord* order = state.orders().find(exam);
    return order && order->closed_at && state.scalars().at < order->closed_at + 3_s;
  };
  for (const auto& [report, where] : records_.kept_reports()) {  // I11
    const auto& [exam, index] = where;
    if (index > host.room().applied()) continue;
    const bool was_filed = !index;  // by the door that kept it; others may be behind
    if (was_filed && !host.replica().is_settled_leader()) continue;
    bool found =
        state.parked().find(report) || safety_.is_absorbed(report) || safety_.was_displaced(report);
    const Exam* open = state.exams().find(exam);
    for (std::size_t i = 0; open && i < open->reports.size(); ++i) {
      const Report& kept = open->reports[i];
      found = found || (kept.id == report && kept.kind != ReportKind::preliminary);
    }
    // A held text gives way to the same text under another id.
    const auto held = safety_.held_texts().find(report);
    const bool was_held = held != safety_.held_texts().end();
    if (!found && open && was_held) {
      found = std::ranges::count(open->held_texts, held->second, &Report::text) > 0 ||
              std::ranges::count(open->reports, held->second, &Report::text) > 0;
    }
    if (!found && !open) {
      found = is_archived(exam, journal, was_held ? ReportId{} : report) ||
              privacy_.is_forgotten(exam, journal);
    }
    if (!found && !is_just_closed(exam))
      findings_.add("I11", "an acknowledged report is lost", index, exam, site);
  }
  for (const auto& [exam, index] : records_.kept_exams()) {  // I8
    if (index > host.room().applied() || state.exams().find(exam)) continue;
    if (!is_archived(exam, journal, {}) && !is_just_closed(exam)) {
      findings_.add("I8", "a submitted exam is lost", index, exam, site);
    }
  }
  guard_.check_end(site, state);
  if (!host.replica().is_settled_leader()) return;
  for (const auto& [door, id] : state.owed()) {
    const Exam* exam = state.exams().find(id);
    if (!exam) continue;
    const auto& entries = state.directory().establishment(exam->request.establishment)->doors;
    if (std::ranges::none_of(entries, [&](SiteId entry) { return state.is_reachable(entry); }))
      continue;
    // A late report is owed since somebody adopted it, not since it was written.
    FedTime written = exam->reports.empty() ? FedTime{} : exam->reports.back().at;
    const auto row = std::ranges::find(exam->deliveries, DeliveryState::pending, &Delivery::state);
    if (row != exam->deliveries.end() && row->issued) written = row->issued_at;
    if (std::max(written, exam->signed_at) + 60_s < state.scalars().at) {
      findings_.add("I11", "a delivery has been pending for a minute", host.room().applied(), id,
                    door);
    }
  }
}

}  // namespace vigie::sim
