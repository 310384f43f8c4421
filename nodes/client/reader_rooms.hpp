// One reader with a session in the shared room and another in a local room. Pure.
//
// The reader sees one assignment at a time and is available in one room at a time: in the room of
// the exam that they hold, otherwise in the active room. In the other room this class marks them as
// away, and hides that from them. Without a local room it shows the shared room's state.
#pragma once

#include <array>
#include <optional>

#include "nodes/client/session.hpp"

namespace vigie::client {

class ReaderRooms {
 public:
  explicit ReaderRooms(AcceptMode accept) : accept_(accept) {}

  void open_local();
  void close_local();
  void set_active(RoomKind room);
  /// From open_local() until the shared room has the reader's own mode again.
  bool is_merging() const { return is_merging_; }
  /// The room in which the reader is available.
  RoomKind serving() const { return shown_.value_or(active_); }
  /// The mode that the reader chose, or that the serving room gave them.
  ReaderMode mode() const { return wanted_.value_or(ReaderMode::off); }

  /// @param is_view It came with a view, and not with events.
  void take_state(RoomKind room, const ReaderState& state, bool is_view);
  /// What the reader is shown. Nothing until a room has sent its state.
  std::optional<ReaderState> state() const;
  /// Whether the reader is shown one of their events. Its state must have been taken.
  bool shows(RoomKind room, const Event& event) const;
  /// True once after the assignment or the mode has changed without an event that says so.
  bool take_view_change();

  /// The reader chooses a mode.
  void want(const SetReader& command);
  /// What `room` must be told about the reader's mode.
  SetReader mode_for(RoomKind room) const;
  /// Whether `room` has not been told that yet.
  bool is_due(RoomKind room) const;
  void on_mode_sent(RoomKind room);
  void on_mode_answered(RoomKind room, const SetReader& command, LogIndex index);

  /// The reader has signed or given up the shared exam. The shared room may not answer for hours,
  /// so they are free for the local room at once, unless the command is refused later.
  void set_finished(ExamId exam, bool is_finished);
  /// A centre has stored the exam's signed report, or the room has refused it after all.
  void set_stored(ExamId exam, bool is_stored);

 private:
  struct Side {
    std::optional<ReaderState> state;
    bool is_finished = false;
    bool is_stored = false;
    std::optional<SetReader> applied;  ///< the mode that the room is known to have
    int unanswered = 0;                ///< SetReader commands
    LogIndex answered_at;              ///< modes up to here are out of date
  };

  Side& side(RoomKind room) { return sides_[static_cast<std::size_t>(room)]; }
  const Side& side(RoomKind room) const { return sides_[static_cast<std::size_t>(room)]; }
  bool is_occupied_by(RoomKind room) const;
  void take_mode(RoomKind room, ReaderMode mode);
  void choose();
  void choose_and_note_change();
  void end_if_settled();

  std::array<Side, 2> sides_;
  RoomKind active_ = RoomKind::shared;
  std::optional<RoomKind> shown_;  ///< whose assignment the reader sees
  std::optional<ReaderMode> wanted_;
  OffDuty off_duty_ = OffDuty::none;  ///< from either room, until the reader has another mode
  AcceptMode accept_;
  bool has_local_ = false;
  bool is_merging_ = false;
  bool has_view_change_ = false;
};

/// Whether the command ends the sender's work on its exam.
bool ends_reading(const Command& command);

}  // namespace vigie::client
