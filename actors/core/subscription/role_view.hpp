// The part of a subscription that depends on the subscriber's role: which events the role is sent,
// and the view that a new subscriber starts from. actors/{regulator,reader,queue} implement it.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "messages/types/node/applied.hpp"
#include "messages/types/protocol/access.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::subscription {

/// Identifies a subscription at this node.
struct Address {
  Connection connection = 0;
  std::uint32_t number = 0;  ///< chosen by the client
  auto operator<=>(const Address&) const = default;
};

struct Subscriber {
  Address address;
  SessionId session;
  Viewer viewer;
  LogIndex cursor;  ///< the subscriber has every event up to this index
};

/// An event goes to the subscribers of its topic, and to the subscribers that have no topic.
using Topic = std::uint64_t;

/// What subscribers are sent in place of an event. nullopt: the event itself.
struct Replacement {
  std::optional<std::vector<Event>> without_topic, with_topic;
};

class RoleView {
 public:
  virtual ~RoleView() = default;

  /// Whether the role is sent this event. The other methods get only such events.
  virtual bool carries(const Event& event) const = 0;
  virtual Topic topic_of(const Event& event) const { return event.hospital.value; }
  virtual std::optional<Topic> topic_of(const Subscriber& subscriber) const {
    const EstablishmentId hospital = subscriber.viewer.only_hospital();
    if (!hospital) return std::nullopt;
    return hospital.value;
  }
  /// Whether a subscriber is sent only the events that the room addresses to its session.
  virtual bool is_addressed() const { return false; }

  /// The result must depend only on the events so far, because a subscriber may resume elsewhere.
  virtual Replacement update(const Event& event) = 0;
  /// A view that keeps this exam's card can keep the packed one instead.
  virtual void replace_card(const PackedCard&) {}
  /// @return Whether the subscribers of its session must be sent the new state.
  virtual bool set_reader(const ReaderState&) { return false; }
  /// What is sent with the subscriber's events, as of `index` and its timestamp `at`.
  virtual std::optional<ReaderState> reader_of(const Subscriber&, LogIndex /*index*/,
                                               FedTime /*at*/) const {
    return std::nullopt;
  }
  virtual void clear() = 0;
  /// Fills in the view of `gap`, as of the index `gap.to` and its timestamp `at`.
  virtual void show(const Subscriber& subscriber, FedTime at, Gap& gap) const = 0;
  /// Whether the subscriber gets a heartbeat even if its cursor is up to date.
  virtual bool needs_heartbeat(const Subscriber&) const { return false; }

  bool is_for(const Subscriber& subscriber, const Event& event) const {
    const auto topic = topic_of(subscriber);
    return !topic || *topic == topic_of(event);
  }
};

}  // namespace vigie::subscription
