// The reply to QueryKind::kept: an author's reports that a centre has stored and not forwarded.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

enum class KeptKind : std::uint8_t { unrecognised, preliminary, signed_ };
std::string_view name_of(KeptKind value);

struct KeptReport {
  ExamNumber exam;
  ReportId report;  ///< @decimal
  KeptKind kind = KeptKind::unrecognised;
  bool revises = false;  ///< The hospital has an earlier version.
  bool follows_preliminary = false;
  UtcTime written_at;
  Blank<Urgency> urgency;
  DirectoryName establishment;
  std::string callback_phone;
  bool withheld =
      false;  ///< No preliminary copy is sent: it is outdated, late, unreviewed or an opinion.
  Extras extras;
};

struct KeptReports {
  LogIndex as_of;
  std::vector<KeptReport> kept;
  std::optional<UtcTime> now;  ///< @board
  Extras extras;
};

}  // namespace vigie::replies
