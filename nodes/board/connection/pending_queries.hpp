// One user's queries that have no reply yet, with their timeouts.
//
// A reply can be long, and one thread serves all users. So the queries of a user's
// requests take turns: only a few are with the node at once, and their replies are handled one in
// each round of the event loop, between the work of other users.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>

#include "messages/types/protocol/wire.hpp"
#include "nodes/board/http/loop.hpp"

namespace vigie::board {

/// Empty: the query does not wait, because the board or a command needs it.
struct Turn {
  /// If true after the query has had to wait, it is not sent, and its reply is Errc::busy.
  std::function<bool()> is_abandoned;
};

class PendingQueries {
 public:
  using OnReply = std::function<void(const QueryReply&)>;
  using Send = std::function<void(OnReply)>;
  static constexpr std::size_t sent_max = 16;
  static constexpr std::size_t short_reply_bytes = 64 * 1024;
  static constexpr Millis timeout{10'000};

  explicit PendingQueries(Loop& loop) : loop_(loop) {}
  PendingQueries(const PendingQueries&) = delete;
  PendingQueries& operator=(const PendingQueries&) = delete;

  /// Calls `then` once: with Errc::unreachable if there is no reply within `timeout`, or with
  /// Errc::busy if it has waited behind queries that the node was answering.
  void add(Send send, OnReply then, Turn turn);
  /// Holds back the long replies that take turns, until the result is dropped on any thread.
  [[nodiscard]] Waiting hold_replies();
  bool is_empty() const { return all_.empty(); }

 private:
  struct Pending {
    Send send;
    OnReply then;
    Turn turn;
    Waiting timer = {};
    std::optional<QueryReply> reply = {};
    bool holds_turn = false;
  };

  void send(std::uint64_t number);
  void send_waiting();
  void receive(std::uint64_t number, const QueryReply& reply);
  void handle_next_reply();
  void fail(std::uint64_t number, Errc code);
  void finish(std::uint64_t number, const QueryReply& reply);

  Loop& loop_;
  std::map<std::uint64_t, Pending> all_;
  std::deque<std::uint64_t> waiting_, replied_;
  std::size_t turns_held_ = 0;
  std::uint64_t turns_answered_ = 0;
  std::uint64_t next_ = 1;
  Waiting handling_;
  std::weak_ptr<void> hold_;
};

}  // namespace vigie::board
