#include "actors/host/clients/client_presence.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/base/limits.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// A console that comes back sooner has lost nothing.
constexpr Millis grace{1000};

std::vector<CentreKeys> centre_keys(const Directory& directory) {
  std::vector<CentreKeys> all;
  for (const Site& site : directory.sites) {
    if (all.size() == limits::sites_count) break;
    auto keys = directory.node_keys(site.id);
    if (keys.size() > limits::node_keys_count) keys.resize(limits::node_keys_count);
    all.push_back({site.name, std::move(keys)});
  }
  return all;
}

}  // namespace

void ClientPresence::greet(Connection connection, const PublicKey& bytes, const Hello& hello,
                           NodeMode mode) {
  refused_.insert(connection);
  if (!hello.federation.empty() && hello.federation != settings_.federation) {
    return outbox_.to_client(connection, Complaint{Errc::wrong_federation, settings_.federation});
  }
  if (hello.version_min > protocol_version || hello.version_max < protocol_version_min) {
    return outbox_.to_client(
        connection, Complaint{Errc::wrong_version, "this node supports only protocol version 1"});
  }
  const auto key = shell_.good_key(bytes);
  if (!key) return outbox_.to_client(connection, Complaint{key.error().code, key.error().what});
  refused_.erase(connection);
  welcomed_[connection] = bytes;
  outbox_.to_client(connection, welcome_for(**key, mode));
  const bool has_news = is_cut_off_ || shell_.local_room.status.state != LocalState::closed;
  if (has_news) outbox_.to_client(connection, news());
}

Welcome ClientPresence::welcome_for(const Key& key, NodeMode mode) const {
  Welcome welcome;
  welcome.federation = settings_.federation;
  welcome.level = room_.level();
  welcome.site = settings_.self;
  welcome.site_name = settings_.site_name;
  welcome.instance = settings_.instance;
  welcome.boot = settings_.boot;
  welcome.mode = mode;
  welcome.applied = room_.applied();
  welcome.key = key.id;
  welcome.person = key.person;
  welcome.concentrator = key.concentrator;
  welcome.key_role = key.role;
  welcome.key_until = key.until;
  welcome.centres = centre_keys(directory());
  welcome.room = settings_.local_room;
  return welcome;
}

void ClientPresence::turn_keys(NodeMode mode) {
  for (auto at = welcomed_.begin(); at != welcomed_.end();) {
    const auto& [connection, bytes] = *at;
    const auto good = shell_.good_key(bytes);
    if (good) {
      ++at;
      continue;
    }
    const Key* key = directory().key_with(bytes);
    telemetry::log_warning("key_turned_away", {{"key", key ? key->id : KeyId{}},
                                               {"person", key ? key->person : PersonId{}},
                                               {"why", fault_of(key, shell_.keys_at)}});
    outbox_.to_client(connection, Complaint{good.error().code, good.error().what});
    refused_.insert(connection);
    at = welcomed_.erase(at);
  }
  auto centres = centre_keys(directory());
  if (std::exchange(centres_, std::move(centres)) == centres_) return;
  for (const auto& [connection, bytes] : welcomed_) {
    outbox_.to_client(connection, welcome_for(*directory().key_with(bytes), mode));
  }
}

void ClientPresence::watch_service(Now now, bool is_cut_off, BootTime served_at) {
  if (std::exchange(is_cut_off_, is_cut_off) == is_cut_off) return;
  shown_since_ = shell_.utc(now) - (now.boot - served_at);
  send_news();
}

void ClientPresence::send_news() {
  for (const auto& [connection, key] : welcomed_) outbox_.to_client(connection, news());
}

std::vector<std::pair<const Person*, Set<Role>>> ClientPresence::connected_people() const {
  std::vector<std::pair<const Person*, Set<Role>>> people;
  const auto add = [&](const Key* key, PersonId id) {
    const Person* person = directory().person(id);
    if (key && person) people.emplace_back(person, roles_through(*key, *person));
  };
  for (const auto& [connection, bytes] : welcomed_) {
    const Key* key = directory().key_with(bytes);
    if (key && !key->concentrator) add(key, key->person);
  }
  for (const auto& [id, connection] : sessions_) {
    const room::Session* session = room_.state().sessions().find(id);
    if (session && session->live) add(directory().key(session->key), session->person);
  }
  return people;
}

