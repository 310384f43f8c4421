#include "nodes/board/connection/pending_queries.hpp"

#include <algorithm>
#include <utility>

namespace vigie::board {

void PendingQueries::add(Send send_query, OnReply then, Turn turn) {
  const std::uint64_t number = next_++;
  const bool must_wait = turn.is_abandoned && turns_held_ == sent_max;
  Pending& query = all_[number] = {std::move(send_query), std::move(then), std::move(turn)};
  query.timer = loop_.after(timeout, [this, number, must_wait, before = turns_answered_] {
    fail(number, must_wait && turns_answered_ > before ? Errc::busy : Errc::unreachable);
    send_waiting();
  });
  must_wait ? waiting_.push_back(number) : send(number);
}

void PendingQueries::send(std::uint64_t number) {
  Pending& query = all_.at(number);
  query.holds_turn = query.turn.is_abandoned != nullptr;
  turns_held_ += query.holds_turn ? 1 : 0;
  std::exchange(query.send,
                {})([this, number](const QueryReply& reply) { receive(number, reply); });
}

void PendingQueries::send_waiting() {
  while (!waiting_.empty() && turns_held_ < sent_max) {
    const std::uint64_t number = waiting_.front();
    waiting_.pop_front();
    const auto at = all_.find(number);
    if (at == all_.end()) continue;
    at->second.turn.is_abandoned() ? fail(number, Errc::busy) : send(number);
  }
}

void PendingQueries::receive(std::uint64_t number, const QueryReply& reply) {
  const auto at = all_.find(number);
  if (at == all_.end()) return;
  if (!at->second.holds_turn) return finish(number, reply);
  ++turns_answered_;
  at->second.timer = {};
  at->second.reply = reply;
  replied_.push_back(number);
  if (replied_.size() == 1) handling_ = loop_.after(0_ms, [this] { handle_next_reply(); });
}

Waiting PendingQueries::hold_replies() {
  const Waiting hold = std::make_shared<bool>();
  hold_ = hold;
  return hold;
}

void PendingQueries::handle_next_reply() {
  const auto next = std::ranges::find_if(replied_, [this](std::uint64_t one) {
    return hold_.expired() || all_.at(one).reply->json.size() <= short_reply_bytes;
  });
  if (next == replied_.end()) {
    handling_ = loop_.after(5_ms, [this] { handle_next_reply(); });
    return;
  }
  const std::uint64_t number = *next;
  replied_.erase(next);
  if (!replied_.empty()) handling_ = loop_.after(0_ms, [this] { handle_next_reply(); });
  finish(number, *std::exchange(all_.at(number).reply, std::nullopt));
  send_waiting();
}

void PendingQueries::fail(std::uint64_t number, Errc code) {
  QueryReply reply;
  reply.code = code;
  finish(number, reply);
}

void PendingQueries::finish(std::uint64_t number, const QueryReply& reply) {
  const auto query = all_.extract(number);
  turns_held_ -= query.mapped().holds_turn ? 1 : 0;
  query.mapped().then(reply);
}

}  // namespace vigie::board
