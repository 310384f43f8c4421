// The alerts and the extra work of a simulated week, by cause.
#pragma once

#include <iosfwd>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "messages/types/exam.hpp"

namespace vigie::night {

enum class Cohort : std::uint8_t { on_board, off_board, mass_casualty };
enum class Counted : std::uint8_t {
  exams,
  pages,
  duty_head,        ///< exams for which the duty head's screen sounds
  duty_head_other,  ///< the same, without the cause "a P0 is being read past its target"
  questions,        ///< due waits that are shown to the regulators, apart from their queue
  calls,            ///< of the regulators
  reader_actions
};

class AlertCounts {
 public:
  /// An exam counts once for each `occasion`: under that cause, and in the total.
  void add(Counted what, const std::string& cause, Cohort cohort, ExamId exam,
           FedTime occasion = {});
  /// @param cause Empty: the total.
  std::size_t count(Counted what, Cohort cohort, const std::string& cause = {}) const;
  double per_100(Counted what, Cohort cohort, const std::string& cause = {}) const;
  void print(std::ostream& out) const;

 private:
  using Occasions = std::set<std::pair<ExamId, FedTime>>;
  std::map<std::pair<Counted, std::string>, std::map<Cohort, Occasions>> rows_;
};

}  // namespace vigie::night
