#include "actors/supervisor/supervisor_actor.hpp"

#include <algorithm>

#include "actors/loop/loop.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

constexpr int exit_software = 70;  // sysexits.h

/// The log's `part`, which has one value for the three role actors.
std::string_view part_of(Child child) { return child == Child::delivery ? "delivery" : "desks"; }

}  // namespace

SupervisorActor::behavior_type SupervisorActor::make_behavior() {
  report_exceptions_to_monitors(*this);
  set_down_handler([this](caf::down_msg& down) { child_down(down); });
  set_exit_handler([this](caf::exit_msg&) { stop_children(); });
  for (const caf::strong_actor_ptr& child : children_) monitor(child);
  return {[this](const KillChild& message) {
    send_exit(children_.at(static_cast<std::size_t>(message.child)), caf::exit_reason::kill);
  }};
}

void SupervisorActor::child_down(const caf::down_msg& down) {
  for (const Child child : all_children) {
    caf::strong_actor_ptr& actor = children_.at(static_cast<std::size_t>(child));
    if (!actor || actor->id() != down.source.id()) continue;
    actor.reset();
    if (!is_stopping_) restart(child, down.reason);
  }
  quit_if_stopped();
}

void SupervisorActor::restart(Child child, const caf::error& reason) {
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

void SupervisorActor::stop_children() {
  is_stopping_ = true;
  for (const caf::strong_actor_ptr& child : children_) {
    send_exit(child, caf::exit_reason::user_shutdown);
  }
  quit_if_stopped();
}

void SupervisorActor::quit_if_stopped() {
  const auto is_running = [](const caf::strong_actor_ptr& child) { return child != nullptr; };
  if (is_stopping_ && std::ranges::none_of(children_, is_running)) quit();
}

void SupervisorActor::on_exit() {
  if (!is_stopping_) {  // without a supervisor, the next failure would go unnoticed
    telemetry::log_error("supervisor_failed", {{"what", describe_exit(system(), fail_state())}});
    callbacks_.exit_process(exit_software);
  }
  children_ = {};
  callbacks_.ended();
}

}  // namespace vigie::actors
