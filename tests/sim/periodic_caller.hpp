// A simulated user who looks at their centre's waiting room at intervals, and then acts.
#pragma once

#include "tests/sim/town.hpp"

namespace vigie::sim {

/// Acts every few seconds, once its last request is answered.
class PeriodicCaller : public Person {
 public:
  PeriodicCaller(Town& town, Role role, std::uint32_t number, SiteId home, Time pause)
      : town_(town),
        chance_(town.fork()),
        caller_(town.world, town.network, town.records,
                std::string(name_of(role)) + std::to_string(number), home,
                doors_from(home, town.sites), key_of({number}), town.fork()),
        pause_(pause) {
    town.world.join(*this);
    client::SessionWish wish;
    wish.role = role;
    if (role == Role::reader) wish.site = home, wish.desk = Desk::reader;
    caller_.open(std::move(wish), {});
    town.world.at(town.world.now() + pause, *this, 0);
  }

  Caller* caller() override { return &caller_; }
  std::size_t waiting() const override { return caller_.session().unanswered(); }
  void on_event(std::uint32_t, std::uint64_t) override {
    if (town_.calm) return;  // so that every erasure has the time to complete
    const actors::Host* host = town_.centre(caller_.door()).host();
    if (host && caller_.is_live() && waiting() == 0) act(host->room());
    town_.world.at(town_.world.now() + second + chance_.around(pause_), *this, 0);
  }

 protected:
  /// @param room Of the caller's centre, which may be behind.
  virtual void act(const room::Room& room) = 0;

  Town& town_;
  Chance chance_;
  Caller caller_;

 private:
  Time pause_;
};

}  // namespace vigie::sim
