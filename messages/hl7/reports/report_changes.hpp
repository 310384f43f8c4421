// What a correction changes in a report, word by word. The screens and the PDF show this result.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::hl7 {

struct TextRun {
  std::string text;  ///< with its spaces
  bool is_changed = false;
};

/// Consecutive sentences that differ. One side is empty if they were added or removed.
struct ChangedPassage {
  std::string heading;  ///< of the section in which it starts; may be empty
  std::vector<TextRun> before, after;
};

struct VersionText {
  ReportKind kind = ReportKind::none;
  std::string text;
};

/// Compares a correction with the report that it replaces, addenda included. Spacing is ignored.
/// Returns nothing after a withdrawal, whose text may be another patient's.
/// @param earlier The versions before the correction, oldest first.
std::vector<ChangedPassage> changed_passages(const std::vector<VersionText>& earlier,
                                             std::string_view corrected);

}  // namespace vigie::hl7
