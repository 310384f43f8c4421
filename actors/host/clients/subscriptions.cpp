#include "actors/host/clients/subscriptions.hpp"

#include <algorithm>

#include "messages/types/base/limits.hpp"

namespace vigie::actors {
namespace {

bool has_long_view(const Subscribe& wish) {
  return wish.desk == Desk::all || wish.desk == Desk::regulator;
}

bool gets_same_events(const Viewer& a, const Viewer& b) {
  const bool has_same_hospital = a.hospital == b.hospital && a.of_hospital == b.of_hospital;
  const bool ignores_hospital = a.of_hospital == a.of_others && b.of_hospital == b.of_others;
  return a.of_others == b.of_others && a.has_caseload == b.has_caseload &&
         (has_same_hospital || ignores_hospital);
}

}  // namespace

void Subscriptions::subscribe(Now now, Connection connection, const PublicKey& key,
                              const Subscribe& wish) {
  if (waiting_.is_full(key))
    return outbox_.to_client(connection, Complaint{Errc::busy, "subscribe"});
  const bool is_new = wishes_.insert_or_assign({connection, wish.subscription}, wish).second;
  // Its own lane, so that a reader's subscription does not wait behind long views.
  const std::uint8_t lane = has_long_view(wish) ? 1 : 0;
  if (is_new) waiting_.push(now.boot, {key, connection, lane}, wish.subscription);
  work(now);
  if (waiting_.is_slowed(now.boot, key)) shell_.note_slowed(now, key);
}

void Subscriptions::work(Now now) {
  while (const auto next = waiting_.pop(now.boot)) {
    constexpr std::int64_t fixed_us = 100;
    const auto& [source, number] = *next;
    const Subscribe wish = wishes_.extract({source.connection, number}).mapped();
    const bool gets_view = serve(source.connection, source.key, wish) && has_long_view(wish);
    const std::int64_t view_us = gets_view ? view_cost_us(all_.at({source.connection, number})) : 0;
    waiting_.charge(now.boot, source.key, fixed_us + view_us);
  }
}

/// A role actor builds the view later, so its cost is estimated from the size of the waiting room.
std::int64_t Subscriptions::view_cost_us(const Follower& follower) const {
  constexpr std::int64_t per_exam_us = 250, window_max_us = 250'000;
  constexpr std::int64_t per_row_us = 50, rows_max_us = 1'000'000;
  const auto exams = static_cast<std::int64_t>(room_.state().exams().size());
  const bool shows_all = follower.wish.desk == Desk::all && !follower.viewer.only_hospital();
  const std::int64_t rows_us = shows_all ? std::min(exams * per_row_us, rows_max_us) : 0;
  return std::max(std::min(exams * per_exam_us, window_max_us), rows_us);
}

bool Subscriptions::serve(Connection connection, const PublicKey& key, const Subscribe& wish) {
  const auto refuse = [&](Errc code) {
    outbox_.to_client(connection, Complaint{code, "subscribe"});
    return false;
  };
  if (wish.desk == Desk::none) {
    all_.erase({connection, wish.subscription});
    ports_.subscribe(connection, wish, {});
    return true;
  }
  const auto viewer = viewer_for(key, wish);
  if (!viewer) return refuse(viewer.error().code);
  if (is_full({connection, wish.subscription}, wish.desk)) return refuse(Errc::limit_reached);
  all_[{connection, wish.subscription}] = {key, wish, *viewer};
  ports_.subscribe(connection, wish, *viewer);
  return true;
}

Result<Viewer> Subscriptions::viewer_for(const PublicKey& bytes, const Subscribe& wish) const {
  const Error unauthorised{Errc::unauthorised, {}};
  const Key* key = directory().key_with(bytes);
  if (key && !key->is_good(shell_.keys_at)) return unauthorised;
  const room::Session* session = room_.state().sessions().find(wish.session);
  const bool is_own = session && key && session->key == key->id;
  if (wish.desk == Desk::all) {
    auto viewer =
        viewer_of(directory(), bytes, shell_.keys_at, is_own ? session->person : wish.person);
    if (!viewer || !viewer->follows) return unauthorised;
    if (is_own) viewer->post = session->post;
    return viewer;
  }
  if (!is_own) return session ? unauthorised : Error{Errc::no_session, {}};
  const bool regulates = session->role == Role::regulator || session->role == Role::assistant;
  const Person* person = directory().person(session->person);
  if (!person || (wish.desk == Desk::regulator && !regulates)) return unauthorised;
  // The room has checked that this key may carry this person's session.
  Viewer viewer = viewer_of(directory(), *person, roles_through(*key, *person), shell_.keys_at);
  viewer.key = key->id;
  viewer.role = session->role;
  viewer.post = session->post;
  return viewer;
}

bool Subscriptions::is_full(const Address& address, Desk desk) const {
  std::size_t others = 0;
  for (auto at = all_.lower_bound({address.first, 0});
       at != all_.end() && at->first.first == address.first; ++at) {
    if (at->second.wish.desk == desk && at->first != address) ++others;
  }
  return others >= limits::subscriptions_per_connection;
}

void Subscriptions::end(const Address& address) {
  ports_.subscribe(address.first, {address.second, Desk::none, {}, {}}, {});
}

void Subscriptions::end_of(SessionId session, Connection but) {
  std::erase_if(all_, [&](const auto& entry) {
    const auto& [address, follower] = entry;
    if (follower.wish.session != session || address.first == but) return false;
    end(address);
    return true;
  });
}

bool Subscriptions::end_if_access_changed(const Address& address, const Follower& follower) {
  const auto viewer = viewer_for(follower.key, follower.wish);
  if (shell_.good_key(follower.key) && viewer) {
    // A reader who is sent their own session's events in full before and after notices nothing.
    const auto reads = [](const Viewer& v) { return v.roles.contains(Role::reader); };
    const bool still_reads =
        follower.wish.desk == Desk::reader && reads(*viewer) && reads(follower.viewer);
    if (still_reads || gets_same_events(*viewer, follower.viewer)) return false;
    // Clients do not repeat a subscription that was live, so it continues here with a fresh view.
    Follower& changed = all_.at(address);
    changed.wish.from = {};
    changed.viewer = *viewer;
    ports_.subscribe(address.first, changed.wish, changed.viewer);
    return false;
  }
  end(address);
  outbox_.to_client(address.first, Complaint{Errc::unauthorised, "subscribe"});
  return true;
}

void Subscriptions::end_blind() {
  std::erase_if(all_,
                [&](const auto& one) { return end_if_access_changed(one.first, one.second); });
}

void Subscriptions::check_qualifications() {
  if (!directory().rules.need_to_know) return;
  std::erase_if(all_, [&](const auto& one) {
    return one.second.viewer.roles.contains(Role::regulator) &&
           end_if_access_changed(one.first, one.second);
  });
}

void Subscriptions::lose(Connection connection) {
  waiting_.drop(connection);
  wishes_.erase(wishes_.lower_bound({connection, 0}),
                wishes_.upper_bound({connection, UINT32_MAX}));
  std::erase_if(all_, [&](const auto& f) { return f.first.first == connection; });
}

}  // namespace vigie::actors
