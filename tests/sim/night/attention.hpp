// Counts what the production code shows each role about an exam, and plays the staff's reaction.
// The staff know nothing else: an instruction that raises no alert is never phoned.
#pragma once

#include <set>
#include <string>

#include "messages/workflow/alerts.hpp"
#include "nodes/office/capacity/replay/random.hpp"
#include "tests/sim/night/alert_counts.hpp"
#include "tests/sim/night/assumptions.hpp"
#include "tests/sim/night/staffed_room.hpp"

namespace vigie::night {

inline Millis draw_delay(capacity::Random& random, assumed::Range range) {
  return {random.between(range.low.value, range.high.value)};
}

class Attention {
 public:
  Attention(StaffedRoom& room, AlertCounts& counts, ExamId exam, Cohort cohort, std::uint64_t seed)
      : room_(room), counts_(counts), id_(exam), cohort_(cohort), random_(seed) {}

  /// Call for each of the exam's events.
  void take(const Event& event, presentation::Alert for_duty_head);
  void defer(PersonId person, const std::string& wait);

 private:
  const Exam& exam() const { return *room_.state().exams().find(id_); }
  replies::ExamRow row() const;
  void watch();
  void count(const replies::ExamRow& shown);
  void count_sound(const std::string& cause);
  void alert(Role role);
  void react(Role role);
  void settle(Role role, const std::string& wait, std::uint32_t through);
  void direct();

  StaffedRoom& room_;
  AlertCounts& counts_;
  ExamId id_;
  Cohort cohort_;
  capacity::Random random_;
  std::set<FedTime> watches_;  ///< on the agenda
  std::set<Role> reacting_;
};

}  // namespace vigie::night
