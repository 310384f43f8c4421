// Runs actors on the thread that sends them work. Normally a message that wakes an actor also wakes
// a CAF worker, and between a socket, the room and the role actors that costs more than the work.
// A Loop is a CAF execution unit for its own thread: the actors that this thread wakes, and those
// that they wake, run in turn when run() is called. Other threads can still send to the same
// actors. Supervision is in actors/supervisor.
#pragma once

#include <caf/actor.hpp>
#include <caf/actor_cast.hpp>
#include <caf/execution_unit.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/no_stages.hpp>
#include <caf/replies_to.hpp>
#include <caf/resumable.hpp>
#include <functional>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

namespace vigie::actors {

/// One thread's: made, used and destroyed there. Whoever has something to do at the end goes on
/// with the actor system's workers.
class Loop final : public caf::execution_unit {
 public:
  explicit Loop(caf::actor_system& system);
  ~Loop() override;
  Loop(const Loop&) = delete;
  Loop& operator=(const Loop&) = delete;

  /// Called by CAF: `actor` has something to do.
  void exec_later(caf::resumable* actor) override;
  /// Lets everyone who is ready act. True when somebody has more to do: call again soon.
  bool run();
  /// Has `what` done at the end of run(): what several actors have to say to one may go together.
  void at_end(std::function<void()> what) { at_end_.push_back(std::move(what)); }
  /// Null where the thread has none: the actor system's workers do the work.
  static Loop* of_this_thread();

 private:
  std::vector<caf::resumable*> ready_, unfinished_;
  std::vector<std::function<void()>> at_end_;
};

/// Sends to `to` without a sender; on a thread with a Loop, `to` will act there. Nothing when `to`
/// is nobody, as caf::anon_send does.
template <class... Parts>
void send(const caf::actor& to, Parts&&... parts) {
  if (!to) return;
  auto message = caf::make_mailbox_element(nullptr, caf::make_message_id(), caf::no_stages,
                                           std::forward<Parts>(parts)...);
  caf::actor_cast<caf::abstract_actor*>(to)->enqueue(std::move(message), Loop::of_this_thread());
}

/// The same for a typed actor, whose interface must list the message.
template <class... Signatures, class Message>
void send(const caf::typed_actor<Signatures...>& to, Message message) {
  static_assert((std::is_same_v<Signatures, caf::reacts_to<Message>> || ...),
                "the actor does not accept this message");
  if (!to) return;
  to->enqueue(caf::make_mailbox_element(nullptr, caf::make_message_id(), caf::no_stages,
                                        std::move(message)),
              Loop::of_this_thread());
}

/// An exception ends an actor in any case. This puts the exception's text into the down message,
/// whereas CAF would print it on standard output.
void report_exceptions_to_monitors(caf::scheduled_actor& actor);

/// Why an actor has ended, for the log.
std::string describe_exit(const caf::actor_system& system, const caf::error& reason);

}  // namespace vigie::actors
