// The reply to QueryKind::local, and what a cut leaves outstanding. Neither holds patient data.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::replies {

/// `copied`: to the local room.
enum class LocalChange : std::uint8_t {
  unrecognised,
  cancel,
  copied,
  order,
  patient,
  side,
  signed_
};
std::string_view name_of(LocalChange value);

/// @inline
struct ChangedExam {
  ExamNumber exam;
  std::vector<LocalChange> changes;
  Extras extras = {};
};

enum class OutstandingKind : std::uint8_t {
  unrecognised,
  side_after_report,
  side_stored,
  local_wait,
  resend,
  side_changed
};
std::string_view name_of(OutstandingKind value);

struct Outstanding {
  /// `side_changed`, `side_after_report`: nobody has acknowledged a change of side. `side_stored`:
  /// only `site` knows of one. `local_wait`: an exam waits in the local room of `site`. `resend`:
  /// the hospital must send again what it sent to `site` between `since` and `until`.
  OutstandingKind kind = OutstandingKind::unrecognised;
  DirectoryName site;  ///< Empty for an exam of the shared room.
  DirectoryName establishment;
  std::string phone;  ///< The hospital's.
  std::optional<ExamNumber> exam = {};
  std::optional<Urgency> urgency = {};
  UtcTime since = {};
  std::optional<UtcTime> until = {};
  Extras extras = {};
};

struct LocalRoom {
  LocalState state = LocalState::closed;
  UtcTime since;                    ///< Of this state.
  UtcTime shared_as_of;             ///< The time of the centre's copy of the shared room.
  std::size_t exams = 0;            ///< The number of exams in the local room.
  std::size_t stored_messages = 0;  ///< HL7 messages that wait for the shared room.
  DirectoryName confirmed_by;
  /// Why the centre cannot work alone: `level_too_low`, `out_of_federation`, `disk_stalled` or
  /// `journal_unusable`; empty if it can.
  std::string unavailable;
  std::size_t waiting = 0;  ///< Those of `exams` that wait for a regulator or a reader.
  bool frozen = false;      ///< By a quarantine: nobody can read its exams before the rejoin.
  std::optional<bool> may_confirm = {};  ///< Only in `local`: whether you may open it now.
  std::optional<bool> may_return =
      {};  ///< Only in `local`: whether you may ask for the return now.
  /// Only from the centre itself, in service: the time until the link counts as steady, and the
  /// room can close.
  std::optional<Millis> steady_in_ms = {};
  /// Only in `local`: the site leads and duty heads connected here.
  std::optional<std::vector<std::string>> confirmers = {};
  /// Only in `local`: the shared exams that have changed at this centre since the cut. Their rows
  /// do not show it yet.
  std::optional<std::vector<ChangedExam>> stored = {};
  std::optional<std::vector<Outstanding>> outstanding =
      {};                           ///< Only in `local`: as in `status`, for this centre.
  std::optional<UtcTime> now = {};  ///< @board @optional
  Extras extras = {};
};

}  // namespace vigie::replies
