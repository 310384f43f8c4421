#include "actors/supervisor/supervised_actors.hpp"

#include <algorithm>
#include <array>
#include <caf/actor_system.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>
#include <condition_variable>
#include <cstddef>
#include <functional>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

#include "actors/delivery/delivery_actor.hpp"
#include "actors/loop/loop.hpp"
#include "actors/queue/queue_actor.hpp"
#include "actors/reader/reader_actor.hpp"
#include "actors/regulator/regulator_actor.hpp"
#include "actors/role/role_actor.hpp"
#include "actors/supervisor/restart_table.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

/// Sends the child an exit signal that it cannot trap.
struct KillChild {
  Child child = Child::reader;
};

}  // namespace vigie::actors

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(vigie::actors::KillChild)

namespace vigie::actors {
namespace {

/// Small enough that working off a backlog does not noticeably delay the link thread.
constexpr std::size_t backlog_size_max = 64;

constexpr int exit_software = 70;  // sysexits.h

/// The log's `part`, which has one value for the three role actors.
std::string_view part_of(Child child) { return child == Child::delivery ? "delivery" : "desks"; }

}  // namespace

/// The room's side of one role actor. It sends a message only when the actor has something to do,
/// and remembers the subscriptions that a restarted actor has to take over. Room actor only.
class RoleRoute {
 public:
  using Wants = bool (*)(const Event&);

  /// @param wants Whether the role is sent an event.
  RoleRoute(Desk desk, Wants wants) : desk_(desk), wants_(wants) {}

  Desk desk() const { return desk_; }
  void connect(RoleHandle actor) { actor_ = std::move(actor); }
  /// Gives the subscribers and the room's current state to a newly connected actor.
  void restore(AppliedBatchPtr fresh) {
    backlog_.clear();
    backlog_size_ = 0;
    RestoreSubscribers message{{}, std::move(fresh)};
    for (const auto& [address, subscriber] : subscribers_)
      message.subscribers.push_back(subscriber);
    send(actor_, std::move(message));
  }

  /// The actor needs every batch, for its view and for clients that fail over to this node. But a
  /// batch that no subscriber waits for is held back, and goes with the next message.
  void publish(const AppliedBatchPtr& batch) {
    backlog_.push_back(batch);
    backlog_size_ += 1 + batch->events.size();
    const bool has_states = desk_ == Desk::reader && !batch->readers.empty();
    const bool is_awaited =
        !subscribers_.empty() && (has_states || std::ranges::any_of(batch->events, wants_));
    if (is_awaited || batch->fresh || backlog_size_ >= backlog_size_max) send_backlog();
  }

  void subscribe(const subscription::Subscriber& subscriber) {
    send_backlog();
    subscribers_[subscriber.address] = subscriber;
    send(actor_, AddSubscriber{subscriber});
  }

  void unsubscribe(subscription::Address address) {
    if (subscribers_.erase(address) > 0) send(actor_, RemoveSubscribers{{address}});
  }

  void forget(Connection connection) {
    RemoveSubscribers message;
    auto at = subscribers_.lower_bound({connection, 0});
    while (at != subscribers_.end() && at->first.connection == connection) {
      message.addresses.push_back(at->first);
      at = subscribers_.erase(at);
    }
    if (!message.addresses.empty()) send(actor_, std::move(message));
  }

  void heartbeat() {
    if (subscribers_.empty()) return;
    send_backlog();
    send(actor_, SendHeartbeats{});
  }

 private:
  void send_backlog() {
    if (backlog_.empty()) return;
    backlog_size_ = 0;
    send(actor_, ApplyBatches{std::exchange(backlog_, {})});
  }

