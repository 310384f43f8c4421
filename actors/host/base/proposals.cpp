#include "actors/host/base/proposals.hpp"

#include <algorithm>

#include "actors/core/replica/checksum.hpp"
#include "actors/host/base/peer_links.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t stamp_bytes = 16;

/// How long a large proposal may need to reach a quorum over the slowest supported line.
Millis replication_time(const Pending& pending) {
  if (!is_large_proposal(pending.proposal)) return {};
  return 2_s * static_cast<std::int64_t>(pending.proposal.size() / transport::bytes_per_second_min);
}

bool brings_directory(const Command& command) {
  return holds_any<ApplyDirectory, FoundLocalRoom>(command);
}

using EntryBatch = std::vector<std::pair<EntryKind, Payload>>;

/// The proposal is checked after it was copied; the entry's own checksum takes over from there.
void add_stamped(EntryBatch& batch, FedTime at, SiteId from, const std::string& proposal,
                 std::uint32_t checksum) {
  Payload payload(codec::make_entry_payload(at, proposal));
  const auto copy = std::string_view(payload.bytes()).substr(stamp_bytes);
  if (replica::checksum_of(copy) != checksum) {
    return telemetry::log_error("entry_refused", {{"peer", from}, {"advice", checksum_advice}});
  }
  batch.emplace_back(EntryKind::command, std::move(payload));
}

}  // namespace

Proposals::Proposals(Shell& shell, const Halting& halting, Answered answered)
    : Part(shell),
      halting_(halting),
      answered_(std::move(answered)),
      next_correlation_(shell.first_number()) {}

bool may_precede_service(const Command& command) {
  if (const auto* attach = std::get_if<Attach>(&command))
    return attach->role == Role::administrator;
  return holds_any<SetLevel, Tick, ChangeSite, MoveSite, Detach>(command);
}

/// No node serves without a directory, or below level_min.
bool Proposals::must_wait(const Pending& pending) const {
  if (room_.directory().version == 0) return !pending.founding;
  return room_.level() < level_min && !pending.may_precede_service;
}

/// An entry that is too large would take its whole batch with it, and one that nobody can decode
/// would be answered by nobody. What clients sent was decoded already; feeds and hospitals bring
/// bytes of their own.
Errc Proposals::unfit(const Pending& pending, const Command& command) const {
  const bool may_be_large = brings_directory(command) || holds_any<ImportExams>(command);
  const std::size_t bytes_max = may_be_large ? limits::large_entry_bytes : limits::entry_bytes;
  if (pending.proposal.size() + stamp_bytes > bytes_max) return Errc::too_large;
  if (!pending.done) return Errc::ok;
  const auto readable = codec::decode_proposal(pending.proposal);
  return readable ? Errc::ok : readable.error().code;
}

/// A client that repeats a large request waits for the first attempt, which may still be in
/// transit.
bool Proposals::joins_earlier(const Pending& again) {
  if (!is_large_proposal(again.proposal) || !again.request) return false;
  for (auto& [correlation, first] : pending_) {
    const bool is_same = first.session == again.session && first.request == again.request &&
                         first.incarnation == again.incarnation &&
                         first.content_hash == again.content_hash;
    if (!is_same) continue;
    first.connection = again.connection;
    first.is_gone = false;
    return true;
  }
  return false;
}

void Proposals::propose(Now now, Proposal proposal, Pending pending) {
  const std::uint64_t correlation = next_correlation_++;
  proposal.door = settings_.self;
  proposal.correlation = correlation;
  const bool sets_first_level =
      room_.directory().version == 0 && holds_any<SetLevel>(proposal.command);
  pending.founding =
      pending.connection == 0 && (brings_directory(proposal.command) || sets_first_level);
  pending.may_precede_service = may_precede_service(proposal.command);
  pending.proposal = codec::encode_proposal(proposal);
  pending.checksum = replica::checksum_of(pending.proposal);
  pending.content_hash = proposal.content_hash;
  if (joins_earlier(pending)) return;
  if (!pending.since) pending.since = now.boot;
  if (const Errc bad = unfit(pending, proposal.command); bad != Errc::ok) {
    Answer refused;
    refused.code = bad;
    pending_.emplace(correlation, std::move(pending));
    return answer(correlation, refused);
  }
  if (!must_wait(pending)) to_send_.push_back(correlation);
  pending_.emplace(correlation, std::move(pending));
}

