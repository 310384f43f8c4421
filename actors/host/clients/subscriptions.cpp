#include "actors/host/clients/subscriptions.hpp"

#include "actors/core/room/visibility.hpp"
#include "messages/types/limits.hpp"

namespace vigie::actors {

void Subscriptions::subscribe(Connection connection, const PublicKey& bytes,
                              const Subscribe& wish) {
  const auto refuse = [&](Errc code) { outbox_.tell(connection, Complaint{code, "subscribe"}); };
  const Key* key = directory().key_with(bytes);
  const room::Session* session = room_.state().sessions().find(wish.session);
  const bool own = session && key && session->key == key->id;
  const bool is_good = !key || key->is_good(shell_.keys_at);
  if (wish.desk == Desk::none) {
    all_.erase({connection, wish.subscription});
    return ports_.subscribe(connection, wish, {});
  }
  if (!is_good || (wish.desk == Desk::all && !room::may_follow(directory(), bytes))) {
    return refuse(Errc::unauthorised);
  }
  if (wish.desk != Desk::all && !own) {
    return refuse(session ? Errc::unauthorised : Errc::no_session);
  }
  if (wish.desk == Desk::regulator && session->role != Role::regulator &&
      session->role != Role::assistant) {
    return refuse(Errc::unauthorised);
  }
  if (is_full({connection, wish.subscription}, wish.desk)) return refuse(Errc::limit_reached);
  const EstablishmentId hospital = room::hospital_of(directory(), bytes);
  all_[{connection, wish.subscription}] = {bytes, wish.desk, hospital, wish.session};
  ports_.subscribe(connection, wish, hospital);
}

bool Subscriptions::is_full(const Address& address, Desk desk) const {
  std::size_t others = 0;
  for (auto at = all_.lower_bound({address.first, 0});
       at != all_.end() && at->first.first == address.first; ++at) {
    if (at->second.desk == desk && at->first != address) ++others;
  }
  return others >= limits::subscriptions_per_connection;
}

void Subscriptions::end(const Address& address) {
  ports_.subscribe(address.first, {address.second, Desk::none, {}, {}}, {});
}

void Subscriptions::end_of(SessionId session, Connection but) {
  std::erase_if(all_, [&](const auto& entry) {
    const auto& [address, follower] = entry;
    if (follower.session != session || address.first == but) return false;
    end(address);
    return true;
  });
}

void Subscriptions::end_blind() {
  std::erase_if(all_, [&](const auto& entry) {
    const auto& [address, follower] = entry;
    const bool sees_as_before = follower.desk != Desk::all ||
                                (room::may_follow(directory(), follower.key) &&
                                 room::hospital_of(directory(), follower.key) == follower.hospital);
    if (shell_.good_key(follower.key) && sees_as_before) return false;
    end(address);
    outbox_.tell(address.first, Complaint{Errc::unauthorised, "subscribe"});
    return true;
  });
}

void Subscriptions::lose(Connection connection) {
  std::erase_if(all_, [&](const auto& f) { return f.first.first == connection; });
}

}  // namespace vigie::actors
