// What a regulator is sent: the events of requests, protocols, tasks, messages and studies. The
// view is the exams that wait for regulation, each with its card. Pure.
//
// A subscriber is sent only a window on a long backlog: the most urgent requests of each state.
// The submission and the reminders of a request outside the window are withheld. When it moves
// into the window, subscribers get a RequestSubmitted with its current state and card, so a client
// that knows nothing of windows still sees every request in the end. A subscriber who sees only
// one hospital has a window on that hospital's requests.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/subscription/role_view.hpp"
#include "messages/types/protocol/request_rank.hpp"

namespace vigie::actors {

class RegulatorView final : public subscription::RoleView {
 public:
  static constexpr std::size_t shown_per_state_max = 500;

  static bool wants(const Event& event);

  bool carries(const Event& event) const override { return wants(event); }
  subscription::Replacement update(const Event& event) override;
  void replace_card(const PackedCard& card) override;
  void clear() override;
  void show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const override;

 private:
  using Hospital = std::optional<subscription::Topic>;  ///< nullopt: all of them
  /// The first is the most urgent.
  struct Rank {
    RequestRank rank;
    std::int64_t turn;
    ExamId exam;
    auto operator<=>(const Rank&) const = default;
  };
  struct WaitingRequest {
    Rank rank;
    Event event;  ///< the latest, with the latest card unless that is packed
    decltype(PackedCard::unpack) unpack = {};
    std::shared_ptr<const ExamCard> card() const { return unpack ? unpack() : event.card; }
  };
  struct Window {
    std::set<Rank> inside, outside;
    /// Moves requests across the edge until `inside` has the first ones.
    /// @param entered Gets those that have moved in.
    void balance(std::vector<ExamId>& entered);
  };

  static Rank rank_of(const Event& request);
  /// Moves the exam of `event` from its place `before` to its place `after`; null: it has none.
  /// @return What the subscribers of `hospital` are sent, unless that is just `event`.
  std::optional<std::vector<Event>> move(Hospital hospital, const Event& event,
                                         const WaitingRequest* before, const WaitingRequest* after);
  Event deferred_submission(ExamId exam, const Event& cause) const;

  std::map<ExamId, WaitingRequest> exams_;
  std::map<std::pair<Hospital, ExamState>, Window> windows_;
};

}  // namespace vigie::actors
