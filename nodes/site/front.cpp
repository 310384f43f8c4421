#include "nodes/site/front.hpp"

#include "messages/codec/client_codec.hpp"
#include "messages/codec/peer_codec.hpp"
#include "messages/codec/read_receipt.hpp"
#include "nodes/site/frame_cost.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::site {

void Front::on_started(link::Link& link) {
  loop_ = std::make_unique<actors::Loop>(system_);
  const std::lock_guard lock(link_mutex_);
  link_ = &link;
  link.wake_at(actors::read_clocks().boot);  // whatever the room asked for before
}

void Front::on_stopping() {
  {
    const std::lock_guard lock(link_mutex_);
    link_ = nullptr;
  }
  batch_.reset();
  loop_.reset();
}

void Front::pay(std::size_t frames, std::size_t bytes) {
  const std::lock_guard lock(link_mutex_);
  if (link_) link_->consumed(frames, bytes);
}

void Front::on_disk(actors::DiskDone done, const std::atomic<bool>& awaits_write) {
  const std::lock_guard lock(link_mutex_);
  if (!link_) return room_.post_one(std::move(done));
  const bool is_write = done.is_write();
  link_->call_later([this, done = std::move(done)]() mutable { add(std::move(done)); });
  if (!is_write || awaits_write) link_->hurry();
}

void Front::wake_at(BootTime due) {
  const std::lock_guard lock(link_mutex_);
  if (link_) link_->wake_at(due);
}

void Front::add(actors::RoomInput input) {
  if (!batch_) batch_ = std::make_shared<std::vector<actors::RoomInput>>();
  batch_->push_back(std::move(input));
}

void Front::complain(link::ConnectionId connection, const Error& error) {
  metrics_.door.rejected_client.of(errc_name(error.code)).add();
  std::vector<link::ToClient> out;
  out.push_back({connection, codec::encode_node({Complaint{error.code, error.what}})});
  link_->send_clients(std::move(out));
}

/// Nothing is served before a Hello: version and federation come first.
bool Front::greeted(const link::ClientFrame& frame, const std::vector<ClientMessage>& messages) {
  if (greeted_.contains(frame.connection.value)) return true;
  if (messages.empty() || !std::holds_alternative<Hello>(messages.front())) return false;
  greeted_.insert(frame.connection.value);
  return true;
}

std::int64_t Front::on_client(const link::ClientFrame& frame) {
  ++frames_;
  bytes_ += frame.bytes.size();
  const std::int64_t opening_us =
      greeted_.contains(frame.connection.value) ? 0 : connection_cost_us;
  auto messages = codec::decode_client(frame.bytes);
  if (!messages || !greeted(frame, *messages)) {
    complain(frame.connection,
             messages ? Error{Errc::wrong_version, "send Hello first"} : messages.error());
    return command_cost_us;
  }
  const std::int64_t cost_us = frame_cost_us(*messages, frame.bytes.size(), frame.is_concentrator);
  for (ClientMessage& message : *messages) {
    if (codec::is_read_receipt(message)) {
      link_->grant_frames(frame.connection, codec::frames_per_read_receipt);
    } else {
      clients_.push_back({frame.connection.value, frame.key, std::move(message)});
    }
  }
  return opening_us + cost_us;
}

void Front::on_peers(const std::vector<link::PeerFrame>& frames) {
  for (const link::PeerFrame& frame : frames) {
    auto decoded = codec::decode_peer(frame.bytes);
    if (!decoded) {
      metrics_.door.rejected_peer.of(errc_name(decoded.error().code)).add();
      continue;
    }
    if (decoded->header.site != frame.from) {
      metrics_.door.rejected_peer.of(errc_name(Errc::unauthorised)).add();
      continue;
    }
    add(actors::PeerInput{frame.from, std::move(*decoded)});
  }
}

void Front::on_client_gone(link::ConnectionId connection) {
  greeted_.erase(connection.value);
  // Behind what it sent before; and the role actors are told behind what the room passes on to
  // them.
  if (!clients_.empty()) add(actors::ClientInputs{std::move(clients_)});
  clients_.clear();
  add(actors::ClientGone{connection.value});
  add(actors::Fence{[this, connection] { supervised_.forget(connection.value); }});
}

/// On the room's thread, which knows whose key it is.
void Front::on_refused(const link::Refusal& refusal) {
  const std::string signs = link::to_z85(refusal.key);
  const auto left_out = refusals_.pass(signs + refusal.from, actors::read_clocks().boot);
  if (!left_out) return;
  const auto log = [refusal, signs, more = *left_out](const Key* key, UtcTime keys_at) {
    const std::string_view fault = fault_of(key, keys_at);
    telemetry::log_warning("key_refused", {{"door", refusal.is_peer ? "peer" : "client"},
                                           {"from", refusal.from},
                                           {"public", signs.substr(0, 8)},
                                           {"key", key ? key->id : KeyId{}},
                                           {"person", key ? key->person : PersonId{}},
                                           {"node", key ? key->node : SiteId{}},
                                           {"why", fault.empty() ? "no_node" : fault},
                                           {"more", more}});
  };
  add(actors::FindKey{refusal.key, log, refusal.is_peer});
}

void Front::on_peer_refuses(SiteId site) {
  telemetry::log_warning(
      "peer_refuses", {{"peer", site},
                       {"advice",
                        "see key_refused in that centre's log. If there is none, its key differs "
                        "from the one in this node's directory: see ops/docs/runbook-keys.md"}});
}

void Front::after_batch() {
  if (!clients_.empty()) add(actors::ClientInputs{std::move(clients_)});
  clients_.clear();
  if (frames_ > 0) {  // credit is paid back once the room has dealt with the batch
    add(actors::Fence{[this, frames = frames_, bytes = bytes_] { pay(frames, bytes); }});
    frames_ = bytes_ = 0;
  }
  if (batch_) room_.post(std::move(batch_));
  batch_.reset();
  if (loop_->run()) link_->call([] {});  // no sleep before their next turn
}

}  // namespace vigie::site
