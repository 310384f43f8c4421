// The reply to QueryKind::local. It holds no patient data.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/wire.hpp"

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

struct LocalRoom {
  LocalState state = LocalState::closed;
  UtcTime since;                    ///< Of this state. @optional
  UtcTime shared_as_of;             ///< The time of the centre's copy of the shared room. @optional
  std::size_t exams = 0;            ///< The number of exams in the local room. @optional
  std::size_t stored_messages = 0;  ///< HL7 messages that wait for the shared room. @optional
  DirectoryName confirmed_by;       ///< @optional
  /// Why the centre cannot work alone: `level_too_low`, `out_of_federation` or `journal_unusable`;
  /// empty if it can. @optional
  std::string unavailable;
  std::optional<bool> may_confirm = {};  ///< Only in `local`: whether you may.
  /// Only in `local`: the site leads and duty heads connected here.
  std::optional<std::vector<std::string>> confirmers = {};
  /// Only in `local`: the shared exams that have changed at this centre since the cut. Their rows
  /// do not show it yet.
  std::optional<std::vector<ChangedExam>> stored = {};
  std::optional<UtcTime> now = {};  ///< @board @optional
  Extras extras = {};
};

}  // namespace vigie::replies
