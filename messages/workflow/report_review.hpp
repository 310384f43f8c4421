// The questions that the board, the console and the libraries ask before a text is signed. The
// author can confirm each of them. Only `opposite_side` must be confirmed (side_check.hpp).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/support/bilingual.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::presentation {

/// What a text is checked against.
struct ReportFile {
  Side side = Side::none;  ///< as ordered
  std::string sealed;
  std::vector<replies::MessageRow> unread = {};  ///< messages to the reader
  std::string report = {};    ///< as the hospital has it, addenda first; empty once withdrawn
  std::string critical = {};  ///< the critical finding that `report` is marked with
  bool is_cancel_asked = false;
  std::vector<replies::OpinionRow> readings = {};  ///< of colleagues
  LogIndex seen = {};     ///< for Sign::seen, once the questions are confirmed
  bool is_draft = false;  ///< `report` is a text to countersign
  bool is_scan_in_progress = false;
};
ReportFile report_file(const replies::ExamDetail& exam);

struct ReviewQuestion {
  std::string_view code;
  support::Bilingual text;
};

struct ReportReview {
  std::string text;  ///< as the hospital will decode it
  std::vector<std::string> unfilled_fields;
  std::vector<ReviewQuestion> questions = {};
  std::uint64_t token = 0;  ///< for SideCheck::confirmed, once the questions are confirmed
};

inline constexpr std::string_view opposite_side = "opposite_side";

/// Asked of every correction or countersignature of a critical text. Leave it out if the new text
/// is marked too.
inline constexpr std::string_view critical_lost = "critical_lost";

/// @param is_correction Also true for a countersignature.
/// @param templates Those from which the text may have been begun.
/// @errors Errc::bad_value with Why::rich_text: the text is RTF.
Result<ReportReview> review_report(const ReportFile& file, std::string_view typed,
                                   bool is_correction, std::vector<std::string> templates = {});

}  // namespace vigie::presentation
