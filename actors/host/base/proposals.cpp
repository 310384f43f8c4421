#include "actors/host/base/proposals.hpp"

#include <algorithm>

#include "messages/codec/proposal_codec.hpp"
#include "messages/types/limits.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

bool fits_entry(const std::string& proposal) {
  constexpr std::size_t stamp_bytes = 16;
  return proposal.size() + stamp_bytes <= limits::entry_bytes;
}

}  // namespace

Proposals::Proposals(Shell& shell, const Halting& halting, Answered answered)
    : Part(shell),
      halting_(halting),
      answered_(std::move(answered)),
      next_correlation_(shell.first_number()) {}

/// An entry that is too large would take its whole batch with it, and one that nobody can decode
/// would be answered by nobody. What clients sent was decoded already; feeds and hospitals bring
/// bytes of their own.
Errc Proposals::unfit(const Pending& pending) const {
  if (!fits_entry(pending.proposal)) return Errc::too_large;
  if (!pending.done) return Errc::ok;
  const auto readable = codec::decode_proposal(pending.proposal);
  return readable ? Errc::ok : readable.error().code;
}

void Proposals::propose(Now now, Proposal proposal, Pending pending) {
  const std::uint64_t correlation = next_correlation_++;
  proposal.door = settings_.self;
  proposal.correlation = correlation;
  pending.founding =
      pending.connection == 0 && std::holds_alternative<ApplyDirectory>(proposal.command);
  pending.proposal = codec::encode_proposal(proposal);
  if (!pending.since) pending.since = now.boot;
  if (const Errc bad = unfit(pending); bad != Errc::ok) {
    Answer refused;
    refused.code = bad;
    pending_.emplace(correlation, std::move(pending));
    return answer(correlation, refused);
  }
  if (room_.directory().version > 0 || pending.founding) to_send_.push_back(correlation);
  pending_.emplace(correlation, std::move(pending));
}

void Proposals::propose_own(Now now, Command command) {
  Proposal proposal;
  proposal.key = shell_.own_key;
  proposal.command = std::move(command);
  Pending pending;
  pending.of_leader = !std::holds_alternative<ApplyDirectory>(proposal.command);
  pending.is_promised = std::holds_alternative<ExpireSession>(proposal.command);
  propose(now, std::move(proposal), std::move(pending));
}

void Proposals::propose_first(Now now, Command command) {
  std::vector<std::uint64_t> waiting = std::move(to_send_);
  to_send_.clear();
  propose_own(now, std::move(command));
  to_send_.insert(to_send_.end(), waiting.begin(), waiting.end());
}

void Proposals::forward(std::string proposal) { forwarded_.push_back(std::move(proposal)); }

void Proposals::resend(Now now, bool all) {
  constexpr Millis patience = 1_s;
  const bool founded = room_.directory().version > 0;
  std::vector<std::uint64_t> again;
  for (const auto& [correlation, pending] : pending_) {
    if (!founded && !pending.founding) continue;               // nobody is known yet: it waits
    const bool in_log = replica_.is_leader() && pending.sent;  // commits, or the term changes
    if (!all && in_log) continue;
    if (all || now.boot - pending.sent >= patience) again.push_back(correlation);
  }
  to_send_ = std::move(again);
}

void Proposals::send(Now now) {
  const SiteId leader = replica_.leader();
  if (leader != sent_to_ || replica_.term() != sent_in_) {
    sent_to_ = leader;
    sent_in_ = replica_.term();
    resend(now, true);
  }
  // Of what this node does not apply its clients would never hear what became.
  if (!leader || halting_.is_halted() || (to_send_.empty() && forwarded_.empty())) return;
  if (replica_.is_leader()) return stamp_and_propose(now);
  forwarded_.clear();  // their doors ask whoever leads now
  for (std::uint64_t correlation : to_send_) {
    const auto pending = pending_.find(correlation);
    if (pending == pending_.end()) continue;
    pending->second.sent = now.boot;
    const std::string& proposal = pending->second.proposal;
    outbox_.to(leader, codec::peer_bytes(proposal)).proposals.push_back(proposal);
  }
  to_send_.clear();
}

void Proposals::stamp_and_propose(Now now) {
  if (!shell_.leads) return;  // the term's Tick goes first: it restarts the offers (design D8)
  std::vector<std::pair<EntryKind, Payload>> batch;
  const FedTime at = shell_.clock.at(now);
  const std::vector<std::uint64_t> mine = to_send_;
  for (std::uint64_t correlation : to_send_) {
    const auto pending = pending_.find(correlation);
    if (pending == pending_.end()) continue;
    pending->second.sent = now.boot;
    batch.emplace_back(EntryKind::command,
                       Payload(codec::make_entry_payload(at, pending->second.proposal)));
  }
  to_send_.clear();
  for (const std::string& proposal : forwarded_) {
    if (!fits_entry(proposal)) continue;
    batch.emplace_back(EntryKind::command, Payload(codec::make_entry_payload(at, proposal)));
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
  if (pending.barrier || pending.connection != 0) {
    answered_(pending, answer);
  } else if (pending.done) {
    pending.done(answer);
  }
}

void Proposals::answer_all(const Answer& answer) {
  while (!pending_.empty()) this->answer(pending_.begin()->first, answer);
}

/// Where nothing is decided no client waits: another centre may serve them, and what they sign next
/// is handed in once this is answered.
void Proposals::expire(Now now, Errc idle) {
  std::vector<std::uint64_t> late;
  for (const auto& [correlation, pending] : pending_) {
    const bool is_late = now.boot - pending.since >= settings_.pending_max;
    const bool is_clients = pending.connection != 0 && !pending.barrier;
    const bool is_in_vain =
        idle != Errc::ok && is_clients && !pending.is_report && !pending.kept_no;
    if (is_in_vain || (is_late && !pending.is_promised)) late.push_back(correlation);
  }
  Answer unknown;
  unknown.code = idle != Errc::ok ? idle : replica_.leader() ? Errc::timeout : Errc::no_leader;
  for (std::uint64_t correlation : late) answer(correlation, unknown);
}

BootTime Proposals::forget_attaches(const Attach& again) {
  BootTime since;
  std::erase_if(pending_, [&](const auto& entry) {
    const Pending& waits = entry.second;
    const bool is_attach = waits.connection != 0 && !waits.request && !waits.barrier;
    const bool is_same = is_attach && !waits.sent && waits.session == again.session &&
                         waits.incarnation == again.incarnation;
    if (is_same && (!since || waits.since < since)) since = waits.since;
    return is_same;
  });
  return since;
}

void Proposals::lose(Connection connection) {
  for (auto& [correlation, pending] : pending_) {
    if (pending.connection != connection) continue;
    pending.is_gone = true;
    if (!pending.barrier) continue;
    pending.barrier.reset();
    pending.connection = 0;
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
