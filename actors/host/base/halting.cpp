#include "actors/host/base/halting.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "messages/codec/proposal_codec.hpp"
#include "messages/types/protocol/batch.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// The same wherever the entry is the same.
std::string hash_of(const LogEntry& entry) { return to_hex(storage::chain_step({}, entry)); }

/// The orders that `command` submits or amends, each with the number of the command that does so.
std::vector<std::pair<std::size_t, OrderKey>> order_steps(const Command& command) {
  std::vector<std::pair<std::size_t, OrderKey>> steps;
  for (const Command& step : commands_in(command)) {
    if (const auto* amend = std::get_if<Amend>(&step)) {
      steps.emplace_back(step.index(), amend->request.key);
    } else if (const auto* submit = std::get_if<Submit>(&step)) {
      for (const Request& order : submit->requests) steps.emplace_back(step.index(), order.key);
    }
  }
  return steps;
}

}  // namespace

Halting::Halting(Shell& shell)
    : Part(shell), box_(settings_.black_box ? *settings_.black_box : own_box_) {
  at_ = count_end(box_, settings_.build, room_.applied());
  if (box_.ends > 0) {
    telemetry::log_warning("ended_while_applying", {{"index", box_.suspect}, {"times", box_.ends}});
  }
  if (!is_halted()) return;
  const replica::Log& log = replica_.log();
  if (at_ > log.base() && at_ <= log.last_index()) note_entry(log.at(at_));
  telemetry::log_error(
      "apply_halted",
      {{"index", at_}, {"hash", hash_}, {"advice", "see ops/docs/runbook-apply-halted.md"}});
}

/// Decoding is safe: the entry node decoded this command before it proposed it.
void Halting::note_entry(const LogEntry& entry) {
  hash_ = hash_of(entry);
  const auto payload = codec::split_entry_payload(entry.payload.bytes());
  if (entry.kind != EntryKind::command || !payload) return;
  if (auto proposal = codec::decode_proposal(payload->proposal))
    command_ = std::move(proposal->command);
}

bool Halting::is_repeated_by(const Command& command) const {
  if (!is_halted()) return false;
  const auto steps = order_steps(command);
  return std::ranges::find_first_of(steps, order_steps(command_)) != steps.end();
}

bool Halting::stops_before(const LogEntry& entry) {
  if (!at_ || entry.index < at_) {
    begin_entry(box_, entry.index);
    return false;
  }
  if (entry.index == at_ && hash_.empty()) {
    note_entry(entry);
    telemetry::log_error("apply_halted", {{"index", at_}, {"hash", hash_}});
  }
  return true;
}

void Halting::applied_all() {
  end_entries(box_, room_.applied());
  if (!at_ || is_halted()) return;
  telemetry::log_info("apply_resumed", {{"index", room_.applied()}});
  at_ = {};
  hash_.clear();
}

void Halting::leave(int code) {
  end_entries(box_, room_.applied());
  ports_.leave(code);
}

bool Halting::refuses(Connection connection, const ClientMessage& message) const {
  if (const auto* renew = std::get_if<Renew>(&message)) {
    outbox_.to_client(connection, RenewAck{renew->session, renew->incarnation, renew->mark, 0_ms,
                                           Errc::apply_halted});
    return true;
  }
  if (const auto* query = std::get_if<Query>(&message)) {
    if (!query->linearizable && query->seen <= room_.applied()) return false;
    outbox_.to_client(connection,
                      QueryReply{query->query, Errc::apply_halted, room_.applied(), true, {}});
    return true;
  }
  if (const auto* wish = std::get_if<Subscribe>(&message)) {
    if (wish->from <= room_.applied()) return false;
    outbox_.to_client(connection, Complaint{Errc::apply_halted, "subscribe"});
    return true;
  }
  return false;
}

}  // namespace vigie::actors
