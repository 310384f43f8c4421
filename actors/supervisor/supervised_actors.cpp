#include "actors/supervisor/supervised_actors.hpp"

#include <array>
#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <condition_variable>
#include <mutex>

#include "actors/delivery/delivery_actor.hpp"
#include "actors/queue/queue_actor.hpp"
#include "actors/reader/reader_actor.hpp"
#include "actors/regulator/regulator_actor.hpp"
#include "actors/supervisor/role_route.hpp"
#include "actors/supervisor/supervisor_actor.hpp"

namespace vigie::actors {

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