  Desk desk_;
  Wants wants_;
  RoleHandle actor_;
  std::vector<AppliedBatchPtr> backlog_;
  std::size_t backlog_size_ = 0;                                           ///< batches plus events
  std::map<subscription::Address, subscription::Subscriber> subscribers_;  ///< as first requested
};

using SupervisorHandle = caf::typed_actor<caf::reacts_to<KillChild>>;
/// In the order of Child.
using Children = std::array<caf::strong_actor_ptr, all_children.size()>;

/// The supervisor actor. It monitors the four children of restart_table.hpp and reacts to each down
/// message by starting a new actor, or by ending the process. On an exit message it stops them all.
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
  behavior_type make_behavior() override {
    report_exceptions_to_monitors(*this);
    set_down_handler([this](caf::down_msg& down) { child_down(down); });
    set_exit_handler([this](caf::exit_msg&) { stop_children(); });
    for (const caf::strong_actor_ptr& child : children_) monitor(child);
    return {[this](const KillChild& message) {
      send_exit(children_.at(static_cast<std::size_t>(message.child)), caf::exit_reason::kill);
    }};
  }

  void on_exit() override {
    if (!is_stopping_) {  // without a supervisor, the next failure would go unnoticed
      telemetry::log_error("supervisor_failed", {{"what", describe_exit(system(), fail_state())}});
      callbacks_.exit_process(exit_software);
    }
    children_ = {};
    callbacks_.ended();
  }

  void child_down(const caf::down_msg& down) {
    for (const Child child : all_children) {
      caf::strong_actor_ptr& actor = children_.at(static_cast<std::size_t>(child));
      if (!actor || actor->id() != down.source.id()) continue;
      actor.reset();
      if (!is_stopping_) restart(child, down.reason);
    }
    quit_if_stopped();
  }

  void restart(Child child, const caf::error& reason) {
    telemetry::log_error("part_failed", {{"part", part_of(child)},
                                         {"actor", name_of(child)},
                                         {"what", describe_exit(system(), reason)}});
    if (!table_.may_restart(child, callbacks_.clock())) {
      telemetry::log_error("part_fails_again_and_again",
                           {{"part", part_of(child)}, {"actor", name_of(child)}});
      return callbacks_.exit_process(exit_software);
    }
    caf::strong_actor_ptr& actor = children_.at(static_cast<std::size_t>(child));
    actor = callbacks_.restart(child);
    monitor(actor);  // an actor that has already ended still yields its down message
  }

  void stop_children() {
    is_stopping_ = true;
    for (const caf::strong_actor_ptr& child : children_) {
      send_exit(child, caf::exit_reason::user_shutdown);
    }
    quit_if_stopped();
  }

  void quit_if_stopped() {
    const auto is_running = [](const caf::strong_actor_ptr& child) { return child != nullptr; };
    if (is_stopping_ && std::ranges::none_of(children_, is_running)) quit();
  }

  Children children_;  ///< null: ended and not restarted
  Callbacks callbacks_;
  RestartTable table_;
  bool is_stopping_ = false;
};

struct SupervisedActors::Implementation {
  caf::strong_actor_ptr spawn(Child child) const;
  caf::strong_actor_ptr restart(Child child);
  void connect(Child child, const caf::strong_actor_ptr& actor);
  void restore(Child child, AppliedBatchPtr fresh);

  /// With lazy_init, an actor first runs on the thread that first sends it a message.
  template <class Actor>
  caf::strong_actor_ptr spawn_role() const {
    return caf::actor_cast<caf::strong_actor_ptr>(
        system->spawn<Actor, caf::lazy_init>(setup.send_clients, setup.audit));
  }

  // Constant after start().
  caf::actor_system* system = nullptr;
  Setup setup;
  SupervisorHandle supervisor;

  // The room actor's. In the order of Child: readers come first, because they wait for offers.
  std::array<RoleRoute, 3> roles{RoleRoute(Desk::reader, ReaderView::wants),
                                 RoleRoute(Desk::regulator, RegulatorView::wants),
                                 RoleRoute(Desk::all, QueueView::wants)};
  DeliveryHandle delivery;
  bool has_published = false;  ///< a quarantined node never publishes

