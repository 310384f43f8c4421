// From a journal to a replica and a room: what a node is when it starts.
#pragma once

#include <string>

#include "actors/core/replica/config.hpp"
#include "actors/core/room/room.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "messages/types/base/result.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::site {

struct RecoveredNode {
  replica::Start start;
  room::Room room;
  std::string peers_mark;  ///< value peers_value of the journal; empty: none
  std::string clock_mark;  ///< actors::clock_value; empty: none
  std::string kept_mark;   ///< codec::stored_reports_key; empty: none
  /// `vigie recover` was the last that had the folder before this start.
  bool begins_anew = false;
  std::string superseded_mark;    ///< actors::superseded_value; empty: none
  std::string local_record = {};  ///< actors::local_record_value; only in a local room's journal
};

/// Name of the journal's value in which `vigie recover` leaves the start that it was.
inline constexpr const char* recovered_value = "recovered";

/// Loads the snapshot and the log behind it.
/// @errors Errc::corrupt: names the record; the node must not serve. Errc::io_error.
Result<RecoveredNode> recover(const storage::Journal& journal);

/// For a local room's journal. The caller adds the ports, the black box and the audit trail.
actors::LocalJournal local_journal(RecoveredNode node, const storage::Recovered& found);

}  // namespace vigie::site
