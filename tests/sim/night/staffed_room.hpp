// A production room on virtual time, with every role logged in and an agenda of what they do next.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include "actors/core/room/room.hpp"
#include "nodes/office/capacity/replay/replay.hpp"

namespace vigie::night {

class StaffedRoom {
 public:
  static constexpr PersonId node{}, regulator{10'000}, duty_head{10'001};
  /// A hospital's requester or technologist.
  static PersonId person_at(EstablishmentId hospital, Role role);

  /// @param on_event Runs from the agenda, so it may send commands.
  StaffedRoom(const capacity::Staff& staff, std::function<void(const Event&)> on_event);

  void at(FedTime when, std::function<void()> work) { agenda_.emplace(when, std::move(work)); }
  Answer send(PersonId person, Command command);
  /// @errors The first refusal of a command.
  Result<void> run(FedTime until);

  FedTime now() const { return now_; }
  const room::State& state() const { return room_.state(); }

 private:
  void log_in(PersonId person, Role role, SiteId site);
  void plan_shift(const Shift& shift);

  room::Room room_;
  std::function<void(const Event&)> on_event_;
  FedTime now_;
  std::multimap<FedTime, std::function<void()>> agenda_;
  std::map<PersonId, RequestNo> requests_;
  std::optional<Error> failure_;
};

}  // namespace vigie::night