  std::mutex mutex;
  std::condition_variable ended;
  bool has_ended = false;
};

caf::strong_actor_ptr SupervisedActors::Implementation::spawn(Child child) const {
  switch (child) {
    case Child::reader:
      return spawn_role<ReaderActor>();
    case Child::regulator:
      return spawn_role<RegulatorActor>();
    case Child::queue:
      return spawn_role<QueueActor>();
    case Child::delivery:
      break;
  }
  return caf::actor_cast<caf::strong_actor_ptr>(spawn_delivery(*system, setup.delivery));
}

caf::strong_actor_ptr SupervisedActors::Implementation::restart(Child child) {
  caf::strong_actor_ptr actor = spawn(child);
  setup.post_to_room([this, child, actor](AppliedBatchPtr fresh) {
    connect(child, actor);
    if (has_published) restore(child, std::move(fresh));
  });
  return actor;
}

void SupervisedActors::Implementation::connect(Child child, const caf::strong_actor_ptr& actor) {
  if (child == Child::delivery) {
    delivery = caf::actor_cast<DeliveryHandle>(actor);
  } else {
    roles.at(static_cast<std::size_t>(child)).connect(caf::actor_cast<RoleHandle>(actor));
  }
}

void SupervisedActors::Implementation::restore(Child child, AppliedBatchPtr fresh) {
  if (child == Child::delivery) return publish_to(delivery, setup.delivery, fresh);
  roles.at(static_cast<std::size_t>(child)).restore(std::move(fresh));
}

SupervisedActors::SupervisedActors() : implementation_(std::make_unique<Implementation>()) {}
SupervisedActors::~SupervisedActors() = default;

void SupervisedActors::start(caf::actor_system& system, Setup setup) {
  Implementation& self = *implementation_;
  self.system = &system;
  self.setup = std::move(setup);
  Children children;
  for (const Child child : all_children) {
    self.connect(child, children.at(static_cast<std::size_t>(child)) = self.spawn(child));
  }
  SupervisorActor::Callbacks callbacks;
  callbacks.restart = [&self](Child child) { return self.restart(child); };
  callbacks.clock = self.setup.clock;
  callbacks.exit_process = self.setup.exit_process;
  callbacks.ended = [&self] {
    const std::lock_guard lock(self.mutex);
    self.has_ended = true;
    self.ended.notify_all();
  };
  self.supervisor = system.spawn<SupervisorActor>(std::move(children), std::move(callbacks));
}

void SupervisedActors::publish(const AppliedBatchPtr& batch) {
  Implementation& self = *implementation_;
  self.has_published = true;
  for (RoleRoute& role : self.roles) role.publish(batch);
  publish_to(self.delivery, self.setup.delivery, batch);
}

void SupervisedActors::subscribe(Connection connection, const Subscribe& request,
                                 const Viewer& viewer) {
  const subscription::Address address{connection, request.subscription};
  for (RoleRoute& role : implementation_->roles) {
    if (role.desk() == request.desk) {
      role.subscribe({address, request.session, viewer, request.from});
    } else {
      role.unsubscribe(address);
    }
  }
}

void SupervisedActors::forget(Connection connection) {
  for (RoleRoute& role : implementation_->roles) role.forget(connection);
}

void SupervisedActors::heartbeat() {
  for (RoleRoute& role : implementation_->roles) role.heartbeat();
}

void SupervisedActors::kill(Child child) { send(implementation_->supervisor, KillChild{child}); }

void SupervisedActors::request_stop() {
  if (!implementation_->supervisor) return;
  caf::anon_send_exit(implementation_->supervisor, caf::exit_reason::user_shutdown);
}

void SupervisedActors::stop() {
  Implementation& self = *implementation_;
  if (!self.supervisor) return;
  request_stop();
  std::unique_lock lock(self.mutex);
  self.ended.wait(lock, [&self] { return self.has_ended; });
}

}  // namespace vigie::actors
