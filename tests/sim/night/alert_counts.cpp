#include "tests/sim/night/alert_counts.hpp"

#include <algorithm>
#include <array>
#include <iomanip>
#include <ostream>

namespace vigie::night {

void AlertCounts::add(Counted what, const std::string& cause, Cohort cohort, ExamId exam,
                      FedTime occasion) {
  rows_[{what, {}}][cohort].emplace(exam, occasion);
  rows_[{what, cause}][cohort].emplace(exam, occasion);
}

std::size_t AlertCounts::count(Counted what, Cohort cohort, const std::string& cause) const {
  const auto row = rows_.find({what, cause});
  return row != rows_.end() && row->second.contains(cohort) ? row->second.at(cohort).size() : 0;
}

double AlertCounts::per_100(Counted what, Cohort cohort, const std::string& cause) const {
  return 100.0 * static_cast<double>(count(what, cohort, cause)) /
         std::max(1.0, static_cast<double>(count(Counted::exams, cohort)));
}

void AlertCounts::print(std::ostream& out) const {
  constexpr std::array titles{"exams",
                              "exams that page",
                              "exams that sound for the duty head",
                              "the same without p0 report",
                              "regulators' questions",
                              "regulators' calls",
                              "readers' extra actions"};
  const auto print_row = [&](const std::string& title, Counted what, const std::string& cause) {
    out << std::left << std::setw(40) << title << std::right << std::fixed << std::setprecision(1);
    for (const Cohort cohort : {Cohort::on_board, Cohort::off_board, Cohort::mass_casualty})
      out << std::setw(10) << count(what, cohort, cause) << std::setw(7)
          << per_100(what, cohort, cause);
    out << '\n';
  };
  out << std::left << std::setw(40) << "count, and per 100 exams" << std::right;
  for (const char* cohort : {"on the board", "never on it", "mass casualties"})
    out << std::setw(17) << cohort;
  out << '\n';
  for (std::size_t i = 0; i < titles.size(); ++i) {
    const auto what = static_cast<Counted>(i);
    print_row(titles[i], what, {});
    for (const auto& [key, cohorts] : rows_) {
      if (key.first == what && !key.second.empty()) print_row("  " + key.second, what, key.second);
    }
  }
}

}  // namespace vigie::night
