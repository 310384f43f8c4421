#include "actors/host/base/halting.hpp"

#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// The same wherever the entry is the same.
std::string hash_of(const LogEntry& entry) { return to_hex(storage::chain_step({}, entry)); }

}  // namespace

Halting::Halting(Shell& shell)
    : Part(shell), box_(settings_.black_box ? *settings_.black_box : own_box_) {
  at_ = count_end(box_, settings_.build, room_.applied());
  if (box_.ends > 0) {
    telemetry::log_warning("ended_while_applying", {{"index", box_.suspect}, {"times", box_.ends}});
  }
  if (!is_halted()) return;
  const replica::Log& log = replica_.log();
  if (at_ > log.base() && at_ <= log.last_index()) hash_ = hash_of(log.at(at_));
  telemetry::log_error(
      "apply_halted",
      {{"index", at_}, {"hash", hash_}, {"advice", "see ops/docs/runbook-apply-halted.md"}});
}

bool Halting::stops_before(const LogEntry& entry) {
  if (!at_ || entry.index < at_) {
    begin_entry(box_, entry.index);
    return false;
  }
  if (entry.index == at_ && hash_.empty()) {
    hash_ = hash_of(entry);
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
