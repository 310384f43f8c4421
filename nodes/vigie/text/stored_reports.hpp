// Notices about a reader's reports that a centre without a leader has stored locally: one when a
// report is stored, one when it is forwarded. The class does no I/O: it is given the node's
// replies.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/replies/kept.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/vigie/terminal/text_entry.hpp"

namespace vigie::cli {

/// What the room made of a report that was signed: it is one, or lies beside the exam.
std::string signed_text(const std::string& exam, const Answer& answer, bool has_local_room = false);
/// What has become of a report that a centre has filed. @param exam Empty: it has left the room.
std::string forwarded_text(const replies::KeptReport& row, const replies::ExamDetail& exam,
                           bool has_local_room = false);

/// What the hospital has of a late report.
/// @param standing From presentation::report_standing().
/// @param has_local_room The centre has one, and so may have sent a stored report as preliminary.
std::string late_receipt_text(const std::string& standing, bool has_local_room);

bool has_report(const replies::ExamDetail& exam, ReportId report);
/// Did this text of `author` arrive? Of a final report its preliminary is not enough.
bool has_text(const replies::ExamDetail& exam, const std::string& author, const Draft& draft);

class StoredReports {
 public:
  struct Notice {
    replies::KeptReport report;
    bool is_forwarded = false;
    std::string text = {};  ///< Unless it is forwarded: then forwarded_text() needs its exam.
  };
  /// @param reply Of QueryKind::kept, by the node of `site`. Another centre's says nothing of what
  /// that one keeps.
  std::vector<Notice> take(const std::string& site, const replies::KeptReports& reply,
                           bool works_alone = false);
  /// What other centres than `site` keep, as far as was told.
  std::vector<replies::KeptReport> elsewhere(const std::string& site) const;
  /// It is in the room. @return false: that was known.
  bool forget(ReportId report) { return stored_.erase(report) > 0; }
  /// At this desk, which knows whether it is a critical result: whoever waits for one is called.
  void was_signed(ReportId report, bool is_critical) { critical_[report] = is_critical; }
  /// Is there something to ask about again?
  bool any() const { return !stored_.empty(); }
  /// A signed report of it, no preliminary one.
  bool has_signed(const std::string& exam) const;

 private:
  std::string call_about(const replies::KeptReport& row) const;

  struct Stored {
    std::string site;
    replies::KeptReport report;
  };
  std::map<ReportId, Stored> stored_;
  std::map<ReportId, bool> critical_;  ///< by report, of those that were signed here
};

}  // namespace vigie::cli