void Proposals::propose_own(Now now, Command command) {
  Proposal proposal;
  proposal.key = shell_.own_key;
  proposal.command = std::move(command);
  Pending pending;
  pending.of_leader = !holds_any<ApplyDirectory>(proposal.command);
  pending.is_promised = holds_any<ExpireSession>(proposal.command);
  propose(now, std::move(proposal), std::move(pending));
}

void Proposals::propose_first(Now now, Command command) {
  std::vector<std::uint64_t> waiting = std::move(to_send_);
  to_send_.clear();
  propose_own(now, std::move(command));
  to_send_.insert(to_send_.end(), waiting.begin(), waiting.end());
}

void Proposals::forward(SiteId from, codec::PeerFrame& frame) {
  if (frame.proposal_checksums.size() != frame.proposals.size()) return;
  for (std::size_t i = 0; i < frame.proposals.size(); ++i)
    forwarded_.push_back({from, std::move(frame.proposals[i]), frame.proposal_checksums[i]});
}

/// No duplicate is queued behind a transfer, which either holds the proposal or delays its entry.
bool Proposals::is_due(Now now, const Pending& pending, bool all) const {
  const SiteId leader = replica_.leader();
  if (!pending.sent || pending.sent_to != leader) return true;
  const transport::Channel& channel = shell_.links.channel(leader);
  const bool is_large = is_large_proposal(pending.proposal);
  if (is_large && channel.holds(transport::Lane::large_proposals)) return false;
  if (pending.sent_in != replica_.term() || (all && !is_large)) return true;
  if (replica_.is_leader()) return false;  // it is in the log: it commits, or the term changes
  if (channel.holds(transport::Lane::proposals) || shell_.links.is_transferring(now.boot, leader)) {
    return false;
  }
  const Millis timeout = 1_s + channel.window().round_trip() * 2 + shell_.slow_disk_allowance();
  return now.boot - pending.sent >= timeout + replication_time(pending);
}

void Proposals::resend(Now now, bool all) {
  if (all) shell_.links.cancel(last_leader_, transport::Lane::proposals);
  to_send_.clear();
  for (const auto& [correlation, pending] : pending_) {
    if (!must_wait(pending) && is_due(now, pending, all)) to_send_.push_back(correlation);
  }
}

void Proposals::mark_sent(Now now, Pending& pending) {
  pending.sent = now.boot;
  pending.sent_to = replica_.leader();
  pending.sent_in = replica_.term();
  if (!waiting_since_ && !is_large_proposal(pending.proposal)) waiting_since_ = now.boot;
}

void Proposals::follow_leader(Now now) {
  const SiteId leader = replica_.leader();
  if (leader == sent_to_ && replica_.term() == sent_in_) return;
  if (replica_.term() != sent_in_) waiting_since_ = {};
  sent_to_ = leader;
  sent_in_ = replica_.term();
  resend(now, true);
  if (!leader || leader == last_leader_) return;
  shell_.links.cancel(std::exchange(last_leader_, leader), transport::Lane::large_proposals);
}

void Proposals::send(Now now) {
  follow_leader(now);
  const SiteId leader = replica_.leader();
  // Of what this node does not apply its clients would never hear what became.
  if (!leader || halting_.is_halted() || (to_send_.empty() && forwarded_.empty())) return;
  if (replica_.is_leader()) return stamp_and_propose(now);
  forwarded_.clear();  // their doors ask whoever leads now
  for (std::uint64_t correlation : to_send_) {
    const auto at = pending_.find(correlation);
    if (at == pending_.end()) continue;
    Pending& pending = at->second;
    mark_sent(now, pending);
    codec::PeerFrame& frame = outbox_.to(leader, codec::peer_bytes(pending.proposal));
    frame.proposals.push_back(pending.proposal);
    frame.proposal_checksums.push_back(pending.checksum);
  }
  to_send_.clear();
}

void Proposals::stamp_and_propose(Now now) {
  if (!shell_.leads) return;  // the term's Tick goes first: it restarts the offers (design D8)
  EntryBatch batch;
  const FedTime at = shell_.clock.at(now);
  const std::vector<std::uint64_t> mine = std::exchange(to_send_, {});
  for (std::uint64_t correlation : mine) {
    const auto pending = pending_.find(correlation);
    if (pending == pending_.end()) continue;
    mark_sent(now, pending->second);
    add_stamped(batch, at, settings_.self, pending->second.proposal, pending->second.checksum);
  }
  for (const auto& [from, proposal, checksum] : forwarded_) {
    if (proposal.size() + stamp_bytes <= limits::large_entry_bytes)
      add_stamped(batch, at, from, proposal, checksum);
  }
  forwarded_.clear();
  if (batch.empty()) return;
  const auto first = replica_.propose(now.boot, std::move(batch));
  if (first) return;
  metrics_.raft.proposals_failed.of(errc_name(first.error().code)).add();
  for (std::uint64_t correlation : mine) {  // asked again within a second
    const auto pending = pending_.find(correlation);
    if (pending != pending_.end()) pending->second.sent = {};
  }
}

