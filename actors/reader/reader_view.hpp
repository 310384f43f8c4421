// What a reader is sent: the events of the reader's own session. The view is the one exam that the
// reader is offered or holds, and the reader's mode. Pure.
#pragma once

#include <map>

#include "actors/core/subscription/role_view.hpp"

namespace vigie::actors {

class ReaderView final : public subscription::RoleView {
 public:
  static bool wants(const Event& event);

  bool carries(const Event& event) const override { return wants(event); }
  subscription::Topic topic_of(const Event& event) const override { return event.session.value; }
  std::optional<subscription::Topic> topic_of(
      const subscription::Subscriber& subscriber) const override {
    return subscriber.session.value;
  }
  bool is_addressed() const override { return true; }
  subscription::Replacement update(const Event& event) override;
  void clear() override;
  void show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const override;
  /// While an offer is open, because a dead connection shows only when something is sent on it.
  bool needs_heartbeat(const subscription::Subscriber& subscriber) const override;

 private:
  void update_mode(const Event& event);

  std::map<SessionId, Event> exams_;  ///< the offer or its acceptance
  std::map<SessionId, Event> modes_;
};

}  // namespace vigie::actors
