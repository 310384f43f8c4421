// The text of the alerts at the duty and regulation consoles. messages/workflow/alerts.hpp
// decides which events alert, and how strongly.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "messages/replies/exam_list.hpp"
#include "messages/replies/roster.hpp"
#include "messages/types/protocol/event.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

struct Ring {
  Json row;
  std::string text;
};
/// @param hearer Who sits at the desk.
/// @param shifts Of the query `roster`, after a shift_missed: since when he is expected.
Ring ring_of(const Event& event, Alert alert, const Place& place, Role hearer,
             const std::vector<replies::ShiftRow>& shifts = {});

/// The same for a regulator or an assistant.
Ring pair_ring_of(const Event& event, Alert alert, const Place& place, Role hearer);

/// What is past its deadline, or untouched for as long. Each is told once; a P0 or P1 that nobody
/// has in hand rings, with each look.
class LateExams {
 public:
  /// @param rows What a node replies to QueryKind::exams, "late".
  std::vector<Ring> take(const std::vector<replies::ExamRow>& rows, Role hearer);

 private:
  std::set<std::string> told_;  ///< by their numbers
};

}  // namespace vigie::cli