void Proposals::answer(std::uint64_t correlation, const Answer& answer) {
  const auto at = pending_.find(correlation);
  if (at == pending_.end()) return;
  failpoint(Failpoint::answer_before);
  Pending pending = std::move(at->second);
  pending_.erase(at);
  if (pending.founding && answer.code != Errc::ok) {
    telemetry::log_error("directory_refused",
                         {{"code", errc_name(answer.code)}, {"why", answer.text}});
  }
  if (pending.connection != 0) {
    answered_(pending, answer);
  } else if (pending.done) {
    pending.done(answer);
  }
}

void Proposals::committed(std::uint64_t correlation, const Answer& answer) {
  // A commit after the timeout has not served its sender, so it does not keep the centre in
  // service.
  if (pending_.contains(correlation)) waiting_since_ = {};
  this->answer(correlation, answer);
}

void Proposals::answer_all(const Answer& answer) {
  while (!pending_.empty()) this->answer(pending_.begin()->first, answer);
}

/// Where nothing is decided no client waits: another centre may serve them, and what they sign next
/// is handed in once this is answered.
void Proposals::expire(Now now, Errc idle) {
  std::vector<std::uint64_t> late;
  const Millis timeout = settings_.pending_max + shell_.slow_disk_allowance();
  const bool is_transferring = shell_.links.is_transferring(now.boot, last_leader_);
  for (auto& [correlation, pending] : pending_) {
    const bool is_large = is_large_proposal(pending.proposal);
    if (is_large && is_transferring && pending.sent) pending.since = pending.sent = now.boot;
    const bool is_late = now.boot - pending.since >= timeout + replication_time(pending);
    const bool is_clients = pending.connection != 0;
    // Its own entry can put this node behind for a while.
    const bool is_replicating = is_large && pending.sent && replica_.leader();
    const bool is_in_vain = idle != Errc::ok && is_clients && !pending.is_report &&
                            !pending.stored_reports_write_no && !is_replicating;
    if (!is_in_vain && (!is_late || pending.is_promised)) continue;
    late.push_back(correlation);
    if (!watcher_ || !pending.sent_to) continue;
    if (const auto sent = codec::decode_proposal(pending.proposal)) watcher_(sent->command);
  }
  Answer unknown;
  unknown.code = idle != Errc::ok ? idle : replica_.leader() ? Errc::timeout : Errc::no_leader;
  for (std::uint64_t correlation : late) answer(correlation, unknown);
}

std::vector<Command> Proposals::withdraw_unsent(
    const std::function<bool(const Command&)>& selects) {
  std::vector<Command> sent;
  std::vector<std::uint64_t> unsent;
  for (const auto& [correlation, pending] : pending_) {
    auto proposal = codec::decode_proposal(pending.proposal);
    if (!proposal || !selects(proposal->command)) continue;
    pending.sent_to ? sent.push_back(std::move(proposal->command)) : unsent.push_back(correlation);
  }
  for (const std::uint64_t correlation : unsent) answer(correlation, refuse({Errc::no_leader, {}}));
  return sent;
}

BootTime Proposals::forget_attaches(const Attach& again) {
  BootTime since;
  std::erase_if(pending_, [&](const auto& entry) {
    const Pending& waits = entry.second;
    const bool is_attach = waits.connection != 0 && !waits.request;
    const bool is_same = is_attach && !waits.sent && waits.session == again.session &&
                         waits.incarnation == again.incarnation;
    if (is_same && (!since || waits.since < since)) since = waits.since;
    return is_same;
  });
  return since;
}

void Proposals::lose(Connection connection) {
  for (auto& [correlation, pending] : pending_) {
    if (pending.connection == connection) pending.is_gone = true;
  }
}

void Proposals::end_leadership() {
  std::erase_if(pending_, [](const auto& p) { return p.second.of_leader; });
  forwarded_.clear();
}

bool Proposals::is_founding() const {
  return std::any_of(pending_.begin(), pending_.end(),
                     [](const auto& p) { return p.second.founding; });
}

}  // namespace vigie::actors
