// What is told at once to whoever organises the guard: what nobody else solved in time, the duty,
// the centres, and who did not come. To regulators also how what they were asked about ended.
#pragma once

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "messages/types/event.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

bool rings(const Event& event);

struct Ring {
  Json row;
  std::string text;
};
/// @param hearer Who sits at the desk.
/// @param shifts Of the query `roster`, after a shift_missed: since when he is expected.
Ring ring_of(const Event& event, const Place& place, Role hearer,
             const Json& shifts = Json::array());

/// Has somebody of a regulator and their assistant something to do by it, or waited for it?
bool concerns_pair(const Event& event);
Ring pair_ring_of(const Event& event, const Place& place, Role hearer);

/// Who was asked whether an exam is to be cancelled hears how it ended, whoever answered.
class AskedCancels {
 public:
  /// To be asked of each event, in order: is it the answer?
  bool answered(const Event& event);

 private:
  std::set<ExamId> asked_;
};

/// What is past its deadline, or untouched for as long. Each is told once; a P0 or P1 that nobody
/// has in hand rings, with each look.
class LateExams {
 public:
  /// @param rows What a node replies to QueryKind::exams, "late".
  std::vector<Ring> take(const Json& rows);

 private:
  std::set<std::string> told_;  ///< by their numbers
};

}  // namespace vigie::cli
