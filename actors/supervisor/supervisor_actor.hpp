// The supervisor actor. It monitors the four children of restart_table.hpp and reacts to each down
// message by starting a new actor, or by ending the process. On an exit message it stops them all.
#pragma once

#include <array>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <functional>
#include <utility>

#include "actors/supervisor/restart_table.hpp"

namespace vigie::actors {

/// Sends the child an exit signal that it cannot trap.
struct KillChild {
  Child child = Child::reader;
};

}  // namespace vigie::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::KillChild)

namespace vigie::actors {

using SupervisorHandle = caf::typed_actor<caf::reacts_to<KillChild>>;
/// In the order of Child.
using Children = std::array<caf::strong_actor_ptr, all_children.size()>;

class SupervisorActor final : public SupervisorHandle::base {
 public:
  /// All are called on the supervisor's thread.
  struct Callbacks {
    std::function<caf::strong_actor_ptr(Child)> restart;  ///< returns the new actor
    std::function<BootTime()> clock;
    std::function<void(int code)> exit_process;
    std::function<void()> ended;  ///< no other callback follows
  };

  SupervisorActor(caf::actor_config& config, Children children, Callbacks callbacks)
      : SupervisorHandle::base(config),
        children_(std::move(children)),
        callbacks_(std::move(callbacks)) {}

  const char* name() const override { return "supervisor"; }

 private:
  behavior_type make_behavior() override;
  void on_exit() override;
  void child_down(const caf::down_msg& down);
  void restart(Child child, const caf::error& reason);
  void stop_children();
  void quit_if_stopped();

  Children children_;  ///< null: ended and not restarted
  Callbacks callbacks_;
  RestartTable table_;
  bool is_stopping_ = false;
};

}  // namespace vigie::actors
