#include "nodes/client/reader_rooms.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/base/holds.hpp"
#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::client {

void ReaderRooms::open_local() {
  if (!is_merging_ && wanted_) side(RoomKind::shared).applied = SetReader{*wanted_, accept_};
  side(RoomKind::local) = {};
  has_local_ = is_merging_ = has_view_change_ = true;
}

void ReaderRooms::close_local() {
  side(RoomKind::local) = {};
  has_local_ = false;
  active_ = RoomKind::shared;
  choose_and_note_change();
  end_if_settled();
}

void ReaderRooms::set_active(RoomKind room) {
  active_ = room;
  choose_and_note_change();
}

/// An offer in the other room does not count: it is stale, or about to be withdrawn.
bool ReaderRooms::is_occupied_by(RoomKind room) const {
  const Side& there = side(room);
  if (!there.state || !there.state->card || there.is_finished) return false;
  if (there.state->is_submitted) return false;
  return !there.state->is_offered() || room == active_;
}

void ReaderRooms::choose() {
  if (shown_ && is_occupied_by(*shown_)) return;
  const RoomKind other = active_ == RoomKind::local ? RoomKind::shared : RoomKind::local;
  shown_.reset();
  if (is_occupied_by(active_)) shown_ = active_;
  if (is_occupied_by(other)) shown_ = other;  // an accepted exam comes before an offer
}

void ReaderRooms::choose_and_note_change() {
  const auto before = shown_;
  choose();
  has_view_change_ = has_view_change_ || (is_merging_ && shown_ != before);
}

void ReaderRooms::take_state(RoomKind room, const ReaderState& state, bool is_view) {
  Side& there = side(room);
  const bool is_same = state.card && there.state && there.state->exam() == state.exam() &&
                       there.state->card->epoch == state.card->epoch;
  if (!is_same) there.is_finished = there.is_stored = false;
  const bool has_new_mode = !there.state || there.state->mode != state.mode;
  const bool has_new_cause = !there.state || there.state->off_duty != state.off_duty;
  if (has_new_cause && state.off_duty != OffDuty::none) off_duty_ = state.off_duty;
  there.state = state;
  const auto before = shown_;
  choose();
  const bool is_current = is_merging_ ? state.as_of > there.answered_at : has_new_mode;
  if (is_view || is_current) take_mode(room, state.mode);
  if (mode() != ReaderMode::away && state.off_duty == OffDuty::none) off_duty_ = OffDuty::none;
  const bool shows_other_room = shown_ && shown_ != before && shown_ != room;
  if (is_merging_ && (is_view || shows_other_room)) has_view_change_ = true;
}

std::optional<ReaderState> ReaderRooms::state() const {
  const Side& there = side(is_merging_ && side(serving()).state ? serving() : RoomKind::shared);
  std::optional<ReaderState> shown = there.state;
  if (!shown) return shown;
  const bool is_hidden = there.is_stored || (is_merging_ && !shown_);
  if (is_hidden && !shown->is_submitted) shown->card = nullptr;
  if (is_merging_ || shown->off_duty == OffDuty::none) shown->off_duty = off_duty_;
  if (!is_merging_) return shown;
  shown->mode = mode();
  shown->accept = accept_;

  return shown;
}

bool ReaderRooms::shows(RoomKind room, const Event& event) const {
  if (!is_merging_) return true;
  if (event.kind != EventKind::reader_changed && event.kind != EventKind::session_attached) {
    return !is_given(event.kind) || shown_ == room;
  }
  // The effects of this class's own commands are no news.
  const Side& there = side(room);
  return room == serving() && there.unanswered == 0 && event.index > there.answered_at &&
         event.mode == mode() && event.mode != ReaderMode::off;
}

void ReaderRooms::take_mode(RoomKind room, ReaderMode mode) {
  Side& there = side(room);
  // `off` is the mode of a new session, and of one that has been out of contact for long.
  const bool is_off = mode == ReaderMode::off;
  if (!is_merging_ && !is_off) wanted_ = mode;
  if (!is_merging_ || there.unanswered > 0) return;
  const bool is_up_to_date = !wanted_ || there.applied == mode_for(room);
  if (room == serving() && is_up_to_date && !is_off) {
    wanted_ = mode;
    there.applied = mode_for(room);
  } else if (there.applied && there.applied->mode != mode) {
    there.applied.reset();
  }
}

bool ReaderRooms::take_view_change() {
  if (!side(active_).state) return false;
  return std::exchange(has_view_change_, false);
}

void ReaderRooms::want(const SetReader& command) {
  wanted_ = command.mode;
  off_duty_ = OffDuty::none;
  accept_ = command.accept;
}

SetReader ReaderRooms::mode_for(RoomKind room) const {
  if (room == serving()) return {mode(), accept_};
  return {mode() == ReaderMode::free ? ReaderMode::away : mode(), AcceptMode::manual};
}

bool ReaderRooms::is_due(RoomKind room) const {
  const Side& there = side(room);
  return is_merging_ && wanted_ && there.state && there.unanswered == 0 &&
         there.applied != mode_for(room);
}

void ReaderRooms::on_mode_sent(RoomKind room) { ++side(room).unanswered; }

/// A refused command counts as applied, so that it is not sent for ever.
void ReaderRooms::on_mode_answered(RoomKind room, const SetReader& command, LogIndex index) {
  Side& there = side(room);
  there.unanswered = std::max(there.unanswered - 1, 0);
  there.applied = command;
  there.answered_at = std::max(there.answered_at, index);
  has_view_change_ = has_view_change_ || is_merging_;
  end_if_settled();
}

void ReaderRooms::end_if_settled() {
  const Side& shared = side(RoomKind::shared);
  const bool is_restored = !wanted_ || shared.applied == mode_for(RoomKind::shared);
  if (!has_local_ && shared.unanswered == 0 && is_restored) is_merging_ = false;
}

void ReaderRooms::set_finished(ExamId exam, bool is_finished) {
  Side& shared = side(RoomKind::shared);
  if (!shared.state || shared.state->exam() != exam) return;
  shared.is_finished = is_finished;
  choose_and_note_change();
}

void ReaderRooms::set_stored(ExamId exam, bool is_stored) {
  Side& shared = side(RoomKind::shared);
  if (shared.state && shared.state->exam() == exam) shared.is_stored = is_stored;
}

bool ends_reading(const Command& command) {
  return holds_any<Sign, Release, Suspend, WantImages>(command);
}

}  // namespace vigie::client
