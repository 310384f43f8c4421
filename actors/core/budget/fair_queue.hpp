// Work that clients have asked for and that waits for its turn. Keys take turns, and so do the
// connections of one key; the items of one connection and lane keep their order.
//
// Each key has a budget: the caller charges it for its work in microseconds, and time pays the
// charge back at one second per second. A key that is more than `burst` in debt is skipped. A key
// that asks for little therefore never waits, and one that asks for too much waits only for itself.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <utility>

#include "messages/types/protocol/wire.hpp"

namespace vigie::budget {

struct Limits {
  Millis burst;
  /// The queue is full for a key that holds more than `weight_per_key`, while all keys together
  /// hold more than `weight_total`. One key can so use the free space, but not another key's.
  std::size_t weight_per_key = 0;
  std::size_t weight_total = 0;
};

struct Source {
  PublicKey key{};
  Connection connection = 0;
  std::uint8_t lane = 0;  ///< an item that cannot run holds up only its own lane
};

/// What one connection has waiting in one lane.
struct Backlog {
  Connection connection = 0;
  std::size_t count = 0;
  BootTime since;  ///< the arrival of its oldest item
};

template <class Item>
class FairQueue {
 public:
  /// Whether the next item of this source could run, if its key has a budget. Empty: always.
  using MayRun = std::function<bool(const Source&)>;

  explicit FairQueue(const Limits& limits, MayRun may_run = {})
      : limits_(limits), may_run_(std::move(may_run)) {}

  /// Always accepts the item: the caller decides what to do when is_full().
  void push(BootTime now, const Source& source, Item item, std::size_t weight = 1) {
    Sender& sender = senders_[source.key];
    if (sender.lines.empty()) turns_.push_back(&sender);
    auto line = std::ranges::find_if(sender.lines, [&](const Line& l) { return l.is(source); });
    if (line == sender.lines.end()) line = sender.lines.insert(line, Line{source});
    line->items.push_back({std::move(item), weight, now});
    line->weight += weight;
    sender.weight += weight;
    weight_ += weight;
  }

  /// The item whose turn it is, if any may run now. Cost: linear in the keys that wait.
  std::optional<std::pair<Source, Item>> pop(BootTime now) {
    for (auto turn = turns_.begin(); turn != turns_.end(); ++turn) {
      Sender& sender = **turn;
      if (due(sender) > now) continue;
      const auto line = std::ranges::find_if(sender.lines, [&](auto& l) { return can_run(l); });
      if (line == sender.lines.end()) continue;
      auto taken = take_first(sender, line);
      turns_.splice(turns_.end(), turns_, turn);
      if (sender.lines.empty()) turns_.pop_back();
      return taken;
    }
    return std::nullopt;
  }

  /// When pop() will next return an item; it may be in the past.
  std::optional<BootTime> next_due() const {
    std::optional<BootTime> next;
    for (const Sender* sender : turns_) {
      if (std::ranges::none_of(sender->lines, [&](const Line& l) { return can_run(l); })) continue;
      next = std::min(next.value_or(due(*sender)), due(*sender));
    }
    return next;
  }

  /// The debt is capped, so that one expensive item cannot lock its key out for long.
  void charge(BootTime now, const PublicKey& key, std::int64_t cost_us) {
    std::int64_t& paid_at_us = senders_[key].paid_at_us;
    const std::int64_t now_us = now.value * 1000;
    const std::int64_t latest_us = now_us + (limits_.burst + debt_max).value * 1000;
    paid_at_us = std::min(std::max(paid_at_us, now_us) + cost_us, latest_us);
  }

  /// Whether the key has items that wait because its budget is spent.
  bool is_slowed(BootTime now, const PublicKey& key) const {
    const Sender* sender = find(key);
    return sender && !sender->lines.empty() && due(*sender) > now;
  }

  bool is_full(const PublicKey& key) const {
    const Sender* sender = find(key);
    return sender && sender->weight > limits_.weight_per_key && weight_ > limits_.weight_total;
  }

  Backlog backlog(const Source& source) const {
    const Sender* sender = find(source.key);
    if (!sender) return {};
    const auto line = std::ranges::find_if(sender->lines, [&](auto& l) { return l.is(source); });
    return line == sender->lines.end() ? Backlog{} : line->backlog();
  }

  Backlog largest_backlog(const PublicKey& key) const {
    const Sender* sender = find(key);
    if (!sender || sender->lines.empty()) return {};
    return std::ranges::max_element(sender->lines, {}, &Line::weight)->backlog();
  }

  /// Discards the connection's items. Its key keeps its debt.
  void drop(Connection connection) {
    std::erase_if(turns_, [&](Sender* sender) {
      std::erase_if(sender->lines, [&](const Line& line) {
        if (line.source.connection != connection) return false;
        sender->weight -= line.weight;
        weight_ -= line.weight;
        return true;
      });
      return sender->lines.empty();
    });
  }

 private:
  static constexpr Millis debt_max{2000};

  struct Waiting {
    Item item;
    std::size_t weight = 0;
    BootTime since;
  };
  struct Line {
    Source source;
    std::deque<Waiting> items = {};  ///< never empty
    std::size_t weight = 0;

    bool is(const Source& other) const {
      return source.connection == other.connection && source.lane == other.lane;
    }
    Backlog backlog() const { return {source.connection, items.size(), items.front().since}; }
  };
  struct Sender {
    std::list<Line> lines;  ///< in the order of their turns
    std::size_t weight = 0;
    std::int64_t paid_at_us = 0;  ///< when its debt is 0 again
  };

  BootTime due(const Sender& sender) const {
    return {sender.paid_at_us / 1000 - limits_.burst.value};
  }
  bool can_run(const Line& line) const { return !may_run_ || may_run_(line.source); }
  const Sender* find(const PublicKey& key) const {
    const auto at = senders_.find(key);
    return at == senders_.end() ? nullptr : &at->second;
  }

  std::pair<Source, Item> take_first(Sender& sender, typename std::list<Line>::iterator line) {
    Waiting& first = line->items.front();
    std::pair<Source, Item> taken{line->source, std::move(first.item)};
    line->weight -= first.weight;
    sender.weight -= first.weight;
    weight_ -= first.weight;
    line->items.pop_front();
    sender.lines.splice(sender.lines.end(), sender.lines, line);
    if (line->items.empty()) sender.lines.pop_back();
    return taken;
  }

  Limits limits_;
  MayRun may_run_;
  std::map<PublicKey, Sender> senders_;  ///< only authenticated keys, so the directory bounds it
  std::list<Sender*> turns_;             ///< those with items, in the order of their turns
  std::size_t weight_ = 0;
};

}  // namespace vigie::budget
