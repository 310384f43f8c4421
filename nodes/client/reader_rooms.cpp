#include "nodes/client/reader_rooms.hpp"

#include <algorithm>
#include <utility>

#include "messages/types/assignment_events.hpp"
#include "messages/types/holds.hpp"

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
  if (!there.assignment || there.is_finished) return false;
  return there.assignment->kind == EventKind::read_accepted || room == active_;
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

void ReaderRooms::follow(Side& there, const Event& event) {
  const bool is_same = there.assignment && there.assignment->exam == event.exam;
  if (is_given(event.kind)) {
    there.is_finished = there.is_finished && is_same && there.assignment->epoch == event.epoch;
    Event given = event;
    if (!given.card && is_same) given.card = there.assignment->card;
    there.assignment = std::move(given);
  } else if (is_taken_away(event.kind)) {
    if (is_same || !event.exam) there.assignment.reset();
  } else if (is_same && event.card) {
    there.assignment->card = event.card;
  }
}

bool ReaderRooms::take_event(RoomKind room, const Event& event) {
  if (event.kind == EventKind::reader_changed || event.kind == EventKind::session_attached) {
    const bool is_current = !is_merging_ || event.index > side(room).answered_at;
    return is_current && take_mode(room, event.mode);
  }
  const auto before = shown_;
  follow(side(room), event);
  choose();
  if (is_merging_ && shown_ && shown_ != before && shown_ != room) has_view_change_ = true;
  return !is_merging_ || !is_given(event.kind) || shown_ == room;
}

/// @return Whether the mode is news for the reader, and not an effect of this class's commands.
bool ReaderRooms::take_mode(RoomKind room, ReaderMode mode) {
  Side& there = side(room);
  // `off` is the mode of a new session, such as the shared one after its lease has expired.
  const bool is_off = mode == ReaderMode::off;
  if (!is_merging_) {
    if (!is_off) wanted_ = mode;
    return true;
  }
  if (there.unanswered > 0) return false;
  const bool is_up_to_date = !wanted_ || there.applied == mode_for(room);
  if (room == serving() && is_up_to_date && !is_off) {
    wanted_ = mode;
    there.applied = mode_for(room);
    return true;
  }
  if (there.applied && there.applied->mode != mode) there.applied.reset();
  return false;
}

void ReaderRooms::take_view(RoomKind room, const std::vector<Event>& view, ReaderMode mode) {
  Side& there = side(room);
  there.has_view = true;
  if (view.empty()) there.assignment.reset();
  for (const Event& event : view) follow(there, event);
  choose();
  take_mode(room, mode);
  has_view_change_ = is_merging_;
}

std::vector<Event> ReaderRooms::view() const {
  if (!shown_) return {};
  return {*side(*shown_).assignment};
}

bool ReaderRooms::take_view_change() {
  if (!side(active_).has_view) return false;
  return std::exchange(has_view_change_, false);
}

void ReaderRooms::want(const SetReader& command) {
  wanted_ = command.mode;
  accept_ = command.accept;
}

SetReader ReaderRooms::mode_for(RoomKind room) const {
  if (room == serving()) return {mode(), accept_};
  return {mode() == ReaderMode::free ? ReaderMode::away : mode(), AcceptMode::manual};
}

bool ReaderRooms::is_due(RoomKind room) const {
  const Side& there = side(room);
  return is_merging_ && wanted_ && there.has_view && there.unanswered == 0 &&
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
  if (!shared.assignment || shared.assignment->exam != exam) return;
  shared.is_finished = is_finished;
  choose_and_note_change();
}

bool ends_reading(const Command& command) {
  return holds_any<Sign, Release, Suspend, WantImages>(command);
}

}  // namespace vigie::client
