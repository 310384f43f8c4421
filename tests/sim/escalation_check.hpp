// The checker of the liveness mode, for one room with the default rules: no unfinished exam and no
// unseen critical result stays silent for longer than its bound.
//
// It does not use the table of waits. What is unfinished, and what is an advance, follows from the
// exam's record. What has escalated follows from the problems and the duty head's `due` list. An
// escalation restarts the clock as an advance does, so a page that ends by itself must come back.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "actors/core/room/room.hpp"
#include "tests/sim/findings.hpp"

namespace vigie::sim {

class EscalationCheck {
 public:
  using Coverage = std::map<std::string, std::uint64_t>;
  /// For a P2 or P3 to reach the duty head. A P3's report is due after two hours.
  static constexpr Millis routine_bound = 3_h;
  /// A P3's unopened report is phoned only after eight hours.
  static constexpr Millis unopened_p3_bound = 9_h;

  /// @param hidden_wait Is removed from all that the checker sees.
  EscalationCheck(Findings& findings, Coverage& coverage, std::string hidden_wait)
      : findings_(findings), coverage_(coverage), hidden_wait_(std::move(hidden_wait)) {}

  /// After each entry.
  void follow(const room::State& state, const room::Effects& effects);
  /// About once a minute.
  void poll(const room::State& state, FedTime now);
  /// Instead of poll() after hours without one: all that is overdue must be escalated now.
  void poll_after_pause(const room::State& state, FedTime now);

 private:
  /// Any change of it is an advance.
  struct Progress {
    std::string_view step;  ///< empty: finished
    std::uint16_t protocol_version = 0;
    FedTime result_at;  ///< of the newest one, written or phoned
    PersonId reader;    ///< who has accepted it; one entry can pass it from one reader to the next
    FedTime returned_at;  ///< a submission has no event, and can end before the next poll
    bool operator==(const Progress&) const = default;
  };
  struct Clock {
    std::string_view step;
    Urgency urgency = Urgency::p0;
    FedTime since, deadline;
    bool has_escalated = false;
    void restart(FedTime at);
  };
  struct Track {
    Progress progress;
    std::optional<Clock> exam, critical;
    std::optional<FedTime> received_result_at;  ///< of the newest result that the hospital has had
  };

  void follow(const room::State& state, const Exam& exam);
  void observe(const room::State& state, FedTime now);
  void note_escalation(const Exam& exam, Clock& clock, FedTime now);
  void check_clock(const room::State& state, const Exam& exam, std::optional<Clock>& clock,
                   FedTime now);

  Findings& findings_;
  Coverage& coverage_;
  const std::string hidden_wait_;
  std::map<ExamId, Track> tracks_;
};

}  // namespace vigie::sim
