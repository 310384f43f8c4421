#include "actors/host/clients/reads.hpp"

#include <algorithm>

namespace vigie::actors {
namespace {

/// A frame to the leader may be lost.
constexpr Millis read_index_timeout{1000};

/// No index beyond `last` was ever acknowledged, so such a cursor is from another federation's log.
void reset_foreign_cursor(LogIndex last, Subscribe& wish) {
  if (wish.from > last) wish.from = {};
}

/// A connection may always have a few waiting, so that one client cannot take every place.
template <class Range, class GetWish>
bool has_no_place(const Range& waiting, Connection connection, GetWish get_wish) {
  constexpr std::size_t places_per_connection = 32;
  if (waiting.size() < deferred_max) return false;
  std::size_t own = 0;
  return std::ranges::any_of(waiting, [&](const auto& one) {
    return get_wish(one).connection == connection && ++own == places_per_connection;
  });
}

}  // namespace

Reads::Reads(Shell& shell, const Peers& peers, Serve serve)
    : Part(shell), peers_(peers), serve_(std::move(serve)), last_number_(shell.first_number()) {}

void Reads::defer(Now now, Wish wish, LogIndex seen) {
  const auto* again = std::get_if<Subscribe>(&wish.what);
  const auto is_same = [&](const Deferred& d) {
    const auto* waits = std::get_if<Subscribe>(&d.wish.what);
    return waits && again && d.wish.connection == wish.connection && *waits == *again;
  };
  if (again && std::any_of(deferred_.begin(), deferred_.end(), is_same)) return;
  const auto get_wish = [](const Deferred& d) -> const Wish& { return d.wish; };
  if (has_no_place(deferred_, wish.connection, get_wish)) return refuse_as_busy(now, wish);
  deferred_.push_back({std::move(wish), seen, now.boot});
}

void Reads::refuse_as_busy(Now now, const Wish& wish) {
  shell_.note_slowed(now, wish.key);
  if (const auto* query = std::get_if<Query>(&wish.what)) {
    return outbox_.to_client(wish.connection, QueryReply{query->query, Errc::busy, {}, true, {}});
  }
  outbox_.to_client(wish.connection, Complaint{Errc::busy, "this node is catching up"});
}

void Reads::applied(Now now) {
  pass_barriers();
  std::vector<Deferred> waiting = std::move(deferred_);
  deferred_.clear();
  for (Deferred& d : waiting) {
    if (d.seen > room_.applied()) {
      deferred_.push_back(std::move(d));
    } else {
      serve_(now, std::move(d.wish));
    }
  }
}

void Reads::read_fresh(Now now, Wish wish) {
  const auto get_wish = [](const auto& read) -> const Wish& { return read.second.wish; };
  if (has_no_place(fresh_, wish.connection, get_wish)) return refuse_as_busy(now, wish);
  fresh_.emplace(++last_number_, Fresh{std::move(wish), now.boot, {}, {}});
}

void Reads::await_commit(Now now, Passed passed) {
  if (barriers_.size() >= deferred_max) return passed(Errc::busy);
  fresh_.emplace(++last_number_, Fresh{{}, now.boot, {}, {}});
  barriers_.emplace(last_number_, Barrier{std::move(passed), now.boot, {}});
}

void Reads::end_barriers(Errc code, const std::function<bool(const Barrier&)>& is_over) {
  for (auto at = barriers_.begin(); at != barriers_.end();) {
    if (!is_over(at->second)) {
      ++at;
      continue;
    }
    const Passed passed = std::move(at->second.passed);
    fresh_.erase(at->first);
    at = barriers_.erase(at);
    passed(code);
  }
}

void Reads::pass_barriers() {
  if (barriers_.empty()) return;
  end_barriers(Errc::ok, [&](const Barrier& b) { return b.index && b.index <= room_.applied(); });
}

void Reads::ask_leader(Now now) {
  const SiteId leader = replica_.leader();
  if (!leader || fresh_.empty()) return;
  for (auto& [number, read] : fresh_) {
    const bool is_asked = read.asked && read.asked_in == replica_.term();
    if (is_asked && now.boot - read.asked < read_index_timeout) continue;
    read.asked = now.boot;
    read.asked_in = replica_.term();
    if (leader == settings_.self) {
      ask_replica(now, leader, number);
    } else {
      outbox_.to(leader, codec::peer_read_bytes).reads.push_back(number);
    }
  }
}

void Reads::ask_replica(Now now, SiteId asker, std::uint64_t number) {
  const std::uint64_t context = ++last_asked_here_;
  asked_here_[context] = {asker, number};
  if (!replica_.read_index(now.boot, context)) send_read_index(now, {context, {}});
}

void Reads::send_read_index(Now now, const replica::ReadState& state) {
  const auto asked = asked_here_.find(state.context);
  if (asked == asked_here_.end()) return;
  const auto [asker, number] = asked->second;
  asked_here_.erase(asked);
  if (asker == settings_.self) return serve(now, {number, state.index});
  if (!peers_.all().contains(asker)) return;
  outbox_.to(asker, codec::peer_read_bytes).read_states.push_back({number, state.index});
}

void Reads::serve(Now now, const replica::ReadState& state) {
  const auto at = fresh_.find(state.context);
  if (at == fresh_.end()) return;
  if (!state.index) return;  // it has stopped leading; retry later
  Wish wish = std::move(at->second.wish);
  fresh_.erase(at);
  if (const auto barrier = barriers_.find(state.context); barrier != barriers_.end()) {
    barrier->second.index = state.index;
    return pass_barriers();
  }
  if (auto* query = std::get_if<Query>(&wish.what)) {
    query->linearizable = false;
    query->seen = state.index;  // a higher index is from another federation
  } else {
    reset_foreign_cursor(state.index, std::get<Subscribe>(wish.what));
  }
  serve_(now, std::move(wish));
}

void Reads::expire(Now now) {
  end_barriers(replica_.leader() ? Errc::timeout : Errc::no_leader,
               [&](const Barrier& b) { return now.boot - b.since >= settings_.pending_max; });
  std::vector<Deferred> waiting = std::move(deferred_);
  deferred_.clear();
  for (Deferred& d : waiting) {
    if (now.boot - d.since < settings_.pending_max) {
      deferred_.push_back(std::move(d));
    } else if (const Query* query = std::get_if<Query>(&d.wish.what)) {
      outbox_.to_client(d.wish.connection,
                        QueryReply{query->query, Errc::timeout, room_.applied(), true, {}});
    } else {  // either this node is behind, or the index does not exist
      read_fresh(now, std::move(d.wish));
    }
  }
  std::erase_if(fresh_, [&](const auto& entry) {
    const Fresh& read = entry.second;
    if (now.boot - read.since < settings_.pending_max) return false;
    const Errc code = replica_.leader() ? Errc::timeout : Errc::no_leader;
    if (const auto* query = std::get_if<Query>(&read.wish.what)) {
      outbox_.to_client(read.wish.connection, QueryReply{query->query, code, {}, true, {}});
    } else {
      outbox_.to_client(read.wish.connection, Complaint{Errc::timeout, "subscribe"});
    }
    return true;
  });
}

void Reads::lose(Connection connection) {
  std::erase_if(deferred_, [&](const Deferred& d) { return d.wish.connection == connection; });
  std::erase_if(fresh_,
                [&](const auto& read) { return read.second.wish.connection == connection; });
}

void Reads::end() {
  end_barriers(Errc::stopping, [](const Barrier&) { return true; });
  for (const auto& [number, read] : fresh_) {
    const auto* query = std::get_if<Query>(&read.wish.what);
    if (query) {
      outbox_.to_client(read.wish.connection,
                        QueryReply{query->query, Errc::stopping, {}, true, {}});
    }
  }
  fresh_.clear();
}

}  // namespace vigie::actors