CentreNews ClientPresence::news() const {
  const LocalStatus& local = shell_.local_room.status;
  // After a restart during a cut, only the local room knows when the cut began.
  const UtcTime since =
      local.shared_as_of ? std::min(shown_since_, local.shared_as_of) : shown_since_;
  return {!is_cut_off_, is_cut_off_ ? since : UtcTime{}, local};
}

/// An idle client would otherwise notice only by a timeout.
void ClientPresence::announce_shutdown() {
  for (const auto& [connection, bytes] : welcomed_) {
    const Key* key = directory().key_with(bytes);
    if (key) outbox_.to_client(connection, welcome_for(*key, NodeMode::stopping));
  }
}

void ClientPresence::on_renewal(Now now, const Renew& renewal, Connection connection) {
  const SessionId id = renewal.session;
  const room::Session* session = room_.state().sessions().find(id);
  if (session || sessions_.size() < limits::sessions_count) sessions_[id] = connection;
  if (!session || !session->live || session->incarnation != renewal.incarnation) return;
  if (!session->door) propose_contact(now, *session, true);
  expected_.erase(id);
  if (session->role != Role::reader || renewal.contact_timeout <= 0_ms) return;
  const BootTime due = now.boot + std::min(renewal.contact_timeout, 1_h);
  expected_[id] = {renewal.incarnation, due};
  first_expected_ = std::min(first_expected_.value_or(due), due);
}

void ClientPresence::lose_silent(Now now) {
  if (!first_expected_ || now.boot < *first_expected_) return;
  first_expected_.reset();
  for (auto at = expected_.begin(); at != expected_.end();) {
    const auto [id, silent] = *at++;
    if (now.boot < silent.due) {
      first_expected_ = std::min(first_expected_.value_or(silent.due), silent.due);
      continue;
    }
    expected_.erase(id);
    sessions_.erase(id);
    // The grace period lets a renewal arrive that waited while this node was stalled.
    lost_.emplace(id, Lost{silent.incarnation, {}});
  }
}

void ClientPresence::attached(SessionId session, Incarnation incarnation, Connection connection,
                              bool is_gone) {
  expected_.erase(session);
  if (is_gone) {
    lost_[session] = {incarnation, {}};
  } else {
    sessions_[session] = connection;
  }
}

Connection ClientPresence::connection_of(SessionId session) const {
  const auto at = sessions_.find(session);
  return at == sessions_.end() ? 0 : at->second;
}

void ClientPresence::lose(Connection connection) {
  for (const auto& [session, through] : sessions_) {
    const room::Session* lost = room_.state().sessions().find(session);
    if (lost && through == connection) lost_[session] = {lost->incarnation, {}};
  }
  std::erase_if(sessions_, [&](const auto& s) { return s.second == connection; });
  refused_.erase(connection);
  welcomed_.erase(connection);
}

void ClientPresence::report_lost_readers(Now now) {
  lose_silent(now);
  for (auto at = lost_.begin(); at != lost_.end();) {
    const SessionId id = at->first;
    auto& [incarnation, due] = at->second;
    const room::Session* session = room_.state().sessions().find(id);
    const bool is_ours = session && session->live && session->role == Role::reader &&
                         session->incarnation == incarnation && session->door == settings_.self &&
                         !sessions_.contains(id);
    if (is_ours && !due) due = now.boot + grace;
    if (is_ours && now.boot < due) {
      ++at;
      continue;
    }
    if (is_ours) propose_contact(now, *session, false);
    at = lost_.erase(at);
  }
}

std::optional<BootTime> ClientPresence::next_deadline(Now now) const {
  std::optional<BootTime> next = first_expected_;
  for (const auto& [session, lost] : lost_) {
    const BootTime due = std::max(lost.due, now.boot);
    next = next ? std::min(*next, due) : due;
  }
  return next;
}

void ClientPresence::propose_contact(Now now, const room::Session& session, bool reachable) {
  local_(
      now, ReaderContact{session.id, session.incarnation, reachable},
      [this, id = session.id, incarnation = session.incarnation, reachable](const Answer& answer) {
        const bool is_unreported = answer.code == Errc::no_leader || answer.code == Errc::timeout;
        if (is_unreported && !reachable) lost_.emplace(id, Lost{incarnation, {}});
      });
}

}  // namespace vigie::actors
