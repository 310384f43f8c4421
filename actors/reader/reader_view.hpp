// What a reader is sent: the events of the reader's own session, and with them the reader's
// whole state as the room has it. Pure.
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
  subscription::Replacement update(const Event&) override { return {}; }
  bool set_reader(const ReaderState& reader) override;
  std::optional<ReaderState> reader_of(const subscription::Subscriber& subscriber, LogIndex index,
                                       FedTime at) const override;
  void clear() override { readers_.clear(); }
  void show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const override;
  /// While an offer is open, because a dead connection shows only when something is sent on it.
  bool needs_heartbeat(const subscription::Subscriber& subscriber) const override;

 private:
  std::map<SessionId, ReaderState> readers_;
};

}  // namespace vigie::actors
